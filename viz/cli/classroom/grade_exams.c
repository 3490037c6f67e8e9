/* grade_exams.c -- marks for recorded exams: each is played again, so that only what was really done counts. */
#include "lua/classroom/exam/record.h"
#include "lua/classroom/exam/session.h"
#include "lua/classroom/grading/students.h"
#include "sim/base/text/quote.h"
#include "viz/cli/classroom/grade.h"
#include "viz/cli/classroom/submission_files.h"
#include "viz/os/scenarios.h"

#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>

/* The limit of CPU time. Each try plays the night again. After 22 tries no points are left, so more earn no time. */
#define CPU_SECONDS            10
#define CPU_SECONDS_PER_SCRIPT 8
#define SCRIPTS_MAX            23
#define ERRORS_MAX             20 /* that are listed for one record */

#define TITLE "3 a.m."

typedef struct Submission {
    Text path;
    ExamRecord record;
    Error unusable; /* why it cannot be played; "" if it can */
    bool is_unread; /* so it may be a record */
} Submission;
typedef ARRAY_OF(Submission) Submissions;

/* --- reading --- */

static Submission read_submission(const char *path, const CommandLine *line)
{
    Text text = {0};
    const OptionValue *seed = &line->values[OPTION_SEED], *rules = &line->values[OPTION_RULES];
    Submission submission = {.path = {0}};
    text_append(&submission.path, "%s", path);
    if (grade_read_text(path, &text, &submission.unusable)) {
        exam_record_read(&submission.record, text_chars(&text));
        if (submission.record.seed_line == 0)
            error_set(&submission.unusable, "this is not a recorded exam: its first line must be a "
                                            "seed, as in " EXAM_HEADER_EXAMPLE);
        else if (seed->given && submission.record.header.seed != seed->number)
            error_set(&submission.unusable,
                      "this exam has seed %" PRIu64 ", but seed %" PRIu64 " is required",
                      submission.record.header.seed, seed->number);
        else if (submission.record.header.rules != rules->number)
            error_set(&submission.unusable,
                      "this exam has rules %d, but rules %" PRIu64 " are required; if the class "
                      "took the exam under rules %d, grade it with --rules %d",
                      (int)submission.record.header.rules, rules->number,
                      (int)submission.record.header.rules, (int)submission.record.header.rules);
    }
    text_deinit(&text);
    return submission;
}

static void submission_deinit(Submission *submission)
{
    text_deinit(&submission->path);
    exam_record_deinit(&submission->record);
}

static void submissions_deinit(Submissions *submissions)
{
    for (uint32_t i = 0; i < submissions->count; i++) submission_deinit(&submissions->items[i]);
    array_deinit(NULL, submissions);
}

static bool read_folder(Submissions *submissions, const char *folder, const CommandLine *line,
                        Error *err)
{
    SubmissionFiles files = {0};
    bool ok = submission_files_list(&files, folder, err);
    for (uint32_t i = 0; i < files.count; i++) {
        const char *path = text_chars(&files.items[i]);
        Submission submission = {.is_unread = true};
        if (submission_file_check(path, &submission.unusable))
            submission = read_submission(path, line);
        else text_append(&submission.path, "%s", path);
        array_push(NULL, submissions, submission);
    }
    submission_files_deinit(&files);
    return ok;
}

/* --- one exam --- */

static void begin_paper(const Submission *submission, GradeReport *paper)
{
    QuestionGrade mark = {.most = EXAM_MOST};
    text_append(&paper->title, TITLE);
    text_append(&mark.name, TITLE);
    array_push(NULL, &paper->marks, mark);
    paper->is_ungraded = submission->unusable.text[0] != '\0';
    if (paper->is_ungraded) grade_report_add_error(paper, "%s", submission->unusable.text);
}

