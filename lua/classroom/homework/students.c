/* students.c -- assigns the records of all files to students and scenarios (homework.h).
 *
 * Files are one student's if they have the same account, or else the same name, unless they have different work on one
 * scenario. */
#include "lua/classroom/grading/students.h"
#include "sim/base/text/quote.h"
#include "lua/classroom/homework/homework.h"

#include <inttypes.h>
#include <string.h>

/* --- one record --- */

static void append_options(const WorkRecord *record, Text *out)
{
    text_append(out, "--seed %" PRIu64, record->seed);
    for (uint32_t i = 0; i < record->settings.count; i++)
        quote_shell_setting(out, record->settings.items[i].name, record->settings.items[i].value);
}

/* Returns a copy of the seed and settings of a student's work, with this release if none is set. */
static WorkRecord explicit_options(const WorkRecord *record, const char *release)
{
    WorkRecord options = {.seed = record->seed};
    work_set(&options, (RunSetting){"profile", release});
    for (uint32_t i = 0; i < record->settings.count; i++)
        work_set(&options, record->settings.items[i]);
    return options;
}

/* To name the release on which the scenario runs anyway is not another option. */
static bool has_same_options(const Assigned *scenario, const WorkRecord *record)
{
    Rules rules;
    const char *text = trace_header(sim_trace(script_sim(scenario->script)))->profile;
    if (!rules_of_text(text, &rules, NULL)) return work_same_options(record, &scenario->blank);
    bool is_same = false, is_first = work_rules_edition(record) == RULES_EDITION_FIRST;
    for (int i = 0; i < (is_first ? 2 : 1) && !is_same; i++) {
        ReleaseText own = release_label(rules.release);
        const char *release =
            i == 0 ? own.chars : PROFILE_DEFAULT; /* on which the course used to run */
        WorkRecord given = explicit_options(record, release),
                   expected = explicit_options(&scenario->blank, release);
        is_same = work_same_options(&given, &expected);
        work_deinit(&given);
        work_deinit(&expected);
    }
    return is_same;
}

static bool check_options(const Assigned *scenario, const WorkRecord *record, Error *err)
{
    Text given = {0}, expected = {0};
    if (has_same_options(scenario, record)) return true;
    append_options(record, &given);
    append_options(&scenario->blank, &expected);
    error_set(err,
              "it was done with %s instead of %s; it must be done again, or graded separately with "
              "its options",
              text_chars(&given), text_chars(&expected));
    text_deinit(&given);
    text_deinit(&expected);
    return false;
}

static bool check_record(const Assigned *scenario, const WorkRecord *record, Error *err)
{
    if (!check_options(scenario, record, err)) return false;
    return work_same_edition(record, &scenario->blank) ||
           record->summary.questions == scenario->questions.hash ||
           error_set(err,
                     "it is from another edition, whose questions may differ; it must be done "
                     "again, or graded "
                     "separately with that text of the scenario and Slotscope %s",
                     text_chars(&record->version));
}

/* Returns whether the submitted file has gradable work on scenario `index`. A file can hold several runs of one
 * scenario, because practice runs with other seeds or settings are handed in too. */
static bool has_usable(const AssignedList *scenarios, uint32_t index, const HandIn *file)
{
    for (uint32_t i = 0; i < file->records.count; i++) {
        const WorkRecord *record = &file->records.items[i];
        if (assigned_find(scenarios, record) == index &&
            check_record(&scenarios->items[index], record, NULL))
            return true;
    }
    return false;
}

static bool conflicts(const StudentWork *work, const WorkRecord *record)
{
    return work->record && !work_continues(record, work->record) &&
           !work_continues(work->record, record);
}

/* Of two saves of one student's work, returns whether `record` is better than the one kept so far in `work`. More
 * entries win, then the file with more records, and then the shorter path ("a.json" rather than "a (1).json"). */
static bool replaces(const WorkRecord *record, const HomeworkFile *file, const StudentWork *work)
{
    if (record->entries.count != work->record->entries.count)
        return record->entries.count > work->record->entries.count;
    if (file->contents.records.count != work->file->contents.records.count)
        return file->contents.records.count > work->file->contents.records.count;
    return file->path.size < work->file->path.size;
}

