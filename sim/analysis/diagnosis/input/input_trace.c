/* input_trace.c -- This file fills a DiagnosisInput from a trace: its state at one record, and the details that follow
 * from the histories of its hosts (input.h). */
#include "sim/analysis/diagnosis/input/input.h"

#include "sim/cluster/clusterstate.h"
#include "sim/config/rule.h"
#include "sim/rdb/rdb_version.h"
#include "sim/trace/fault.h"
#include "sim/trace/netrule.h"
#include "sim/trace/record.h"

/* The time for a replica to reach its primary's new address and ask for a synchronization. */
#define RECONNECT_TIME (2 * SIM_SEC)

static void add_replication(const DiagnosisInput *input, HostId replica, HostId primary)
{
    const ProcessHistory *past = &input->history[replica].process;
    const HostState *source = input_host(input, primary);
    HostDetails *details = &input->details[replica];
    /* A replica has just heard from its primary, unless that is down or cut off from it. */
    bool is_silent = source->status != PROCESS_RUNNING ||
                     !state_reachable_both_ways(&input->state, primary, replica);
    NodeId node = input_host(input, replica)->repl_primary;
    NodeMs last_ms =
        is_silent ? input_peer_times(input, replica, node).data_ms : input_clock(input, replica, 0);
    details->replication.repl_last_io_s = last_ms / 1000;

    /* A replica that has not reconnected in time still uses the old address of its primary (§4.5). */
    SimSpan limit = RECONNECT_TIME + details->config.repl_diskless_delay_s * SIM_SEC;
    if (!past->is_linked && past->readdressed_at > 0 && input->now - past->readdressed_at > limit)
        details->primary_addr = input->history[primary].old_addr;
    /* A trace with ACL users hides passwords (all are 0). So if the replica has just failed to connect although its
     * primary had long been listening, give it a differing masterauth. */
    if (input->has_acl_users && past->gave_up_at + RECONNECT_TIME >= input->now &&
        past->gave_up_at > source->since + SIM_SEC)
        details->server.masterauth = 1;

    const OpenSlotStates *marks = &input->history[primary].process.marks;
    for (uint32_t i = 0; rule_on(&details->rules, RULE_SETSLOT_REPLICATED) && i < marks->count; i++)
        array_push(NULL, &input->copied_marks[replica], marks->items[i]);
}

static void add_process(const DiagnosisInput *input, HostId host)
{
    const ProcessHistory *past = &input->history[host].process;
    const HostState *state = input_host(input, host);
    HostDetails *details = &input->details[host];
    details->unique_keys = past->unique_keys;
    details->replication.repl_link_up = past->is_linked;
    if (past->unlinked_at > 0)
        details->replication.repl_down_since_s =
            input_clock_at(past->unlinked_at, past->unlinked_clock_ms) / 1000;
    HostId primary = state_host_of(&input->state, state->repl_primary);
    if (primary != HOST_NONE) add_replication(input, host, primary);

    Reason reason = state->observed.reasons[DECISION_STATE];
    if (reason.id == REASON_MINORITY) details->minority_ms = input_clock(input, host, 0);
    if (reason.id == REASON_REJOIN_DELAY)
        details->minority_ms = input_clock_at(reason.at, state->clock_ms) -
                               (NodeMs)clusterstate_rejoin_delay_ms(&details->config);
    input_apply_condition(details, state->observed.condition);
    /* A replica that is loading the data of its primary also reports LOADING, but is not starting. */
    details->is_starting =
        state->observed.condition & CONDITION_LOADING && state->repl != REPL_SYNC;
}

/* Returns the RDB version that the host's log complains about in the instant of its exit, or 0. */
static uint8_t find_unreadable_rdb(const Trace *trace, const TraceState *state, HostId host)
{
    SimTime exited_at = state->hosts.items[host].since;
    uint8_t version = 0;
    for (uint64_t seq = trace_last_at(trace, exited_at); seq > 0 && version == 0; seq--) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.time < exited_at) break;
        if (record.type != TRACE_LOGGED || record.host != host) continue;
        TraceText line = record.u.LOGGED.text;
        version = rdb_version_in_complaint((Slice){line.chars, line.size});
    }
    return version;
}

void input_of_histories(DiagnosisInput *input, const Trace *trace, Histories *histories,
                        const TraceState *state, SimTime time)
{
    uint32_t count = state->hosts.count;
    SIM_ASSERT(histories->hosts.count >= count);
    *input = (DiagnosisInput){.now = time > state->time ? time : state->time,
                              .state = *state,
                              .borrows_state = true,
                              .slots = state->slots,
                              .details = mem_alloc(NULL, count * sizeof(HostDetails)),
                              .copied_marks = mem_alloc(NULL, count * sizeof(OpenSlotStates)),
                              .has_conditions = trace_has_observations(trace),
                              .has_beliefs = trace_header(trace)->level > 0,
                              .trace = trace,
                              .history = histories->hosts.items};

    /* Commands cannot be ordered among records of the same time, so omit those at `now` until its last record. */
    bool is_mid_instant = state->seq < trace_last_at(trace, input->now) && input->now > 0;
    input_read_commands(input, histories, is_mid_instant ? input->now - 1 : input->now);
    input_read_failures(input, trace, state->seq);
    for (uint32_t host = 0; host < count; host++) {
        const ProcessHistory *past = &input->history[host].process;
        HostDetails *details = &input->details[host];
        /* A process that exited with an error in the instant of its start has refused to start: it is not starting. */
        if (past->ended_badly && past->started_at == state->hosts.items[host].since)
            details->is_starting = false;
        details->ended_badly = past->ended_badly && !details->is_starting;
        if (details->ended_badly)
            details->unreadable_rdb = find_unreadable_rdb(trace, state, (HostId)host);
        if (input_has_process(input, (HostId)host)) add_process(input, (HostId)host);
    }
}

/* The state of a trace has no rule for a degraded link between zones, but a diagnosis needs one. */
static void take_zone_link(TraceState *state, const TraceRecord *record)
{
    NetRuleState rule;
    if (!rule_read(record, &rule, &(Error){{0}})) return;
    for (uint32_t i = state->rules.count; i-- > 0;) {
        if (state->rules.items[i].is_zone_link && state->rules.items[i].rule == rule.rule)
            array_remove(&state->rules, i);
    }
    if (fault_started_by(record) != FAULT_NONE) array_push(state->mem, &state->rules, rule);
}

void input_of_trace(DiagnosisInput *input, const Trace *trace, uint64_t seq, SimTime time)
{
    Histories histories = {0};
    TraceState state;
    state_init(&state, NULL);
    trace_state_at(trace, seq, &state);
    for (uint64_t i = 1; i <= seq; i++) {
        TraceRecord record;
        trace_get(trace, i, &record);
        histories_take(&histories, &state, &record);
        if (record.type == TRACE_ZONE_LINK_SET) take_zone_link(&state, &record);
    }
    input_of_histories(input, trace, &histories, &state, time);
    input->borrows_state = false;
    input->own_histories = histories;
    input->seq = seq;
}
