/* drill.c -- see drill.h: the runs of a drill summed up by failure, and by weak place. */
#include "sim/analysis/drill/drill.h"

#include "sim/analysis/drill/drill_during.h"
#include "sim/analysis/export/json.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define WORD(name, word) word,
static const char *const cause_words[PLACE_KINDS] = {PLACE_KINDS_TABLE(WORD)};
#undef WORD

const char *place_kind_word(PlaceKind kind)
{
    return cause_words[kind];
}

PlaceKind place_kind_of(Slice word)
{
    for (uint32_t kind = 0; kind < PLACE_KINDS; kind++)
        if (slice_is(word, cause_words[kind])) return (PlaceKind)kind;
    return PLACE_OTHER;
}

/* --- the places --- */

/* The same cause is another weak place after the loss of a zone than after the crash of two nodes. */
static WeakPlace place_of(const Drill *drill, const DrillFault *fault, const DrillCause *cause)
{
    WeakPlace place = {.kind = cause->kind, .slot = cause->slot};
    DRILL_COPY(place.cause, cause->id);
    DRILL_COPY(place.words, cause->text);
    if (place.kind == PLACE_SHARD && fault->kind == DRILL_ZONES) place.kind = PLACE_ZONE;
    if (place.kind == PLACE_SHARD && fault->kind == DRILL_MACHINES) place.kind = PLACE_MACHINE;
    /* Any two of three primaries are a majority: that says nothing about these two. */
    if (place.kind == PLACE_MAJORITY && fault->kind == DRILL_PAIRS &&
        drill_count_voters(drill->cluster, NULL) <= 4)
        place.kind = PLACE_HALF;
    for (int i = 0; i < 2; i++) {
        const char *name = place.kind == PLACE_SHARD ? "" : cause->nodes[i]; /* all are one place */
        place.nodes[i] = cluster_find_node(drill->cluster, name, strlen(name));
        if (place.kind == PLACE_MAJORITY &&
            (fault->kind == DRILL_PAIRS || fault->kind == DRILL_NODES))
            place.nodes[i] = fault->nodes[i];
    }
    return place;
}

/* A lost majority is a weak place of its failure alone. */
static uint32_t find_place(Drill *drill, uint32_t fault, const WeakPlace *wanted)
{
    for (uint32_t i = 0; i < drill->places.count; i++) {
        const WeakPlace *place = &drill->places.items[i];
        if (place->kind == wanted->kind && place->slot == wanted->slot &&
            place->nodes[0] == wanted->nodes[0] && place->nodes[1] == wanted->nodes[1] &&
            strcmp(place->words, wanted->words) == 0 &&
            (place->kind != PLACE_MAJORITY || place->fault == fault))
            return i;
    }
    array_push(NULL, &drill->places, *wanted);
    return drill->places.count - 1;
}

static uint32_t larger(uint32_t a, double b)
{
    return b > a && b < 4e9 ? (uint32_t)b : a;
}

void place_take_harm(WeakPlace *place, const DrillOutcome *outcome)
{
    place->slots = larger(place->slots, outcome->vacant_slots);
    place->refused = larger(place->refused, outcome->unwritable_slots - outcome->vacant_slots);
    place->keys = larger(place->keys, outcome->counted_keys);
    place->writes = larger(place->writes, outcome->counted_writes);
    place->evicted = larger(place->evicted, outcome->evicted_keys);
    place->evicted_anyway = larger(place->evicted_anyway, outcome->baseline_evictions);
    if ((outcome->fails_by & (FAILS_DOWN | FAILS_OUTAGE)) == FAILS_OUTAGE)
        place->outage = fmax(place->outage, outcome->longest_outage_s);
}

/* The example of a weak place is the failure that does the least else: the one with the lowest rank. */
static uint32_t example_rank(const DrillFault *fault)
{
    if (fault->kind == DRILL_NODES) return 0;
    if (fault->kind == DRILL_MACHINES) return 1;
    return 2 + (uint32_t)fault->kind;
}

static void link_place(Drill *drill, uint32_t number, uint32_t index)
{
    DrillFault *fault = &drill->faults.items[number];
    WeakPlace *place = &drill->places.items[index];
    for (uint32_t i = 0; i < fault->places.count; i++)
        if (fault->places.items[i] == index) return;
    array_push(NULL, &fault->places, index);
    if (place->faults == 0 ||
        example_rank(fault) < example_rank(&drill->faults.items[place->fault])) {
        place->fault = number;
        place->slots = place->refused = place->keys = place->writes = 0;
        place->outage = place->evicted = place->evicted_anyway = 0;
    }
    place->is_inferred = fault->is_inferred && (place->faults == 0 || place->is_inferred);
    place->faults++;
    place->single += fault->kind != DRILL_PAIRS;
    place->kinds |= 1u << fault->kind;
}

static void add_cause(Drill *drill, uint32_t number, const DrillCause *cause,
                      const DrillOutcome *outcome)
{
    WeakPlace wanted = place_of(drill, &drill->faults.items[number], cause);
    uint32_t index = find_place(drill, number, &wanted);
    link_place(drill, number, index);
    WeakPlace *place = &drill->places.items[index];
    if (place->fault == number) place_take_harm(place, outcome);
}

