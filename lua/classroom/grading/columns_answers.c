/* columns_answers.c -- finds the columns of a class table that hold answers (columns.h). */
#include "lua/classroom/grading/columns.h"

#include "lua/classroom/grading/words.h"

#include <string.h>

#define SAMPLE_STUDENTS 30 /* the number of rows that are examined to classify a column */

typedef ARRAY_OF(uint32_t) Numbers;

static bool is_answer(const Column *column)
{
    return column->kind >= COLUMN_ANSWER;
}

bool columns_column_answers(const Column *column, const Questions *questions, uint32_t question)
{
    const Question *asked = &questions->items[question];
    if (column->kind == COLUMN_PREDICTIONS) return asked->choices.size > 0;
    if (column->kind != COLUMN_ANSWER) return false;
    const Text *name = &questions->items[column->question].name;
    return column->question == question ||
           (column->is_shared && strcmp(text_chars(name), text_chars(&asked->name)) == 0);
}

static bool has_column(const AnswerColumns *sheet, const Questions *questions, uint32_t question)
{
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        if (columns_column_answers(&sheet->columns.items[i], questions, question)) return true;
    }
    return false;
}

/* --- by heading --- */

/* Returns the question that a column heading names with match quality `level`, or QUESTION_NONE. Of identical questions
 * it prefers one that has no column yet. A partial match with several different questions counts as no match. */
static uint32_t find_question(const AnswerColumns *sheet, const Questions *questions,
                              const char *heading, HeadingMatch level)
{
    uint32_t found = QUESTION_NONE;
    for (uint32_t i = 0; i < questions->count; i++) {
        if (heading_match(heading, &questions->items[i]) != level) continue;
        if (found != QUESTION_NONE && level == MATCH_PART &&
            !words_same(text_chars(&questions->items[found].question),
                        text_chars(&questions->items[i].question)))
            return QUESTION_NONE;
        if (found == QUESTION_NONE || has_column(sheet, questions, found)) found = i;
    }
    return found;
}

uint32_t columns_find_question(const AnswerColumns *sheet, const Questions *questions,
                               const char *text)
{
    uint32_t question = QUESTION_NONE;
    for (HeadingMatch level = MATCH_EXACT; level > MATCH_NONE && question == QUESTION_NONE; level--)
        question = find_question(sheet, questions, text, level);
    return question;
}

static void match_column(AnswerColumns *sheet, const Questions *questions, uint32_t i,
                         HeadingMatch level)
{
    Column *column = &sheet->columns.items[i];
    const char *heading = columns_heading(sheet, i);
    if (is_answer(column) ||
        (level < MATCH_EXACT && column->role == ROLE_OTHER && strstr(heading, " - ")))
        return;
    /* In a Canvas export, a heading's final "[...]" are blanks to fill in, so they are cut off before matching. */
    Text title = {0};
    bool has_blanks = columns_is_canvas(sheet, i) && heading[strlen(heading) - 1] == ']';
    text_append_bytes(&title, heading, (uint32_t)strcspn(heading, has_blanks ? "[" : ""));
    uint32_t question = find_question(sheet, questions, text_chars(&title), level);
    text_deinit(&title);
    if (question == QUESTION_NONE) return;
    if (level == MATCH_PART && has_column(sheet, questions, question)) return;
    column->kind = COLUMN_ANSWER;
    column->question = question;
}

/* Assigns column `i` to the challenge or knob that its heading names. A heading that is also usual for other data of a
 * quiz export must match exactly and have several words: "Time" is not taken for a knob, but "Failover time" is. */
static void match_challenge(AnswerColumns *sheet, uint32_t i)
{
    Column *column = &sheet->columns.items[i];
    const char *heading = columns_heading(sheet, i);
    uint32_t found = columns_find_challenge(&sheet->challenges, heading);
    if (is_answer(column) || found == QUESTION_NONE) return;
    const Question *challenge = &sheet->challenges.items[found];
    bool is_exact = heading_match(heading, challenge) == MATCH_EXACT ||
                    words_same(heading, text_chars(&challenge->label));
    if (column->role != ROLE_UNKNOWN && !(is_exact && strpbrk(heading, " _"))) return;
    column->kind = COLUMN_CHALLENGE;
    column->question = found;
}

