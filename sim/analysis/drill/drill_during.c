/* drill_during.c -- see drill_during.h. Runs with the same harm, cause and remedy are one finding, whichever node has
 * crashed. */
#include "sim/analysis/drill/drill_during.h"

#include "sim/analysis/export/json.h"
#include "sim/base/text/scan.h"

#include <math.h>
#include <string.h>

bool drill_line_is_undisturbed(const char *line)
{
    DrillOutcome outcome;
    cJSON *root = json_parse(line);
    outcome_read(&outcome, root);
    outcome_deinit(&outcome);
    cJSON_Delete(root);
    return outcome.is_undisturbed;
}

bool drill_chosen_fault(const char *line, const char *part, Text *out)
{
    DrillOutcome outcome;
    uint32_t before = out->size;
    cJSON *root = json_parse(line);
    outcome_read(&outcome, root);
    for (uint32_t kind = 0; kind < DRILL_KINDS; kind++)
        if (strcmp(drill_kind_word((DrillKind)kind), part) == 0)
            text_append(out, "%s", outcome.chosen[kind]);
    outcome_deinit(&outcome);
    cJSON_Delete(root);
    return out->size > before;
}

/* --- findings --- */

/* Two repairs are the same remedy if their titles differ only in the numbers of nodes and slots. */
static bool is_same_remedy(const DrillRepair *a, const DrillRepair *b)
{
    const char *first = a->title, *second = b->title;
    for (;; first++, second++) {
        first += strspn(first, SCAN_DIGITS);
        second += strspn(second, SCAN_DIGITS);
        if (*first != *second || *first == '\0') return *first == *second;
    }
}

static WeakPlace finding_of(const Drill *drill, uint32_t fault, const DrillExample *example,
                            const DrillOutcome *outcome, const DrillCause *cause)
{
    const char *name = example->fault;
    WeakPlace found = {
        .kind = cause->kind,
        .nodes = {cluster_find_node(drill->cluster, name, strcspn(name, " ")), DRILL_NONE},
        .fault = fault,
        .example = *example};
    DRILL_COPY(found.cause, cause->id);
    DRILL_COPY(found.words, cause->text);
    place_take_harm(&found, outcome);
    if (cause->kind == PLACE_OUTAGE || cause->kind == PLACE_LOSS ||
        cause->kind == PLACE_LEFT_OPEN) {
        found.repair = outcome->repair;
        found.harmful = outcome->harmful;
    }
    return found;
}

/* The run with the most harm stands for a finding, so that its remedy never looks cheaper than it can be. */
static bool is_worse_example(const WeakPlace *a, const WeakPlace *b)
{
    if (a->keys != b->keys) return a->keys > b->keys;
    if (a->writes != b->writes) return a->writes > b->writes;
    if (a->repair.lost_keys != b->repair.lost_keys)
        return a->repair.lost_keys > b->repair.lost_keys;
    if (a->harmful.lost_keys != b->harmful.lost_keys)
        return a->harmful.lost_keys > b->harmful.lost_keys;
    return strlen(a->repair.price) > strlen(b->repair.price); /* it has a warning */
}

static void add_finding(Drill *drill, WeakPlace found)
{
    DrillFault *fault = &drill->faults.items[found.fault];
    uint32_t index = 0;
    for (; index < drill->places.count; index++) {
        const WeakPlace *known = &drill->places.items[index];
        if (known->kind == found.kind && strcmp(known->cause, found.cause) == 0 &&
            is_same_remedy(&known->repair, &found.repair))
            break;
    }
    if (index == drill->places.count) array_push(NULL, &drill->places, found);
    WeakPlace *place = &drill->places.items[index];
    bool is_new_part = !(place->kinds >> fault->kind & 1);
    uint32_t runs = place->runs + 1, faults = place->faults + is_new_part;
    uint32_t kinds = place->kinds | 1U << fault->kind;
    DrillRepair harmful = place->harmful.title[0] != '\0' ? place->harmful : found.harmful;
    double most_lost = fmax(place->harmful.lost_keys, found.harmful.lost_keys);
    bool shows_undisturbed = drill->faults.items[place->fault].kind == DRILL_UNDISTURBED;
    if (is_worse_example(&found, place) && !shows_undisturbed) *place = found;
    place->runs = runs;
    place->single = place->faults = faults;
    place->kinds = kinds;
    if (place->harmful.title[0] == '\0') place->harmful = harmful;
    place->harmful.lost_keys = most_lost;
    if (is_new_part) array_push(NULL, &fault->places, index);
}

