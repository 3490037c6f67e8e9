/* run.c -- moves through a run, plays it and draws its frames; see run.h. */
#include "viz/app/app.h"

#include "sim/trace/record.h"
#include "viz/screens/run/control/lab.h"
#include "viz/app/learner.h"
#include "viz/app/listing.h"
#include "viz/app/live_run.h"
#include "viz/screens/run/control/next_step.h"
#include "viz/screens/run/control/requests.h"
#include "viz/screens/run/control/terminal.h"
#include "viz/terminal/terminal.h"
#include "viz/screens/run/control/end_trials.h"

#include <math.h>
#include <stdarg.h>

#define SLOT_STEP_MS    2500U
#define PROGRESS_MS     400U /* the time between two frames on the way to a moment */
#define EVENT_MS        6000U
#define PATIENCE_MS     300U /* the progress of a replay is shown if it takes longer */
#define RECORDS_A_FRAME 10000U

static Moment now_of(const App *app)
{
    return (Moment){app->model.state.seq, app->model.time};
}

static const WalkStep *present_step(const App *app)
{
    return &app->run.screen.steps.items[app->run.screen.step];
}

/* --- moving --- */

/* Updates the current step and the open question for the shown moment. A question left behind counts as skipped. */
static void settle(App *app)
{
    RunScreen *screen = &app->run.screen;
    Moment origin = app->run.origin;
    if (moment_is_after(origin, now_of(app)) && !moment_is_after(origin, app->run.read))
        model_seek_moment(&app->model, origin.seq, origin.time);
    run_read_to(app, now_of(app));
    screen->step = walk_steps_find(&screen->steps, now_of(app), screen->step);
    app->time = app->model.time;
    if (run_screen_episode(screen)->kind == EPISODE_END && !lesson_is_available(app))
        app->lesson.has_reached_end = true;
    if (app->time > 0) screen->is_loading = false; /* the initial state is now complete */
    question_settle(app);
    if (app->ui.question_open && run_screen_episode(screen)->kind != EPISODE_QUESTION) {
        bool was_paused = app->ui.paused;
        play_pass_over(app);
        app->ui.paused = was_paused;
    }
    requests_bind(app);
}

static void move_to(App *app, Moment moment)
{
    /* While the initial state (time 0) is still being loaded, ignore a seek to time 0: loading leads there anyway. */
    if (app->run.screen.is_loading && moment.time == 0) moment = now_of(app);
    model_seek_moment(&app->model, moment.seq, moment.time);
    app->run.held_ms = 0;
    app->run.screen.is_slide = false;
    app->dirty = true;
    settle(app);
}

static void jump_to(App *app, uint32_t step, Moment moment)
{
    RunPlayer *run = &app->run;
    run->screen.step = step;
    run->screen.followed.count = run->wanted = 0;
    run->has_jumped = true;
    run->slowed_ms = 0;
    run->screen.step_caption.is_playing = false;
    run->target.is_set = run->wants_time = false;
    move_to(app, moment);
}

static bool is_seeking(const RunPlayer *run)
{
    return run->wanted > 0 && run->is_seeking;
}

uint32_t run_step(const App *app)
{
    return is_seeking(&app->run) ? app->run.wanted - 1 : app->run.screen.step;
}

/* Does one frame's share of a long seek to record `seq`, and returns true once the rest of the seek is short. Seeks can
 * be long because the keyframes of a large cluster are millions of records apart. */
static bool approach(App *app, uint64_t seq)
{
    Model *model = &app->model;
    if (!app->source.options.reads_lazily) return true;
    uint64_t origin = model_seek_origin(model, seq);
    if (seq - origin <= RUN_SEEK_RECORDS) return true;
    model_seek_record(model, origin == model->state.seq ? origin + RUN_SEEK_RECORDS : origin);
    app->run.screen.is_loading = model->time == 0;
    app->run.screen.followed.count = 0;
    app->run.has_jumped = true;
    settle(app);
    return false;
}

