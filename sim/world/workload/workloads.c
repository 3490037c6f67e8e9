/* workloads.c -- workloads in the world: what a client wishes is carried out, what happens to its
 * connections is told to it (sim/client/workload.h). */
#include "sim/base/bitset.h"
#include "sim/base/keyslot.h"
#include "sim/base/text/format.h"
#include "sim/commands/command.h"
#include "sim/trace/client_end.h"
#include "sim/trace/record.h"
#include "sim/client/last_error.h"
#include "sim/client/replica_read.h"
#include "sim/world/query/client_errors.h"
#include "sim/world/carry.h"
#include "sim/world/workload/light.h"
#include "sim/world/workload/request_trial.h"
#include "sim/world/nat.h"
#include "sim/world/routes.h"

#include <string.h>

static WorkloadHost *workload_at(Sim *sim, uint32_t number)
{
    SIM_ASSERT(number > 0 && number < sim->workloads.count);
    return &sim->workloads.items[number];
}

/* The workload keeps names and IPv6 addresses as texts. An unknown name leads to no host. */
static NodeAddress look_up(const Sim *sim, HostId from, const Workload *workload,
                           NodeAddress address)
{
    Slice name = workload_name(workload, address.ip);
    if (name.size > 0) address.ip = routes_look_up(sim, from, name, address.port);
    return address;
}

static void name_seeds(const Sim *sim, const Command *command, Workload *workload)
{
    const uint64_t *known = command->u.workload.known;
    for (uint32_t i = bitset_next(known, HOSTS_MAX, 0); i < HOSTS_MAX;
         i = bitset_next(known, HOSTS_MAX, i + 1)) {
        AddrState node = nat_address(sim, command->host, (HostId)i);
        if (addr_is_v6(&node)) workload_name_ip(workload, node.ip, slice_of(node.name.chars));
    }
}

/* --- effects --- */

static void carry_out_wish(Sim *sim, uint32_t number, const WorkloadEffect *effect, Slice text)
{
    WorkloadHost *on = workload_at(sim, number);
    if (effect->wish == CONN_OPEN) {
        NodeAddress at = look_up(sim, on->host, on->workload, effect->address);
        uint32_t conn = conns_open_to(sim, on->host, at.ip, at.port, CONN_OF_WORKLOAD);
        conns_at(sim, conn)->workload = number;
        conns_at(sim, conn)->node = effect->node;
        array_reserve(sim->mem, &on->conns, effect->node + 1u);
        if (effect->node >= on->conns.count) on->conns.count = effect->node + 1u;
        on->conns.items[effect->node] = conn;
        return;
    }
    uint32_t conn = on->conns.items[effect->node];
    if (effect->wish == CONN_SEND) conns_send(sim, conn, text, sim->now);
    else conns_close(sim, conn, sim->now);
}

static void note_write(Sim *sim, uint32_t number, const WorkloadEffect *effect, Slice key)
{
    const WorkloadHost *on = workload_at(sim, number);
    TraceRecord record = {.type = TRACE_WRITE_ENDED};
    record.u.WRITE_ENDED.to = HOST_NONE;
    if (effect->node != NODE_UNKNOWN)
        record.u.WRITE_ENDED.to = conns_at(sim, on->conns.items[effect->node])->to;
    record.u.WRITE_ENDED.end = effect->end;
    record.u.WRITE_ENDED.key = (TraceText){key.chars, key.size};
    record.u.WRITE_ENDED.value = effect->value;
    record.u.WRITE_ENDED.took = effect->took;
    if (effect->node != NODE_UNKNOWN)
        observe_ack_reply(sim, workload_weight(on->workload), effect->end == WRITE_REPEATED);
    world_note(sim, on->host, &record);
}

/* The machine of a node that the client knows; none when nobody has the address. */
static HostId host_of(const Sim *sim, const WorkloadHost *on, uint16_t node)
{
    if (node == NODE_UNKNOWN) return HOST_NONE;
    NodeAddress address =
        look_up(sim, on->host, on->workload, workload_address(on->workload, node));
    return conns_host_at(sim, address.ip, address.port);
}

