/* run.c -- `slotscope run`: a scenario, told as it happens.
 *
 * The run goes in slices of virtual time, so that text and progress appear while it lasts; a slice
 * is invisible in the trace. Standard output depends on file, settings and seed alone; what depends
 * on the clock on the wall goes to standard error, and only to a terminal. */
#include "lua/host/warnings.h"
#include "lua/run/replay.h"
#include "sim/analysis/export/jsonl.h"
#include "viz/cli/cli.h"
#include "viz/cli/lesson_figures.h"
#include "viz/cli/prompt.h"
#include "viz/os/course_file.h"
#include "viz/os/files.h"
#include "viz/os/unused_options.h"
#include "viz/text/metrics.h"
#include "viz/text/narrate.h"
#include "viz/text/story.h"
#include "viz/text/summary.h"

#include "sim/base/text/quote.h"
#include "sim/trace/narration/interruption.h"
#include "sim/trace/record.h"
#include "viz/os/report.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define SLICE (100 * SIM_MS)

typedef struct Run {
    Text found;       /* where the scenario lies */
    const char *path; /* the same */
    Text reproduce;   /* the command line that a failed assert prints */
    Text
        explain; /* the command that says what would have helped; empty if it cannot repeat this run */
    Script *script;
    Printer printer;
    Narrator *narrator;
    StoryPrinter *story;    /* printed at the end, because episodes merge until then; NULL: none */
    LessonFigures *figures; /* NULL unless the text is that of a lesson */
    Summary summary;
    Metrics *metrics;
    OutFile trace, json, measures;
    bool has_level;                /* the user chose what the trace keeps */
    bool tells_story, chose_story; /* what the nodes do is left out; the user said so */
    bool quiet;
    Progress progress;
    SimTime until;
    uint32_t warnings_printed;
} Run;

/* --- text and progress --- */

static void write_text(Run *run)
{
    if (run->printer.out.size == 0) return;
    progress_clear(&run->progress);
    fwrite(text_chars(&run->printer.out), 1, run->printer.out.size, stdout);
    text_clear(&run->printer.out);
    if (isatty(STDOUT_FILENO)) fflush(stdout);
}

/* After a second without anything new to read: how far the run has come. */
static void draw_progress(Run *run)
{
    progress_show(&run->progress, "%.1f s simulated",
                  (double)sim_now(script_sim(run->script)) / SIM_SEC);
}

static uint32_t ask_reader(void *context, uint32_t count)
{
    Run *run = context;
    write_text(run);
    double asked = progress_clock();
    uint32_t choice = prompt_choice(count);
    run->progress.begun += progress_clock() - asked;
    run->progress.due += progress_clock() - asked;
    return choice;
}

static Narrator *create_narrator(Run *run, const Trace *trace)
{
    Narrator *narrator = narrator_create(trace, &run->printer);
    if (run->tells_story) narrator_leave_out_events(narrator);
    if (run->tells_story && prompt_is_possible()) narrator_ask_with(narrator, ask_reader, run);
    return narrator;
}

/* The summary needs only totals. */
static Metrics *create_metrics(const Run *run)
{
    return run->measures.stream ? metrics_create() : metrics_create_totals();
}

/* The prose of a lesson ends without a summary, unless that has a problem to report. */
static bool wants_summary(const Run *run, const Summary *summary)
{
    bool has_idle_settings = summary->idle_settings && summary->idle_settings[0];
    return !run->tells_story || !run->printer.is_lesson || summary->failed > 0 ||
           interrupt_signal || has_idle_settings;
}

/* --- the run --- */

