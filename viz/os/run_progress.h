/* run_progress.h -- These functions show the progress of a run for which the user waits (progress.h). */
#ifndef OS_RUN_PROGRESS_H
#define OS_RUN_PROGRESS_H

#include "lua/run/runner.h"
#include "lua/run/trials.h"
#include "viz/os/progress.h"

/* Like runner_advance, but not for worker processes. The observer of the goal must not print. */
RunStatus run_with_progress(Script *script, RunGoal goal, Error *err);
/* Does all the work of the trials. */
void run_trials_with_progress(Trials *trials);

#endif
