/* outcome.h -- how a run of a sweep went: what held, who was elected, which moment is worth a look. What its
 * clients got is told by sim/analysis/metrics. */
#ifndef ANALYSIS_SWEEP_OUTCOME_H
#define ANALYSIS_SWEEP_OUTCOME_H

#include "sim/trace/trace.h"

typedef struct Outcome {
    uint32_t held, failed; /* expects */
    uint32_t failovers;    /* elections that were won */
    bool has_failover;
    SimSpan failover; /* to the first election that was won, from the fault that caused it */
    /* Worth a look: the first expect that failed, else an election that was refused or ran out of time, else
     * the first one that was won, else the end. */
    SimTime moment;
} Outcome;

Outcome outcome_read(const Trace *trace);

#endif
