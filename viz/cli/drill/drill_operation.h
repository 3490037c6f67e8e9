/* drill_operation.h -- These functions plan and play the runs of `drill --during`. The first group of the plan is the
 * undisturbed run, whose result names the node and the moment for each other run with its seed. */
#ifndef CLI_DRILL_OPERATION_H
#define CLI_DRILL_OPERATION_H

#include "lua/host/script.h"
#include "sim/analysis/drill/drill.h"
#include "viz/cli/sweep/runs.h"

/* Plays the first seed undisturbed, and appends its result to `line`. Returns that run, which the caller destroys, or
 * NULL with *err set. `settings` must outlive the run. */
Script *drill_operation_probe(Runs *runs, RunSetting settings[RUN_SETTINGS_MAX], Text *line,
                              Error *err);
/* Describes the cluster at the time `begin` of the first operation. Plans those of the parts in `asked` (--faults, or
 * NULL) for which the probe's result `line` has a fault. */
[[nodiscard]] bool drill_operation_plan(Runs *runs, SimTime begin, const char *line,
                                        const char *asked, DrillCluster *cluster, Error *err);
/* Plays one run, and appends its result. It is fastest if runs->results has the undisturbed run of the seed. */
void drill_operation_run(Runs *runs, const SweepGroup *group, uint64_t seed, Text *line);

#endif
