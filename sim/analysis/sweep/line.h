/* line.h -- one run as a line of JSON, written and read. */
#ifndef ANALYSIS_SWEEP_LINE_H
#define ANALYSIS_SWEEP_LINE_H

#include "sim/analysis/export/json.h"
#include "sim/analysis/sweep/numbers.h"
#include "sim/analysis/sweep/results.h"
#include "sim/trace/trace.h"

/* A run that came to its end. `why`: the script's mistake, "" none; the expects that failed are told. */
void line_write(const SweepGroup *group, uint64_t seed, const Trace *trace, const RunEnd *end,
                const char *why, Text *out);
/* The same without measures, for a drill: `at` is the last step, in which the failure happens. */
void line_write_drill(const SweepGroup *group, uint64_t seed, const Trace *trace, const char *why,
                      Text *out);
/* One that has no trace: "crashed" or "endless". */
void line_write_end(const SweepGroup *group, uint64_t seed, const char *end, const char *why,
                    Text *out);

/* Adds the name of a setting that the finished run has not read to its line. */
void line_add_unread(Text *line, const char *setting);
/* Whether the line has that name. */
bool line_has_unread(const char *line, const char *setting);

#endif