/* Shows `moment` of step `step`. If it is many records away, the seek continues over the next frames. */
static void seek_moment(App *app, uint32_t step, Moment moment)
{
    RunPlayer *run = &app->run;
    if (run->target.is_set || is_seeking(run)) run->screen.is_loading = false;
    if (run->screen.is_loading || run->pending.action || approach(app, moment.seq)) {
        jump_to(app, step, moment);
        return;
    }
    run->wanted = 0;
    run->target = (SeekTarget){true, step, moment};
}

static void seek_slide(App *app, uint32_t step)
{
    RunPlayer *run = &app->run;
    if (step >= run->screen.steps.count) step = run->screen.steps.count - 1;
    Moment shown = run->screen.steps.items[step].shown;
    run->wanted = step + 1;
    run->is_seeking = !approach(app, shown.seq);
    if (run->is_seeking) return;
    run->screen.is_loading = false;
    jump_to(app, step, shown);
    run->screen.is_slide = true;
    requests_bind(app);
}

void run_go_to(App *app, uint32_t step, bool is_final)
{
    RunPlayer *run = &app->run;
    uint32_t last = run->screen.steps.count - 1;
    run->wanted = step < UINT32_MAX ? step + 1 : step;
    run->wants_final = is_final;
    run->is_seeking = run->target.is_set = false;
    app->ui.paused = app->dirty = true;
    if ((is_final || step >= last || run->screen.is_loading) && run_has_work(app)) return;
    if ((app->ui.is_served || run->screen.is_endless) && step > last) {
        run_seek(app, SIM_TIME_MAX);
        app->ui.paused = false;
        return;
    }
    if (is_final && step > last)
        run_notify(app, "There is no beat %u: this run has %u.", step + 1, last + 1);
    seek_slide(app, step);
}

void run_play_step(App *app, uint32_t step)
{
    const WalkStep *played = &app->run.screen.steps.items[step];
    bool is_instant = walk_step_is_instant(played) && played->slot.count == 0;
    Moment begin = is_instant ? played->shown : played->begin;
    /* Skip the records at the step's start time. Except in the first step, do so only if they fit into one frame. */
    if (played->shown.time > begin.time && played->slot.count == 0) {
        uint64_t last = trace_last_at(app->source.trace, begin.time);
        if (step == 0 || last < begin.seq + RECORDS_A_FRAME) begin.seq = last;
    }
    uint32_t count;
    bool is_end =
        episodes_list(app->run.screen.episodes, &count)[played->episode].kind == EPISODE_END;
    seek_moment(app, step, begin);
    app->ui.paused = is_end;
}

static Moment known_moment(const App *app, SimTime time)
{
    Moment read = app->run.read;
    return time < read.time ? (Moment){trace_last_at(app->source.trace, time), time} : read;
}

void run_seek(App *app, SimTime time)
{
    jump_to(app, UINT32_MAX, known_moment(app, time));
}

void run_seek_record(App *app, uint64_t seq)
{
    TraceRecord record;
    trace_get(app->source.trace, seq, &record);
    if (lab_is_shown(app)) return; /* a lab has no way back */
    jump_to(app, UINT32_MAX, (Moment){seq, record.time});
}

void run_reach(App *app, SimTime time)
{
    if (time < app->run.origin.time) {
        app->run.origin = (Moment){0};
        run_forget(app);
        settle(app);
    }
    app->run.wants_time = app->dirty = true;
    app->run.wanted_time = time;
    if (time < SIM_TIME_MAX && time > app->run.run_until) app->run.run_until = time;
}

void run_return_to(App *app, SimTime time)
{
    run_reach(app, time);
    app->run.run_until = 0;
}

bool run_is_at_present(const App *app)
{
    return app->time >= source_end(&app->source) &&
           app->model.state.seq >= trace_count(app->source.trace);
}

void run_scrub(App *app, SimTime time)
{
    seek_moment(app, UINT32_MAX, known_moment(app, time));
}

void run_leave_end_card(App *app)
{
    RunScreen *screen = &app->run.screen;
    if (!app_shows(app, &run_screen_kind) || !run_screen_is_end(screen) || screen->step == 0)
        return;
    app->ui.paused = true;
    jump_to(app, screen->step - 1, screen->steps.items[screen->step - 1].end);
}

