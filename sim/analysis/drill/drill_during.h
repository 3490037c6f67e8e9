/* drill_during.h -- This module sums up the runs of a drill during an operation, and words its findings. It is private
 * to sim/analysis/drill. lua/api/drills writes the reports that it reads. */
#ifndef ANALYSIS_DRILL_DURING_H
#define ANALYSIS_DRILL_DURING_H

#include "sim/analysis/drill/drill.h"

/* Adds a run that has a result; `root` is its parsed line. */
void during_add_result(Drill *drill, const SweepLine *line, const struct cJSON *root);

/* These stand for place_title, place_what and place_help. */
void during_title(const WeakPlace *place, Text *out);
void during_what(const Drill *drill, const WeakPlace *place, Text *out);
void during_help(const WeakPlace *place, Text *out);
/* Appends the verdict of a drill in which some run has failed. */
void during_failure_text(const Drill *drill, Text *out);

#endif
