/* grade_programs.c -- grades the programs of a class with a scenario that calls `ask` (grade.h).
 *
 * Each stage of each program is one `slotscope serve --set stage=N`. So it gets a new cluster and a new process, an
 * earlier mistake does not fail it, and `serve` ends whatever the program leaves running. */
#define _XOPEN_SOURCE 700 /* makes <stdlib.h> declare realpath */
#include "sim/base/text/scan.h"
#include "viz/assignment/assignment.h"
#include "viz/assignment/stages.h"
#include "viz/cli/classroom/grade.h"
#include "viz/cli/classroom/submission_files.h"
#include "viz/cli/classroom/workspace.h"
#include "viz/os/capture.h"
#include "viz/os/course_file.h"
#include "viz/os/program.h"
#include "viz/os/scenarios.h"

#include <limits.h>
#include <stdlib.h>

constexpr uint32_t JOBS_PER_CORE = 4; /* a stage mostly waits */
constexpr uint32_t JOBS_MAX = 32;
constexpr uint32_t STAGE_SECONDS = 300; /* only a fault of the grader takes this long */
constexpr uint32_t ERRORS_SHOWN = 1000; /* bytes from the end of a program's standard error */

typedef ARRAY_OF(Text) Words;

typedef struct StageRun {
    Student *student;
    uint32_t stage; /* from 0 */
    Words words;
    Text workspace;
    Error problem; /* why the run has no verdict */
} StageRun;

typedef struct Programs {
    const CommandLine *line;
    const char *const *command;
    Words serve; /* the start of every command line */
    Text self;
    StageVerdicts stages;
    ARRAY_OF(StageRun) runs;
    uint32_t done;
    Progress progress;
} Programs;

/* --- command lines --- */

static Text *add_word(Words *words, const char *word)
{
    array_push(NULL, words, (Text){});
    text_append(&words->items[words->count - 1], "%s", word);
    return &words->items[words->count - 1];
}

static void words_deinit(Words *words)
{
    for (uint32_t i = 0; i < words->count; i++) text_deinit(&words->items[i]);
    array_deinit(NULL, words);
}

/* Returns the words of `serve` up to the program's command. Stage 0 stands for all stages. */
static Words serve_words(const Programs *programs, uint32_t stage)
{
    Words words = {};
    for (uint32_t i = 0; i < programs->serve.count; i++)
        add_word(&words, text_chars(&programs->serve.items[i]));
    if (stage > 0) text_append(add_word(&words, "--set=stage="), "%u", stage);
    add_word(&words, "--");
    return words;
}

static void set_arguments(Capture *capture, const Words *words)
{
    for (uint32_t i = 0; i < words->count; i++)
        array_push(NULL, &capture->arguments, text_chars(&words->items[i]));
}

bool grade_find_assignment(const CommandLine *line, Text *path)
{
    CourseFile course = {};
    const char *name = line->values[OPTION_COURSE].text;
    if (scenario_find(name, path, nullptr) && assignment_is_scenario(text_chars(path))) return true;
    text_clear(path);
    bool is_read = line->trailing > 0 && course_file_read(&course, name, nullptr);
    for (uint32_t i = 0; is_read && i < course.scenarios.count && path->size == 0; i++) {
        if (course.scenarios.items[i].is_assignment)
            text_append(path, "%s", text_chars(&course.scenarios.items[i].path));
    }
    course_file_deinit(&course);
    return path->size > 0;
}

static bool prepare_serve(Programs *programs, const char *scenario, Error *err)
{
    const CommandLine *line = programs->line;
    char absolute[PATH_MAX];
    if (!program_path(&programs->self) || !realpath(scenario, absolute))
        return error_set(err, "the path of %s or of Slotscope cannot be determined", scenario);
    add_word(&programs->serve, text_chars(&programs->self));
    add_word(&programs->serve, "serve");
    add_word(&programs->serve, absolute);
    if (line->values[OPTION_SEED].given)
        text_append(add_word(&programs->serve, "--seed="), "%s", line->values[OPTION_SEED].text);
    for (uint32_t i = 0; i < line->settings.count; i++) {
        RunSetting setting = line->settings.items[i];
        if (strcmp(setting.name, "stage") == 0)
            return error_set(err, "grade runs every stage; remove --set stage");
        text_append(add_word(&programs->serve, "--set="), "%s=%s", setting.name, setting.value);
    }
    return true;
}

/* Returns the last message of `serve`, which follows whatever the program has printed. */
static const char *last_message(Capture *capture)
{
    const char *found = "`slotscope serve` ended without a verdict";
    Text *errors = &capture->errors;
    if (scan_ends(slice_of(text_chars(errors)), "\n")) text_cut(errors, errors->size - 1);
    for (const char *at = text_chars(errors); (at = strstr(at, "slotscope: "));)
        found = at += strlen("slotscope: ");
    return found;
}

