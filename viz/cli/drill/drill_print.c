/* drill_print.c -- see drill_print.h. */
#include "viz/cli/drill/drill_print.h"

#include "viz/cli/cli.h"
#include "viz/os/report.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define ROW_PLACES_MAX 10u
#define PART_ROW       "%-30s %4s %11s %11s %10s %6s %9s %7s\n"

/* What has no slots, no replica to copy and no fault is not counted as a shard. */
void drill_print_subject(const DrillSubject *subject, const DrillCluster *cluster)
{
    uint32_t running = 0, zones = 0;
    if (subject->account.size > 0) printf("%s\n", text_chars(&subject->account));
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
    if (cluster->releases[0]) printf(", %s", cluster->releases);
    printf("\nBefore the %s: %s\n", cluster->is_during ? "operation" : "first failure",
           drill_state_word(cluster->state));
    for (uint32_t i = 0; i < cluster->findings.count; i++)
        report_line("  %s", cluster->findings.items[i].text);
    printf("\n");
    fflush(stdout);
}

void drill_print_found(const Drill *drill, const WeakPlace *place)
{
    Text text = {0};
    place_title(drill, place, &text);
    text_append(&text, " (");
    drill_fault_text(drill, &drill->faults.items[place->fault], &text);
    report_line("Found: %s)", text_chars(&text));
    fflush(stdout);
    text_deinit(&text);
}

static void print_row_places(const Drill *drill, uint32_t kind)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < drill->weak; i++)
        if (drill->places.items[i].kinds >> kind & 1 && ++count <= ROW_PLACES_MAX)
            printf(count == 1 ? "  weak places: %u" : ", %u", i + 1);
    if (count > ROW_PLACES_MAX) printf(" and %u more", count - ROW_PLACES_MAX);
    if (count > 0) printf("\n");
}

/* The first two cells share their width, since the longest title and the largest count are in different rows. */
static void print_cells(const char *title, const char *survived, const char *outage,
                        const char *failed, const char *discarded)
{
    printf("%s %*s %8s %7s %9s", title, 43 - (int)strlen(title), survived, outage, failed,
           discarded);
}

static void tell_rows(const Drill *drill)
{
    bool has_inferred = drill->total.inferred > 0, is_open = false;
    print_cells("Failure", "survived", "outage", "failed", "discarded");
    puts(has_inferred ? " inferred" : "");
    for (uint32_t kind = 0; kind < DRILL_KINDS; kind++) {
        const DrillRow *row = &drill->rows[kind];
        char survived[40], slowest[24] = "-", failed[24] = "-", discarded[24] = "-";
        if (row->tried == 0) continue;
        snprintf(survived, sizeof(survived), "%u of %u", row->survived, row->tried);
        if (row->survived > 0)
            snprintf(slowest, sizeof(slowest), "%s%.1f s", row->impact.is_open ? ">" : "",
                     row->impact.outage);
        is_open |= row->impact.is_open;
        if (row->survived > 0 && !row->impact.is_partial) {
            snprintf(failed, sizeof(failed), "%.0f", row->impact.failed);
            snprintf(discarded, sizeof(discarded), "%.0f", row->impact.discarded);
        }
        print_cells(drill_kind_title((DrillKind)kind), survived, slowest, failed, discarded);
        if (has_inferred) printf(" %8u", row->inferred);
        printf("\n");
        print_row_places(drill, kind);
    }
    if (is_open)
        printf(
            "\n> A run ends when the cluster has recovered. A client was still affected then.\n");
}

static void print_text(const char *before, PlaceWords *write, const Drill *drill,
                       const WeakPlace *place)
{
    Text text = {0};
    write(drill, place, &text);
    if (text.size > 0) report_print(stdout, "%s%s", before, text_chars(&text));
    text_deinit(&text);
}