/* A part of an MSET or DEL: its writes follow. */
static void note_several(Sim *sim, const WorkloadHost *on, const WorkloadEffect *effect)
{
    TraceRecord record = {.type = TRACE_WRITES_ENDED};
    record.u.WRITES_ENDED.to = host_of(sim, on, effect->node);
    record.u.WRITES_ENDED.end = effect->end;
    record.u.WRITES_ENDED.keys = effect->keys;
    record.u.WRITES_ENDED.open = effect->open;
    record.u.WRITES_ENDED.took = effect->took;
    world_note(sim, on->host, &record);
}

static void note_read(Sim *sim, const WorkloadHost *on, const WorkloadEffect *effect, Slice text)
{
    TraceRecord record = {.type = TRACE_READ_ENDED};
    record.u.READ_ENDED.to = host_of(sim, on, effect->node);
    record.u.READ_ENDED.end = effect->read_end;
    record.u.READ_ENDED.key = (TraceText){text.chars, effect->key_size};
    record.u.READ_ENDED.more = (uint8_t)(effect->keys - 1);
    record.u.READ_ENDED.value =
        (TraceText){text.chars + effect->key_size, text.size - effect->key_size};
    record.u.READ_ENDED.took = effect->took;
    world_note(sim, on->host, &record);
}

static void note_redirection(Sim *sim, const WorkloadHost *on, const WorkloadEffect *effect)
{
    TraceRecord record = {.type = TRACE_REDIRECTED};
    record.u.REDIRECTED.by = host_of(sim, on, effect->node);
    record.u.REDIRECTED.ask = effect->ask;
    record.u.REDIRECTED.slot = effect->slot;
    record.u.REDIRECTED.to = host_of(sim, on, effect->to);
    world_note(sim, on->host, &record);
}

/* The effect after a MOVED or ASK is its WORKLOAD_REDIRECTED. */
static void note_attempt(Sim *sim, const WorkloadHost *on, const WorkloadEffect *effect,
                         Slice reply)
{
    RequestHop hop = {.node = host_of(sim, on, effect->node),
                      .redirect_to = HOST_NONE,
                      .state = effect->attempt,
                      .is_asking = effect->ask};
    RespValues values = {0};
    Text plain = {0};
    Error err;
    uint32_t used;
    if (reply.size > 0 && resp_read(reply, &values, &used, &err, NULL) == RESP_DONE)
        resp_plain_text(&values, &plain);
    format_into(hop.reply, sizeof(hop.reply), "%s", text_chars(&plain));
    if (plain.size > 0 && client_end_of_reply(trace_text(hop.reply)) == CLIENT_REDIRECT)
        hop.redirect_to = host_of(sim, on, effect[1].to);
    request_trial_note(sim->request_trial, (uint32_t)effect->token, &hop);
    array_deinit(NULL, &values);
    text_deinit(&plain);
}

/* The machines are those that have the addresses now. Later they may get others, and nobody tells the client. */
static void note_learned(Sim *sim, WorkloadHost *on, const WorkloadEffect *effect,
                         const MapChange *changes)
{
    Text slots = {0};
    ClientMap told = {0};
    TraceRecord record = {.type = TRACE_CLIENT_MAP};
    for (uint32_t i = 0; i < effect->change_count; i++)
        clientmap_append_change(&slots, changes[i].first, changes[i].last,
                                host_of(sim, on, changes[i].node));
    record.u.CLIENT_MAP.from = host_of(sim, on, effect->node);
    record.u.CLIENT_MAP.whole = effect->whole;
    record.u.CLIENT_MAP.slots = (TraceText){text_chars(&slots), slots.size};
    world_note(sim, on->host, &record);
    bool fits =
        clientmap_change(sim->mem, &on->told, record.u.CLIENT_MAP.slots, sim->hosts.count, &told);
    SIM_ASSERT(fits);
    array_deinit(sim->mem, &on->told);
    on->told = told;
    text_deinit(&slots);
}

void workloads_list_map(const Sim *sim, HostId client, Mem *mem, ClientMap *map)
{
    for (uint32_t i = 1; i < sim->workloads.count; i++) {
        const WorkloadHost *on = &sim->workloads.items[i];
        if (on->host != client) continue;
        for (uint32_t part = 0; part < on->told.count; part++)
            clientmap_add(mem, map, on->told.items[part].first, on->told.items[part].host);
        return; /* on a branch it may have more */
    }
}

