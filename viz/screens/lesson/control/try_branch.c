/* try_branch.c -- see try_branch.h. */
#include "viz/screens/lesson/control/try_branch.h"

#define SLICE         ((SimSpan)20 * SIM_MS)
#define SLICES_A_TURN 4000u
#define EVENTS_A_TURN 30000u

static void drop_shown(TryBranches *branches)
{
    if (branches->shown) model_deinit(&branches->model);
    run_index_clear(&branches->index);
    script_destroy(branches->shown);
    branches->shown = NULL;
}

void try_branches_open(TryBranches *branches, const Script *lesson, uint32_t turn, SimTime time)
{
    try_branches_close(branches);
    *branches = (TryBranches){.lesson = lesson, .time = time, .wanted.turn = turn};
}

void try_branches_close(TryBranches *branches)
{
    drop_shown(branches);
    run_index_deinit(&branches->index);
    script_destroy(branches->next);
    *branches = (TryBranches){.lesson = NULL};
}

void try_branches_request(TryBranches *branches, const char *value)
{
    branches->wanted = script_try_of(branches->wanted.turn, value);
    branches->is_wanted = branches->lesson != NULL;
}

bool try_branches_has_request(const TryBranches *branches)
{
    return branches->is_wanted || branches->is_trying;
}

/* Returns the virtual time up to which to simulate. A branch that still awaits a try stops just before the task. */
static SimTime limit_of(const TryBranches *branches)
{
    return branches->is_trying ? TRY_TIME_MAX : branches->time > 0 ? branches->time - 1 : 0;
}

bool try_branches_is_busy(const TryBranches *branches)
{
    if (!branches->lesson) return false;
    return try_branches_has_request(branches) || !branches->next ||
           sim_now(script_sim(branches->next)) < limit_of(branches);
}

static ScriptStatus run_some(TryBranches *branches, Error *err)
{
    const Sim *sim = script_sim(branches->next);
    uint64_t events = sim_event_count(sim) + EVENTS_A_TURN;
    SimTime limit = limit_of(branches);
    ScriptStatus status = SCRIPT_RUNNING;
    for (uint32_t i = 0; i < SLICES_A_TURN && status == SCRIPT_RUNNING && sim_now(sim) < limit &&
                         sim_event_count(sim) < events;
         i++)
        status = script_run(branches->next,
                            limit - sim_now(sim) > SLICE ? sim_now(sim) + SLICE : limit, err);
    return status == SCRIPT_RUNNING && sim_now(sim) >= TRY_TIME_MAX ? SCRIPT_FINISHED : status;
}

TryProgress try_branches_work(TryBranches *branches, Error *err)
{
    if (!try_branches_is_busy(branches)) return TRY_PENDING;
    if (!branches->next) branches->next = script_branch(branches->lesson, branches->wanted, err);
    SIM_ASSERT(branches->next != NULL); /* cannot fail: the lesson's source has compiled before */
    if (branches->is_wanted && !branches->is_trying) {
        script_set_try(branches->next, branches->wanted);
        branches->is_wanted = false;
        branches->is_trying = true;
    }
    ScriptStatus status = run_some(branches, err);
    if (status == SCRIPT_RUNNING) return TRY_PENDING;

    Script *ended = branches->next;
    /* If the script has ended before it reached the learner's task, no try can reach the task: disable tries. */
    if (!branches->is_trying) branches->lesson = NULL;
    branches->next = NULL;
    branches->is_trying = false;
    if (script_verdict(ended) == 0) {
        if (status != SCRIPT_FAILED) error_set(err, "it has reached no verdict");
        script_destroy(ended);
        return TRY_FAILED;
    }
    drop_shown(branches);
    branches->shown = ended;
    model_init(&branches->model, sim_trace(script_sim(ended)));
    run_index_update(&branches->index, sim_trace(script_sim(ended)));
    return TRY_ENDED;
}