/* What the check before the first failure has found. An open slot that the runs have exposed is not listed twice. */
static void add_initial_state(Drill *drill)
{
    const DrillCluster *cluster = drill->cluster;
    /* An operation may be meant to repair a degraded cluster. */
    if (cluster->state < (cluster->is_during ? DRILL_DOWN : DRILL_DEGRADED)) return;
    bool is_open =
        cluster->findings.count > 0 && strcmp(cluster->findings.items[0].id, "open-slot") == 0;
    for (uint32_t i = 0; i < drill->places.count; i++) {
        PlaceKind kind = drill->places.items[i].kind;
        if (kind == PLACE_DOWN || (kind == PLACE_OPEN && is_open)) return;
    }
    WeakPlace place = {.kind = cluster->state == DRILL_DOWN ? PLACE_DOWN : PLACE_DEGRADED,
                       .nodes = {DRILL_NONE, DRILL_NONE},
                       .fault = DRILL_NONE,
                       .single = 1};
    array_push(NULL, &drill->places, place);
}

/* --- one run --- */

static void raise_impact(DrillImpact *highest, DrillImpact impact)
{
    if (impact.outage > highest->outage) highest->outage = impact.outage;
    if (impact.failed > highest->failed) highest->failed = impact.failed;
    if (impact.discarded > highest->discarded) highest->discarded = impact.discarded;
    highest->is_partial |= impact.is_partial;
    highest->is_open |= impact.is_open;
}

static DrillImpact read_impact(const cJSON *measures, const DrillOutcome *outcome)
{
    if (!cJSON_HasObjectItem(measures, "outage_s"))
        return (DrillImpact){.outage = outcome->longest_outage_s, .is_partial = true};
    return (DrillImpact){
        fmax(json_number(measures, "outage_s"), json_number(measures, "unserved_s")),
        json_number(measures, "operations_failed"), json_number(measures, "discarded"),
        .is_open = cJSON_IsTrue(cJSON_GetObjectItemCaseSensitive(measures, "outage_open"))};
}

/* The scenario's own expectations count only if the failure comes after its end. */
static void add_result(Drill *drill, const SweepLine *line, const cJSON *root,
                       DrillOutcome *outcome)
{
    DrillFault *fault = &drill->faults.items[line->group];
    bool is_during = drill->cluster->is_during, is_down = outcome->fails_by & FAILS_DOWN;
    bool has_failed =
        is_during ? outcome->fails_by != 0 : strcmp(json_text(root, "end"), "failed") == 0;
    DrillExample example = {.seed = line->seed, .at = json_number(root, "at")};
    DRILL_COPY(example.fault, outcome->fault);
    DRILL_COPY(fault->model, outcome->model);
    if (fault->runs == 0 || (has_failed && fault->failed == 0)) fault->example = example;
    fault->runs++;
    fault->failed += has_failed;
    fault->longest = fmax(fault->longest, outcome->longest_outage_s);
    if (!is_during || !is_down)
        raise_impact(&fault->impact,
                     read_impact(cJSON_GetObjectItemCaseSensitive(root, "measures"), outcome));
    fault->is_back &= !(outcome->fails_by & (FAILS_DOWN | FAILS_OUTAGE));
    fault->slots = larger(fault->slots, outcome->vacant_slots);
    drill->last_writes += !fault->is_inferred && outcome->last_writes > 0;
    if (is_during) {
        during_add_run(drill, line->group, &example, outcome);
        return;
    }
    DrillCause expectation = {.kind = PLACE_EXPECT};
    DRILL_COPY(expectation.text, json_text(root, "why"));
    if (has_failed && outcome->causes.count == 0) outcome_add_cause(outcome, &expectation);
    for (uint32_t i = 0; i < outcome->causes.count; i++)
        add_cause(drill, line->group, &outcome->causes.items[i], outcome);
}

void drill_add_run(Drill *drill, const SweepLine *line)
{
    DrillFault *fault = &drill->faults.items[line->group];
    DrillOutcome outcome;
    cJSON *root = json_parse(line->chars);
    const char *end = json_text(root, "end"), *why = json_text(root, "why");
    fault->is_inferred = cJSON_IsTrue(cJSON_GetObjectItemCaseSensitive(root, "inferred"));
    drill->runs += !fault->is_inferred;
    if (outcome_read(&outcome, root) && (strcmp(end, "failed") == 0 || strcmp(end, "held") == 0)) {
        add_result(drill, line, root, &outcome);
    } else if (strcmp(end, DRILL_SKIPPED) == 0) {
        fault->skipped++;
    } else {
        fault->broken++;
        if (!fault->is_inferred && drill->broken++ == 0) {
            drill->has_timed_out = strcmp(end, "endless") == 0;
            snprintf(drill->broken_why, sizeof(drill->broken_why), "%s",
                     why[0] != '\0' ? why : "the failure was not injected");
        }
    }
    outcome_deinit(&outcome);
    cJSON_Delete(root);
}

