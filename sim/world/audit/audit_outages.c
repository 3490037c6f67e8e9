/* audit_outages.c -- This file measures the outages of real clients: the times in which a node's slots were unavailable
 * to them (audit.h).
 *
 * A library pauses between its attempts, and the kernel refuses connections to a dead node without the simulator seeing
 * them. So failed requests alone cover little of an outage. An outage begins with the first failed request, and ends
 * with the next success in the slots of that node. A program that was not using those slots steadily, and takes longer
 * than AUDIT_GRACE to come back, is taken to be idle: the outage then ends with the last failure, or when the slots are
 * served again. */
#include "sim/world/audit/audit_internal.h"

#include "sim/cluster/table/peers.h"
#include "sim/trace/record.h"

#include <string.h>

#define STEADY_MIN   3u /* a client uses a node steadily after successes in this many ticks */
#define FORGET_AFTER (60 * SIM_SEC)
/* A program that has just used this many short-lived connections in a row is presumed to go on connecting. */
#define BRIEF_COUNT_MIN 5u
#define BRIEF_WITHIN    (500 * SIM_MS)
/* A library that cannot connect to a primary keeps asking other nodes for the topology, at intervals between
 * ROUND_GAP_MIN and ROUND_GAP_MAX. A routine refresh is slower, or was seen ROUTINE_MIN times before the fault. */
#define ROUND_GAP_MIN (20 * SIM_MS)
#define ROUND_GAP_MAX (2500 * SIM_MS)
#define ROUTINE_MIN   3u

bool audit_node_answers(const Sim *sim, HostId number)
{
    const Host *host = &sim->hosts.items[number];
    return host->status == PROCESS_RUNNING && !host->loading &&
           sim_gate_port(sim, number) == GATE_PORT_OPEN;
}

static bool is_served(const Sim *sim, const ClientNodeStats *stats)
{
    uint32_t slot = stats->outage->slot;
    if (slot == SLOT_COUNT) return audit_node_answers(sim, stats->host);
    HostId owner = sim_owner(sim, (uint16_t)slot);
    return owner != HOST_NONE && audit_node_answers(sim, owner) &&
           world_result(sim, owner, stats->outage->needs_write ? ACCESS_WRITE : ACCESS_READ) ==
               RESULT_SERVED;
}

/* Returns the slots of a host as it sees them or, if it is down, as another node does; NULL if no node knows it. */
static const uint64_t *slots_of(const Sim *sim, HostId number)
{
    NodeId identity = sim->hosts.items[number].identity;
    const Node *witness = sim->hosts.items[number].node;
    for (uint32_t i = 0; !witness && identity != NODE_NONE && i < sim->hosts.count; i++) {
        const Node *node = sim->hosts.items[i].node;
        if (node && peer_known(node, identity)) witness = node;
    }
    return witness ? bitpool_words(sim->slots, witness->peers[identity].slots) : NULL;
}

static void record(Sim *sim, const ClientNodeStats *stats, SimSpan span, bool recovered)
{
    TraceRecord record = {.type = TRACE_REAL_OUTAGE};
    record.u.REAL_OUTAGE =
        (TraceREAL_OUTAGE){.program = trace_text(sim->audit->programs.items[stats->program].name),
                           .span = span,
                           .recovered = recovered};
    world_note(sim, stats->host, &record);
}

static void record_so_far(Sim *sim, const ClientNodeStats *stats)
{
    Outage *outage = stats->outage;
    if (outage->is_presumed) return;
    record(sim, stats, sim->now - outage->began, false);
    outage->recorded = sim->now;
    outage->has_new_failure = false;
}

static void forget(Sim *sim, ClientNodeStats *stats)
{
    mem_free(sim->mem, stats->outage, sizeof(*stats->outage));
    stats->outage = NULL;
    sim->audit->programs.items[stats->program].outage_count--;
}

static bool needs_success(const Outage *outage)
{
    return outage->is_steady && !outage->may_have_paused && !outage->is_presumed;
}

static bool is_over(const Sim *sim, const Outage *outage)
{
    return !needs_success(outage) && sim->now - outage->last_evidence > AUDIT_GRACE;
}

bool outage_lasts(const Sim *sim, const ClientNodeStats *stats)
{
    return stats->outage && !stats->outage->is_presumed && !is_over(sim, stats->outage);
}

