/* drill_print.h -- the outcome of a drill on standard output. */
#ifndef CLI_DRILL_PRINT_H
#define CLI_DRILL_PRINT_H

#include "sim/analysis/sweep/drill.h"

/* `path` is the scenario, for the commands that play a failure again. True when all was survived. */
bool drill_print(const Drill *drill, const SweepPlan *plan, const char *path);

#endif
