/* learner_actions.c -- This file keeps the saved actions of a lab or free play equal to the run's, and replays them. */
#include "viz/app/learner_state.h"

#include "sim/base/version.h"
#include "sim/trace/record.h"
#include "viz/app/actions.h"
#include "viz/screens/run/control/lab.h"
#include "viz/app/live_run.h"

#include <string.h>

#define SHARES_A_TURN 4U
#define REPLY_SPAN    ((SimSpan)100 * SIM_MS) /* the time that is replayed after the last action */

/* --- recording --- */

static bool is_recording(const App *app)
{
    return app->learner->records_actions && !app->learner->is_other_run &&
           !learner_is_replaying(app);
}

static bool is_same_action(const WorkEntry *entry, const HandCommand *action)
{
    Command command;
    Text line = {0};
    if (entry->time != action->time || action->is_line == (entry->kind == WORK_COMMAND))
        return false;
    if (!action->is_line)
        return work_action_command(entry, &command) && command.kind == action->command.kind &&
               command.host == action->command.host;
    work_action_line(entry, &line);
    bool is_same = strcmp(text_chars(&line), action->text) == 0;
    text_deinit(&line);
    return is_same;
}

void learner_match_actions(App *app)
{
    Learner *self = app->learner;
    WorkActions actions = {0};
    uint32_t same = 0;
    if (!is_recording(app)) return;
    work_actions(&self->record, self->record.entries.count, &actions);
    while (same < actions.count && same < app->source.by_hand.count &&
           is_same_action(actions.items[same], &app->source.by_hand.items[same]))
        same++;
    self->recorded = same;
    if (same < actions.count) self->is_dirty |= work_rewind(&self->record, same);
    array_deinit(NULL, &actions);
}

void learner_take_run(App *app)
{
    Learner *self = app->learner;
    WorkRecord run;
    learner_init_record(&app->source, &run);
    self->is_other_run = !work_same_options(&run, &self->record) ||
                         !script_variation_is_empty(&app->source.options.variation);
    work_deinit(&run);
    if (self->is_other_run && self->store.save)
        learner_notify(self, "Work in this branch is not saved.");
    if (is_recording(app)) learner_reload(app);
    learner_match_actions(app);
}

static bool record_action(App *app, const HandCommand *action)
{
    WorkRecord *record = &app->learner->record;
    if (action->is_branch || (app->lab && !work_is_data_line(action->text))) return false;
    return action->is_line ? work_add_line(record, action->time, action->text)
                           : work_add_command(record, action->time, &action->command);
}

/* Records the user's new actions. Free play after the end of a lab is not recorded as part of the lab. */
void learner_record_actions(App *app)
{
    Learner *self = app->learner;
    const Source *source = &app->source;
    if (!is_recording(app) || self->recorded >= source->by_hand.count ||
        (app->lab && (!lab_is_shown(app) || app->lab->is_rewinding)))
        return;
    if (!lab_is_preparing(app)) learner_notify(self, NULL);
    learner_reload(app);
    while (self->recorded < source->by_hand.count &&
           record_action(app, &source->by_hand.items[self->recorded])) {
        self->recorded++;
        self->is_dirty = true;
    }
    if (self->recorded < source->by_hand.count)
        learner_notify(
            self, app->lab ? "Your last changes cannot be recorded. Restart the goal."
                           : "Your last changes cannot be recorded. Undo them, or start again.");
}

bool learner_has_saved_actions(App *app)
{
    const Learner *self = app->learner;
    learner_update(app);
    return learner_is_replaying(app) ||
           (is_recording(app) && self->store.save && !self->has_save_failed &&
            self->recorded == app->source.by_hand.count);
}

void learner_add_goal(App *app)
{
    Learner *self = app->learner;
    const LabState *state = &app->lab->screen.state;
    TraceRecord begin;
    if (!is_recording(app)) return;
    learner_reload(app);
    learner_record_actions(app);
    if (self->recorded < app->source.by_hand.count) return;
    trace_get(state->trace, state->start, &begin);
    self->is_dirty |=
        work_add_goal(&self->record, state->goal + 1, begin.time, state->met_at[state->goal]);
}

/* --- replaying --- */

static void restart_run(App *app)
{
    Error err = {{0}};
    if (source_again(&app->source, 0, 0, &err)) hand_take_run(app, 0);
}

