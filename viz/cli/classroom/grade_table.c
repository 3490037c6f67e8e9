/* grade_table.c -- grades a class table: a row for each student, with answers to the questions of a scenario. */
#include "viz/cli/classroom/grade.h"

typedef struct Table {
    Grading *grading;
    const char *file;
    CsvTable cells;
    AnswerColumns sheet;
    Gradebook book;
    /* `answers`, `identities` and `places` each have one element for each student. */
    ARRAY_OF(Answers) answers;
    ARRAY_OF(Text) identities, places; /* who the student is; where: "class.csv:7: Anna" */
} Table;

static void table_deinit(Table *table)
{
    for (uint32_t i = 0; i < table->answers.count; i++) {
        answers_deinit(&table->answers.items[i]);
        text_deinit(&table->identities.items[i]);
        text_deinit(&table->places.items[i]);
    }
    array_deinit(NULL, &table->answers);
    array_deinit(NULL, &table->identities);
    array_deinit(NULL, &table->places);
    gradebook_deinit(&table->book);
    columns_deinit(&table->sheet);
    csv_deinit(&table->cells);
}

/* --- reading --- */

/* Copies the columns that hold no answers, such as names, from the class table to the table of grades, unless empty. */
static void copy_about(Table *table)
{
    const AnswerColumns *sheet = &table->sheet;
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        bool is_used = *columns_heading(sheet, i) != '\0';
        for (uint32_t k = 0; k < sheet->students.count; k++)
            is_used |= *csv_at(&table->cells, sheet->students.items[k], i) != '\0';
        if (!is_used || sheet->columns.items[i].kind >= COLUMN_ANSWER) continue;
        Text heading = {0};
        text_append(&heading, "%s", sheet->has_heading ? columns_heading(sheet, i) : "student");
        if (sheet->columns.items[i].kind == COLUMN_NAME)
            array_push(NULL, &table->book.identity, table->book.headings.count);
        array_push(NULL, &table->book.headings, heading);
        for (uint32_t k = 0; k < sheet->students.count; k++) {
            Text cell = {0};
            text_append(&cell, "%s", csv_at(&table->cells, sheet->students.items[k], i));
            array_push(NULL, &table->book.papers.items[k].about, cell);
        }
    }
}

static void add_student(Table *table, uint32_t row)
{
    GradeReport paper = {0};
    Answers answers = {0};
    Text identity = {0}, place = {0};
    uint32_t line = table->cells.rows.items[row].line;
    columns_student(&table->sheet, row, &paper.student);
    columns_identity(&table->sheet, row, &identity);
    if (paper.student.size == 0) {
        text_append(&paper.student, "line %u", line);
        grade_report_add_error(&paper,
                               "the line has no name; its grades are stored under the line number");
    }
    text_append(&identity, "%s", text_chars(&paper.student));
    text_append(&place, "%s:%u: %s", table->file, line, text_chars(&paper.student));
    answers_from_row(&answers, grading_questions(table->grading), &table->sheet, row, &paper);
    grading_begin_paper(table->grading, &answers, &paper);
    array_push(NULL, &table->book.papers, paper);
    array_push(NULL, &table->answers, answers);
    array_push(NULL, &table->identities, identity);
    array_push(NULL, &table->places, place);
}

/* Has any student answered anything? If not, the table is a blank form or the wrong file. */
static bool has_an_answer(const Table *table)
{
    for (uint32_t i = 0; i < table->book.papers.count; i++) {
        const GradeReport *paper = &table->book.papers.items[i];
        for (uint32_t k = 0; k < paper->marks.count; k++) {
            if (paper->marks.items[k].given.size > 0) return true;
        }
    }
    return false;
}

