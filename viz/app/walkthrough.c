/* walkthrough.c -- moves between the steps of a walkthrough, plays them and draws their frames; see walkthrough.h. */
#include "viz/app/app.h"

#include "sim/trace/record.h"

#include <math.h>

#define STEP_MS_MIN     4000U
#define STEP_MS_MAX     8000U
#define SLOT_STEP_MS    2500U
#define EVENT_MS        4000U
#define INSTANT         SIM_MS /* a walkthrough step shorter than this is one still picture */
#define RECORDS_A_FRAME 10000U

static Moment now_of(const App *app)
{
    return (Moment){app->model.state.seq, app->model.time};
}

static const WalkStep *present_step(const App *app)
{
    return &app->walk.screen.steps.items[app->walk.screen.step];
}

/* --- moving --- */

/* Updates the current step and the open question for the shown moment. A question left behind counts as skipped. */
static void settle(App *app)
{
    WalkScreen *screen = &app->walk.screen;
    walkthrough_read_to(app, now_of(app));
    screen->step = walk_steps_find(&screen->steps, now_of(app), screen->step);
    app->time = app->model.time;
    if (app->time > 0) screen->is_loading = false; /* the initial state is now complete */
    question_settle(app);
    if (app->ui.question_open && walk_screen_episode(screen)->kind != EPISODE_QUESTION) {
        bool was_paused = app->ui.paused;
        play_pass_over(app);
        app->ui.paused = was_paused;
    }
}

static void move_to(App *app, Moment moment)
{
    /* While the initial state (time 0) is still being loaded, ignore a seek to time 0: loading leads there anyway. */
    if (app->walk.screen.is_loading && moment.time == 0) moment = now_of(app);
    model_seek_moment(&app->model, moment.seq, moment.time);
    app->walk.held_ms = 0;
    app->walk.screen.is_slide = false;
    app->dirty = true;
    settle(app);
}

static void jump_to(App *app, uint32_t step, Moment moment)
{
    Walkthrough *walk = &app->walk;
    walk->screen.step = step;
    walk->screen.followed.count = walk->wanted = 0;
    walk->has_jumped = true;
    walk->target.is_set = false;
    move_to(app, moment);
}

static bool is_seeking(const Walkthrough *walk)
{
    return walk->wanted > 0 && walk->is_seeking;
}

uint32_t walkthrough_step(const App *app)
{
    return is_seeking(&app->walk) ? app->walk.wanted - 1 : app->walk.screen.step;
}

/* Does one frame's share of a long seek to record `seq`, and returns true once the rest of the seek is short. Seeks can
 * be long because the keyframes of a large cluster are millions of records apart. */
static bool approach(App *app, uint64_t seq)
{
    Model *model = &app->model;
    if (!app->source.options.reads_lazily) return true;
    uint64_t origin = model_seek_origin(model, seq);
    if (seq - origin <= WALK_SEEK_RECORDS) return true;
    model_seek_record(model, origin == model->state.seq ? origin + WALK_SEEK_RECORDS : origin);
    app->walk.screen.is_loading = model->time == 0;
    app->walk.screen.followed.count = 0;
    app->walk.has_jumped = true;
    settle(app);
    return false;
}

/* Shows `moment` of walkthrough step `step`. If it is many records away, the seek continues over the next frames. */
static void seek_moment(App *app, uint32_t step, Moment moment)
{
    Walkthrough *walk = &app->walk;
    if (walk->target.is_set || is_seeking(walk)) walk->screen.is_loading = false;
    if (walk->screen.is_loading || walk->pending.action || approach(app, moment.seq)) {
        jump_to(app, step, moment);
        return;
    }
    walk->wanted = 0;
    walk->target = (SeekTarget){true, step, moment};
}

