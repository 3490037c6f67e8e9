/* results.h -- This module stores the results of a sweep, one line of JSON for each run, and formats them as tables.
 *
 *     {"set":{"T":"1s"},"seed":"17","end":"held","why":"","at":12.3,
 *      "reports":{"took":1.6},"units":{"took":"s"},"measures":{"failovers":1,...},"release":"1.3"}
 *
 * `end` is held, failed (an expectation failed), mistake (an error of the script), crashed or endless. `at` is the
 * moment of the run that is most worth viewing. The lines arrive in any order. Once sorted by settings and seed, they
 * are the same bytes however the sweep was divided into parts. */
#ifndef ANALYSIS_SWEEP_RESULTS_H
#define ANALYSIS_SWEEP_RESULTS_H

#include "sim/base/array.h"
#include "sim/base/run_setting.h"

typedef struct SweepGroup { /* one combination of settings, which is run with every seed */
    RunSetting *items;
    uint32_t count;
} SweepGroup;

typedef struct SweepLine {
    uint32_t group;
    uint64_t seed;
    char release[16]; /* the version of Slotscope that played the run, or "1.2 or earlier" */
    char *chars;      /* one line of JSON, without the line feed */
} SweepLine;

typedef struct SweepResults {
    ARRAY_OF(SweepLine) lines;
} SweepResults;

char *sweep_copy_text(const char *chars,
                      size_t size); /* the copy has size + 1 bytes, with its NUL */
/* Appends the settings of a group, as in "T=1s rate=5", or nothing if it has none. */
void sweep_group_text(const SweepGroup *group, Text *out);

/* Adds a copy of one run's JSON line. Returns false if its settings match none of `groups`, or if it is incomplete, as
 * the last line of a killed sweep can be. */
bool results_add(SweepResults *results, const char *line, const SweepGroup *groups, uint32_t count);
/* Adds the runs in `text`, one JSON line each; modifies `text`. Skips lines that are cut off or match no group. */
void results_read(SweepResults *results, char *text, const SweepGroup *groups, uint32_t count);
/* Sorts the runs by their settings and seed, and removes duplicates. */
void results_sort(SweepResults *results);
void results_remove(SweepResults *results, bool (*is_unwanted)(const SweepLine *line));
bool results_have(const SweepResults *sorted, uint32_t group, uint64_t seed);
/* Returns the release that follows `previous` in alphabetical order among those of the runs, or NULL. Begin with "". */
const char *results_next_release(const SweepResults *results, const char *previous);
bool results_are_mixed(const SweepResults *results); /* the runs are from several releases */
void results_deinit(SweepResults *results);

/* The fields `end` and `why` of the entry that marks the results of an unfinished sweep. */
#define RESULTS_INCOMPLETE     "incomplete"
#define RESULTS_INCOMPLETE_WHY "runs are missing"

/* Appends the results as CSV. If runs are `missing`, a last row says so. */
void results_csv(const SweepResults *sorted, const SweepGroup *groups, uint64_t missing, Text *out);
/* Appends a summary for people: how the runs ended, statistics of each result for each combination of settings, and a
 * histogram of the result `measure` (default: the script's first). Returns false if no result has that name. */
bool results_table(const SweepResults *sorted, const SweepGroup *groups, uint32_t count,
                   const char *measure, Text *out);

#endif
