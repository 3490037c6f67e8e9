/* fork.c -- `slotscope fork`: one past and two futures (docs/howto/sweeps.md).
 *
 * Both are whole runs of the scenario with the same seed; one of them gets a line of Lua at the moment of the fork. So
 * each can be played again by itself. */
#include "lua/run/unused_settings.h"
#include "sim/analysis/branch/diff.h"
#include "sim/trace/record.h"
#include "viz/cli/cli.h"
#include "viz/cli/branch/fork_rules.h"
#include "viz/cli/origin.h"
#include "viz/os/output.h"
#include "viz/os/run_progress.h"
#include "viz/os/unused_options.h"
#include "viz/text/printer.h"
#include "viz/text/record.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

typedef struct Fork {
    Origin origin;
    SimTime at;
    Text change;        /* Lua */
    Script *futures[2]; /* as it was; changed */
    Rules rules[2];     /* just after the fork: a script may change them later */
    SimTime stopped[2]; /* when the script of each stopped early; or SIM_TIME_NEVER */
    Error why[2];
    RunStatus ends[2];
} Fork;

/* --- the two runs --- */

/* Up to the fork; a run that ends before it has no future there. */
static bool reach(const Fork *fork, Script *script, Error *err)
{
    return run_with_progress(script, (RunGoal){.until = fork->at}, err) != RUN_FAILED &&
           runner_check_time("--at", fork->at, sim_now(script_sim(script)), err);
}

/* A mistake in the line itself is told without the place in the scenario, which is another text. */
static bool refuse_change(const Fork *fork, const Error *why, Error *err)
{
    const char *path = text_chars(&fork->origin.path), *text = why->text;
    size_t size = strlen(path);
    const char *end = strncmp(text, path, size) == 0 ? strstr(text + size, ": ") : NULL;
    return error_set(err, "--do: %s", end ? end + 2 : text);
}

static bool play(Fork *fork, int future, Error *err)
{
    Script *script = fork->futures[future] = origin_begin(&fork->origin, 2, err);
    if (!script || !reach(fork, script, err)) return false;
    Error *why = &fork->why[future];
    if (future == 1 && !script_diverge(script, text_chars(&fork->change), why))
        return refuse_change(fork, why, err);
    fork->rules[future] = sim_rules(script_sim(script));
    fork->ends[future] = run_with_progress(script, fork->origin.goal, why);
    bool has_ended = runner_is_ok(fork->ends[future]);
    if (script_has_failed_by_hand(script)) return refuse_change(fork, why, err);
    fork->stopped[future] = has_ended ? script_stopped_at(script) : sim_now(script_sim(script));
    if (has_ended) error_set(why, "it does not expect the change. Nodes and clients keep running.");
    return true;
}

/* As cli_check_settings, but the change may read a setting too. */
static bool check_settings(const Fork *fork, Error *err)
{
    Error problem;
    for (uint32_t i = 0; script_setting(fork->futures[0], i); i++) {
        if (!unused_settings_has(fork->futures[1], RUN_STOPPED, i, &problem) ||
            !unused_settings_has(fork->futures[0], fork->ends[0], i, &problem))
            continue;
        if (!unused_settings_is_pending(fork->futures[0], fork->ends[0], i))
            return error_set(err, "%s", problem.text);
        report_warning(problem.text);
    }
    return true;
}

/* Numbers are those of the same time in both. */
static void level_out(Fork *fork)
{
    Sim *first = script_sim(fork->futures[0]), *second = script_sim(fork->futures[1]);
    SimTime end = sim_now(first) > sim_now(second) ? sim_now(first) : sim_now(second);
    sim_run_until(first, end);
    sim_run_until(second, end);
}

/* --- what it came to --- */

static bool has_equal_numbers(const BranchDiff *parting)
{
    for (uint32_t i = 0; i < parting->rows.count; i++)
        if (parting->rows.items[i].differs) return false;
    return true;
}

/* The earlier one of the two records in which they part. A ping counts only if nothing else differs. */
static void tell_difference(const Fork *fork, const BranchDiff *parting, Printer *printer)
{
    TraceDifference found;
    TraceRecord records[2];
    const Trace *traces[2] = {sim_trace(script_sim(fork->futures[0])),
                              sim_trace(script_sim(fork->futures[1]))};
    if (!trace_difference(traces[0], traces[1], 1, &found) &&
        !trace_difference(traces[0], traces[1], 2, &found)) {
        printer_wrap(printer, "", STYLE_PLAIN,
                     has_equal_numbers(parting) ? "The two branches are identical."
                                                : "The two branches differ only in these numbers.",
                     STYLE_HEADING);
        return;
    }
    uint64_t seqs[2] = {found.first, found.second};
    for (int i = 0; i < 2; i++) {
        records[i].time = SIM_TIME_NEVER;
        if (seqs[i] <= trace_count(traces[i])) trace_get(traces[i], seqs[i], &records[i]);
    }
    int earlier = records[1].time <= records[0].time;
    Text text = {0}, first = {0};
    record_print(traces[earlier], seqs[earlier], &text);
    text_append(&first, "First difference, in branch %d:  ", earlier + 1);
    printer_wrap(printer, text_chars(&first), STYLE_PLAIN, text_chars(&text), STYLE_HEADING);
    text_deinit(&text);
    text_deinit(&first);
}

/* A script that relies on what has not happened ends there; the nodes and clients go on. */
static void tell_stops(const Fork *fork, Printer *printer)
{
    for (int i = 0; i < 2; i++) {
        Text text = {0};
        if (fork->stopped[i] == SIM_TIME_NEVER) continue;
        text_append(&text, "In branch %d the scenario stops at ", i + 1);
        text_append_time(&text, fork->stopped[i]);
        text_append(&text, " s: ");
        printer_wrap(printer, text_chars(&text), STYLE_PLAIN, fork->why[i].text, STYLE_DOUBT);
        text_deinit(&text);
    }
}

