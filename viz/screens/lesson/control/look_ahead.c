/* look_ahead.c -- see look_ahead.h. */
#include "viz/screens/lesson/control/look_ahead.h"

#include "viz/app/learner_state.h"

#include <stdio.h>
#include <string.h>

#define NO_QUESTION     UINT32_MAX
#define DOUBLE_CLICK_MS 600U /* desktops take up to 500 ms for a double click by default */
#define LINK_WARNING    "The link leads past this question. If you go on, it counts as skipped."

/* --- questions, each given by the index of the beat that asks it --- */

/* Returns the question whose answer a beat shows. A question before the part that a course plays does not count. */
static uint32_t question_answered_by(const LessonScreen *screen, uint32_t beat)
{
    if (beat >= screen->beats.count) return NO_QUESTION;
    const Beat *beats = screen->beats.items;
    for (uint32_t i = beat + 1; i-- > lesson_screen_first(screen);) {
        bool asks = beats[i].kind == BEAT_QUESTION || beats[i].kind == BEAT_TURN;
        if (asks && (beats[beat].kind != BEAT_VERDICT || beats[i].question == beats[beat].question))
            return i == beat ? NO_QUESTION : i;
    }
    return NO_QUESTION;
}

/* Returns the entry of a work record which says that the answer to a question has been shown. */
static WorkEntry reveal_entry(const App *app, uint32_t question)
{
    const Beat *beat = &app->lesson.screen.beats.items[question];
    bool is_turn = beat->kind == BEAT_TURN;
    Records asked = records_between(&app->index.records, is_turn ? TRACE_TURN : TRACE_PREDICT, 0,
                                    is_turn ? beat->begin.seq : beat->question);
    return (WorkEntry){.kind = is_turn ? WORK_SOLUTION : WORK_OUTCOME, .number = asked.count};
}

/* Returns whether the learner lacks a first answer to the question or to one of its cards, or has not won its task. */
static bool is_unfinished(const App *app, uint32_t question)
{
    const Beat *beat = &app->lesson.screen.beats.items[question];
    const WorkRecord *record = &app->learner->record;
    WorkQuestion asked = {.number = reveal_entry(app, question).number, .maximum = 1};
    Turn turn = {0};
    if (beat->kind == BEAT_QUESTION) return !work_find(record, WORK_PREDICTION, asked.number, 0);
    turn_read(&turn, app->source.trace, beat->begin.seq);
    bool lacks_answer = false;
    if (turn.kind == TURN_CARDS) {
        for (uint32_t card = 1; card <= turn.cards.count; card++)
            lacks_answer |= !work_find(record, WORK_CARD, asked.number, card);
    } else if (turn.kind == TURN_EXERCISE) {
        lacks_answer = !work_find(record, WORK_ANSWER, asked.number, 0);
    } else {
        asked.kind = WORK_ASKS_TRY;
        lacks_answer = work_mark(record, &asked).points == 0;
    }
    turn_deinit(&turn);
    return lacks_answer;
}

static bool is_revealed(const App *app, uint32_t question)
{
    WorkEntry entry = reveal_entry(app, question);
    return work_find(&app->learner->record, entry.kind, entry.number, 0) != NULL;
}

/* A recording cannot be handed in, so nothing is at stake there. */
static bool has_points(const App *app)
{
    return app->source.script && !app->learner->is_other_run && !app->lesson.is_ungraded;
}

/* Returns whether the question can still earn a point. */
static bool is_open(const App *app, uint32_t question)
{
    return question != NO_QUESTION && has_points(app) && !is_revealed(app, question) &&
           is_unfinished(app, question);
}

static bool is_forfeited(const App *app, uint32_t question)
{
    return !app->lesson.is_ungraded && is_revealed(app, question) && is_unfinished(app, question);
}

bool look_ahead_is_open(const App *app, uint32_t beat)
{
    const LessonScreen *screen = &app->lesson.screen;
    if (beat >= screen->beats.count || !app->learner->store.save) return false;
    BeatKind kind = screen->beats.items[beat].kind;
    return (kind == BEAT_QUESTION || kind == BEAT_TURN) && is_open(app, beat);
}

/* --- confirming --- */

static uint64_t wall_ms(const App *app)
{
    const Wall *wall = &app->shell->wall;
    return wall->milliseconds ? wall->milliseconds(wall->state) : 0;
}

