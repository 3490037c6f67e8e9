/* run_changes.c -- carries out the user's commands at the moment that is shown, and undoes them; see run.h.
 *
 * A change in the past replaces the run by a copy, which is replayed up to that moment between frames. */
#include "viz/app/app.h"

#include "viz/app/action_commands.h"
#include "viz/app/actions.h"
#include "viz/app/learner.h"
#include "viz/scene/panel.h"
#include "viz/screens/run/control/terminal.h"
#include "viz/terminal/terminal.h"

#include <math.h>

#define AFTERMATH    ((SimSpan)45 * SIM_SEC)
#define WAIT_STEP    ((SimSpan)100 * SIM_MS)
#define REPLACED_MAX 16U
#define FINEST_GRAIN ((SimSpan)10 * SIM_US) /* of the time of an action in slow motion */

void run_forget_replaced(App *app)
{
    for (uint32_t i = 0; i < app->run.replaced.count; i++)
        source_close(&app->run.replaced.items[i].source);
    array_deinit(NULL, &app->run.replaced);
}

/* Enters the terminal lines that waited for a replay, and resumes playback unless their command ends at once. */
static void enter_lines(App *app, bool was_paused)
{
    app->ui.paused = true;
    app_terminal_flush(app);
    run_seek_record(app, trace_count(app->source.trace));
    run_seek(app, SIM_TIME_MAX);
    app->ui.paused = was_paused && !terminal_status(app_terminal_model(app)).is_running;
}

void run_carry_out(App *app)
{
    app->run.screen.step_caption.is_playing = false;
    RunPlayer *run = &app->run;
    RunCommand command = run->pending;
    Source *source = &app->source;
    source_follow(source, run->pending_at, &run->replayed);
    run_read_to(app, (Moment){trace_count(source->trace), source_end(source)});
    run_seek(app, command.action == RUN_UNDO ? (SimTime)command.argument : run->pending_at);
    if (run_must_wait(app, command)) {
        run->pending_at += WAIT_STEP;
        return;
    }
    bool was_paused = app->ui.paused;
    uint32_t earlier = source->by_hand.count;
    play_pass_over(app);
    run->pending.action = 0;
    run->has_jumped = false; /* the nodes travel to where the action puts them */
    script_warnings(source->script, &run->warning_count);
    app->ui.paused = command.action == RUN_UNDO;
    if (command.action == LESSON_PLAY) run_continue(app);
    else if (command.action == RUN_TERMINAL) enter_lines(app, was_paused);
    else if (command.action == RUN_UNDO && run->undoes_reload)
        run_notify(app, "This is the version before the reload, with your actions.");
    else if (command.action == RUN_UNDO)
        run_notify(app, "Your last action is undone. Press Play to continue.");
    else if (!run_act(app, command)) run->pending = command;
    else if (source->by_hand.count == earlier) app->ui.paused = was_paused; /* it was refused */
    else run_follow_crash(app, &run->pending_walk);
    uint32_t count = run->replayed = source->by_hand.count;
    run->run_until = count > 0 ? source->by_hand.items[count - 1].time + AFTERMATH : 0;
}

/* Makes a copy that has not begun the run of the App. The learner's answers up to `time` are kept. */
static void take_copy(App *app, const Source *copy, SimTime time)
{
    uint64_t last = trace_last_at(app->source.trace, time);
    uint32_t answered = 0;
    source_close(&app->source);
    app->source = *copy;
    app->source.options.reads_lazily = true;
    app->run.replayed = 0;
    for (uint32_t i = 0; i < app->answers.count; i++) {
        if (app->answers.items[i].seq <= last)
            app->answers.items[answered++] = app->answers.items[i];
    }
    app->answers.count = 0;
    hand_take_run(app, 0);
    app->answers.count = answered;
    run_begin(app);
}

/* Copies the run with the first `kept` of the user's actions. Returns false and shows the reason if that fails. */
static bool copy_run(App *app, Source *copy, uint32_t kept)
{
    Source original = app->source;
    Error err = {{0}};
    original.by_hand.count = kept;
    if (source_copy(copy, &original, SIM_TIME_MAX, &err)) return true;
    source_close(copy);
    app_message(app, "%s", err.text);
    return false;
}

static bool keep_replaced(App *app, ReplacedRun replaced)
{
    ReplacedRuns *runs = &app->run.replaced;
    if (!copy_run(app, &replaced.source, app->source.by_hand.count)) return false;
    array_push(NULL, runs, replaced);
    if (runs->count > REPLACED_MAX) {
        source_close(&runs->items[0].source);
        array_remove(runs, 0);
    }
    return true;
}

bool run_keep_for_undo(App *app)
{
    SimTime last = app->source.by_hand.items[app->source.by_hand.count - 1].time;
    return keep_replaced(app, (ReplacedRun){.at = app->time,
                                            .end = app->time > last ? app->time : last,
                                            .is_reloaded = true});
}

static const ReplacedRun *last_replaced(const App *app)
{
    const ReplacedRuns *runs = &app->run.replaced;
    return runs->count > 0 ? &runs->items[runs->count - 1] : NULL;
}

bool run_follows_reload(const App *app)
{
    const ReplacedRun *last = last_replaced(app);
    return last && last->is_reloaded && app->source.by_hand.count == 0 && !lesson_is_available(app);
}

bool run_can_undo(const App *app)
{
    return !app->ui.is_served && !app->lab &&
           (app->source.by_hand.count > 0 || run_follows_reload(app) || learner_has_backup(app));
}