/* Returns the time up to which to replay. A goal may have been met long after the last action. */
static SimTime end_of_replay(const Learner *self)
{
    const WorkEntry *last = self->replay.items[self->replay.count - 1];
    const WorkEntry *end = self->record.entries.items + self->record.entries.count;
    SimTime time = last->time + REPLY_SPAN;
    for (const WorkEntry *entry = last + 1; entry < end && entry->kind < WORK_TYPED; entry++) {
        if (entry->kind == WORK_GOAL && entry->time > time) time = entry->time;
    }
    return time;
}

void learner_match_rules(App *app)
{
    Learner *self = app->learner;
    WorkActions actions = {0};
    if (self->records_actions) return;
    work_actions(&self->record, self->record.entries.count, &actions);
    if (actions.count == 0) work_set_version(&self->record, SLOTSCOPE_VERSION);
    array_deinit(NULL, &actions);
    bool is_first = work_rules_edition(&self->record) == RULES_EDITION_FIRST;
    if (is_first == app->source.options.is_first_edition) return;
    app->source.options.is_first_edition = is_first;
    if (source_reset(&app->source, 0, &(Error){{0}})) hand_take_run(app, 0);
}

void learner_resume(App *app)
{
    Learner *self = app->learner;
    if (self->records_actions) return;
    self->records_actions = true;
    work_actions(&self->record, self->record.entries.count, &self->replay);
    if (self->replay.count == 0) return;
    self->replay_end = end_of_replay(self);
    if (app->source.by_hand.count > 0 || source_end(&app->source) > self->replay.items[0]->time)
        restart_run(app);
}

bool learner_is_replaying(const App *app)
{
    return app->learner->replay.count > 0;
}

uint32_t learner_replayed_percent(const App *app)
{
    return (uint32_t)(source_end(&app->source) / (app->learner->replay_end / 100 + 1));
}

static bool submit(App *app, const WorkEntry *action)
{
    Error err = {{0}};
    Text line = {0};
    Command command;
    if (action->kind == WORK_COMMAND)
        return work_action_command(action, &command) && source_submit(&app->source, &command, &err);
    work_action_line(action, &line);
    bool is_accepted = source_do(&app->source, text_chars(&line), &err);
    text_deinit(&line);
    return is_accepted;
}

static bool replay_share(App *app)
{
    const Learner *self = app->learner;
    Source *source = &app->source;
    uint32_t done = source->by_hand.count;
    const WorkEntry *next = done < self->replay.count ? self->replay.items[done] : NULL;
    SimTime until = next ? next->time : self->replay_end;
    if (until < source_end(source) || until > runner_limit_time(RUN_LIMIT_PICTURE)) return false;
    live_run_towards(source, until);
    return !next || source_end(source) < until || submit(app, next);
}

bool learner_replay(App *app)
{
    Learner *self = app->learner;
    bool continues = source_end(&app->source) < self->replay_end;
    for (uint32_t i = 0; continues && i < SHARES_A_TURN; i++) continues = replay_share(app);
    if (continues) return true;
    if (app->source.by_hand.count < self->replay.count)
        learner_notify(
            self, "A saved action cannot be repeated. Your work is restored up to that action.");
    else if (app->lab && !self->card.notice)
        learner_notify(self, "Your earlier commands are restored.");
    self->needs_backup |= self->is_free_play && app->source.by_hand.count < self->replay.count;
    array_clear(&self->replay);
    learner_match_actions(app);
    return false;
}

void learner_restart_free_play(App *app)
{
    WorkRecord empty;
    learner_update(app);
    array_clear(&app->learner->replay);
    learner_reload(app);
    app->learner->needs_backup = true;
    learner_init_record(&app->source, &empty);
    learner_begin_free_play(app, empty);
}

void learner_begin_free_play(App *app, WorkRecord record)
{
    Learner *self = app->learner;
    work_deinit(&self->record);
    self->record = record;
    self->records_actions = false; /* until learner_resume replays those of the record */
    self->recorded = 0;
    self->is_dirty = true;
    learner_notify(self, NULL);
    run_forget_replaced(app);
    app->run.screen.is_restored = false;
    if (source_reset(&app->source, 0, &(Error){{0}})) hand_take_run(app, 0);
    app_select(app, HOST_NONE);
    app->ui.lens = LENS_TRUTH;
    app_present(app, 0);
}
