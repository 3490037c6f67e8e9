/* end_trials.c -- see end_trials.h. */
#include "viz/screens/run/control/end_trials.h"

#include "lua/host/lab.h"
#include "lua/run/trials.h"
#include "viz/app/app.h"
#include "viz/os/run_progress.h"

#define WORK_MS 12U /* the wall time between two checks for input */

static_assert(ALTERNATIVES_SHOWN <= BRANCH_VARIANTS, "the branch screen offers every change");

typedef struct EndTrials {
    Trials trials;
    const Source *original;
    BranchRun copy;
} EndTrials;

static void close_copy(void *state)
{
    source_close(&((EndTrials *)state)->copy.source);
}

static Script *open_copy(void *state, const ScriptVariation *variation, uint64_t seed)
{
    EndTrials *self = state;
    Source origin = *self->original;
    Error err;
    origin.options.variation = *variation;
    origin.options.seed = seed;
    origin.options.is_default_seed = false;
    origin.options.is_unseen = true;
    self->copy.done = 0;
    if (!source_copy(&self->copy.source, &origin, SIM_TIME_MAX, &err)) close_copy(self);
    return self->copy.source.script;
}

static bool advance_copy(void *state, SimTime until, ScriptStatus *status)
{
    BranchRun *copy = &((EndTrials *)state)->copy;
    source_follow_slice(&copy->source, until, &copy->done);
    *status = copy->source.status;
    return !source_is_suspended(&copy->source);
}

static void begin_trials(App *app)
{
    const Source *source = &app->source;
    RunScreen *screen = &app->run.screen;
    EndTrials *self = app->run.trials = mem_alloc(NULL, sizeof(*self));
    bool is_repeatable = source->status != SCRIPT_RUNNING && source->options.real_port == 0;
    TrialSubject subject = {.script = is_repeatable ? source->script : NULL,
                            .variation = source->options.variation,
                            .metrics = app->index.measure,
                            .episodes = screen->episodes,
                            .outlasts_script = source->by_hand.count > 0 ||
                                               source_end(source) > source->script_end};
    self->original = source;
    trials_init(&self->trials, &subject, episodes_result(screen->episodes).verdict->impact,
                (TrialPlayer){open_copy, advance_copy, close_copy, self});
    screen->alternatives = &self->trials.results;
    app->dirty = true;
}

/* The changes would give away the answers of a lesson, a lab or a question. */
static bool shows_changes(const App *app)
{
    const RunScreen *screen = &app->run.screen;
    return app_shows(app, &run_screen_kind) && app->run.has_ended && run_screen_is_end(screen) &&
           !app->run.pending.action && !app->ui.question_open && !screen->is_paused_lesson &&
           !(app->source.script && script_has_end_card(app->source.script));
}

bool end_trials_have_work(const App *app)
{
    const EndTrials *self = app->run.trials;
    return (!self || self->trials.results.status == ALTERNATIVES_WORKING) && shows_changes(app);
}

/* Returns a number that grows whenever the card's note on the progress changes. */
static uint32_t count_steps(const Alternatives *results)
{
    return results->count + results->tried + results->other_seeds;
}

void end_trials_work(App *app, const Wall *wall)
{
    if (!end_trials_have_work(app)) return;
    if (!app->run.trials) begin_trials(app);
    Trials *trials = &app->run.trials->trials;
    const Alternatives *results = &trials->results;
    app->run.screen.lists_changes |= !wall; /* an export has nobody to ask for them */
    uint32_t progress = count_steps(results);
    if (wall) {
        uint64_t deadline = wall->milliseconds(wall->state) + WORK_MS;
        while (trials_work(trials) && wall->milliseconds(wall->state) < deadline) continue;
    } else {
        run_trials_with_progress(trials);
    }
    app->dirty |= results->status != ALTERNATIVES_WORKING || count_steps(results) != progress;
}

void end_trials_choose(App *app, uint32_t number)
{
    if (!app->run.trials || !shows_changes(app)) return;
    Trials *trials = &app->run.trials->trials;
    FutureChange changes[BRANCH_VARIANTS] = {{0}};
    bool has_fixed_end = trials->subject.outlasts_script;
    Error err = {{0}};
    trials_request(trials);
    bool was_listed = app->run.screen.lists_changes;
    app->run.screen.lists_changes = app->dirty = true;
    if (!was_listed || !alternatives_shown(&trials->results, number - 1)) return;
    for (uint32_t i = 0; i < ALTERNATIVES_SHOWN; i++) {
        const Alternative *shown = alternatives_shown(&trials->results, i);
        FutureChange *change = &changes[i];
        if (!shown) break;
        *change = (FutureChange){.at = shown->time,
                                 .spared = trials_fault(shown),
                                 .keeps_actions = true,
                                 .ends_with_scripts = !has_fixed_end};
        snprintf(change->directive, sizeof(change->directive), "%s", shown->conf);
        snprintf(change->setting, sizeof(change->setting), "%.63s", shown->change);
        snprintf(change->words, sizeof(change->words), "%s", shown->clause);
        snprintf(change->label, sizeof(change->label), "%.39s", shown->clause);
    }
    SimTime until = has_fixed_end ? source_end(&app->source) : SIM_TIME_MAX;
    if (branch_open(app, &changes[number - 1], until, &err)) branch_offer(app, changes, number - 1);
    else app_message(app, "%s.", err.text);
}

void end_trials_forget(App *app)
{
    if (app->run.trials) trials_deinit(&app->run.trials->trials);
    mem_free(NULL, app->run.trials, sizeof(*app->run.trials));
    app->run.trials = NULL;
    app->run.screen.alternatives = NULL;
    app->run.screen.lists_changes = false;
}
