/* play.c -- how time passes: playing, stepping, jumping, the director, and the pause at a question
 * and at a sentence that is still being read. */
#include "sim/trace/record.h"
#include "viz/app/actions.h"
#include "viz/app/app.h"
#include "viz/scene/procedure.h"

#include <string.h>

#define ANSWER_WALL_MS 2500                  /* and the answer to a question */
#define FRAME_MS_MAX   100                   /* a machine that was busy does not jump ahead */
#define STRIDE_MIN     ((SimSpan)5 * SIM_MS) /* of virtual time, between two looks at the wall */
#define STRIDE_MAX     ((SimSpan)60 * SIM_SEC)
#define SLICES         16                      /* of a stride, in which a run is carried on */
#define SLICE_WORK     ((SimSpan)200 * SIM_MS) /* the most virtual time of one, times the hosts */
#define SLICE_FIRST    ((SimSpan)50)           /* ns, with MANY_HOSTS */
#define SIMULATE_MS    10  /* of wall time in a turn, after which the simulator stops */
#define MANY_HOSTS     500 /* with more, a record costs twice as much */
#define REPORT_COST    5   /* and one with failure reports as much as so many others */
#define AHEAD_MAX      ((SimSpan)600 * SIM_SEC) /* how far the next step is looked for */
#define AHEAD_STRIDE   ((SimSpan)100 * SIM_MS)

static const int64_t speeds[] = {1,    2,    5,    10,    20,    50,    100,    200,    500,
                                 1000, 2000, 5000, 10000, 20000, 50000, 100000, 1000000};

void play_speed(App *app, int direction)
{
    if (app->ui.is_served) {
        app_message(app, "The speed is fixed while real clients are served.");
        return;
    }
    int count = (int)ARRAY_LENGTH(speeds), at = 0;
    while (at + 1 < count && speeds[at] < app->speed_permille) at++;
    at += direction;
    if (at < 0) at = 0;
    if (at >= count) at = count - 1;
    app->speed_permille = app->ui.speed_permille = speeds[at];
    app->slow_pace = 0;
}

/* --- where we are --- */

#define WINDOW (12 * SIM_SEC)

#define WINDOW_MOST (900 * SIM_SEC)

/* An operation in steps is seen whole, as far as its end can be guessed; of a very long one the last
 * minutes and the next ones. Until somebody turns the wheel. */
static bool show_procedure(App *app)
{
    UiState *ui = &app->ui;
    const ProcedureModel *procedure = procedure_now(&app->model);
    bool is_new = procedure && procedure->seq != app->window_of;
    bool is_ours = ui->view_from == app->window_from && ui->view_to == app->window_to;
    if (!procedure || !(is_new || is_ours)) return false;
    SimSpan shown = app->window_to - app->window_from, span = WINDOW;
    bool is_inside = app->time >= app->window_from && app->time < app->window_to - shown / 20;
    bool is_whole = app->time + procedure->left < app->window_to || shown >= WINDOW_MOST;
    if (!is_new && is_inside && is_whole) return true; /* a guess that changes must not shake it */
    SimSpan passed = app->time - procedure->begun, wanted = passed * 5 / 4;
    if (procedure->is_left_known && passed + procedure->left * 21 / 20 > wanted)
        wanted = passed + procedure->left * 21 / 20;
    while (span < wanted && span < WINDOW_MOST) span += span / 4;
    SimTime from = wanted > span && passed > span / 4 ? app->time - span / 4 : procedure->begun;
    SimSpan before = span / 16 / SIM_SEC * SIM_SEC + SIM_SEC;
    app->window_of = procedure->seq;
    app->window_from = from > before ? (from - before) / SIM_SEC * SIM_SEC : 0;
    app->window_to = app->window_from + span + before;
    ui->view_from = app->window_from;
    ui->view_to = app->window_to;
    return true;
}

/* The timeline keeps its window until the time leaves it, then moves on by three quarters. */
static void follow_window(App *app)
{
    if (show_procedure(app)) return;
    SimTime from = app->ui.view_from, to = app->ui.view_to;
    bool is_of_procedure = from == app->window_from && to == app->window_to;
    if (is_of_procedure && (app->time < from || app->time >= to)) to = from + WINDOW;
    SimSpan span = to > from ? to - from : WINDOW;
    bool inside = app->time >= from && app->time <= to - span / 20;
    if (inside && to > from) return;
    SimSpan unit = span > 4 * SIM_SEC ? SIM_SEC : span / 12 + 1;
    from = app->time > span * 3 / 4 ? app->time - span * 3 / 4 : 0;
    app->ui.view_from = from - from % unit;
    app->ui.view_to = app->ui.view_from + span;
}

