/* plan.h -- A SweepPlan holds the parameters of a sweep: its scenario, seeds and settings. It is stored as sweep.json
 * in the sweep's folder, and is the same in all parts of one sweep. */
#ifndef ANALYSIS_SWEEP_PLAN_H
#define ANALYSIS_SWEEP_PLAN_H

#include "sim/analysis/sweep/results.h"

#include "sim/base/time.h"

#define PLAN_LONGEST (3600 * SIM_SEC) /* a sweep's time limit (`until`) without --until */

typedef struct SweepPlan {
    char *scenario;       /* the name of the scenario's file */
    uint64_t hash;        /* of the scenario's text */
    uint64_t first, last; /* the range of seeds */
    SimTime until;
    SweepGroup fixed;            /* settings of all runs */
    ARRAY_OF(SweepGroup) groups; /* combinations of varied settings; at least one, maybe empty */
} SweepPlan;

void plan_init(SweepPlan *plan, const char *scenario); /* the plan varies no setting yet */
void plan_deinit(SweepPlan *plan);
void plan_clear_groups(SweepPlan *plan);
/* Adds a copy of the setting name=value to `group`, a combination of settings for runs of a sweep. */
void plan_set(SweepGroup *group, const char *name, const char *value, size_t value_size);
/* Makes the sweep try each of `values` ("1s,5s,15s") for the setting `name`, with every combination of the others. */
void plan_vary(SweepPlan *plan, const char *name, const char *values);

/* Fills `settings` with those that all runs share, followed by those of `group`, and returns their number. */
uint32_t plan_settings(const SweepPlan *plan, const SweepGroup *group,
                       RunSetting settings[RUN_SETTINGS_MAX]);

/* The shell command that repeats one run with `verb` (run or view); `path` is where the scenario is. */
void plan_command(const SweepPlan *plan, uint32_t group, const char *verb, const char *path,
                  uint64_t seed, Text *out);

void plan_write(const SweepPlan *plan, Text *out);
bool plan_equals(const SweepPlan *a, const SweepPlan *b);
/* Parses the text of sweep.json. Returns false, sets *err and leaves *plan empty if the text is not a valid plan. */
[[nodiscard]] bool plan_read(SweepPlan *plan, const char *text, Error *err);

#endif