static bool start(Run *run, const CommandLine *line, Error *err)
{
    ByteWriter source = {0};
    ScriptOptions options = cli_run_options(line);
    bool is_read = file_read_scenario(run->path, &source, err);
    options.seed = cli_seed(line, &source);
    run_command_line(&run->reproduce, "run", run->path, &options.seed, options.settings,
                     options.setting_count);
    for (uint32_t i = 0; i < line->files.count; i++) {
        text_append(&run->reproduce, " --rdb ");
        quote_shell_path(&run->reproduce, line->files.items[i]);
    }
    bool needs_seed = options.setting_count > 0 || line->values[OPTION_SEED].given;
    if (line->files.count == 0 && strcmp(run->path, "-") != 0 && !line->values[OPTION_UNTIL].given)
        run_command_line(&run->explain, "explain", line->operands.items[0],
                         needs_seed ? &options.seed : NULL, options.settings,
                         options.setting_count);
    options.is_strict = true;
    options.reproduce = text_chars(&run->reproduce);
    RunUse use = run->trace.stream ? RUN_RECORDED : RUN_STREAMED;
    if (is_read && run->tells_story && !run->quiet)
        run->script = cli_open_narrated(run->path, &source, use, options, err);
    else if (is_read) run->script = cli_open_run(run->path, &source, use, options, err);
    bytes_deinit(&source);
    if (run->script) warnings_check_source(run->script);
    return run->script != NULL;
}

/* Also with --quiet. A reason that the text of the run contains is not repeated. */
static void print_warnings(Run *run)
{
    uint32_t count;
    const ScriptWarning *warnings = script_warnings(run->script, &count);
    for (; run->warnings_printed < count; run->warnings_printed++) {
        const ScriptWarning *warning = &warnings[run->warnings_printed];
        bool is_shown =
            !run->quiet && (warning->is_said || (warning->is_logged && !run->tells_story));
        Text message = {0};
        text_append(&message, "%s", warning->summary.text);
        if (is_shown) text_append(&message, "; see the output of the run for the reason");
        else text_append(&message, ": %s", warning->reason.text);
        progress_clear(&run->progress);
        report_error("slotscope", text_chars(&message));
        text_deinit(&message);
    }
}

/* Decodes each new record once for all readers, while it is still in memory. A quiet run has no reader, unless it
 * writes the measures. */
static void read_records(Run *run)
{
    const Trace *trace = sim_trace(script_sim(run->script));
    if (run->quiet && !run->measures.stream) return;
    for (uint64_t count = trace_count(trace); run->summary.seq < count;) {
        TraceRecord record;
        if (run->story) {
            story_read_next(run->story, &record);
        } else {
            trace_get(trace, run->summary.seq + 1, &record);
            metrics_take(run->metrics, trace, &record);
        }
        summary_take(&run->summary, &record);
        if (!run->quiet && !run->tells_story) narrator_take(run->narrator, &record);
    }
    if (run->quiet || !run->summary.is_lesson) return;
    story_destroy(run->story); /* a lesson has beats instead */
    run->story = NULL;
    if (run->figures) lesson_figures_narrate(run->figures, LESSON_RUNS);
    else narrator_read(run->narrator);
}

static void finish_narration(Run *run)
{
    if (run->figures && !run->story) lesson_figures_narrate(run->figures, LESSON_HAS_ENDED);
    narrator_finish(run->narrator);
}

/* The captions and diagnoses of a story need earlier states. Below level 2, folding the records is cheaper. */
static void add_story_keyframe(const Run *run)
{
    Sim *sim = script_sim(run->script);
    const Trace *trace = sim_trace(sim);
    if (run->story && !run->trace.stream && trace_header(trace)->level == 2 &&
        trace_wants_keyframe(trace))
        sim_add_keyframe(sim);
}

static bool print_step(void *state)
{
    Run *run = state;
    read_records(run);
    add_story_keyframe(run);
    write_text(run);
    print_warnings(run);
    /* Nobody reads the text any more: go on only if a file is wanted. */
    if (ferror(stdout) && !run->trace.stream && !run->json.stream && !run->measures.stream)
        interrupt_signal = SIGPIPE;
    draw_progress(run);
    return !interrupt_signal;
}

typedef struct FileSink {
    ExportSink sink;
    FILE *stream;
} FileSink;

static bool sink_write(ExportSink *sink, const char *chars, size_t size)
{
    FILE *stream = ((FileSink *)sink)->stream;
    return fwrite(chars, 1, size, stream) == size;
}

