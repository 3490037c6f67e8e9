/* drill.c -- `slotscope drill`: one failure after the other at the end of a scenario, each with many seeds.
 *
 * The scenario is run once for each seed. The failures of that seed go on from there, each in a process of its own that
 * begins as a copy of this one. So a run is the same as `slotscope run FILE --seed N --set fault=...`, and needs a
 * part of the time. With --during, drill_operation.h plays the runs instead. */
#include "sim/analysis/drill/drill_run.h"
#include "sim/analysis/sweep/line.h"
#include "sim/base/hash/hash.h"
#include "viz/cli/cli.h"
#include "viz/cli/drill/drill_operation.h"
#include "viz/cli/drill/drill_print.h"
#include "viz/cli/drill/drill_scope.h"
#include "viz/cli/drill/drill_survey.h"
#include "viz/cli/drill/drill_verdict.h"
#include "viz/cli/sweep/runs.h"
#include "viz/cli/sweep/sweep_folder.h"
#include "viz/os/child.h"
#include "viz/os/unused_options.h"

#include <inttypes.h>
#include <string.h>

#define SMALL_NODES_MAX 32 /* a failure of so few nodes allocates much less than a huge page */

typedef struct Drilling {
    Runs runs;
    DrillSubject subject;
    DrillCluster cluster; /* with the first seed */
    DrillScope scope;
    Drill live; /* the runs of this process so far */
    DrillOutputs outputs;
    DrillOperation operation; /* with --during */
    bool
        awaits_undisturbed; /* with --during, those runs come first, because they choose the failures */
    bool has_found;         /* a weak place was printed during the runs */

    /* The scenario at its end, with this seed; NULL: none was run yet. */
    Script *script;
    uint64_t seed;
    bool has_other_layout;
    Error mistake;                            /* "" when it came to its end */
    ScriptSetting settings[RUN_SETTINGS_MAX]; /* perhaps `repair`; the last one is the fault */
    uint32_t setting_count;
} Drilling;

/* --- the scenario up to its end --- */

static bool has_other_layout(const Drilling *drilling)
{
    DrillCluster cluster;
    drill_survey(drilling->script, &cluster);
    bool differs = drill_layout(&cluster) != drill_layout(&drilling->cluster);
    cluster_deinit(&cluster);
    return differs;
}

static void prepare(Drilling *drilling, uint64_t seed)
{
    if (drilling->script && drilling->seed == seed) return;
    script_destroy(drilling->script);
    drilling->seed = seed;
    drilling->mistake = (Error){{0}};
    drilling->settings[drilling->setting_count - 1].value = NULL; /* it waits for its fault */
    ScriptOptions options = {.seed = seed,
                             .has_level = true,
                             .level = 1,
                             .is_strict = true,
                             .settings = drilling->settings,
                             .setting_count = drilling->setting_count};
    RunGoal goal = {
        .until = SIM_TIME_MAX, .limit = RUN_LIMIT_ANALYSIS, .remedy = "a drill begins at its end"};
    drilling->script = cli_open_run(drilling->runs.path, &drilling->runs.source, RUN_STREAMED,
                                    options, &drilling->mistake);
    if (!drilling->script || !cli_import(&drilling->runs.rdb, drilling->script, &drilling->mistake))
        return;
    runner_advance(drilling->script, &goal, &drilling->mistake);
    drilling->has_other_layout = drilling->scope.is_grouped && drilling->mistake.text[0] == '\0' &&
                                 has_other_layout(drilling);
}

/* --- one failure --- */

typedef struct Failure {
    Drilling *drilling;
    const SweepGroup *group;
    uint64_t seed;
} Failure;

static void play(void *state, Text *line)
{
    const Failure *failure = state;
    Drilling *drilling = failure->drilling;
    Error err = {{0}};
    drilling->settings[drilling->setting_count - 1].value = failure->group->items[0].value;
    if (drilling->cluster.nodes.count <= SMALL_NODES_MAX) child_avoid_huge_pages();
    Script *script = drilling->script;
    bool ok = runner_advance_to(script, SIM_TIME_MAX, &err) == RUN_FINISHED;
    runs_protect_folder(&drilling->runs, sim_trace(script_sim(script)));
    if (ok) drill_run_write(script_drill_run(script), failure->group, failure->seed, line);
    else line_write_end(failure->group, failure->seed, "mistake", err.text, line);
}

