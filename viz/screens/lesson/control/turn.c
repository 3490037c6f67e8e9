/* turn.c -- see turn.h. */
#include "viz/app/app.h"

#include "lua/host/judge.h"
#include "lua/classroom/work/work.h"
#include "sim/trace/record.h"
#include "viz/app/learner.h"
#include "viz/scene/markup.h"
#include "viz/screens/lesson/control/look_ahead.h"

#include <stdio.h>
#include <string.h>

#define QUICK_RECORDS 50000u /* in a longer run, a try takes several frames to appear */

/* --- tries --- */

static void set_message(TurnScreen *turn, const char *lead, const char *plain)
{
    text_clear(&turn->message);
    text_append(&turn->message, "%s", lead);
    markup_escape(plain, &turn->message);
}

static TurnTry read_try(const Trace *trace, uint64_t verdict)
{
    TraceRecord record;
    trace_get(trace, verdict, &record);
    return turn_read_try(record.u.VERDICT.value);
}

static void add_to_curve(TurnScreen *turn, TurnTry attempt)
{
    TriedStop tried = {.stop = turn_find_choice(&turn->turn, attempt.value)};
    uint32_t at = 0;
    if (attempt.value_count == 0 || tried.stop == UINT32_MAX) return;
    while (at < turn->tried.count && turn->tried.items[at].stop < tried.stop) at++;
    if (at < turn->tried.count && turn->tried.items[at].stop == tried.stop) return;
    memcpy(tried.values, attempt.values, sizeof(tried.values));
    array_push(NULL, &turn->tried, tried);
    for (uint32_t i = turn->tried.count - 1; i > at; i--)
        turn->tried.items[i] = turn->tried.items[i - 1];
    turn->tried.items[at] = tried;
}

/* Shows the learner's task at record `seq`. Unless `verdict` is 0, also shows the try that ends at that record. */
static void show(App *app, Model *model, const RunIndex *index, uint64_t seq, uint64_t verdict)
{
    LessonScreen *screen = &app->lesson.screen;
    TurnScreen *turn = &screen->turn;
    turn->source.model = model;
    turn->source.index = index;
    turn->first = turn->scene = beats_read_try(&turn->beats, &index->records, seq);
    if (verdict == 0) turn->beats.count = turn->first + 1;
    turn->verdict = turn->first + 1 < turn->beats.count ? verdict : 0;
    if (verdict > 0) add_to_curve(turn, read_try(model->trace, verdict));
    turn->is_held = false;
    screen->is_planned = false;
    app->dirty = true;
}

static void show_no_try(App *app)
{
    const LessonScreen *screen = &app->lesson.screen;
    show(app, &app->model, &app->index, screen->beats.items[screen->beat].begin.seq, 0);
    lesson_screen_finish(&app->lesson.screen);
}

static void enter_try(App *app)
{
    LessonScreen *screen = &app->lesson.screen;
    TurnScreen *turn = &screen->turn;
    TryEntrance entrance = app->lesson.turn.entrance;
    bool has_scenes = turn->beats.count > turn->first + 2;
    bool plays = entrance == TRY_PLAYS || (entrance == TRY_PLAYS_SCENES && has_scenes);
    lesson_screen_replay(screen);
    turn->is_held = entrance == TRY_HELD;
    if (!plays || app->shell->is_still) lesson_screen_finish(screen);
}

static void enter_when_ready(App *app, TryEntrance entrance)
{
    app->lesson.turn.entrance = entrance;
    if (!app->lesson.screen.turn.is_working) enter_try(app);
}

static void record_try(App *app)
{
    const TurnPlayer *player = &app->lesson.turn;
    TraceRecord verdict;
    if (player->own_try.turn == 0) return;
    trace_get(player->branches.model.trace, script_verdict(player->branches.shown), &verdict);
    learner_add_to_turn(app, (WorkEntry){.kind = WORK_TRY,
                                         .text = player->own_try.value,
                                         .points = verdict.u.VERDICT.won});
}

static void show_branch(App *app)
{
    TryBranches *branches = &app->lesson.turn.branches;
    Records turns = records_between(&branches->index.records, TRACE_TURN, 0, UINT64_MAX);
    show(app, &branches->model, &branches->index, turns.seqs[turns.count - 1],
         script_verdict(branches->shown));
    record_try(app);
    enter_try(app);
}