/* How far the run has been shown now. At a question, and at a sentence that is still being read,
 * the rest of the same moment has not been: what is asked about often happens there. */
static SimTime shown_to(const App *app)
{
    SimTime time = app->model.time;
    bool is_whole = trace_last_at(app->source.trace, time) <= app->model.state.seq;
    return is_whole || time == 0 ? time : time - 1;
}

void play_settle(App *app)
{
    SimTime shown = shown_to(app);
    if (shown > app->seen_to) app->seen_to = shown;
    question_settle(app);
    director_look(app);
    follow_window(app);
    app->dirty = true;
}

void play_jump(App *app, SimTime time)
{
    SimTime end = source_end(&app->source);
    app->time = time < end ? time : end;
    app->slow_pace = 0;
    app->ui.looks_closer = false;
    app->ui.is_reading = false;
    model_seek(&app->model, app->time);
    play_settle(app);
}

/* --- playing --- */

/* Whether what is said now has stood as long as it takes to read it. Faster playing is for those
 * who need not read all of it. */
bool play_is_read(const App *app)
{
    TraceRecord record;
    if (!app->director || app->model.state.say_seq == 0) return true;
    trace_get(app->source.trace, app->model.state.say_seq, &record);
    uint64_t wanted = (uint64_t)record.u.SAY.text.size * LETTER_WALL_MS;
    if (app->speed_permille > 1000) wanted = wanted * 1000 / (uint64_t)app->speed_permille;
    return app->read_seq == app->model.state.say_seq && app->read_ms >= wanted;
}

/* The same for the answer to a question, once it is on the card. */
static bool is_answer_read(const App *app)
{
    const IndexQuestion *question = run_index_question(&app->index, app->model.state.seq);
    if (!app->director || !question || !question->told || question->told > app->model.state.seq)
        return true;
    uint64_t wanted = ANSWER_WALL_MS;
    if (app->speed_permille > 1000) wanted = wanted * 1000 / (uint64_t)app->speed_permille;
    return app->told_seq == question->told && app->told_ms >= wanted;
}

/* Wall time passes for the reader, too, while a question waits. */
static void read_on(App *app, uint64_t wall_ms)
{
    const IndexQuestion *question = run_index_question(&app->index, app->model.state.seq);
    uint64_t told = question && question->told <= app->model.state.seq ? question->told : 0;
    if (app->read_seq != app->model.state.say_seq) app->read_ms = 0;
    if (app->told_seq != told) app->told_ms = 0;
    app->read_seq = app->model.state.say_seq;
    app->told_seq = told;
    app->read_ms += wall_ms;
    app->told_ms += wall_ms;
}

/* Whether that record tells the answer to a question. */
static bool tells_answer(const App *app, const TraceRecord *record)
{
    if (record->type != TRACE_STEP && record->type != TRACE_OUTCOME) return false;
    for (uint32_t i = app->index.questions.count; i-- > 0;) {
        if (app->index.questions.items[i].told == record->seq) return true;
    }
    return false;
}

typedef struct Stop {
    uint64_t seq;  /* 0: none */
    bool is_shown; /* that record is still shown */
} Stop;

/* Is there a record of the script among these at which playing may stop? */
static bool has_script_stop(const App *app, uint64_t after, uint64_t until)
{
    static const TraceType types[] = {TRACE_PREDICT, TRACE_SAY, TRACE_STEP, TRACE_OUTCOME,
                                      TRACE_PACE};
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++) {
        if (records_between(&app->index.records, (int)types[i], after, until).count > 0)
            return true;
    }
    return false;
}

/* The first rare message sent, question asked, or record that would take away something unread,
 * after `after` and up to `until`. */
static Stop first_stop(const App *app, uint64_t after, uint64_t until, bool rare)
{
    if (!rare && !has_script_stop(app, after, until)) return (Stop){0, false};
    TraceRecord record;
    bool read = play_is_read(app), known = is_answer_read(app);
    bool covers = !app_layout(app).full; /* questions and sentences share one place */
    for (uint64_t seq = after + 1; seq <= until; seq++) {
        trace_get(app->source.trace, seq, &record);
        bool asks = record.type == TRACE_PREDICT && question_answered(app, seq) == 0;
        bool says = record.type == TRACE_SAY, tells = tells_answer(app, &record);
        if (!read && (says || ((asks || tells) && covers))) return (Stop){seq, false};
        if (!known && (asks || tells || (says && covers) || record.type == TRACE_STEP))
            return (Stop){seq, false};
        if (says) read = !app->director;
        if (tells) known = !app->director;
        if (asks || (record.type == TRACE_PACE && app->director)) return (Stop){seq, true};
        if (rare && record.type == TRACE_MSG_SENT && record.u.MSG_SENT.rare &&
            director_cares(app, (uint8_t)record.u.MSG_SENT.kind))
            return (Stop){seq, true};
    }
    return (Stop){0, false};
}

