/* run_progress.c -- see run_progress.h. */
#include "viz/os/run_progress.h"

typedef struct Advance {
    const Sim *sim;
    SimTime from;
    RunGoal goal; /* the caller's */
    Progress progress;
} Advance;

static bool show(void *state)
{
    Advance *advance = state;
    const RunGoal *goal = &advance->goal;
    SimTime now = sim_now(advance->sim);
    if (goal->until == SIM_TIME_MAX)
        progress_show(&advance->progress, "%.0f s simulated", (double)now / SIM_SEC);
    else
        progress_count(&advance->progress, (now - advance->from) / SIM_SEC,
                       (goal->until - advance->from) / SIM_SEC, "s simulated", "");
    return !goal->observe || goal->observe(goal->state);
}

RunStatus run_with_progress(Script *script, RunGoal goal, Error *err)
{
    const Sim *sim = script_sim(script);
    Advance advance = {sim, sim_now(sim), goal, progress_begin()};
    goal.observe = show;
    goal.state = &advance;
    RunStatus status = runner_advance(script, &goal, err);
    progress_clear(&advance.progress);
    return status;
}

Progress run_progress_of_replay(const Trace *trace)
{
    Progress progress = progress_begin();
    progress.due = 0;
    progress_show(&progress, "repeating the recorded run of %.0f s",
                  (double)trace_end(trace) / SIM_SEC);
    return progress;
}

void run_trials_with_progress(Trials *trials)
{
    const Alternatives *all = &trials->results;
    Progress progress = progress_begin();
    while (trials_work(trials)) {
        if (all->tried < all->count)
            progress_count(&progress, all->tried, all->count, "changes tried", "");
        else progress_show(&progress, "checking the changes with seed %u", all->other_seeds + 1);
    }
    progress_clear(&progress);
}