/* Returns whether a request, made at `asked_ms`, confirms its warning `text`. If not, shows that warning. Each
 * unconfirmed request restarts the delay, so a held key confirms nothing either. */
static bool confirm(App *app, uint32_t question, const char *text, uint64_t asked_ms)
{
    LessonPlayer *player = &app->lesson;
    FigureText *warning = &player->screen.warning;
    bool is_run = run_is_shown(app);
    bool is_shown = strcmp(is_run ? text_chars(&app->run.screen.event) : warning->chars, text) == 0;
    bool is_hasty = app->shell->wall.milliseconds && asked_ms < player->warned_ms + DOUBLE_CLICK_MS;
    bool is_confirmed = is_shown && !is_hasty;
    if (is_run) run_notify(app, "%s", is_confirmed ? "" : text);
    else snprintf(warning->chars, sizeof(warning->chars), "%s", is_confirmed ? "" : text);
    player->warned_question = question;
    player->warned_ms = wall_ms(app);
    app->dirty = true;
    return is_confirmed;
}

void look_ahead_withdraw_warning(App *app)
{
    if (app->lesson.warned_question != NO_QUESTION) app->lesson.screen.warning.chars[0] = '\0';
}

bool look_ahead_may_solve(App *app)
{
    uint32_t beat = app->lesson.screen.beat;
    turn_complete_own(app);
    learner_reload(app);
    return app->lesson.screen.turn.turn.kind == TURN_CARDS || !is_open(app, beat) ||
           confirm(app, beat, "Press again to see the solution. You then get no point for it.",
                   wall_ms(app));
}

bool look_ahead_may_skip(App *app)
{
    const LessonScreen *screen = &app->lesson.screen;
    uint32_t beat = run_is_shown(app) ? 0 : screen->beat;
    while (run_is_shown(app) && beat < screen->beats.count &&
           screen->beats.items[beat].question != app->model.state.predict_seq)
        beat++;
    learner_reload(app);
    return beat >= screen->beats.count || !is_open(app, beat) ||
           confirm(app, beat, "Press again to skip the question. You then get no point for it.",
                   wall_ms(app));
}

/* Returns whether a question can still earn a point, without knowing its beat. A lab's hints give its solutions. */
static bool can_earn(const App *app, const WorkQuestion *question)
{
    WorkMark mark = work_mark(&app->learner->record, question);
    return question->kind != WORK_ASKS_GOAL && !mark.saw_solution &&
           (question->kind == WORK_ASKS_TRY ? mark.points == 0 : mark.state == WORK_OPEN);
}

/* Returns whether any question can still earn a point. With `forfeits`, records all their answers as shown. */
static bool find_open_questions(App *app, bool forfeits)
{
    if (!app->learner->store.save || !has_points(app) || app->lab || !lesson_is_available(app))
        return false;
    WorkQuestions all = {0};
    bool has_open = false;
    turn_complete_own(app);
    learner_reload(app);
    (void)learner_play_questions(app->source.script, &all); /* a failing script has no points */
    for (uint32_t i = 0; i < all.list.count; i++) {
        const WorkQuestion *question = &all.list.items[i];
        WorkEntryKind kind = question->kind == WORK_ASKS_PREDICTION ? WORK_OUTCOME : WORK_SOLUTION;
        if (!can_earn(app, question)) continue;
        has_open = true;
        if (forfeits) learner_add(app, (WorkEntry){.kind = kind, .number = question->number});
    }
    if (forfeits && has_open) learner_finish(app); /* another run may replace this one */
    work_questions_deinit(&all);
    return has_open;
}

bool look_ahead_has_open(App *app)
{
    return find_open_questions(app, false);
}

void look_ahead_forfeit_all(App *app)
{
    find_open_questions(app, true);
}

bool look_ahead_may_show_script(App *app)
{
    uint64_t asked_ms = wall_ms(app);
    if (!look_ahead_has_open(app)) return true;
    if (!confirm(app, NO_QUESTION,
                 "Choose it again to see the script. Open questions then earn no point.", asked_ms))
        return false;
    look_ahead_forfeit_all(app);
    return true;
}

/* --- moving --- */

/* Returns the open question whose answer would appear with `beat`, unless the present beat shows it already. */
static uint32_t question_at_stake(App *app, uint32_t beat)
{
    const LessonPlayer *player = &app->lesson;
    uint32_t question = question_answered_by(&player->screen, beat);
    turn_complete_own(app);
    learner_reload(app);
    bool is_new = !player->has_shown_beat ||
                  question != question_answered_by(&player->screen, player->screen.beat);
    return is_new && is_open(app, question) ? question : NO_QUESTION;
}