static void extend(Series *series, SimTime now)
{
    if (now - series->last > AUDIT_GRACE) series->count = 0;
    if (series->count == 0) series->first = now;
    series->count += series->count == 0 || now / AUDIT_TICK > series->last / AUDIT_TICK;
    series->last = now;
}

/* Returns whether the program was steadily using this node at `time`, with its last key in `slots` (NULL: any). */
static bool was_in_steady_use(const ClientNodeStats *stats, const uint64_t *slots, SimTime time)
{
    return stats->successes.count >= STEADY_MIN && time <= stats->successes.last + AUDIT_GRACE &&
           (!slots || bitset_has(slots, stats->last_slot));
}

/* Begins a program's outage at a node, and returns it. Returns NULL if a cluster node has no slots to be affected. */
static Outage *begin(Sim *sim, ClientNodeStats *stats, uint32_t slot, OutageScope scope,
                     SimTime since)
{
    bool is_cluster = sim_host_config(sim, stats->host)->cluster_enabled;
    const uint64_t *slots =
        is_cluster && scope != OUTAGE_OF_SLOT ? slots_of(sim, stats->host) : NULL;
    bool has_request = slot < SLOT_COUNT;
    if (slot == SLOT_COUNT && slots) slot = bitset_next(slots, SLOT_COUNT, 0);
    if (is_cluster && slot == SLOT_COUNT) return NULL;
    if (stats->outage) forget(sim, stats);
    Outage *outage = mem_alloc(sim->mem, sizeof(*outage));
    outage->began = since;
    outage->last_evidence = sim->now;
    outage->slot = is_cluster ? slot : SLOT_COUNT;
    outage->needs_write = scope == OUTAGE_OF_WRITES;
    outage->is_steady = !sim->audit->replays_1_0 && scope == OUTAGE_OF_SHARD &&
                        was_in_steady_use(stats, slots, since);
    outage->may_have_paused = !has_request && since < sim->audit->controlled_until;
    if (slots) memcpy(outage->slots, slots, sizeof(outage->slots));
    if (is_cluster) bitset_add(outage->slots, slot);
    stats->outage = outage;
    outage->is_unserved = !is_served(sim, stats);
    sim->audit->programs.items[stats->program].outage_count++;
    audit_want_tick(sim);
    return outage;
}

void outage_note_failure(Sim *sim, ClientNodeStats *stats, uint32_t slot, OutageScope scope,
                         SimTime since)
{
    Outage *outage = stats->outage;
    if (since < stats->left_at) return;
    if (!outage || is_over(sim, outage) || outage->needs_round) {
        if (begin(sim, stats, slot, scope, since)) record_so_far(sim, stats);
        return;
    }
    if (slot < SLOT_COUNT) {
        bitset_add(outage->slots, slot);
        outage->may_have_paused = false;
        outage->failed_for = outage->served_for;
    }
    if (since < outage->began) outage->began = since;
    outage->last_evidence = sim->now;
    outage->is_presumed = false;
    outage->has_new_failure = outage->has_new_failure || sim->now > outage->recorded;
}

void outage_note_wait(Sim *sim, ClientNodeStats *stats, uint32_t slot, SimTime since,
                      SimTime last_sent)
{
    if (since < stats->left_at) return;
    outage_note_failure(sim, stats, slot, OUTAGE_OF_SHARD, since);
    Outage *outage = stats->outage;
    if (outage && sim->now - last_sent > outage->longest_wait)
        outage->longest_wait = sim->now - last_sent;
}

/* Counts a closed connection as a failure if the node is down, since the simulator cannot see the failed reconnect. */
void outage_note_disconnect(Sim *sim, ClientNodeStats *stats)
{
    if (stats->has_data_replies && !audit_node_answers(sim, stats->host))
        outage_note_failure(sim, stats, SLOT_COUNT, OUTAGE_OF_SHARD, sim->now);
}

void outage_note_redirection(Sim *sim, ClientNodeStats *target, uint32_t slot)
{
    Series *series = &target->redirections;
    /* If the redirection's target is down, count a failure now: the simulator cannot see the refused attempt. */
    if (!host_has_process(world_host(sim, target->host)))
        outage_note_failure(sim, target, slot, OUTAGE_OF_SHARD, sim->now);
    if (sim->audit->replays_1_0) return;
    if (!audit_node_answers(sim, target->host)) series->count = 0;
    extend(series, sim->now);
    if (series->count < STEADY_MIN || sim->now - series->first <= AUDIT_GRACE) return;
    outage_note_failure(sim, target, slot, OUTAGE_OF_SHARD, series->first);
    if (!target->outage) return;
    target->outage->ignores_moved = true;
    if (target->outage->served_for == 0) target->outage->served_for = sim->now - series->first;
    target->outage->failed_for = target->outage->served_for;
}

