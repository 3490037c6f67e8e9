/* run_command.h -- the shell command that plays one run of a sweep or drill. */
#ifndef SWEEP_RUN_COMMAND_H
#define SWEEP_RUN_COMMAND_H

#include "sim/sweep/plan.h"

/* "slotscope VERB PATH --seed 3 --set T=1s", with the settings of the plan and of its group. */
void run_command_append(const char *verb, const char *path, uint64_t seed, const SweepPlan *plan,
                        uint32_t group, Text *out);

#endif