static void request(App *app, const char *value, TryEntrance entrance)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    TryBranches *branches = &app->lesson.turn.branches;
    text_clear(&turn->message);
    turn->needs_forecast = false;
    if (!branches->lesson)
        set_message(turn, "", "This is a recording. To make a try, open the lesson's script.");
    try_branches_request(branches, value);
    app->lesson.turn.entrance = entrance;
    if (trace_count(app->source.trace) <= QUICK_RECORDS) {
        turn_work(app); /* a short try can then appear in the very next frame */
    } else if (!turn->is_working) {
        app->lesson.turn.announces = turn->is_working = try_branches_has_request(branches);
        app->dirty = true;
    }
}

bool turn_is_busy(const App *app)
{
    return try_branches_is_busy(&app->lesson.turn.branches);
}

void turn_work(App *app)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    TryBranches *branches = &app->lesson.turn.branches;
    Error err = {{0}};
    if (app->lesson.turn.announces) {
        app->lesson.turn.announces = false;
        return;
    }
    if (!branches->is_trying)
        app->lesson.turn.own_try = app->lesson.turn.is_own ? branches->wanted : (ScriptTry){0};
    TryProgress progress = try_branches_work(branches, &err);
    if (progress == TRY_ENDED) show_branch(app);
    /* Hide the finished try if the learner has since chosen another value, and has yet to predict its outcome. */
    if (progress == TRY_ENDED && turn->needs_forecast) show_no_try(app);
    if (progress == TRY_FAILED) {
        app->lesson.turn.failure = err;
        show_no_try(app);
        set_message(turn, "**The script failed in this try:** ", err.text);
    }
    app->dirty |= turn->is_working != try_branches_has_request(branches);
    turn->is_working = try_branches_has_request(branches);
}

void turn_complete(App *app)
{
    while (app->lesson.screen.turn.is_working) turn_work(app);
}

void turn_complete_own(App *app)
{
    if (app->lesson.turn.is_own) turn_complete(app);
}

/* --- the controls --- */

static void set_controls(TurnScreen *turn, TraceText value)
{
    char text[EDIT_SIZE];
    snprintf(text, sizeof(text), "%.*s", (int)value.size, value.chars);
    turn->choice = turn_find_choice(&turn->turn, value);
    edit_set(&turn->field, text);
    if (turn->turn.kind == TURN_CHALLENGE)
        snprintf(turn->moves, sizeof(turn->moves), "%.*s", (int)TURN_MOVES_MAX, text);
}

static void try_value(App *app, TraceText value, TryEntrance entrance)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    set_controls(turn, value);
    request(app, turn->field.chars, entrance);
}

/* Starts a try with the learner's value. If the task asks the learner to predict the outcome, waits for that first. */
static void propose(App *app, const char *value, TryEntrance entrance)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    turn->is_solution = false;
    app->lesson.turn.is_own |= turn->turn.forecast_count == 0;
    if (turn->turn.forecast_count == 0 || !app->lesson.turn.branches.lesson) {
        turn->tries++;
        request(app, value, entrance);
        return;
    }
    show_no_try(app);
    text_clear(&turn->message);
    turn->needs_forecast = true;
}

/* Requests a try with the current value. `forecast` is the outcome that the learner predicts, from 1; 0 for none. */
static void try_with_forecast(App *app, uint32_t forecast)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    Text value = {0};
    text_append(&value, "%s", turn->turn.kind == TURN_CHALLENGE ? turn->moves : turn->field.chars);
    if (forecast > 0) text_append(&value, "@%c", 'a' + (int)forecast - 1);
    turn->tries++;
    request(app, text_chars(&value), TRY_PLAYS);
    text_deinit(&value);
}

static void take_forecast(App *app, uint32_t index)
{
    const TurnScreen *turn = &app->lesson.screen.turn;
    if (!turn->needs_forecast || index >= turn->turn.forecast_count) return;
    app->lesson.turn.is_own = true;
    try_with_forecast(app, index + 1);
}

void turn_try_examples(App *app)
{
    LessonScreen *screen = &app->lesson.screen;
    const Turn *turn = &screen->turn.turn;
    if (turn->examples.count == 0 || !app->lesson.turn.branches.lesson) return;
    for (uint32_t i = 0; i < turn->examples.count; i++) {
        request(app, figure_text(turn->examples.items[i]).chars, TRY_AT_END);
        turn_complete(app);
    }
    const Beat *beat = &screen->beats.items[screen->beat];
    show(app, &app->model, &app->index, beat->begin.seq, beat->outcome);
    lesson_screen_replay(screen);
}

