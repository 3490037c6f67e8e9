/* sweep.c -- `slotscope sweep`: one scenario with many seeds and settings. */
#include "lua/host/script_restart.h"
#include "lua/run/unused_settings.h"
#include "sim/analysis/branch/ending.h"
#include "sim/analysis/sweep/line.h"
#include "viz/cli/cli.h"
#include "viz/cli/sweep/runs.h"
#include "viz/cli/sweep/sweep_print.h"

#include <string.h>

#define UNREAD_PROFILE "--profile" /* in a result, for a profile that the scenario overrides */

typedef struct Sweeping {
    Runs runs;
    Script *script; /* the last run of this worker, or NULL */
    const SweepGroup *group;
    RunSetting settings[RUN_SETTINGS_MAX];
} Sweeping;

/* --- one run, in a worker process --- */

static void add_unread(const Script *script, Text *line)
{
    for (uint32_t i = 0; script_setting(script, i); i++) {
        const ScriptSetting *setting = script_setting(script, i);
        if (setting->value && !script_uses_setting(script, i)) line_add_unread(line, setting->name);
    }
    if (script_overridden_profile(script)) line_add_unread(line, UNREAD_PROFILE);
}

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
    const Sim *sim = script_sim(script);
    runs_protect_folder(runs, sim_trace(sim));
    if (status == RUN_LIMITED) line_write_end(group, seed, "endless", err.text, result);
    else {
        RunEnd end = ending_read(sim);
        line_write(group, seed, sim_trace(sim), &end, status == RUN_FAILED ? err.text : "", result);
    }
    if (runner_is_ok(status)) add_unread(script, result);
}

/* A setting that only some runs read is legitimate; one that none reads is probably misspelt. */
static void warn_of_unread(const Runs *runs)
{
    if (runs->results.lines.count == 0) return;
    RunSetting settings[RUN_SETTINGS_MAX];
    uint32_t count = plan_settings(&runs->plan, &runs->plan.groups.items[0], settings);
    const SweepLine *lines = runs->results.lines.items;
    SimTime until = runs->plan.until;
    bool have_ended = until == PLAN_LONGEST || until == SIM_TIME_MAX;
    Error warning;
    Text name = {0};
    for (uint32_t i = 0; line_unread_at(lines[0].chars, i, &name); i++) {
        bool is_unread = strcmp(text_chars(&name), UNREAD_PROFILE) != 0;
        for (uint32_t k = 1; is_unread && k < runs->results.lines.count; k++)
            is_unread = line_has_unread(lines[k].chars, text_chars(&name));
        if (!is_unread) continue;
        SettingOrigin origin = SETTING_OF_REPLAY;
        for (uint32_t k = 0; k < count; k++)
            if (strcmp(settings[k].name, text_chars(&name)) == 0) origin = SETTING_OF_OPTION;
        unused_settings_describe(origin, text_chars(&name), have_ended ? SIM_TIME_NEVER : until,
                                 &warning);
        report_warning(warning.text);
    }
    text_deinit(&name);
}

/* One such run is enough: its row has the name of a version that it did not simulate. */
static void warn_of_profile(const Runs *runs)
{
    RunSetting settings[RUN_SETTINGS_MAX];
    const SweepLine *lines = runs->results.lines.items;
    Error warning;
    uint32_t at = 0;
    while (at < runs->results.lines.count && !line_has_unread(lines[at].chars, UNREAD_PROFILE))
        at++;
    if (at == runs->results.lines.count) return;
    uint32_t count =
        plan_settings(&runs->plan, &runs->plan.groups.items[lines[at].group], settings);
    for (uint32_t i = 0; i < count; i++) {
        if (strcmp(settings[i].name, "profile") != 0) continue;
        unused_settings_describe_profile(settings[i].value, &warning);
        report_warning(warning.text);
    }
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
    if (read_line(runs, line, &err) && runs_carry_out(runs, values[OPTION_RESUME].given, &err)) {
        const char *measure = values[OPTION_MEASURE].text;
        uint32_t bad = sweep_print(&runs->plan, runs->path, &runs->results, measure);
        warn_of_unread(runs);
        warn_of_profile(runs);
        status = interrupt_signal ? 128 + interrupt_signal : bad > 0 ? EXIT_NOT_HELD : EXIT_FINE;
    } else cli_refuse("%s", err.text);
    runs_deinit(runs);
    text_deinit(&path);
    return status;
}
