/* drill_during.h -- This module groups the runs of a drill during an operation into findings, and words them. It is
 * private to sim/analysis/drill. */
#ifndef ANALYSIS_DRILL_DURING_H
#define ANALYSIS_DRILL_DURING_H

#include "sim/analysis/drill/drill_outcome.h"

/* Adds a run of the failure with index `fault` to its counts and to the findings. */
void during_add_run(Drill *drill, uint32_t fault, const DrillExample *example,
                    const DrillOutcome *outcome);

/* These stand for place_title, place_what and place_help. during_help returns false if no run has a repair. */
void during_title(const WeakPlace *place, Text *out);
void during_what(const Drill *drill, const WeakPlace *place, Text *out);
bool during_help(const Drill *drill, const WeakPlace *place, Text *out);
/* Appends the verdict of a drill in which some run has failed. */
void during_failure_text(const Drill *drill, Text *out);

#endif
