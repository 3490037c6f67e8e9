/* fault.c -- builds the list of a run's faults, by pairing the record that starts each with the one that ends it. */
#include "sim/trace/fault.h"

#include "sim/base/bitset.h"
#include "sim/trace/record.h"
#include "sim/trace/narration/steps.h"

/* The kind of fault that records of this type start or end. */
static FaultKind kind_of(const TraceRecord *record)
{
    switch (record->type) {
    case TRACE_PROCESS_EXITED:
    case TRACE_PROCESS_STARTED: return FAULT_EXIT;
    case TRACE_PROCESS_FROZEN:
    case TRACE_PROCESS_THAWED: return FAULT_FREEZE;
    case TRACE_PROCESS_SLOWED: return FAULT_SLOW;
    case TRACE_DISK_FULL: return FAULT_DISK_FULL;
    case TRACE_DISK_SLOWED: return FAULT_DISK_SLOW;
    case TRACE_CLOCK_SET: return FAULT_CLOCK;
    case TRACE_NET_RULE_ADDED:
    case TRACE_FIREWALL_ADDED:
    case TRACE_ZONE_LINK_SET:
    case TRACE_NET_RULE_REMOVED: return FAULT_NETWORK;
    case TRACE_MSG_FAULT: return FAULT_MESSAGE;
    default: return FAULT_NONE;
    }
}

static bool is_degraded(const TraceZONE_LINK_SET *link)
{
    return link->loss_ppm > 0 || link->latency > 0 || link->jitter > 0 || link->bytes_per_s > 0;
}

FaultKind fault_started_by(const TraceRecord *record)
{
    switch (record->type) {
    case TRACE_PROCESS_STARTED:
    case TRACE_PROCESS_THAWED:
    case TRACE_NET_RULE_REMOVED: return FAULT_NONE;
    case TRACE_PROCESS_SLOWED:
        return record->u.PROCESS_SLOWED.permille != 1000 ? FAULT_SLOW : FAULT_NONE;
    case TRACE_DISK_FULL: return record->u.DISK_FULL.full ? FAULT_DISK_FULL : FAULT_NONE;
    case TRACE_DISK_SLOWED: return record->u.DISK_SLOWED.factor > 1 ? FAULT_DISK_SLOW : FAULT_NONE;
    case TRACE_CLOCK_SET: return record->u.CLOCK_SET.by > 0 ? FAULT_CLOCK : FAULT_NONE;
    case TRACE_ZONE_LINK_SET:
        return is_degraded(&record->u.ZONE_LINK_SET) ? FAULT_NETWORK : FAULT_NONE;
    default: return kind_of(record);
    }
}

bool fault_changes(const TraceRecord *record)
{
    return kind_of(record) != FAULT_NONE;
}

/* Returns whether the record ends the fault. A host has at most one fault of each kind, so a new slowdown ends the
 * previous one. The exit of a process also ends its freeze. */
static bool ends(const TraceRecord *record, const Fault *fault)
{
    if (fault->rule && fault->rule->is_zone_link)
        return record->type == TRACE_ZONE_LINK_SET &&
               record->u.ZONE_LINK_SET.link == fault->rule->rule;
    if (fault->rule)
        return record->type == TRACE_NET_RULE_REMOVED &&
               record->u.NET_RULE_REMOVED.rule == fault->rule->rule;
    FaultKind kind = kind_of(record);
    return record->host == fault->host &&
           (kind == fault->kind || (kind == FAULT_EXIT && fault->kind == FAULT_FREEZE));
}

/* Returns the index of a running operation, such as a rolling restart, and adds it to the list if it is new. */
static uint32_t need_operation(FaultList *faults, uint32_t operation)
{
    for (uint32_t i = 0; i < faults->operations.count; i++) {
        if (faults->operations.items[i].operation == operation) return i;
    }
    array_push(NULL, &faults->operations, (FaultOperation){.operation = operation});
    return faults->operations.count - 1;
}

static void read_operation(FaultList *faults, const TraceRecord *record)
{
    if (record->type == TRACE_OPERATION_STEPS) {
        uint32_t at = need_operation(faults, record->u.OPERATION_STEPS.operation);
        TraceText steps = record->u.OPERATION_STEPS.steps;
        text_clear(&faults->operations.items[at].steps);
        text_append_bytes(&faults->operations.items[at].steps, steps.chars, steps.size);
    } else if (record->type == TRACE_OPERATION_STEP) {
        uint32_t at = need_operation(faults, record->u.OPERATION_STEP.operation);
        faults->operations.items[at].step = record->u.OPERATION_STEP.step;
    } else if (record->type == TRACE_OPERATION_ENDED) {
        uint32_t at = need_operation(faults, record->u.OPERATION_ENDED.operation);
        text_deinit(&faults->operations.items[at].steps);
        array_remove(&faults->operations, at);
    }
}