static bool write_files(Run *run, const VerdictSubject *subject, Error *err)
{
    const Trace *trace = subject->trace;
    if (run->trace.stream && !outfile_write_trace(&run->trace, trace, err)) return false;
    if (run->json.stream) {
        FileSink sink = {.sink = {.write = sink_write}, .stream = run->json.stream};
        run->json.access = file_access_of_trace(trace);
        if (!export_jsonl(trace, &sink.sink, err)) return outfile_fail(&run->json, err);
        if (!outfile_finish(&run->json, err)) return false;
    }
    if (run->measures.stream) {
        Verdict verdict = {0};
        verdict_judge(&verdict, subject, VERDICT_BASIC);
        bool ok = metrics_write(subject->metrics, trace, &verdict, run->measures.stream, err);
        verdict_deinit(&verdict);
        if (!ok) return outfile_fail(&run->measures, err);
        if (!outfile_finish(&run->measures, err)) return false;
    }
    return true;
}

/* A quiet run prints only the expects that failed. */
static void complete_summary(Run *run)
{
    Summary *summary = &run->summary;
    const Sim *sim = script_sim(run->script);
    if (!run->quiet || sim_failed_expects(sim) > 0) summary_read(summary, sim_trace(sim));
    summary->events = sim_event_count(sim);
    summary->bus_bytes = sim_bus_bytes(sim);
    summary->repeated = sim_repeated_calls(sim);
    summary->chose_level =
        !run->has_level && trace_header(sim_trace(sim))->level < 2 && !summary->is_lab;
}

static void record_interruption(Run *run)
{
    Command note = {.kind = CMD_NOTE, .host = HOST_NONE, .text = slice_of(INTERRUPTION_TEXT)};
    note.u.note.type = TRACE_SAY;
    (void)sim_submit(script_sim(run->script), &note, NULL, NULL); /* a note is never refused */
}

static int finish(Run *run, RunStatus end, Error *err)
{
    Summary *summary = &run->summary;
    Text idle = {0};
    Sim *sim = script_sim(run->script);
    VerdictSubject subject = {sim_trace(sim), sim, .metrics = run->metrics};
    bool is_interrupted = end == RUN_STOPPED && interrupt_signal;
    if (is_interrupted) record_interruption(run);
    read_records(run);
    if (run->story) story_print(run->story, run->explain.chars);
    if (!run->quiet || run->measures.stream) metrics_read(run->metrics, sim_trace(sim));
    complete_summary(run);
    sim_idle_settings(sim, &idle);
    summary->idle_settings = text_chars(&idle);
    if (run->quiet) summary_failures(summary, &run->printer);
    else finish_narration(run);
    bool has_summary = !run->quiet && wants_summary(run, summary);
    if (has_summary) summary_print(summary, &subject, &run->printer);
    write_text(run);
    int status = summary->failed > 0 ? EXIT_NOT_HELD : EXIT_FINE;
    if (interrupt_signal) status = 128 + interrupt_signal;
    text_deinit(&idle);
    bool written = write_files(run, &subject, err);
    if (!written) return cli_refuse("%s", err->text);
    if (!is_interrupted && !cli_check_settings(run->script, end, err))
        return cli_refuse("%s", err->text);
    if (run->tells_story && !run->chose_story && !run->quiet)
        puts(has_summary ? "  --log also prints the events of the nodes"
                         : "\n--log also prints the events of the nodes and a summary.");
    if (run->progress.is_terminal && has_summary)
        fprintf(stderr, "(%.2f s of real time)\n", progress_clock() - run->progress.begun);
    return status;
}

static bool open_files(Run *run, const CommandLine *line, Error *err)
{
    const OptionValue *trace = &line->values[OPTION_TRACE], *json = &line->values[OPTION_JSON];
    const OptionValue *measures = &line->values[OPTION_MEASURES];
    if (line->values[OPTION_STORY].given && line->values[OPTION_LOG].given)
        return error_set(err, "--story cannot be combined with --log");
    if (trace->given && !outfile_open(&run->trace, trace->text, err)) return false;
    if (json->given && !outfile_open(&run->json, json->text, err)) return false;
    if (measures->given && !outfile_open(&run->measures, measures->text, err)) return false;
    if (run->trace.stream == stdout || run->json.stream == stdout || run->measures.stream == stdout)
        run->quiet = true; /* the text would be in the way */
    return true;
}

