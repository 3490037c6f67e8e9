/* retired.c -- see retired.h. */
#include "lua/classroom/keys/retired.h"

#include <string.h>

/* How well a table of students' answers matches a lesson's questions: the present ones, or those of version 1.0. */
typedef struct TableFit {
    uint32_t match; /* how well the headings match the questions: the sum of their HeadingMatch */
    uint32_t unknown_choices; /* cells that match no choice, which may have been reworded */
    bool uses_positions, has_errors;
    bool has_letters; /* some row answers all predictions with one letter each, as in "bab-c" */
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

static TableFit fit_table(const ColumnQuiz *quiz, const CsvTable *cells)
{
    AnswerColumns sheet = {0};
    Error ignored;
    TableFit fit = {.has_errors = !columns_read(&sheet, cells, quiz, &ignored)};
    for (uint32_t i = 0; i < sheet.remarks.count; i++)
        fit.has_errors |= sheet.remarks.items[i].is_error;
    for (uint32_t i = 0; i < sheet.columns.count; i++) {
        const Column *column = &sheet.columns.items[i];
        const Questions *list =
            column->kind == COLUMN_CHALLENGE ? &quiz->challenges : quiz->questions;
        if (column->kind < COLUMN_ANSWER) continue;
        HeadingMatch match =
            column->kind == COLUMN_PREDICTIONS
                ? MATCH_NONE
                : heading_match(columns_heading(&sheet, i), &list->items[column->question]);
        fit.match += match;
        if (column->kind == COLUMN_ANSWER)
            fit.unknown_choices += count_unknown_choices(&sheet, i, quiz);
        if (column->kind == COLUMN_PREDICTIONS)
            fit.has_letters |= has_letters(&sheet, i, quiz->questions);
        fit.uses_positions |= match == MATCH_NONE;
    }
    columns_deinit(&sheet);
    return fit;
}

/* Counts the answers that a submitted text gives to this quiz. A series such as "bab-c" does not count if the text has
 * an error: a wrong number of letters suggests that it answers another version of the lesson. */
static uint32_t count_answers(const ColumnQuiz *quiz, const char *text)
{
    Answers answers = {0};
    GradeReport paper = {0};
    uint32_t count = 0;
    answers_from_text(&answers, quiz, text, &paper);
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

/* Only built-in lessons have questions from 1.0. A scenario that does not name its predictions is not one of them. */
bool retired_open(AnswerKeys *retired, const AnswerKeys *present)
{
    Error ignored;
    if (!script_names_predictions(present->run->script) ||
        !answer_keys_play_retired(retired, &present->run->scenario, &ignored))
        return false;
    return retired->run->questions.count > 0 &&
           !(are_same(&retired->run->questions, &present->run->questions) &&
             are_same(&retired->run->challenges, &present->run->challenges));
}

bool retired_fits_table(ColumnQuiz retired, ColumnQuiz present, const CsvTable *cells)
{
    TableFit before = fit_table(&retired, cells), now = fit_table(&present, cells);
    bool wins_tie = !before.has_errors && (before.has_letters || !now.has_letters) &&
                    (before.uses_positions || before.unknown_choices < now.unknown_choices);
    return before.match > now.match || (before.match == now.match && wins_tie);
}

bool retired_fits_text(ColumnQuiz retired, ColumnQuiz present, const char *text)
{
    return count_answers(&retired, text) > count_answers(&present, text);
}

void retired_swap(AnswerKeys *retired, AnswerKeys *present, Text *notice)
{
    AnswerKeys replaced = *present;
    text_append(notice,
                "The answers are graded as those to version 1.0 of %s, with its default seed and "
                "settings. For today's questions, use these names: ",
                text_file_name(present->run->scenario.path));
    questions_append_names(&present->run->questions, ", ", notice);
    text_append(notice, ".");
    *present = *retired;
    *retired = replaced;
}
