/* plan.h -- what a sweep was asked for: sweep.json in its folder. All parts of one sweep have the same. */
#ifndef ANALYSIS_SWEEP_PLAN_H
#define ANALYSIS_SWEEP_PLAN_H

#include "sim/analysis/sweep/results.h"

#include "sim/base/time.h"

#define PLAN_LONGEST (3600 * SIM_SEC) /* `until` when the user gives none */

typedef struct SweepPlan {
    char *scenario;       /* name of its file */
    uint64_t hash;        /* of its text */
    uint64_t first, last; /* seeds */
    SimTime until;
    SweepGroup fixed;            /* settings of all runs */
    ARRAY_OF(SweepGroup) groups; /* at least one, perhaps without settings */
} SweepPlan;

void plan_init(SweepPlan *plan, const char *scenario); /* with one empty group */
void plan_deinit(SweepPlan *plan);
void plan_clear_groups(SweepPlan *plan);
/* Adds a setting to a group; copies the texts. */
void plan_set(SweepGroup *group, const char *name, const char *value, size_t value_size);
/* Every group so far with each of the values: "1s,5s,15s". */
void plan_vary(SweepPlan *plan, const char *name, const char *values);

/* Copies the settings of a run, the fixed ones first, and returns their number. */
uint32_t plan_settings(const SweepPlan *plan, const SweepGroup *group,
                       RunSetting settings[RUN_SETTINGS_MAX]);

/* The shell command that repeats one run with `verb` (run or view); `path` is where the scenario is. */
void plan_command(const SweepPlan *plan, uint32_t group, const char *verb, const char *path,
                  uint64_t seed, Text *out);

void plan_write(const SweepPlan *plan, Text *out);
/* False and *err when the text is none; *plan is then empty. */
bool plan_read(SweepPlan *plan, const char *text, Error *err);

#endif