/* Who looks at the trace can tell a client that asks nothing from one that gets no answer. */
static void note_rest(Sim *sim, WorkloadHost *on)
{
    TraceRecord record = {.type = TRACE_WORKLOAD_RESTS};
    bool rests = workload_rests(on->workload);
    observe_want_sample(sim);
    if (rests == on->rests) return;
    on->rests = rests;
    record.u.WORKLOAD_RESTS.rests = rests;
    world_note(sim, on->host, &record);
}

void workloads_carry_out(Sim *sim, uint32_t number)
{
    WorkloadEffects *effects = workload_effects(workload_at(sim, number)->workload);
    for (uint32_t i = 0; i < effects->items.count; i++) {
        const WorkloadEffect *effect = &effects->items.items[i];
        Slice text = {text_chars(&effects->texts) + effect->text, effect->text_size};
        switch (effect->kind) {
        case WORKLOAD_CONN: carry_out_wish(sim, number, effect, text); break;
        case WORKLOAD_WROTE: note_write(sim, number, effect, text); break;
        case WORKLOAD_WROTE_SEVERAL: note_several(sim, workload_at(sim, number), effect); break;
        case WORKLOAD_READ: note_read(sim, workload_at(sim, number), effect, text); break;
        case WORKLOAD_REDIRECTED: note_redirection(sim, workload_at(sim, number), effect); break;
        case WORKLOAD_LEARNED:
            note_learned(sim, workload_at(sim, number), effect,
                         effects->changes.items + effect->changes);
            break;
        case WORKLOAD_REPLIED:
            if (effect->end == WRITE_REPEATED) calls_note_repeat(sim, (uint32_t)effect->token);
            calls_end(sim, (uint32_t)effect->token,
                      host_of(sim, workload_at(sim, number), effect->node), text);
            break;
        case WORKLOAD_ATTEMPTED:
            if (sim->request_trial) note_attempt(sim, workload_at(sim, number), effect, text);
            break;
        case WORKLOAD_NEXT: light_next(sim, number, (uint32_t)effect->token, effect->time); break;
        case WORKLOAD_STREAM: light_stream(sim, number, effect->token, effect->time); break;
        case WORKLOAD_ARRIVED:
            light_arrived(sim, (uint32_t)effect->token, effect->light, &effect->met);
            break;
        case WORKLOAD_WAKE:
            queue_post(sim->queue, (Event){.time = effect->time,
                                           .kind = EVENT_WORKLOAD,
                                           .a = number,
                                           .b = effect->token});
            break;
        }
    }
    array_clear(&effects->items);
    array_clear(&effects->changes);
    text_clear(&effects->texts);
    note_rest(sim, workload_at(sim, number));
}

/* --- what happens to it --- */

void workloads_on_news(Sim *sim, uint32_t conn, ConnNews news)
{
    Conn *on = conns_at(sim, conn);
    uint32_t number = on->workload;
    Slice bytes = {text_chars(&on->input), on->input.size};
    workload_on_news(workload_at(sim, number)->workload, on->node, news, bytes, sim->now);
    text_clear(&on->input);
    workloads_carry_out(sim, number);
}

void workloads_on_event(Sim *sim, const Event *event)
{
    workload_on_wake(workload_at(sim, event->a)->workload, event->b, sim->now);
    workloads_carry_out(sim, event->a);
}

/* --- commands --- */

bool allow_workload(Sim *sim, const Command *command, Error *err)
{
    const uint64_t *known = command->u.workload.known;
    const Host *host = world_host(sim, command->host);
    if (!host->is_client) return error_set(err, "%s is not a client", host->name);
    for (uint32_t i = 1; i < sim->workloads.count && !sim->is_branch; i++) {
        if (sim->workloads.items[i].host == command->host)
            return error_set(err, "%s already has a workload; add a client for each workload",
                             host->name);
    }
    if (!workload_check(&command->u.workload.config, command->text, err)) return false;
    for (uint32_t i = bitset_next(known, HOSTS_MAX, 0); i < HOSTS_MAX;
         i = bitset_next(known, HOSTS_MAX, i + 1)) {
        if (i >= sim->hosts.count || sim->hosts.items[i].is_client)
            return error_set(err,
                             "host %u is not a node, so it cannot be a seed node of a workload", i);
    }
    return bitset_next(known, HOSTS_MAX, 0) < HOSTS_MAX ||
           error_set(err, "a workload needs at least one seed node");
}

