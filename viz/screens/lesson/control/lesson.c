/* lesson.c -- This file plays a lesson beat by beat, and runs its script ahead of the beat that is shown (lesson.h). */
#include "viz/app/app.h"

#include "sim/trace/record.h"
#include "viz/app/actions.h"
#include "viz/screens/lesson/control/look_ahead.h"
#include "viz/screens/run/control/lab.h"
#include "viz/app/learner.h"
#include "viz/screens/run/control/terminal.h"

/* The virtual time simulated between two checks of the trace. */
#define SLICE ((SimSpan)50 * SIM_MS)
/* The most records simulated ahead in one pass of the window's event loop, so that input is not delayed. */
#define RECORDS_A_TURN  20000u
#define PREPARED_A_TURN 1000u /* records that the model reads ahead in one pass of the loop */
#define SLICES_A_TURN   200u
/* How long spawned tasks may run after the script's last line. */
#define EPILOGUE_MAX ((SimSpan)60 * SIM_SEC)
/* Limits a frame's time step, so that a busy machine skips no animation. */
#define FRAME_MS_MAX 100u
#define SLOW_FACTOR  4u

bool lesson_is_available(const App *app)
{
    if (app->ui.is_served || app->lesson.lacks_beats) return false;
    if (app->source.script) return script_has_beats(app->source.script) || lab_is_available(app);
    return records_between(&app->index.records, TRACE_BEAT, 0, UINT64_MAX).count > 0;
}

/* --- running ahead --- */

static bool has_ended(App *app)
{
    Source *source = &app->source;
    if (source->status != SCRIPT_RUNNING) return true;
    if (!source->has_begun || script_line(source->script) > 0)
        app->lesson.last.time = source_end(source);
    if (source_end(source) >= app->lesson.last.time + EPILOGUE_MAX) return true;
    if (source_end(source) < runner_limit_time(RUN_LIMIT_LESSON)) return false;
    runner_describe_limit(source_end(source), "the lesson ends there", &source->limit);
    return true;
}

/* Updates the list of beats from the trace. `known` is the last record that the list already covers. */
static void read_beats(App *app, uint64_t known)
{
    LessonPlayer *player = &app->lesson;
    LessonScreen *screen = &player->screen;
    const Source *source = &app->source;
    run_index_update(&app->index, source->trace);
    if (!screen->is_complete && has_ended(app)) {
        screen->is_complete = true;
        screen->failure = source->status == SCRIPT_FAILED ? source->failure.text : NULL;
        player->last = (Moment){trace_count(source->trace), source_end(source)};
        app->dirty = true;
    }
    if (known > 0 && !screen->is_complete && !beats_change_after(&app->index.records, known))
        return;
    beats_read(&screen->beats, &app->index.records, screen->is_complete ? &player->last : NULL);
}

static void run_slice(App *app)
{
    uint64_t known = trace_count(app->source.trace);
    source_run_script(&app->source, source_end(&app->source) + SLICE);
    read_beats(app, known);
}

static void need_beat(App *app, uint32_t beat)
{
    const LessonScreen *screen = &app->lesson.screen;
    while (!screen->is_complete && screen->beats.count <= beat) run_slice(app);
}

void lesson_complete(App *app)
{
    need_beat(app, UINT32_MAX);
}

/* Simulates ahead of the shown beat, and lets the model read the new records, so that later beats open at once. */
static void run_ahead(App *app)
{
    model_prepare(&app->model, PREPARED_A_TURN);
    uint64_t limit = trace_count(app->source.trace) + RECORDS_A_TURN;
    for (uint32_t i = 0; i < SLICES_A_TURN && !app->lesson.screen.is_complete &&
                         trace_count(app->source.trace) < limit;
         i++)
        run_slice(app);
}

/* --- beats --- */

void lesson_bind_screen(App *app)
{
    LessonScreen *screen = &app->lesson.screen;
    Rect area = surface_is_bare(&screen->surface) ? screen->surface.bare_area : FIGURE_AREA;
    screen->source = (MotionSource){&app->model,   &app->index, &screen->beats, &app->metrics,
                                    app->ui.theme, area,        area,           false};
    screen->surface.source = &screen->source;
    screen->file_name = text_file_name(app->source.name);
}

