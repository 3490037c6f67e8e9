/* live.c -- This file runs the screen on which the user injects faults, in free play or a paused lesson (live.h). */
#include "viz/app/app.h"

#include "lua/classroom/work/work.h"
#include "sim/trace/record.h"
#include "viz/app/actions.h"
#include "viz/app/lab.h"
#include "viz/app/learner.h"
#include "viz/app/live_events.h"
#include "viz/app/live_run.h"
#include "viz/app/terminal.h"

#include <string.h>

struct LessonRun {
    Source source;
    Model model;
    RunIndex index;
};

/* Returns the beat from which free play continues a lesson. On the final summary, that is the last beat before the
 * exercises, because those may draw clusters of their own. */
static const Beat *beat_to_continue(const App *app)
{
    const LessonScreen *lesson = &app->lesson.screen;
    if (lesson->beat < lesson->beats.count) return &lesson->beats.items[lesson->beat];
    const Beat *beat = &lesson->beats.items[lesson->beats.count - 1];
    Turn turn = {0};
    for (; beat > lesson->beats.items && beat->kind == BEAT_TURN; beat--) {
        turn_read(&turn, app->source.trace, beat->begin.seq);
        if (turn.kind != TURN_EXERCISE && turn.kind != TURN_CARDS) break;
    }
    turn_deinit(&turn);
    return beat;
}

void live_hosts(App *app, uint64_t *hosts)
{
    const LessonScreen *lesson = &app->lesson.screen;
    LiveFigure *figure = &app->live.screen.figure;
    if (walkthrough_is_shown(app)) {
        memset(hosts, 0, BITSET_WORDS_HOSTS * sizeof(*hosts));
        for (uint32_t host = 0; host < app->model.hosts.count; host++) bitset_add(hosts, host);
        return;
    }
    if (!app->live.is_open) live_figure_begin(figure, &app->model, beat_to_continue(app)->figure);
    live_figure_hosts(&app->live.screen, &lesson->source, hosts);
}

/* --- opening and closing --- */

static void open_screen(App *app, bool is_free)
{
    LivePlayer *player = &app->live;
    LiveScreen *screen = &player->screen;
    player->is_open = app->ended = true;
    app->index.limit = 0;
    player->last_action = 0;
    player->change_count = 0;
    script_warnings(app->source.script, &player->warning_count);
    text_clear(&screen->event);
    screen->has_lesson = player->lesson || app->lab;
    screen->figure.revealed_since = 0;
    screen->has_walkthrough = app->walk.is_open;
    screen->is_free = is_free;
    screen->has_card = !is_free;
    screen->is_stopped = screen->has_repairs = false;
    live_show_present(app);
}

void live_open_present(App *app)
{
    LiveFigure *figure = &app->live.screen.figure;
    lesson_bind_screen(app);
    open_screen(app, true);
    Records figures = records_between(&app->index.records, TRACE_FIGURE, 0, UINT64_MAX);
    live_figure_begin(figure, &app->model, figures.count > 0 ? figures.seqs[figures.count - 1] : 0);
    if (app->walk.is_open) text_append(&figure->rows, "show\tservice\n");
    live_diagnose(app);
}

bool live_is_free_play(const char *scenario)
{
    Slice name = slice_of(scenario);
    return slice_equal(name, work_scenario_name(FREE_PLAY_FILE)) ||
           slice_equal(name, work_scenario_name(EMPTY_NODES_FILE));
}

/* Replays the user's saved actions at once, because the dashboard cannot show progress. It then shows the time `chosen`
 * or, if that is 0, the end of those actions, because a new action at an earlier time would discard them. */
static void restore_in_dashboard(App *app, SimTime chosen)
{
    bool has_actions = learner_is_replaying(app);
    while (learner_is_replaying(app)) learner_replay(app);
    source_run(&app->source, chosen);
    play_jump(app, has_actions && chosen == 0 ? source_end(&app->source) : chosen);
    const char *notice = app->lesson.screen.work->notice;
    if (notice) app_message(app, "%s", notice);
    else if (has_actions) app_message(app, "The earlier actions are restored.");
}

