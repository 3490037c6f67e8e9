/* drill_print.c -- see drill_print.h. */
#include "viz/cli/drill_print.h"

#include "viz/cli/cli.h"
#include "viz/os/report.h"

#include <stdio.h>
#include <string.h>

/* What has no slots, no replica to copy and no fault is not counted as a shard. */
static void tell_cluster(const DrillCluster *cluster)
{
    uint32_t running = 0, zones = 0;
    for (uint32_t i = 0; i < cluster->nodes.count; i++) {
        const DrillNode *node = &cluster->nodes.items[i];
        bool is_known = node->zone[0] == '\0';
        running += node->runs;
        for (uint32_t k = 0; k < i && !is_known; k++)
            is_known = strcmp(node->zone, cluster->nodes.items[k].zone) == 0;
        zones += !is_known;
    }
    printf("%u nodes running, %u shards", running, cluster->shards);
    if (zones > 0) printf(", %u zone%s", zones, zones == 1 ? "" : "s");
    printf("\n\n");
}

static void tell_rows(const Drill *drill)
{
    printf("%-32s %14s %16s   %s\n", "Failure", "survived", "longest outage", "weak places");
    for (uint32_t kind = 0; kind < DRILL_KINDS; kind++) {
        const DrillRow *row = &drill->rows[kind];
        char survived[40], slowest[24] = "-";
        if (row->tried == 0) continue;
        snprintf(survived, sizeof(survived), "%u of %u", row->survived, row->tried);
        if (row->survived > 0) snprintf(slowest, sizeof(slowest), "%.1f s", row->longest);
        printf("%-32s %14s %16s  ", drill_kind_title((DrillKind)kind), survived, slowest);
        for (uint32_t i = 0; i < drill->weak; i++)
            if (row->places >> i & 1) printf(" %u", i + 1);
        printf("\n");
    }
}

static void print_text(const char *before, void (*write)(const Drill *, const WeakPlace *, Text *),
                       const Drill *drill, const WeakPlace *place)
{
    Text text = {0};
    write(drill, place, &text);
    if (text.size > 0) report_print(stdout, "%s%s", before, text_chars(&text));
    text_deinit(&text);
}

static void tell_place(const Drill *drill, const SweepPlan *plan, const char *path, uint32_t index)
{
    const WeakPlace *place = &drill->places.items[index];
    const DrillFault *fault = &drill->faults.items[place->fault];
    char number[16];
    snprintf(number, sizeof(number), "\n%u  ", index + 1);
    print_text(number, place_title, drill, place);
    print_text("\n   ", place_what, drill, place);
    print_text("\n   Remedy: ", place_help, drill, place);
    print_text("   ", place_command, drill, place);
    Text command = {0};
    plan_command(plan, place->fault, "view", path, fault->seed, &command);
    report_print(stdout, "\n   Reproduce: %s\n", text_chars(&command));
    text_deinit(&command);
}

/* What no cluster of this form survives is told in one line each. */
static void tell_usual(const Drill *drill)
{
    for (uint32_t i = drill->weak; i < drill->places.count; i++) {
        const WeakPlace *place = &drill->places.items[i];
        printf("\n%u of the failures: ", place->faults);
        print_text("", place_title, drill, place);
        print_text(". ", place_what, drill, place);
        printf("\n");
    }
}

bool drill_print(const Drill *drill, const SweepPlan *plan, const char *path)
{
    uint32_t tried = 0, survived = 0, runs = 0;
    for (uint32_t kind = 0; kind < DRILL_KINDS; kind++) {
        tried += drill->rows[kind].tried;
        survived += drill->rows[kind].survived;
        runs += drill->rows[kind].runs;
    }
    tell_cluster(drill->cluster);
    if (drill->broken > 0)
        report_print(stdout, "%u runs have no result: %s%s\n\n", drill->broken, drill->broken_why,
                     strncmp(drill->broken_why, "no end", 6) == 0 ? "; increase --timeout" : "");
    if (tried == 0) {
        printf("no test has finished\n");
        return false;
    }
    tell_rows(drill);
    printf("\n%u weak place%s\n", drill->weak, drill->weak == 1 ? "" : "s");
    for (uint32_t i = 0; i < drill->weak; i++) tell_place(drill, plan, path, i);
    tell_usual(drill);
    if (drill->pending > 0)
        printf("\nIn %u runs all slots recovered, but client requests were still pending at the "
               "end.\nTheir waiting time counts as an outage; give the client a timeout.\n",
               drill->pending);
    if (drill->last_writes > 0)
        printf("\nIn %u runs a primary crashed after acknowledging a write and before replicating "
               "it.\nAny Redis Cluster can lose such a write, so the drill does not count it.\n",
               drill->last_writes);
    printf("\n%u failures in %u runs, %u survived with every seed\n", tried, runs, survived);
    return survived == tried && drill->broken == 0;
}