static void append_value(const RunNumber *number, Text *out)
{
    Text value = {0};
    if (!number) text_append(&value, "none");
    else if (number->text) text_append(&value, "%s", number->text);
    else number_append(number->value, &value);
    text_append(out, " %13s", text_chars(&value));
    text_deinit(&value);
}

static void tell_numbers(const BranchDiff *parting, Printer *printer)
{
    Text same = {0}, line = {0};
    bool has_head = false;
    for (uint32_t i = 0; i < parting->rows.count; i++) {
        const BranchDiffRow *row = &parting->rows.items[i];
        text_clear(&line);
        if (row->differs && !has_head)
            text_append(&printer->out, "\n%-30s %13s %13s\n", "", "branch 1", "branch 2");
        has_head |= row->differs;
        if (row->differs) {
            text_append(&line, "%-30s", row->name);
            append_value(row->first, &line);
            append_value(row->second, &line);
            printer_verbatim(printer, text_chars(&line), line.size);
        } else {
            text_append(&same, "%s%s ", same.size > 0 ? ", " : "", row->name);
            if (row->first->text) text_append(&same, "%s", row->first->text);
            else number_append(row->first->value, &same);
        }
    }
    text_append(&printer->out, "\n");
    if (same.size > 0)
        printer_wrap(printer, "equal in both: ", STYLE_FAINT, text_chars(&same), STYLE_FAINT);
    text_deinit(&same);
    text_deinit(&line);
}

static bool tell_rules(const Fork *fork, const BranchDiff *parting, Printer *printer, Error *err)
{
    RulesQuestion question = {.origin = &fork->origin,
                              .at = fork->at,
                              .end = sim_now(script_sim(fork->futures[0])),
                              .first = fork->rules[0],
                              .second = fork->rules[1],
                              .parting = parting};
    return fork_tell_rules(&question, printer, err);
}

static bool tell(const Fork *fork, const CommandLine *line, Error *err)
{
    bool fine = true;
    BranchDiff parting;
    Printer printer = {.width = cli_width(), .colour = cli_wants_colour()};
    Text text = {0};
    diff_read(&parting, script_sim(fork->futures[0]), script_sim(fork->futures[1]));
    printer_wrap(&printer, "branch 1  ", STYLE_HEADING, text_chars(&fork->origin.reproduce),
                 STYLE_PLAIN);
    text_append(&text, "identical until ");
    text_append_time(&text, fork->at);
    text_append(&text, " s, then %s", text_chars(&fork->change));
    printer_wrap(&printer, "branch 2  ", STYLE_HEADING, text_chars(&text), STYLE_PLAIN);
    text_append(&printer.out, "\n");
    tell_difference(fork, &parting, &printer);
    tell_stops(fork, &printer);
    tell_numbers(&parting, &printer);
    if (line->values[OPTION_BY_RULE].given) fine = tell_rules(fork, &parting, &printer, err);
    fwrite(text_chars(&printer.out), 1, printer.out.size, stdout);
    text_deinit(&printer.out);
    text_deinit(&text);
    diff_deinit(&parting);
    return fine;
}

/* Before anything is played or written. */
static bool check_traces(const char *name, Error *err)
{
    bool ok = true;
    for (int i = 0; ok && i < 2; i++) {
        Text path = {0};
        text_append(&path, "%s-%d.trace", name, i + 1);
        ok = output_check_own(text_chars(&path), file_head_is_trace, err);
        text_deinit(&path);
    }
    return ok;
}

static bool write_traces(const Fork *fork, const char *name, Error *err)
{
    bool fine = true;
    for (int i = 0; fine && i < 2; i++) {
        Text path = {0};
        text_append(&path, "%s-%d.trace", name, i + 1);
        fine = file_write_trace(text_chars(&path), sim_trace(script_sim(fork->futures[i])), err);
        text_deinit(&path);
    }
    return fine;
}

int cmd_fork(const CommandLine *line)
{
    Error err = {{0}};
    Fork fork = {.at = line->values[OPTION_FORK].number};
    const OptionValue *trace = &line->values[OPTION_TRACE];
    if (!origin_read(&fork.origin, line)) return EXIT_BAD_INPUT;
    bool is_shown = line->values[OPTION_VIEW].given || line->values[OPTION_OUTPUT].given;
    if (!is_shown) unused_options_warn(line, UNUSED_NO_PICTURE, NULL);
    bool fine = cli_branch_change(line, &fork.change, &err);
    fine = fine && (!trace->given || check_traces(trace->text, &err));
    if (fine && line->values[OPTION_OUTPUT].given)
        fine = output_check(line->values[OPTION_OUTPUT].text, &err);
    if (fine && (!is_shown || trace->given || line->values[OPTION_BY_RULE].given)) {
        fine = play(&fork, 0, &err) && play(&fork, 1, &err);
        if (fine && !is_shown) cli_warn_of_stop(fork.futures[0]);
        fine = fine && check_settings(&fork, &err);
        if (fine) level_out(&fork);
        fine = fine && tell(&fork, line, &err);
        fine = fine && (!trace->given || write_traces(&fork, trace->text, &err));
    }
    int status = EXIT_FINE;
    if (fine && is_shown) status = cli_start_view(line); /* it runs both branches itself */
    for (int i = 0; i < 2; i++) script_destroy(fork.futures[i]);
    text_deinit(&fork.change);
    origin_deinit(&fork.origin);
    return fine ? status : cli_refuse("%s", err.text);
}
