/* input_trace.c -- This file fills a DiagnosisInput from a trace: its state at one record, and the details that earlier
 * records imply (input.h). */
#include "sim/analysis/diagnosis/input/input.h"

#include "sim/base/bitset.h"
#include "sim/base/keyslot.h"
#include "sim/cluster/clusterstate.h"
#include "sim/config/rule.h"
#include "sim/trace/record.h"
#include "sim/world/observe/copies.h"

#include <string.h>

#define RECONNECT_TIME                                                                             \
    (2 * SIM_SEC) /* time for a replica to reach its primary's new address and ask for a sync */

typedef struct HostScan {
    int32_t clock_ms;
    bool is_state_ok, is_linked;
    uint32_t down_since_s; /* the host's clock in seconds when its replication link broke, or 0 */
    SimTime refused_at;    /* when the host last refused a write despite cluster_state:ok, or 0 */
    SimTime oom_at;        /* when the host last replied OOM; 0 if a write has succeeded since */
    SimTime paused_at;     /* when an atomic migration paused the host's writes, or 0 */
    SimTime started_at;
    SimTime learned_at; /* when flags or slots last changed in the host's node table */
    SimTime cleared_at; /* when the host last cleared a PFAIL while in cluster_state:fail, or 0 */
    /* The address that the host lists for its primary, and the previous one, which it uses until it reconnects. */
    AddrId listed_addr, old_addr;
    SimTime readdressed_at;
    SimTime gave_up_at;   /* when the host's last attempt to connect to its primary failed, or 0 */
    OpenSlotStates marks; /* the open slots of the host's present or last process */
} HostScan;

typedef struct Scan {
    DiagnosisInput *input;
    HostScan *hosts;
    HostId *owners; /* by slot: its owner, if that has a memory limit; NULL if none has */
    const Trace *trace;
    TraceState earlier; /* the state as long ago as a primary waits after a partition (§5.7) */
} Scan;

static bool begins_with(TraceText text, const char *start)
{
    size_t size = strlen(start);
    return text.size >= size && memcmp(text.chars, start, size) == 0;
}

static void take_rule(const Scan *scan, const TraceRecord *record)
{
    NetRuleState rule;
    Error err;
    if (!rule_read(record, &rule, &err)) return;
    for (uint32_t i = 0; i < scan->input->state.hosts.count; i++) {
        if (bitset_has(rule.from, i) || bitset_has(rule.to, i))
            scan->input->history[i].cut_at = record->time;
    }
}

/* Notes whether a write was refused. The record of a refusal names no node, so the key's present owner is assumed. */
static void take_write(const Scan *scan, const TraceWRITE_ENDED *write, SimTime time)
{
    if (!scan->owners || write->end == WRITE_UNKNOWN) return;
    bool is_refused = write->end == WRITE_REFUSED;
    HostId to =
        is_refused ? scan->owners[keyslot_of(write->key.chars, write->key.size)] : write->to;
    if (to >= scan->input->state.hosts.count) return;
    HostScan *host = &scan->hosts[to];
    host->refused_at = is_refused && host->is_state_ok ? time : 0;
    if (!is_refused) host->oom_at = 0;
}

static void take_reply(const Scan *scan, HostId from, TraceText reply, SimTime time)
{
    if (from >= scan->input->state.hosts.count) return;
    if (begins_with(reply, "-OOM ")) scan->hosts[from].oom_at = time;
    if (begins_with(reply, "+OK")) scan->hosts[from].oom_at = 0;
}

static void take_link(HostScan *host, const TraceRecord *record)
{
    ReplState link = record->u.SELF_REPL.link;
    NodeMs now_ms = NODE_CLOCK_BASE_MS + (NodeMs)(record->time / SIM_MS) + (NodeMs)host->clock_ms;
    if (link == REPL_CONNECTED || link == REPL_NONE) host->down_since_s = 0;
    else if (host->is_linked) host->down_since_s = now_ms / 1000;
    if (link != REPL_CONNECTING)
        host->gave_up_at = link == REPL_CONNECT && !host->is_linked ? record->time : 0;
    host->is_linked = link == REPL_CONNECTED;
    if (link == REPL_SYNC || link == REPL_CONNECTED) host->old_addr = ADDR_NONE;
}

static void take_address(const Scan *scan, const TraceRecord *record, NodeId peer, AddrId addr)
{
    HostScan *host = &scan->hosts[record->host];
    if (peer != input_host(scan->input, record->host)->repl_primary) return;
    if (host->old_addr == ADDR_NONE) host->old_addr = host->listed_addr;
    host->listed_addr = addr;
    host->readdressed_at = record->time;
}