/* A line that cannot be done is noted, and the next one counts all the same. */
static void play(Session *session, const ExamRecord *record, GradeReport *paper)
{
    Text out = {0};
    uint32_t errors = 0;
    for (uint32_t i = 0; i < record->lines.count; i++) {
        const RecordLine *line = &record->lines.items[i];
        ExamLine read;
        Error err;
        text_clear(&out);
        if (!exam_is_over(session->exam)) {
            if (!session_line(session, text_chars(&line->text), &out, &err) &&
                errors++ < ERRORS_MAX)
                grade_report_add_error(paper, "Line %u: %s.", line->number, err.text);
        } else if (exam_line_read(text_chars(&line->text), &read, NULL) &&
                   read.kind >= EXAM_LINE_LOOK && read.kind <= EXAM_LINE_REPAIR) {
            grade_report_add_note(paper,
                                  "Line %u and the following ones do not count: the exam was over.",
                                  line->number);
            break;
        }
    }
    if (errors > ERRORS_MAX)
        grade_report_add_error(paper, "%u more lines have errors.", errors - ERRORS_MAX);
    if (session->reads != SESSION_NONE) grade_report_add_error(paper, EXAM_OPEN_SCRIPT);
    exam_give_up(session->exam);
    text_deinit(&out);
}

static void fill_mark(const Exam *exam, QuestionGrade *mark)
{
    mark->points = exam_points(exam);
    text_append(&mark->question, "Diagnose and repair the fault (seed %" PRIu64 ").\n",
                exam_seed(exam));
    session_points(exam, &mark->question);
    text_append(&mark->given, "%s",
                exam_chosen(exam) < EXAM_CHOICES ? exam_cause(exam, exam_chosen(exam))
                                                 : "no diagnosis");
    text_append(&mark->sentence, "Cause: %s", exam_truth(exam));
    if (exam_rules(exam) == EXAM_RULES_2) text_append(&mark->sentence, " ");
    exam_answer_text(exam, &mark->sentence);
}

static void note_rules(const ExamHeader *header, GradeReport *paper)
{
    if (paper->is_ungraded) return;
    text_append(&paper->note, "%srules %d", paper->note.size > 0 ? "; " : "", (int)header->rules);
    if (header->rules != EXAM_RULES_1)
        text_append(&paper->note, "; attempt %" PRIu64, header->attempt);
}

static uint32_t cpu_seconds(void *submissions, uint32_t number)
{
    uint32_t scripts = ((Submission *)submissions)[number].record.scripts;
    return CPU_SECONDS + CPU_SECONDS_PER_SCRIPT * (scripts < SCRIPTS_MAX ? scripts : SCRIPTS_MAX);
}

static bool grade_exam(void *submissions, uint32_t number, GradeReport *paper, Error *err)
{
    const ExamRecord *record = &((Submission *)submissions)[number].record;
    Error why;
    Session session = {.exam = exam_create(record->header.seed, record->header.rules, &why)};
    (void)err;
    paper->is_ungraded = !session.exam;
    if (session.exam) play(&session, record, paper);
    if (session.exam) fill_mark(session.exam, &paper->marks.items[0]);
    else grade_report_add_error(paper, "%s", why.text);
    exam_destroy(session.exam);
    session_deinit(&session);
    return true;
}

/* --- a class: a file or a folder for each student --- */

static bool is_beside(const Submission *a, const Submission *b)
{
    const char *path = text_chars(&a->path), *other = text_chars(&b->path);
    size_t size = (size_t)(text_file_name(path) - path);
    return text_file_name(other) == other + size && strncmp(path, other, size) == 0;
}

/* A file that is no record stands for a student, unless it is hidden or lies beside that student's only record. */
static bool is_attachment(const Submissions *all, uint32_t number)
{
    uint32_t records = 0;
    for (uint32_t i = 0; i < all->count; i++)
        records +=
            all->items[i].record.seed_line > 0 && is_beside(&all->items[number], &all->items[i]);
    const Submission *file = &all->items[number];
    return file->record.seed_line == 0 && !file->is_unread &&
           (records == 1 || *text_file_name(text_chars(&file->path)) == '.');
}

