/* narrate_lesson.c -- a lesson as prose: questions with their reasons, the learner's turns, and takeaways.
 *
 * The title, the steps and the sentences of beats are printed as in any scenario (narrate_script.c). */
#include "viz/text/narrate_internal.h"

#include "sim/base/resp/resp.h"
#include "sim/trace/narration/picture.h"
#include "sim/trace/record.h"
#include "sim/trace/narration/turn.h"

#include <stdio.h>
#include <string.h>

void narrator_ask_with(Narrator *narrator, NarratorAsk *ask, void *context)
{
    narrator->lesson.ask = ask;
    narrator->lesson.context = context;
}

static void print(Narrator *narrator, const char *first, Style first_style, TraceText text,
                  Style style)
{
    Text copy = {0};
    text_append_bytes(&copy, text.chars, text.size);
    printer_prose(narrator->printer, first, first_style, text_chars(&copy), style);
    text_deinit(&copy);
}

void narrator_print_figure(Narrator *narrator, const char *description)
{
    narrator_flush(narrator);
    narrator_begin(narrator, BLOCK_SAY);
    printer_wrap(narrator->printer, "Figure: ", STYLE_FAINT, description, STYLE_FAINT);
}

/* --- questions --- */

static void print_choice(Narrator *narrator, const char *before, const TracePREDICT *predict,
                         uint32_t choice)
{
    char first[32];
    snprintf(first, sizeof(first), "%s%u. ", before, choice);
    print(narrator, first, STYLE_VOTE, narrator_line_at(predict->choices, choice), STYLE_PLAIN);
}

static void print_question(Narrator *narrator, const TraceRecord *record)
{
    const TracePREDICT *predict = &record->u.PREDICT;
    LessonNarration *lesson = &narrator->lesson;
    uint32_t count = 1;
    for (uint32_t i = 0; i < predict->choices.size; i++) count += predict->choices.chars[i] == '\n';
    narrator_begin(narrator, BLOCK_ASK);
    print(narrator, "Predict: ", STYLE_VOTE, predict->question, STYLE_HEADING);
    for (uint32_t i = 1; i <= count; i++) print_choice(narrator, "    ", predict, i);
    if (!lesson->ask) return;
    ReaderChoice chosen = {record->seq, lesson->ask(lesson->context, count)};
    array_push(NULL, &lesson->choices, chosen);
}

static uint32_t choice_of(const LessonNarration *lesson, uint64_t question)
{
    for (uint32_t i = 0; i < lesson->choices.count; i++) {
        if (lesson->choices.items[i].question == question) return lesson->choices.items[i].choice;
    }
    return 0;
}

static void print_verdict(Narrator *narrator, const TraceOUTCOME *outcome,
                          const TracePREDICT *predict)
{
    uint32_t choice = choice_of(&narrator->lesson, outcome->question), answer = outcome->answer;
    TraceText reason = narrator_reason(narrator, outcome->question, choice > 0 ? choice : answer);
    narrator_begin(narrator, BLOCK_ASK);
    if (narrator->lesson.last_shown != outcome->question)
        print(narrator, "Back to the question: ", STYLE_VOTE, predict->question, STYLE_PLAIN);
    if (answer == 0) {
        print(narrator, "Answer: ", STYLE_VOTE, trace_text("None of these happened."), STYLE_PLAIN);
    } else if (choice == answer) {
        print(narrator, reason.size > 0 ? "Correct. " : "Correct.", STYLE_GOOD, reason,
              STYLE_PLAIN);
    } else if (choice > 0) {
        print(narrator, reason.size > 0 ? "Not quite. " : "Not quite.", STYLE_DOUBT, reason,
              STYLE_PLAIN);
        print_choice(narrator, "Answer: ", predict, answer);
    } else {
        print_choice(narrator, "Answer: ", predict, answer);
        if (reason.size > 0) print(narrator, "        ", STYLE_PLAIN, reason, STYLE_PLAIN);
    }
}

static void print_outcome(Narrator *narrator, const TraceOUTCOME *outcome)
{
    TraceRecord question = {0};
    if (outcome->known && outcome->question > 0 &&
        outcome->question <= trace_count(narrator->trace))
        trace_get(narrator->trace, outcome->question, &question);
    if (question.type == TRACE_PREDICT) print_verdict(narrator, outcome, &question.u.PREDICT);
}

/* --- turns --- */

