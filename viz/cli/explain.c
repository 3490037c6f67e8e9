/* explain.c -- `slotscope explain`: the diagnosis of a run at one moment, or of node lists (docs/howto/explain.md).
 *
 * A scenario is run up to that moment, and a trace is replayed, so that repairs can be tested on
 * branches. A trace that this version does not reproduce is diagnosed from its records. */
#include "lua/run/replay.h"
#include "lua/run/trials.h"
#include "sim/analysis/episodes/episodes.h"
#include "sim/twin/view.h"
#include "viz/cli/cli.h"
#include "viz/cli/origin.h"
#include "viz/cli/twin/twin_input.h"
#include "viz/os/progress.h"
#include "viz/os/run_progress.h"
#include "viz/os/unused_options.h"
#include "viz/os/wrong_file.h"
#include "viz/text/explanation.h"
#include "viz/text/list_explanation.h"

#include <stdio.h>
#include <string.h>

/* The run that is diagnosed, simulated or replayed up to the time of --at. */
typedef struct Subject {
    SimTime time; /* the time to diagnose; SIM_TIME_MAX stands for the end until that is known */
    Origin origin;
    bool has_ended; /* `time` is the end of the run */
    Script *script;
    Script *varied; /* the repetition with a change that is being tried */
    Trace *recorded;
    Sim *replayed;
    Sim *sim; /* the script's or the replay's simulator; NULL if there are only trace records */
} Subject;

static void subject_deinit(Subject *subject)
{
    script_destroy(subject->script);
    sim_destroy(subject->replayed);
    trace_destroy(subject->recorded);
    origin_deinit(&subject->origin);
}

/* --- reaching the moment --- */

static bool settle_time(Subject *subject, SimTime end, Error *err)
{
    if (subject->time == SIM_TIME_MAX) subject->time = end;
    return runner_check_time("--at", subject->time, end, err);
}

static bool run_scenario(Subject *subject, Error *err)
{
    bool has_time = subject->time != SIM_TIME_MAX;
    RunGoal goal = {.until = subject->time,
                    .limit = has_time ? RUN_LIMIT_NONE : RUN_LIMIT_ANALYSIS,
                    .remedy = "limit it with --at"};
    subject->script = origin_begin(&subject->origin, ORIGIN_ALL, err);
    if (!subject->script) return false;
    RunStatus status = run_with_progress(subject->script, goal, err);
    if (!runner_is_ok(status)) return false;
    cli_warn_of_stop(subject->script);
    if (!cli_check_settings(subject->script, status, err)) return false;
    subject->sim = script_sim(subject->script);
    subject->has_ended = status == RUN_FINISHED;
    return settle_time(subject, sim_now(subject->sim), err);
}

static bool replay_trace(Subject *subject, const CommandLine *line, const char *path, Error *err)
{
    if (!unused_options_check(line, UNUSED_TRACE, path, err)) return false;
    const Trace *recorded = subject->recorded = file_read_trace(path, err);
    if (!recorded || !settle_time(subject, trace_end(recorded), err)) return false;
    subject->has_ended = subject->time == trace_end(recorded);
    if (!cli_reproduces(recorded)) return true;
    Progress progress = progress_announce("repeating the recorded run");
    subject->sim = subject->replayed = replay_with_decisions(recorded, subject->time, err);
    progress_clear(&progress);
    return subject->sim != NULL;
}

/* --- what would have helped --- */

static Script *open_varied(void *state, const ScriptVariation *variation, uint64_t seed)
{
    Subject *subject = state;
    uint64_t own_seed = subject->origin.seed;
    Error err;
    subject->origin.seed = seed;
    subject->varied = origin_begin_varied(&subject->origin, variation, &err);
    subject->origin.seed = own_seed;
    return subject->varied;
}

static bool advance_varied(void *state, SimTime until, ScriptStatus *status)
{
    Script *script = ((Subject *)state)->varied;
    SimTime slice_end = sim_now(script_sim(script)) + SIM_SEC;
    Error err;
    *status = script_run(script, slice_end < until ? slice_end : until, &err);
    return *status != SCRIPT_RUNNING || slice_end >= until;
}

static void close_varied(void *state)
{
    script_destroy(((Subject *)state)->varied);
}