bool run_find_move(const App *app, uint16_t slot, SlotWalk *walk)
{
    const Migrations *all = &app->index.facts->migrations;
    const SlotMigration *migration =
        migrations_last(all, run_screen_episode(&app->run.screen)->end.seq);
    while (migration && !slot_walk_find(&app->index, migration, slot, walk))
        migration = migrations_last(all, migration->begin.seq - 1);
    return migration != NULL;
}

void run_follow(App *app, uint16_t slot)
{
    RunPlayer *run = &app->run;
    SlotWalk found;
    if (!run_find_move(app, slot, &found)) return;
    run->resume = now_of(app);
    jump_to(app, run->screen.step, found.steps[0].at);
    run->screen.followed = found;
    app->ui.paused = false;
}

void run_follow_step(App *app, uint32_t step)
{
    SlotWalk *followed = &app->run.screen.followed;
    if (step == followed->count && followed->awaited > 0 && run_has_work(app)) return;
    if (step >= followed->count) {
        run_stop_following(app);
        return;
    }
    followed->shown = step;
    move_to(app, followed->steps[step].at);
}

void run_follow_crash(App *app, const SlotWalk *walk)
{
    RunPlayer *run = &app->run;
    const WalkSteps *steps = &run->screen.steps;
    SlotWalk found;
    if (walk->count == 0) return;
    run_read_to(app, (Moment){trace_count(app->source.trace), source_end(&app->source)});
    const SlotMigration *migration =
        migrations_last(&app->index.facts->migrations, walk->migration);
    if (!migration || !slot_walk_find(&app->index, migration, walk->slot, &found)) return;
    found.shown = slot_walk_crash(&found);
    if (found.shown == found.count || found.steps[found.shown].at.time != app->time) return;
    uint32_t step = 0;
    for (const WalkStep *at = steps->items; step < steps->count; step++, at++)
        if (at->slot.count > 0 && at->slot.migration == found.migration &&
            at->slot.slot == found.slot && at->slot.shown == found.shown)
            break;
    jump_to(app, step, found.steps[found.shown].at);
    run->has_jumped = false;
    if (step < steps->count) return;
    run->screen.followed = found;
    run->resume = (Moment){0};
}

void run_stop_following(App *app)
{
    if (app->run.screen.followed.count == 0) return;
    if (app->run.resume.seq == 0) app->run.resume = now_of(app); /* it began with a crash */
    jump_to(app, UINT32_MAX, app->run.resume);
    app->ui.paused = true;
}

/* --- opening --- */

bool run_is_shown(const App *app)
{
    return app_shows(app, &run_screen_kind) || app_shows(app, &lab_screen_kind);
}

void run_notify(App *app, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    text_clear(&app->run.screen.event);
    text_vappend(&app->run.screen.event, format, arguments);
    va_end(arguments);
    app->run.event_ms = 0;
    app->run.leave_warning = LEAVE_UNWARNED;
    app->dirty = true;
}

void run_open(App *app)
{
    RunPlayer *run = &app->run;
    app_show(app, &run_screen_kind);
    run->screen.is_endless = run->screen.shows_data = false;
    run->screen.is_paused_lesson = lesson_is_available(app);
    run->may_be_lesson = false;
    run->screen.figure.subject = HOST_NONE;
    text_clear(&run->screen.event);
    lesson_bind_screen(app);
    run_begin(app);
    if (app->model.state.seq == 0 && !run->screen.is_loading) model_seek(&app->model, 0);
    if (run->screen.is_paused_lesson && app->lesson.screen.beats.count > 0) {
        jump_to(app, UINT32_MAX, now_of(app)); /* the moment of the beat, also at time 0 */
        return;
    }
    jump_to(app, app->model.time > 0 ? run->screen.step : 0, now_of(app));
    if (app->model.time == 0 && run->screen.step > 0) run_play_step(app, 0);
}

