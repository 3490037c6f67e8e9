/* grade_submission.c -- grades what one student has handed in: texts with lines such as "answers = nnyyyynn".
 *
 * Whatever the folder holds, there is a results.json: the course's program waits for it. */
#include "viz/cli/classroom/grade.h"
#include "viz/cli/classroom/submission_files.h"

#include <string.h>

typedef struct Submission {
    Grading *grading;
    Text text; /* of all its files */
} Submission;

/* The scenario itself has lines with "=", too. */
static void read_files(const SubmissionFiles *files, Text *all, GradeReport *paper)
{
    for (uint32_t i = 0; i < files->count; i++) {
        const char *path = text_chars(&files->items[i]), *dot = strrchr(path, '.');
        Text text = {0};
        Error err;
        bool is_scenario = files->count > 1 && dot && strcmp(dot, ".lua") == 0;
        if (!submission_file_check(path, &err)) grade_report_add_error(paper, "%s.", err.text);
        else if (is_scenario || all->size > SCRIPT_SIZE_MAX)
            grade_report_add_note(paper, "%s was not read.", path);
        else if (grade_read_text(path, &text, &err)) text_append(all, "%s\n", text_chars(&text));
        else grade_report_add_note(paper, "%s.", err.text);
        text_deinit(&text);
    }
}

static uint32_t cpu_seconds(void *state, uint32_t number)
{
    (void)number;
    return ((Submission *)state)->grading->cpu_seconds;
}

/* Reading the text belongs to the work that is limited. So the marks are begun again, with the answers. */
static bool grade_submission(void *state, uint32_t number, GradeReport *paper, Error *err)
{
    Submission *submission = state;
    Answers answers = {0};
    GradeReport graded = {0};
    Text notice = {0};
    grading_fit_text(submission->grading, text_chars(&submission->text), &notice);
    ColumnQuiz quiz = grading_quiz(submission->grading);
    (void)number;
    text_append(&graded.note, "%s", text_chars(&paper->note));
    if (notice.size > 0) grade_report_add_note(&graded, "%s", text_chars(&notice));
    text_deinit(&notice);
    answers_from_text(&answers, &quiz, text_chars(&submission->text), &graded);
    grading_begin_paper(submission->grading, &answers, &graded);
    bool ok = grading_mark(submission->grading, &answers, &graded, err);
    grade_report_deinit(paper);
    *paper = graded;
    answers_deinit(&answers);
    return ok;
}

static void begin_paper(Grading *grading, GradeReport *paper)
{
    Answers none = {0};
    GradeReport ignored = {0};
    ColumnQuiz quiz = grading_quiz(grading);
    answers_from_text(&none, &quiz, "", &ignored);
    grading_begin_paper(grading, &none, paper);
    grade_report_deinit(&ignored);
    answers_deinit(&none);
}

int grade_hand_in(Grading *grading, const CommandLine *line)
{
    Error err = {{0}};
    SubmissionFiles files = {0};
    GradeReport paper = {0};
    Submission submission = {.grading = grading};
    double begun = progress_clock();
    const char *folder = line->values[OPTION_SUBMISSION].text;
    bool ok = submission_files_list(&files, folder, &err) && grading_play(grading, &err) &&
              grading_check_names(grading, NULL, &err);
    if (ok) {
        GradeJobs jobs = {&paper, 1, &submission, cpu_seconds, grade_submission};
        begin_paper(grading, &paper);
        read_files(&files, &submission.text, &paper);
        ok = grade_jobs_run(&jobs, &err) && grade_write_results(line, &paper, begun, &err);
        grade_print_errors(folder, &paper);
    }
    text_deinit(&submission.text);
    grade_report_deinit(&paper);
    submission_files_deinit(&files);
    return ok ? EXIT_FINE : cli_refuse("%s", err.text);
}
