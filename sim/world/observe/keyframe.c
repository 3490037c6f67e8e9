/* keyframe.c -- the truth as a TraceState, made from the processes themselves and never from the
 * records, so that comparing it with the fold of the records is a check of both
 * (docs/internals/architecture.md). */
#include "sim/cluster/failure.h"
#include "sim/cluster/table/peers.h"
#include "sim/world/query/details.h"
#include "sim/world/slices.h"
#include "sim/world/world.h"

#include <stdlib.h>
#include <string.h>

#define SLICE_BELIEFS 4000U

static void copy_definitions(const Sim *sim, TraceState *state)
{
    for (uint32_t i = 1; i < sim->addrs.count; i++)
        *state_need_addr(state, i) = sim->addrs.items[i];
    for (uint32_t i = 0; i < sim->directory.nodes.count; i++) {
        const NodeEntry *entry = &sim->directory.nodes.items[i];
        NodeState *node = state_need_node(state, (NodeId)i);
        memcpy(node->id, entry->id, NODE_ID_SIZE);
        node->host = entry->host;
        node->origin = entry->origin;
    }
}

static int compare_handshakes(const void *a, const void *b)
{
    const HandshakeState *left = a, *right = b;
    if (left->handshake == right->handshake) return 0;
    return left->handshake < right->handshake ? -1 : 1;
}

static void copy_lists(const Host *host, HostState *to, Mem *mem)
{
    const Node *node = host->node;
    for (uint32_t i = 0; i < node->handshakes.count; i++) {
        const Peer *peer = &node->handshakes.items[i];
        if (!peer->used) continue;
        HandshakeState entry = {.addr = peer->addr};
        node_handshake_name(node, (PeerRef)(PEER_HANDSHAKE + i), &entry.handshake, entry.id);
        array_push(mem, &to->handshakes, entry);
    }
    open_slots_list(host, mem, &to->open_slots);
    if (to->handshakes.count) {
        qsort(to->handshakes.items, to->handshakes.count, sizeof(HandshakeState),
              compare_handshakes);
    }
}

static void tell_process(const Host *host, HostState *to)
{
    const Node *node = host->node;
    const Election *election = &node->election;
    NodeFacts facts;
    repl_facts(host->repl, &facts);
    to->state = node->state;
    to->size = node->size;
    to->current_epoch = node->current_epoch;
    to->last_vote_epoch = node->last_vote_epoch;
    to->auth_ms = election->auth_ms;
    to->auth_epoch = election->epoch;
    to->votes = election->votes;
    to->rank = election->rank;
    to->auth_sent = election->sent;
    to->repl = repl_state(host->repl);
    to->repl_primary = repl_primary(host->repl);
    to->repl_offset = facts.repl_offset;
}

void keyframe_tell_host(const Host *host, HostState *to)
{
    memcpy(to->name, host->name, sizeof(to->name));
    memcpy(to->zone, host->zone, sizeof(to->zone));
    to->addr = host->addr;
    to->node_timeout_ms = world_node_timeout(host);
    to->status = host->status;
    to->node = host->identity;
    to->slow_permille = host->slow_permille;
    to->clock_ms = host->clock_ms;
    to->disk_full = host->data && host->data->is_full;
    to->disk_factor = host->data ? host->data->slow_factor : 0;
    to->since = host->since;
    to->observed = host->observed;
    to->repl_primary = NODE_NONE;
    if (!host_has_process(host)) return;
    memcpy(to->observed.reasons, host->node->reasons, sizeof(host->node->reasons));
    tell_process(host, to);
}

Belief keyframe_belief(const Node *node, NodeId other)
{
    const Peer *peer = &node->peers[other];
    return (Belief){.known = true,
                    .epoch = peer->epoch,
                    .ping_ms = peer->ping_sent_ms,
                    .pong_ms = peer_pong_ms(node, other),
                    .offset = peer->offset,
                    .slots = peer->slots,
                    .addr = peer->addr,
                    .flags = peer->flags,
                    .primary = peer->primary,
                    .up = peer->link_state == PLINK_CONNECTED,
                    .link = peer->link_state};
}

/* What a trace of level 1 does not tell. */
static void hide_offset(const Sim *sim, HostState *to)
{
    if (sim->config.trace_level < 2) to->repl_offset = 0;
}

static void hide_times(const Sim *sim, Belief *belief)
{
    if (sim->config.trace_level >= 2) return;
    belief->ping_ms = belief->pong_ms = 0;
    belief->offset = 0;
    belief->link = 0;
}

static void copy_beliefs(const Sim *sim, HostId number, TraceState *state)
{
    const Host *host = &sim->hosts.items[number];
    if (!host_has_process(host)) return;
    const Node *node = host->node;
    for (NodeId ref = 0; ref < node->capacity; ref++) {
        if (!node->peers[ref].used) continue;
        Belief belief = keyframe_belief(node, ref);
        hide_times(sim, &belief);
        state_set_belief(state, number, ref, &belief);
    }
}