/* Where a run or its script ends is said once, and playing stops there. */
static void tell_end(App *app, SimTime target)
{
    if (target < source_end(&app->source)) return;
    if (!app->source.script) {
        app->ui.paused = true;
        app_message(app, "This is the end of the trace.");
    } else if (app->source.status != SCRIPT_RUNNING && !app->ended) {
        bool was_interrupted = script_is_interrupted(app->source.script);
        Error warning;
        app->ended = true;
        if (was_interrupted && app->source.status != SCRIPT_FAILED) return; /* the card says so */
        app->ui.paused = true;
        if (app->source.status == SCRIPT_FAILED) app_message(app, "%s", app->source.failure.text);
        else app_message(app, "The script has ended. Space continues the simulation.");
        for (uint32_t i = 0; i < app->source.options.setting_count; i++)
            if (source_ignores_setting(&app->source, i, &warning))
                app_message(app, "The script has ended; %s.", warning.text);
    }
}

/* Carries a live run on towards `target`, until it has record `last` or has used up its share of the turn. After a mass
 * failure a microsecond holds thousands of events, so the slices of a large cluster start short, and double only early
 * in the turn. */
static void simulate(App *app, SimTime target, uint64_t last, const Wall *wall)
{
    Source *source = &app->source;
    SimSpan longest = (target - app->time) / SLICES + 1;
    SimSpan most = SLICE_WORK / (app->model.hosts.count + 1);
    if (wall && longest > most) longest = most;
    bool is_large = wall && app->model.hosts.count > MANY_HOSTS;
    SimSpan slice = is_large ? SLICE_FIRST : longest;
    uint64_t share_ms = is_large ? SIMULATE_MS / 2 : SIMULATE_MS; /* drawing takes longer */
    for (SimTime end; (end = source_end(source)) < target && trace_count(source->trace) < last;) {
        source_run(source, target - end > slice ? end + slice : target);
        uint64_t used_ms = wall ? wall->milliseconds(wall->state) - wall->last : 0;
        if (used_ms >= share_ms) return;
        if (used_ms < share_ms / 2) slice = slice < longest / 2 ? slice * 2 : longest;
    }
}

/* How many records the next frame takes. It sees the failure reports that the index has. */
static uint64_t records_of_frame(const App *app)
{
    if (app->model.hosts.count <= MANY_HOSTS) return PLAY_RECORDS_MAX;
    const RecordLists *lists = &app->index.records;
    uint64_t most = PLAY_RECORDS_MAX / 2, seq = app->model.state.seq;
    uint64_t reports = (uint64_t)records_between(lists, TRACE_REPORT_ADDED, seq, seq + most).count +
                       records_between(lists, TRACE_REPORT_REMOVED, seq, seq + most).count;
    return most * most / (most + (REPORT_COST - 1) * reports);
}

typedef struct Reach {
    SimTime time;
    uint64_t seq; /* the last record that is shown */
} Reach;

/* How far the picture goes now on its way to `target`: over PLAY_RECORDS_MAX records, and to the end of the moment of
 * the last one. When a thousand nodes announce failures, a frame's time holds more than a frame can take in, and time
 * passes slower. A moment that alone has too many records is shown in parts, except for the start of the run. */
static Reach advance_source(App *app, SimTime target, const Wall *wall)
{
    const Source *source = &app->source;
    if (source->script) simulate(app, target, app->model.state.seq + records_of_frame(app), wall);
    run_index_update(&app->index, source->trace);
    uint64_t most = records_of_frame(app), last = app->model.state.seq + most;
    if (target > source_end(source)) target = source_end(source);
    if (trace_count(source->trace) > last) {
        TraceRecord record;
        trace_get(source->trace, last, &record);
        if (record.time < target) target = record.time;
    }
    uint64_t end = trace_last_at(source->trace, target);
    return (Reach){target, target > 0 && end > last + most / 4 ? last : end};
}