void run_continue(App *app)
{
    RunPlayer *run = &app->run;
    RunScreen *screen = &run->screen;
    Records figures;
    if (!run_is_shown(app)) app_show(app, &run_screen_kind);
    lesson_bind_screen(app);
    screen->is_endless = true;
    screen->is_paused_lesson = app->pause.lesson || app->lab;
    screen->shows_data = screen->is_paused_lesson;
    screen->is_loading = app->ui.paused = false;
    screen->figure.revealed_since = app->index.limit = 0;
    script_warnings(app->source.script, &run->warning_count);
    text_clear(&screen->event);
    live_show_present(app);
    if (!lab_is_shown(app)) jump_to(app, UINT32_MAX, now_of(app));
    if (app->pause.lesson) return; /* its figure continues that of the beat */
    figures = records_between(&app->index.records, TRACE_FIGURE, 0, UINT64_MAX);
    live_figure_begin(&screen->figure, &app->model,
                      figures.count > 0 ? figures.seqs[figures.count - 1] : 0);
}

void run_close(App *app)
{
    run_forget_replaced(app);
    end_trials_forget(app);
    requests_forget(app);
    next_step_forget(app);
    run_screen_deinit(&app->run.screen);
    text_deinit(&app->run.lines);
    text_deinit(&app->run.shell_lines);
}

/* --- frames --- */

static uint64_t first_unanswered(const App *app)
{
    if (app->ui.question_open) return app->model.state.predict_seq;
    for (uint32_t i = 0; i < app->index.questions.count; i++) {
        uint64_t seq = app->index.questions.items[i].seq;
        if (seq >= app->model.state.seq && question_answered(app, seq) == 0) return seq;
    }
    return 0;
}

/* The clock stands still while the user prepares an action. */
static bool is_held(const App *app)
{
    return app->run.gesture != GESTURE_NONE || cut_is_active(&app->run.screen.cut) ||
           app->ui.remark || app->ui.has_choice || app->run.screen.script.is_naming;
}

/* A formed cluster starts its nodes one by one, and then their tables are read from the trace. */
static void write_loading(const App *app, char *status, size_t size)
{
    const Source *source = &app->source;
    const Sim *sim = source->script ? script_sim(source->script) : NULL;
    uint32_t started = 0;
    for (uint32_t host = 0; sim && host < sim_host_count(sim); host++)
        started += sim_host_status(sim, (HostId)host) == PROCESS_RUNNING;
    if (source_end(source) == 0 && source_is_suspended(source))
        snprintf(status, size, "Starting the nodes: %s of %s", count_text(started).chars,
                 count_text(sim ? sim_host_count(sim) : 0).chars);
    else if (!sim)
        snprintf(status, size, "Reading the trace: %s records so far.",
                 count_text(app->index.seq).chars);
    else
        snprintf(status, size, "Reading the tables of %s nodes: %.0f%%", count_text(started).chars,
                 fmin(50.0 * (double)(app->run.read.seq + app->model.state.seq) /
                          (double)(trace_last_at(source->trace, 0) + 1),
                      99));
}

static void write_status(App *app)
{
    const RunPlayer *run = &app->run;
    char *status = app->run.screen.status;
    size_t size = sizeof(run->screen.status);
    const char *work = app->source.script ? "Simulating" : "Reading the trace";
    double read = (double)run->read.time / 1e9;
    status[0] = '\0';
    if (run->pending.action && run->has_killed) snprintf(status, size, "Stopping the node");
    else if (run->pending.action && run->pending_ms >= PATIENCE_MS)
        snprintf(status, size, "Replaying up to your change: %.0f%%",
                 100 * read / fmax((double)run->pending_at / 1e9, 1e-9));
    else if (run->screen.is_loading) write_loading(app, status, size);
    else if (learner_is_replaying(app))
        snprintf(status, size, "Restoring the earlier actions: %u%%",
                 learner_replayed_percent(app));
    else if (app->ui.is_served && app->ui.paused)
        snprintf(status, size, "Paused: the real clients wait");
    else if (app->ui.is_served && run->screen.cpu_limit > 0)
        snprintf(status, size, "Slower than real time");
    else if (is_seeking(run) || run->target.is_set) snprintf(status, size, "Seeking");
    else if (run->wants_time && run->wanted_time < SIM_TIME_MAX)
        snprintf(status, size, "%s: %.1f of %.1f s", work, read, (double)run->wanted_time / 1e9);
    else if (run->wanted > 0 || run->wants_time)
        snprintf(status, size, "%s: %.1f s so far", work, read);
    else if (!run->pending.action && !app->ui.paused && !app->ui.is_served &&
             (menu_is_open(app) || is_held(app)) && run->gesture != GESTURE_SCRUB)
        snprintf(status, size, "The clock waits");
}

