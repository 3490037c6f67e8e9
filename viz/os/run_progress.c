/* run_progress.c -- see run_progress.h. */
#include "viz/os/run_progress.h"

constexpr uint64_t LONG_RECORDS = 1'000'000; /* about two seconds of simulation */

typedef struct Advance {
    const Sim *sim;
    SimTime from, until;
    Progress progress;
} Advance;

static bool show(void *state)
{
    Advance *advance = state;
    SimTime now = sim_now(advance->sim);
    if (advance->until == SIM_TIME_MAX)
        progress_show(&advance->progress, "%.0f s simulated", (double)now / SIM_SEC);
    else
        progress_count(&advance->progress, (now - advance->from) / SIM_SEC,
                       (advance->until - advance->from) / SIM_SEC, "s simulated", "");
    return true;
}

RunStatus run_with_progress(Script *script, RunGoal goal, Error *err)
{
    const Sim *sim = script_sim(script);
    Advance advance = {sim, sim_now(sim), goal.until, progress_begin()};
    goal.observe = show;
    goal.state = &advance;
    RunStatus status = runner_advance(script, &goal, err);
    progress_clear(&advance.progress);
    return status;
}

Progress run_progress_of_replay(const Trace *trace)
{
    Progress progress = progress_begin();
    if (trace_count(trace) >= LONG_RECORDS) progress.due = 0;
    progress_show(&progress, "repeating the recorded run of %.0f s",
                  (double)trace_end(trace) / SIM_SEC);
    return progress;
}