static void take_mark(HostScan *host, const TraceRecord *record)
{
    if (record->type == TRACE_SLOT_OPENED) {
        const TraceSLOT_OPENED *opened = &record->u.SLOT_OPENED;
        array_push(NULL, &host->marks,
                   (OpenSlotState){
                       .slot = opened->slot, .peer = opened->peer, .importing = opened->importing});
        return;
    }
    for (uint32_t i = host->marks.count; i-- > 0;) {
        const OpenSlotState *mark = &host->marks.items[i];
        if (mark->slot == record->u.SLOT_CLOSED.slot &&
            mark->importing == record->u.SLOT_CLOSED.importing)
            array_remove(&host->marks, i);
    }
}

static void copy_marks(const Scan *scan, HostId replica)
{
    const DiagnosisInput *input = scan->input;
    NodeId primary = input_host(input, replica)->repl_primary;
    if (primary >= input->state.nodes.count ||
        !rule_on(&input->details[replica].rules, RULE_SETSLOT_REPLICATED))
        return;
    const OpenSlotStates *marks = &scan->hosts[input->state.nodes.items[primary].host].marks;
    for (uint32_t i = 0; i < marks->count; i++)
        array_push(NULL, &input->copied_marks[replica], marks->items[i]);
}

static void take_log(HostDetails *details, TraceText line)
{
    if (begins_with(line, "Error writing to the AOF file")) details->server.has_disk_error = true;
    if (begins_with(line, "AOF write error looks solved")) details->server.has_disk_error = false;
    if (begins_with(line, "Write error saving DB on disk") && details->config.save.count > 0)
        details->server.has_disk_error = true;
}

static void take_own_record(const Scan *scan, const TraceRecord *record)
{
    HostScan *host = &scan->hosts[record->host];
    HostHistory *history = &scan->input->history[record->host];
    HostDetails *details = &scan->input->details[record->host];
    switch (record->type) {
    case TRACE_SLOT_OPENED:
    case TRACE_SLOT_CLOSED: take_mark(host, record); break;
    case TRACE_PROCESS_STARTED:
        array_deinit(NULL, &host->marks);
        *host = (HostScan){.clock_ms = host->clock_ms, .started_at = record->time};
        details->ended_badly = details->server.has_disk_error = false;
        break;
    case TRACE_PROCESS_EXITED:
        details->ended_badly = record->u.PROCESS_EXITED.reason == EXIT_FAILED ||
                               record->u.PROCESS_EXITED.reason == EXIT_REFUSED;
        break;
    case TRACE_CLOCK_SET:
        history->clock_set_at = record->time;
        history->old_clock_ms = host->clock_ms;
        host->clock_ms = (int32_t)(record->u.CLOCK_SET.by / SIM_MS % INT32_MAX);
        if (record->u.CLOCK_SET.behind) host->clock_ms = -host->clock_ms;
        break;
    case TRACE_SELF_STATE:
        host->is_state_ok = record->u.SELF_STATE.state == STATE_OK;
        if (host->is_state_ok) host->cleared_at = 0;
        break;
    case TRACE_SELF_REPL: take_link(host, record); break;
    case TRACE_CLEARED:
        if (!host->is_state_ok && record->u.CLEARED.reason == CLEAR_PFAIL)
            host->cleared_at = record->time;
        break;
    case TRACE_ROLE_CHANGED: host->old_addr = ADDR_NONE; break;
    case TRACE_PEER_FLAGS:
    case TRACE_PEER_SLOTS: host->learned_at = record->time; break;
    case TRACE_PEER_ADDED:
        take_address(scan, record, record->u.PEER_ADDED.peer, record->u.PEER_ADDED.addr);
        break;
    case TRACE_PEER_ADDR:
        take_address(scan, record, record->u.PEER_ADDR.peer, record->u.PEER_ADDR.addr);
        break;
    case TRACE_FAILED: {
        HostId failed = scan->input->state.nodes.items[record->u.FAILED.peer].host;
        scan->input->history[failed].failed_at = record->time;
        break;
    }
    case TRACE_ATOMIC_MIGRATION: {
        AtomicStep step = record->u.ATOMIC_MIGRATION.step;
        if (record->u.ATOMIC_MIGRATION.importing || step == ATOMIC_GRANTS) break;
        host->paused_at = step == ATOMIC_PAUSES ? record->time : 0;
        break;
    }
    case TRACE_LOGGED: take_log(details, record->u.LOGGED.text); break;
    case TRACE_DISK_FULL: details->server.has_disk_error &= record->u.DISK_FULL.full; break;
    case TRACE_CALL_REPLIED:
        take_reply(scan, record->host, record->u.CALL_REPLIED.reply, record->time);
        break;
    case TRACE_REQUEST_ENDED:
        take_reply(scan, record->u.REQUEST_ENDED.to, record->u.REQUEST_ENDED.reply, record->time);
        break;
    case TRACE_WRITE_ENDED: take_write(scan, &record->u.WRITE_ENDED, record->time); break;
    default: break;
    }
}