/* --- in order --- */

/* Those that one failure alone brings out come first, then those behind many pairs. */
static bool is_worse(const WeakPlace *a, const WeakPlace *b)
{
    if (place_is_usual(a) != place_is_usual(b)) return place_is_usual(b);
    if ((a->single > 0) != (b->single > 0)) return a->single > 0;
    if (a->kind != b->kind) return a->kind < b->kind;
    return a->faults > b->faults;
}

static void sort_places(Drill *drill)
{
    uint32_t count = drill->places.count;
    if (count == 0) return;
    WeakPlace *places = drill->places.items, *found = mem_alloc(NULL, count * sizeof(*found));
    uint32_t *ranks = mem_alloc(NULL, count * sizeof(*ranks));
    memcpy(found, places, count * sizeof(*found));
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t k = 0; k < count; k++)
            ranks[i] += k < i ? !is_worse(&found[i], &found[k]) : is_worse(&found[k], &found[i]);
        places[ranks[i]] = found[i];
        drill->weak += !place_is_usual(&found[i]);
    }
    for (uint32_t i = 0; i < drill->faults.count; i++) {
        DrillFault *fault = &drill->faults.items[i];
        for (uint32_t k = 0; k < fault->places.count; k++)
            fault->places.items[k] = ranks[fault->places.items[k]];
    }
    mem_free(NULL, ranks, count * sizeof(*ranks));
    mem_free(NULL, found, count * sizeof(*found));
}

static void add_to_row(DrillRow *row, const DrillFault *fault)
{
    row->tried++;
    row->inferred += fault->is_inferred;
    if (!fault_is_survived(fault)) return;
    row->survived++;
    raise_impact(&row->impact, fault->impact);
}

static void sum_up(Drill *drill)
{
    uint32_t begun = 0;
    for (uint32_t i = 0; i < drill->faults.count; i++) {
        const DrillFault *fault = &drill->faults.items[i];
        begun += fault->runs + fault->broken + fault->skipped > 0;
        if (fault->runs == 0) continue;
        if (!drill->cluster->is_during) add_to_row(&drill->rows[fault->kind], fault);
        if (fault->kind != DRILL_UNDISTURBED) add_to_row(&drill->total, fault);
    }
    drill->is_finished = drill->cluster->state == DRILL_DOWN ||
                         (drill->runs >= drill->runs_wanted && begun == drill->faults.count);
    bool is_complete = drill->is_finished && drill->broken == 0 &&
                       drill->cluster->other_primaries == 0 && drill->cluster->unknown.count == 0;
    drill->has_failure = (drill->cluster->is_during ? drill->weak : drill->places.count) > 0;
    drill->verdict = drill->has_failure && drill->is_finished ? VERDICT_FAILS
                     : is_complete                            ? VERDICT_SURVIVES
                                                              : VERDICT_INCOMPLETE;
}

void drill_begin(Drill *drill, const DrillCluster *cluster, const SweepPlan *plan)
{
    *drill = (Drill){.cluster = cluster};
    for (uint32_t i = 0; i < plan->groups.count; i++)
        array_push(NULL, &drill->faults,
                   drill_fault_of(cluster, drill_fault_value(&plan->groups.items[i])));
    if (cluster->state == DRILL_DOWN) return;
    uint64_t all = (plan->last - plan->first + 1) * plan->groups.count;
    drill->runs_wanted = cluster->runs > 0 ? cluster->runs : all;
}

void drill_read(Drill *drill, const DrillCluster *cluster, const SweepPlan *plan,
                const SweepResults *results)
{
    drill_begin(drill, cluster, plan);
    for (uint32_t i = 0; i < results->lines.count; i++)
        drill_add_run(drill, &results->lines.items[i]);
    add_initial_state(drill);
    sort_places(drill);
    sum_up(drill);
}

/* --- examples --- */

const DrillExample *drill_place_example(const Drill *drill, const WeakPlace *place)
{
    if (place->fault == DRILL_NONE) return NULL;
    return drill->cluster->is_during ? &place->example : &drill->faults.items[place->fault].example;
}

uint32_t drill_example_settings(const SweepPlan *plan, uint32_t fault, const DrillExample *example,
                                RunSetting settings[RUN_SETTINGS_MAX])
{
    uint32_t count = plan_settings(plan, &plan->groups.items[fault], settings);
    if (example->fault[0] != '\0' && count > 0) settings[count - 1].value = example->fault;
    return count;
}

void drill_example_command(const SweepPlan *plan, uint32_t fault, const DrillExample *example,
                           const char *verb, const char *path, Text *out)
{
    RunSetting settings[RUN_SETTINGS_MAX];
    uint32_t count = drill_example_settings(plan, fault, example, settings);
    run_command_line(out, verb, path, &example->seed, settings, count);
}

void drill_deinit(Drill *drill)
{
    for (uint32_t i = 0; i < drill->faults.count; i++)
        array_deinit(NULL, &drill->faults.items[i].places);
    array_deinit(NULL, &drill->faults);
    array_deinit(NULL, &drill->places);
}