static void run_one(void *state, const SweepGroup *group, uint64_t seed, Text *line)
{
    Drilling *drilling = state;
    Failure failure = {drilling, group, seed};
    int signal_number = 0;
    if (drilling->cluster.is_during) {
        drill_operation_run(&drilling->operation, &drilling->runs, group, seed, line);
        return;
    }
    prepare(drilling, seed);
    if (drilling->mistake.text[0] != '\0') {
        line_write_end(group, seed, "mistake", drilling->mistake.text, line);
        return;
    }
    script_warm_up_drill(drilling->script);
    unsigned timeout = (unsigned)drilling->runs.timeout + 1; /* nobody waits for it any longer */
    ChildEnd end = run_in_child(play, &failure, timeout, line, &signal_number);
    if (end == CHILD_DONE && line->size == 0) end = CHILD_CRASHED; /* as without memory */
    if (end == CHILD_DONE && drilling->has_other_layout && drilling->scope.is_grouped) {
        text_cut(line, line->size - 1);
        text_append(line, OTHER_LAYOUT);
    }
    if (end == CHILD_DONE) return;
    text_clear(line);
    line_write_end(group, seed, "crashed",
                   end == CHILD_CRASHED ? strsignal(signal_number) : "no process can be started",
                   line);
}

static bool wants_run(void *state, uint32_t group, uint64_t seed)
{
    const Drilling *drilling = state;
    if (drilling->awaits_undisturbed && group > 0) return false;
    return drill_scope_has(&drilling->scope, &drilling->runs.plan, group, seed);
}

static void print_new_places(void *state, const SweepLine *line)
{
    Drilling *drilling = state;
    Drill *live = &drilling->live;
    uint32_t known = live->places.count;
    drill_add_run(live, line);
    for (uint32_t i = known; i < live->places.count; i++) {
        if (place_is_usual(&live->places.items[i])) continue;
        progress_clear(&drilling->runs.progress);
        drill_print_found(live, &live->places.items[i]);
        drilling->has_found = true;
    }
}

/* --- what is asked for --- */

static bool take_settings(Drilling *drilling, const CommandLine *line, Error *err)
{
    if (line->settings.count > RUN_SETTINGS_MAX - 2)
        return error_set(err, "too many settings; the limit is %u", RUN_SETTINGS_MAX - 2);
    bool sets_repair = false;
    for (uint32_t i = 0; i < line->settings.count; i++) {
        drilling->settings[i] = line->settings.items[i];
        sets_repair |= strcmp(drilling->settings[i].name, "repair") == 0;
        if (strcmp(drilling->settings[i].name, "fault") == 0)
            return error_set(err, "--set fault: the drill sets this itself; use --faults");
    }
    uint32_t count = line->settings.count;
    if (line->values[OPTION_DURING].given && (sets_repair || line->values[OPTION_REPAIR].given))
        return error_set(err,
                         "--repair acts after the scenario has ended, so it cannot be combined "
                         "with --during; add c:fix() before the operation instead");
    if (sets_repair) unused_options_warn(line, UNUSED_SET_REPAIR, NULL);
    else if (line->values[OPTION_REPAIR].given) {
        drilling->settings[count++] = (ScriptSetting){"repair", "yes"};
        plan_set(&drilling->runs.plan.fixed, "repair", "yes", 3);
    }
    drilling->settings[count++] = (ScriptSetting){"fault", NULL};
    drilling->setting_count = count;
    return true;
}

static bool check_shard(const OptionValue *values, Error *err)
{
    if (!values[OPTION_SHARD].given) return true;
    if (!values[OPTION_OUTPUT].given)
        return error_set(err, "--shard requires a folder for the results of this part: -o DIR");
    if (!values[OPTION_JSON].given && !values[OPTION_JUNIT].given) return true;
    return error_set(err, "a part of a drill has no verdict; give %s to slotscope merge instead",
                     values[OPTION_JSON].given ? "--json" : "--junit");
}