uint32_t columns_find_challenge(const Questions *challenges, const char *heading)
{
    for (uint32_t i = 0; i < challenges->count; i++) {
        if (heading_match(heading, &challenges->items[i]) >= MATCH_DECORATED) return i;
    }
    for (uint32_t i = 0; *heading && i < challenges->count; i++) {
        if (words_same(heading, text_chars(&challenges->items[i].label))) return i;
    }
    return QUESTION_NONE;
}

static void find_companions(AnswerColumns *sheet)
{
    for (uint32_t i = 1; i < sheet->columns.count; i++) {
        for (uint32_t back = 1; back <= 3 && back <= i; back++) {
            if (!heading_accompanies(columns_heading(sheet, i), columns_heading(sheet, i - back)))
                continue;
            sheet->columns.items[i].role = ROLE_OTHER;
            sheet->columns.items[i].is_companion = true;
        }
    }
}

uint32_t columns_match_headings(AnswerColumns *sheet, const Questions *questions)
{
    uint32_t count = 0;
    find_companions(sheet);
    for (HeadingMatch level = MATCH_EXACT; level > MATCH_NONE; level--) {
        for (uint32_t i = 0; i < sheet->columns.count; i++)
            match_column(sheet, questions, i, level);
    }
    columns_match_grids(sheet, questions);
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        Column *column = &sheet->columns.items[i];
        const char *heading = columns_heading(sheet, i);
        if (!is_answer(column) && words_same(heading, "predictions") &&
            questions->count > questions_exercise_count(questions))
            column->kind = COLUMN_PREDICTIONS;
        match_challenge(sheet, i);
        count += is_answer(column);
        if (column->kind != COLUMN_ANSWER) continue;
        /* A column headed with an exercise's name answers all exercises of that name, unless the heading repeats. */
        const char *name = text_chars(&questions->items[column->question].name);
        column->is_shared = words_same(heading, name);
        for (uint32_t k = 0; k < sheet->columns.count; k++)
            column->is_shared &= k == i || !words_same(columns_heading(sheet, k), name);
    }
    return count;
}

const char *columns_near_name(const Questions *questions, const char *heading)
{
    const char *names[65] = {"predictions"};
    uint32_t count = 1;
    for (; count <= questions_exercise_count(questions) && count < ARRAY_LENGTH(names); count++)
        names[count] = text_chars(&questions->items[count - 1].name);
    return *heading && strlen(heading) < 100 ? text_nearest(heading, names, count) : NULL;
}

/* --- by content --- */

typedef struct Content {
    uint32_t filled, well_formed, right;
} Content;

static Content read_content(const AnswerColumns *sheet, const ColumnQuiz *quiz, uint32_t column,
                            uint32_t question)
{
    Content content = {0};
    const Question *asked = &quiz->questions->items[question];
    for (uint32_t i = 0; i < sheet->students.count && content.filled < SAMPLE_STUDENTS; i++) {
        const char *cell = csv_at(sheet->cells, sheet->students.items[i], column);
        if (columns_is_blank(cell)) continue;
        AnswerFit fit = quiz->fit(quiz->state, question, cell);
        if (fit == FIT_RIGHT && asked->choices.size > 0 && !cell[1])
            fit = FIT_WRONG; /* a lone letter can be right by chance, so it is no evidence */
        content.filled++;
        content.well_formed += fit != FIT_MALFORMED;
        content.right += fit == FIT_RIGHT;
    }
    return content;
}

static bool fits(const AnswerColumns *sheet, const ColumnQuiz *quiz, uint32_t column,
                 uint32_t question)
{
    Content content = read_content(sheet, quiz, column, question);
    return 2 * content.well_formed >= content.filled;
}

