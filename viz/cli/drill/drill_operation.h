/* drill_operation.h -- These functions plan and play the runs of `drill --during`. The first group of the plan is the
 * undisturbed run, whose result names the node and the moment for each other run with its seed. Those runs share
 * the time before the earliest moment, and each continues from there in a forked process. */
#ifndef CLI_DRILL_OPERATION_H
#define CLI_DRILL_OPERATION_H

#include "lua/host/script.h"
#include "sim/analysis/drill/drill.h"
#include "viz/cli/sweep/runs.h"

typedef struct DrillOperation {
    Text probe;            /* the result of the first seed's undisturbed run */
    bool is_probe_late;    /* it has exceeded --timeout, so it does not count as a run */
    bool is_probe_private; /* it has used a password */
    uint64_t seed;         /* of `undisturbed` and `prefix` */
    Text undisturbed;      /* the result of that run; empty if there is none yet */
    Script *prefix;        /* the run just before its earliest fault, or NULL */
    Text earliest;         /* that fault */
    RunSetting settings[RUN_SETTINGS_MAX]; /* of the one open run */
} DrillOperation;

/* Plays the first seed undisturbed, and sets self->probe. Returns that run, which the caller destroys, or NULL with
 * *err set. */
Script *drill_operation_probe(DrillOperation *self, Runs *runs, Error *err);
/* Describes the cluster at the time `begin` of the first operation. Plans those of the parts in `asked` (--faults, or
 * NULL) for which the probe's result `line` has a fault. */
[[nodiscard]] bool drill_operation_plan(Runs *runs, SimTime begin, const char *line,
                                        const char *asked, DrillCluster *cluster, Error *err);
/* Plays one run, and appends its result. It is fastest if runs->results has the undisturbed run of the seed. */
void drill_operation_run(DrillOperation *self, Runs *runs, const SweepGroup *group, uint64_t seed,
                         Text *line);
void drill_operation_deinit(DrillOperation *self);

#endif