/* Estimates when a replica last heard from its primary: now, unless the primary is down or cut off from it. */
static uint32_t last_io_s(const DiagnosisInput *input, HostId replica)
{
    NodeId primary = input_host(input, replica)->repl_primary;
    if (primary >= input->state.nodes.count) return 0;
    HostId host = input->state.nodes.items[primary].host;
    bool is_silent = input_host(input, host)->status != PROCESS_RUNNING ||
                     !state_reachable_both_ways(&input->state, host, replica);
    NodeMs last_ms = is_silent ? input_peer_times(input, replica, primary).data_ms
                               : input_clock(input, replica, 0);
    return last_ms / 1000;
}

/* Guesses from the replies to writes whether the host is out of memory, for an old trace that does not record that. */
static bool seems_out_of_memory(const HostDetails *details, const HostScan *host,
                                SimTime limit_set_at)
{
    const NodeConfig *config = &details->config;
    if (config->maxmemory == 0) return false;
    if (host->oom_at > limit_set_at ||
        maxmemory_is_below_startup(config->maxmemory, rules_version(&details->rules)))
        return true;
    return host->refused_at > limit_set_at && config->maxmemory_policy == POLICY_NOEVICTION &&
           config->min_replicas_to_write == 0 && !details->server.has_disk_error;
}

/* Returns whether the host lacked a majority so recently that it still waits before it serves (§5.7). For speed, the
 * past state that is read for the first host is reused for all, as their waiting times rarely differ. */
static bool was_in_minority(Scan *scan, HostId host)
{
    const DiagnosisInput *input = scan->input;
    TraceState *earlier = &scan->earlier;
    SimSpan delay = clusterstate_rejoin_delay_ms(&input->details[host].config) * SIM_MS;
    if (earlier->seq == 0)
        trace_state_at(scan->trace, trace_last_at(scan->trace, clock_since(input->now, delay)),
                       earlier);
    uint32_t size = 0, reachable = 0;
    for (uint32_t node = 0; host < earlier->hosts.count && node < earlier->nodes.count; node++) {
        const Belief *belief = state_belief(earlier, host, (NodeId)node);
        size += belief->slots != SLOTS_EMPTY;
        reachable += belief->slots != SLOTS_EMPTY && !(belief->flags & (FLAG_PFAIL | FLAG_FAIL));
    }
    return size > 0 && reachable < clusterstate_quorum_of(size);
}

/* Returns whether the replica's last attempt to connect failed although its primary had long been listening. */
static bool is_turned_away(const Scan *scan, HostId replica)
{
    const DiagnosisInput *input = scan->input;
    NodeId primary = input_host(input, replica)->repl_primary;
    SimTime gave_up_at = scan->hosts[replica].gave_up_at;
    if (primary >= input->state.nodes.count || gave_up_at + RECONNECT_TIME < input->now)
        return false;
    return gave_up_at > input_host(input, input->state.nodes.items[primary].host)->since + SIM_SEC;
}

static void finish_host(Scan *scan, HostId number)
{
    const DiagnosisInput *input = scan->input;
    const HostScan *host = &scan->hosts[number];
    HostDetails *details = &input->details[number];
    /* A process that exited with an error in the instant of its start has refused to start, so it is not starting. */
    if (details->ended_badly && host->started_at == input_host(input, number)->since)
        details->is_starting = false;
    if (details->is_starting) details->ended_badly = false;
    if (!input_has_process(input, number)) {
        details->server = (ServerCondition){0};
        return;
    }
    details->replication = (NodeFacts){.repl_link_up = host->is_linked,
                                       .repl_last_io_s = last_io_s(input, number),
                                       .repl_down_since_s = host->down_since_s};
    copy_marks(scan, number);
    details->server.is_out_of_memory =
        seems_out_of_memory(details, host, input->history[number].limit_set_at);
    if (!host->is_linked && input->now - host->readdressed_at >
                                RECONNECT_TIME + details->config.repl_diskless_delay_s * SIM_SEC)
        details->primary_addr = host->old_addr;
    if (!host->is_state_ok && (host->cleared_at > 0 || was_in_minority(scan, number))) {
        SimTime ended = host->cleared_at > 0 ? host->cleared_at : host->learned_at;
        details->minority_ms =
            input_clock(input, number, 0) - (NodeMs)((input->now - ended) / SIM_MS);
    }
    /* A trace with ACL users hides passwords (all are 0), so give a rejected replica a differing masterauth. */
    if (input->has_acl_users && is_turned_away(scan, number)) details->server.masterauth = 1;
    SimTime pause_end = host->paused_at + 2 * SIM_MS * details->config.manual_failover_ms;
    if (host->paused_at > 0 && details->server.pause == PAUSE_OFF) {
        details->server.pause = PAUSE_WRITES;
        details->server.pause_ends_in = clock_since(pause_end, input->now);
    }
    if (!input->has_conditions) return;
    const HostState *state = input_host(input, number);
    input_apply_condition(details, state->observed.condition);
    /* A replica that is loading the data of its primary also reports LOADING, but is not starting. */
    details->is_starting =
        state->observed.condition & CONDITION_LOADING && state->repl != REPL_SYNC;
}

