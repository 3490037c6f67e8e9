/* grading_retired.c -- decides whether answers are for the questions that a lesson had in version 1.0 (grading.h). */
#include "viz/cli/classroom/grading.h"

#include <string.h>

/* How a table fits a list of questions. */
typedef struct TableFit {
    uint32_t match;           /* the sum of HeadingMatch over its columns */
    uint32_t unknown_choices; /* cells; the choices of a question may have been reworded */
    bool uses_positions, has_errors;
    bool has_letters; /* a row has one letter for each prediction */
} TableFit;

static uint32_t count_unknown_choices(const AnswerColumns *sheet, uint32_t column,
                                      const ColumnQuiz *quiz)
{
    uint32_t count = 0, index = sheet->columns.items[column].question;
    const Question *question = &quiz->questions->items[index];
    for (uint32_t i = 0; i < sheet->students.count && question->choices.size > 0; i++)
        count += quiz->fit(quiz->state, index,
                           csv_at(sheet->cells, sheet->students.items[i], column)) == FIT_MALFORMED;
    return count;
}

static bool has_letters(const AnswerColumns *sheet, uint32_t column, const Questions *questions)
{
    for (uint32_t i = 0; i < sheet->students.count; i++)
        if (answers_are_letters(questions, csv_at(sheet->cells, sheet->students.items[i], column)))
            return true;
    return false;
}

static TableFit fit_table(Grading *grading, const CsvTable *cells)
{
    AnswerColumns sheet = {0};
    ColumnQuiz quiz = grading_quiz(grading);
    Error ignored;
    TableFit fit = {.has_errors = !columns_read(&sheet, cells, &quiz, &ignored)};
    for (uint32_t i = 0; i < sheet.remarks.count; i++)
        fit.has_errors |= sheet.remarks.items[i].is_error;
    for (uint32_t i = 0; i < sheet.columns.count; i++) {
        const Column *column = &sheet.columns.items[i];
        const Questions *list =
            column->kind == COLUMN_CHALLENGE ? &quiz.challenges : quiz.questions;
        if (column->kind < COLUMN_ANSWER) continue;
        HeadingMatch match =
            column->kind == COLUMN_PREDICTIONS
                ? MATCH_NONE
                : heading_match(columns_heading(&sheet, i), &list->items[column->question]);
        fit.match += match;
        if (column->kind == COLUMN_ANSWER)
            fit.unknown_choices += count_unknown_choices(&sheet, i, &quiz);
        if (column->kind == COLUMN_PREDICTIONS)
            fit.has_letters |= has_letters(&sheet, i, quiz.questions);
        fit.uses_positions |= match == MATCH_NONE;
    }
    columns_deinit(&sheet);
    return fit;
}

/* Too few letters for the predictions are an error, and suggest the other version. */
static uint32_t count_answers(Grading *grading, const char *text)
{
    Answers answers = {0};
    GradeReport paper = {0};
    ColumnQuiz quiz = grading_quiz(grading);
    uint32_t count = 0;
    answers_from_text(&answers, &quiz, text, &paper);
    for (uint32_t i = 0; i < answers.count; i++)
        count += answers.items[i].text.size > 0 &&
                 !(answers.items[i].is_letter && paper.errors.size > 0);
    answers_deinit(&answers);
    grade_report_deinit(&paper);
    return count;
}

static bool are_same(const Questions *a, const Questions *b)
{
    for (uint32_t i = 0; i < a->count && i < b->count; i++)
        if (strcmp(text_chars(&a->items[i].name), text_chars(&b->items[i].name)) != 0 ||
            strcmp(text_chars(&a->items[i].question), text_chars(&b->items[i].question)) != 0 ||
            strcmp(text_chars(&a->items[i].choices), text_chars(&b->items[i].choices)) != 0 ||
            a->items[i].predictions_before != b->items[i].predictions_before)
            return false;
    return a->count == b->count;
}

/* False unless the scenario is a lesson whose questions have changed. Earlier versions name no predictions. */
static bool open_retired(Grading *retired, const Grading *grading)
{
    Error ignored;
    if (!script_names_predictions(grading->keys.run->script) ||
        !answer_keys_find_retired(&retired->keys, &grading->origin, &ignored))
        return false;
    return grading_questions(retired)->count > 0 &&
           !(are_same(grading_questions(retired), grading_questions(grading)) &&
             are_same(&retired->keys.run->challenges, &grading->keys.run->challenges));
}

static void switch_to(Grading *retired, Grading *grading, Text *notice)
{
    Grading present = *grading;
    text_append(notice,
                "The answers are graded as those to version 1.0 of %s, with its default seed and "
                "settings. For today's questions, use these names: ",
                text_file_name(text_chars(&grading->origin.path)));
    questions_append_names(grading_questions(grading), ", ", notice);
    text_append(notice, ".");
    grading->keys = retired->keys;
    retired->keys = present.keys;
}

void grading_fit_table(Grading *grading, const CsvTable *cells, Text *notice)
{
    Grading retired = {0};
    if (open_retired(&retired, grading)) {
        TableFit before = fit_table(&retired, cells), now = fit_table(grading, cells);
        bool wins_tie = !before.has_errors && (before.has_letters || !now.has_letters) &&
                        (before.uses_positions || before.unknown_choices < now.unknown_choices);
        if (before.match > now.match || (before.match == now.match && wins_tie))
            switch_to(&retired, grading, notice);
    }
    grading_deinit(&retired);
}

void grading_fit_text(Grading *grading, const char *text, Text *notice)
{
    Grading retired = {0};
    if (open_retired(&retired, grading) &&
        count_answers(&retired, text) > count_answers(grading, text))
        switch_to(&retired, grading, notice);
    grading_deinit(&retired);
}