/* Guesses from a sample of its cells whether a column answers this question: one of them is a correct answer, or the
 * question is worth several points and most of them have the form of an answer to it. */
static bool holds_answers(const AnswerColumns *sheet, const ColumnQuiz *quiz, uint32_t column,
                          uint32_t question)
{
    Content content = read_content(sheet, quiz, column, question);
    return content.right > 0 ||
           (quiz->questions->items[question].most > 1 && 2 * content.well_formed > content.filled);
}

/* Of the questions without a column, returns the one that passes `test` for `column`; QUESTION_NONE unless unique. */
static uint32_t only_question(const AnswerColumns *sheet, const ColumnQuiz *quiz, uint32_t column,
                              bool (*test)(const AnswerColumns *, const ColumnQuiz *, uint32_t,
                                           uint32_t))
{
    uint32_t found = QUESTION_NONE, count = 0;
    for (uint32_t i = 0; i < quiz->questions->count; i++) {
        if (!has_column(sheet, quiz->questions, i) && test(sheet, quiz, column, i))
            found = i, count++;
    }
    return count == 1 ? found : QUESTION_NONE;
}

static bool is_filled(const AnswerColumns *sheet, uint32_t column)
{
    for (uint32_t i = 0; i < sheet->students.count; i++) {
        if (!columns_is_blank(csv_at(sheet->cells, sheet->students.items[i], column))) return true;
    }
    return false;
}

/* --- by position --- */

static void assign(AnswerColumns *sheet, const Questions *questions, uint32_t column,
                   uint32_t question)
{
    sheet->columns.items[column].kind = COLUMN_ANSWER;
    sheet->columns.items[column].question = question;
    error_set(columns_add_remark(sheet, false), "the column \"%s\" is graded as \"%s\"",
              columns_heading(sheet, column), text_chars(&questions->items[question].name));
}

/* Moodle can put the text of each question into a column "Question 2" beside "Response 2". A text that matches no
 * question of the run may be a translation, so the position then decides. */
static void match_by_question_text(AnswerColumns *sheet, const Questions *questions,
                                   uint32_t response)
{
    uint32_t text_column = columns_question_column(sheet, response);
    if (text_column == COLUMN_NONE) return;
    sheet->columns.items[text_column].role = ROLE_OTHER;
    const char *text = csv_at(sheet->cells, sheet->students.items[0], text_column);
    uint32_t question = columns_find_question(sheet, questions, text);
    uint32_t challenge = columns_find_challenge(&sheet->challenges, text);
    if (question != QUESTION_NONE) assign(sheet, questions, response, question);
    else if (challenge != QUESTION_NONE) {
        assign(sheet, &sheet->challenges, response, challenge);
        sheet->columns.items[response].kind = COLUMN_CHALLENGE;
    }
    if (is_answer(&sheet->columns.items[response]))
        columns_set_cell(sheet, sheet->heading_row, response, text);
}

/* Returns whether the columns can be assigned to the questions in order, columns[i] to questions[i]. They cannot if the
 * cells of a column fit another question instead. */
static bool fit_in_order(const AnswerColumns *sheet, const ColumnQuiz *quiz, const Numbers *columns,
                         const Numbers *questions)
{
    if (columns->count != questions->count) return false;
    for (uint32_t i = 0; i < columns->count; i++) {
        uint32_t column = columns->items[i], question = questions->items[i];
        if (holds_answers(sheet, quiz, column, question)) continue;
        if (only_question(sheet, quiz, column, holds_answers) != QUESTION_NONE) return false;
        if (!fits(sheet, quiz, column, question) &&
            sheet->columns.items[column].role == ROLE_UNKNOWN)
            return false;
    }
    return true;
}

/* Finds questions for the columns whose headings name none. It pairs them, in order, with the questions that lack a
 * column: all, or only the exercises, or only the predictions. If that fails, it judges each column by its cells. */