static void go_to_card(App *app, uint32_t card)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    if (card >= turn->turn.cards.count) return;
    turn->card = card;
    text_clear(&turn->message);
    if (turn->turn.can_play) request(app, count_text(card + 1).chars, TRY_HELD);
}

/* Shows a try that --set has given. A challenge's try is simulated again, because the trace has only its result. */
static void take_given_try(App *app, const Beat *beat)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    if (beat->outcome == 0) return;
    TurnTry given = read_try(app->source.trace, beat->outcome);
    set_controls(turn, given.value);
    if (turn->verdict == 0 && turn->moves[0]) try_with_forecast(app, given.forecast);
}

static void restore(App *app)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    const char *last = learner_restore_turn(app);
    go_to_card(app, turn->card);
    if (!last) return;
    const char *forecast = turn->turn.forecast_count > 0 ? strrchr(last, '@') : NULL;
    set_controls(turn,
                 forecast ? (TraceText){last, (uint32_t)(forecast - last)} : trace_text(last));
    if (turn->turn.kind == TURN_EXERCISE) turn_act(app, TURN_SUBMIT, 0);
    else request(app, last, TRY_AT_END);
}

void turn_open(App *app)
{
    LessonScreen *screen = &app->lesson.screen;
    TurnScreen *turn = &screen->turn;
    try_branches_close(&app->lesson.turn.branches);
    app->lesson.turn.is_own = false;
    screen->is_planned &= turn->source.model == NULL;
    lesson_screen_drop_turn(screen);
    if (!lesson_screen_has_turn(screen)) return;
    const Beat *beat = &screen->beats.items[screen->beat];
    turn_read(&turn->turn, app->source.trace, beat->begin.seq);
    if (turn->turn.cards.count > TURN_CARDS_MAX) turn->turn.cards.count = TURN_CARDS_MAX;
    TurnKind kind = turn->turn.kind;
    bool has_field =
        (kind == TURN_TEXT || kind == TURN_EXERCISE) && !surface_is_bare(&screen->surface);
    turn->focus = has_field ? FIELD_READY : FIELD_UNFOCUSED;
    turn->source = screen->source;
    turn->source.beats = &turn->beats;
    show(app, &app->model, &app->index, beat->begin.seq, beat->outcome);
    if (kind < TURN_EXERCISE || turn->turn.can_play)
        try_branches_open(
            &app->lesson.turn.branches, app->source.script,
            records_between(&app->index.records, TRACE_TURN, 0, beat->begin.seq).count,
            beat->begin.time);
    take_given_try(app, beat);
    restore(app);
}

/* Adds move `index` to the learner's sequence of moves in a challenge, or removes it if it is already there. */
static void pick_move(TurnScreen *turn, uint32_t index)
{
    char *picked = strchr(turn->moves, 'a' + (int)index);
    size_t count = strlen(turn->moves);
    if (turn->verdict > 0 || turn->is_working || index >= TURN_MOVES_MAX) return;
    turn->needs_forecast = false;
    if (picked) {
        memmove(picked, picked + 1, strlen(picked));
        return;
    }
    if (turn->turn.limit == 1) count = 0;
    if (count >= turn->turn.limit || count == TURN_MOVES_MAX) return;
    turn->moves[count] = (char)('a' + index);
    turn->moves[count + 1] = '\0';
}

static void pick(App *app, uint32_t index)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    TurnKind kind = turn->turn.kind;
    if (index >= turn->turn.choices.count) return;
    if (kind == TURN_CHALLENGE) pick_move(turn, index);
    if (kind == TURN_CARDS && turn->answers[turn->card] == 0) {
        turn->answers[turn->card] = (uint8_t)(index + 1);
        learner_add_to_turn(
            app, (WorkEntry){.kind = WORK_CARD, .part = turn->card + 1, .choice = index + 1});
    }
    bool is_new = index != turn->choice || turn->turn.forecast_count > 0;
    if (kind != TURN_MENU && (kind != TURN_SLIDER || !is_new)) return;
    set_controls(turn, turn->turn.choices.items[index].value);
    propose(app, turn->field.chars, kind == TURN_MENU ? TRY_PLAYS : TRY_AT_END);
}

/* --- exercises --- */

