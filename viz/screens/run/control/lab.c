/* lab.c -- advances a lab to a goal, and runs its clock; see lab.h. */
#include "viz/screens/run/control/lab.h"

#include "lua/host/lab.h"
#include "viz/app/actions.h"
#include "viz/app/learner.h"
#include "viz/app/live_run.h"
#include "viz/screens/run/control/terminal_state.h"
#include "viz/terminal/terminal.h"

/* A lab's virtual time pauses IDLE_SPAN after the last activity, or UNATTENDED_SPAN after the learner's last input. */
#define IDLE_SPAN         ((SimSpan)30 * SIM_SEC)
#define UNATTENDED_SPAN   ((SimSpan)600 * SIM_SEC)
#define PREPARING_STEP    ((SimSpan)100 * SIM_MS)
#define PREPARING_STEPS   200u /* steps per frame to a goal, unless they add PREPARING_RECORDS */
#define PREPARING_RECORDS 8000u

bool lab_is_available(const App *app)
{
    return app->source.script && !app->ui.is_served && script_is_lab(app->source.script);
}

bool lab_is_shown(const App *app)
{
    return app->run.screen.lab != NULL;
}

bool lab_is_preparing(const App *app)
{
    return lab_is_shown(app) && app->lab->screen.is_preparing;
}

bool lab_conceals(const App *app)
{
    bool has_goal = lab_is_shown(app) || app->lesson.screen.work->is_early;
    return lab_is_preparing(app) || (has_goal && lab_state_is_concealed(&app->lab->screen.state));
}

static SimTime last_action_at(const Source *source)
{
    return source->by_hand.count > 0 ? source->by_hand.items[source->by_hand.count - 1].time : 0;
}

/* --- reading --- */

static void read_records(App *app)
{
    LabPlayer *lab = app->lab;
    LabState *state = &lab->screen.state;
    LessonScreen *lesson = &app->lesson.screen;
    uint64_t task = state->task, verdict = state->verdict;
    run_index_update(&app->index, app->source.trace);
    lab_state_update(state, &app->index.records);
    if (state->phase == LAB_MET && state->verdict != verdict) learner_add_goal(app);
    if (state->task != task) {
        lab->screen.hint = 0;
        lab->active_at = source_end(&app->source);
    }
    /* Give each goal a dummy beat, because a lab reuses the final summary of lessons, which is drawn from beats. */
    Moment now = {trace_count(app->source.trace), source_end(&app->source)};
    array_clear(&lesson->beats);
    for (uint32_t i = 0; i < state->goal_count; i++)
        array_push(NULL, &lesson->beats, ((Beat){.begin = now, .end = now, .messages = now.seq}));
    lesson->beat = lab->wanted < state->goal_count ? lab->wanted : state->goal_count;
}

static void read_new_run(App *app)
{
    app->lab->screen.state = (LabState){0};
    app->lab->answered = 0;
    app->lesson.is_stale = false;
    read_records(app);
}

static bool has_ended(const App *app)
{
    return app->lab->screen.state.phase == LAB_ENDED || app->source.status != SCRIPT_RUNNING ||
           app->lab->problem.text[0];
}

/* --- the way to a goal --- */

static void aim_standby(App *app, uint32_t goal)
{
    LabPlayer *lab = app->lab;
    lab_standby_aim(&lab->standby, &app->source,
                    goal > 0 ? lab->screen.state.met_at[goal - 1] : SIM_TIME_NEVER);
}

static void show_end_card(App *app)
{
    LabPlayer *lab = app->lab;
    LessonScreen *lesson = &app->lesson.screen;
    learner_update(app); /* save now: later actions are not part of the lab */
    live_show_present(app);
    lab->wanted = lesson->beat = lesson->beats.count;
    lesson->failure = app->source.status == SCRIPT_FAILED ? app->source.failure.text
                      : lab->problem.text[0]              ? lab->problem.text
                                                          : NULL;
    lab->screen.is_preparing = app->ui.has_panel = false;
    app_show(app, &lesson_screen_kind);
    text_clear(&app->terminal->pending);
}

static void show_goal(App *app)
{
    app->lab->screen.pace = PACE_REAL;
    app->lab->screen.is_preparing = false;
    run_continue(app);
    aim_standby(app, app->lab->wanted);
    if (!app->lab->is_resumed)
        app_terminal_show_from(app, terminal_status(app_terminal_model(app)).row_count);
    app->lab->is_resumed = false;
    app_terminal_flush(app);
}

