/* outcome.h -- how a run of a sweep went: what held, and which moment is worth a look. What its
 * clients got is told by sim/analysis/metrics. */
#ifndef ANALYSIS_SWEEP_OUTCOME_H
#define ANALYSIS_SWEEP_OUTCOME_H

#include "sim/trace/trace.h"

typedef struct Outcome {
    uint32_t held, failed; /* expects */

    /* Worth a look: the first expect that failed, else an election that was refused or ran out of time, else
     * the first one that was won, else the end. */
    SimTime moment;
    int interest; /* of that moment */
} Outcome;

/* Reads the next record. At first only `moment` is set, to the end of the run. */
void outcome_take(Outcome *outcome, const TraceRecord *record);

#endif
