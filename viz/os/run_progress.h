/* run_progress.h -- This function advances a run for which the user waits, with a progress line (progress.h). */
#ifndef OS_RUN_PROGRESS_H
#define OS_RUN_PROGRESS_H

#include "lua/run/runner.h"

/* Like runner_advance, for a goal without an observer. Worker processes must not use it. */
RunStatus run_with_progress(Script *script, RunGoal goal, Error *err);

#endif
