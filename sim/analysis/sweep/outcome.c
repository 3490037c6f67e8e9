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

void outcome_take(Outcome *outcome, const TraceRecord *record)
{
    if (interest_of(record) > outcome->interest) {
        outcome->interest = interest_of(record);
        outcome->moment = record->time;
    }
    if (record->type != TRACE_EXPECT) return;
    outcome->held += record->u.EXPECT.held;
    outcome->failed += !record->u.EXPECT.held;
}
