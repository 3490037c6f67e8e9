/* runs.h -- This module plays many runs of one scenario, each in a process of its own, and saves their results in a
 * folder. Sweeps and drills both use it.
 *
 *     Runs runs = {.path = ..., .run = ...};
 *     ok = runs_init(&runs, line, &err) && runs_carry_out(&runs, false, &err);
 *     runs.results has a line for each run, sorted */
#ifndef CLI_RUNS_H
#define CLI_RUNS_H

#include "sim/analysis/sweep/plan.h"
#include "sim/base/array.h"
#include "viz/os/files.h"
#include "viz/os/options.h"
#include "viz/os/progress.h"

typedef struct Runs {
    const char *path, *folder; /* if `folder` is NULL, no results are saved */
    SweepPlan plan;
    ByteWriter source;    /* of the scenario, followed by a NUL */
    uint64_t part, parts; /* 2 and 4 select every fourth run, beginning with the second */
    uint32_t jobs;        /* processes; 0: as many as there are cores */
    double timeout;       /* seconds of real time for one run */
    bool by_seed; /* all groups with one seed, then all with the next; else group by group */
    void *state;
    /* Plays one run, in a child process, and appends its result as a line of JSON. */
    void (*run)(void *state, const SweepGroup *group, uint64_t seed, Text *line);
    bool (*wants)(void *state, uint32_t group, uint64_t seed); /* selects runs; NULL for all */
    void (*ended)(void *state, const SweepLine *line);         /* in this process; may be NULL */

    SweepResults results;
    Progress progress;
    /* runs.c only */
    ARRAY_OF(uint64_t) todo; /* the remaining runs, each as group index * seed count + seed index */
    FILE *journal;
    uint32_t done, bad;
} Runs;

/* Reads the scenario, unless `source` has it, and the options that sweep and drill share.
 * Call runs_deinit in either case. */
bool runs_init(Runs *runs, const CommandLine *line, Error *err);
/* Opens the folder, plays the missing runs, and writes the results. After Ctrl-C (interrupt_signal), the finished runs
 * are kept. */
bool runs_carry_out(Runs *runs, bool resume, Error *err);
/* These are the three steps of runs_carry_out. runs_play may be repeated, and leaves the results sorted. */
bool runs_open(Runs *runs, bool resume, Error *err);
bool runs_play(Runs *runs, Error *err);
bool runs_close(Runs *runs, Error *err);
void runs_deinit(Runs *runs);

#endif