static void begin_with_weight(Sim *sim, uint32_t number, uint32_t weight)
{
    TraceRecord record = {.type = TRACE_WORKLOAD_WEIGHT};
    record.u.WORKLOAD_WEIGHT.weight = weight;
    world_note(sim, workload_at(sim, number)->host, &record);
    light_begin(sim, number);
}

uint32_t command_add_workload(Sim *sim, const Command *command)
{
    uint32_t number = sim->workloads.count;
    const uint64_t *known = command->u.workload.known;
    ARRAY_OF(NodeAddress) nodes = {0};
    for (uint32_t i = bitset_next(known, HOSTS_MAX, 0); i < HOSTS_MAX;
         i = bitset_next(known, HOSTS_MAX, i + 1)) {
        AddrState node = nat_address(sim, command->host, (HostId)i);
        array_push(NULL, &nodes, ((NodeAddress){node.ip, node.port}));
    }
    Rng rng = rng_derive(sim->config.seed, "workload", number);
    Workload *workload = workload_create(&command->u.workload.config, command->text, number, rng,
                                         nodes.items, nodes.count, sim->now, sim->mem);
    array_push(sim->mem, &sim->workloads,
               ((WorkloadHost){.workload = workload, .host = command->host}));
    array_deinit(NULL, &nodes);
    name_seeds(sim, command, workload);
    if (workload_weight(workload) > 1) begin_with_weight(sim, number, workload_weight(workload));
    workloads_carry_out(sim, number);
    return number;
}

bool allow_known_workload(Sim *sim, const Command *command, Error *err)
{
    uint32_t number = command->u.number;
    return (number > 0 && number < sim->workloads.count) ||
           error_set(err, "workload %u does not exist", number);
}

static void go_on(Sim *sim, uint32_t number, bool go)
{
    workload_go(workload_at(sim, number)->workload, go, sim->now);
    workloads_carry_out(sim, number);
}

uint32_t command_stop_workload(Sim *sim, const Command *command)
{
    go_on(sim, command->u.number, false);
    return 0;
}

uint32_t command_continue_workload(Sim *sim, const Command *command)
{
    go_on(sim, command->u.number, true);
    return 0;
}

/* --- one command, sent by its library --- */

/* Splits the line, and finds the slot of its first key; 0 without one. */
static bool read_line(Slice line, Slices *words, Text *scratch, uint16_t *slot, bool *is_read)
{
    KeyPositions keys = {0};
    *slot = 0;
    *is_read = false;
    if (!resp_split_line(line, words, scratch, NULL) || words->count == 0) return false;
    const CommandRow *row = command_resolve(words->items, words->count);
    *is_read = row && row->flags & CF_READONLY;
    if (row && command_keys(row, words->items, words->count, &keys, NULL) && keys.count > 0) {
        Slice key = words->items[keys.items[0]];
        *slot = keyslot_of(key.chars, key.size);
    }
    array_deinit(NULL, &keys);
    return true;
}

/* A library's shared connection expects one reply for each command. These may have more. */
static bool has_further_replies(const Slices *words)
{
    static const char *const subscribes[] = {"subscribe", "psubscribe", "ssubscribe", "monitor"};
    static const char *const unsubscribes[] = {"unsubscribe", "punsubscribe", "sunsubscribe"};
    for (size_t i = 0; i < ARRAY_LENGTH(subscribes); i++)
        if (slice_is(words->items[0], subscribes[i])) return true;
    for (size_t i = 0; i < ARRAY_LENGTH(unsubscribes); i++)
        if (slice_is(words->items[0], unsubscribes[i])) return words->count > 2;
    return false;
}