void during_add_run(Drill *drill, uint32_t fault, const DrillExample *example,
                    const DrillOutcome *outcome)
{
    DrillFault *part = &drill->faults.items[fault];
    DrillCounts *counts = &part->counts;
    DrillRow *row = &drill->rows[part->kind];
    for (uint32_t i = 0; i < outcome->causes.count; i++)
        add_finding(drill, finding_of(drill, fault, example, outcome, &outcome->causes.items[i]));
    counts->down += (outcome->fails_by & FAILS_DOWN) != 0;
    counts->long_outage += (outcome->fails_by & (FAILS_DOWN | FAILS_OUTAGE)) == FAILS_OUTAGE;
    counts->lost += (outcome->fails_by & (FAILS_LOSS | FAILS_EVICTION)) != 0;
    counts->open += outcome->open_slots > 0;
    counts->stopped += outcome->stopped_operations > 0;
    counts->evicting += outcome->has_evicted;
    part->evicted_keys = fmax(part->evicted_keys, outcome->evicted_keys);
    part->memory_percent = fmax(part->memory_percent, outcome->memory_percent);
    if (outcome->stopped_operations == 0) part->took = fmax(part->took, outcome->operations_s);
    row->tried++;
    row->survived += outcome->fails_by == 0;
    if (outcome->fails_by == 0) row->impact.outage = fmax(row->impact.outage, part->impact.outage);
}

/* --- in words --- */

static const char *outage_title(const char *cause)
{
    static const char *const titles[][2] = {
        {"import-blocked", "The target refuses all requests"},
        {"open-slot", "An open slot leads to a node that is down"},
        {"no-replica", "A primary has no replica to take over"},
        {"slots-left-behind", "A promoted replica lacks the slots that moved last"},
        {"never-synced", "A replica is not ready to take over"},
        {"memory-full", "A full node refuses writes"},
        {"min-replicas", "A primary has too few replicas to accept writes"},
        {"too-few-voters", "Too few primaries are left to vote"}};
    for (size_t i = 0; i < ARRAY_LENGTH(titles); i++)
        if (strcmp(titles[i][0], cause) == 0) return titles[i][1];
    return "The cluster stays down";
}

void during_title(const WeakPlace *place, Text *out)
{
    text_append(out, "%s",
                place->kind == PLACE_UNDISTURBED ? "The operation fails undisturbed"
                : place->kind == PLACE_OUTAGE    ? outage_title(place->cause)
                : place->kind == PLACE_LONG      ? "An outage lasts more than 60 s"
                : place->kind == PLACE_LOSS      ? "Data is lost"
                                                 : "The cluster serves, but a slot stays open");
}

static void append_example(const Drill *drill, const WeakPlace *place, Text *out)
{
    const char *fault = place->example.fault;
    DrillKind kind = drill->faults.items[place->fault].kind;
    text_append(out, "In %u run%s", place->runs, place->runs == 1 ? "" : "s");
    if (kind != DRILL_UNDISTURBED) {
        text_append(out, place->runs == 1 ? ", " : ". In one of them, ");
        if (kind == DRILL_TOOL) text_append(out, "the tool is killed");
        else text_append(out, "%.*s crashes", (int)strcspn(fault, " "), fault);
        text_append(out, " at %.1f s", place->example.at);
    } else if (place->faults > 1) text_append(out, ", even without a failure");
    text_append(out, ":");
}

static void append_lost_data(const WeakPlace *place, Text *out)
{
    uint32_t count = place->keys > 0 ? place->keys : place->writes;
    if (count == 0) return;
    text_append(out, " %u %s%s lost", count, place->keys > 0 ? "key" : "acknowledged write",
                count == 1 ? " is" : "s are");
    if (strcmp(place->cause, "lag") == 0)
        text_append(out, ", because the promoted replica was behind");
    if (strcmp(place->cause, "unsaved") == 0)
        text_append(out, ", because no disk or replica had a copy");
    text_append(out, place->repair.title[0] != '\0' ? ", even with the best repair." : ".");
}

void during_what(const Drill *drill, const WeakPlace *place, Text *out)
{
    Slice words = scan_trim(slice_of(place->words), ".");
    append_example(drill, place, out);
    if (words.size > 0) text_append(out, " %.*s.", (int)words.size, words.chars);
    if (place->kind == PLACE_LEFT_OPEN)
        text_append(out, " requests with several keys of that slot can fail.");
    if (place->kind == PLACE_OUTAGE || place->kind == PLACE_LOSS) append_lost_data(place, out);
    if (place->kind == PLACE_EVICTION) text_append(out, " ");
}