static void tell_place(const Drill *drill, const SweepPlan *plan, const DrillSubject *subject,
                       uint32_t index)
{
    const WeakPlace *place = &drill->places.items[index];
    char number[16];
    snprintf(number, sizeof(number), "\n%u  ", index + 1);
    print_text(number, place_title, drill, place);
    print_text("\n   ", place_what, drill, place);
    print_text("\n   Remedy: ", place_help, drill, place);
    if (!drill->cluster->is_during) print_text("   ", place_command, drill, place);
    print_text("\n   Avoid: ", place_avoid, drill, place);
    Text command = {0};
    if (place->is_inferred)
        report_print(stdout, "\n   Inferred from the same failure of %s.",
                     drill->faults.items[place->fault].model);
    drill_subject_command(subject, drill->cluster, plan, place->fault,
                          drill_place_example(drill, place), &command);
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

/* Kinds with the same reason share a line. */
static void print_untried(const DrillNotes *untried)
{
    if (untried->count > 0) printf("\nNot tried:\n");
    for (uint32_t i = 0; i < untried->count; i++) {
        const DrillNote *note = &untried->items[i];
        bool is_first = i == 0 || strcmp(note->text, note[-1].text) != 0;
        printf("%s%s", is_first ? "  " : ", ", note->id);
        if (i + 1 == untried->count || strcmp(note->text, note[1].text) != 0)
            report_line(": %s", note->text);
    }
}

static void print_exceptions(const Drill *drill)
{
    if (drill->last_writes > 0)
        printf("\nIn %u runs a primary crashed after acknowledging a write and before replicating "
               "it.\nAny Redis Cluster can lose such a write, so the drill does not count it.\n",
               drill->last_writes);
}

static void print_verdict(const Drill *drill)
{
    const DrillRow *total = &drill->total;
    Text verdict = {0};
    printf("\n");
    if (total->tried > 0)
        printf("%u failures in %" PRIu64 " runs, %u survived with every seed%s\n", total->tried,
               drill->runs - drill->broken, total->survived, drill->is_finished ? "" : " so far");
    if (total->inferred > 0)
        printf("%u of them were inferred from failures that are alike; --all plays them\n",
               total->inferred);
    if (!drill->is_finished)
        printf("Only %" PRIu64 " of %" PRIu64 " runs have ended\n", drill->runs,
               drill->runs_wanted);
    drill_verdict_text(drill, &verdict);
    printf("%s\n", text_chars(&verdict));
    text_deinit(&verdict);
}

/* --- during an operation --- */

static void print_parts(const Drill *drill)
{
    uint32_t keys = 0;
    for (uint32_t i = 0; i < drill->cluster->nodes.count; i++)
        keys |= drill->cluster->nodes.items[i].keys;
    printf("\n");
    printf(PART_ROW, "Failure during the operation", "runs", "stays down", "loses data",
           "open slot", "stops", "outage", "failed");
    for (uint32_t i = 0; i < drill->faults.count; i++) {
        const DrillFault *fault = &drill->faults.items[i];
        const DrillCounts *counts = &fault->counts;
        const uint32_t numbers[] = {fault->runs, counts->down, counts->lost, counts->open,
                                    counts->stopped};
        char cells[ARRAY_LENGTH(numbers)][12], outage[24] = "-", failed[24] = "-";
        if (counts->down < fault->runs)
            snprintf(outage, sizeof(outage), "%.1f s", fault->impact.outage);
        if (counts->down < fault->runs && !fault->impact.is_partial)
            snprintf(failed, sizeof(failed), "%.0f", fault->impact.failed);
        for (size_t k = 0; k < ARRAY_LENGTH(numbers); k++)
            snprintf(cells[k], sizeof(cells[k]), "%u", numbers[k]);
        printf(PART_ROW, drill_kind_title(fault->kind), cells[0], cells[1],
               keys == 0 && counts->lost == 0 ? "unknown" : cells[2], cells[3], cells[4], outage,
               failed);
    }
    printf("A run stays down if slots remain unserved until a repair. If the operation stops, "
           "repeat it.\n"
           "The total outage and the failed requests are the highest of the runs that do not stay "
           "down.\n");
    if (keys == 0)
        printf("The cluster has no keys before the operation, so a loss may not show.\n");
}

static void print_during(const Drill *drill, const SweepPlan *plan, const DrillSubject *subject)
{
    Text text = {0};
    drill_undisturbed_text(drill, &text);
    report_line("%s", text_chars(&text));
    for (uint32_t i = 0; i < drill->cluster->unknown.count; i++) {
        printf("\n");
        report_line("%s", drill->cluster->unknown.items[i].text);
    }
    if (drill->faults.count > 1) print_parts(drill);
    bool has_repair = false;
    for (uint32_t i = 0; i < drill->places.count; i++) {
        tell_place(drill, plan, subject, i);
        has_repair |= drill->places.items[i].repair.title[0] != '\0';
    }
    if (has_repair && drill->cluster->rdb.count == 0)
        printf("\nReplace view by explain to see the steps of a repair.\n");
    print_exceptions(drill);
    print_untried(&drill->cluster->untried);
    text_clear(&text);
    drill_verdict_text(drill, &text);
    printf("\n%s\n", text_chars(&text));
    text_deinit(&text);
}

void drill_print(const Drill *drill, const SweepPlan *plan, const DrillSubject *subject)
{
    if (drill->broken > 0)
        report_print(stdout, "%u runs have no result: %s%s\n\n", drill->broken, drill->broken_why,
                     drill->has_timed_out ? "; increase --timeout" : "");
    if (drill->cluster->is_during && drill->cluster->state != DRILL_DOWN) {
        print_during(drill, plan, subject);
        return;
    }
    if (drill->total.tried > 0) {
        tell_rows(drill);
        printf("\n");
    }
    if (drill->total.tried == 0 && drill->weak == 0) printf("no test has finished\n");
    else
        printf("%u weak place%s%s\n", drill->weak, drill->weak == 1 ? "" : "s",
               drill->is_finished && drill->broken == 0 ? "" : " in the runs that have a result");
    for (uint32_t i = 0; i < drill->weak; i++) tell_place(drill, plan, subject, i);
    tell_usual(drill);
    print_exceptions(drill);
    if (drill->cluster->state != DRILL_DOWN) print_untried(&drill->cluster->untried);
    print_verdict(drill);
}
