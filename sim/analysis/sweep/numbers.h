/* numbers.h -- This module gives the result of a run as named numbers: the *reports* of its script, and the *measures*
 * that every run has (docs/howto/sweeps.md). A sweep writes them as JSON, two branches are compared by them, and a
 * condition such as "lost > 0" refers to them. */
#ifndef ANALYSIS_SWEEP_NUMBERS_H
#define ANALYSIS_SWEEP_NUMBERS_H

#include "sim/base/array.h"
#include "sim/base/text/text.h"
#include "sim/trace/trace.h"

typedef struct RunNumber {
    char *name;
    double value;
    char *text;                  /* the reported value if it is not a number; otherwise NULL */
    uint32_t text_size;          /* `text` may contain NUL */
    bool is_report, is_duration; /* a reported duration has its value in seconds */
} RunNumber;

typedef struct RunNumbers {
    /* First the values that the script reported, then those measured for every run, such as the number of failovers. */
    ARRAY_OF(RunNumber) items;
} RunNumbers;

/* The results of a run that come from the simulator, since its trace lacks them (sim/analysis/branch/ending.h). */
typedef struct RunEnd {
    uint64_t events, bus_bytes;
    uint64_t lost; /* acknowledged writes that were lost */
    bool has_lost;
    uint32_t broken; /* how often a rule of the protocol was broken (sim/analysis/check) */
    struct Metrics
        *metrics; /* if set, an empty Metrics that is to read the run for the caller too */
} RunEnd;

/* Adds the value of a REPORT record, which a script wrote. *numbers must be zero-initialized at first. */
void numbers_add_report(RunNumbers *numbers, const TraceRecord *record);
/* Adds the values that the script reported and those measured for every run. Returns the moment to view: the first
 * failed expectation, or else the first refused vote or expired election, the first won election, or the end. */
SimTime numbers_read(RunNumbers *numbers, const Trace *trace, const RunEnd *end);
void numbers_deinit(RunNumbers *numbers);
/* Returns the result with this name, or NULL. If the script reported one of that name, it wins over a built-in one. */
const RunNumber *numbers_find(const RunNumbers *numbers, const char *name);
const RunNumber *numbers_find_exact(const RunNumbers *numbers, const char *name, bool is_report);

/* Returns whether `name` is a built-in result of runs, such as "p99_ms", even if a particular run lacks it. */
bool numbers_is_measure(const char *name);
/* numbers_rank orders the results of a run in tables: the outage, failed requests and discarded writes have the ranks 0
 * to 2, and any other result has this rank. */
#define NUMBERS_RANK_OTHER 3u
uint32_t numbers_rank(const char *name, bool is_report);
/* Appends a number with about four significant digits: "7", "1.620", "113.5". */
void number_append(double value, Text *out);

#endif