/* Runs a Lua line for the learner, at most once for the trace record `record`. Unlike hand_do, it leaves the model. */
static void answer(App *app, uint64_t record, const char *line)
{
    LabPlayer *lab = app->lab;
    if (lab->answered == record) return;
    lab->answered = record;
    if (source_do(&app->source, line, &lab->problem)) hand_log(app, source_end(&app->source), line);
}

/* Fast-forwards the lab by 100 ms towards the requested goal, solving earlier goals automatically. */
static void advance(App *app)
{
    LabPlayer *lab = app->lab;
    const LabState *state = &lab->screen.state;
    Source *source = &app->source;
    if (state->phase == LAB_WORKING) answer(app, state->start, LAB_SOLVE);
    if (state->phase == LAB_MET) answer(app, state->verdict, LAB_CONTINUE);
    live_run_towards(source, source_end(source) + PREPARING_STEP);
    read_records(app);
    model_prepare(&app->model, PREPARING_RECORDS);
    if (state->phase == LAB_FAILED && lab->answered == state->start)
        error_set(&lab->problem,
                  "%s: goal %u fails with its own solution; check it with `slotscope run`",
                  source->name, state->goal + 1);
    else if (source_end(source) > last_action_at(source) + runner_limit_time(RUN_LIMIT_LESSON))
        runner_describe_limit(source_end(source), "the lab has not reached its next goal",
                              &lab->problem);
}

static void rewind_run(App *app)
{
    LabPlayer *lab = app->lab;
    if (!lab_standby_is_ready(&lab->standby)) {
        lab->is_rewinding = lab_standby_work(&lab->standby, &app->source, &lab->problem);
        return;
    }
    lab_standby_take(&lab->standby, app);
    lab->is_rewinding = false;
    read_new_run(app);
}

static uint32_t reached_goal(const LabState *state)
{
    return state->goal + (state->phase == LAB_PREPARING && state->start > 0);
}

static bool is_unmet(const LabState *state)
{
    return state->phase == LAB_WORKING || state->phase == LAB_FAILED;
}

static void replay_stored_work(App *app)
{
    LabPlayer *lab = app->lab;
    const LabState *state = &lab->screen.state;
    bool continues = learner_replay(app);
    lab->screen.restored_percent = continues ? learner_replayed_percent(app) : 0;
    if (!continues && lab->wanted < reached_goal(state)) lab->wanted = reached_goal(state);
    read_records(app);
    model_prepare(&app->model, PREPARING_RECORDS);
    if (continues) return;
    if (state->phase == LAB_MET) learner_add_goal(app);
    lab->is_rewinding = lab->wanted > state->goal && is_unmet(state);
    lab->is_resumed = true;
    aim_standby(app, state->goal);
}

static void prepare(App *app)
{
    LabPlayer *lab = app->lab;
    const LabState *state = &lab->screen.state;
    app->dirty = true;
    if (learner_is_replaying(app)) {
        replay_stored_work(app);
        return;
    }
    if (lab->is_rewinding) rewind_run(app);
    if (lab->is_rewinding) return;
    uint64_t limit = trace_count(app->source.trace) + PREPARING_RECORDS;
    for (uint32_t i = 0;
         i < PREPARING_STEPS && lab->screen.is_preparing && trace_count(app->source.trace) < limit;
         i++) {
        if (has_ended(app)) show_end_card(app);
        else if (state->phase != LAB_PREPARING && state->goal >= lab->wanted) show_goal(app);
        else advance(app);
    }
}

static void begin_preparing(App *app, uint32_t goal, bool rewinds)
{
    LabPlayer *lab = app->lab;
    uint32_t reached = lab->screen.state.goal;
    lab->wanted = goal;
    lab->screen.is_preparing = true;
    app_show(app, &lab_screen_kind);
    app_select(app, HOST_NONE);
    app->ui.lens = LENS_TRUTH;
    app_terminal_open(app);
    if (rewinds) {
        lab->is_rewinding = true;
        lab->problem = (Error){{0}};
        app->lesson.screen.failure = NULL;
        aim_standby(app, goal < reached ? goal : reached);
    }
    read_records(app);
    /* Simulate at least until the script has declared its number of goals, which the callers need. */
    do prepare(app);
    while (lab->screen.is_preparing && lab->screen.state.goal_count == 0);
}

