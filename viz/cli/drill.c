/* drill.c -- `slotscope drill`: one failure after the other at the end of a scenario, each with many seeds.
 *
 * The scenario is run once for each seed. The failures of that seed go on from there, each in a process of its own that
 * begins as a copy of this one. So a run is the same as `slotscope run FILE --seed N --set fault=...`, and needs a
 * part of the time. */
#include "sim/analysis/sweep/line.h"
#include "viz/cli/cli.h"
#include "viz/cli/drill_print.h"
#include "viz/cli/drill_survey.h"
#include "viz/cli/runs.h"
#include "viz/cli/sweep_folder.h"
#include "viz/os/child.h"
#include "viz/os/spill_file.h"

#include "lua/host/script.h"

#include <string.h>

#define PAIRS_MOST 5000u /* that are tried without being asked for: those of 100 nodes */

typedef struct Drilling {
    Runs runs;
    /* The scenario at its end, with this seed; NULL: none was run yet. */
    Script *script;
    uint64_t seed;
    Error mistake;                            /* "" when it came to its end */
    ScriptSetting settings[RUN_SETTINGS_MAX]; /* perhaps `repair`; the last one is the fault */
    uint32_t setting_count;
} Drilling;

/* --- the scenario up to its end --- */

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
                             .settings = drilling->settings,
                             .setting_count = drilling->setting_count,
                             .reproduce = drilling->runs.path,
                             .skips_keyframes = true,
                             .spill = spill_file_device()};
    const ByteWriter *source = &drilling->runs.source;
    drilling->script = script_create(drilling->runs.path, (const char *)source->bytes, source->size,
                                     &options, &drilling->mistake);
    if (!drilling->script) return;
    if (script_run(drilling->script, RUNS_LONGEST, &drilling->mistake) == SCRIPT_RUNNING)
        error_set(
            &drilling->mistake,
            "the scenario did not end within an hour of virtual time; a drill begins at its end");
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
    ScriptStatus status = script_run(drilling->script, 2 * RUNS_LONGEST, &err);
    if (status == SCRIPT_RUNNING) error_set(&err, "the failure is not over after an hour");
    line_write_drill(failure->group, failure->seed, sim_trace(script_sim(drilling->script)),
                     err.text, line);
}

static void run_one(void *state, const SweepGroup *group, uint64_t seed, Text *line)
{
    Drilling *drilling = state;
    Failure failure = {drilling, group, seed};
    int signal_number = 0;
    prepare(drilling, seed);
    if (drilling->mistake.text[0] != '\0') {
        line_write_end(group, seed, "mistake", drilling->mistake.text, line);
        return;
    }
    script_warm_up_drill(drilling->script);
    unsigned timeout = (unsigned)drilling->runs.timeout + 1; /* nobody waits for it any longer */
    ChildEnd end = run_in_child(play, &failure, timeout, line, &signal_number);
    if (end == CHILD_DONE) return;
    text_clear(line);
    line_write_end(group, seed, "crashed",
                   end == CHILD_CRASHED ? strsignal(signal_number) : "no process can be started",
                   line);
}

/* --- what is asked for --- */

static bool take_settings(Drilling *drilling, const CommandLine *line, Error *err)
{
    if (line->settings.count > RUN_SETTINGS_MAX - 2)
        return error_set(err, "too many settings; the limit is %u", RUN_SETTINGS_MAX - 2);
    for (uint32_t i = 0; i < line->settings.count; i++) {
        drilling->settings[i] = line->settings.items[i];
        if (strcmp(drilling->settings[i].name, "fault") == 0)
            return error_set(err, "--set fault: the drill sets this itself; use --faults");
    }
    uint32_t count = line->settings.count;
    if (line->values[OPTION_REPAIR].given) {
        drilling->settings[count++] = (ScriptSetting){"repair", "yes"};
        plan_set(&drilling->runs.plan.fixed, "repair", "yes", 3);
    }
    drilling->settings[count++] = (ScriptSetting){"fault", NULL};
    drilling->setting_count = count;
    return true;
}

/* Without a word from the user no pairs are tried when there are too many. */
static uint32_t kinds_for(const DrillCluster *cluster, const char *asked, uint32_t kinds)
{
    uint64_t nodes = cluster->nodes.count, pairs = nodes * (nodes - 1) / 2;
    if (asked || pairs <= PAIRS_MOST) return kinds;
    fprintf(stderr,
            "slotscope: %u nodes are too many to test all pairs by default; --faults pairs tests "
            "them\n",
            cluster->nodes.count);
    return kinds & ~(1u << DRILL_PAIRS);
}

/* Runs the scenario once to learn which failures its cluster can have. */
static bool plan_faults(Drilling *drilling, const char *asked, DrillCluster *cluster, Error *err)
{
    uint32_t kinds;
    if (!drill_read_kinds(asked, &kinds, err)) return false;
    prepare(drilling, drilling->runs.plan.first);
    if (drilling->mistake.text[0] != '\0') return error_set(err, "%s", drilling->mistake.text);
    drill_survey(script_sim(drilling->script), cluster);
    if (cluster->nodes.count == 0 || cluster->shards == 0)
        return error_set(
            err, "%s does not end with a cluster that has slots, so there is nothing to test",
            drilling->runs.path);
    drill_plan(cluster, kinds_for(cluster, asked, kinds), &drilling->runs.plan);
    return drilling->runs.plan.groups.count > 0 ||
           error_set(err, "--faults %s: none of these failures applies to this cluster",
                     asked ? asked : "");
}

static int tell(const Drilling *drilling, const DrillCluster *cluster)
{
    Drill drill;
    drill_read(&drill, cluster, &drilling->runs.plan, &drilling->runs.results);
    bool survived = drill_print(&drill, &drilling->runs.plan, drilling->runs.path);
    drill_deinit(&drill);
    if (drilling->runs.folder) printf("slotscope view %s\n", drilling->runs.folder);
    return interrupt_signal ? 128 + interrupt_signal : survived ? EXIT_FINE : EXIT_NOT_HELD;
}

int cmd_drill(const CommandLine *line)
{
    Error err = {{0}};
    Text path = {0};
    DrillCluster cluster = {0};
    const OptionValue *values = line->values;
    if (!cli_find_file(line, "a scenario (.lua)", &path)) return EXIT_BAD_INPUT;
    Drilling drilling = {.runs = {.path = text_chars(&path), .by_seed = true, .run = run_one}};
    Runs *runs = &drilling.runs;
    runs->state = &drilling;
    runs->cluster = &cluster;
    bool fine = runs_init(runs, line, &err) && take_settings(&drilling, line, &err) &&
                plan_faults(&drilling, values[OPTION_FAULTS].text, &cluster, &err) &&
                runs_carry_out(runs, values[OPTION_RESUME].given, &err);
    int status = fine ? tell(&drilling, &cluster) : cli_refuse("%s", err.text);
    script_destroy(drilling.script);
    cluster_deinit(&cluster);
    runs_deinit(runs);
    text_deinit(&path);
    return status;
}