void lesson_set_bare(App *app, Rect area)
{
    LessonScreen *screen = &app->lesson.screen;
    if (area.w == screen->surface.bare_area.w && area.h == screen->surface.bare_area.h) return;
    screen->surface.bare_area = area;
    if (!surface_is_bare(&screen->surface)) area = FIGURE_AREA;
    screen->source.area = screen->source.beat_area = screen->turn.source.beat_area = area;
    screen->is_planned = false;
    app->dirty = true;
}

/* Binds the lesson screen to the run. If the user has changed the run, it is restarted, so that the narration fits. */
static void attach(App *app)
{
    LessonPlayer *player = &app->lesson;
    LessonScreen *screen = &player->screen;
    Source *source = &app->source;
    Error err = {{0}};
    bool has_overrun = source->script && !screen->is_complete && source->status != SCRIPT_RUNNING;
    bool has_changed = source->by_hand.count > 0 || (player->is_stale && source->script);
    if ((has_changed || has_overrun) && source_again(source, 0, 0, &err)) {
        hand_take_run(app, 0);
        screen->is_complete = false;
    }
    player->is_stale = false;
    app->index.limit = 0;
    lesson_bind_screen(app);
    screen->beat_estimate = source->script ? script_beat_estimate(source->script) : 0;
    screen->is_planned = false;
    read_beats(app, 0);
}

bool lesson_select_part(App *app, Part part, Error *err)
{
    LessonScreen *screen = &app->lesson.screen;
    if (part_is_whole(&part)) return true;
    if (!lesson_is_available(app) || lab_is_available(app))
        return error_set(err, "only a lesson with beats has parts; remove from and to");
    attach(app);
    while (!part_read(&part, app->source.trace) && !screen->is_complete) run_slice(app);
    if (part.end == 0 && screen->failure) return error_set(err, "%s", screen->failure);
    if (!part_finish(&part, app->source.trace, err)) return false;
    screen->course.part = part;
    return true;
}

uint32_t lesson_find_beat(App *app, uint32_t beat)
{
    const LessonScreen *screen = &app->lesson.screen;
    if (screen->course.part.from && beat > screen->course.part.last)
        beat = screen->course.part.last;
    if (beat < lesson_screen_first(screen)) beat = lesson_screen_first(screen);
    need_beat(app, beat);
    return beat < screen->beats.count ? beat : screen->beats.count;
}

void lesson_go_to(App *app, uint32_t beat)
{
    LessonPlayer *player = &app->lesson;
    LessonScreen *screen = &player->screen;
    if (app->lab) {
        lab_go_to(app, beat);
        return;
    }
    turn_complete_own(app);
    screen->beat = lesson_find_beat(app, beat);
    screen->warning.chars[0] = '\0';
    player->has_shown_beat = true;
    if (screen->source.shows_other_branch) lesson_screen_switch_branch(screen);
    learner_restore_predictions(app);
    turn_open(app);
    screen->elapsed = screen->waited = screen->first_chip = 0;
    screen->is_paused = false;
    if (app->shell->is_still) lesson_screen_finish(screen);
    screen->hands_at = 0;
    player->is_slow = false;
    app->dirty = true;
}

uint32_t lesson_position(const App *app)
{
    return app->lesson.screen.work->is_early ? app->lab->wanted : app->lesson.screen.beat;
}

static void show(App *app)
{
    app_show(app, &lesson_screen_kind);
    app_terminal_focus(app, false);
    app_select(app, HOST_NONE);
    model_look_at(&app->model, HOST_NONE);
    cut_clear(&app->run.screen.cut);
    app->ui.lens = LENS_TRUTH;
    app->ui.has_panel = app->ui.has_choice = app->lesson.screen.is_planned = false;
    app->run.wants_time = app->run.target.is_set = false;
    app->run.run_until = 0;
}

bool lesson_show(App *app, uint32_t beat)
{
    LessonScreen *screen = &app->lesson.screen;
    lesson_pause_end(app);
    if (!lesson_is_available(app)) return false;
    if (lab_is_available(app)) {
        if (!lab_open(app)) return false;
        lab_go_to(app, beat);
        return true;
    }
    attach(app);
    need_beat(app, 0);
    if (screen->beats.count == 0 && !screen->failure) {
        screen->is_complete = false;
        attach(app); /* rewind, because another screen will play the run from its beginning */
        app->lesson.lacks_beats = true;
        return false;
    }
    show(app);
    look_ahead_follow_link(app, beat);
    return true;
}