/* Opening the terminal leaves the figure as it is, unless the user must type addresses, or a command has run. */
static bool needs_addresses(App *app)
{
    bool has_owner = false;
    for (uint32_t i = 0; i < app->model.hosts.count; i++)
        has_owner |= app->model.hosts.items[i].slot_count > 0;
    return !has_owner || app->run.screen.is_paused_lesson ||
           terminal_history(app_terminal_model(app), 1) ||
           terminal_status(app_terminal_model(app)).context != TERMINAL_IN_SHELL;
}

static void bind_screen(App *app)
{
    RunPlayer *run = &app->run;
    RunScreen *screen = &run->screen;
    const Source *source = &app->source;
    bool has_terminal = run_screen_has_terminal(screen);
    const LessonScreen *lesson = &app->lesson.screen;
    screen->title = lesson_screen_title(lesson);
    screen->file_name = lesson->file_name;
    screen->notice = lesson->work ? lesson->work->notice : NULL;
    screen->has_next_lesson = lesson->course.next_title[0] != '\0';
    screen->is_paused_lab = lesson->is_lab;
    bool needs_buttons = app->ui.has_panel || is_held(app) || app_is_covered(app) ||
                         app->shell->focus.action != HIT_NONE;
    screen->fading = needs_buttons ? 0 : app->shell->fading;
    screen->hidden_after = screen->is_endless ? 0 : first_unanswered(app);
    screen->can_undo = run_can_undo(app);
    screen->has_acted = source->by_hand.count > 0;
    screen->acted_at = screen->has_acted ? source->by_hand.items[0].time : 0;
    screen->is_frozen = run->pending.action && app->lesson.screen.surface.page.objects.count > 0;
    run_screen_note_failures(screen);
    screen->problem = source_limit_label(source);
    script_errors_show(app);
    listing_update(app);
    screen->is_still = app->shell->is_still || run->has_jumped;
    if (run->has_jumped) screen->figure.change_ms = 0;
    run->has_jumped &= screen->is_frozen;
    if (has_terminal && !screen->has_seen_command && needs_addresses(app))
        screen->shows_commands = screen->has_seen_command = true;
    has_terminal &= screen->shows_commands || screen->lab;
    screen->figure.terminal = has_terminal ? app_terminal_model(app) : NULL;
    screen->figure.pointed = has_terminal ? app_terminal_pointed_host(app) : HOST_NONE;
    run_bind_protocol(app);
    next_step_bind(app);
    write_status(app);
}

void run_frame(App *app)
{
    RunScreen *screen = &app->run.screen;
    if (lab_is_shown(app)) lab_bind_screen(app);
    else settle(app);
    if (!app->run.pending.action) tabs_frame(app);
    bind_screen(app);
    run_screen_frame(&app->list, screen, app->ui.width, app->ui.height);
    if (run_screen_has_terminal(screen) && screen->panel.h > 0)
        app_terminal_draw(app, screen->panel, screen->to_window, &screen->figure.still.palette);
}

/* --- playing --- */

static void play_next(App *app)
{
    const RunScreen *screen = &app->run.screen;
    bool had_slot = run_screen_slot(screen) != NULL;
    if (screen->step + 1 == screen->steps.count) return;
    run_play_step(app, screen->step + 1);
    app->run.has_jumped = had_slot != (run_screen_slot(screen) != NULL);
}

/* Returns whether a still picture has stood for less than `needed_ms`. If so, the stage shows how much has passed. */
static bool holds_still(App *app, uint32_t needed_ms)
{
    if (app->run.held_ms >= needed_ms) return false;
    app->run.screen.still_share = (float)app->run.held_ms / (float)needed_ms;
    app->dirty = true;
    return true;
}