static void match_by_position(AnswerColumns *sheet, const ColumnQuiz *quiz, const Numbers *columns)
{
    enum { ALL, EXERCISES, PREDICTIONS, CHOICES };
    const Questions *questions = quiz->questions;
    Numbers open[CHOICES] = {{0}};
    for (uint32_t i = 0; i < questions->count; i++) {
        uint32_t question = questions_in_run_order(questions, i);
        if (has_column(sheet, questions, question)) continue;
        array_push(NULL, &open[ALL], question);
        array_push(NULL,
                   &open[questions->items[question].choices.size > 0 ? PREDICTIONS : EXERCISES],
                   question);
    }
    uint32_t choice = sheet->is_shuffled ? CHOICES : ALL;
    while (choice < CHOICES && !fit_in_order(sheet, quiz, columns, &open[choice])) choice++;
    for (uint32_t i = 0; i < columns->count; i++) {
        uint32_t column = columns->items[i], question = QUESTION_NONE;
        if (choice < CHOICES) question = open[choice].items[i];
        else if (sheet->columns.items[column].role != ROLE_UNKNOWN && is_filled(sheet, column)) {
            question = only_question(sheet, quiz, column, holds_answers);
            if (question == QUESTION_NONE) question = only_question(sheet, quiz, column, fits);
        }
        if (question != QUESTION_NONE) assign(sheet, questions, column, question);
    }
    for (uint32_t i = 0; i < CHOICES; i++) array_deinit(NULL, &open[i]);
}

static bool is_numbered(const Column *column)
{
    return column->kind == COLUMN_ABOUT &&
           (column->role == ROLE_RESPONSE || column->role == ROLE_QUESTION);
}

static bool is_unknown(const Column *column)
{
    return column->kind == COLUMN_ABOUT && column->role == ROLE_UNKNOWN;
}

static bool has_answers(const AnswerColumns *sheet)
{
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        if (is_answer(&sheet->columns.items[i])) return true;
    }
    return false;
}

static void match_numbered(AnswerColumns *sheet, const ColumnQuiz *quiz)
{
    Numbers columns = {0};
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        const Column *column = &sheet->columns.items[i];
        if (is_numbered(column) && column->role == ROLE_RESPONSE)
            match_by_question_text(sheet, quiz->questions, i);
    }
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        if (is_numbered(&sheet->columns.items[i])) array_push(NULL, &columns, i);
    }
    /* If no heading is recognised as an answer, as in "Name,Lösung", the table is read like one without headings. */
    bool is_bare = columns.count == 0 && !has_answers(sheet);
    for (uint32_t i = 0; is_bare && i < sheet->columns.count; i++) {
        const char *heading = columns_heading(sheet, i);
        if (is_unknown(&sheet->columns.items[i]) && is_filled(sheet, i) && !strchr(heading, '?') &&
            !columns_near_name(quiz->questions, heading))
            array_push(NULL, &columns, i);
    }
    if (columns.count > 0) match_by_position(sheet, quiz, &columns);
    array_deinit(NULL, &columns);
}

/* --- what is left --- */

static bool heading_looks_like_question(const Questions *questions, const char *heading)
{
    Text words = {0}, name = {0};
    words_fold(heading, &words);
    bool looks =
        strchr(heading, '?') || words_count(text_chars(&words)) > 4 ||
        words_contain_any(text_chars(&words), "prediction|predictions|exercise|answer|answers");
    for (uint32_t i = 0; i < questions->count && !looks; i++) {
        text_clear(&name);
        words_fold(text_chars(&questions->items[i].name), &name);
        looks = words_find(text_chars(&words), text_chars(&name)) ||
                heading_match(heading, &questions->items[i]) != MATCH_NONE;
    }
    text_deinit(&words);
    text_deinit(&name);
    return looks;
}

