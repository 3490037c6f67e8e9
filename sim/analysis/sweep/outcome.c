/* outcome.c -- see outcome.h. */
#include "sim/analysis/sweep/outcome.h"

#include "sim/trace/fault.h"
#include "sim/trace/record.h"

/* How much a record is worth a look; 0: not more than any other. */
static int interest_of(const TraceRecord *record)
{
    if (record->type == TRACE_EXPECT && !record->u.EXPECT.held) return 3;
    if (record->type == TRACE_VOTE_REFUSED || record->type == TRACE_ELECTION_EXPIRED) return 2;
    return record->type == TRACE_ELECTION_WON;
}

/* Follows the faults and suspicions of a run up to its first failover. */
typedef struct Causes {
    FaultList faults;
    NodeId primary[HOSTS_MAX];     /* by host: the node that it replicated last */
    uint64_t suspicion[NODES_MAX]; /* by node: the last SUSPECTED record; 0 once it is cleared */
} Causes;

static void read_cause(Causes *causes, const TraceRecord *record)
{
    faults_read(&causes->faults, record);
    if (record->type == TRACE_SUSPECTED && record->u.SUSPECTED.peer < NODES_MAX)
        causes->suspicion[record->u.SUSPECTED.peer] = record->seq;
    if (record->type == TRACE_CLEARED && record->u.CLEARED.peer < NODES_MAX)
        causes->suspicion[record->u.CLEARED.peer] = 0;
    if (record->type == TRACE_SELF_REPL && record->u.SELF_REPL.primary < NODES_MAX)
        causes->primary[record->host] = record->u.SELF_REPL.primary;
}

/* The fault that made the winner's primary a suspect. A manual failover has none; it counts from the last fault. */
static const Fault *cause_of(const Causes *causes, const Trace *trace, HostId winner)
{
    const FaultList *faults = &causes->faults;
    const Fault *fault = NULL;
    uint64_t seq = winner < HOSTS_MAX ? causes->suspicion[causes->primary[winner]] : 0;
    if (seq > 0) {
        TraceRecord suspicion;
        trace_get(trace, seq, &suspicion);
        fault = faults_behind(faults, &suspicion);
    }
    return fault || faults->all.count == 0 ? fault : &faults->all.items[faults->all.count - 1];
}

Outcome outcome_read(const Trace *trace)
{
    Outcome outcome = {.moment = trace_end(trace)};
    Causes causes = {0};
    int most = 0;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (interest_of(&record) > most) {
            most = interest_of(&record);
            outcome.moment = record.time;
        }
        if (record.type == TRACE_EXPECT) {
            outcome.held += record.u.EXPECT.held;
            outcome.failed += !record.u.EXPECT.held;
        }
        if (outcome.failovers == 0) read_cause(&causes, &record);
        if (record.type != TRACE_ELECTION_WON || outcome.failovers++ > 0) continue;
        const Fault *fault = cause_of(&causes, trace, record.host);
        outcome.has_failover = fault != NULL;
        if (fault) outcome.failover = record.time - fault->from;
    }
    faults_deinit(&causes.faults);
    return outcome;
}