bool allow_call_by(Sim *sim, const Command *command, Error *err)
{
    Slices words = {0};
    Text scratch = {0};
    uint16_t slot;
    bool is_read;
    bool read = read_line(command->text, &words, &scratch, &slot, &is_read);
    bool needs_connection = read && has_further_replies(&words);
    array_deinit(NULL, &words);
    text_deinit(&scratch);
    if (!read) return error_set(err, "the command line is empty or has unbalanced quotes");
    if (needs_connection)
        return error_set(
            err, "this command needs a connection of its own; open one with node:connect()");
    return allow_known_workload(sim, command, err) && allow_call(sim, command, err);
}

/* Finds a replica of `primary` that is ready and not marked as failed, and gives the addresses that the client uses. */
static bool find_replica(const Sim *sim, HostId client, HostId primary, ShardPair *pair)
{
    for (HostId host = 0; primary != HOST_NONE && host < sim->hosts.count; host++) {
        Belief seen;
        NodeId node = sim_host_node(sim, host);
        if (node == NODE_NONE || !sim_belief(sim, primary, node, &seen) || seen.flags & FLAG_FAIL ||
            seen.primary != sim_host_node(sim, primary) || !sim_is_ready(sim, host))
            continue;
        AddrState first = nat_address(sim, client, primary),
                  second = nat_address(sim, client, host);
        *pair = (ShardPair){{first.ip, first.port}, {second.ip, second.port}};
        return true;
    }
    return false;
}

uint32_t command_call_by(Sim *sim, const Command *command)
{
    Slices words = {0};
    Text scratch = {0}, request = {0};
    uint16_t slot;
    bool is_read;
    uint32_t number = command->u.number;
    const WorkloadHost *on = workload_at(sim, number);
    read_line(command->text, &words, &scratch, &slot, &is_read);
    resp_request(&request, words.items, words.count);
    HostId to = host_of(sim, on, workload_node_of(on->workload, slot));
    uint32_t call = calls_begin(sim, on->host, to, command->text);
    sim->cause = trace_count(sim->trace);
    Slice bytes = {text_chars(&request), request.size};
    ShardPair pair;
    if (is_read && find_replica(sim, on->host, to != HOST_NONE ? to : sim_owner(sim, slot), &pair))
        workload_call_read(on->workload, bytes, slot, pair, call, sim->now);
    else workload_call(on->workload, bytes, slot, is_read, call, sim->now);
    workloads_carry_out(sim, number);
    array_deinit(NULL, &words);
    text_deinit(&scratch);
    text_deinit(&request);
    return call;
}

/* --- questions --- */

uint32_t sim_workload_weight(const Sim *sim, uint32_t number)
{
    SIM_ASSERT(number > 0 && number < sim->workloads.count);
    return workload_weight(sim->workloads.items[number].workload);
}

const WorkloadCounts *sim_workload_counts(const Sim *sim, uint32_t number)
{
    SIM_ASSERT(number > 0 && number < sim->workloads.count);
    return workload_counts(sim->workloads.items[number].workload);
}

void sim_append_client_errors(const Sim *sim, SimTime since, Text *out)
{
    for (LastErrorKind kind = 0; kind < LAST_ERROR_KINDS; kind++) {
        for (uint32_t i = 1; i < sim->workloads.count; i++) {
            const LastError *last = workload_last_error(sim->workloads.items[i].workload, kind);
            if (last->time >= since && !strstr(text_chars(out), last->text))
                text_append(out, "%s\n", last->text);
        }
    }
}

SimSpan sim_workload_percentile(const Sim *sim, uint32_t number, uint32_t permille)
{
    SIM_ASSERT(number > 0 && number < sim->workloads.count);
    return workload_percentile(sim->workloads.items[number].workload, permille);
}

uint32_t sim_workload_under_way(const Sim *sim, uint32_t number)
{
    SIM_ASSERT(number > 0 && number < sim->workloads.count);
    return workload_under_way(sim->workloads.items[number].workload);
}

HostId sim_workload_owner(const Sim *sim, uint32_t number, uint16_t slot)
{
    SIM_ASSERT(number > 0 && number < sim->workloads.count && slot < SLOT_COUNT);
    const WorkloadHost *on = &sim->workloads.items[number];
    return host_of(sim, on, workload_node_of(on->workload, slot));
}