static void print_usage(Narrator *narrator, const Turn *turn)
{
    Text text = {0};
    const TurnChoice *choices = turn->choices.items;
    uint32_t count = turn->choices.count;
    text_append(&text, "To %s, run the lesson again with --set %.*s=",
                turn->kind < TURN_EXERCISE ? "try" : "answer", (int)turn->name.size,
                turn->name.chars);
    if (turn->kind == TURN_CHALLENGE && turn->label.size > 0)
        text_append(&text, "LETTERS (at most %u).", turn->limit);
    else if (turn->kind == TURN_CHALLENGE)
        text_append(&text, "LETTERS, in the order of your moves (at most %u).", turn->limit);
    else if (turn->kind == TURN_CARDS) text_append(&text, "LETTERS, one for each case.");
    else if (turn->kind == TURN_SLIDER && count > 0)
        text_append(&text, "VALUE, from %.*s to %.*s.", (int)choices[0].value.size,
                    choices[0].value.chars, (int)choices[count - 1].value.size,
                    choices[count - 1].value.chars);
    else text_append(&text, turn->kind == TURN_EXERCISE ? "ANSWER." : "VALUE.");
    if (turn->forecast_count > 0) text_append(&text, " Append @ and the letter of your forecast.");
    printer_wrap(narrator->printer, "", STYLE_PLAIN, text_chars(&text), STYLE_FAINT);
    text_deinit(&text);
}

static void print_turn(Narrator *narrator, uint64_t seq)
{
    Turn turn = {0};
    char first[64];
    turn_read(&turn, narrator->trace, seq);
    narrator_begin(narrator, BLOCK_ASK);
    print(narrator, turn.kind < TURN_EXERCISE ? "Your turn: " : "Exercise: ", STYLE_VOTE, turn.goal,
          STYLE_HEADING);
    if (turn.kind == TURN_CHALLENGE && turn.label.size > 0)
        print(narrator, "  ", STYLE_PLAIN, turn.label, STYLE_PLAIN);
    for (uint32_t i = 0; i < turn.cards.count; i++) {
        snprintf(first, sizeof(first), "    %u. ", i + 1);
        print(narrator, first, STYLE_PLAIN, turn.cards.items[i].text, STYLE_PLAIN);
    }
    for (uint32_t i = 0; i < turn.choices.count && turn.kind != TURN_SLIDER; i++) {
        TurnChoice choice = turn.choices.items[i];
        bool is_bare = trace_text_equal(choice.value, choice.label);
        snprintf(first, sizeof(first),
                 is_bare ? "    %.*s" : "    %.*s: ", is_bare ? 0 : (int)choice.value.size,
                 choice.value.chars);
        print(narrator, first, STYLE_VOTE, choice.label, STYLE_PLAIN);
    }
    if (turn.forecast_count > 0)
        print(narrator, "Forecast: ", STYLE_VOTE, turn.question, STYLE_PLAIN);
    for (uint32_t i = 0; i < turn.forecast_count; i++) {
        snprintf(first, sizeof(first), "    @%c: ", 'a' + (int)i);
        print(narrator, first, STYLE_VOTE, turn.forecasts[i], STYLE_PLAIN);
    }
    print_usage(narrator, &turn);
    turn_deinit(&turn);
}

static void print_try(Narrator *narrator, const TraceVERDICT *verdict)
{
    Text value = {0};
    TraceText tried = turn_read_try(verdict->value).value;
    text_append_bytes(&value, tried.chars, tried.size);
    narrator_begin(narrator, BLOCK_ASK);
    printer_wrap(narrator->printer, verdict->won ? "Goal reached with " : "Not yet with ",
                 verdict->won ? STYLE_GOOD : STYLE_DOUBT, text_chars(&value), STYLE_PLAIN);
    print(narrator, "", STYLE_PLAIN, verdict->text, STYLE_PLAIN);
    text_deinit(&value);
}

static void print_turn_record(Narrator *narrator, const TraceRecord *record)
{
    if (record->type == TRACE_TURN) {
        print_turn(narrator, record->seq);
    } else if (record->type == TRACE_VERDICT) {
        print_try(narrator, &record->u.VERDICT);
    } else if (!record->u.SCENE.continues && record->u.SCENE.caption.size > 0) {
        narrator_begin(narrator, BLOCK_SAY);
        print(narrator, "", STYLE_PLAIN, record->u.SCENE.caption, STYLE_PLAIN);
    }
}

/* --- records --- */

/* Prints a failed expectation, or one that held if it checks the answer to an exercise (lua/api/exercises.lua). */
static void print_check(Narrator *narrator, const TraceEXPECT *check)
{
    static const char answer[] = "your answer ";
    bool is_answer = check->text.size >= strlen(answer) &&
                     memcmp(check->text.chars, answer, strlen(answer)) == 0;
    if (check->held && !is_answer) return;
    Text text = {0};
    text_append_bytes(&text, check->text.chars, check->text.size);
    narrator_begin(narrator, BLOCK_SAY);
    printer_wrap(narrator->printer,
                 check->held ? "Correct: " : "FAILED: ", check->held ? STYLE_GOOD : STYLE_BAD,
                 text_chars(&text), STYLE_PLAIN);
    text_deinit(&text);
}