static int run_opened(Run *run, const CommandLine *line, Error *err)
{
    RdbFiles rdb = {0};
    bool is_started = start(run, line, err) &&
                      rdb_files_read(&rdb, line->files.items, line->files.count, err) &&
                      cli_import(&rdb, run->script, err);
    rdb_files_deinit(&rdb);
    if (!is_started) return cli_refuse("%s", err->text);
    if (run->quiet) unused_options_warn(line, UNUSED_NO_NARRATION, NULL);
    run->narrator = create_narrator(run, sim_trace(script_sim(run->script)));
    run->metrics = create_metrics(run);
    if (run->tells_story && !run->quiet) run->story = story_create(run->narrator, run->metrics);
    if (run->story && script_has_beats(run->script))
        run->figures = lesson_figures_create(sim_trace(script_sim(run->script)), run->narrator);
    interrupt_catch();
    RunGoal goal = {.until = run->until, .observe = print_step, .state = run, .step = SLICE};
    RunStatus status = runner_advance(run->script, &goal, err);
    status = cli_check_solutions(run->script, run->path, status, err);
    progress_clear(&run->progress);
    if (status != RUN_FAILED) return finish(run, status, err);
    if (!run->quiet) finish_narration(run);
    write_text(run);
    return cli_refuse("%s", err->text);
}

/* --- a recorded run --- */

/* A recorded run cannot be changed, and --lua prints nothing but the scenario. */
static bool allow_trace(const Run *run, const CommandLine *line, Error *err)
{
    if (!unused_options_check(line, UNUSED_PRINTED_TRACE, run->path, err)) return false;
    for (const Option *option = line->command->options; option->name; option++) {
        if (line->values[OPTION_LUA].given && line->values[option->id].given &&
            option->id != OPTION_LUA)
            return error_set(err, "--lua cannot be combined with %s", option->name);
    }
    return true;
}

static void narrate_trace(Run *run, const Trace *trace, const Summary *summary)
{
    Narrator *narrator = create_narrator(run, trace);
    if (run->tells_story && !summary->is_lesson) {
        Metrics *metrics = metrics_create_totals();
        StoryPrinter *story = story_create(narrator, metrics);
        story_print(story, NULL);
        story_destroy(story);
        metrics_destroy(metrics);
    } else if (run->tells_story && !summary->is_lab) {
        LessonFigures *figures = lesson_figures_create(trace, narrator);
        lesson_figures_narrate(figures, LESSON_HAS_ENDED);
        lesson_figures_destroy(figures);
    }
    narrator_finish(narrator);
    narrator_destroy(narrator);
}

/* Everything but the last line comes from the stored records. */
static void print_trace(Run *run, const VerdictSubject *subject)
{
    const Trace *trace = subject->trace;
    Summary summary = {0};

    summary_read(&summary, trace);
    if (run->quiet) {
        summary_failures(&summary, &run->printer);
    } else {
        narrate_trace(run, trace, &summary);
        summary_print(&summary, subject, &run->printer);
    }
    summary_deinit(&summary);
    write_text(run);
    if (run->quiet || fflush(stdout) != 0) return;
    if (cli_reproduces(trace))
        printf("  simulated again from %u commands: the same run, %016" PRIx64 "\n",
               trace_command_count(trace), trace_hash(trace));
    else puts("  printed from the stored records: this version does not reproduce the run");
}

/* With --json or --measures, the trace is converted and not narrated. */
static int read_trace(Run *run, const CommandLine *line, Error *err)
{
    bool ok = allow_trace(run, line, err) && open_files(run, line, err);
    Trace *trace = ok ? file_read_trace(run->path, err) : NULL;
    if (!trace) return cli_refuse("%s", err->text);
    if (run->quiet || run->json.stream || run->measures.stream)
        unused_options_warn(line, UNUSED_NO_NARRATION, NULL);
    Metrics *measure = create_metrics(run);
    VerdictSubject subject = {trace, .metrics = measure};
    if (run->measures.stream || (!run->quiet && !run->json.stream)) {
        metrics_expect_reads(measure, sim_recorded_reads(trace));
        metrics_read(measure, trace);
    }
    if (!run->json.stream && !run->measures.stream) print_trace(run, &subject);
    else if (run->measures.stream && !run->quiet) {
        Verdict verdict = {0};
        verdict_judge(&verdict, &subject, VERDICT_BASIC);
        metrics_print_verdict(&verdict, &run->printer);
        verdict_deinit(&verdict);
        metrics_print(measure, &run->printer);
    }
    write_text(run);
    ok = write_files(run, &subject, err);
    metrics_destroy(measure);
    trace_destroy(trace);
    return ok ? EXIT_FINE : cli_refuse("%s", err->text);
}