static void seek_slide(App *app, uint32_t step)
{
    Walkthrough *walk = &app->walk;
    if (step >= walk->screen.steps.count) step = walk->screen.steps.count - 1;
    Moment shown = walk->screen.steps.items[step].shown;
    walk->wanted = step + 1;
    walk->is_seeking = !approach(app, shown.seq);
    if (walk->is_seeking) return;
    walk->screen.is_loading = false;
    jump_to(app, step, shown);
    walk->screen.is_slide = true;
}

void walkthrough_go_to(App *app, uint32_t step, bool is_final)
{
    Walkthrough *walk = &app->walk;
    uint32_t last = walk->screen.steps.count - 1;
    walk->wanted = step < UINT32_MAX ? step + 1 : step;
    walk->wants_final = is_final;
    walk->is_seeking = walk->target.is_set = false;
    app->ui.paused = app->dirty = true;
    if ((is_final || step >= last || walk->screen.is_loading) && walkthrough_has_work(app)) return;
    if (app->ui.is_served && step > last) {
        walkthrough_seek(app, SIM_TIME_MAX);
        app->ui.paused = false;
        return;
    }
    if (is_final && step > last) {
        text_clear(&app->live.screen.event);
        text_append(&app->live.screen.event, "There is no beat %u: this run has %u.", step + 1,
                    last + 1);
    }
    seek_slide(app, step);
}

void walkthrough_play_step(App *app, uint32_t step)
{
    const WalkStep *played = &app->walk.screen.steps.items[step];
    bool is_instant = played->end.time - played->begin.time < INSTANT && played->slot.count == 0;
    Moment begin = is_instant ? played->shown : played->begin;
    /* Skip the records at the step's start time. Except in the first step, do so only if they fit into one frame. */
    if (played->shown.time > begin.time && played->slot.count == 0) {
        uint64_t last = trace_last_at(app->source.trace, begin.time);
        if (step == 0 || last < begin.seq + RECORDS_A_FRAME) begin.seq = last;
    }
    uint32_t count;
    bool is_end =
        episodes_list(app->walk.screen.episodes, &count)[played->episode].kind == EPISODE_END;
    seek_moment(app, step, begin);
    app->ui.paused = is_end;
}

static Moment known_moment(const App *app, SimTime time)
{
    Moment read = app->walk.read;
    return time < read.time ? (Moment){trace_last_at(app->source.trace, time), time} : read;
}

void walkthrough_seek(App *app, SimTime time)
{
    jump_to(app, UINT32_MAX, known_moment(app, time));
}

void walkthrough_scrub(App *app, SimTime time)
{
    seek_moment(app, UINT32_MAX, known_moment(app, time));
}

void walkthrough_follow(App *app, uint16_t slot)
{
    Walkthrough *walk = &app->walk;
    const Episode *episode = walk_screen_episode(&walk->screen);
    const SlotMigration *migration =
        migrations_last(&app->index.facts->migrations, episode->end.seq);
    SlotWalk found;
    while (migration && !slot_walk_find(&app->index, migration, slot, &found))
        migration = migration->begin.seq > episode->record
                        ? migrations_last(&app->index.facts->migrations, migration->begin.seq - 1)
                        : NULL;
    if (!migration) {
        text_clear(&app->live.screen.event);
        text_append(&app->live.screen.event, "Slot %u has not begun to move.", slot);
        return;
    }
    walk->resume = now_of(app);
    jump_to(app, walk->screen.step, found.steps[0].at);
    walk->screen.followed = found;
    app->ui.paused = false;
}

void walkthrough_stop_following(App *app)
{
    if (app->walk.screen.followed.count == 0) return;
    jump_to(app, UINT32_MAX, app->walk.resume);
    app->ui.paused = true;
}

/* --- opening --- */

bool walkthrough_is_shown(const App *app)
{
    return app->walk.is_open && app->lesson.is_shown && !app->live.is_open;
}

