/* sweep.c -- `slotscope sweep`: one scenario with many seeds and settings; `slotscope merge` puts parts of a
 * sweep together. */
#include "lua/host/script_restart.h"
#include "lua/run/unused_settings.h"
#include "sim/analysis/branch/ending.h"
#include "sim/analysis/sweep/line.h"
#include "viz/cli/cli.h"
#include "viz/cli/sweep/runs.h"
#include "viz/cli/sweep/sweep_folder.h"
#include "viz/cli/sweep/sweep_print.h"

#include <inttypes.h>
#include <string.h>

#define UNREAD_PROFILE "--profile" /* in a result, for a profile that the scenario overrides */

typedef struct Sweeping {
    Runs runs;
    Script *script; /* the last run of this worker, or NULL */
    const SweepGroup *group;
    RunSetting settings[RUN_SETTINGS_MAX];
} Sweeping;

/* --- one run, in a worker process --- */

/* Messages are recorded only for scenarios that ask for what only they tell. */
static bool wants_traffic(const Runs *runs)
{
    const char *text = (const char *)runs->source.bytes;
    return strstr(text, "measures") && strstr(text, ".bus_bytes");
}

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
                             .has_level = wants_traffic(runs),
                             .level = 2,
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
    RunSetting settings[RUN_SETTINGS_MAX];
    uint32_t count = plan_settings(&runs->plan, &runs->plan.groups.items[0], settings);
    const SweepLine *lines = runs->results.lines.items;
    SimTime until = runs->plan.until;
    bool have_ended = until == PLAN_LONGEST || until == SIM_TIME_MAX;
    Error warning;
    for (uint32_t i = 0; i < count; i++) {
        bool is_unread = runs->results.lines.count > 0;
        for (uint32_t k = 0; is_unread && k < runs->results.lines.count; k++)
            is_unread = line_has_unread(lines[k].chars, settings[i].name);
        if (!is_unread) continue;
        unused_settings_describe(settings[i].name, have_ended ? SIM_TIME_NEVER : until, &warning);
        report_warning(warning.text);
    }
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

static bool read_shard(Runs *runs, const char *text, Error *err)
{
    char part[16];
    const char *slash = strchr(text, '/');
    size_t size = slash ? (size_t)(slash - text) : sizeof(part);
    if (size < sizeof(part)) {
        memcpy(part, text, size);
        part[size] = '\0';
        if (options_number(part, 1000000, &runs->part) &&
            options_number(slash + 1, 1000000, &runs->parts) && runs->part >= 1 &&
            runs->part <= runs->parts)
            return true;
    }
    return error_set(err, "--shard %s: expected K/N for part K of N, as in 2/4", text);
}

static bool read_line(Runs *runs, const CommandLine *line, Error *err)
{
    const OptionValue *values = line->values;
    if (!runs_init(runs, line, err)) return false;
    if (values[OPTION_UNTIL].given) runs->plan.until = values[OPTION_UNTIL].number;
    for (uint32_t i = 0; i < line->variants.count; i++)
        plan_vary(&runs->plan, line->variants.items[i].name, line->variants.items[i].value);
    return !values[OPTION_SHARD].given || read_shard(runs, values[OPTION_SHARD].text, err);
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

/* --- several parts --- */

/* False and *err when the folder has a part of another sweep. */
static bool add_part(const char *folder, const Text *wanted, const SweepPlan *plan,
                     SweepResults *results, Error *err)
{
    SweepPlan part;
    Text text = {0};
    if (!folder_read_plan(folder, &part, err)) return false;
    plan_write(&part, &text);
    bool same = strcmp(text_chars(&text), text_chars(wanted)) == 0;
    plan_deinit(&part);
    text_deinit(&text);
    if (!same) return error_set(err, "%s belongs to a different sweep", folder);
    return folder_read_results(folder, plan, results, err);
}

static bool merge(const CommandLine *line, const char *folder, const SweepPlan *plan,
                  SweepResults *results, Error *err)
{
    Text wanted = {0}, path = {0};
    ByteWriter source = {0};
    bool fine = true;
    plan_write(plan, &wanted);
    for (uint32_t i = 0; fine && i < line->operands.count; i++)
        fine = add_part(line->operands.items[i], &wanted, plan, results, err);
    results_sort(results);
    text_append(&path, "%s/scenario.lua", line->operands.items[0]);
    fine = fine && file_read(text_chars(&path), SCRIPT_SIZE_MAX, &source, err);
    fine = fine && folder_open(folder, plan, &source, false, err) &&
           folder_write_results(folder, plan, results, err);
    bytes_deinit(&source);
    text_deinit(&path);
    text_deinit(&wanted);
    return fine;
}

int cmd_merge(const CommandLine *line)
{
    Error err = {{0}};
    SweepPlan plan;
    SweepResults results = {0};
    const OptionValue *folder = &line->values[OPTION_OUTPUT];
    if (line->operands.count == 0)
        return cli_refuse("missing folders; expected the parts of a sweep, as in merge a b -o all");
    if (!folder_read_plan(line->operands.items[0], &plan, &err)) return cli_refuse("%s", err.text);
    int status = EXIT_FINE;
    Text scenario = {0};
    text_append(&scenario, "%s/scenario.lua", folder->text);
    if (merge(line, folder->text, &plan, &results, &err))
        status = sweep_print(&plan, text_chars(&scenario), &results, NULL) > 0 ? EXIT_NOT_HELD
                                                                               : EXIT_FINE;
    else status = cli_refuse("%s", err.text);
    uint64_t planned = (plan.last - plan.first + 1) * plan.groups.count;
    if (status != EXIT_BAD_INPUT && results.lines.count < planned)
        report_print(stderr,
                     "slotscope: %" PRIu64 " of %" PRIu64
                     " runs are missing; specify the folders of all parts\n",
                     planned - results.lines.count, planned);
    text_deinit(&scenario);
    results_deinit(&results);
    plan_deinit(&plan);
    return status;
}