static int print_as_scenario(const char *path)
{
    Error err = {{0}};
    Text text = {0};
    Trace *recorded = file_read_trace(path, &err);
    bool ok = recorded && replay_write_scenario(recorded, path, &text, &err);
    if (ok) fwrite(text_chars(&text), 1, text.size, stdout);
    if (text.size > SCRIPT_SIZE_MAX)
        fprintf(stderr,
                "slotscope: this scenario has %u MiB, but the limit is 1 MiB; shorten it before "
                "you run it\n",
                (text.size >> 20) + 1);
    text_deinit(&text);
    trace_destroy(recorded);
    return ok ? EXIT_FINE : cli_refuse("%s", err.text);
}

/* Why it is none: it cannot be read, or is something else. */
static bool refuse_no_trace(const char *path, Error *err)
{
    ByteWriter source = {0};
    bool is_input = strcmp(path, "-") == 0;
    if (is_input) return error_set(err, "--lua requires a trace file, not standard input");
    bool is_read = file_read(path, SCRIPT_SIZE_MAX, &source, err);
    bytes_deinit(&source);
    return is_read && error_set(err,
                                "%s is not a trace, which --lua requires; `slotscope run "
                                "FILE --trace x.trace` writes one",
                                path);
}

int cmd_run(const CommandLine *line)
{
    Error err = {{0}};
    Run run = {.printer = {.width = cli_width(), .colour = cli_wants_colour()},
               .has_level = line->values[OPTION_LEVEL].given,
               .quiet = line->values[OPTION_QUIET].given,
               .progress = progress_begin(),
               .until = SIM_TIME_MAX};
    if (line->operands.count == 1 && course_file_find(line->operands.items[0], &run.found)) {
        int status = cli_run_course(line, run.found.chars);
        text_deinit(&run.found);
        return status;
    }
    if (!cli_find_file(line, "a scenario (.lua)", &run.found)) {
        text_deinit(&run.found);
        return EXIT_BAD_INPUT;
    }
    run.path = text_chars(&run.found);
    run.tells_story = !line->values[OPTION_LOG].given &&
                      (line->values[OPTION_STORY].given || isatty(STDOUT_FILENO));
    run.chose_story = line->values[OPTION_STORY].given;
    if (line->values[OPTION_UNTIL].given) run.until = line->values[OPTION_UNTIL].number;
    int status = EXIT_BAD_INPUT;
    bool is_over = file_holds_trace(run.path);
    bool prints_lua = line->values[OPTION_LUA].given;
    bool is_ready;
    if (is_over) is_ready = !prints_lua || allow_trace(&run, line, &err);
    else is_ready = prints_lua ? refuse_no_trace(run.path, &err) : open_files(&run, line, &err);
    if (!is_ready) cli_refuse("%s", err.text);
    else if (prints_lua) status = print_as_scenario(run.path);
    else if (is_over) status = read_trace(&run, line, &err);
    else status = run_opened(&run, line, &err);
    outfile_abandon(&run.trace);
    outfile_abandon(&run.json);
    outfile_abandon(&run.measures);
    story_destroy(run.story);
    lesson_figures_destroy(run.figures);
    narrator_destroy(run.narrator);
    summary_deinit(&run.summary);
    metrics_destroy(run.metrics);
    script_destroy(run.script);
    text_deinit(&run.found);
    text_deinit(&run.reproduce);
    text_deinit(&run.explain);
    text_deinit(&run.printer.out);
    return status;
}