/* Lists the stages by grading a program that ends at once, and checks that the first stage can run alone. */
static bool list_stages(Programs *programs, Error *err)
{
    bool ok = true;
    for (uint32_t stage = 0; ok && stage <= 1; stage++) {
        Words words = serve_words(programs, stage);
        Capture capture = {};
        StageVerdicts alone = {};
        add_word(&words, text_chars(&programs->self));
        add_word(&words, "--version");
        set_arguments(&capture, &words);
        capture_run(&capture, 1, &(CaptureBatch){1, STAGE_SECONDS, .errors_kept = ERRORS_SHOWN});
        ok = stages_parse(text_chars(&capture.output), stage == 0 ? &programs->stages : &alone);
        if (stage == 0 && !ok) error_set(err, "%s", last_message(&capture));
        if (stage == 1 && (!ok || alone.count != 1))
            ok = error_set(err,
                           "%s does not run one stage alone; read setting(\"stage\", 0) in it, "
                           "as the scenario `client` does",
                           programs->line->values[OPTION_COURSE].text);
        stage_verdicts_deinit(&alone);
        capture_deinit(&capture);
        words_deinit(&words);
    }
    return ok;
}

/* --- students --- */

static bool read_class(Homework *homework, const char *folder, Error *err)
{
    SubmissionFiles files = {};
    bool ok = submission_files_list(&files, folder, err);
    for (uint32_t i = 0; i < files.count; i++) {
        Error why;
        if (submission_file_check(text_chars(&files.items[i]), &why))
            homework_add_file(homework, text_chars(&files.items[i]), &(Text){}, true);
        else grade_report_add_error(&homework->unread, "%s", why.text);
    }
    submission_files_deinit(&files);
    homework_find_accounts(homework);
    homework_find_programs(homework, folder);
    homework_apply_roster(homework);
    return ok;
}

/* A word of the command names a student's file if it does so for anyone in the class. */
static bool names_a_file(const Homework *homework, const char *word)
{
    const char *name;
    for (uint32_t i = 0; i < homework->students.count; i++) {
        if (homework_find_program(&homework->students.items[i], word, &name) > 0) return true;
    }
    return false;
}

/* Adds the student's command to *words. Returns false, with an error in the report, if a file is missing. */
static bool add_command(const Programs *programs, const Homework *homework, Student *student,
                        Words *words)
{
    for (uint32_t i = 0; i < programs->line->trailing; i++) {
        const char *word = programs->command[i], *name = nullptr;
        uint32_t count = homework_find_program(student, word, &name);
        if (count != 1 && names_a_file(homework, word)) {
            homework_error(&student->paper, text_chars(&student->files),
                           count > 1 ? "several files could be %s; give one of them that name"
                                     : "there is no file like %s; unpack any archive, or have it "
                                       "handed in again",
                           word);
            return false;
        }
        if (count == 1 && strcmp(name, word) != 0) text_append(add_word(words, "./"), "%s", name);
        else add_word(words, word);
    }
    return true;
}

static void add_student(Programs *programs, const Homework *homework, Student *student)
{
    GradeReport *paper = &student->paper;
    text_append(&paper->title, "%s", homework->title);
    for (uint32_t stage = 0; stage < programs->stages.count; stage++) {
        QuestionGrade mark = {.most = 1, .is_verdict = true};
        StageRun run = {student, stage, .words = serve_words(programs, stage + 1)};
        paper->is_ungraded =
            paper->is_ungraded || !add_command(programs, homework, student, &run.words);
        if (paper->is_ungraded) words_deinit(&run.words);
        else array_push(NULL, &programs->runs, run);
        text_append(&mark.name, "stage %u", stage + 1);
        text_append(&mark.question, "%s", text_chars(&programs->stages.items[stage].name));
        text_append(&mark.given, "Not run.");
        array_push(NULL, &paper->marks, mark);
    }
}

/* --- runs --- */

static bool begin_run(void *state, uint32_t number, Capture *capture)
{
    StageRun *run = &((Programs *)state)->runs.items[number];
    run->problem.text[0] = '\0';
    set_arguments(capture, &run->words);
    bool ok = workspace_create(&run->workspace, run->student, &run->problem);
    capture->folder = text_chars(&run->workspace);
    return ok;
}

