/* run_progress.h -- These functions show the progress of a run for which the user waits (progress.h). */
#ifndef OS_RUN_PROGRESS_H
#define OS_RUN_PROGRESS_H

#include "lua/run/runner.h"
#include "viz/os/progress.h"

/* Like runner_advance, for a goal without an observer. Worker processes must not use it. */
RunStatus run_with_progress(Script *script, RunGoal goal, Error *err);
/* Shows at once that a trace is being simulated again, if that takes long. The caller clears the line. */
Progress run_progress_of_replay(const Trace *trace);

#endif