/* Plays the migration of one slot. Its steps are microseconds apart, so each is held until its caption is read. */
static void play_slot(App *app, const SlotWalk *slot)
{
    uint32_t reading_ms = run_caption_reading_ms(&app->run.screen);
    if (app->run.screen.request.percent >= 0) app->run.held_ms = 0;
    if (holds_still(app, reading_ms > SLOT_STEP_MS ? reading_ms : SLOT_STEP_MS)) return;
    if (app->run.screen.followed.count > 0) run_follow_step(app, slot->shown + 1);
    else play_next(app);
}

/* Advances playback by `span`, up to `end`, but by at most RECORDS_A_FRAME records. */
static void advance(App *app, SimSpan span, Moment end)
{
    Moment now = now_of(app);
    Moment next = {0, now.time + span};
    if (next.time >= end.time) next = end;
    else next.seq = trace_last_at(app->source.trace, next.time);
    if (next.seq > now.seq + RECORDS_A_FRAME) {
        TraceRecord record;
        trace_get(app->source.trace, now.seq + RECORDS_A_FRAME, &record);
        next = (Moment){record.seq, record.time};
    }
    move_to(app, next);
}

/* Simulates the present of an endless run. The speed that it reaches is averaged over some frames. If the frame has
 * something that must be shown slowly, it leaves the picture behind the simulation, and returns false. */
static bool play_present(App *app, uint32_t wall_ms, const Wall *wall)
{
    RunScreen *screen = &app->run.screen;
    SimTime before = app->time;
    Moment shown = now_of(app);
    uint32_t step = screen->step;
    bool is_real = live_run_for(app, wall_ms, 0, wall) == PACE_REAL;
    SimSpan wanted = is_real ? (SimSpan)(run_fixed_speed(app) * wall_ms * SIM_MS) : 0;
    run_measure_speed(app, wanted, app->time - before, wall_ms);
    double speed = (double)(app->time - before) / SIM_MS / wall_ms;
    screen->speed = screen->speed > 0 ? 0.9 * screen->speed + 0.1 * speed : speed;
    screen->is_slide = false;
    settle(app);
    SimSpan played = app->time - before;
    if (run_slowed_span(app, before, played, wall_ms) == played &&
        run_reading_span(app, step, before, played, wall_ms) == played)
        return true;
    move_to(app, shown);
    return false;
}

static void play(App *app, uint32_t wall_ms)
{
    RunPlayer *run = &app->run;
    run->screen.is_slide &= !run->screen.is_endless;
    const WalkStep *step = present_step(app);
    const SlotWalk *slot = run_screen_slot(&run->screen);
    bool is_last = run->screen.step + 1 == run->screen.steps.count;
    run->held_ms += (uint32_t)(wall_ms * fmax(run_fixed_speed(app), 1));
    run->screen.speed = 0;
    run->screen.still_share = 0;
    if (slot) {
        play_slot(app, slot);
    } else if (walk_step_is_instant(step) && !run->screen.is_endless) {
        uint32_t read_ms = run_unread_ms(app) > 0 ? run->held_ms + run_unread_ms(app) : 0;
        if (is_last) app->ui.paused = run->has_ended;
        else if (!holds_still(app, read_ms > RUN_STEP_MS_MIN ? read_ms : RUN_STEP_MS_MIN))
            play_next(app);
    } else {
        SimSpan usual = (SimSpan)(run_usual_speed(app) * wall_ms * SIM_MS);
        SimSpan slowed = run_slowed_span(app, app->time, usual, wall_ms);
        bool is_slow =
            slowed < usual && (decisive_is_in_wave(&app->index.decisive, app->time) ||
                               protocol_waiting_replica(&app->model, &app->index) != HOST_NONE);
        run->slowed_ms += is_slow ? wall_ms : 0;
        SimSpan readable = run_reading_span(app, run->screen.step, app->time, slowed, wall_ms);
        is_slow |= readable < slowed;
        slowed = readable;
        run->screen.speed = is_slow ? (double)slowed / SIM_MS / wall_ms : run_usual_speed(app);
        SimTime before = app->time;
        if (moment_is_after(step->end, now_of(app))) advance(app, slowed, step->end);
        bool is_over = !moment_is_after(step->end, now_of(app));
        run_measure_speed(app, is_over && !is_last ? 0 : slowed, app->time - before, wall_ms);
        if (is_over && !is_last) play_next(app);
    }
}