static void keep_later(GradeReport *paper, StudentWork *work, WorkRecord *record,
                       HomeworkFile *file)
{
    if (conflicts(work, record)) {
        work->is_ambiguous = true;
        grade_report_add_error(
            paper, "%s is not graded: %s and %s have different work on it; hand in only one",
            text_chars(&record->scenario), text_file_name(text_chars(&work->file->path)),
            text_file_name(text_chars(&file->path)));
        return;
    }
    if (work->record) {
        bool counts = replaces(record, file, work);
        HomeworkFile *dropped = counts ? work->file : file;
        dropped->replaced++;
        dropped->is_outdated |= record->entries.count != work->record->entries.count;
        if (!counts) return;
    }
    work->record = record;
    work->file = file;
}

static void add_record(const Homework *homework, Student *student, HomeworkFile *file,
                       WorkRecord *record)
{
    const char *path = text_chars(&file->path), *name = text_chars(&record->scenario);
    uint32_t index = assigned_find(homework->scenarios, record);
    GradeReport *paper = &student->paper;
    Error why;
    if (index == ASSIGNED_NONE) {
        if (homework->is_assigned)
            homework_note(student, path, "%s is not part of the assignment", name);
        else
            homework_error(
                paper, path,
                "%s is not graded: %s; name your copy or its course file with --course", name,
                homework->is_here ? "scenarios are not taken from a folder with students' files"
                                  : "that scenario was not found");
        return;
    }
    const Assigned *scenario = &homework->scenarios->items[index];
    student->work.items[index].is_handed_in = true;
    if (!check_record(scenario, record, &why)) {
        if (has_usable(homework->scenarios, index, &file->contents))
            homework_note(
                student, path,
                "a second record of %s, with other options or of another edition, is ignored",
                name);
        else homework_error(paper, path, "%s is not graded: %s", name, why.text);
        return;
    }
    if (!work_same_edition(record, &scenario->blank))
        homework_note(student, path,
                      "%s is from another edition with the same questions, and is "
                      "graded on the present one",
                      name);
    keep_later(paper, &student->work.items[index], record, file);
}

/* --- one file --- */

static bool fits(const AssignedList *scenarios, const Student *student, const HomeworkFile *file)
{
    for (uint32_t i = 0; i < file->contents.records.count; i++) {
        const WorkRecord *record = &file->contents.records.items[i];
        uint32_t index = assigned_find(scenarios, record);
        if (index != ASSIGNED_NONE && check_record(&scenarios->items[index], record, NULL) &&
            conflicts(&student->work.items[index], record))
            return false;
    }
    return true;
}

Student *homework_add_student(Homework *homework, const char *name)
{
    Student student = {.account = "", .account_name = ""};
    text_append(&student.paper.student, "%s", name);
    student_key(name, &student.key);
    for (uint32_t i = 0; i < homework->scenarios->count; i++)
        array_push(NULL, &student.work, (StudentWork){0});
    array_push(NULL, &homework->students, student);
    return &homework->students.items[homework->students.count - 1];
}

Student *homework_student_of_account(Homework *homework, const char *account)
{
    for (uint32_t i = 0; i < homework->students.count; i++) {
        if (strcmp(homework->students.items[i].account, account) == 0)
            return &homework->students.items[i];
    }
    return NULL;
}

void homework_give_file(Student *student, const HomeworkFile *file)
{
    student->account = text_chars(&file->account);
    student->account_name = text_chars(&file->account_name);
    array_push(NULL, &student->uploads, file);
    text_append(&student->files, "%s%s", student->files.size > 0 ? ", " : "",
                text_chars(&file->path));
}

static Student *student_of(Homework *homework, const HomeworkFile *file, const char *name)
{
    const char *account = text_chars(&file->account);
    if (homework->is_one_student) return &homework->students.items[0];
    Text key = {0};
    Student *found = NULL;
    student_key(name, &key);
    for (uint32_t i = 0; !found && i < homework->students.count; i++) {
        Student *student = &homework->students.items[i];
        if (strcmp(student->account, account) == 0 &&
            (*account || strcmp(text_chars(&student->key), text_chars(&key)) == 0) &&
            fits(homework->scenarios, student, file))
            found = student;
    }
    if (found && file->contents.student.size > 0 &&
        strcmp(text_chars(&found->key), text_chars(&key)) != 0)
        homework_note(found, text_chars(&file->path), "a file of this account has the name %s",
                      name);
    text_deinit(&key);
    return found ? found : homework_add_student(homework, name);
}