/* Returns whether a process exit is a planned step of a running operation, such as a rolling restart. The exit reason
 * must match too, because a crash during that step is still a fault. */
static PlannedStop find_plan(const FaultList *faults, const TraceRecord *record)
{
    ExitReason reason = record->u.PROCESS_EXITED.reason;
    for (uint32_t i = 0; i < faults->operations.count; i++) {
        const FaultOperation *operation = &faults->operations.items[i];
        TraceText steps = {text_chars(&operation->steps), operation->steps.size};
        OperationStep step;
        if (!steps_at(steps, operation->step, &step) || step.host != record->host) continue;
        if (step.kind == STEP_RESTART && reason == EXIT_SHUTDOWN) return PLANNED_RESTART;
        if (step.kind == STEP_REMOVE && reason == EXIT_POWER) return PLANNED_REMOVAL;
    }
    return PLANNED_NONE;
}

PlannedStop faults_planned(const FaultList *faults, uint64_t seq)
{
    uint32_t count = array_until(&faults->all, seq);
    const Fault *fault = count > 0 ? &faults->all.items[count - 1] : NULL;
    return fault && fault->seq == seq ? fault->planned : PLANNED_NONE;
}

void faults_read(FaultList *faults, const TraceRecord *record)
{
    read_operation(faults, record);
    if (record->type == TRACE_NODE_DEFINED) {
        while (faults->nodes.count <= record->u.NODE_DEFINED.node)
            array_push(NULL, &faults->nodes, (FaultNode){record->seq, record->host, 0});
    }
    if (record->type == TRACE_NODE_ADOPTED && record->u.NODE_ADOPTED.node < faults->nodes.count)
        faults->nodes.items[record->u.NODE_ADOPTED.node] =
            (FaultNode){record->seq, record->host, 0};
    if (record->type == TRACE_PEER_REMOVED && record->u.PEER_REMOVED.peer < faults->nodes.count) {
        FaultNode *node = &faults->nodes.items[record->u.PEER_REMOVED.peer];
        if (node->removed_seq == 0 && node->host != record->host) node->removed_seq = record->seq;
    }
    if (!fault_changes(record)) return;
    for (uint32_t i = rule_begins(record) ? 0 : faults->active.count; i-- > 0;) {
        Fault *fault = &faults->all.items[faults->active.items[i]];
        if (!ends(record, fault)) continue;
        fault->end_seq = record->seq;
        fault->to = record->time;
        fault->is_final = record->type == TRACE_PROCESS_STARTED && record->u.PROCESS_STARTED.fresh;
        array_remove(&faults->active, i);
    }
    Fault fault = {.seq = record->seq,
                   .end_seq = UINT64_MAX,
                   .from = record->time,
                   .to = SIM_TIME_NEVER,
                   .kind = fault_started_by(record),
                   .host = record->host};
    if (fault.kind == FAULT_NONE) return;
    fault.reason = fault.kind == FAULT_EXIT ? record->u.PROCESS_EXITED.reason : EXIT_COUNT;
    if (fault.kind == FAULT_EXIT) fault.planned = find_plan(faults, record);
    if (fault.kind == FAULT_NETWORK) {
        fault.host = HOST_NONE;
        fault.rule = mem_alloc(NULL, sizeof(*fault.rule));
        (void)rule_read(record, fault.rule,
                        NULL); /* cannot fail: loading has validated the record */
    }
    if (fault.kind == FAULT_MESSAGE) {
        fault.end_seq = record->seq;
        fault.to = record->time + record->u.MSG_FAULT.delay;
    } else {
        array_push(NULL, &faults->active, faults->all.count);
    }
    array_push(NULL, &faults->all, fault);
}

void faults_read_trace(FaultList *faults, const Trace *trace, uint64_t last)
{
    for (uint64_t seq = 1; seq <= last; seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        faults_read(faults, &record);
    }
}

const Fault *faults_full_disk(const FaultList *faults, const Fault *exit)
{
    if (exit->reason != EXIT_FAILED && exit->reason != EXIT_REFUSED) return NULL;
    for (const Fault *disk = exit; disk > faults->all.items;)
        if ((--disk)->kind == FAULT_DISK_FULL && disk->host == exit->host &&
            fault_is_active(disk, exit->seq))
            return disk;
    return NULL;
}