/* Right before a record, which may share its moment with others. */
static void show_before(App *app, const TraceRecord *record)
{
    TraceRecord last = {0};
    if (record->seq > 1) trace_get(app->source.trace, record->seq - 1, &last);
    if (last.time == record->time) model_seek_record(&app->model, record->seq - 1);
    else model_seek(&app->model, record->time - 1);
}

/* `wall` limits the time for the simulator; NULL: there is no limit. */
static void advance(App *app, uint64_t wall_ms, const Wall *wall)
{
    read_on(app, wall_ms);
    if (app->ui.paused || app->ui.question_open || wall_ms == 0) return;
    app->ui.looks_closer = false;
    int64_t pace = app->slow_pace ? app->slow_pace : app->ui.speed_permille * 1000;
    SimSpan span = (SimSpan)pace * wall_ms;
    SimTime before = app->time;
    if (span > app->span_max) span = app->span_max;
    Reach reach = advance_source(app, app->time + span, wall);
    SimTime target = reach.time;

    bool is_part = reach.seq < trace_last_at(app->source.trace, target);
    bool is_fast = app->ui.speed_permille > app->speed_permille; /* as the script wants it */
    bool rare = app->director && app->slow_pace == 0 && !is_fast && !director_is_overrun(app);
    Stop stop = first_stop(app, app->model.state.seq, reach.seq, rare);
    TraceRecord record = {0};
    if (stop.seq) trace_get(app->source.trace, stop.seq, &record);
    if (stop.seq && record.time < target) target = record.time;
    app->time = target;
    app->ui.is_reading = stop.seq && !stop.is_shown;
    /* At a question what comes after it at the same moment is not shown yet. */
    if (app->ui.is_reading) show_before(app, &record);
    else if (stop.seq && record.type == TRACE_PREDICT) model_seek_record(&app->model, stop.seq);
    else if (is_part && target == reach.time) model_seek_moment(&app->model, reach.seq, target);
    else model_seek(&app->model, target);
    director_look(app);
    if (director_stop(app, before) < app->time && !is_fast) { /* not past the first of something */
        app->time = director_stop(app, before);
        app->ui.is_reading = false;
        model_seek(&app->model, app->time);
    }
    play_settle(app);
    director_set_pace(app);
    move_watch(app);
    if (!stop.seq && !is_part) tell_end(app, target);
}

void play_advance(App *app, uint64_t wall_ms)
{
    advance(app, wall_ms, NULL);
}

static void pass_time(App *app, uint64_t wall_ms, bool stood, const Wall *wall)
{
    if (stood) read_on(app, wall_ms);
    else advance(app, wall_ms > FRAME_MS_MAX ? FRAME_MS_MAX : wall_ms, wall);
}

void play_passed(App *app, uint64_t wall_ms, bool stood)
{
    pass_time(app, wall_ms, stood, NULL);
}

void play_took(App *app, uint64_t wall_ms)
{
    if (wall_ms > 40) app->span_max /= 2;
    else if (wall_ms < 10) app->span_max = app->span_max * 5 / 4;
    if (app->span_max < STRIDE_MIN) app->span_max = STRIDE_MIN;
    if (app->span_max > STRIDE_MAX) app->span_max = STRIDE_MAX;
}

static bool stands(const App *app)
{
    return app->ui.paused || app->ui.question_open;
}

void wall_start(Wall *wall, const App *app)
{
    wall->last = wall->milliseconds(wall->state);
    wall->stood = stands(app);
}

void play_turn(App *app, Wall *wall)
{
    uint64_t now = wall->milliseconds(wall->state), passed = now - wall->last;
    wall->last = now;
    if (app->lesson.is_shown) {
        if (wall->stood) passed = 0;
        if (!walkthrough_is_shown(app)) lesson_pass_time(app, passed);
        else
            walkthrough_pass_time(app, passed > FRAME_MS_MAX ? FRAME_MS_MAX : (uint32_t)passed,
                                  wall);
        wall->stood = !lesson_is_busy(app);
        return;
    }
    if (app->branches) {
        branch_turn(app, passed > FRAME_MS_MAX ? FRAME_MS_MAX : passed, wall);
        wall->stood = true;
        return;
    }
    if (tabs_are_busy(app)) app->dirty = true;
    pass_time(app, passed, wall->stood, wall);
    if (!wall->stood) play_took(app, wall->milliseconds(wall->state) - now);
    wall->stood = stands(app);
    tab_why_turn(app, wall);
}

/* A live run can be carried on ahead of what is shown, unless it has real clients. */
static bool can_run_ahead(const App *app)
{
    return app->source.script && !app->ui.is_served && !app->ui.question_open;
}