static void append_name(const Homework *homework, uint32_t index, Text *name)
{
    ARRAY_OF(const char *) paths = {0};
    text_append(name, "%s", text_chars(&homework->files.items[index].contents.student));
    if (name->size == 0)
        text_append(name, "%s", text_chars(&homework->files.items[index].account_name));
    if (name->size > 0) return;
    for (uint32_t i = 0; i < homework->files.count; i++)
        array_push(NULL, &paths, text_chars(&homework->files.items[i].path));
    student_of_path(paths.items, paths.count, index, name);
    array_deinit(NULL, &paths);
}

static void add_file(Homework *homework, uint32_t index)
{
    HomeworkFile *file = &homework->files.items[index];
    const char *path = text_chars(&file->path);
    Text name = {0};
    append_name(homework, index, &name);
    Student *student = student_of(homework, file, text_chars(&name));
    homework_give_file(student, file);
    if (file->status != HAND_IN_OK)
        homework_error(&student->paper, path, "problem with %s: %s",
                       homework->is_one_student ? text_file_name(path) : "a file",
                       file->problem.text);
    else if (file->contents.student.size == 0)
        homework_note(student, path, "the file has no student's name");
    else if (homework->is_one_student)
        homework_note(student, path, "handed in by %s", text_chars(&name));
    for (uint32_t i = 0; i < file->contents.records.count; i++)
        add_record(homework, student, file, &file->contents.records.items[i]);
    text_deinit(&name);
}

/* Handles a file that is not a hand-in file. A student who uploaded nothing else still gets a row of grades. */
static void add_foreign(Homework *homework, uint32_t index)
{
    HomeworkFile *file = &homework->files.items[index];
    bool needs_row = file->account.size > 0 &&
                     !homework_student_of_account(homework, text_chars(&file->account));
    if (homework->is_one_student)
        grade_report_add_note(&homework->students.items[0].paper, "%s is skipped: %s",
                              text_file_name(text_chars(&file->path)), file->problem.text);
    else if (needs_row) add_file(homework, index);
    else file->is_skipped = true;
}

/* --- one student --- */

static void settle(const Homework *homework, Student *student)
{
    const HomeworkFile *first = NULL;
    for (uint32_t i = 0; i < student->work.count; i++) {
        StudentWork *work = &student->work.items[i];
        if (work->is_ambiguous) work->record = NULL;
        if (work->record && !first) first = work->file;
        student->is_merged |= work->record && work->file != first;
    }
    if (first) homework_note_missing(homework, student);
    student->paper.is_ungraded = !first;
    if (!first && student->paper.errors.size == 0)
        grade_report_add_error(&student->paper,
                               "no work on %s was handed in; the button Hand in saves it as a file",
                               homework->is_assigned ? homework->title : "any lesson");
}

/* Reports two rows that may be one student's. Two accounts are two students, whatever their names. */
static void note_second_row(const Homework *homework, Student *student)
{
    for (uint32_t i = 0; i < homework->students.count; i++) {
        const Student *other = &homework->students.items[i];
        bool has_accounts = student->account[0] && other->account[0];
        bool is_same_account = strcmp(other->account, student->account) == 0;
        bool is_same_name = strcmp(text_chars(&other->key), text_chars(&student->key)) == 0;
        if (other == student || !(has_accounts ? is_same_account : is_same_name)) continue;
        homework_error(&student->paper, text_chars(&other->files),
                       "a second submission has the same %s but %s, and a row of its own; for one "
                       "student, keep one version%s",
                       has_accounts ? "account" : "name",
                       is_same_account ? "different work" : "another account",
                       has_accounts ? "" : ", and for two, edit \"student\" in their files");
        return;
    }
}

void homework_find_students(Homework *homework)
{
    if (homework->is_one_student) {
        Student *student = homework_add_student(homework, "");
        text_append(&student->paper.note, "%s", text_chars(&homework->unread.errors));
    }
    for (uint32_t i = 0; i < homework->files.count; i++) {
        if (homework->files.items[i].status != HAND_IN_FOREIGN) add_file(homework, i);
    }
    for (uint32_t i = 0; i < homework->files.count; i++) {
        if (homework->files.items[i].status == HAND_IN_FOREIGN) add_foreign(homework, i);
    }
    for (uint32_t i = 0; i < homework->students.count; i++) {
        settle(homework, &homework->students.items[i]);
        note_second_row(homework, &homework->students.items[i]);
    }
}