static bool looks_like_answer(const AnswerColumns *sheet, const ColumnQuiz *quiz, uint32_t i)
{
    const Column *column = &sheet->columns.items[i];
    const Questions *questions = quiz->questions;
    const char *heading = columns_heading(sheet, i), *near = columns_near_name(questions, heading);
    if (!is_filled(sheet, i)) return false;
    if (!is_unknown(column)) return is_numbered(column);
    if (i > 0 && columns_is_canvas(sheet, i - 1)) return false;
    /* In Canvas, the heading of a column of points is their maximum, such as "3.0". */
    if (i > 0 && *heading && heading[strspn(heading, "0123456789.,")] == '\0' &&
        strpbrk(heading, ".,"))
        return false;
    if (heading_looks_like_question(questions, heading)) return true;
    for (uint32_t k = 0; k < questions->count; k++) {
        if (has_column(sheet, questions, k)) continue;
        const Question *question = &questions->items[k];
        const char *name = question->choices.size > 0 ? "predictions" : text_chars(&question->name);
        if ((near && strcmp(near, name) == 0) || holds_answers(sheet, quiz, i, k)) return true;
    }
    return false;
}

static void report_column(AnswerColumns *sheet, const Questions *questions, uint32_t i)
{
    Text names = {0};
    const char *heading = columns_heading(sheet, i), *near = columns_near_name(questions, heading);
    questions_append_names(questions, ", ", &names);
    /* Suggest the nearest valid heading, but not "predictions" (all of them) for one like "prediction 2". */
    if (near && !(strcmp(near, "predictions") == 0 && strpbrk(heading, "0123456789")))
        error_set(columns_add_remark(sheet, true),
                  "the heading \"%s\" is not an exercise; did you mean \"%s\"?", heading, near);
    else
        error_set(
            columns_add_remark(sheet, true),
            "column %u, \"%.200s\", is not graded: its heading does not identify one question; "
            "delete it, or name it one of %s",
            i + 1, heading, text_chars(&names));
    text_deinit(&names);
}

static void report_ambiguous_heading(AnswerColumns *sheet, uint32_t i)
{
    uint32_t found = columns_find_challenge(&sheet->challenges, columns_heading(sheet, i));
    if (is_answer(&sheet->columns.items[i]) || found == QUESTION_NONE) return;
    for (uint32_t k = 0; k < sheet->columns.count; k++) {
        const Column *other = &sheet->columns.items[k];
        if (other->kind == COLUMN_CHALLENGE && other->question == found) return;
    }
    error_set(
        columns_add_remark(sheet, false),
        "column %u, \"%.100s\", is read as data about the student; to grade it, head it \"%s\"",
        i + 1, columns_heading(sheet, i), text_chars(&sheet->challenges.items[found].question));
}

bool columns_match_others(AnswerColumns *sheet, const ColumnQuiz *quiz, Error *err)
{
    const Questions *questions = quiz->questions;
    match_numbered(sheet, quiz);
    uint32_t first = sheet->remarks.count;
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        const Column *column = &sheet->columns.items[i];
        report_ambiguous_heading(sheet, i);
        if (looks_like_answer(sheet, quiz, i)) report_column(sheet, questions, i);
        else if (column->kind == COLUMN_ANSWER && questions->items[column->question].most == 0)
            error_set(
                columns_add_remark(sheet, true),
                "column %u, \"%.200s\", is not graded: none of the choices is correct in this run",
                i + 1, columns_heading(sheet, i));
    }
    if (has_answers(sheet)) return true;
    uint32_t line = sheet->cells->rows.items[sheet->heading_row].line;
    if (sheet->remarks.count > first)
        return error_set(err, "%u: %s", line, sheet->remarks.items[first].text.text);
    Text names = {0};
    questions_append_names(questions, ", ", &names);
    error_set(err, "%u: no heading names a question; name each column with answers one of %s", line,
              text_chars(&names));
    text_deinit(&names);
    return false;
}
