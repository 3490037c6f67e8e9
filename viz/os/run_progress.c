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

void run_trials_with_progress(Trials *trials)
{
    const Alternatives *all = &trials->results;
    Progress progress = progress_begin();
    while (trials_work(trials)) {
        if (!trials->repetition.script) continue;
        SimTime end = sim_now(script_sim(trials->subject.script));
        SimTime now = sim_now(script_sim(trials->repetition.script));
        if (all->tried < all->count)
            progress_bar(&progress, (all->tried * end + (now < end ? now : end)) / SIM_SEC,
                         all->count * end / SIM_SEC, "the changes tried");
        else
            progress_show(&progress, "checking the changes with another seed (%u): %.0f of %.0f s",
                          all->other_seeds, (double)now / SIM_SEC, (double)end / SIM_SEC);
    }
    progress_clear(&progress);
}