static bool rewind_run(App *app, SimTime time)
{
    RunPlayer *run = &app->run;
    const Source *source = &app->source;
    ReplacedRun replaced = {.at = time, .end = source_end(source)};
    Source copy;
    uint32_t count = source->by_hand.count;
    while (replaced.kept < count && source->by_hand.items[replaced.kept].time <= time)
        replaced.kept++;
    if (!copy_run(app, &copy, replaced.kept)) return false;
    if (replaced.kept < count) hand_log(app, time, "-- rewound: a new branch starts here");
    /* A scripted run simulates its future again by itself, so only the replaced actions must be replayed. */
    if (!run->screen.is_endless && replaced.kept < count)
        replaced.end = source->by_hand.items[count - 1].time;
    if (run->screen.is_endless || replaced.kept < count) keep_replaced(app, replaced);
    take_copy(app, &copy, time);
    return true;
}

/* Returns the index of the first entry of the user's last action. Its entries end with its shell commands. */
static uint32_t last_action(const Source *source)
{
    const HandCommand *entries = source->by_hand.items;
    uint32_t first = source->by_hand.count - 1;
    if (!action_commands_is_printed(&entries[first])) return first;
    while (first > 0 && entries[first - 1].time == entries[first].time &&
           !action_commands_is_shell(&entries[first - 1]))
        first--;
    return first;
}

static bool undo(App *app, RunCommand *command, SimTime *until)
{
    RunPlayer *run = &app->run;
    Source copy;
    if (!run_can_undo(app)) {
        app_message(app, app->ui.is_served ? "Undo is not available while real clients are served."
                         : app->lab        ? "A lab has no undo."
                                           : "There is nothing to undo.");
        return false;
    }
    const ReplacedRun *last = last_replaced(app);
    run->undoes_reload = last && run_follows_reload(app);
    if (!run->undoes_reload &&
        (app->source.by_hand.count == 0 || command->argument == UNDO_TO_BACKUP)) {
        if (learner_has_backup(app)) learner_restore_backup(app);
        return false;
    }
    uint32_t kept = run->undoes_reload ? 0 : last_action(&app->source);
    SimTime time = *until =
        last && run->undoes_reload ? last->at : app->source.by_hand.items[kept].time;
    if (last && last->is_reloaded == run->undoes_reload && last->kept == kept && last->at == time) {
        copy = last->source;
        *until = last->end;
        run->replaced.count--;
    } else if (!copy_run(app, &copy, kept)) {
        return false;
    }
    hand_log(app, time,
             run->undoes_reload ? "-- the reload was undone" : "-- the last action was undone");
    command->argument = (int64_t)time;
    take_copy(app, &copy, time);
    return true;
}

SimTime run_action_time(const App *app, SimTime time)
{
    const RunScreen *screen = &app->run.screen;
    SimSpan grain = RUN_ACTION_GRAIN;
    /* A walkthrough that stands still shows a moment that the user has chosen. */
    if (!screen->script.can_save || (app->ui.paused && !screen->is_endless) ||
        run_screen_slot(screen))
        return time;
    /* A moment that the user has chosen must not change visibly, and dozens of slots move in the usual grain. */
    bool is_exact = decisive_is_in_wave(&app->index.decisive, time) ||
                    (app->ui.paused && run_is_moving_slots(app));
    double speed = is_exact ? 0 : run_usual_speed(app);
    if (screen->speed > 0 && run_unread_ms(app) > 0) speed = fmin(speed, screen->speed);
    while (grain > FINEST_GRAIN && (double)grain > 5 * speed * (double)RUN_ACTION_GRAIN)
        grain /= 10;
    for (;; grain /= 10) {
        SimTime later = time + (grain - time % grain) % grain;
        if (!source_has_action(&app->source, time, later)) return later;
    }
}

void run_command(App *app, RunCommand command)
{
    RunPlayer *run = &app->run;
    const Source *source = &app->source;
    SimTime time = app->time;
    bool is_undo = command.action == RUN_UNDO;
    if (run->pending.action || learner_is_replaying(app)) return;
    /* The picture may be just behind the simulation. A replay for that is worth its delay only if the picture is in
     * slow motion, and the run is small. */
    bool is_slow = run->screen.speed > 0 && run->screen.speed < 0.8;
    if (run->screen.is_endless && !app->ui.paused && app->ui.speed_permille == 0 &&
        !(is_slow && panel_has_few_nodes(&app->model)) &&
        source_end(source) <= time + RUN_TRAIL_MAX)
        time = source_end(source);
    if (!is_undo && (!run_prepare(app, &command, &time) || !hand_can_change(app, time))) return;
    if (!is_undo && command.action != RUN_MESSAGE_FAULT && command.action != LESSON_PLAY &&
        command.action != RUN_REPAIR)
        time = run_action_time(app, time);
    bool is_present = source->script && time >= source_end(source) && !is_undo;
    const SlotWalk *walk = run_is_shown(app) ? run_screen_close_up(&run->screen) : NULL;
    run->pending_walk = walk ? *walk : (SlotWalk){0};
    run->replayed = source->by_hand.count;
    if (!is_present && !(is_undo ? undo(app, &command, &time) : rewind_run(app, time))) return;
    text_clear(&run->screen.event);
    text_clear(&run->screen.script.notice);
    if (app->ui.dock == DOCK_SOURCE) app->ui.dock_first = 0; /* the panel follows the run again */
    run->pending = command;
    run->pending_at = time;
    run->pending_ms = 0;
    run->wants_time = run->has_killed = false;
    if (!is_present) run_seek(app, 0);
    else if (!run->screen.is_loading && !source_is_suspended(source) &&
             (time == source_end(source) || panel_has_few_nodes(&app->model)))
        run_carry_out(app);
}
