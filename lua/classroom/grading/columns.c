/* columns.c -- finds the headings and the students of a class table (columns.h). */
#include "lua/classroom/grading/columns.h"

#include "lua/classroom/grading/words.h"

#include <string.h>

#define TITLE_ROWS_MAX 30
#define COLUMNS_MAX    2000

bool columns_is_blank(const char *cell)
{
    return *cell == '\0' || strcmp(cell, "-") == 0;
}

const char *columns_heading(const AnswerColumns *sheet, uint32_t column)
{
    return sheet->has_heading ? csv_at(sheet->cells, sheet->heading_row, column) : "";
}

void columns_deinit(AnswerColumns *sheet)
{
    array_deinit(NULL, &sheet->columns);
    array_deinit(NULL, &sheet->students);
    array_deinit(NULL, &sheet->remarks);
    if (!sheet->rewritten) return;
    csv_deinit(sheet->rewritten);
    mem_free(NULL, sheet->rewritten, sizeof(*sheet->rewritten));
}

Error *columns_add_remark(AnswerColumns *sheet, bool is_error)
{
    uint32_t line = sheet->cells->rows.items[sheet->heading_row].line;
    array_push(NULL, &sheet->remarks, (ColumnRemark){.line = line, .is_error = is_error});
    return &sheet->remarks.items[sheet->remarks.count - 1].text;
}

static bool is_name_role(HeadingRole role)
{
    return role == ROLE_NAME || role == ROLE_FIRST_NAME || role == ROLE_LAST_NAME;
}

/* --- the row of headings --- */

/* Takes a row for the headings. Returns how much speaks for that: most if it names questions; 0 if nothing does. */
static uint32_t try_heading(AnswerColumns *sheet, const Questions *questions, uint32_t row)
{
    const CsvRow *found = &sheet->cells->rows.items[row];
    uint32_t known = 0, filled = 0;
    bool has_student = false;
    sheet->has_heading = true;
    sheet->heading_row = row;
    array_clear(&sheet->columns);
    for (uint32_t i = 0; i < found->count && i < COLUMNS_MAX; i++) {
        Column column = {.kind = COLUMN_ABOUT};
        const char *heading = columns_heading(sheet, i);
        column.role = heading_role(heading, &column.number);
        filled += *heading != '\0';
        known += column.role != ROLE_UNKNOWN;
        has_student |= is_name_role(column.role) || column.role == ROLE_EMAIL ||
                       column.role == ROLE_LOGIN || column.role == ROLE_RESPONSE;
        array_push(NULL, &sheet->columns, column);
    }
    uint32_t matched = columns_match_headings(sheet, questions);
    if (matched > 0) return filled > 1 ? 4 * matched + known + 2 : 1;
    return has_student && filled > 1 ? known + 1 : 0;
}

/* A row that names no question holds headings only if it holds no answer: a student may be called "Student One". */
static bool holds_an_answer(const AnswerColumns *sheet, const ColumnQuiz *quiz, uint32_t row)
{
    const CsvTable *cells = sheet->cells;
    uint32_t exercises = questions_exercise_count(quiz->questions), number;
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        if (sheet->columns.items[i].kind != COLUMN_ABOUT) return false;
    }
    for (uint32_t i = 1; i < cells->rows.items[row].used && i <= exercises; i++) {
        const char *cell = csv_at(cells, row, i);
        AnswerFit fit = quiz->fit(quiz->state, i - 1, cell);
        bool has_form = quiz->fit(quiz->state, i - 1, "?") == FIT_MALFORMED;
        if (fit == FIT_RIGHT) return true;
        if (fit == FIT_WRONG && has_form && heading_role(cell, &number) == ROLE_UNKNOWN)
            return true;
    }
    return false;
}

/* Below "Question 1" and "Response 1", each student's row names the questions. */
static bool has_question_column(const AnswerColumns *sheet)
{
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        if (columns_question_column(sheet, i) != COLUMN_NONE) return true;
    }
    return false;
}

/* Below a row of data, only a row that names a question can hold the headings. */
static void find_heading(AnswerColumns *sheet, const ColumnQuiz *quiz)
{
    const CsvTable *cells = sheet->cells;
    uint32_t best = 0, best_row = 0;
    bool is_below_data = false;
    for (uint32_t row = 0; row < cells->rows.count && row <= TITLE_ROWS_MAX; row++) {
        uint32_t score = try_heading(sheet, quiz->questions, row);
        if (has_question_column(sheet)) return;
        bool names_question = false;
        for (uint32_t i = 0; i < sheet->columns.count; i++)
            names_question |= sheet->columns.items[i].kind != COLUMN_ABOUT;
        is_below_data |= holds_an_answer(sheet, quiz, row);
        if (row == 0 && score == 0 && columns_near_name(quiz->questions, csv_at(cells, 0, 1)))
            score = 1;
        if (score > best && (names_question || !is_below_data)) best = score, best_row = row;
    }
    try_heading(sheet, quiz->questions, best_row);
    sheet->has_heading = best > 0;
}