bool live_open_free_play(App *app, bool is_shown)
{
    Source *source = &app->source;
    const char *file = text_file_name(source->name);
    bool is_empty = strcmp(file, EMPTY_NODES_FILE) == 0;
    if (!source->script || app->ui.is_served || lesson_is_available(app) ||
        (!is_empty && strcmp(file, FREE_PLAY_FILE) != 0))
        return false;
    SimTime shown = app->time;
    SimTime end = source_reach(source, SIM_TIME_MAX);
    if (source->status != SCRIPT_FINISHED) return false;
    /* Free play starts on a whole second. */
    source_run(source, (end + SIM_SEC - 1) / SIM_SEC * SIM_SEC);
    learner_resume(app);
    live_open_present(app);
    app->lesson.is_shown = is_shown;
    app_terminal_open(app);
    app_terminal_focus(app, is_shown);
    if (!is_shown) restore_in_dashboard(app, shown);
    return true;
}

bool live_can_pause(const App *app)
{
    const LessonScreen *lesson = &app->lesson.screen;
    if (app->lab) return false;
    return app->walk.is_open || (lesson->beats.count > 0 && !lesson_screen_has_turn(lesson));
}

bool live_prepare(App *app)
{
    LivePlayer *player = &app->live;
    Source *replay = &player->replay;
    SimTime time = app->model.time;
    if (player->problem.text[0]) return false;
    if (replay->has_begun && source_end(replay) >= time) source_close(replay);
    if (!replay->script && !source_copy(replay, &app->source, 0, &player->problem)) {
        source_close(replay);
        return false;
    }
    if (time > 0) live_run_towards(replay, time - 1);
    return source_end(replay) + 1 < time;
}

/* Pausing a lesson replays it. Returns the seq that the last record on screen will have in that replay, which differs
 * for a lesson from a trace file: its replay lacks the records of operations such as a resharding. */
static uint64_t last_record(const App *app)
{
    const Model *model = &app->model;
    if (!app->source.file) return model->state.seq;
    uint64_t last = model->time > 0 ? trace_count(app->live.replay.trace) : 0;
    for (uint64_t seq = model->state.seq; seq > 0; seq--) {
        TraceRecord record;
        trace_get(model->trace, seq, &record);
        if (record.time < model->time) break;
        last += (record.type < TRACE_OPERATION_BEGUN || record.type > TRACE_OPERATION_ENDED) &&
                record.type != TRACE_OPERATION_STEPS && record.type != TRACE_OPERATION_STEP;
    }
    return last;
}

/* Pauses a lesson for the user to experiment: swaps its run for a replay that has stopped at the frame on screen. */
static void pause_lesson(App *app, bool is_free)
{
    LivePlayer *player = &app->live;
    LessonScreen *lesson = &app->lesson.screen;
    LiveFigure *figure = &player->screen.figure;
    uint64_t hosts[BITSET_WORDS_HOSTS];
    ScriptPause pause = {true, last_record(app), app->model.time};
    live_hosts(app, hosts); /* only for its side effect: it sets up the live figure */
    if (lesson->beat < lesson->beats.count) { /* animate from the beat's last picture */
        Diagram spare = figure->still;
        figure->still = lesson->motion.to;
        lesson->motion.to = spare;
        lesson->is_planned = false;
    } else {
        array_clear(&figure->still.objects);
    }
    source_pause(&player->replay, pause);
    player->lesson = mem_alloc(NULL, sizeof(*player->lesson));
    *player->lesson = (LessonRun){app->source, app->model, app->index};
    app->source = player->replay;
    player->replay = (Source){0};
    app->index = (RunIndex){0};
    model_init(&app->model, app->source.trace);
    hand_take_run(app, pause.time);
    open_screen(app, is_free);
    live_diagnose(app);
}

bool live_action_opens_terminal(LiveAction action)
{
    return action == LIVE_TOGGLE_TERMINAL || action == LIVE_CONNECT || action == LIVE_TERMINAL;
}

