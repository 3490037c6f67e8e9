/* homework.c -- grades the hand-in files of a class, or of one student for an autograder (grade.h). */
#include "lua/classroom/homework/homework.h"
#include "viz/cli/classroom/assignment.h"
#include "viz/cli/classroom/grade.h"
#include "viz/cli/classroom/submission_files.h"
#include "viz/os/address_space.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/stat.h>

/* --- files --- */

static bool is_in_current_folder(const char *path)
{
    Text folder = {0};
    struct stat here, there;
    text_append(&folder, "%.*s.", (int)(text_file_name(path) - path), path);
    bool is_same = stat(".", &here) == 0 && stat(text_chars(&folder), &there) == 0 &&
                   here.st_dev == there.st_dev && here.st_ino == there.st_ino;
    text_deinit(&folder);
    return is_same;
}

static void add_file(Homework *homework, const char *path)
{
    Text bytes = {0};
    output_protect(path);
    bool is_read = file_read_head(path, HAND_IN_SIZE_MAX + 1, &bytes);
    homework_add_file(homework, path, &bytes, is_read);
    homework->is_here |= is_in_current_folder(path);
    text_deinit(&bytes);
}

/* Adds the hand-in file at `path`, or all files of the folder at `path`, to the homework. */
static bool read_path(Homework *homework, const char *path, Error *err)
{
    struct stat about;
    SubmissionFiles files = {0};
    if (stat(path, &about) != 0)
        return error_set(err, "%s cannot be read: %s", path, strerror(errno));
    if (!S_ISDIR(about.st_mode)) add_file(homework, path);
    bool ok = !S_ISDIR(about.st_mode) || submission_files_list(&files, path, err);
    for (uint32_t i = 0; i < files.count; i++) {
        Error why;
        if (submission_file_check(text_chars(&files.items[i]), &why))
            add_file(homework, text_chars(&files.items[i]));
        else grade_report_add_error(&homework->unread, "%s", why.text);
    }
    submission_files_deinit(&files);
    return ok;
}

/* Reads the folder of --hand-in, or else all operands. An error in one operand does not stop the others. */
static bool read_files(Homework *homework, const CommandLine *line, Error *err)
{
    bool ok = true;
    if (line->values[OPTION_SUBMISSION].given)
        return read_path(homework, line->values[OPTION_SUBMISSION].text, err);
    for (uint32_t i = 0; i < line->operands.count; i++)
        ok &= read_path(homework, line->operands.items[i], err);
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

static bool search_scenarios(const Homework *homework, Assignment *assignment, Error *err)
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
    bool ok = assignment_search(assignment, names.items, count, !homework->is_here, err);
    array_deinit(NULL, &names);
    return ok;
}

static bool read_assignment(Homework *homework, Assignment *assignment, const Origin *origin,
                            Error *err)
{
    const OptionValue *course = &assignment->line->values[OPTION_COURSE];
    homework->is_assigned = origin || course->given;
    if (origin) return assignment_add(assignment, text_chars(&origin->path), &origin->source, err);
    return course->given ? assignment_read(assignment, course->text, err)
                         : search_scenarios(homework, assignment, err);
}

/* --- a class --- */

static void print_scenarios(const Homework *homework)
{
    uint32_t scenarios = homework->scenarios->count;
    for (uint32_t i = 0; i < scenarios; i++) {
        const Assigned *scenario = &homework->scenarios->items[i];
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

static void print_copies(const Homework *homework)
{
    for (uint32_t i = 0; i < homework->files.count; i++) {
        const HomeworkFile *file = &homework->files.items[i];
        if (file->replaced == 0) continue;
        report_line("%s is %s%s", text_chars(&file->path),
                    file->replaced < file->contents.records.count ? "partly " : "",
                    file->is_outdated ? "an earlier state; the latest counts" : "a duplicate");
    }
}

static void print_notices(const Student *student)
{
    const char *name = text_chars(&student->paper.student);
    if (student->is_merged) report_line("%s: merged from several files", name);
    for (const char *at = text_chars(&student->notices); *at;) {
        size_t size = strcspn(at, "\n");
        report_line("%s: %.*s", name, (int)size, at);
        at += size + (at[size] == '\n');
    }
}

bool grade_write_class(Homework *homework, const CommandLine *line, bool *has_error, Error *err)
{
    Gradebook book = {.roster = homework->roster};
    print_copies(homework);
    for (uint32_t i = 0; i < homework->students.count; i++) {
        Student *student = &homework->students.items[i];
        print_notices(student);
        *has_error |= grade_print_errors(text_chars(&student->paper.student), &student->paper);
        homework_add_row(homework, student, &book);
    }
    print_scenarios(homework);
    bool ok = grade_write_book(line, &book, err);
    gradebook_deinit(&book);
    return ok;
}

/* --- the command --- */

static bool grade_students(Homework *homework, Error *err)
{
    homework_find_accounts(homework);
    homework_find_students(homework);
    homework_apply_roster(homework);
    homework_note_origins(homework);
    for (uint32_t i = 0; i < homework->files.count; i++) {
        const HomeworkFile *file = &homework->files.items[i];
        if (file->is_skipped)
            report_line("%s is skipped: %s", text_chars(&file->path), file->problem.text);
    }
    size_t size =
        sizeof(GoalSet) * (1 + (size_t)homework->students.count * homework->scenarios->count);
    GoalSet *shared = address_space_share(size);
    if (!shared) return error_set(err, "there is not enough memory to grade the class");
    bool ok = homework_judge(homework, grade_jobs_run, shared, err);
    address_space_unshare(shared, size);
    for (uint32_t i = 0; ok && i < homework->students.count; i++)
        homework_report(homework, &homework->students.items[i]);
    return ok;
}

int grade_homework(const CommandLine *line, const Origin *origin, const Roster *roster)
{
    Error err = {{0}};
    const OptionValue *submission = &line->values[OPTION_SUBMISSION];
    Assignment assignment = {.line = line};
    Homework homework = {
        .scenarios = &assignment.scenarios, .roster = roster, .is_one_student = submission->given};
    double begun = progress_clock();
    bool has_error = false;
    bool ok =
        read_files(&homework, line, &err) && read_assignment(&homework, &assignment, origin, &err);
    homework.title = text_chars(&assignment.title);
    ok = ok && grade_students(&homework, &err);
    if (ok && submission->given) {
        ok = grade_write_results(line, &homework.students.items[0].paper, begun, &err);
        grade_print_errors(submission->text, &homework.students.items[0].paper);
        grade_print_errors(submission->text, &homework.students.items[0].withheld);
    } else if (ok) {
        ok = grade_write_class(&homework, line, &has_error, &err);
    }
    bool has_unread = grade_print_errors("not graded", &homework.unread);
    has_error |= has_unread && !submission->given;
    homework_deinit(&homework);
    assignment_deinit(&assignment);
    if (!ok) return cli_refuse("%s", err.text);
    return has_error ? EXIT_BAD_INPUT : EXIT_FINE;
}