/* Is playback advancing? While real clients are served, only the replay of one slot's migration counts as playback. */
static bool is_playing(const App *app)
{
    const RunPlayer *run = &app->run;
    if (app->ui.is_served) return run->screen.followed.count > 0;
    return !app->ui.paused && !app->ui.question_open && !app_is_covered(app) && !is_held(app) &&
           !run->screen.is_loading && !run->pending.action && !run->target.is_set &&
           !run->wants_time && run->wanted == 0;
}

static bool is_animated(const App *app)
{
    const RunScreen *screen = &app->run.screen;
    return screen->figure.elapsed < screen->figure.change_ms || screen->event.size > 0;
}

bool run_is_busy(const App *app)
{
    const RunPlayer *run = &app->run;
    if (lab_is_shown(app)) return !app_is_covered(app) && (lab_is_busy(app) || is_animated(app));
    return is_playing(app) || is_animated(app) || run->wanted > 0 || run->wants_time ||
           run->target.is_set || learner_is_replaying(app) || run_has_work(app);
}

static void restore_saved_actions(App *app)
{
    bool continues = learner_replay(app);
    live_show_present(app);
    app->run.has_jumped = true;
    if (continues) return;
    script_warnings(app->source.script, &app->run.warning_count);
    app->run.screen.is_restored = true;
    run_notify(app, "This run's actions are restored.%s",
               app->run.screen.setup[0] && run_screen_is_upright(&app->run.screen)
                   ? " The setup starts a new run."
                   : "");
    app_terminal_flush(app);
}

static void continue_seek(App *app)
{
    RunPlayer *run = &app->run;
    if (is_seeking(run)) seek_slide(app, run->wanted - 1);
    else if (run->wanted > 0) run_go_to(app, run->wanted - 1, run->wants_final);
    else if (run->target.is_set) seek_moment(app, run->target.step, run->target.moment);
    else if (run->wants_time && !run->screen.is_loading &&
             (run->read.time > run->wanted_time || !run_has_work(app))) {
        run->wants_time = false;
        run_scrub(app, run->wanted_time);
    }
}

void run_pass_time(App *app, uint32_t wall_ms, const Wall *wall)
{
    RunPlayer *run = &app->run;
    RunScreen *screen = &run->screen;
    if (!run_is_busy(app)) return;
    /* On the way to a moment, a frame shows only the progress, and takes its time from the simulation. */
    run->undrawn_ms += wall_ms;
    if (!run->wants_time || run->undrawn_ms >= PROGRESS_MS) {
        app->dirty = true;
        run->undrawn_ms = 0;
    }
    screen->figure.elapsed += wall_ms;
    run->pending_ms += wall_ms;
    run->event_ms += wall_ms;
    if (run->event_ms > EVENT_MS) text_clear(&screen->event);
    if (lab_is_shown(app)) {
        if (wall_ms > 0) lab_pass_time(app, wall_ms);
        return;
    }
    if (learner_is_replaying(app)) restore_saved_actions(app);
    settle(app);
    /* Play and seek first, so that simulating ahead gets only the wall time that is left in this frame. */
    bool plays = wall_ms > 0 && is_playing(app) && !learner_is_replaying(app);
    run_time_caption(app, plays ? wall_ms : 0);
    bool is_present =
        plays && screen->is_endless && screen->followed.count == 0 && run_is_at_present(app);
    if (plays && !(is_present && play_present(app, wall_ms, wall))) play(app, wall_ms);
    continue_seek(app);
    if (!is_seeking(run) && !run->target.is_set) run_work(app, wall);
    if (run_is_shown(app)) settle(app);
}