bool faults_is_forgotten(const FaultList *faults, const TraceState *state, HostId host)
{
    NodeId node = state->hosts.items[host].node;
    uint64_t removed = node < faults->nodes.count ? faults->nodes.items[node].removed_seq : 0;
    bool has_cluster = false;
    if (removed == 0 || removed > state->seq) return false;
    if (state->hosts.items[host].status != PROCESS_DEAD &&
        (state_own_entry(state, host)->slots != SLOTS_EMPTY ||
         state_own_entry(state, host)->primary != NODE_NONE))
        return false;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (i != host && state_belief(state, (HostId)i, node)->known) return false;
        has_cluster |= state_runs_node(&state->hosts.items[i]) && state->hosts.items[i].size > 0;
    }
    return has_cluster;
}

void faults_deinit(FaultList *faults)
{
    for (uint32_t i = 0; i < faults->all.count; i++)
        mem_free(NULL, faults->all.items[i].rule, sizeof(NetRuleState));
    for (uint32_t i = 0; i < faults->operations.count; i++)
        text_deinit(&faults->operations.items[i].steps);
    array_deinit(NULL, &faults->operations);
    array_deinit(NULL, &faults->all);
    array_deinit(NULL, &faults->active);
    array_deinit(NULL, &faults->nodes);
}

/* What a fault does to the replies that one node expects from another. */
typedef enum Impact { IMPACT_NONE, IMPACT_DELAYS, IMPACT_BLOCKS } Impact;

static Impact impact_of_rule(const NetRuleState *rule, HostId a, HostId b, SimSpan silence)
{
    bool is_between = (bitset_has(rule->from, a) && bitset_has(rule->to, b)) ||
                      (bitset_has(rule->from, b) && bitset_has(rule->to, a));
    if (!is_between || rule->port == PORT_CLIENTS) return IMPACT_NONE;
    if (rule_stops(rule)) return IMPACT_BLOCKS;
    /* Latency can explain an unanswered ping if four trips (reconnect, ping, pong) take as long as the silence. */
    bool is_slow = rule->latency + rule->jitter >= silence / 4 || rule->bytes_per_s > 0;
    return rule->only_new || rule->loss_ppm > 0 || is_slow ? IMPACT_DELAYS : IMPACT_NONE;
}

static Impact impact_of(const Fault *fault, const TraceRecord *suspicion, FaultNode peer)
{
    SimSpan silence = suspicion->u.SUSPECTED.silence;
    SimTime since = clock_since(suspicion->time, silence);
    bool at_peer = fault->host == peer.host, at_observer = fault->host == suspicion->host;
    if (at_peer && fault->is_final && fault->seq > peer.seq) return IMPACT_BLOCKS;
    if (fault->to <= since) return IMPACT_NONE;
    switch (fault->kind) {
    case FAULT_EXIT: return at_peer ? IMPACT_BLOCKS : IMPACT_NONE;
    case FAULT_FREEZE: return at_peer ? IMPACT_BLOCKS : at_observer ? IMPACT_DELAYS : IMPACT_NONE;
    case FAULT_DISK_SLOW:
    case FAULT_SLOW: return at_peer || at_observer ? IMPACT_DELAYS : IMPACT_NONE;
    /* A wrong clock causes a suspicion only if it jumped during the wait, which makes the ping look older. */
    case FAULT_CLOCK: return at_observer && fault->from >= since ? IMPACT_DELAYS : IMPACT_NONE;
    case FAULT_NETWORK: return impact_of_rule(fault->rule, suspicion->host, peer.host, silence);
    case FAULT_MESSAGE: return at_peer || at_observer ? IMPACT_DELAYS : IMPACT_NONE;
    case FAULT_DISK_FULL:
    case FAULT_NONE: break;
    }
    return IMPACT_NONE;
}

const Fault *faults_behind(const FaultList *faults, const TraceRecord *suspicion)
{
    const Fault *delay = NULL;
    NodeId peer = suspicion->u.SUSPECTED.peer;
    uint32_t count = peer < faults->nodes.count ? array_until(&faults->all, suspicion->seq) : 0;
    for (uint32_t i = 0; i < count; i++) {
        const Fault *fault = &faults->all.items[i];
        Impact impact = impact_of(fault, suspicion, faults->nodes.items[peer]);
        if (impact == IMPACT_BLOCKS) return fault;
        if (impact == IMPACT_DELAYS) delay = fault;
    }
    return delay;
}
