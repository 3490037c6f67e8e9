/* run_progress.c -- see run_progress.h. */
#include "viz/os/run_progress.h"

#include "viz/os/progress.h"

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
