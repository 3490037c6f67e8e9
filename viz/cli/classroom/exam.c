/* exam.c -- `slotscope exam`: the exam "3 a.m." in a terminal, or from a file (docs/howto/exam.md).
 *
 * Rules and marks are in lua/exam. Here is where lines come from and where they go. */
#include "lua/classroom/exam/record.h"
#include "lua/classroom/exam/session.h"
#include "lua/classroom/exam/translate.h"
#include "sim/base/text/quote.h"
#include "viz/cli/cli.h"
#include "viz/cli/classroom/grade.h"
#include "viz/os/files.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

/* Seconds on the wall: every answer comes after a multiple of it. How long the simulator has worked would tell how much
 * goes on in the cluster. */
#define BEAT 0.5

typedef struct Sitting {
    Session session;
    const char *output;        /* -o, or NULL */
    OutFile stream;            /* open if the output is a pipe or a device */
    Text record;               /* all lines that have had an effect */
    uint32_t saved;            /* so many bytes of it are in the output */
    bool has_lost_lines;       /* the last attempt to save failed */
    Text pending;              /* the lines of a script that has not ended */
    bool is_terminal, is_live; /* live: somebody waits for each answer */
    uint32_t host;             /* that commands of Redis go to */
    double asked;
    Text name_line; /* of --name, or of the replayed record */
} Sitting;

/* --- the record --- */

/* The record is saved after each command and before its reply is shown, so the program may end at any moment. */
static void save_record(Sitting *sitting)
{
    Error err = {{0}};
    const Text *record = &sitting->record;
    FILE *stream = sitting->stream.stream;
    if (!sitting->output || sitting->saved == record->size) return;
    sigset_t all, before;
    sigfillset(&all);
    bool ok;
    if (stream) {
        fwrite(record->chars + sitting->saved, 1, record->size - sitting->saved, stream);
        ok = true; /* outfile_finish reports an error */
        fflush(stream);
    } else {
        sigprocmask(SIG_BLOCK, &all, &before);
        ok = file_write(sitting->output, record->chars, record->size, &err);
        sigprocmask(SIG_SETMASK, &before, NULL);
    }
    if (ok) sitting->saved = record->size;
    else cli_refuse("%s", err.text);
    sitting->has_lost_lines = !ok;
}

/* An earlier exam in the same file stays until the first command of this one. */
static bool begin_record(Sitting *sitting, const ExamHeader *header, Error *err)
{
    exam_header_write(header, &sitting->record);
    if (sitting->name_line.size > 0)
        text_append(&sitting->record, "%s\n", text_chars(&sitting->name_line));
    if (!sitting->output) return true;
    if (!outfile_open(&sitting->stream, sitting->output, err)) return false;
    if (sitting->stream.temporary.size > 0) outfile_abandon(&sitting->stream);
    if (sitting->stream.stream || output_check_own(sitting->output, NULL, NULL))
        save_record(sitting);
    else sitting->saved = sitting->record.size;
    return true;
}

/* Copies an exam that the new record would replace to a numbered backup, such as mia.txt.~1~. */
static bool keep_earlier_exam(const char *path, Error *err)
{
    Text earlier = {0}, backup = {0};
    ExamRecord record;
    if (path) file_read_head(path, (uint32_t)SCRIPT_SIZE_MAX, &earlier);
    exam_record_read(&record, text_chars(&earlier));
    bool has_step = false, ok = true;
    for (uint32_t i = 0; record.seed_line > 0 && i < record.lines.count; i++) {
        ExamLine read;
        has_step |= exam_line_read(text_chars(&record.lines.items[i].text), &read, NULL) &&
                    read.kind != EXAM_LINE_EMPTY && read.kind != EXAM_LINE_SEED &&
                    read.kind != EXAM_LINE_NAME;
    }
    for (uint32_t n = 1; has_step && (n == 1 || access(text_chars(&backup), F_OK) == 0); n++) {
        text_clear(&backup);
        text_append(&backup, "%s.~%u~", path, n);
    }
    if (has_step) ok = file_write(text_chars(&backup), earlier.chars, earlier.size, err);
    if (has_step && ok) report_line("the exam in %s is kept as %s", path, text_chars(&backup));
    exam_record_deinit(&record);
    text_deinit(&backup);
    text_deinit(&earlier);
    return ok;
}

/* --- lines --- */

static void wait_for_beat(const Sitting *sitting)
{
    if (!sitting->is_live) return;
    double took = progress_clock() - sitting->asked, rest = BEAT;
    while (rest < took) rest += BEAT;
    rest -= took;
    struct timespec time = {0, (long)(rest * 1e9)};
    nanosleep(&time, NULL);
}

static void show(Text *text)
{
    Text safe = {0};
    quote_terminal(&safe, (Slice){text_chars(text), text->size}, TERMINAL_LINES);
    fputs(text_chars(&safe), stdout);
    fflush(stdout);
    text_deinit(&safe);
    text_clear(text);
}

static void prompt(const Sitting *sitting)
{
    if (!sitting->is_terminal) return;
    if (sitting->session.reads != SESSION_NONE) fputs("... ", stdout);
    else printf("n%u> ", sitting->host + 1);
    fflush(stdout);
}