void lesson_finish_beat(App *app)
{
    LessonScreen *screen = &app->lesson.screen;
    if (app->lab) lab_solve(app);
    if (screen->beat < screen->beats.count && lesson_screen_shot(screen).is_open)
        lesson_answer(app, CHOICE_SKIPPED);
    turn_complete(app);
    lesson_screen_finish(screen);
}

/* --- the run screen --- */

void lesson_open_run(App *app)
{
    const LessonScreen *screen = &app->lesson.screen;
    learner_act(app, CARD_CLOSE);
    if (lab_is_shown(app)) return;
    look_ahead_leave_for_run(app);
    array_clear(&app->answers);
    for (uint32_t i = 0; i < screen->predictions.count; i++) {
        const Prediction *prediction = &screen->predictions.items[i];
        if (prediction->choice != 0)
            array_push(NULL, &app->answers, ((Answer){prediction->question, prediction->choice}));
    }
    lesson_frame(app); /* moves the model to the moment of this frame */
    run_open(app);
    app->ui.paused = true;
}

void lesson_return(App *app)
{
    LessonScreen *screen = &app->lesson.screen;
    Moment now = {app->model.state.seq, app->time};
    uint32_t beat = screen->beat, elapsed = screen->elapsed;
    bool was_opened = screen->beats.count > 0;
    if (app->pause.lesson || app->lab) { /* the lesson's own run is unchanged */
        lesson_pause_end(app);
        show(app);
    } else if (!lesson_show(app, beat)) {
        run_open(app);
    } else if (was_opened) {
        screen->elapsed = elapsed;
        if (lesson_screen_has_turn(screen)) lesson_finish_beat(app);
    } else if (!app->lab) {
        while (!screen->is_complete &&
               screen->beats.items[screen->beats.count - 1].end.time < now.time)
            run_slice(app);
        look_ahead_follow_link(app, beats_find(&screen->beats, now.seq));
    }
}

/* --- frames --- */

void lesson_frame(App *app)
{
    LessonScreen *screen = &app->lesson.screen;
    Transform to_window = transform_fit(LESSON_GRID, app->shell->window);
    screen->is_preparing =
        app->pause.pending.action == LESSON_PLAY || lesson_pause_opens_terminal(app);
    script_errors_show(app);
    look_ahead_update(app);
    lesson_screen_frame(&app->list, screen, app->ui.width, app->ui.height);
    app->time = app->model.time;
    if (lesson_can_pause(app) && screen->beat < screen->beats.count &&
        !surface_is_bare(&screen->surface))
        live_figure_mark(&app->list, &screen->surface.hits, lesson_screen_still(screen), &app->ui,
                         transform_then(screen->surface.to_room, to_window));
}

static bool is_moving(App *app)
{
    LessonScreen *screen = &app->lesson.screen;
    return !app_is_covered(app) && !screen->is_paused && !lesson_screen_has_ended(screen);
}

bool lesson_is_busy(App *app)
{
    if (lesson_pause_is_near(app)) return lesson_pause_has_work(app);
    return is_moving(app) || turn_is_busy(app) || !app->lesson.screen.is_complete ||
           !model_is_prepared(&app->model);
}

void lesson_pass_time(App *app, uint64_t wall_ms)
{
    LessonPlayer *player = &app->lesson;
    uint32_t ms = wall_ms < FRAME_MS_MAX ? (uint32_t)wall_ms : FRAME_MS_MAX;
    if (lesson_pause_is_near(app)) {
        lesson_pause_work(app);
        return;
    }
    if (player->screen.turn.is_working || (!is_moving(app) && turn_is_busy(app))) {
        turn_work(app);
        return;
    }
    if (!is_moving(app)) {
        run_ahead(app);
        return;
    }
    if (player->is_slow) {
        player->slow_ms += ms;
        ms = player->slow_ms / SLOW_FACTOR;
        player->slow_ms %= SLOW_FACTOR;
    }
    lesson_screen_pass_time(&player->screen, ms);
    if (ms > 0) app->dirty = true;
}
