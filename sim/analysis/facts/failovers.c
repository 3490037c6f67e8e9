/* failovers.c -- see failovers.h. */
#include "sim/analysis/facts/failovers.h"

#include "sim/analysis/facts/sides.h"
#include "sim/base/slice.h"
#include "sim/trace/record.h"

/* --- manual failovers --- */

static FailoverKind kind_of_command(TraceText command)
{
    Slice line = {command.chars, command.size};
    if (slice_is(line, "cluster failover force")) return FAILOVER_FORCE;
    if (slice_is(line, "cluster failover takeover")) return FAILOVER_TAKEOVER;
    return slice_is(line, "cluster failover") ? FAILOVER_MANUAL : FAILOVER_AUTOMATIC;
}

bool failovers_read_request(const Trace *trace, const TraceRecord *record, FailoverRequest *request)
{
    *request = (FailoverRequest){record->time, record->host, FAILOVER_AUTOMATIC};
    if (record->type == TRACE_MANUAL_FAILOVER) {
        const TraceMANUAL_FAILOVER *manual = &record->u.MANUAL_FAILOVER;
        request->kind = manual->takeover ? FAILOVER_TAKEOVER
                        : manual->force  ? FAILOVER_FORCE
                                         : FAILOVER_MANUAL;
    } else if (record->type == TRACE_CALL_SENT && !trace_has_observations(trace)) {
        request->kind = kind_of_command(record->u.CALL_SENT.command);
    } else if (record->type == TRACE_REQUEST_SENT && !trace_has_observations(trace)) {
        request->kind = kind_of_command(record->u.REQUEST_SENT.command);
        request->host = record->u.REQUEST_SENT.to;
    }
    return request->kind != FAILOVER_AUTOMATIC && request->host != HOST_NONE;
}

bool failovers_is_pending(const FailoverRequest *request, SimTime now)
{
    return request->kind != FAILOVER_AUTOMATIC && now <= request->time + FAILOVER_MANUAL_TIMEOUT;
}

static FailoverRequest *request_of(Failovers *failovers, HostId host)
{
    while (failovers->requests.count <= host)
        array_push(NULL, &failovers->requests, (FailoverRequest){0});
    return &failovers->requests.items[host];
}

/* --- failures --- */

static NodeFailure *failure_of(const Failovers *failovers, NodeId node)
{
    uint32_t number = node < failovers->failure_of.count ? failovers->failure_of.items[node] : 0;
    if (number == 0) return NULL;
    SIM_ASSERT(failovers->failures.items);
    return &failovers->failures.items[number - 1];
}

/* Returns whether the record, a PFAIL set by a voter, begins a new failure of the node: it is due to a newer fault than
 * the node's `last` failure, and that one led to no FAIL, as can happen with a single cut link. */
static bool has_later_cause(const NodeFailure *last, const TraceState *outline,
                            const FaultList *faults, const TraceRecord *record)
{
    if (last->failed || last->asked || faults->all.count == 0 ||
        faults->all.items[faults->all.count - 1].from <= last->down ||
        !sides_is_voter(state_own_entry(outline, record->host)))
        return false;
    const Fault *fault = faults_behind(faults, record);
    return fault && fault->from > last->down;
}

/* Adds a NodeFailure for the first suspicion in each period of silence of a node. */
static void take_suspicion(Failovers *failovers, const TraceState *outline, const FaultList *faults,
                           const TraceRecord *record)
{
    NodeId node = record->u.SUSPECTED.peer;
    SimTime since = clock_since(record->time, record->u.SUSPECTED.silence);
    NodeFailure *last = failure_of(failovers, node);

    if (node >= outline->nodes.count) return;
    if (last && last->suspect >= since && !has_later_cause(last, outline, faults, record)) return;
    const Fault *fault = faults_behind(faults, record);
    NodeFailure failure = {.node = node,
                           .host = outline->nodes.items[node].host,
                           .successor = HOST_NONE,
                           .down = fault ? fault->from : since,
                           .suspect = record->time};
    if (last && last->down == failure.down) return;
    array_push(NULL, &failovers->failures, failure);
    while (failovers->failure_of.count <= node) array_push(NULL, &failovers->failure_of, 0);
    failovers->failure_of.items[node] = failovers->failures.count;
}

/* Returns the fault that caused the latest suspicion of the failed node; an earlier suspicion may concern only one
 * link. If there is no such fault, returns the last fault of the run, or NULL. */
static const Fault *cause_of(const NodeFailure *failure, const FaultList *faults)
{
    const Fault *fault = NULL;
    if (failure && !failure->is_cleared) fault = faults_behind(faults, &failure->last_suspicion);
    return fault || faults->all.count == 0 ? fault : &faults->all.items[faults->all.count - 1];
}