/* One line; false when it was refused. Only what has had an effect is recorded. */
static bool submit(Sitting *sitting, const char *line)
{
    Text out = {0};
    Error err;
    sitting->asked = progress_clock();
    if (!sitting->is_terminal && *line) text_append(&out, "> %s\n", line);
    show(&out);
    uint32_t looks = sitting->session.looks.count;
    sitting->session.is_live = sitting->is_live;
    bool fine = session_line(&sitting->session, line, &out, &err);
    if (sitting->session.looks.count > looks)
        sitting->host = sitting->session.looks.items[looks].host;
    bool is_open = sitting->session.reads != SESSION_NONE;
    text_append(&sitting->pending, "%s\n", line);
    if (!is_open && fine && sitting->pending.size > 1) {
        text_append(&sitting->record, "%s", text_chars(&sitting->pending));
        save_record(sitting);
    }
    if (!is_open) text_clear(&sitting->pending);
    if (!is_open) wait_for_beat(sitting);
    show(&out);
    if (!fine) cli_refuse("%s", err.text);
    text_deinit(&out);
    return fine;
}

/* What a student types is translated first. A line of a script that cannot be is reported at its end. */
static bool carry_out(Sitting *sitting, const char *line)
{
    if (!sitting->is_live) return submit(sitting, line);
    Text translated = {0};
    Error err;
    bool fine = true;
    if (sitting->session.reads != SESSION_NONE)
        (void)exam_translate_script(sitting->session.exam, line, &sitting->host, &translated,
                                    &err); /* else it stays as typed */
    else fine = exam_translate_line(sitting->session.exam, line, &sitting->host, &translated, &err);
    if (fine) fine = submit(sitting, text_chars(&translated));
    else cli_refuse("%s", err.text);
    text_deinit(&translated);
    return fine;
}

/* "try < repair.lua": the file is typed, so that a record has all of it. */
static bool carry_out_file(Sitting *sitting, const char *command, const char *path)
{
    Text text = {0};
    Error err = {{0}};
    bool fine = grade_read_text(path, &text, &err);
    if (!fine) cli_refuse("%s", err.text);
    else carry_out(sitting, command);
    for (char *at = text.chars; fine && at && *at;) {
        size_t size = strcspn(at, "\n");
        bool is_last = at[size] == '\0';
        at[size] = '\0';
        carry_out(sitting, at);
        at += size + !is_last;
    }
    text_deinit(&text);
    return fine && carry_out(sitting, ".");
}

/* *ok becomes false if the line is refused. Returns false for "quit". */
static bool take_line(Sitting *sitting, const char *line, bool *ok)
{
    ExamLine read = {.kind = EXAM_LINE_EMPTY};
    if (sitting->session.reads != SESSION_NONE || !exam_line_read(line, &read, NULL))
        read.kind = EXAM_LINE_EMPTY;
    if (read.kind == EXAM_LINE_QUIT) return false;
    if (read.kind == EXAM_LINE_NAME && !sitting->is_live) return true; /* see take_name */
    bool is_script = read.kind == EXAM_LINE_TRY || read.kind == EXAM_LINE_REPAIR;
    Error err;
    if (is_script && sitting->is_terminal && !exam_check_diagnosed(sitting->session.exam, &err))
        cli_refuse("%s, as in cause frozen n1", err.text);
    else if (is_script && read.script[0] == '<')
        *ok &= carry_out_file(sitting, read.kind == EXAM_LINE_TRY ? "try" : "repair",
                              read.script + 1 + strspn(read.script + 1, " \t"));
    else if (read.kind != EXAM_LINE_SEED) *ok &= carry_out(sitting, line);
    return !exam_is_over(sitting->session.exam);
}

/* --- input --- */

static bool read_input(Sitting *sitting)
{
    char *line = NULL;
    size_t capacity = 0;
    bool ok = true;
    for (bool goes_on = true; goes_on;) {
        prompt(sitting);
        ssize_t size = getline(&line, &capacity, stdin);
        if (size < 0) break;
        while (size > 0 && (line[size - 1] == '\n' || line[size - 1] == '\r')) line[--size] = '\0';
        goes_on = take_line(sitting, line, &ok);
    }
    free(line);
    return ok;
}

static bool replay(Sitting *sitting, const ExamRecord *record)
{
    bool ok = true;
    for (uint32_t i = 0; i < record->lines.count; i++) {
        if (!take_line(sitting, text_chars(&record->lines.items[i].text), &ok)) break;
    }
    return ok;
}

/* --- the command --- */

static bool read_record(const char *path, const CommandLine *line, ExamRecord *record, Error *err)
{
    const OptionValue *seed = &line->values[OPTION_SEED], *rules = &line->values[OPTION_RULES];
    Text text = {0};
    bool ok = grade_read_text(path, &text, err);
    exam_record_read(record, text_chars(&text));
    text_deinit(&text);
    if (!ok) return false;
    if (record->seed_line == 0)
        return error_set(
            err,
            "%s is not a recorded exam: its first line must be a seed, as in " EXAM_HEADER_EXAMPLE,
            path);
    if (rules->given && rules->number != record->header.rules)
        return error_set(err, "%s has rules %d; remove --rules", path, (int)record->header.rules);
    return !seed->given || seed->number == record->header.seed ||
           error_set(err, "%s has seed %" PRIu64 "; remove --seed", path, record->header.seed);
}

