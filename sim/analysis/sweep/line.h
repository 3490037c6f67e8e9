/* line.h -- These functions write the result of one run of a sweep or drill as a line of JSON (format: results.h). */
#ifndef ANALYSIS_SWEEP_LINE_H
#define ANALYSIS_SWEEP_LINE_H

#include "sim/analysis/export/json.h"
#include "sim/analysis/sweep/numbers.h"
#include "sim/analysis/sweep/results.h"
#include "sim/trace/trace.h"

/* Returns the result of a finished run, for line_finish. `why` is the error of the script; if it is "", the result
 * lists the failed expectations instead. */
cJSON *line_create(const SweepGroup *group, uint64_t seed, const Trace *trace, const RunEnd *end,
                   const char *why);
/* Does the same without reading the trace for measures. `reports` has the script's reports, and `at` is the moment to
 * view. */
cJSON *line_create_brief(const SweepGroup *group, uint64_t seed, const Trace *trace,
                         bool has_failed, const RunNumbers *reports, SimTime at);
/* Appends a result as a line of JSON, and frees it. */
void line_finish(cJSON *root, Text *out);
/* Appends the JSON result line of a run that left no trace; `end` is "crashed" or "endless". */
void line_write_end(const SweepGroup *group, uint64_t seed, const char *end, const char *why,
                    Text *out);

/* Adds to the JSON result line of a finished run the name of a --set setting that its script never read. */
void line_add_unread(Text *line, const char *setting);
/* Sets *setting to the name of the unread setting with this index in a run's result line. False after the last. */
bool line_unread_at(const char *line, uint32_t index, Text *setting);
/* Returns whether a run's JSON result line says that the script never read `setting`. */
bool line_has_unread(const char *line, const char *setting);

#endif