static bool add_folder(Submissions *submissions, const char *folder, const CommandLine *line,
                       Error *err)
{
    Submissions found = {0};
    ARRAY_OF(bool) is_skipped = {0};
    bool ok = read_folder(&found, folder, line, err);
    if (ok && found.count == 0) {
        Submission none = {.unusable = {"this folder has no recorded exam"}};
        text_append(&none.path, "%s%s", folder, folder[strlen(folder) - 1] == '/' ? "" : "/");
        array_push(NULL, submissions, none);
    }
    for (uint32_t i = 0; i < found.count; i++)
        array_push(NULL, &is_skipped, is_attachment(&found, i));
    for (uint32_t i = 0; i < found.count; i++) {
        const Text *path = &found.items[i].path;
        bool is_backup = path->chars[path->size - 1] == '~';
        if (!is_skipped.items[i] && !is_backup) {
            array_push(NULL, submissions, found.items[i]);
            continue;
        }
        report_line("%s is %s; skipped", text_chars(path),
                    is_backup ? "a backup" : "not a recorded exam");
        submission_deinit(&found.items[i]);
    }
    array_deinit(NULL, &is_skipped);
    array_deinit(NULL, &found);
    return ok;
}

static bool refuse_scenario(const char *name, Error *err)
{
    Text word = {0};
    quote_shell_path(&word, name);
    error_set(err,
              "%s is a scenario, not a recorded exam; specify the answers of the class, as in "
              "slotscope grade %s --answers class.csv",
              name, text_chars(&word));
    text_deinit(&word);
    return false;
}

static bool is_lesson(const char *name)
{
    Text path = {0};
    Error ignored;
    bool is_found = scenario_find(name, &path, &ignored) && strcmp(text_chars(&path), name) != 0;
    text_deinit(&path);
    return is_found;
}

static bool read_class(Submissions *submissions, const CommandLine *line, Error *err)
{
    for (uint32_t i = 0; i < line->operands.count; i++) {
        struct stat about;
        const char *name = line->operands.items[i];
        bool exists = stat(name, &about) == 0;
        if (!exists && is_lesson(name)) return refuse_scenario(name, err);
        if (!exists || !S_ISDIR(about.st_mode))
            array_push(NULL, submissions, read_submission(name, line));
        else if (!add_folder(submissions, name, line, err)) return false;
    }
    for (uint32_t i = 0; i < submissions->count; i++) {
        if (submissions->items[i].record.seed_line > 0) return true;
    }
    for (uint32_t i = 0; i < line->operands.count; i++) {
        const char *name = line->operands.items[i], *dot = strrchr(name, '.');
        if (dot && strcmp(dot, ".lua") == 0) return refuse_scenario(name, err);
        if (dot && strcmp(dot, ".csv") == 0 && line->operands.count == 1)
            return error_set(err,
                             "%s is a table, not a recorded exam; specify its scenario, as in "
                             "slotscope grade 10 --answers class.csv",
                             name);
    }
    return true;
}

static void begin_book(const Submissions *submissions, Gradebook *book)
{
    Text heading = {0};
    ARRAY_OF(const char *) paths = {0};
    text_append(&heading, "student");
    array_push(NULL, &book->headings, heading);
    for (uint32_t i = 0; i < submissions->count; i++)
        array_push(NULL, &paths, text_chars(&submissions->items[i].path));
    for (uint32_t i = 0; i < submissions->count; i++) {
        GradeReport paper = {0};
        Text about = {0};
        const Text *name = &submissions->items[i].record.name;
        if (name->size > 0) text_append(&paper.student, "%s", text_chars(name));
        else student_of_path(paths.items, paths.count, i, &paper.student);
        text_append(&about, "%s", text_chars(&paper.student));
        array_push(NULL, &paper.about, about);
        begin_paper(&submissions->items[i], &paper);
        array_push(NULL, &book->papers, paper);
    }
    array_deinit(NULL, &paths);
}

/* Returns whether there was an error among the messages. */
static bool print_messages(const Submissions *submissions, Gradebook *book)
{
    ARRAY_OF(Text) names = {0}, paths = {0}; /* borrowed */
    bool has_error = false;
    for (uint32_t i = 0; i < submissions->count; i++) {
        const GradeReport *paper = &book->papers.items[i];
        const Text *path = &submissions->items[i].path;
        has_error |= grade_print_errors(text_chars(path), paper);
        if (paper->errors.size == 0 && paper->note.size > 0)
            report_line("%s: %s", text_chars(path), text_chars(&paper->note));
        array_push(NULL, &names, paper->student);
        array_push(NULL, &paths, *path);
    }
    grade_note_repeats(book, names.items, paths.items);
    array_deinit(NULL, &names);
    array_deinit(NULL, &paths);
    return has_error;
}

