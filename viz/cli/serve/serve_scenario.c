/* serve_scenario.c -- the scenario of `slotscope serve`: its run in real time, and its part in the exit status. */
#include "lua/host/warnings.h"
#include "viz/cli/serve/serve.h"
#include "viz/os/files.h"
#include "viz/text/summary.h"

#include <inttypes.h>
#include <string.h>
#include <time.h>

#define REST_MINUTES 10 /* the most virtual time simulated after the user's program has ended */
#define REST_SLICE   (100 * SIM_MS)

/* --- the run --- */

static uint16_t pick_port(void *state, uint32_t number, Error *err)
{
    return free_ports_get(state, number, err);
}

static void describe_cluster(const OptionValue *values, Text *source)
{
    text_append(source,
                "local c = cluster { primaries = %" PRIu64 ", replicas = %" PRIu64
                ", node_timeout = \"%" PRIu64
                "ms\", repl_diskless_sync_delay = 0, formed = true }\n",
                values[OPTION_PRIMARIES].number, values[OPTION_REPLICAS].number,
                values[OPTION_NODE_TIMEOUT].number / SIM_MS);
}

/* The seed of a saved scenario replaces that of the plan, so the command that repeats the run is written here. */
static Script *create_script(Serving *serving, ScriptOptions options, Error *err)
{
    bool is_generated = serving->plan.is_generated;
    const char *path = is_generated ? "serve" : text_chars(&serving->scenario.path);
    Script *script = NULL;
    ByteWriter file = {0};
    Text source = {0};
    RunUse use = serving->record.stream ? RUN_RECORDED : RUN_STREAMED;
    if (is_generated) {
        describe_cluster(serving->line->values, &source);
        bytes_put_raw(&file, source.chars, source.size);
    }
    if (is_generated || file_read_scenario(path, &file, err)) {
        cli_find_seed(serving->line, &file, &serving->plan.seed);
        serve_command_line(serving->line, serving->plan.seed, &serving->reproduce);
        options.seed = serving->plan.seed;
        options.reproduce = text_chars(&serving->reproduce);
        script = cli_open_run(path, &file, use, options, err);
    }
    bytes_deinit(&file);
    text_deinit(&source);
    return script;
}