/* Returns the failure of the replica's primary that has led to its election, or NULL. After CLUSTER FAILOVER, a failure
 * does not count if the primary has answered since. */
static NodeFailure *failure_behind(Failovers *failovers, const TraceState *outline, HostId replica)
{
    NodeFailure *failure = failure_of(failovers, state_own_entry(outline, replica)->primary);
    bool is_requested = request_of(failovers, replica)->kind != FAILOVER_AUTOMATIC;
    return failure && !(is_requested && failure->is_cleared) ? failure : NULL;
}

static void take_election(Failovers *failovers, const TraceState *outline,
                          const TraceRecord *record)
{
    NodeFailure *failure = failure_behind(failovers, outline, record->host);
    if (record->type == TRACE_ELECTION_WON) failovers->won_seq = record->seq;
    if (!failure || failure->replaced) return;
    if (!failure->asked) failure->asked = record->time;
    if (record->type != TRACE_ELECTION_WON) return;
    failure->replaced = record->time;
    failure->successor = record->host;
}

/* --- promotions --- */

static void take_promotion(Failovers *failovers, const TraceState *outline, const FaultList *faults,
                           const TraceRecord *record)
{
    NodeId old = state_own_entry(outline, record->host)->primary;
    const NodeFailure *failure = failure_behind(failovers, outline, record->host);
    const FailoverRequest *request = request_of(failovers, record->host);
    Promotion promotion = {.seq = record->seq,
                           .time = record->time,
                           .began = SIM_TIME_NEVER,
                           .host = record->host,
                           .replaced = state_host_of(outline, old)};
    /* A promotion long after CLUSTER FAILOVER is manual too if nothing has failed: Valkey's timeout is configurable. */
    if (failovers_is_pending(request, record->time) ||
        (request->kind != FAILOVER_AUTOMATIC && !failure)) {
        promotion.kind = request->kind;
        promotion.began = request->time;
    } else if (failovers->won_seq == 0) {
        promotion.kind = FAILOVER_TAKEOVER;
    } else {
        const Fault *cause = cause_of(failure, faults);
        if (cause) promotion.began = cause->from;
    }
    failovers->won_seq = 0;
    array_push(NULL, &failovers->promotions, promotion);
}

void failovers_take(Failovers *failovers, const Trace *trace, const TraceState *outline,
                    const FaultList *faults, const TraceRecord *record)
{
    FailoverRequest request;
    NodeFailure *failure;
    if (failovers_read_request(trace, record, &request))
        *request_of(failovers, request.host) = request;
    switch ((unsigned)record->type) {
    case TRACE_SUSPECTED:
        take_suspicion(failovers, outline, faults, record);
        failure = failure_of(failovers, record->u.SUSPECTED.peer);
        if (!failure) break;
        failure->is_cleared = false;
        failure->last_suspicion = *record;
        break;
    case TRACE_FAILED:
        failure = failure_of(failovers, record->u.FAILED.peer);
        if (failure && !failure->failed) failure->failed = record->time;
        break;
    case TRACE_CLEARED:
        failure = failure_of(failovers, record->u.CLEARED.peer);
        if (failure) failure->is_cleared = true;
        break;
    case TRACE_ELECTION_STARTED:
    case TRACE_ELECTION_WON: take_election(failovers, outline, record); break;
    case TRACE_ROLE_CHANGED:
        if (record->u.ROLE_CHANGED.reason == ROLE_PROMOTED)
            take_promotion(failovers, outline, faults, record);
        request_of(failovers, record->host)->kind = FAILOVER_AUTOMATIC;
        break;
    default: break;
    }
}

void failovers_deinit(Failovers *failovers)
{
    array_deinit(NULL, &failovers->failures);
    array_deinit(NULL, &failovers->promotions);
    array_deinit(NULL, &failovers->requests);
    array_deinit(NULL, &failovers->failure_of);
}

const Promotion *failovers_last(const Failovers *failovers, uint64_t seq, HostId host)
{
    for (uint32_t i = array_until(&failovers->promotions, seq); i-- > 0;) {
        const Promotion *promotion = &failovers->promotions.items[i];
        if (host == HOST_NONE || promotion->host == host) return promotion;
    }
    return NULL;
}

HostId failovers_successor(const Failovers *failovers, HostId host, uint64_t seq)
{
    for (uint32_t i = array_until(&failovers->promotions, seq); i-- > 0;) {
        const Promotion *promotion = &failovers->promotions.items[i];
        if (promotion->host == host) break;
        if (promotion->replaced == host) return promotion->host;
    }
    return HOST_NONE;
}