bool walkthrough_open(App *app)
{
    Walkthrough *walk = &app->walk;
    if (lesson_is_available(app) || app->live.is_open) return false;
    walk->screen.lesson = &app->lesson.screen;
    walk->screen.live = &app->live.screen;
    walk->screen.ui = &app->ui;
    walk->is_open = app->lesson.is_shown = true;
    walk->wants_dashboard = false;
    app->live.screen.figure.subject = HOST_NONE;
    text_clear(&app->live.screen.event);
    lesson_bind_screen(app);
    walkthrough_begin_run(app);
    if (app->model.state.seq == 0 && !walk->screen.is_loading) model_seek(&app->model, 0);
    jump_to(app, app->model.time > 0 ? walk->screen.step : 0, now_of(app));
    if (app->model.time == 0 && walk->screen.step > 0) walkthrough_play_step(app, 0);
    return true;
}

/* Switches to the dashboard, once all events of the current virtual time are simulated and the trace is indexed. */
static void open_dashboard_if_ready(App *app)
{
    const Source *source = &app->source;
    bool has_work = app->walk.screen.is_loading || app->walk.pending.action ||
                    is_seeking(&app->walk) || app->walk.target.is_set ||
                    source_is_suspended(source) ||
                    trace_count(source->trace) > app->index.seq + SOURCE_FIRST_RECORDS;
    if (has_work && source->options.reads_lazily) return;
    app->walk.wants_dashboard = false;
    while (app->walk.pending.action) walkthrough_work(app, NULL);
    source_run_script(&app->source, 0); /* finishes the events of the current virtual time */
    app->lesson.is_shown = app->live.menu.is_open = false;
    app->index.limit = 0;
    if (app->walk.screen.is_loading) model_seek(&app->model, 0);
    app->ui.paused |= !app->ui.is_served;
    play_settle(app);
    app_message(app, "V returns to the walkthrough.");
}

