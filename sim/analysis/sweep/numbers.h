/* numbers.h -- This module gives the result of a run as named numbers: the *reports* of its script, and the *measures*
 * that every run has (docs/howto/sweeps.md). A sweep writes them as JSON, two branches are compared by them, and a
 * condition such as "lost > 0" refers to them. */
#ifndef ANALYSIS_SWEEP_NUMBERS_H
#define ANALYSIS_SWEEP_NUMBERS_H

#include "sim/analysis/sweep/outcome.h"
#include "sim/base/array.h"
#include "sim/base/text/text.h"
#include "sim/trace/trace.h"

typedef struct RunNumber {
    char *name;
    double value;
    char *text;         /* the reported value if it is not a number; otherwise NULL */
    uint32_t text_size; /* `text` may contain NUL */
    bool is_report;
} RunNumber;

typedef struct RunNumbers {
    /* Reports first, then measures, each in the order of their addition. */
    ARRAY_OF(RunNumber) items;
} RunNumbers;

/* The results that the trace alone does not give; see sim/analysis/branch/ending.h. */
typedef struct RunEnd {
    uint64_t events, bus_bytes;
    uint64_t lost; /* acknowledged writes that were lost */
    bool has_lost;
    uint32_t broken; /* how often a rule of the protocol was broken (sim/analysis/check) */
} RunEnd;

/* The next two functions add to *numbers, which must be zero-initialized before the first call. */
void numbers_add_report(RunNumbers *numbers, const TraceRecord *record); /* a REPORT record */
/* Adds all reports and measures of a run, and returns its outcome. */
Outcome numbers_read(RunNumbers *numbers, const Trace *trace, const RunEnd *end);
void numbers_deinit(RunNumbers *numbers);
/* Returns the number with this name, or NULL. If a report and a measure share the name, returns the report. */
const RunNumber *numbers_find(const RunNumbers *numbers, const char *name);

/* Returns whether `name` is a standard measure, even if a particular run does not have it. */
bool numbers_is_measure(const char *name);
/* Tables list the outage, failed requests and discarded writes first: their ranks are 0 to 2, and that of any other
 * number is NUMBERS_RANK_OTHER. */
#define NUMBERS_RANK_OTHER 3u
uint32_t numbers_rank(const char *name, bool is_report);
/* Appends a number with about four significant digits: "7", "1.620", "113.5". */
void number_append(double value, Text *out);

#endif