/* An operator cannot tell from the report which of two similar runs she is in. */
static double lost_elsewhere(const Drill *drill, const DrillRepair *repair)
{
    double most = 0;
    for (uint32_t i = 0; i < drill->places.count; i++) {
        const DrillRepair *harmful = &drill->places.items[i].harmful;
        if (is_same_remedy(harmful, repair)) most = fmax(most, harmful->lost_keys);
    }
    return most > repair->lost_keys ? most : 0;
}

bool during_help(const Drill *drill, const WeakPlace *place, Text *out)
{
    const DrillRepair *repair = &place->repair;
    if (repair->title[0] == '\0') return false;
    text_append(out, "%s.%s%s", repair->title, repair->price[0] != '\0' ? " " : "", repair->price);
    double lost = lost_elsewhere(drill, repair);
    if (lost > 0)
        text_append(
            out, " Check with slotscope explain first: in other runs, this loses up to %.0f keys.",
            lost);
    return true;
}

void place_avoid(const Drill *drill, const WeakPlace *place, Text *out)
{
    (void)drill;
    const DrillRepair *harmful = &place->harmful;
    if (harmful->title[0] != '\0') text_append(out, "%s. %s", harmful->title, harmful->price);
}

static void append_clients(const DrillFault *fault, Text *out)
{
    const DrillImpact *impact = &fault->impact;
    if (fault->counts.down > 0) text_append(out, " Slots stay unserved in %u.", fault->counts.down);
    if (impact->is_partial || fault->counts.down == fault->runs) return;
    text_append(out, fault->counts.down > 0 ? " Otherwise, clients notice " : " Clients notice ");
    if (impact->outage > 0) text_append(out, "outages of up to %.1f s in total", impact->outage);
    else text_append(out, "no outage");
    if (impact->failed > 0) text_append(out, ", and up to %.0f requests fail.", impact->failed);
    else text_append(out, ", and no request fails.");
}

void drill_undisturbed_text(const Drill *drill, Text *out)
{
    const DrillFault *fault = drill->faults.items;
    if (drill->faults.count == 0 || fault->runs == 0) {
        text_append(out, "It is unknown whether the operation succeeds undisturbed.");
        return;
    }
    uint32_t stopped = fault->counts.stopped, harmful = stopped ? stopped : fault->failed;
    text_append(out, "Undisturbed%s, the operation %s in %u of %u runs",
                drill->cluster->unknown.count > 0 ? " and with the data that the twin assumes" : "",
                stopped   ? "fails"
                : harmful ? "completes, but does harm"
                          : "succeeds",
                harmful ? harmful : fault->runs, fault->runs);
    if (stopped == 0) text_append(out, ", and takes at most %.1f s", fault->took);
    text_append(out, ".");
    if (drill->cluster->method[0]) text_append(out, " It moves slots %s.", drill->cluster->method);
    append_clients(fault, out);
    if (stopped == 0 && fault->memory_percent > 0)
        text_append(out, " The fullest primary then uses %.0f%% of its memory limit.",
                    fault->memory_percent);
    else if (stopped == 0) text_append(out, " No memory limit is set.");
    if (fault->evicted_keys > 0)
        text_append(out, " Up to %.0f keys are evicted.", fault->evicted_keys);
    else if (fault->counts.evicting > 0)
        text_append(out, " Keys are evicted in %u.", fault->counts.evicting);
}

void during_failure_text(const Drill *drill, Text *out)
{
    const DrillCounts *undisturbed = &drill->faults.items[0].counts;
    uint32_t runs = 0, failed = 0;
    for (uint32_t kind = DRILL_UNDISTURBED + 1; kind < DRILL_KINDS; kind++) {
        runs += drill->rows[kind].tried;
        failed += drill->rows[kind].tried - drill->rows[kind].survived;
    }
    if (drill->faults.items[0].failed > 0)
        text_append(out, "The operation %s even without a failure.",
                    undisturbed->stopped > 0 ? "fails"
                    : undisturbed->lost > 0  ? "loses data"
                                             : "causes an outage");
    else
        text_append(
            out, "The cluster does not survive %u of %u runs with a failure.%s", failed, runs,
            fault_is_survived(drill->faults.items) ? " Without one, the operation does no harm."
                                                   : "");
}
