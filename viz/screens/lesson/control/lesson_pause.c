/* lesson_pause.c -- swaps a lesson's run for a replay that stops at the frame on screen; see lesson_pause.h. */
#include "viz/app/app.h"

#include "sim/trace/record.h"
#include "viz/app/actions.h"
#include "viz/app/live_run.h"
#include "viz/screens/run/control/terminal.h"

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

void lesson_pause_hosts(App *app, uint64_t *hosts)
{
    LiveFigure *figure = &app->run.screen.figure;
    if (run_is_shown(app) && !app->run.screen.shows_data) {
        memset(hosts, 0, BITSET_WORDS_HOSTS * sizeof(*hosts));
        for (uint32_t host = 0; host < app->model.hosts.count; host++) bitset_add(hosts, host);
        return;
    }
    if (!run_is_shown(app)) live_figure_begin(figure, &app->model, beat_to_continue(app)->figure);
    FigureInput input = live_figure_input(figure, &app->lesson.screen.source, FIGURE_AREA);
    memcpy(hosts, input.actors, sizeof(input.actors));
}

bool lesson_can_pause(const App *app)
{
    const LessonScreen *lesson = &app->lesson.screen;
    return !app->lab && lesson->beats.count > 0 && !lesson_screen_has_turn(lesson);
}

/* Advances the replay a little, and returns false when it is ready or has failed. */
static bool prepare(App *app)
{
    LessonPause *player = &app->pause;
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
    uint64_t last = model->time > 0 ? trace_count(app->pause.replay.trace) : 0;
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
static void pause_lesson(App *app)
{
    LessonPause *player = &app->pause;
    LessonScreen *lesson = &app->lesson.screen;
    LiveFigure *figure = &app->run.screen.figure;
    uint64_t hosts[BITSET_WORDS_HOSTS];
    ScriptPause pause = {true, last_record(app), app->model.time};
    lesson_pause_hosts(app, hosts); /* only for its side effect: it sets up the live figure */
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
    app->run.run_until = 0;
    run_continue(app);
    app->run.has_jumped = false;
}

bool lesson_pause_opens_terminal(const App *app)
{
    uint32_t action = app->pause.pending.action;
    return action == RUN_TOGGLE_TERMINAL || action == RUN_CONNECT || action == RUN_TERMINAL;
}

void lesson_pause_work(App *app)
{
    LessonPause *player = &app->pause;
    Hit action = player->pending;
    bool opens_terminal = lesson_pause_opens_terminal(app);
    if (prepare(app) || !action.action) return;
    app->dirty = true;
    player->pending.action = 0;
    if (player->problem.text[0]) {
        app->menu.note = "This trace cannot be replayed.";
        if (action.action == LESSON_PLAY) lesson_open_run(app);
        return;
    }
    pause_lesson(app);
    if (opens_terminal) app_terminal_open(app);
    if (action.action == RUN_TERMINAL) app_terminal_flush(app);
    else if (action.action != LESSON_PLAY && action.action != RUN_TOGGLE_TERMINAL)
        run_perform(app, action);
    /* After a fault, the diagnosis says what it has caused. */
    if (!opens_terminal && app->source.by_hand.count > 0) run_show_panel(app, DOCK_WHY);
}

void lesson_pause_for(App *app, Hit action)
{
    if (!lesson_can_pause(app)) return;
    app->pause.pending = action;
    app->menu.note = "Pausing the lesson.";
    app->dirty = true;
    lesson_pause_work(app);
}

bool lesson_pause_is_near(const App *app)
{
    return menu_is_open(app) || app->pause.pending.action != 0;
}

bool lesson_pause_has_work(const App *app)
{
    const Source *replay = &app->pause.replay;
    bool is_prepared = replay->script && source_end(replay) + 1 >= app->model.time;
    return app->pause.pending.action != 0 || (!is_prepared && !app->pause.problem.text[0]);
}

void lesson_pause_end(App *app)
{
    LessonPause *player = &app->pause;
    player->pending.action = app->run.pending.action = 0;
    app->run.screen.is_frozen = false;
    run_forget_replaced(app);
    if (!player->lesson) return;
    live_replace_run(app, &player->lesson->source, &player->lesson->model, &player->lesson->index);
    app->lesson.is_stale = app->lesson.screen.is_planned = false;
    mem_free(NULL, player->lesson, sizeof(*player->lesson));
    player->lesson = NULL;
}
