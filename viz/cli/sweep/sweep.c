/* sweep.c -- `slotscope sweep`: one scenario with many seeds and settings. */
#include "lua/host/script_restart.h"
#include "sim/analysis/branch/ending.h"
#include "sim/analysis/sweep/line.h"
#include "sim/analysis/verdict/verdict.h"
#include "viz/cli/cli.h"
#include "viz/cli/sweep/runs.h"
#include "viz/cli/sweep/sweep_print.h"
#include "viz/cli/sweep/sweep_settings.h"

typedef struct Sweeping {
    Runs runs;
    Script *script; /* the last run of this worker, or NULL */
    const SweepGroup *group;
    RunSetting settings[RUN_SETTINGS_MAX];
} Sweeping;

/* --- one run, in a worker process --- */

static Script *open_run(Sweeping *sweep, const SweepGroup *group, uint64_t seed, Error *err)
{
    const Runs *runs = &sweep->runs;
    if (sweep->script && sweep->group == group)
        return script_restart(sweep->script, (const char *)runs->source.bytes, runs->source.size,
                              seed, err);
    script_destroy(sweep->script);
    sweep->group = group;
    ScriptOptions options = {.seed = seed,
                             .is_strict = true,
                             .settings = sweep->settings,
                             .setting_count = plan_settings(&runs->plan, group, sweep->settings)};
    return cli_open_run(runs->path, &runs->source, RUN_MEASURED, options, err);
}

static void write_result(const SweepGroup *group, uint64_t seed, Sim *sim, const char *error,
                         Text *result)
{
    Verdict verdict = {0};
    RunEnd end = ending_read(sim);
    end.metrics = metrics_create_totals();
    cJSON *line = line_create(group, seed, sim_trace(sim), &end, error);
    verdict_judge(&verdict, &(VerdictSubject){sim_trace(sim), sim, .metrics = end.metrics},
                  VERDICT_BASIC);
    verdict_add_json(&verdict, line);
    line_finish(line, result);
    verdict_deinit(&verdict);
    metrics_destroy(end.metrics);
}

static void run_one(void *state, const SweepGroup *group, uint64_t seed, Text *result)
{
    Sweeping *sweep = state;
    const Runs *runs = &sweep->runs;
    Error err = {{0}};
    Script *script = sweep->script = open_run(sweep, group, seed, &err);
    if (!script) {
        line_write_end(group, seed, "mistake", err.text, result);
        return;
    }
    RunGoal goal = {.until = runs->plan.until};
    if (goal.until == PLAN_LONGEST)
        goal = (RunGoal){
            .until = SIM_TIME_MAX, .limit = RUN_LIMIT_ANALYSIS, .remedy = RUN_REMEDY_UNTIL};
    RunStatus status = runner_advance(script, &goal, &err);
    status = cli_check_solutions(script, runs->path, status, &err);
    Sim *sim = script_sim(script);
    runs_protect_folder(runs, sim_trace(sim));
    if (status == RUN_LIMITED) line_write_end(group, seed, "endless", err.text, result);
    else write_result(group, seed, sim, status == RUN_FAILED ? err.text : "", result);
    if (runner_is_ok(status)) sweep_settings_record(script, result);
}

/* --- what is asked for --- */

static bool read_line(Runs *runs, const CommandLine *line, Error *err)
{
    const OptionValue *values = line->values;
    if (!runs_init(runs, line, err)) return false;
    if (values[OPTION_UNTIL].given) runs->plan.until = values[OPTION_UNTIL].number;
    for (uint32_t i = 0; i < line->variants.count; i++)
        plan_vary(&runs->plan, line->variants.items[i].name, line->variants.items[i].value);
    return true;
}

int cmd_sweep(const CommandLine *line)
{
    Error err = {{0}};
    const OptionValue *values = line->values;
    Text path = {0};
    if (!cli_find_file(line, "a scenario (.lua)", &path)) return EXIT_BAD_INPUT;
    Sweeping sweep = {.runs = {.path = text_chars(&path), .run = run_one, .state = &sweep}};
    Runs *runs = &sweep.runs;
    int status = EXIT_BAD_INPUT;
    if (!read_line(runs, line, &err) || !runs_carry_out(runs, values[OPTION_RESUME].given, &err)) {
        cli_refuse("%s", err.text);
    } else if (sweep_settings_check(runs)) {
        uint32_t bad = sweep_print(runs, runs->path, values[OPTION_MEASURE].text);
        status = interrupt_signal ? 128 + interrupt_signal : bad > 0 ? EXIT_NOT_HELD : EXIT_FINE;
    }
    runs_deinit(runs);
    text_deinit(&path);
    return status;
}
