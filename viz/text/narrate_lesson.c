/* narrate_lesson.c -- a lesson as prose: questions with their reasons, takeaways and exercises.
 *
 * The title, the steps and the sentences of beats are printed as in any scenario (narrate_script.c). */
#include "viz/text/narrate_inside.h"

#include "sim/base/resp.h"
#include "sim/trace/picture.h"
#include "sim/trace/record.h"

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

/* --- records --- */

/* A check that passed is silent, except for the answer to an exercise (lua/api/exercises.lua). */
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

/* What `cli` shows belongs to the backstage, if it runs there. */
static bool is_hidden(const Narrator *narrator, const TraceSAY *say)
{
    return narrator->is_story_only && narrator->lesson.is_backstage &&
           resp_cli_is_shown((Slice){say->text.chars, say->text.size});
}

bool narrator_lesson(Narrator *narrator, const TraceRecord *record)
{
    LessonNarration *lesson = &narrator->lesson;
    narrator->printer->is_lesson |= record->type == TRACE_BACKSTAGE;
    if (record->type == TRACE_TAKEAWAY) array_push(NULL, &lesson->takeaways, record->seq);
    if (!narrator->printer->is_lesson) return false;
    switch ((int)record->type) {
    case TRACE_BACKSTAGE: lesson->is_backstage = true; return true;
    case TRACE_BEAT: lesson->is_backstage = false; return true;
    case TRACE_EXERCISE: array_push(NULL, &lesson->exercises, record->seq); return true;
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

static void print_exercise(Narrator *narrator, const TraceEXERCISE *exercise)
{
    Text hint = {0};
    text_append(&hint, "To answer, run the lesson again with --set %.*s=...",
                (int)exercise->name.size, exercise->name.chars);
    narrator_begin(narrator, BLOCK_SAY);
    print(narrator, "", STYLE_PLAIN, exercise->question, STYLE_PLAIN);
    printer_wrap(narrator->printer, "", STYLE_PLAIN, text_chars(&hint), STYLE_FAINT);
    text_deinit(&hint);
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
    if (lesson->exercises.count > 0)
        print_heading(narrator, lesson->exercises.count > 1 ? "Exercises" : "Exercise");
    for (uint32_t i = 0; i < lesson->exercises.count; i++) {
        trace_get(narrator->trace, lesson->exercises.items[i], &record);
        print_exercise(narrator, &record.u.EXERCISE);
    }
    array_clear(&lesson->takeaways);
    array_clear(&lesson->exercises);
}