static bool read_table(Table *table, Error *err)
{
    Text text = {0};
    Error why = {{0}};
    bool ok = grade_read_table(table->file, &text, err);
    if (ok && gradebook_is_table(text_chars(&text)))
        ok = error_set(err, "%s is a table of grades; --answers requires the table of answers",
                       table->file);
    ok = ok && grading_play(table->grading, err);
    if (ok) csv_read(&table->cells, text_chars(&text), text.size);
    text_deinit(&text);
    if (!ok) return false;
    Text notice = {0};
    grading_fit_table(table->grading, &table->cells, &notice);
    if (notice.size > 0) report_line("%s: %s", table->file, text_chars(&notice));
    text_deinit(&notice);
    ColumnQuiz quiz = grading_quiz(table->grading);
    if (!columns_read(&table->sheet, &table->cells, &quiz, &why))
        return error_set(err, "%s:%s", table->file, why.text);
    if (!grading_check_names(table->grading, &table->sheet, err)) return false;
    table->book.separator = table->cells.separator;
    for (uint32_t i = 0; i < table->sheet.students.count; i++)
        add_student(table, table->sheet.students.items[i]);
    copy_about(table);
    return true;
}

/* --- grading --- */

static uint32_t cpu_seconds(void *state, uint32_t student)
{
    (void)student;
    return ((Table *)state)->grading->cpu_seconds;
}

static bool grade_student(void *state, uint32_t student, GradeReport *paper, Error *err)
{
    const Table *table = state;
    return grading_mark(table->grading, &table->answers.items[student], paper, err);
}

static void print_missing(const Table *table)
{
    Text names = {0};
    const Questions *questions = grading_questions(table->grading);
    for (uint32_t i = 0; i < questions_exercise_count(questions); i++) {
        if (!table->answers.items[0].items[i].is_asked)
            text_append(&names, "%s%s", names.size > 0 ? ", " : "",
                        text_chars(&questions->items[i].name));
    }
    if (names.size > 0) report_line("%s has no column for: %s", table->file, text_chars(&names));
    text_deinit(&names);
}

/* Prints the columns that match no question. They may hold answers for another version of the lesson. */
static void print_unknown(const Table *table)
{
    Text names = {0};
    for (uint32_t i = 1; table->sheet.has_heading && i < table->sheet.columns.count; i++) {
        const Column *column = &table->sheet.columns.items[i];
        const char *heading = columns_heading(&table->sheet, i);
        if (column->kind < COLUMN_ANSWER && column->role == ROLE_UNKNOWN && *heading)
            text_append(&names, "%s%s", names.size > 0 ? ", " : "", heading);
    }
    if (names.size > 0)
        report_line("%s: these columns match no question, and are not graded: %s", table->file,
                    text_chars(&names));
    text_deinit(&names);
}

/* Prints the remarks and errors about the table's columns and students. Returns whether there was an error. */
static bool print_messages(Table *table)
{
    bool has_error = false;
    for (uint32_t i = 0; i < table->sheet.remarks.count; i++) {
        const ColumnRemark *remark = &table->sheet.remarks.items[i];
        if (remark->is_error) cli_refuse("%s:%u: %s", table->file, remark->line, remark->text.text);
        else report_line("%s:%u: %s", table->file, remark->line, remark->text.text);
        has_error |= remark->is_error;
    }
    print_missing(table);
    if (!has_error) print_unknown(table);
    grade_note_repeats(&table->book, table->identities.items, table->places.items);
    for (uint32_t i = 0; i < table->book.papers.count; i++)
        has_error |=
            grade_print_errors(text_chars(&table->places.items[i]), &table->book.papers.items[i]);
    return has_error;
}

int grade_table(Grading *grading, const CommandLine *line)
{
    Error err = {{0}};
    Table table = {.grading = grading, .file = line->values[OPTION_ANSWERS].text};
    bool ok = read_table(&table, &err);
    GradeJobs jobs = {table.book.papers.items, table.book.papers.count, &table, cpu_seconds,
                      grade_student};
    ok = ok && grade_jobs_run(&jobs, &err);
    bool has_error = ok && print_messages(&table);
    if (ok && !has_an_answer(&table))
        ok = error_set(&err, "%s has no answer that can be graded, so nothing was written",
                       table.file);
    ok = ok && grade_write_book(line, &table.book, &err);
    table_deinit(&table);
    if (!ok) return cli_refuse("%s", err.text);
    return has_error ? EXIT_BAD_INPUT : EXIT_FINE;
}