static void check_answer(App *app)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    Script *script = app->source.script;
    const Beat *beat = &app->lesson.screen.beats.items[app->lesson.screen.beat];
    uint32_t number = script ? script_question_at(script, beat->begin.seq) : JUDGE_NO_QUESTION;
    AnswerGrade grade = {0};
    Error err = {{0}};
    if (number == JUDGE_NO_QUESTION) {
        set_message(turn, "", "This is a recording. To check an answer, open the lesson's script.");
    } else if (!script_judge(script, number, turn->field.chars, &grade, &err)) {
        const char *reason = strstr(err.text, ": ");
        set_message(turn, "**That cannot be checked:** ", reason ? reason + 2 : err.text);
    } else {
        uint32_t most = script_question(script, number).most;
        TraceText why = turn->turn.hint;
        if (why.size == 0)
            why = (TraceText){text_chars(&grade.why),
                              (uint32_t)strcspn(text_chars(&grade.why), "\n")};
        if (grade.points < most && turn->tries++ == 0)
            why = turn->turn.first_hint.size > 0 ? turn->turn.first_hint
                                                 : trace_text("Try once more, for practice.");
        set_message(turn, grade.points == most ? "**Correct.** " : "**Not quite.** ", "");
        if (most > 1 && grade.points < most)
            text_append(&turn->message, "%s. ", text_chars(&grade.sentence));
        text_append_bytes(&turn->message, why.chars, why.size);
        learner_add_to_turn(
            app,
            (WorkEntry){.kind = WORK_ANSWER, .text = turn->field.chars, .points = grade.points});
    }
    answer_grade_deinit(&grade);
}

static void solve(App *app)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    TraceText solution = turn->turn.solution, why = turn->turn.hint;
    turn_complete_own(app);
    app->lesson.turn.is_own = false;
    if (turn->turn.kind != TURN_CARDS) learner_add_to_turn(app, (WorkEntry){.kind = WORK_SOLUTION});
    if (turn->turn.kind == TURN_EXERCISE) {
        set_message(turn, "**The answer is ", figure_text(solution).chars);
        text_append(&turn->message, ".** %.*s", (int)why.size, why.chars);
    } else if (turn->turn.kind != TURN_CARDS) {
        show_no_try(app);
        turn->is_solution = true;
        try_value(app, solution, TRY_PLAYS);
    }
}

static void submit(App *app)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    if (turn->turn.kind == TURN_EXERCISE && turn->field.size > 0) check_answer(app);
    if (turn->turn.kind != TURN_CHALLENGE || turn->moves[0] == '\0' || turn->is_working) return;
    propose(app, turn->moves, TRY_PLAYS);
}

static void retry(App *app)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    if (turn->turn.kind != TURN_CHALLENGE) {
        propose(app, turn->field.chars, TRY_PLAYS);
        return;
    }
    show_no_try(app);
    text_clear(&turn->message);
    if (!turn->needs_forecast) turn->moves[0] = '\0';
    turn->is_solution = turn->needs_forecast = false;
}

void turn_release_slider(App *app)
{
    if (!app->lesson.screen.turn.needs_forecast) enter_when_ready(app, TRY_PLAYS_SCENES);
}

void turn_take_text(App *app)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    turn->focus = FIELD_EDITING;
    look_ahead_withdraw_warning(app);
    text_clear(&turn->message);
    turn->needs_forecast = false;
    if (turn->turn.kind != TURN_TEXT || turn->field.size == 0) return;
    if (turn->field.size > TRY_TEXT_MAX) set_message(turn, "", "This text is too long.");
    else propose(app, turn->field.chars, TRY_AT_END);
}

void turn_act(App *app, TurnCommand command, uint32_t index)
{
    look_ahead_withdraw_warning(app);
    switch (command) {
    case TURN_PICK: pick(app, index); break;
    case TURN_SLIDE: break; /* turn_input.c tracks the drag */
    case TURN_FOCUS: app->lesson.screen.turn.focus = FIELD_EDITING; break;
    case TURN_SUBMIT: submit(app); break;
    case TURN_SOLVE: solve(app); break;
    case TURN_RETRY: retry(app); break;
    case TURN_REPLAY: enter_when_ready(app, TRY_PLAYS); break;
    case TURN_FORECAST: take_forecast(app, index); break;
    case TURN_GO_TO_CARD: go_to_card(app, index); break;
    }
}
