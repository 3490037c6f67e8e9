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
#include "viz/os/file_lock.h"
#include "viz/os/files.h"
#include "viz/os/options.h"
#include "viz/os/progress.h"
#include "viz/os/rdb_files.h"

#define RUNS_MAX 100000000u

typedef struct Runs {
    const char *path, *folder; /* if `folder` is NULL, no results are saved */
    SweepPlan plan;
    ByteWriter source;     /* the scenario's Lua source, followed by a NUL */
    RdbFiles rdb;          /* for a drill: the files that each run loads */
    uint64_t part, parts;  /* from --shard; `parts` is 0 if all runs are played */
    Text twin;             /* what the twin of a drill assumes; a part saves it for the merge */
    bool has_private_part; /* a folder that is being merged has a password */
    uint32_t jobs;         /* the number of parallel processes; 0 for one per core */
    double timeout;        /* the limit for one run, in seconds of real time */
    uint64_t total;   /* for the progress line, if runs_play is called for one part after another */
    bool by_seed;     /* play all settings with one seed first, not all seeds of one setting */
    bool shares_seed; /* one process plays all runs of a seed, unless that would leave jobs idle */
    void *state;
    /* Plays one run, in a child process, and appends its result as a line of JSON. */
    void (*run)(void *state, const SweepGroup *group, uint64_t seed, Text *line);
    bool (*wants)(void *state, uint32_t group, uint64_t seed); /* filters runs; NULL for all */
    void (*ended)(void *state, const SweepLine *line);         /* gets each result; may be NULL */

    SweepResults results;
    Progress progress;
    /* The fields from here on are private to runs.c. */
    ARRAY_OF(uint64_t) todo; /* the runs to play, each as group index * seed count + seed index */
    FileLock lock;           /* of the folder */
    FILE *journal;
    uint32_t done, bad;
} Runs;

/* Reads the scenario, unless runs->source has it, and the options of sweep and drill. Always call runs_deinit. */
[[nodiscard]] bool runs_init(Runs *runs, const CommandLine *line, Error *err);
/* Opens the folder, plays the runs that it lacks, and writes the results. After Ctrl-C, the finished runs are kept. */
[[nodiscard]] bool runs_carry_out(Runs *runs, bool resume, Error *err);
/* runs_open, runs_play and runs_close are the steps of runs_carry_out. runs_play may be repeated; it sorts results. */
[[nodiscard]] bool runs_open(Runs *runs, bool resume, Error *err);
[[nodiscard]] bool runs_play(Runs *runs, Error *err);
[[nodiscard]] bool runs_close(Runs *runs, Error *err);
void runs_deinit(Runs *runs);
/* Makes the folder private if this run has used a password. Runs.run calls it, since only that has the trace. */
void runs_protect_folder(const Runs *runs, const Trace *trace);
/* Prints a warning if the results are from several releases of Slotscope. */
void runs_warn_of_releases(const Runs *runs);

uint64_t runs_count(const Runs *runs); /* of the plan: all seeds with all settings, in all parts */
/* Returns how many runs of this part, or else of the whole plan, have no result. The results must be sorted. */
uint64_t runs_count_missing(const Runs *runs);
/* Returns the part that plays this run, from 1, or 0 if there are no parts. In the order of the results, the runs are
 * dealt to the parts in turn. */
uint64_t runs_part_of(const Runs *runs, uint32_t group, uint64_t seed);

#endif