bool outage_note_reply(Sim *sim, ClientNodeStats *stats)
{
    sim->audit->programs.items[stats->program].recovery.uses_keys = true;
    stats->redirections.count = 0;
    return stats->successes.count == 0 ||
           sim->now / AUDIT_TICK > stats->successes.last / AUDIT_TICK;
}

static bool is_closed_primary(const Sim *sim, HostId host)
{
    if (sim_host_is_client(sim, host) || sim_gate_port(sim, host) == GATE_PORT_OPEN) return false;
    const uint64_t *slots = slots_of(sim, host);
    return slots && bitset_next(slots, SLOT_COUNT, 0) < SLOT_COUNT;
}

static bool has_closed_primary(const Sim *sim)
{
    for (uint32_t i = 0; i < sim->hosts.count; i++)
        if (is_closed_primary(sim, (HostId)i)) return true;
    return false;
}

/* Estimates when a program became unable to reach this host. If the host is down and the program had a success
 * recently, that is the later of the crash and that success. Otherwise it is now. */
static SimTime stall_start(const Sim *sim, const Polling *polling, const Host *host)
{
    if (host_has_process(host) || sim->now - polling->last_success > ROUND_GAP_MAX) return sim->now;
    return host->since > polling->last_success ? host->since : polling->last_success;
}

/* A program that asks for the topology might be unable to connect, so this presumes an outage at each primary whose
 * port is closed. It is recorded only if later evidence confirms it, so monitoring programs get no outage. */
static void presume_stall(Sim *sim, const Program *program)
{
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        if (!is_closed_primary(sim, (HostId)i)) continue;
        ClientNodeStats *stats = audit_client_node_stats(sim, program->name, (HostId)i);
        if (stats->outage && !is_over(sim, stats->outage)) continue;
        SimTime since = stall_start(sim, &program->polling, &sim->hosts.items[i]);
        Outage *outage = begin(sim, stats, SLOT_COUNT, OUTAGE_OF_SHARD, since);
        if (outage) outage->is_presumed = outage->needs_round = true;
    }
}

/* Keeps the outages inferred from a program's CLUSTER SLOTS or the like if it has asked again; else drops them. */
static void settle_stalls(Sim *sim, uint8_t program, bool is_repeated)
{
    for (uint32_t i = 0; i < sim->audit->stats.count; i++) {
        ClientNodeStats *stats = sim->audit->stats.items[i];
        if (stats->program != program || !stats->outage || !stats->outage->needs_round) continue;
        if (is_repeated) stats->outage->needs_round = false;
        else forget(sim, stats);
    }
}

void outage_note_topology_request(Sim *sim, const ClientNodeStats *stats)
{
    Program *program = &sim->audit->programs.items[stats->program];
    Polling *polling = &program->polling;
    SimSpan gap = sim->now - polling->last_round;
    if (gap < ROUND_GAP_MIN) return;
    if (gap > ROUND_GAP_MAX) polling->routine_count = 0;
    settle_stalls(sim, stats->program,
                  gap <= ROUND_GAP_MAX && polling->last_success < polling->last_round);
    polling->last_round = sim->now;
    if (!has_closed_primary(sim)) polling->routine_count++;
    else if (polling->routine_count < ROUTINE_MIN) presume_stall(sim, program);
}

static bool ends(const ClientNodeStats *failed, const ClientNodeStats *served, const Asked *asked)
{
    const Outage *outage = failed->outage;
    if (outage->needs_write && !asked_writes(asked)) return false;
    return outage->slot < SLOT_COUNT ? bitset_has(outage->slots, asked->slot) : failed == served;
}

/* After an outage, counts the program as a steady user of the node that now serves the slots, and of the nodes that it
 * used before: its silence there does not mean that it was idle, as the outage can block the whole program. */
static void resume_use(Sim *sim, const ClientNodeStats *failed, ClientNodeStats *served)
{
    for (uint32_t i = 0; i < sim->audit->stats.count; i++) {
        ClientNodeStats *each = sim->audit->stats.items[i];
        if (each->program == failed->program &&
            was_in_steady_use(each, NULL, failed->outage->began))
            each->successes.last = sim->now;
    }
    if (failed->outage->is_steady) served->successes.count = STEADY_MIN;
}