static void carry_out(App *app, LiveCommand command)
{
    if (live_action_opens_terminal(command.action)) live_open_terminal(app);
    else live_act(app, command);
    if (command.action == LIVE_CONNECT) live_connect(app, command.host);
    if (command.action == LIVE_TERMINAL) app_terminal_flush(app);
}

static void run_pending(App *app)
{
    LivePlayer *player = &app->live;
    LiveCommand command = player->pending;
    if (live_prepare(app)) return;
    app->dirty = true;
    player->pending.action = 0;
    if (player->problem.text[0]) {
        player->menu.note = "This trace cannot be replayed.";
        if (command.action == LIVE_OPEN) lesson_toggle_dashboard(app);
        return;
    }
    player->menu.is_open = false;
    pause_lesson(app, command.action == LIVE_OPEN || live_action_opens_terminal(command.action));
    if (command.action != LIVE_OPEN) carry_out(app, command);
}

void live_command(App *app, LiveCommand command)
{
    if (lab_is_preparing(app) || learner_is_replaying(app)) return;
    if (app->live.is_open || (app->walk.is_open && command.action == LIVE_CONNECT)) {
        app->live.menu.is_open = false;
        carry_out(app, command);
    } else if (app->lab) {
        live_open_present(app);
    } else if (app->walk.is_open) {
        walkthrough_command(app, command);
    } else if (live_can_pause(app)) {
        app->live.pending = command;
        app->live.menu.note = "Pausing the lesson.";
        app->dirty = true;
        run_pending(app);
    }
}

void live_return(App *app)
{
    LivePlayer *player = &app->live;
    player->menu.is_open = player->menu.has_hovered = false;
    player->pending.action = 0;
    if (player->is_open && app->walk.is_open) {
        player->is_open = false;
        walkthrough_open(app);
        walkthrough_go_to(app, UINT32_MAX, false);
    }
    if (app->lab && !lab_is_shown(app)) player->is_open = false;
    if (!player->lesson) return;
    app_terminal_close(app);
    live_replace_run(app, &player->lesson->source, &player->lesson->model, &player->lesson->index);
    app->lesson.is_stale = app->lesson.screen.is_planned = player->is_open = false;
    mem_free(NULL, player->lesson, sizeof(*player->lesson));
    player->lesson = NULL;
}

void live_close(App *app)
{
    app->walk.is_open = false;
    live_return(app);
    lab_close(app);
    source_close(&app->live.replay);
    live_screen_deinit(&app->live.screen);
    diagram_deinit(&app->live.menu.page);
}

/* Tells the user that the run was changed, and resets the live screen's state that refers to the old run. */
static void report_change(App *app, const char *sentence)
{
    LivePlayer *player = &app->live;
    LiveFigure *figure = &player->screen.figure;
    if (figure->since > app->model.state.seq) figure->since = app->model.state.seq;
    player->last_action = 0;
    player->findings = 0;
    text_clear(&player->screen.event);
    text_append(&player->screen.event, "%s", sentence);
    script_warnings(app->source.script, &player->warning_count);
}

bool live_undo(App *app)
{
    uint32_t count = app->source.by_hand.count;
    hand_undo(app);
    if (app->source.by_hand.count == count) return false;
    live_show_present(app);
    report_change(app, "You undid your last action.");
    live_diagnose(app);
    return true;
}

/* Switches between the live screen and the dashboard. On return, the live screen shows the latest moment of the run. */
void live_toggle_dashboard(App *app)
{
    LivePlayer *player = &app->live;
    player->menu.is_open = false;
    if (app->lesson.is_shown && (lab_conceals(app) || learner_is_replaying(app))) return;
    app->lesson.is_shown = !app->lesson.is_shown;
    if (!app->lesson.is_shown) {
        player->change_count = app->source.by_hand.count;
        app->lesson.is_stale = false;
        app->ui.paused = true;
        play_settle(app);
        app_message(app, "V returns to %s.",
                    lab_is_shown(app)        ? "the lab"
                    : player->screen.is_free ? "free play"
                                             : "the card");
        return;
    }
    live_show_present(app);
    if (app->lab) lab_read_again(app);
    if (app->lesson.is_stale || player->change_count != app->source.by_hand.count)
        report_change(app, "You changed the run in the dashboard.");
    live_diagnose(app);
}

