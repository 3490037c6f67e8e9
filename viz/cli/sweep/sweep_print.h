/* sweep_print.h -- the results of a sweep on standard output. */
#ifndef CLI_SWEEP_PRINT_H
#define CLI_SWEEP_PRINT_H

#include "sim/analysis/sweep/plan.h"

/* The table, and each run that did not hold with the command that plays it again: `path` is the scenario.
 * Returns how many did not hold. */
uint32_t sweep_print(const SweepPlan *plan, const char *path, const SweepResults *sorted,
                     const char *measure);

#endif