static void recover(Sim *sim, ClientNodeStats *failed, ClientNodeStats *served)
{
    const Outage *outage = failed->outage;
    if (!is_over(sim, outage)) repeats_note_recovery(sim, failed, outage->began);
    if (outage_lasts(sim, failed)) {
        recovery_on_outage_end(sim, failed, OUTAGE_RECOVERED);
        resume_use(sim, failed, served);
    }
    if (!is_over(sim, outage) && !outage->needs_round)
        record(sim, failed, sim->now - outage->began, true);
    else if (!outage->is_presumed) record(sim, failed, 0, true);
    if (!sim->audit->replays_1_0 && served != failed &&
        sim_owner(sim, (uint16_t)served->last_slot) == served->host)
        failed->left_at = sim->now;
    forget(sim, failed);
}

void outage_note_success(Sim *sim, ClientNodeStats *stats, const Asked *asked)
{
    const Program *program = &sim->audit->programs.items[stats->program];
    if (!asked->key.chars) return;
    extend(&stats->successes, sim->now);
    stats->last_slot = asked->slot;
    for (uint32_t i = 0; program->outage_count > 0 && i < sim->audit->stats.count; i++) {
        ClientNodeStats *failed = sim->audit->stats.items[i];
        Outage *outage = failed->outage;
        if (!outage || failed->program != stats->program) continue;
        if (ends(failed, stats, asked)) recover(sim, failed, stats);
        else if (outage->served_for > 0 && !is_over(sim, outage) &&
                 stats->successes.count >= STEADY_MIN)
            outage->may_have_paused = false; /* the program uses other nodes, so it is not idle */
    }
}

/* Presumes an outage when a node dies during a series of short-lived connections. Such a program has no open connection
 * on which a failure could be seen. */
static void presume_outage(Sim *sim, ClientNodeStats *stats)
{
    const Host *host = world_host(sim, stats->host);
    if (stats->brief_count < BRIEF_COUNT_MIN || host_has_process(host)) return;
    stats->brief_count = 0;
    if (host->since > stats->brief_time + BRIEF_WITHIN) return;
    Outage *outage = begin(sim, stats, SLOT_COUNT, OUTAGE_OF_SHARD, host->since);
    if (outage) outage->is_presumed = !needs_success(outage);
}

/* Returns true if the outage is known to continue even though no further request fails. */
static bool is_evident(const Outage *outage)
{
    return outage->is_unserved || needs_success(outage);
}

static void follow(Sim *sim, ClientNodeStats *stats)
{
    Outage *outage = stats->outage;
    if (is_over(sim, outage)) {
        if (sim->now - outage->last_evidence > FORGET_AFTER) forget(sim, stats);
        return;
    }
    bool was_unserved = outage->is_unserved;
    outage->is_unserved = !is_served(sim, stats);
    if (outage->is_unserved) outage->last_evidence = sim->now;
    else recovery_on_served_tick(sim, stats);
    bool is_due = is_evident(outage) ? sim->now - outage->recorded >= SIM_SEC
                                     : was_unserved || outage->has_new_failure;
    if (is_due) record_so_far(sim, stats);
    else if (is_evident(outage)) sim->audit->has_unrecorded = true;
}

bool outages_on_tick(Sim *sim)
{
    bool has_more = false;
    for (uint32_t i = 0; i < sim->audit->stats.count; i++) {
        ClientNodeStats *stats = sim->audit->stats.items[i];
        if (!stats->outage) presume_outage(sim, stats);
        if (stats->outage) follow(sim, stats);
        has_more = has_more || stats->outage || sim->now - stats->brief_time <= BRIEF_WITHIN;
    }
    return has_more;
}

void outages_record(Sim *sim)
{
    for (uint32_t i = 0; i < sim->audit->stats.count; i++) {
        const ClientNodeStats *stats = sim->audit->stats.items[i];
        const Outage *outage = stats->outage;
        if (outage && (is_evident(outage) || outage->has_new_failure)) record_so_far(sim, stats);
    }
}

void outages_end(Sim *sim)
{
    for (uint32_t i = 0; i < sim->audit->stats.count; i++) {
        const ClientNodeStats *stats = sim->audit->stats.items[i];
        if (!outage_lasts(sim, stats)) continue;
        recovery_on_outage_end(sim, stats, OUTAGE_LEFT_OPEN);
        if (stats->outage->served_for > AUDIT_GRACE) record_so_far(sim, stats);
    }
}