/* --- frames --- */

const Diagram *live_still(const App *app)
{
    return app->live.is_open || app->walk.is_open ? &app->live.screen.figure.still
                                                  : lesson_screen_still(&app->lesson.screen);
}

bool live_frame(App *app)
{
    LivePlayer *player = &app->live;
    app->lesson.screen.is_preparing =
        player->pending.action == LIVE_OPEN || live_action_opens_terminal(player->pending.action);
    if (!player->is_open || app->lesson.screen.is_blank) return false;
    player->screen.is_still = app->lesson.is_still;
    if (lab_is_shown(app)) lab_bind_screen(app);
    live_screen_frame(&app->list, &player->screen, &app->lesson.screen, app->ui.width,
                      app->ui.height);
    return true;
}

void live_add_menu(App *app)
{
    LivePlayer *player = &app->live;
    LessonScreen *lesson = &app->lesson.screen;
    bool has_figure = player->is_open || app->walk.is_open ||
                      (live_can_pause(app) && lesson->beat < lesson->beats.count);
    if (!has_figure || lesson->is_blank || lesson->shows_keys) return;
    if (player->menu.is_open)
        node_menu_fill(&player->menu, &app->model, player->is_open || app->walk.is_open);
    if (lesson_screen_is_bare(lesson)) return;
    node_menu_frame(&app->list, &player->menu, lesson, live_still(app),
                    walkthrough_is_shown(app) ? app->walk.screen.grid : LESSON_GRID,
                    (Rect){0, 0, app->ui.width, app->ui.height});
}

/* --- time --- */

static bool is_changing(const LiveScreen *screen)
{
    return screen->figure.elapsed < screen->figure.change_ms;
}

static void run_for(App *app, uint32_t wall_ms)
{
    uint64_t shown = app->model.state.seq;
    live_run_for(app, wall_ms, 0);
    live_report_events(app, shown);
    live_report_warnings(app);
}

static void replay_stored_work(App *app)
{
    bool continues = learner_replay(app);
    live_show_present(app);
    report_change(app, continues ? "Restoring the earlier actions: "
                                 : "The earlier actions are restored.");
    if (continues) {
        text_append(&app->live.screen.event, "%u%%.", learner_replayed_percent(app));
        return;
    }
    live_diagnose(app);
    app_terminal_flush(app);
}

bool live_is_active(const App *app)
{
    return app->live.is_open || app->live.menu.is_open || app->live.pending.action != 0;
}

void live_pass_time(App *app, uint32_t wall_ms)
{
    LivePlayer *player = &app->live;
    LiveScreen *screen = &player->screen;
    if (!player->is_open) {
        /* The user is about to act on a node, so replay the lesson up to the shown frame, where the action applies. */
        if (player->pending.action) run_pending(app);
        else live_prepare(app);
        return;
    }
    if (wall_ms == 0 || !live_is_busy(app)) return;
    app->dirty = true;
    if (is_changing(screen)) screen->figure.elapsed += wall_ms;
    if (lab_is_shown(app)) {
        lab_pass_time(app, wall_ms);
        return;
    }
    if (learner_is_replaying(app)) replay_stored_work(app);
    else if (!screen->is_stopped) run_for(app, wall_ms);
    live_update_diagnosis(app, wall_ms, is_changing(screen));
}

bool live_is_busy(App *app)
{
    const LivePlayer *player = &app->live;
    const LessonScreen *lesson = &app->lesson.screen;
    bool runs = lab_is_shown(app) ? lab_is_busy(app)
                                  : !player->screen.is_stopped || learner_is_replaying(app);
    if (player->is_open)
        return !lesson->is_blank && !lesson->shows_keys &&
               (runs || is_changing(&player->screen) || live_needs_repairs(&player->screen));
    const Source *replay = &player->replay;
    bool is_prepared = replay->script && source_end(replay) + 1 >= app->model.time;
    return player->pending.action != 0 || (!is_prepared && !player->problem.text[0]);
}
