/* homework.c -- grades the hand-in files of a class, or of one student for an autograder (homework.h). */
#include "viz/cli/classroom/homework.h"

#include <stdlib.h>

static void homework_deinit(Homework *homework)
{
    for (uint32_t i = 0; i < homework->students.count; i++) {
        grade_report_deinit(&homework->students.items[i].paper);
        grade_report_deinit(&homework->students.items[i].withheld);
        text_deinit(&homework->students.items[i].key);
        text_deinit(&homework->students.items[i].files);
        text_deinit(&homework->students.items[i].notices);
        for (uint32_t k = 0; k < homework->students.items[i].work.count; k++)
            array_deinit(NULL, &homework->students.items[i].work.items[k].open);
        array_deinit(NULL, &homework->students.items[i].work);
    }
    for (uint32_t i = 0; i < homework->files.count; i++) {
        hand_in_deinit(&homework->files.items[i].contents);
        text_deinit(&homework->files.items[i].path);
        text_deinit(&homework->files.items[i].account);
    }
    array_deinit(NULL, &homework->students);
    array_deinit(NULL, &homework->files);
    grade_report_deinit(&homework->unread);
    assignment_deinit(&homework->assignment);
}

/* Reads all that it can, even after an error. */
static bool read_files(Homework *homework, const CommandLine *line, Error *err)
{
    bool ok = true;
    if (line->values[OPTION_SUBMISSION].given)
        return homework_read(homework, line->values[OPTION_SUBMISSION].text, err);
    for (uint32_t i = 0; i < line->operands.count; i++)
        ok &= homework_read(homework, line->operands.items[i], err);
    return ok;
}

bool grade_finds_homework(const CommandLine *line)
{
    Homework homework = {0};
    uint32_t hand_ins = 0, exams = 0;
    read_files(&homework, line, NULL);
    for (uint32_t i = 0; i < homework.files.count; i++) {
        hand_ins += homework.files.items[i].status != HAND_IN_FOREIGN;
        exams += homework.files.items[i].is_exam;
    }
    homework_deinit(&homework);
    return hand_ins > (line->values[OPTION_SUBMISSION].given ? 0 : exams);
}

/* --- the assignment --- */

static int compare_names(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static bool search_scenarios(Homework *homework, Error *err)
{
    ARRAY_OF(const char *) names = {0};
    uint32_t count = 0;
    for (uint32_t i = 0; i < homework->files.count; i++) {
        const HandIn *file = &homework->files.items[i].contents;
        for (uint32_t k = 0; k < file->records.count; k++)
            array_push(NULL, &names, text_chars(&file->records.items[k].scenario));
    }
    if (names.count > 0) qsort(names.items, names.count, sizeof(*names.items), compare_names);
    for (uint32_t i = 0; i < names.count; i++) {
        if (count == 0 || strcmp(names.items[i], names.items[count - 1]) != 0)
            names.items[count++] = names.items[i];
    }
    bool ok = assignment_search(&homework->assignment, names.items, count, !homework->is_here, err);
    array_deinit(NULL, &names);
    return ok;
}

static bool read_assignment(Homework *homework, const Origin *origin, Error *err)
{
    Assignment *assignment = &homework->assignment;
    const OptionValue *course = &assignment->line->values[OPTION_COURSE];
    homework->is_assigned = origin || course->given;
    if (origin) return assignment_add(assignment, text_chars(&origin->path), &origin->source, err);
    return course->given ? assignment_read(assignment, course->text, err)
                         : search_scenarios(homework, err);
}

/* --- a class --- */

static void print_scenarios(const Homework *homework)
{
    uint32_t scenarios = homework->assignment.scenarios.count;
    for (uint32_t i = 0; i < scenarios; i++) {
        const Assigned *scenario = &homework->assignment.scenarios.items[i];
        uint32_t count = 0;
        for (uint32_t k = 0; k < homework->students.count; k++)
            count += homework->students.items[k].work.items[i].record != NULL;
        report_line("%s: maximum %u, graded for %u of %u", text_chars(&scenario->path),
                    work_score(&scenario->blank, &scenario->questions).maximum, count,
                    homework->students.count);
    }
    if (scenarios > 1 && !homework->is_assigned)
        report_line("All %u scenarios count for every student; to choose them, use --course FILE",
                    scenarios);
}

/* Adds a cell to the last row; the first row also adds its heading. */
static void add_cell(Gradebook *book, const char *heading, const char *value)
{
    Text cell = {0}, title = {0};
    text_append(&cell, "%s", value);
    array_push(NULL, &book->papers.items[book->papers.count - 1].about, cell);
    if (book->papers.count > 1) return;
    text_append(&title, "%s", heading);
    array_push(NULL, &book->headings, title);
}

/* The book takes the student's paper. */
static void add_row(Gradebook *book, const Assignment *assignment, Student *student)
{
    array_push(NULL, &book->papers, student->paper);
    add_cell(book, "student", text_chars(&student->paper.student));
    add_cell(book, "files", text_chars(&student->files));
    student->paper = (GradeReport){0};
    for (uint32_t i = 0; student->work.count > 1 && i < student->work.count; i++) {
        const Assigned *scenario = &assignment->scenarios.items[i];
        const WorkRecord *record = student->work.items[i].record;
        char points[16] = "";
        if (record && !homework_is_open(&student->work.items[i], NULL))
            snprintf(points, sizeof(points), "%u", work_score(record, &scenario->questions).points);
        add_cell(book, text_chars(&scenario->blank.scenario), points);
    }
}

static bool write_class(Homework *homework, bool *has_error, Error *err)
{
    Gradebook book = {0};
    homework_print_copies(homework);
    for (uint32_t i = 0; i < homework->students.count; i++) {
        Student *student = &homework->students.items[i];
        homework_print_notices(student);
        *has_error |= grade_print_errors(text_chars(&student->paper.student), &student->paper);
        add_row(&book, &homework->assignment, student);
    }
    print_scenarios(homework);
    bool ok = grade_write_book(homework->assignment.line, &book, err);
    gradebook_deinit(&book);
    return ok;
}

int grade_homework(const CommandLine *line, const Origin *origin)
{
    Error err = {{0}};
    const OptionValue *submission = &line->values[OPTION_SUBMISSION];
    Homework homework = {.assignment.line = line, .is_one_student = submission->given};
    double begun = progress_clock();
    bool has_error = false;
    bool ok = read_files(&homework, line, &err) && read_assignment(&homework, origin, &err);
    if (ok) homework_find_accounts(&homework);
    if (ok) homework_find_students(&homework);
    ok = ok && homework_judge(&homework, &err);
    for (uint32_t i = 0; ok && i < homework.students.count; i++)
        homework_report(&homework, &homework.students.items[i]);
    if (ok && submission->given) {
        ok = grade_write_results(line, &homework.students.items[0].paper, begun, &err);
        grade_print_errors(submission->text, &homework.students.items[0].paper);
        grade_print_errors(submission->text, &homework.students.items[0].withheld);
    } else if (ok) {
        ok = write_class(&homework, &has_error, &err);
    }
    bool has_unread = grade_print_errors("not graded", &homework.unread);
    has_error |= has_unread && !submission->given;
    homework_deinit(&homework);
    if (!ok) return cli_refuse("%s", err.text);
    return has_error ? EXIT_BAD_INPUT : EXIT_FINE;
}
