/* numbers.h -- what a run came to, as numbers with names: what its script has reported, and the measures that every
 * run has (docs/howto/sweeps.md). A sweep writes them as JSON, two futures are compared by them, and a condition such
 * as "lost > 0" asks for them. */
#ifndef ANALYSIS_SWEEP_NUMBERS_H
#define ANALYSIS_SWEEP_NUMBERS_H

#include "sim/analysis/sweep/outcome.h"
#include "sim/base/array.h"
#include "sim/base/text/text.h"
#include "sim/trace/trace.h"

typedef struct RunNumber {
    char *name;
    double value;
    char *text;         /* what was reported and is no number; else NULL */
    uint32_t text_size; /* it may contain NUL */
    bool is_report;
} RunNumber;

typedef struct RunNumbers {
    ARRAY_OF(RunNumber) items; /* reports first, each group in the order in which it is told */
} RunNumbers;

/* What only the simulator or a checker knows (sim/analysis/branch/ending.h). */
typedef struct RunEnd {
    uint64_t events, bus_bytes;
    uint64_t lost; /* acknowledged writes */
    bool has_lost;
    uint32_t broken; /* how often a rule of the protocol was broken (sim/analysis/check) */
} RunEnd;

/* Each adds to *numbers, all zero at first. */
void numbers_add_report(RunNumbers *numbers, const TraceRecord *record); /* a REPORT */
/* Reports and measures. */
Outcome numbers_read(RunNumbers *numbers, const Trace *trace, const RunEnd *end);
void numbers_deinit(RunNumbers *numbers);
/* NULL: the run has none of that name. Of a report and a measure with one name it is the report. */
const RunNumber *numbers_find(const RunNumbers *numbers, const char *name);

/* Is this the name of a measure, which perhaps this run has not, but another one may have? */
bool numbers_is_measure(const char *name);
/* Tables list the outage, failed requests and discarded writes first: their ranks are 0 to 2, and that of any other
 * number is NUMBERS_RANK_OTHER. */
#define NUMBERS_RANK_OTHER 3u
uint32_t numbers_rank(const char *name, bool is_report);
/* "7", "1.620", "113.5": four digits that matter. */
void number_append(double value, Text *out);

#endif
