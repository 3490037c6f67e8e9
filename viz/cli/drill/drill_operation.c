/* drill_operation.c -- see drill_operation.h. */
#include "viz/cli/drill/drill_operation.h"

#include "sim/analysis/drill/drill_run.h"
#include "sim/analysis/sweep/line.h"
#include "viz/cli/cli.h"
#include "viz/cli/drill/drill_survey.h"

static Script *open_run(Runs *runs, const char *fault, uint64_t seed,
                        RunSetting settings[RUN_SETTINGS_MAX], Error *err)
{
    RunSetting setting = {"fault", fault};
    SweepGroup group = {&setting, 1};
    ScriptOptions options = {.seed = seed,
                             .has_level = true,
                             .level = 1,
                             .is_strict = true,
                             .settings = settings,
                             .setting_count = plan_settings(&runs->plan, &group, settings)};
    Script *script = cli_open_run(runs->path, &runs->source, RUN_STREAMED, options, err);
    if (!script || cli_import(&runs->rdb, script, err)) return script;
    script_destroy(script);
    return NULL;
}

/* An operation that begins within the limit may take any time, as long as it makes progress. */
static bool play_to_end(Script *script, Error *err)
{
    SimSpan limit = runner_limit_time(RUN_LIMIT_LESSON);
    for (SimTime until = limit;;) {
        RunStatus status = runner_advance_to(script, until, err);
        if (status != RUN_STOPPED) return status == RUN_FINISHED;
        DrillRun *run = script_drill_run(script);
        SimTime progress = run ? drill_run_progress(run, limit) : 0;
        if (progress + limit <= until) {
            runner_describe_limit(until, "a drill plays the whole scenario", err);
            return false;
        }
        until = progress + limit;
    }
}

static void play(Runs *runs, const SweepGroup *group, const char *fault, uint64_t seed, Text *line)
{
    Error err = {{0}};
    RunSetting settings[RUN_SETTINGS_MAX];
    Script *script = open_run(runs, fault, seed, settings, &err);
    if (script && play_to_end(script, &err))
        drill_run_write(script_drill_run(script), group, seed, line);
    else line_write_end(group, seed, "mistake", err.text, line);
    if (script) runs_protect_folder(runs, sim_trace(script_sim(script)));
    script_destroy(script);
}

static void read_undisturbed(Runs *runs, uint64_t seed, Text *out)
{
    const SweepGroup *group = &runs->plan.groups.items[0];
    for (uint32_t i = 0; i < runs->results.lines.count; i++) {
        const SweepLine *line = &runs->results.lines.items[i];
        if (line->group != 0 || line->seed != seed) continue;
        text_append(out, "%s", line->chars);
        return;
    }
    play(runs, group, drill_fault_value(group), seed, out);
}

void drill_operation_run(Runs *runs, const SweepGroup *group, uint64_t seed, Text *line)
{
    if (group == runs->plan.groups.items) {
        read_undisturbed(runs, seed, line);
        return;
    }
    Text undisturbed = {0}, fault = {0};
    read_undisturbed(runs, seed, &undisturbed);
    if (drill_chosen_fault(text_chars(&undisturbed), drill_fault_value(group), &fault))
        play(runs, group, text_chars(&fault), seed, line);
    else if (drill_line_is_undisturbed(text_chars(&undisturbed)))
        line_write_end(group, seed, DRILL_SKIPPED, "no node has this part with this seed", line);
    else line_write_end(group, seed, "mistake", "the undisturbed run has no result", line);
    text_deinit(&undisturbed);
    text_deinit(&fault);
}

/* --- the plan --- */

Script *drill_operation_probe(Runs *runs, RunSetting settings[RUN_SETTINGS_MAX], Text *line,
                              Error *err)
{
    Script *script =
        open_run(runs, drill_kind_word(DRILL_UNDISTURBED), runs->plan.first, settings, err);
    if (!script || !play_to_end(script, err)) {
        script_destroy(script);
        return NULL;
    }
    drill_run_write(script_drill_run(script), &(SweepGroup){0}, runs->plan.first, line);
    return script;
}

static bool survey_before(Runs *runs, SimTime time, DrillCluster *cluster, Error *err)
{
    RunSetting settings[RUN_SETTINGS_MAX];
    Script *script =
        open_run(runs, drill_kind_word(DRILL_UNDISTURBED), runs->plan.first, settings, err);
    bool ok = script && runner_is_ok(runner_advance_to(script, time, err));
    if (ok) drill_survey(script, cluster);
    if (ok && cluster->shards == 0)
        ok = error_set(err, "%s has no cluster with slots when its first operation begins",
                       runs->path);
    if (ok) drill_check(script, cluster);
    cluster->is_during = true;
    script_destroy(script);
    return ok;
}

bool drill_operation_plan(Runs *runs, SimTime begin, const char *line, const char *asked,
                          DrillCluster *cluster, Error *err)
{
    uint32_t wanted, kinds = 1U << DRILL_UNDISTURBED;
    if (!drill_read_parts(asked, &wanted, err) || !survey_before(runs, begin, cluster, err))
        return false;
    Text fault = {0};
    const char *absent = NULL;
    for (uint32_t kind = DRILL_UNDISTURBED + 1; kind < DRILL_KINDS; kind++) {
        const char *part = drill_kind_word((DrillKind)kind);
        bool exists = drill_chosen_fault(line, part, &fault);
        bool is_wanted = wanted >> kind & 1;
        if (exists && is_wanted) kinds |= 1U << kind;
        else if (exists) drill_note(&cluster->untried, part, "not named in --faults");
        else if (is_wanted && asked) absent = part;
    }
    text_deinit(&fault);
    if (absent)
        return error_set(err, "--faults %s: no node has this part in the operation", absent);
    drill_note_inapplicable(cluster, kinds);
    drill_plan(cluster, kinds, &runs->plan);
    return true;
}