static bool may_pass(App *app, uint32_t question)
{
    const LessonScreen *screen = &app->lesson.screen;
    uint64_t prediction = screen->beats.items[question].question;
    FigureText text = {"Press again to go on. What is still open here counts as skipped."};
    if (prediction && lesson_prediction(screen, prediction).choice == CHOICE_SKIPPED) return true;
    if (question != screen->beat)
        snprintf(text.chars, sizeof(text.chars),
                 "If you go there, the question of beat %u counts as skipped.", question + 1);
    return confirm(app, question, text.chars, wall_ms(app));
}

static void arrive(App *app, uint32_t beat)
{
    LessonPlayer *player = &app->lesson;
    LessonScreen *screen = &player->screen;
    lesson_go_to(app, beat);
    bool asks = lesson_screen_has_turn(screen) ||
                (beat < screen->beats.count && lesson_screen_shot(screen).is_open);
    if (asks && is_forfeited(app, beat))
        screen->warning = (FigureText){"You have seen the answer, so this is only for practice."};
    player->warned_question = NO_QUESTION;
}

bool look_ahead_move(App *app, uint32_t beat)
{
    if (app->lab) {
        lesson_go_to(app, beat);
        return true;
    }
    beat = lesson_find_beat(app, beat);
    uint32_t question = question_at_stake(app, beat);
    if (question != NO_QUESTION && !may_pass(app, question)) return false;
    if (question != NO_QUESTION) learner_add(app, reveal_entry(app, question));
    arrive(app, beat);
    return true;
}

static void pass_to_link(App *app)
{
    learner_add(app, reveal_entry(app, app->lesson.warned_question));
    arrive(app, app->learner->linked_beat);
}

void look_ahead_follow_link(App *app, uint32_t beat)
{
    const LessonPlayer *player = &app->lesson;
    beat = lesson_find_beat(app, beat);
    if (!app->learner->store.save) {
        lesson_go_to(app, beat);
        return;
    }
    uint32_t question = question_at_stake(app, beat);
    if (question == NO_QUESTION) {
        arrive(app, beat);
        return;
    }
    if (!player->has_shown_beat || question != player->screen.beat) lesson_go_to(app, question);
    app->learner->linked_beat = beat;
    if (confirm(app, question, LINK_WARNING, wall_ms(app))) pass_to_link(app);
}

static bool is_link_waiting(const App *app)
{
    return strcmp(app->lesson.screen.warning.chars, LINK_WARNING) == 0;
}

void look_ahead_accept_link(App *app)
{
    if (is_link_waiting(app)) pass_to_link(app);
}

bool look_ahead_confirm_link(App *app)
{
    if (!is_link_waiting(app)) return false;
    look_ahead_follow_link(app, app->learner->linked_beat);
    return true;
}

void look_ahead_update(App *app)
{
    LessonPlayer *player = &app->lesson;
    if (player->screen.warning.chars[0] && player->warned_question != NO_QUESTION &&
        !is_open(app, player->warned_question))
        player->screen.warning.chars[0] = '\0';
    player->screen.turn.is_forfeited =
        lesson_screen_has_turn(&player->screen) && is_forfeited(app, player->screen.beat);
}

/* --- the run screen, which can play on from the lesson's beat --- */

void look_ahead_leave_for_run(App *app)
{
    LessonScreen *screen = &app->lesson.screen;
    screen->warning.chars[0] = '\0';
    for (uint32_t i = screen->beat; i < screen->beats.count; i++) {
        if (look_ahead_is_open(app, i))
            learner_notify(app->learner,
                           "If you play past an open question, it counts as skipped.");
    }
}

void look_ahead_follow_run(App *app)
{
    const LessonScreen *screen = &app->lesson.screen;
    for (uint32_t i = screen->beat; lesson_find_beat(app, i) == i && i < screen->beats.count &&
                                    screen->beats.items[i].begin.time < app->model.time;
         i++) {
        if (screen->beats.items[i].kind != BEAT_TURN || !is_open(app, i)) continue;
        learner_add(app, reveal_entry(app, i));
        learner_notify(app->learner, "You have played past a task, so it counts as skipped.");
    }
}
