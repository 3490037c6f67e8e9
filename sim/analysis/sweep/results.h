/* results.h -- the results of a sweep: a JSON line for each run, in the order of settings and seeds.
 *
 *   {"set":{"T":"1s"},"seed":"17","end":"held","why":"","at":12.3,
 *    "reports":{"took":1.6},"measures":{"failovers":1,...}}
 *
 * `end` is held, failed (an expect did not hold), mistake (of the script), crashed or endless. `at` is the
 * moment of the run that is worth a look. The lines come in any order; whoever sorts them gets the same
 * bytes, however the sweep was cut into parts. table.c writes them as tables. */
#ifndef ANALYSIS_SWEEP_RESULTS_H
#define ANALYSIS_SWEEP_RESULTS_H

#include "sim/base/array.h"
#include "sim/base/run_setting.h"

typedef struct SweepGroup { /* settings with which all seeds are run */
    RunSetting *items;
    uint32_t count;
} SweepGroup;

typedef struct SweepLine {
    uint32_t group;
    uint64_t seed;
    char *chars; /* one line of JSON, without the line feed */
} SweepLine;

typedef struct SweepResults {
    ARRAY_OF(SweepLine) lines;
} SweepResults;

/* "T=1s rate=5"; "" without settings. */
void sweep_group_text(const SweepGroup *group, Text *out);

/* Copies the line. False: it is not whole, or of no such group (a sweep that was killed leaves half a line). */
bool results_add(SweepResults *results, const char *line, const SweepGroup *groups, uint32_t count);
/* Adds each line of a text, which is cut up; those that do not fit are left out. */
void results_read(SweepResults *results, char *text, const SweepGroup *groups, uint32_t count);
/* By group and seed; of two with the same, one stays. */
void results_sort(SweepResults *results);
void results_remove(SweepResults *results, bool (*is_unwanted)(const SweepLine *line));
bool results_have(const SweepResults *sorted, uint32_t group, uint64_t seed);
void results_deinit(SweepResults *results);

/* The same as a table for spreadsheets. */
void results_csv(const SweepResults *sorted, const SweepGroup *groups, Text *out);
/* For people: how the runs ended; for each measure and group n, median, p10, p90, p99, min and max; a
 * histogram of `measure`, or of the first one that the script reports. False if `measure` is given and unknown. */
bool results_table(const SweepResults *sorted, const SweepGroup *groups, uint32_t count,
                   const char *measure, Text *out);

#endif