/* Whoever stops while many slots move wants to see what happens to one. */
void play_pause(App *app)
{
    app->ui.paused = !app->ui.paused;
    if (app->ui.is_served && !app->ui.paused) play_jump(app, source_end(&app->source));
    app->ui.looks_closer = app->ui.paused;
    app->dirty = true;
}

/* --- stepping --- */

void play_go_to_record(App *app, uint64_t seq)
{
    TraceRecord record;
    trace_get(app->source.trace, seq, &record);
    app->time = record.time;
    app->slow_pace = 0;
    app->ui.is_reading = false;
    model_seek_record(&app->model, seq);
    play_settle(app);
}

/* A live run that stands at its end is carried on until it has recorded something more. */
static void need_record(App *app, uint64_t seq)
{
    SimTime last = source_end(&app->source) + AHEAD_MAX;
    if (!can_run_ahead(app)) return;
    while (trace_count(app->source.trace) < seq && source_end(&app->source) < last)
        source_run(&app->source, source_end(&app->source) + SIM_MS);
}

void play_step(App *app, int direction)
{
    uint64_t seq = app->model.state.seq;
    app->ui.paused = app->ui.looks_closer = true;
    if (direction > 0) need_record(app, seq + 1);
    if (direction > 0 && seq < trace_count(app->source.trace)) play_go_to_record(app, seq + 1);
    else if (direction < 0 && seq > 1) play_go_to_record(app, seq - 1);
    else app_message(app, direction > 0 ? "This is the last event." : "This is the first event.");
}

void play_interesting(App *app, int direction)
{
    uint64_t from = app->model.state.seq;
    uint64_t seq = model_interesting(&app->model, from, direction);
    SimTime last = source_end(&app->source) + AHEAD_MAX;
    app->ui.paused = true;
    while (!seq && direction > 0 && can_run_ahead(app) && source_end(&app->source) < last) {
        source_run(&app->source, source_end(&app->source) + AHEAD_STRIDE);
        seq = model_interesting(&app->model, from, direction);
    }
    if (seq) play_go_to_record(app, seq);
    else
        app_message(app, direction > 0 ? "There is no later event yet."
                                       : "This is the start of the run.");
}

/* --- steps of a lesson --- */

/* The first step or open question after `seq`; 0 when none is known. */
static uint64_t next_chapter(const App *app, uint64_t seq)
{
    TraceRecord record;
    for (uint64_t at = seq + 1; at <= trace_count(app->source.trace); at++) {
        trace_get(app->source.trace, at, &record);
        if (record.type == TRACE_STEP) return at;
        if (record.type == TRACE_PREDICT && question_answered(app, at) == 0) return at;
    }
    return 0;
}

/* What a script says at once belongs together: the last of its words at that moment. */
static uint64_t last_word(const App *app, uint64_t seq)
{
    TraceRecord first, record;
    trace_get(app->source.trace, seq, &first);
    for (uint64_t at = seq + 1; at <= trace_count(app->source.trace); at++) {
        trace_get(app->source.trace, at, &record);
        if (record.time != first.time || record.type == TRACE_STEP) break;
        if (record.type == TRACE_SAY) seq = at;
        if (record.type == TRACE_PREDICT) return at;
    }
    return seq;
}

void play_next_step(App *app)
{
    if (app->ui.question_open) {
        app_message(app, "Answer the question first: press a number, or Space to skip it.");
        return;
    }
    uint64_t seen = app->model.state.seq, found = next_chapter(app, seen);
    SimTime last = source_end(&app->source) + AHEAD_MAX;
    while (!found && app->source.status == SCRIPT_RUNNING && can_run_ahead(app) &&
           source_end(&app->source) < last) {
        uint64_t before = trace_count(app->source.trace);
        source_run(&app->source, source_end(&app->source) + AHEAD_STRIDE);
        found = next_chapter(app, before > seen ? before : seen);
    }
    if (found) play_go_to_record(app, last_word(app, found));
    else app_message(app, "The lesson has no further step.");
}

void play_last_step(App *app)
{
    run_index_update(&app->index, app->source.trace);
    const IndexEntries *steps = &app->index.steps;
    uint64_t now = app->model.state.step_seq;
    for (uint32_t i = steps->count; i-- > 0;) {
        if (steps->items[i].seq >= now) continue;
        play_go_to_record(app, last_word(app, steps->items[i].seq));
        return;
    }
    play_jump(app, 0);
}