/* --name replaces the name of a replayed record. */
static bool take_name(Sitting *sitting, const OptionValue *name, const ExamRecord *record,
                      Error *err)
{
    if (!name->given && record->name.size == 0) return true;
    return exam_name_line(name->given ? name->text : text_chars(&record->name), &sitting->name_line,
                          err);
}

/* `path` is the record that is replayed, or NULL; `trace` is the value of --trace, or NULL. */
static void append_replay(const Sitting *sitting, const char *path, const char *trace, Text *out)
{
    if (!path && !sitting->stream.stream) path = sitting->output;
    text_append(out, "\nTo replay the night in a window%s:\n",
                path || trace ? "" : ", without your commands (-o records them)");
    if (!trace) {
        text_append(out, "  slotscope exam ");
        if (path) quote_shell_path(out, path);
        else text_append(out, "--seed %" PRIu64 " </dev/null", exam_seed(sitting->session.exam));
        if (!path && exam_rules(sitting->session.exam) == EXAM_RULES_1)
            text_append(out, " --rules 1");
        text_append(out, " --trace night.trace\n");
    }
    text_append(out, "  slotscope view ");
    quote_shell_path(out, trace ? trace : "night.trace");
    text_append(out, " --from %u\n", (unsigned)(EXAM_REPLAY / SIM_SEC));
}

static int sit(Sitting *sitting, const ExamRecord *record, const char *path, const char *trace)
{
    Text out = {0};
    session_greet(&sitting->session, &out);
    if (sitting->is_live && sitting->output && sitting->name_line.size == 0)
        text_append(&out, "First put your name into the record, as in name Mia Berg.\n");
    show(&out);
    bool ok = sitting->is_live ? read_input(sitting) : replay(sitting, record);
    if (sitting->session.reads != SESSION_NONE) cli_refuse(EXAM_OPEN_SCRIPT);
    ok &= sitting->session.reads == SESSION_NONE;
    session_end(&sitting->session, &out);
    show(&out);
    session_debrief(&sitting->session, &out);
    append_replay(sitting, sitting->is_live ? NULL : path, trace, &out);
    show(&out);
    text_deinit(&out);
    if (sitting->has_lost_lines) save_record(sitting);
    if (sitting->has_lost_lines || (!ok && !sitting->is_terminal)) return EXIT_BAD_INPUT;
    return exam_points(sitting->session.exam) >= EXAM_PASS ? EXIT_FINE : EXIT_NOT_HELD;
}

int cmd_exam(const CommandLine *line)
{
    Error err = {{0}};
    OutFile trace_file = {0};
    const char *trace = line->values[OPTION_TRACE].text;
    if (!keep_earlier_exam(line->values[OPTION_RECORD].text, &err))
        return cli_refuse("%s", err.text);
    if (line->values[OPTION_VIEW].given)
        return trace ? cli_refuse("--trace is for the terminal; in the window, R replays the night")
                     : cli_start_view(line);
    const OptionValue *name = &line->values[OPTION_NAME], *output = &line->values[OPTION_RECORD];
    ExamRecord record = {.header = exam_new_header(line->values[OPTION_SEED].number,
                                                   (ExamRules)line->values[OPTION_RULES].number,
                                                   output->text, file_read_head)};
    const char *path = line->operands.count > 0 ? line->operands.items[0] : "-";
    bool is_live = strcmp(path, "-") == 0;
    Sitting sitting = {
        .output = output->text, .is_terminal = is_live && isatty(STDIN_FILENO), .is_live = is_live};
    output_protect(path);
    bool ok = line->operands.count <= 1 ||
              error_set(&err, "too many arguments; expected one recorded exam");
    ok =
        ok && (is_live || read_record(path, line, &record, &err)) &&
        take_name(&sitting, name, &record, &err) &&
        (!trace || outfile_open(&trace_file, trace, &err)) &&
        begin_record(&sitting, &record.header, &err) &&
        (sitting.session.exam = exam_create(record.header.seed, record.header.rules, &err)) != NULL;
    int status = ok ? sit(&sitting, &record, path, trace) : EXIT_BAD_INPUT;
    if (ok && trace) ok = outfile_write_trace(&trace_file, exam_trace(sitting.session.exam), &err);
    outfile_abandon(&trace_file);
    if (ok && sitting.stream.stream) ok = outfile_finish(&sitting.stream, &err);
    outfile_abandon(&sitting.stream);
    exam_destroy(sitting.session.exam);
    session_deinit(&sitting.session);
    exam_record_deinit(&record);
    text_deinit(&sitting.pending);
    text_deinit(&sitting.name_line);
    text_deinit(&sitting.record);
    return ok ? status : cli_refuse("%s", err.text);
}