/* The learner's attempts can break a goal's solution, so a skipped goal is restarted before it is solved for them. */
void lab_go_to(App *app, uint32_t goal)
{
    LabPlayer *lab = app->lab;
    const LabState *state = &lab->screen.state;
    learner_act(app, CARD_CLOSE);
    if (learner_is_replaying(app)) lab->wanted = goal;
    if (goal == lab->wanted && lab_is_shown(app)) return;
    begin_preparing(app, goal,
                    has_ended(app) ? goal < state->goal_count
                                   : state->start > 0 && (goal <= state->goal || is_unmet(state)));
}

void lab_restart_goal(App *app)
{
    begin_preparing(app, app->lab->wanted, true);
}

void lab_suspend(App *app, bool is_suspended)
{
    LessonScreen *lesson = &app->lesson.screen;
    app_show(app, is_suspended ? &lesson_screen_kind : &lab_screen_kind);
    lesson->beat = is_suspended ? lesson->beats.count : app->lab->wanted;
    app_terminal_focus(app, !is_suspended);
}

void lab_finish_preparing(App *app)
{
    while (lab_is_preparing(app)) prepare(app);
}

void lab_solve(App *app)
{
    lab_finish_preparing(app);
    const LabState *state = &app->lab->screen.state;
    /* The terminal row at which the output of the goal's last task begins; the terminal scrolls there. */
    uint32_t first_row = 0;
    for (uint64_t task = 0; !has_ended(app) && state->phase == LAB_WORKING; advance(app)) {
        if (state->task == task) continue;
        task = state->task;
        live_show_present(app);
        first_row = terminal_status(app_terminal_model(app)).row_count;
    }
    if (has_ended(app)) show_end_card(app);
    else live_show_present(app);
    app_terminal_show_from(app, first_row);
}

/* --- opening and closing --- */

bool lab_open(App *app)
{
    LessonScreen *lesson = &app->lesson.screen;
    Error err = {{0}};
    if (!app->lab) {
        app->source.options.has_learner = true;
        if (!source_again(&app->source, 0, 0, &err)) return false;
        app->index.limit = 0;
        hand_take_run(app, 0);
        app->lab = mem_alloc(NULL, sizeof(*app->lab));
        *app->lab = (LabPlayer){.screen.lesson = &app->lesson.screen};
        learner_resume(app);
    }
    if (app->lesson.is_stale) {
        lab_standby_close(&app->lab->standby);
        read_new_run(app);
    }
    lesson_bind_screen(app);
    lesson->is_lab = lesson->is_complete = true;
    return true;
}

void lab_close(App *app)
{
    if (!app->lab) return;
    lab_standby_close(&app->lab->standby);
    mem_free(NULL, app->lab, sizeof(*app->lab));
    app->lab = NULL;
    app->run.screen.lab = NULL;
}

/* --- time and frames --- */

static bool is_idle(const App *app)
{
    SimTime now = source_end(&app->source), acted_at = last_action_at(&app->source);
    return now >= acted_at + UNATTENDED_SPAN ||
           (now >= acted_at + IDLE_SPAN && now >= app->lab->active_at + IDLE_SPAN);
}

bool lab_is_busy(const App *app)
{
    return lab_is_preparing(app) || !is_idle(app) || !lab_standby_is_ready(&app->lab->standby);
}

void lab_pass_time(App *app, uint32_t wall_ms)
{
    LabPlayer *lab = app->lab;
    SimTime waits_until = lab->screen.state.waits_until;
    if (lab->screen.is_preparing) {
        prepare(app);
        return;
    }
    bool is_active = !is_idle(app) && (terminal_status(app_terminal_model(app)).is_running ||
                                       waits_until > source_end(&app->source));
    if (!is_idle(app)) lab->screen.pace = live_run_for(app, wall_ms, waits_until, NULL);
    read_records(app);
    if (is_active) lab->active_at = source_end(&app->source);
    else if (!lab_standby_is_ready(&lab->standby))
        (void)lab_standby_work(&lab->standby, &app->source,
                               &lab->problem); /* the lab shows the problem */
    if (is_idle(app)) lab->screen.pace = PACE_RESTING;
    if (has_ended(app)) show_end_card(app);
}

void lab_bind_screen(App *app)
{
    LabScreen *screen = &app->lab->screen;
    if (screen->is_preparing) return;
    read_records(app);
    if (lab_conceals(app) && app->ui.dock != DOCK_CONSOLE) app_terminal_open(app);
    screen->has_line = app_terminal_pointed_row(app) != APP_TERMINAL_NO_ROW;
    app->run.screen.figure.revealed_since =
        lab_state_is_concealed(&screen->state) && screen->state.phase != LAB_FAILED
            ? screen->state.start
            : 0;
}