/* Prints the rows of an evidence figure (lua/api/evidence.lua), each after the name of its host. */
static void print_evidence(Narrator *narrator, TraceText rows)
{
    PictureRow row;
    Text text = {0};
    narrator_flush(narrator);
    for (uint32_t i = 0; picture_row(rows, i, &row); i++) {
        if (row.count < 3) continue;
        uint64_t host = picture_number(&row, 1, HOSTS_MAX);
        bool has_host =
            !trace_text_equal(row.cells[1], trace_text("-")) && host < narrator->state.hosts.count;
        bool is_source = trace_text_equal(row.cells[0], trace_text("source"));
        text_append(&text, "%s%s", text.size > 0 ? "\n" : "", is_source ? "    " : "      ");
        if (has_host) text_append(&text, "[%s] ", narrator->state.hosts.items[host].name);
        text_append(&text, "%.*s", (int)row.cells[2].size, row.cells[2].chars);
    }
    narrator_begin(narrator, BLOCK_SAY);
    printer_verbatim(narrator->printer, text_chars(&text), text.size);
    text_deinit(&text);
}

/* Returns true for redis-cli output from a part of the lesson that runs unseen ("backstage"), if events are omitted. */
static bool is_hidden(const Narrator *narrator, const TraceSAY *say)
{
    return narrator->is_story_only && narrator->lesson.is_backstage &&
           resp_cli_is_shown((Slice){say->text.chars, say->text.size});
}

bool narrator_lesson(Narrator *narrator, const TraceRecord *record)
{
    LessonNarration *lesson = &narrator->lesson;
    narrator->printer->is_lesson |= record->type == TRACE_BACKSTAGE || record->type == TRACE_LAB;
    if (record->type == TRACE_TAKEAWAY) array_push(NULL, &lesson->takeaways, record->seq);
    if (!narrator->printer->is_lesson) return false;
    switch ((int)record->type) {
    case TRACE_BACKSTAGE: lesson->is_backstage = true; return true;
    case TRACE_BEAT: lesson->is_backstage = false; return true;
    case TRACE_LAB: narrator_lab(narrator, record); return true;
    case TRACE_TURN:
    case TRACE_SCENE:
    case TRACE_VERDICT:
        narrator_flush(narrator);
        lesson->last_shown = record->seq;
        print_turn_record(narrator, record);
        return true;
    case TRACE_FIGURE:
        if (record->u.FIGURE.kind == FIGURE_EVIDENCE)
            print_evidence(narrator, record->u.FIGURE.rows);
        return false;
    case TRACE_REPORT: return narrator->is_story_only;
    case TRACE_SAY: lesson->last_shown = record->seq; return is_hidden(narrator, &record->u.SAY);
    case TRACE_EXPECT:
        if (narrator->is_story_only) print_check(narrator, &record->u.EXPECT);
        return narrator->is_story_only;
    case TRACE_PREDICT:
        narrator_flush(narrator);
        lesson->is_backstage = false;
        lesson->last_shown = record->seq;
        print_question(narrator, record);
        return true;
    case TRACE_OUTCOME:
        narrator_flush(narrator);
        print_outcome(narrator, &record->u.OUTCOME);
        return true;
    default: return false;
    }
}

/* --- the end --- */

static void print_heading(Narrator *narrator, const char *text)
{
    narrator_begin(narrator, BLOCK_STEP);
    printer_rule(narrator->printer, text);
}

static void print_takeaway(Narrator *narrator, uint32_t number, TraceText rows)
{
    char first[16];
    PictureRow row;
    snprintf(first, sizeof(first), "%u. ", number);
    narrator_begin(narrator, BLOCK_SAY);
    for (uint32_t i = 0; i < 2 && picture_row(rows, i, &row) && row.count > 1; i++)
        print(narrator, i == 0 ? first : "   ", STYLE_PLAIN, row.cells[1],
              i == 0 ? STYLE_HEADING : STYLE_PLAIN);
}

void narrator_end_lesson(Narrator *narrator)
{
    LessonNarration *lesson = &narrator->lesson;
    TraceRecord record;
    if (lesson->takeaways.count > 0) print_heading(narrator, "Remember");
    for (uint32_t i = 0; i < lesson->takeaways.count; i++) {
        trace_get(narrator->trace, lesson->takeaways.items[i], &record);
        print_takeaway(narrator, i + 1, record.u.TAKEAWAY.rows);
    }
    array_clear(&lesson->takeaways);
}