/* A misspelt setting would have the drill test another cluster than the intended one. */
static bool check_settings(const Drilling *drilling, bool has_own_fault, Error *err)
{
    if (has_own_fault)
        return error_set(err, "%s has its own setting \"fault\", which the drill needs; rename it",
                         drilling->runs.path);
    return cli_check_settings(drilling->script, RUN_FINISHED, err);
}

/* A primary without a replica keeps its data through a restart only if it has saved it. */
static void note_unknown(const Script *script, DrillCluster *cluster)
{
    const char *fit = script_unknown(script, UNKNOWN_FIT),
               *persistence = script_unknown(script, UNKNOWN_PERSISTENCE);
    if (fit[0] != '\0') drill_note(&cluster->unknown, "fit", "%s", fit);
    if (persistence[0] != '\0' && drill_has_lone_primary(cluster) &&
        strstr(script_first_operation(script)->name, "restart"))
        drill_note(&cluster->unknown, "persistence",
                   "A primary without a replica restarts, but %s.", persistence);
}

static bool plan_during(Drilling *drilling, const CommandLine *line, Error *err)
{
    Runs *runs = &drilling->runs;
    runs->shares_seed = true;
    unused_options_warn(line, UNUSED_DURING, NULL);
    drilling->script = drill_operation_probe(&drilling->operation, runs, err);
    const char *result = text_chars(&drilling->operation.probe);
    bool ok = drilling->script &&
              check_settings(drilling, !drill_line_is_undisturbed(result), err) &&
              drill_operation_plan(runs, script_first_operation(drilling->script)->time, result,
                                   line->values[OPTION_FAULTS].text, &drilling->cluster, err);
    if (ok)
        snprintf(drilling->cluster.method, sizeof(drilling->cluster.method), "%s",
                 drill_run_method(script_drill_run(drilling->script)));
    if (ok) note_unknown(drilling->script, &drilling->cluster);
    if (ok) drill_scope_restore(&drilling->scope, &drilling->cluster, &runs->plan);
    script_destroy(drilling->script);
    drilling->script = NULL;
    return ok;
}

/* Runs the scenario once to learn which failures its cluster can have, and its state before them. */
static bool plan_faults(Drilling *drilling, const CommandLine *line, Error *err)
{
    DrillCluster *cluster = &drilling->cluster;
    uint32_t kinds;
    if (line->values[OPTION_DURING].given) return plan_during(drilling, line, err);
    if (!drill_read_kinds(line->values[OPTION_FAULTS].text, &kinds, err)) return false;
    prepare(drilling, drilling->runs.plan.first);
    if (drilling->mistake.text[0] != '\0') return error_set(err, "%s", drilling->mistake.text);
    uint32_t fault = drilling->setting_count - 1; /* from 64 on, a setting always counts as used */
    if (!check_settings(drilling, fault < 64 && script_uses_setting(drilling->script, fault), err))
        return false;
    drill_survey(drilling->script, cluster);
    if (cluster->nodes.count == 0 || cluster->shards == 0)
        return error_set(
            err, "%s does not end with a cluster that has slots, so there is nothing to test",
            line->operands.items[0]);
    script_warm_up_drill(drilling->script);
    drill_check(drilling->script, cluster);
    if (!drill_scope_choose(&drilling->scope, line,
                            script_unknown(drilling->script, UNKNOWN_PERSISTENCE), cluster,
                            &drilling->runs.plan, err))
        return false;
    const char *operation = script_first_operation(drilling->script)->name;
    if (operation[0] != '\0')
        drill_note(&cluster->untried, "operation",
                   "the failures came after the scenario's %s; --during tests it", operation);
    return true;
}

/* The results in a folder that is resumed must be those of the same data. */
static bool note_rdb_files(Drilling *drilling, bool resume, Error *err)
{
    const Runs *runs = &drilling->runs;
    DrillCluster before;
    for (uint32_t i = 0; i < runs->rdb.contents.count; i++) {
        char hash[24];
        const ByteWriter *contents = &runs->rdb.contents.items[i];
        snprintf(hash, sizeof(hash), "%016" PRIx64,
                 hash_bytes(HASH_START, contents->bytes, contents->size));
        drill_note(&drilling->cluster.rdb, hash, "%s", runs->rdb.paths[i]);
    }
    if (!resume || !runs->folder || !folder_read_cluster(runs->folder, &before, NULL)) return true;
    bool is_same = cluster_has_same_data(&before, &drilling->cluster);
    cluster_deinit(&before);
    return is_same ||
           error_set(err, "%s was played with other files of --rdb; give those, or another folder",
                     runs->folder);
}