/* Without headings: the student, then the exercises in their order. */
static bool guess_columns(AnswerColumns *sheet, const Questions *questions, Error *err)
{
    const CsvTable *cells = sheet->cells;
    const CsvRow *first = &cells->rows.items[0];
    while (first->count < 2 && first + 1 < cells->rows.items + cells->rows.count) first++;
    if (first->count < 2)
        return error_set(
            err, "%u: only one column; each line needs a student and answers, as in Anna;nyn",
            cells->rows.items[0].line);
    uint32_t exercises = questions_exercise_count(questions);
    if (first->used > exercises + 1 || exercises == 0) {
        Text names = {0};
        questions_append_names(questions, (const char[]){cells->separator, '\0'}, &names);
        error_set(err,
                  "%u: %u columns, but there are %u exercises; add a first line with column "
                  "headings, as in name%c%s",
                  first->line, first->used, exercises, cells->separator, text_chars(&names));
        text_deinit(&names);
        return false;
    }
    sheet->heading_row = (uint32_t)(first - cells->rows.items);
    array_clear(&sheet->columns);
    array_push(NULL, &sheet->columns, (Column){.kind = COLUMN_NAME, .role = ROLE_NAME});
    for (uint32_t i = 0; i < exercises; i++)
        array_push(NULL, &sheet->columns, (Column){.kind = COLUMN_ANSWER, .question = i});
    return true;
}

/* --- the rows of students --- */

/* Tables of several groups, one below the other, repeat their headings. */
static bool repeats_heading(const AnswerColumns *sheet, uint32_t row)
{
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        if (!words_same(csv_at(sheet->cells, row, i), columns_heading(sheet, i))) return false;
    }
    return true;
}

/* A line of dashes, or the fence around a table that was pasted from a message. */
static bool is_rule(const AnswerColumns *sheet, uint32_t row)
{
    const char *cell = csv_at(sheet->cells, row, 0);
    return sheet->cells->rows.items[row].used == 1 && cell[strspn(cell, "`-=_")] == '\0';
}

static const char *first_cell(const AnswerColumns *sheet, uint32_t row, uint32_t *column)
{
    uint32_t count = sheet->cells->rows.items[row].count; /* a cell may begin with NUL */
    for (*column = 0; *column < count && *csv_at(sheet->cells, row, *column) == '\0';) ++*column;
    return csv_at(sheet->cells, row, *column);
}

/* A student whose surname is Mean has a first name or an address, too. */
static bool is_summary(const AnswerColumns *sheet, uint32_t row)
{
    uint32_t first;
    if (!heading_is_summary(first_cell(sheet, row, &first))) return false;
    for (uint32_t i = first + 1; i < sheet->columns.count; i++) {
        HeadingRole role = sheet->columns.items[i].role;
        if ((is_name_role(role) || role == ROLE_EMAIL) &&
            !columns_is_blank(csv_at(sheet->cells, row, i)))
            return false;
    }
    return true;
}

static void find_students(AnswerColumns *sheet)
{
    for (uint32_t row = 0; row < sheet->cells->rows.count; row++) {
        uint32_t column;
        bool is_above = row < sheet->heading_row;
        if (sheet->has_heading && repeats_heading(sheet, row)) continue;
        if (is_rule(sheet, row)) continue;
        if (!is_above && !is_summary(sheet, row)) {
            array_push(NULL, &sheet->students, row);
            continue;
        }
        ColumnRemark remark = {.line = sheet->cells->rows.items[row].line};
        error_set(&remark.text, "\"%.80s\" is read as %s, not as a student",
                  first_cell(sheet, row, &column), is_above ? "a title" : "a summary");
        array_push(NULL, &sheet->remarks, remark);
    }
}

/* --- who the student is --- */

static bool is_address(const char *cell)
{
    const char *at = strchr(cell, '@');
    return at && at > cell && strchr(at, '.') && !strchr(cell, ' ');
}

/* "2026-03-02", "2.3.2026 9:15", "2 March 2026 9:15 AM" */
static bool is_time(const char *cell)
{
    uint32_t joints = 0;
    for (const char *at = cell; *at; at++) {
        if (at == cell || at[-1] < '0' || at[-1] > '9' || at[1] < '0' || at[1] > '9') continue;
        joints += *at == ':' ? 2 : *at == '/' || *at == '-' || *at == '.';
    }
    return joints >= 2;
}

static bool is_no_number(const char *cell)
{
    return cell[strspn(cell, "0123456789 .,")] != '\0';
}