static HostId *find_limited_owners(const DiagnosisInput *input)
{
    HostId *owners = NULL;
    for (uint32_t host = 0; host < input->state.hosts.count; host++) {
        NodeId node = input_host(input, (HostId)host)->node;
        if (input->details[host].config.maxmemory == 0 || !input_has_process(input, (HostId)host))
            continue;
        if (!owners) {
            owners = mem_alloc(NULL, SLOT_COUNT * sizeof(*owners));
            for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) owners[slot] = HOST_NONE;
        }
        const uint64_t *slots =
            input_slots(input, state_belief(&input->state, (HostId)host, node)->slots);
        for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
             slot = bitset_next(slots, SLOT_COUNT, slot + 1))
            owners[slot] = (HostId)host;
    }
    return owners;
}

static void take_unique_keys(DiagnosisInput *input, const TraceRecord *record)
{
    const TraceRESTARTED_EMPTY *empty = &record->u.RESTARTED_EMPTY;
    if (record->type == TRACE_RESTARTED_EMPTY && empty->replica < input->state.hosts.count)
        input->details[empty->replica].unique_keys = empty->replica_keys;
    else if (record->host < input->state.hosts.count && copies_ends_unique_keys(record))
        input->details[record->host].unique_keys = 0;
}

static void read_records(DiagnosisInput *input, const Trace *trace, uint64_t seq)
{
    uint32_t count = input->state.hosts.count;
    Scan scan = {.input = input,
                 .hosts = mem_alloc(NULL, count * sizeof(HostScan)),
                 .owners = find_limited_owners(input),
                 .trace = trace};
    state_init(&scan.earlier, NULL);
    for (uint64_t i = 1; i <= seq; i++) {
        TraceRecord record;
        trace_get(trace, i, &record);
        if (rule_begins(&record)) take_rule(&scan, &record);
        else if (record.host < count) take_own_record(&scan, &record);
        take_unique_keys(input, &record);
    }
    for (uint32_t i = 0; i < count; i++) finish_host(&scan, (HostId)i);
    for (uint32_t i = 0; i < count; i++) array_deinit(NULL, &scan.hosts[i].marks);
    state_deinit(&scan.earlier);
    if (scan.owners) mem_free(NULL, scan.owners, SLOT_COUNT * sizeof(HostId));
    mem_free(NULL, scan.hosts, count * sizeof(HostScan));
}

void input_of_trace(DiagnosisInput *input, const Trace *trace, uint64_t seq, SimTime time)
{
    *input = (DiagnosisInput){.has_beliefs = trace_header(trace)->level > 0,
                              .has_conditions = trace_has_observations(trace),
                              .trace = trace,
                              .seq = seq};
    state_init(&input->state, NULL);
    trace_state_at(trace, seq, &input->state);
    input->now = time > input->state.time ? time : input->state.time;
    input->slots = input->state.slots;
    input->details = mem_alloc(NULL, input->state.hosts.count * sizeof(*input->details));
    input->copied_marks = mem_alloc(NULL, input->state.hosts.count * sizeof(*input->copied_marks));
    input->history = mem_alloc(NULL, input->state.hosts.count * sizeof(*input->history));

    /* Commands cannot be ordered among records of the same time, so omit those at `now` unless `seq` is the last. */
    bool is_mid_instant = seq < trace_last_at(trace, input->now) && input->now > 0;
    SimTime until = is_mid_instant ? input->now - 1 : input->now;
    input_read_commands(input, trace, until);
    input_read_config(input, trace, until);
    read_records(input, trace, seq);
    input_read_failures(input, trace, seq);
}