/* Adds the verdict of a finished run, and the results of the changes. */
static void review_run(const CommandLine *line, Subject *subject, Explanation *explanation)
{
    const Trace *trace = subject->sim ? sim_trace(subject->sim) : subject->recorded;
    Metrics *metrics = metrics_create_totals();
    Episodes *episodes = episodes_create_with(trace, metrics);
    Caption verdict = {0};
    Trials trials;
    episodes_update(episodes, (Moment){trace_count(trace), subject->time}, true);
    episodes_verdict(episodes, &verdict);
    text_append(&explanation->run_verdict, "%s%s%s", text_chars(&verdict.event),
                verdict.effect.size > 0 ? " " : "", text_chars(&verdict.effect));
    metrics_settle(metrics, trace);
    TrialSubject original = {.script = subject->origin.is_retold ? NULL : subject->script,
                             .metrics = metrics,
                             .episodes = episodes};
    trials_init(&trials, &original, explanation_of_run(explanation)->impact,
                (TrialPlayer){open_varied, advance_varied, close_varied, subject});
    if (line->values[OPTION_TRY_CHANGES].given) trials_request(&trials);
    run_trials_with_progress(&trials);
    explanation->alternatives = trials.results;
    trials_deinit(&trials);
    caption_deinit(&verdict);
    episodes_destroy(episodes);
    metrics_destroy(metrics);
}

/* --- the diagnosis --- */

/* Replaces the printed text by the script that --script selects, and says on standard error how to run it. */
static bool choose_script(const CommandLine *line, const Diagnosis *diagnosis, Printer *printer,
                          Error *err)
{
    unsigned number = (unsigned)line->values[OPTION_SCRIPT].number;
    if (number > diagnosis->repairs.count)
        return error_set(
            err, "--script %u: the diagnosis has %u repair%s; omit --script to read it", number,
            diagnosis->repairs.count, diagnosis->repairs.count == 1 ? "" : "s");
    const Repair *repair = &diagnosis->repairs.items[number - 1];
    if (!repair_has_script(repair))
        return error_set(err,
                         "--script %u: that repair has no script; omit --script to read what to do",
                         number);
    text_clear(&printer->out);
    text_append(&printer->out, "%s\n", text_chars(&repair->script));
    fprintf(stderr, "%s\n", SCRIPT_USAGE);
    return true;
}

/* Writes the printed text and the JSON document, and frees both. `diagnosis` has the repairs for --script. */
static int write_results(const CommandLine *line, const Diagnosis *diagnosis, Printer *printer,
                         Text *document, OutFile *json)
{
    Error err = {{0}};
    bool wants_script = line->values[OPTION_SCRIPT].given;
    bool ok =
        !wants_script || json->stream != stdout ||
        error_set(&err,
                  "--script and --json - both write to standard output; the JSON has every script");
    ok = ok && (!wants_script || (unused_options_check(line, UNUSED_ONLY_SCRIPT, NULL, &err) &&
                                  choose_script(line, diagnosis, printer, &err)));
    if (ok && json->stream != stdout)
        fwrite(text_chars(&printer->out), 1, printer->out.size, stdout);
    ok = ok && (!json->stream || outfile_write(json, text_chars(document), document->size, &err));
    text_deinit(&printer->out);
    text_deinit(document);
    if (!ok) return cli_refuse("%s", err.text);
    return wants_script || diagnosis_is_healthy(diagnosis) ? EXIT_FINE : EXIT_NOT_HELD;
}

static int explain(const CommandLine *line, Subject *subject, OutFile *json)
{
    Explanation explanation;
    Printer printer = {.width = cli_width(), .colour = cli_wants_colour()};
    Text document = {0};
    uint32_t first = 0; /* the first cluster that is not healthy, or else the last one */
    Progress progress = progress_announce("testing the forecast and the repairs");
    explanation_init(&explanation, subject->sim, subject->recorded, subject->time);
    progress_clear(&progress);
    if (!subject->has_ended) unused_options_warn(line, UNUSED_BEFORE_END, NULL);
    explanation_print(&explanation, &printer);
    if (json->stream != stdout && !line->values[OPTION_SCRIPT].given) {
        /* The user can read this while the changes are tried. */
        fwrite(text_chars(&printer.out), 1, printer.out.size, stdout);
        fflush(stdout);
        text_clear(&printer.out);
    }
    if (subject->has_ended && impact_is_harmful(&explanation_of_run(&explanation)->impact) &&
        (json->stream || !line->values[OPTION_SCRIPT].given))
        review_run(line, subject, &explanation);
    explanation_print_review(&explanation, &printer);
    if (json->stream) explanation_write_json(&explanation, &document);
    const ExplainedCluster *clusters = explanation.clusters.items;
    while (first + 1 < explanation.clusters.count &&
           diagnosis_is_healthy(&clusters[first].verdict.diagnosis))
        first++;
    int status = write_results(line, &clusters[first].verdict.diagnosis, &printer, &document, json);
    explanation_deinit(&explanation);
    return status;
}