bool serve_scenario_start(Serving *serving, Error *err)
{
    const CommandLine *line = serving->line;
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    ScriptOptions options = {.has_level = true,
                             .level = 1,
                             .settings = line->settings.items,
                             .setting_count = line->settings.count,
                             .real_ip = serving->plan.node_ip,
                             .real_port = (uint16_t)line->values[OPTION_PORT].number,
                             .real_name = serving->plan.node_name,
                             .pick_port = serving->free_ports ? pick_port : NULL,
                             .pick_port_state = serving->free_ports,
                             .is_strict = true,
                             .unix_ms =
                                 (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000};
    serving->script = create_script(serving, options, err);
    if (!serving->script) return false;
    warnings_check_source(serving->script);
    RdbFiles rdb;
    bool ok = rdb_files_read(&rdb, line->files.items, line->files.count, err);
    script_expect_import(serving->script, rdb.slots);
    if (ok) serve_scenario_run(serving, 1); /* afterwards, the scenario's first nodes exist */
    /* If the result is known already, the user's command need not run in vain. */
    bool has_finished = serving->scenario.is_over && serving->scenario.error.text[0] == '\0';
    ok = ok && (!has_finished || cli_check_settings(serving->script, RUN_FINISHED, err)) &&
         cli_import(&rdb, serving->script, err);
    rdb_files_deinit(&rdb);
    return ok;
}

void serve_scenario_run(void *state, SimTime until)
{
    Serving *serving = state;
    ServeScenario *scenario = &serving->scenario;
    Error err;
    Sim *sim = script_sim(serving->script);
    if (until <= sim_now(sim)) return;
    ScriptStatus status = script_run(serving->script, until, &err);
    if (status == SCRIPT_FAILED && !scenario->is_over) scenario->error = err;
    scenario->is_over = scenario->is_over || status != SCRIPT_RUNNING;
    if (sim_now(sim) < until) sim_run_until(sim, until);
}

/* --- warnings --- */

static void print_warnings(Serving *serving)
{
    uint32_t count, *printed = &serving->scenario.warnings_printed;
    const ScriptWarning *warnings = script_warnings(serving->script, &count);
    for (; *printed < count; ++*printed)
        report_print(stderr, "slotscope: %s: %s\n", warnings[*printed].summary.text,
                     warnings[*printed].reason.text);
}

void serve_scenario_warn(Serving *serving)
{
    ServeScenario *scenario = &serving->scenario;
    print_warnings(serving);
    if (scenario->error.text[0] == '\0' || scenario->has_printed_error) return;
    cli_refuse("%s; the nodes keep running", scenario->error.text);
    scenario->has_printed_error = true;
}

void serve_scenario_print_idle(Serving *serving)
{
    Text idle = {0}, *printed = &serving->scenario.idle_settings;
    sim_idle_settings(script_sim(serving->script), &idle);
    if (strcmp(text_chars(&idle), text_chars(printed)) != 0)
        report_print(serving->out, SUMMARY_IDLE_SETTINGS "%s\n", text_chars(&idle));
    fflush(serving->out);
    text_deinit(printed);
    *printed = idle;
}

/* --- the verdict --- */

static void print_unfinished(const Serving *serving, const char *consequence)
{
    Text place = {0};
    int line = script_line(serving->script);
    text_append(&place, "%s", text_chars(&serving->scenario.path));
    if (line > 0) text_append(&place, ":%d", line);
    text_append(&place, ": %s after ",
                serving->outcome.has_command ? "the command ended" : "stopped");
    text_append_time(&place, sim_now(script_sim(serving->script)));
    report_print(stderr, "slotscope: %s s, before the end of the scenario; %s\n",
                 text_chars(&place), consequence);
    text_deinit(&place);
}

/* Runs the rest of the scenario after the user's program has succeeded, so that its early exit cannot hide an
 * expectation that would have failed a moment later. */
static void play_rest(Serving *serving)
{
    const Sim *sim = script_sim(serving->script);
    SimTime end = sim_now(sim) + 60 * SIM_SEC * REST_MINUTES;
    print_unfinished(serving, "the rest runs without the command, to check its expectations");
    while (!serving->scenario.is_over && !interrupt_signal && sim_now(sim) < end)
        serve_scenario_run(serving, sim_now(sim) + REST_SLICE);
    print_warnings(serving);
}

static void print_failures(Serving *serving)
{
    Summary summary = {0};
    summary_read(&summary, sim_trace(script_sim(serving->script)));
    summary_failures(&summary, &serving->printer);
    summary_deinit(&summary);
    serve_flush(serving);
}

/* Returns the exit status that the scenario alone gives, and sets *problem unless it is 0. */
static int verdict(Serving *serving, bool must_end, Error *problem)
{
    const ServeScenario *scenario = &serving->scenario;
    uint32_t failed = sim_failed_expects(script_sim(serving->script));
    if (failed > 0) print_failures(serving);
    if (scenario->error.text[0] != '\0') {
        *problem = scenario->error;
        return EXIT_BAD_INPUT;
    }
    if (!cli_check_settings(serving->script, scenario->is_over ? RUN_FINISHED : RUN_STOPPED,
                            problem))
        return EXIT_BAD_INPUT;
    if (failed > 0) {
        error_set(problem, "%u expectation%s of the scenario failed", failed,
                  failed > 1 ? "s" : "");
        return EXIT_NOT_HELD;
    }
    if (scenario->is_over || !must_end) return EXIT_FINE;
    if (interrupt_signal) {
        error_set(problem, "interrupted before all expectations of the scenario were checked");
        return 128 + interrupt_signal;
    }
    error_set(problem,
              "%s has not ended %d virtual minutes after the command, so not all its expectations "
              "were checked; shorten it, or repeat with every() instead of an endless loop",
              text_chars(&scenario->path), REST_MINUTES);
    return EXIT_NOT_HELD;
}

void serve_scenario_judge(Serving *serving)
{
    ServeOutcome *outcome = &serving->outcome;
    bool has_checks = serving->plan.has_file && script_has_checks(serving->script);
    bool must_end = outcome->status == EXIT_FINE && has_checks;
    if (!serving->scenario.is_over && must_end && outcome->has_command) play_rest(serving);
    else if (!serving->scenario.is_over && has_checks)
        print_unfinished(serving, "its remaining expectations were not checked");
    else if (!serving->scenario.is_over && outcome->has_command)
        print_unfinished(serving, "the rest was not run");
    serve_scenario_print_idle(serving);
    int status = verdict(serving, must_end, &outcome->problem);
    if (outcome->status == EXIT_FINE) outcome->status = status;
}
