/* line.h -- These functions write the result of one run of a sweep or drill as a line of JSON (see results.h for the
 * format). */
#ifndef ANALYSIS_SWEEP_LINE_H
#define ANALYSIS_SWEEP_LINE_H

#include "sim/analysis/export/json.h"
#include "sim/analysis/sweep/numbers.h"
#include "sim/analysis/sweep/results.h"
#include "sim/trace/trace.h"

/* Appends the line of a run that has finished. `why` is the error of the script, or "". Without an error, the line
 * lists the failed expectations. */
void line_write(const SweepGroup *group, uint64_t seed, const Trace *trace, const RunEnd *end,
                const char *why, Text *out);
/* Like line_write, for a drill. `at` is the start of the last step, in which the failure is injected, and the only
 * measures are the client impact since then. */
void line_write_drill(const SweepGroup *group, uint64_t seed, const Trace *trace, const char *why,
                      Text *out);
/* Appends the line of a run that left no trace; `end` is "crashed" or "endless". */
void line_write_end(const SweepGroup *group, uint64_t seed, const char *end, const char *why,
                    Text *out);

/* Adds to the line of a finished run the name of a setting that the run has not read. */
void line_add_unread(Text *line, const char *setting);
/* Returns whether the line lists `setting` as unread. */
bool line_has_unread(const char *line, const char *setting);

#endif
