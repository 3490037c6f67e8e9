/* drill_stored.c -- This file reads the results of drills up to release 1.4, which have reports in place of an outcome
 * (drill_outcome.h). Such a run keeps the result that it had. */
#include "sim/analysis/drill/drill_outcome.h"

#include "sim/analysis/export/json.h"
#include "sim/base/ids.h"
#include "sim/base/text/scan.h"
#include "sim/trace/narration/steps.h"

#include <stdio.h>

static Slice take_word(Slice *text)
{
    Slice word = {text->chars, scan_until(*text, 0, " ")};
    *text = scan_from(*text, word.size + 1);
    return word;
}

/* A cause is its kind and its details, as in "alone n6 n36", "open 866 n1 n2" or "stuck n1 n4 SENTENCE". */
static DrillCause read_stored_cause(Slice text)
{
    static const uint8_t node_counts[PLACE_KINDS] = {
        [PLACE_MACHINE] = 1, [PLACE_ZONE] = 1, [PLACE_SHARD] = 1, [PLACE_REFUSES] = 1,
        [PLACE_KEYS] = 1,    [PLACE_OPEN] = 2, [PLACE_ALONE] = 2, [PLACE_STUCK] = 2};
    DrillCause cause = {.kind = place_kind_of(take_word(&text)), .slot = SLOT_COUNT};
    int64_t slot;
    if (cause.kind == PLACE_OPEN && slice_integer(take_word(&text), &slot) && slot >= 0 &&
        slot < SLOT_COUNT)
        cause.slot = (uint32_t)slot;
    for (uint32_t i = 0; i < node_counts[cause.kind]; i++)
        drill_copy_text(cause.nodes[i], sizeof(cause.nodes[i]), take_word(&text));
    if (cause.kind != PLACE_MAJORITY) drill_copy_text(cause.text, sizeof(cause.text), text);
    return cause;
}

static void add_stored_cause(DrillOutcome *outcome, PlaceKind kind, const char *id,
                             const char *text)
{
    DrillCause cause = {.kind = kind, .slot = SLOT_COUNT};
    DRILL_COPY(cause.id, id);
    DRILL_COPY(cause.text, text);
    outcome_add_cause(outcome, &cause);
}

static void read_stored_failure(DrillOutcome *outcome, const cJSON *reports)
{
    for (Slice rest = slice_of(json_text(reports, "causes")); rest.size > 0;) {
        uint32_t size = scan_until(rest, 0, ";");
        DrillCause cause = read_stored_cause((Slice){rest.chars, size});
        outcome_add_cause(outcome, &cause);
        rest = scan_from(rest, scan_over(rest, size, "; "));
    }
    if (outcome->fails_by & FAILS_DOWN && outcome->causes.count == 0)
        add_stored_cause(outcome, PLACE_OTHER, "", "Some slots are unavailable for more than 60 s");
    DRILL_COPY(outcome->model, json_text(reports, "inferred from"));
}

static void read_stored_operation(DrillOutcome *outcome, const cJSON *reports)
{
    const char *ending = json_text(reports, "operation");
    outcome->is_undisturbed = cJSON_HasObjectItem(reports, "operation took");
    outcome->stopped_operations = strcmp(ending, "succeeds") != 0;
    outcome->operations_s = json_number(reports, "operation took");
    outcome->memory_percent = json_number(reports, "memory percent");
    outcome->open_slots = json_number(reports, "open slots");
    outcome->has_evicted = strcmp(json_text(reports, "evicts"), "yes") == 0;
    DRILL_COPY(outcome->fault, json_text(reports, "fault"));
    Slice repair = slice_of(json_text(reports, "repair")); /* its title, and then its price */
    uint32_t title = scan_until(repair, 0, ".");
    drill_copy_text(outcome->repair.title, sizeof(outcome->repair.title),
                    (Slice){repair.chars, title});
    drill_copy_text(outcome->repair.price, sizeof(outcome->repair.price),
                    scan_from(repair, title + 2));
    for (uint32_t kind = 0; kind < DRILL_KINDS; kind++) {
        char name[48];
        snprintf(name, sizeof(name), "fault %s", drill_kind_word((DrillKind)kind));
        DRILL_COPY(outcome->chosen[kind], json_text(reports, name));
    }
    if (outcome->is_undisturbed && outcome->stopped_operations > 0) {
        outcome->fails_by |= FAILS_OPERATION;
        char error[DRILL_ID_SIZE];
        drill_copy_text(error, sizeof(error), steps_read_failure(trace_text(ending)).error);
        add_stored_cause(outcome, PLACE_UNDISTURBED, error, ending);
    }
    if (outcome->fails_by & FAILS_DOWN)
        add_stored_cause(outcome, PLACE_OUTAGE, json_text(reports, "cause id"),
                         json_text(reports, "cause"));
    else if (outcome->fails_by & FAILS_LOSS) add_stored_cause(outcome, PLACE_LOSS, "", "");
    else if (outcome->open_slots > 0) add_stored_cause(outcome, PLACE_LEFT_OPEN, "", "");
}

bool outcome_read_reports(DrillOutcome *outcome, const cJSON *line)
{
    const cJSON *reports = cJSON_GetObjectItemCaseSensitive(line, "reports");
    const char *back = json_text(reports, "back");
    if (back[0] == '\0') return false;
    outcome->longest_outage_s = json_number(reports, "without service");
    outcome->vacant_slots = json_number(reports, "slots lost");
    outcome->unwritable_slots = outcome->vacant_slots + json_number(reports, "slots refused");
    outcome->counted_keys = json_number(reports, "keys lost");
    outcome->counted_writes = json_number(reports, "writes lost");
    outcome->last_writes = json_number(reports, "last writes lost");
    if (strcmp(back, "yes") != 0) outcome->fails_by |= FAILS_DOWN;
    if (outcome->counted_keys + outcome->counted_writes > 0) outcome->fails_by |= FAILS_LOSS;
    if (cJSON_HasObjectItem(reports, "slots lost")) read_stored_failure(outcome, reports);
    else read_stored_operation(outcome, reports);
    return true;
}