static bool mostly(const AnswerColumns *sheet, uint32_t column, bool (*test)(const char *))
{
    uint32_t filled = 0, passed = 0;
    for (uint32_t i = 0; i < sheet->students.count; i++) {
        const char *cell = csv_at(sheet->cells, sheet->students.items[i], column);
        filled += *cell != '\0';
        passed += *cell != '\0' && test(cell);
    }
    return 2 * passed > filled;
}

/* Cells show addresses and times in any language. If no heading says who the student is, the first column of texts
 * does, or else the first of numbers. */
static void find_names(AnswerColumns *sheet)
{
    Column *fallback = NULL;
    bool has_name = false, is_text = false;
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        Column *column = &sheet->columns.items[i];
        if (column->kind != COLUMN_ABOUT) continue;
        if (column->role == ROLE_UNKNOWN && mostly(sheet, i, is_address)) column->role = ROLE_EMAIL;
        if (column->role == ROLE_UNKNOWN && mostly(sheet, i, is_time)) column->role = ROLE_TIME;
        if (is_name_role(column->role) || column->role == ROLE_EMAIL || column->role == ROLE_LOGIN)
            column->kind = COLUMN_NAME, has_name = true;
        bool is_candidate = column->role == ROLE_ID || (column->role == ROLE_UNKNOWN &&
                                                        !strchr(columns_heading(sheet, i), '?'));
        if (!is_candidate || is_text) continue;
        is_text = mostly(sheet, i, is_no_number);
        if (!fallback || is_text) fallback = column;
    }
    if (!has_name && fallback) *fallback = (Column){.kind = COLUMN_NAME, .role = ROLE_NAME};
}

/* The first cell of this role that says something; Microsoft Forms writes "anonymous" for an address. */
static uint32_t find_cell(const AnswerColumns *sheet, uint32_t row, HeadingRole role)
{
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        const Column *column = &sheet->columns.items[i];
        const char *cell = csv_at(sheet->cells, row, i);
        if (column->kind >= COLUMN_ANSWER || column->role != role || columns_is_blank(cell))
            continue;
        if (role != ROLE_EMAIL || strchr(cell, '@')) return i;
    }
    return UINT32_MAX;
}

void columns_student(const AnswerColumns *sheet, uint32_t row, Text *out)
{
    const CsvTable *cells = sheet->cells;
    uint32_t name = find_cell(sheet, row, ROLE_NAME),
             first = find_cell(sheet, row, ROLE_FIRST_NAME),
             last = find_cell(sheet, row, ROLE_LAST_NAME);
    /* Beside "Vorname", "Name" is the surname; beside "Apellidos", "Nombre" is the first name. */
    if (first != UINT32_MAX && last != UINT32_MAX) name = UINT32_MAX;
    if (strstr(csv_at(cells, row, name), csv_at(cells, row, first))) first = UINT32_MAX;
    if (strstr(csv_at(cells, row, name), csv_at(cells, row, last))) last = UINT32_MAX;
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        if (i == name || i == first || i == last)
            text_append(out, "%s%s", out->size > 0 ? " " : "", csv_at(cells, row, i));
    }
    for (HeadingRole role = ROLE_EMAIL; role <= ROLE_ID && out->size == 0; role++)
        text_append(out, "%s", csv_at(cells, row, find_cell(sheet, row, role)));
}

void columns_identity(const AnswerColumns *sheet, uint32_t row, Text *out)
{
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        if (sheet->columns.items[i].kind != COLUMN_NAME) continue;
        words_fold(csv_at(sheet->cells, row, i), out);
        text_append(out, "\n");
    }
}

static bool refuse_size(const CsvTable *cells, Error *err)
{
    return error_set(err,
                     "%u: a table may have at most %d students and %d cells; split it, and grade "
                     "each part with its own -o",
                     cells->rows.items[cells->rows.count - 1].line, STUDENTS_MAX, CSV_CELLS_MAX);
}

bool columns_read(AnswerColumns *sheet, const CsvTable *cells, const ColumnQuiz *quiz, Error *err)
{
    *sheet = (AnswerColumns){.cells = cells, .challenges = quiz->challenges};
    if (cells->rows.count == 0) return error_set(err, "1: this file contains no students");
    if (cells->is_too_large) return refuse_size(cells, err);
    find_heading(sheet, quiz);
    if (!sheet->has_heading && !guess_columns(sheet, quiz->questions, err)) return false;
    find_students(sheet);
    if (sheet->students.count > STUDENTS_MAX) return refuse_size(cells, err);
    if (sheet->students.count == 0)
        return error_set(err, "%u: this file contains no students",
                         cells->rows.items[sheet->heading_row].line);
    if (!sheet->has_heading) return true;
    find_names(sheet);
    if (!columns_unshuffle(sheet, quiz->questions, err)) return false;
    columns_join_grids(sheet, quiz->questions);
    if (!columns_match_others(sheet, quiz, err)) return false;
    columns_clean_cells(sheet, quiz);
    return true;
}