/* --- all failures --- */

static bool play_scope(Drilling *drilling, Error *err)
{
    Runs *runs = &drilling->runs;
    return (!runs->folder || folder_write_cluster(runs->folder, &drilling->cluster, err)) &&
           runs_play(runs, err);
}

/* A resumed drill infers anew, and repeats the runs that were cut off. */
static bool is_provisional(const SweepLine *line)
{
    return drill_line_is_inferred(line) || strstr(line->chars, "\"end\":\"endless\"") ||
           strstr(line->chars, "\"end\":\"crashed\"");
}

static bool play_all(Drilling *drilling, bool resume, Error *err)
{
    Runs *runs = &drilling->runs;
    text_append(&runs->twin, "%s", text_chars(&drilling->subject.account));
    drilling->cluster.is_release_assumed = drilling->subject.is_release_assumed;
    if (!note_rdb_files(drilling, resume, err) || !runs_open(runs, resume, err)) return false;
    results_remove(&runs->results, is_provisional);
    if (!drilling->outputs.is_quiet) {
        drill_print_subject(&drilling->subject, &drilling->cluster);
        drill_begin(&drilling->live, &drilling->cluster, &runs->plan);
        if (!drilling->cluster.is_during) runs->ended = print_new_places;
    }
    results_sort(&runs->results);
    runs->total = runs_count_missing(runs);
    drilling->awaits_undisturbed = drilling->cluster.is_during;
    if (drilling->awaits_undisturbed && !play_scope(drilling, err)) return false;
    drilling->awaits_undisturbed = false;
    if (!play_scope(drilling, err)) return false;
    if (drilling->scope.is_grouped && drill_layouts_differ(&runs->results)) {
        report_error("slotscope", "the layout of the cluster depends on the seed, so no failure "
                                  "can be inferred; all are played");
        drill_scope_widen(&drilling->scope, &drilling->cluster);
        if (!play_scope(drilling, err)) return false;
    }
    if (drilling->scope.is_grouped && runs->parts == 0) /* parts leave that to the merge */
        drill_infer(&drilling->cluster, &runs->plan, &drilling->scope.models, &runs->results);
    return runs_close(runs, err);
}

/* --- the verdict --- */

static int conclude(Drilling *drilling)
{
    const Runs *runs = &drilling->runs;
    if (drilling->has_found) printf("\n");
    if (runs->parts > 0) return drill_conclude_part(&drilling->cluster, runs);
    return drill_conclude(&drilling->outputs, &drilling->subject, &drilling->cluster, runs);
}

int cmd_drill(const CommandLine *line)
{
    Error err = {{0}};
    Drilling drilling = {.runs = {.by_seed = true, .run = run_one, .wants = wants_run}};
    Runs *runs = &drilling.runs;
    int status = EXIT_BAD_INPUT;
    runs->state = &drilling;
    if (drill_subject_read(&drilling.subject, line, &runs->source)) {
        runs->path = text_chars(&drilling.subject.name);
        bool fine = runs_init(runs, line, &err) && check_shard(line->values, &err) &&
                    take_settings(&drilling, line, &err) &&
                    rdb_files_read(&runs->rdb, line->files.items, line->files.count, &err) &&
                    plan_faults(&drilling, line, &err) &&
                    drill_outputs_open(&drilling.outputs, line->values, &err) &&
                    play_all(&drilling, line->values[OPTION_RESUME].given, &err);
        status = fine ? conclude(&drilling) : cli_refuse("%s", err.text);
    }
    drill_outputs_abandon(&drilling.outputs);
    script_destroy(drilling.script);
    drill_operation_deinit(&drilling.operation);
    drill_deinit(&drilling.live);
    drill_scope_deinit(&drilling.scope);
    cluster_deinit(&drilling.cluster);
    drill_subject_deinit(&drilling.subject);
    rdb_files_deinit(&runs->rdb);
    runs_deinit(runs);
    return status;
}