static void copy_network(const Sim *sim, TraceState *state)
{
    for (uint32_t i = 0; i < sim->rules.count; i++) {
        const NetRule *rule = &sim->rules.items[i];
        NetRuleState to = {.rule = rule->id,
                           .oneway = rule->oneway,
                           .cut = rule->cut,
                           .loss_ppm = rule->loss_ppm,
                           .latency = rule->latency,
                           .jitter = rule->jitter,
                           .bytes_per_s = rule->bytes_per_s,
                           .port = rule->port,
                           .only_new = rule->only_new};
        memcpy(to.from, rule->from, sizeof(to.from));
        memcpy(to.to, rule->to, sizeof(to.to));
        array_push(state->mem, &state->rules, to);
    }
}

static void copy_flights(const Sim *sim, TraceState *state)
{
    for (uint32_t i = 0; i < sim->flights.count; i++) {
        const Flight *flight = &sim->flights.items[i];
        if (flight->number == 0) continue;
        FlightState to = {.msg = flight->number,
                          .seq = flight->seq,
                          .from = flight->from,
                          .to = flight->to,
                          .kind = flight->kind,
                          .rare = flight->rare,
                          .bytes = flight->bytes,
                          .epoch = flight->epoch,
                          .sent = flight->sent,
                          .due = flight->due};
        flights_add(state->mem, &state->flights, to);
    }
    flights_sort(&state->flights);
}

static void copy_hosts(const Sim *sim, TraceState *state)
{
    state_cover(state, sim->hosts.count, sim->directory.nodes.count); /* all at once */
    copy_definitions(sim, state);
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        HostState *to = state_need_host(state, (HostId)i);
        keyframe_tell_host(&sim->hosts.items[i], to);
        hide_offset(sim, to);
    }
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *host = &sim->hosts.items[i];
        if (host->is_client && sim->config.trace_level > 0)
            workloads_list_map(sim, (HostId)i, state->mem,
                               &state_need_host(state, (HostId)i)->client_map);
        if (!host_has_process(host)) continue;
        copy_lists(host, state_need_host(state, (HostId)i), state->mem);
    }
    copy_network(sim, state);
}

void sim_truth_in_brief(const Sim *sim, TraceState *state)
{
    copy_hosts(sim, state);
    for (uint32_t i = 0; i < sim->hosts.count; i++) copy_beliefs(sim, (HostId)i, state);
}

/* All but the beliefs and the failure reports. */
static void copy_outline(const Sim *sim, TraceState *state)
{
    copy_hosts(sim, state);
    for (uint32_t i = 0; !trace_has_observations(sim->trace) && i < state->hosts.count; i++)
        state->hosts.items[i].observed = (Observed){0};
    bitpool_assign(state->slots, sim->slots, sim->slots_defined);
    copy_flights(sim, state);
    state->seq = trace_count(sim->trace);
    state->time = sim->last_record;
    state->title_seq = sim->story.title;
    state->step_seq = sim->story.step;
    state->say_seq = sim->story.say;
    state->predict_seq = sim->story.predict;
    state->predicted_seq = sim->story.predicted;
    state->expect_held = sim->story.held;
    state->expect_failed = sim->story.failed;
}

static void copy_reports(const Host *host, Mem *mem, ReportMatrix *to)
{
    if (host_has_process(host)) failure_list_reports(host->node, to, mem);
}

void sim_truth(Sim *sim, TraceState *state)
{
    copy_outline(sim, state);
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        copy_beliefs(sim, (HostId)i, state);
        copy_reports(&sim->hosts.items[i], state->mem, &state->hosts.items[i].reports);
    }
}

static void list_reports(const void *context, HostId number, ReportMatrix *reports)
{
    copy_reports(&((const Sim *)context)->hosts.items[number], NULL, reports);
}

bool sim_has_incomplete_keyframe(const Sim *sim)
{
    return sim->keyframe.state != NULL;
}

bool sim_continue_keyframe(Sim *sim)
{
    TraceState *state = sim->keyframe.state;
    if (!state) return true;
    uint32_t parts = sim->slice.is_on ? SLICE_BELIEFS / (sim->hosts.count + 1) + 1 : UINT32_MAX;
    for (; parts > 0 && sim->keyframe.copied < sim->hosts.count; parts--)
        copy_beliefs(sim, (HostId)sim->keyframe.copied++, state);
    ReportSource source = {.list = list_reports, .context = sim};
    if (parts == 0 || !trace_add_keyframe_parts(sim->trace, state, &source, parts)) return false;
    sim->keyframe.state = NULL;
    return true;
}

void sim_add_keyframe(Sim *sim)
{
    if (!sim->keyframe.state && !trace_repeat_keyframe(sim->trace)) {
        sim->keyframe.state = trace_blank_state(sim->trace);
        sim->keyframe.copied = 0;
        copy_outline(sim, sim->keyframe.state);
    }
    sim_continue_keyframe(sim);
}