/* --- node lists --- */

static int explain_twin(const CommandLine *line, Twin *twin, OutFile *json)
{
    ListDiagnosis lists;
    Printer printer = {.width = cli_width(), .colour = cli_wants_colour()};
    Text document = {0};
    Error err = {{0}};
    if (!list_diagnosis_init(&lists, twin, &err)) return cli_refuse("%s", err.text);
    list_explanation_print(&lists, line->values[OPTION_DETAILS].given ? LIST_DETAILED : LIST_BRIEF,
                           &printer);
    if (json->stream) list_explanation_write_json(&lists, &document);
    int status = write_results(line, &lists.diagnosis, &printer, &document, json);
    list_diagnosis_deinit(&lists);
    return status;
}

/* --profile takes the place of a missing INFO. */
static bool take_profile(const CommandLine *line, Twin *twin, Error *err)
{
    Rules rules;
    if (!line->values[OPTION_PROFILE].given) return true;
    for (uint32_t i = 0; i < twin->views.count; i++) {
        if (twin_view_release(&twin->views.items[i]).major > 0)
            return unused_options_check(line, UNUSED_KNOWN_RELEASE, NULL, err);
    }
    if (!rules_profile(line->settings.items[0].value, &rules, err)) return false;
    twin->named_release = rules.release;
    return true;
}

static int explain_lists(const CommandLine *line, const TwinInput *input)
{
    const OptionValue *output = &line->values[OPTION_JSON];
    OutFile json = {0};
    Error err = {{0}};
    if (!unused_options_check(line, UNUSED_NODE_LISTS, NULL, &err))
        return cli_refuse("%s", err.text);
    Twin *twin = twin_input_read_texts(input, &err);
    bool ok = twin && take_profile(line, twin, &err) && output_check_stdout(&err) &&
              (!output->given || outfile_open(&json, output->text, &err));
    int status = ok ? explain_twin(line, twin, &json) : cli_refuse("%s", err.text);
    outfile_abandon(&json);
    twin_destroy(twin);
    return status;
}

/* --- the command --- */

static int explain_one_file(const CommandLine *line)
{
    const OptionValue *output = &line->values[OPTION_JSON];
    Subject subject = {.time = line->values[OPTION_AT].number};
    OutFile json = {0};
    Text found = {0};
    Error err = {{0}};
    int status = EXIT_BAD_INPUT;
    bool is_found =
        cli_find_file(line, "a scenario (.lua), a trace or the output of CLUSTER NODES", &found);
    const char *path = text_chars(&found);
    bool is_trace = is_found && file_holds_trace(path);
    bool is_read =
        is_found && !is_trace && origin_read_up_to(&subject.origin, line, TWIN_INPUT_SIZE_MAX);
    /* The operand may be a pipe, so only now that it is read can node lists be told from a scenario. */
    TwinInput piped = {
        .name = strcmp(path, "-") == 0 ? "standard input" : path,
        .text = {(const char *)subject.origin.source.bytes, (uint32_t)subject.origin.source.size}};
    if (is_read && twin_input_is_pasted(path, &piped)) {
        status = explain_lists(line, &piped);
    } else if (is_read && piped.text.size > SCRIPT_SIZE_MAX) {
        cli_refuse("%s exceeds the limit of 1 MiB for a scenario", piped.name);
    } else if (is_trace || is_read) {
        bool ok =
            unused_options_check(line, UNUSED_NO_NODE_LISTS, NULL, &err) &&
            (!output->given || outfile_open(&json, output->text, &err)) &&
            (is_trace ? replay_trace(&subject, line, path, &err) : run_scenario(&subject, &err));
        status = ok ? explain(line, &subject, &json) : cli_refuse("%s", err.text);
    }
    outfile_abandon(&json);
    subject_deinit(&subject);
    text_deinit(&found);
    return status;
}

int cmd_explain(const CommandLine *line)
{
    TwinInput input = {.paths = line->operands.items, .path_count = line->operands.count};
    bool are_lists = twin_input_recognise(input.paths, input.path_count) ||
                     (input.path_count > 1 && !file_is_named_lua(input.paths[0]) &&
                      !file_holds_trace(input.paths[0]));
    return are_lists ? explain_lists(line, &input) : explain_one_file(line);
}