static void fill_mark(QuestionGrade *mark, const StageVerdict *verdict, const Text *errors)
{
    mark->points = verdict->has_passed;
    text_clear(&mark->given);
    text_append(&mark->given, "%s", verdict->has_passed ? "Passed." : "Failed.");
    text_append(&mark->readable, "%s", text_chars(&verdict->message));
    text_append(&mark->sentence, "%s", text_chars(&verdict->details));
    if (errors->size > 0)
        text_append(&mark->why, "The end of standard error:\n%s", text_chars(errors));
}

static void end_run(void *state, uint32_t number, Capture *capture)
{
    Programs *programs = state;
    StageRun *run = &programs->runs.items[number];
    QuestionGrade *mark = &run->student->paper.marks.items[run->stage];
    StageVerdicts verdicts = {};
    mark->is_open = !stages_parse(text_chars(&capture->output), &verdicts);
    if (!mark->is_open) fill_mark(mark, &verdicts.items[0], &capture->errors);
    else if (!run->problem.text[0]) error_set(&run->problem, "%s", last_message(capture));
    stage_verdicts_deinit(&verdicts);
    capture_deinit(capture);
    workspace_remove(&run->workspace);
    programs->done++;
    progress_count(&programs->progress, programs->done, programs->runs.count, "stages", "");
}

/* Runs the stages, and keeps in programs->runs those that got no verdict. */
static void run_stages(Programs *programs)
{
    uint32_t jobs = (uint32_t)programs->line->values[OPTION_JOBS].number, kept = 0;
    if (jobs == 0)
        jobs = cli_jobs(0) < JOBS_MAX / JOBS_PER_CORE ? JOBS_PER_CORE * cli_jobs(0) : JOBS_MAX;
    size_t size = (programs->runs.count + 1) * sizeof(Capture);
    Capture *captures = mem_alloc(NULL, size);
    programs->done = 0;
    programs->progress = progress_begin();
    capture_run(captures, programs->runs.count,
                &(CaptureBatch){jobs, STAGE_SECONDS, ERRORS_SHOWN, programs, begin_run, end_run});
    progress_clear(&programs->progress);
    mem_free(NULL, captures, size);
    for (uint32_t i = 0; i < programs->runs.count; i++) {
        StageRun *run = &programs->runs.items[i];
        if (run->problem.text[0]) programs->runs.items[kept++] = *run;
        else words_deinit(&run->words);
    }
    programs->runs.count = kept;
}

static bool grade_class(Programs *programs, Homework *homework, Error *err)
{
    for (uint32_t i = 0; i < homework->students.count; i++)
        add_student(programs, homework, &homework->students.items[i]);
    uint32_t all = programs->runs.count, count = all / programs->stages.count;
    if (all == 0) return true;
    report_line(
        "Running %u program%s with your rights, and without a sandbox: the code can use your "
        "files and your network.",
        count, count == 1 ? "" : "s");
    (void)fflush(stdout);
    run_stages(programs);
    if (programs->runs.count == all)
        return error_set(err, "no program was graded: %s", programs->runs.items[0].problem.text);
    run_stages(programs); /* again, for example if another process had taken a node's port */
    for (uint32_t i = 0; i < programs->runs.count; i++) {
        const StageRun *run = &programs->runs.items[i];
        homework_error(&run->student->paper, "", "%s; the grade stays open", run->problem.text);
    }
    return true;
}

int grade_programs(const CommandLine *line, const char *scenario, const Roster *roster)
{
    if (line->trailing == 0 || line->operands.count != line->trailing + 1)
        return cli_refuse("%s grades programs; expected one folder and their command, as in "
                          "`slotscope grade submissions --course %s -- python3 my_client.py`",
                          line->values[OPTION_COURSE].text, line->values[OPTION_COURSE].text);
    Error err = {};
    Homework homework = {.scenarios = &(AssignedList){}, .title = "Program", .roster = roster};
    Programs programs = {.line = line, .command = line->operands.items + 1};
    bool has_error = false;
    interrupt_catch();
    bool ok = read_class(&homework, line->operands.items[0], &err) &&
              prepare_serve(&programs, scenario, &err) && list_stages(&programs, &err) &&
              grade_class(&programs, &homework, &err);
    if (interrupt_signal) ok = error_set(&err, "interrupted; no grades were written");
    ok = ok && grade_write_class(&homework, line, &has_error, &err);
    has_error |= grade_print_errors("not graded", &homework.unread);
    for (uint32_t i = 0; i < programs.runs.count; i++) words_deinit(&programs.runs.items[i].words);
    array_deinit(NULL, &programs.runs);
    stage_verdicts_deinit(&programs.stages);
    words_deinit(&programs.serve);
    text_deinit(&programs.self);
    homework_deinit(&homework);
    if (!ok) return cli_refuse("%s", err.text);
    return has_error ? EXIT_BAD_INPUT : EXIT_FINE;
}
