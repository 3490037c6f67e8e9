/* outcome.h -- An Outcome counts the expectations of one run of a sweep, and picks the moment of the run that is most
 * worth viewing. The effect on its clients is measured by sim/analysis/metrics. */
#ifndef ANALYSIS_SWEEP_OUTCOME_H
#define ANALYSIS_SWEEP_OUTCOME_H

#include "sim/trace/trace.h"

typedef struct Outcome {
    uint32_t held, failed; /* how many of the script's expectations held, and how many failed */

    /* The moment to view: the first failed expectation, or else the first refused vote or expired election, or else the
     * first won election, or else the end. */
    SimTime moment;
    int interest; /* importance of the most notable event so far, which sets the moment to view */
} Outcome;

/* Updates *outcome from a trace record. At first, outcome->moment must be the end of the run, and all else 0. */
void outcome_take(Outcome *outcome, const TraceRecord *record);

#endif
