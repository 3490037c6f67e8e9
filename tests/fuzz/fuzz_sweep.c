/* fuzz_sweep.c -- any bytes as the folder of a sweep, a drill or odds.
 *
 * Form feeds separate the files: sweep.json (or odds.json), results.jsonl, cluster.json. What is
 * accepted goes through everything that prints or rewrites it. */
#include "tests/fuzz/targets.h"

#include "sim/analysis/branch/odds_file.h"
#include "sim/analysis/drill/drill.h"
#include "sim/base/assert.h"

#include <string.h>

static void use_drill(const char *json, const SweepPlan *plan, const SweepResults *results)
{
    DrillCluster cluster = {0};
    Drill drill;
    Text text = {0};
    if (!cluster_read(&cluster, json, &(Error){{0}})) return;
    drill_read(&drill, &cluster, plan, results);
    for (uint32_t i = 0; i < drill.faults.count; i++)
        drill_fault_text(&drill, &drill.faults.items[i], &text);
    for (uint32_t i = 0; i < drill.places.count; i++) {
        place_title(&drill, &drill.places.items[i], &text);
        place_what(&drill, &drill.places.items[i], &text);
        place_help(&drill, &drill.places.items[i], &text);
        place_command(&drill, &drill.places.items[i], &text);
    }
    text_deinit(&text);
    drill_deinit(&drill);
    cluster_deinit(&cluster);
}

/* A plan must be written the same after it is read back, because --resume and merge compare plans as text. */
static void check_rewritten(const SweepPlan *plan)
{
    SweepPlan again;
    Text once = {0}, twice = {0};
    plan_write(plan, &once);
    bool is_read = plan_read(&again, text_chars(&once), NULL);
    SIM_ASSERT(is_read);
    plan_write(&again, &twice);
    SIM_ASSERT(strcmp(text_chars(&once), text_chars(&twice)) == 0);
    plan_deinit(&again);
    text_deinit(&once);
    text_deinit(&twice);
}

static void use_sweep(const SweepPlan *plan, char *lines, const char *cluster)
{
    SweepResults results = {0};
    Text text = {0};
    check_rewritten(plan);
    results_read(&results, lines, plan->groups.items, plan->groups.count);
    results_sort(&results);
    results_csv(&results, plan->groups.items, 1, &text);
    results_table(&results, plan->groups.items, plan->groups.count, NULL, &text);
    plan_command(plan, 0, "run", plan->scenario, plan->first, &text);
    use_drill(cluster, plan, &results);
    results_deinit(&results);
    text_deinit(&text);
}

/* Terminates the file that starts at `text`, at its form feed, and returns the start of the next file. */
static char *next_file(char *text)
{
    char *end = text + strcspn(text, "\f");
    if (*end != '\0') *end++ = '\0';
    return end;
}

int fuzz_sweep(const uint8_t *bytes, size_t size)
{
    SweepPlan plan;
    OddsFile odds;
    char *first = mem_alloc(NULL, size + 1);
    if (size > 0) memcpy(first, bytes, size);
    char *lines = next_file(first), *cluster = next_file(lines);
    if (odds_file_read(&odds, first, NULL)) odds_file_deinit(&odds);
    if (plan_read(&plan, first, NULL)) {
        use_sweep(&plan, lines, cluster);
        plan_deinit(&plan);
    }
    mem_free(NULL, first, size + 1);
    return 0;
}

__attribute__((weak)) int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
    return fuzz_sweep(bytes, size);
}