void walkthrough_toggle_dashboard(App *app)
{
    if (!app->lesson.is_shown) {
        walkthrough_open(app);
        return;
    }
    app->walk.wants_dashboard = !app->walk.wants_dashboard;
    if (app->walk.wants_dashboard) open_dashboard_if_ready(app);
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

void walkthrough_frame(App *app)
{
    Walkthrough *walk = &app->walk;
    WalkScreen *screen = &walk->screen;
    const Source *source = &app->source;
    settle(app);
    screen->hidden_after = first_unanswered(app);
    screen->can_undo = source->by_hand.count > 0;
    screen->problem =
        source->status == SCRIPT_FAILED ? source->failure : source_limit_label(source);
    screen->status = walk->pending.action                      ? "replaying up to your change"
                     : walk->wants_dashboard                   ? "opening the dashboard"
                     : is_seeking(walk) || walk->target.is_set ? "seeking"
                     : walk->wanted == 0 && !walk->is_held_up  ? NULL
                     : source->script                          ? "simulating"
                                                               : "reading the trace";
    app->live.screen.is_still = app->lesson.is_still || walk->has_jumped;
    if (walk->has_jumped) app->live.screen.figure.change_ms = 0;
    walk->has_jumped = false;
    walk_screen_frame(&app->list, screen, app->ui.width, app->ui.height);
}

const char *walkthrough_caption(App *app)
{
    WalkScreen *screen = &app->walk.screen;
    if (lesson_is_available(app)) return NULL;
    walkthrough_read_to(app, now_of(app));
    episodes_caption_at(screen->episodes, &app->model.state, app->model.time, &screen->caption);
    if (screen->caption.effect.size > 0)
        text_append(&screen->caption.event, "\n%s", text_chars(&screen->caption.effect));
    return text_chars(&screen->caption.event);
}

/* --- playing --- */

static void play_next(App *app)
{
    const WalkScreen *screen = &app->walk.screen;
    bool had_slot = walk_screen_slot(screen) != NULL;
    if (screen->step + 1 == screen->steps.count) return;
    walkthrough_play_step(app, screen->step + 1);
    app->walk.has_jumped = had_slot || walk_screen_slot(screen);
}

/* Plays the migration of one slot. Its steps are microseconds apart, so each is held for SLOT_STEP_MS. */
static void play_slot(App *app, const SlotWalk *slot)
{
    uint32_t next = 0;
    if (app->walk.held_ms < SLOT_STEP_MS) return;
    while (next < slot->count && !moment_is_after(slot->steps[next].at, now_of(app))) next++;
    if (next < slot->count) move_to(app, slot->steps[next].at);
    else if (app->walk.screen.followed.count > 0) walkthrough_stop_following(app);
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

static void play(App *app, uint32_t wall_ms)
{
    Walkthrough *walk = &app->walk;
    const WalkStep *step = present_step(app);
    const SlotWalk *slot = walk_screen_slot(&walk->screen);
    SimSpan span = step->end.time - step->begin.time;
    bool is_last = walk->screen.step + 1 == walk->screen.steps.count;
    walk->held_ms += wall_ms;
    walk->screen.speed = 0;
    if (slot) {
        play_slot(app, slot);
    } else if (span < INSTANT) {
        if (is_last) app->ui.paused = walk->has_ended;
        else if (walk->held_ms >= STEP_MS_MIN) play_next(app);
    } else {
        double ms = (double)span / SIM_MS; /* the step's length; the last step may still grow */
        walk->screen.speed = is_last ? 1 : ms / fmin(fmax(ms, STEP_MS_MIN), STEP_MS_MAX);
        if (moment_is_after(step->end, now_of(app)))
            advance(app, (SimSpan)(walk->screen.speed * wall_ms * SIM_MS), step->end);
        else play_next(app);
    }
}

/* Is playback advancing? While real clients are served, only the replay of one slot's migration counts as playback. */
static bool is_playing(const App *app)
{
    const LessonScreen *lesson = &app->lesson.screen;
    if (app->ui.is_served) return app->walk.screen.followed.count > 0;
    return !app->ui.paused && !app->ui.question_open && !app->live.menu.is_open &&
           !lesson->is_blank && !lesson->shows_keys && !app->walk.is_dragging &&
           !app->walk.screen.is_loading && !app->walk.pending.action &&
           !app->walk.wants_dashboard && !app->walk.target.is_set;
}

static bool is_animated(const App *app)
{
    const LiveScreen *live = &app->live.screen;
    return live->figure.elapsed < live->figure.change_ms || live->event.size > 0;
}

bool walkthrough_is_busy(const App *app)
{
    return is_playing(app) || is_animated(app) || app->walk.wanted > 0 ||
           app->walk.wants_dashboard || app->walk.target.is_set || walkthrough_has_work(app);
}

void walkthrough_pass_time(App *app, uint32_t wall_ms, const Wall *wall)
{
    Walkthrough *walk = &app->walk;
    LiveScreen *live = &app->live.screen;
    if (!walkthrough_is_busy(app)) return;
    app->dirty = true;
    live->figure.elapsed += wall_ms;
    walk->event_ms = live->event.size > 0 ? walk->event_ms + wall_ms : 0;
    if (walk->event_ms > EVENT_MS) text_clear(&live->event);
    settle(app);
    /* Play and seek first, so that simulating ahead gets only the wall time that is left in this frame. */
    if (walk->wanted == 0 && wall_ms > 0 && is_playing(app)) play(app, wall_ms);
    walk->is_held_up = is_playing(app) && !app->ui.is_served && app->time >= walk->read.time &&
                       walkthrough_has_work(app);
    if (is_seeking(walk)) seek_slide(app, walk->wanted - 1);
    else if (walk->wanted > 0) walkthrough_go_to(app, walk->wanted - 1, walk->wants_final);
    else if (walk->target.is_set) seek_moment(app, walk->target.step, walk->target.moment);
    if (!is_seeking(walk) && !walk->target.is_set) walkthrough_work(app, wall);
    if (!walkthrough_is_shown(app)) return;
    settle(app);
    if (walk->wants_dashboard) open_dashboard_if_ready(app);
}
