/* outcome.c -- see outcome.h. */
#include "sim/analysis/sweep/outcome.h"

#include "sim/trace/record.h"

/* How much a record is worth a look; 0: not more than any other. */
static int interest_of(const TraceRecord *record)
{
    if (record->type == TRACE_EXPECT && !record->u.EXPECT.held) return 3;
    if (record->type == TRACE_VOTE_REFUSED || record->type == TRACE_ELECTION_EXPIRED) return 2;
    return record->type == TRACE_ELECTION_WON;
}

static bool is_fault(const TraceRecord *record)
{
    return record->type == TRACE_PROCESS_EXITED || record->type == TRACE_PROCESS_FROZEN ||
           record->type == TRACE_NET_RULE_ADDED || record->type == TRACE_FIREWALL_ADDED;
}

Outcome outcome_read(const Trace *trace)
{
    Outcome outcome = {.moment = trace_end(trace)};
    SimTime fault = SIM_TIME_NEVER;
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
        if (is_fault(&record)) fault = record.time;
        if (record.type != TRACE_ELECTION_WON) continue;
        if (outcome.failovers++ > 0 || fault == SIM_TIME_NEVER) continue;
        outcome.has_failover = true;
        outcome.failover = record.time - fault;
    }
    return outcome;
}