static void report_rules(const Submissions *submissions, uint64_t rules, Gradebook *book)
{
    uint32_t graded = 0;
    for (uint32_t i = 0; i < submissions->count; i++) {
        note_rules(&submissions->items[i].record.header, &book->papers.items[i]);
        graded += !book->papers.items[i].is_ungraded;
    }
    if (graded == 0) return;
    report_line("%u exam%s under %s", graded, graded > 1 ? "s" : "",
                rules == EXAM_RULES_1 ? "rules 1, of version 1.0: a repair alone can pass"
                                      : "rules 2: passing needs the right cause and node");
}

/* A student can type any name, so the path identifies her in the course system. */
static void note_paths(const Submissions *submissions, Gradebook *book)
{
    for (uint32_t i = 0; i < submissions->count; i++) {
        const Submission *submission = &submissions->items[i];
        Text *note = &book->papers.items[i].note;
        if (submission->record.name.size > 0)
            text_append(note, "%sfile %s", note->size > 0 ? "; " : "",
                        text_chars(&submission->path));
    }
}

static int mark_class(const CommandLine *line)
{
    Error err = {{0}};
    Gradebook book = {.is_exam = true};
    Submissions submissions = {0};
    bool ok = read_class(&submissions, line, &err);
    if (ok && line->settings.count > 0) ok = error_set(&err, "an exam takes no --set");
    if (ok) begin_book(&submissions, &book);
    GradeJobs jobs = {book.papers.items, book.papers.count, submissions.items, cpu_seconds,
                      grade_exam};
    ok = ok && grade_jobs_run(&jobs, &err);
    bool has_error = ok && print_messages(&submissions, &book);
    if (ok) report_rules(&submissions, line->values[OPTION_RULES].number, &book);
    if (ok) note_paths(&submissions, &book);
    ok = ok && grade_write_book(line, &book, &err);
    gradebook_deinit(&book);
    submissions_deinit(&submissions);
    if (!ok) return cli_refuse("%s", err.text);
    return has_error ? EXIT_BAD_INPUT : EXIT_FINE;
}

/* --- an autograder: the folder of one student --- */

/* The first record that can be played, so that one from practice does not hide it; or else the first record. */
static Submission *choose_record(const Submissions *files)
{
    Submission *first = NULL;
    for (uint32_t i = 0; i < files->count; i++) {
        if (files->items[i].unusable.text[0] == '\0') return &files->items[i];
        if (!first && files->items[i].record.seed_line > 0) first = &files->items[i];
    }
    return first;
}

static int mark_folder(const CommandLine *line)
{
    Error err = {{0}};
    Submissions files = {0};
    Submission none = {
        .unusable = {"No recorded exam was submitted. slotscope exam -o exam.txt records one."}};
    GradeReport paper = {0};
    double begun = progress_clock();
    bool ok = read_folder(&files, line->values[OPTION_SUBMISSION].text, line, &err);
    Submission *chosen = choose_record(&files);
    begin_paper(chosen ? chosen : &none, &paper);
    if (chosen && files.count > 1)
        grade_report_add_note(&paper, "Of %u files, %s is graded.", files.count,
                              text_chars(&chosen->path));
    GradeJobs jobs = {&paper, 1, chosen, cpu_seconds, grade_exam};
    ok = ok && (!chosen || grade_jobs_run(&jobs, &err));
    if (chosen) note_rules(&chosen->record.header, &paper);
    ok = ok && grade_write_results(line, &paper, begun, &err);
    if (chosen) grade_print_errors(text_chars(&chosen->path), &paper);
    grade_report_deinit(&paper);
    submissions_deinit(&files);
    return ok ? EXIT_FINE : cli_refuse("%s", err.text);
}

int grade_exams(const CommandLine *line)
{
    if (line->values[OPTION_SUBMISSION].given)
        return line->settings.count > 0 ? cli_refuse("an exam takes no --set") : mark_folder(line);
    if (line->operands.count == 0)
        return cli_refuse(
            "missing file; expected a scenario with --answers class.csv, or recorded exams");
    return mark_class(line);
}
