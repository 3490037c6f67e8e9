/* drill.c -- see drill.h: the runs of a drill summed up by failure, and by weak place. */
#include "sim/analysis/sweep/drill.h"

#include "sim/analysis/export/json.h"

#include <cjson/cJSON.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The first word of a cause, as lua/api/drill.lua writes it. */
static const char *const cause_words[PLACE_KINDS] = {
    [PLACE_MAJORITY] = "majority", [PLACE_ZONE] = "zone",         [PLACE_ALONE] = "alone",
    [PLACE_OPEN] = "open",         [PLACE_STUCK] = "stuck",       [PLACE_KEYS] = "keys",
    [PLACE_WRITES] = "writes",     [PLACE_OPERATOR] = "operator", [PLACE_ADDRESSES] = "addresses",
    [PLACE_UNSAVED] = "unsaved",   [PLACE_SHARD] = "shard",       [PLACE_HALF] = "half",
    [PLACE_OTHER] = "other",
};

/* --- the failures --- */

static uint32_t find_node(const DrillCluster *cluster, const char *name, size_t size)
{
    for (uint32_t i = 0; i < cluster->nodes.count; i++) {
        const char *other = cluster->nodes.items[i].name;
        if (strlen(other) == size && memcmp(other, name, size) == 0) return i;
    }
    return DRILL_NONE;
}

static uint32_t find_in_zone(const DrillCluster *cluster, const char *zone)
{
    for (uint32_t i = 0; i < cluster->nodes.count; i++)
        if (strcmp(cluster->nodes.items[i].zone, zone) == 0) return i;
    return DRILL_NONE;
}

static DrillFault read_fault(const DrillCluster *cluster, const SweepGroup *group)
{
    const char *words = group->count > 0 ? group->items[0].value : "";
    DrillFault fault = {.kind = DRILL_NODES, .nodes = {DRILL_NONE, DRILL_NONE}, .is_back = true};
    for (uint32_t kind = 0; kind < DRILL_KINDS; kind++) {
        if (strcmp(words, drill_kind_word((DrillKind)kind)) != 0) continue;
        fault.kind = (DrillKind)kind;
        return fault;
    }
    if (strncmp(words, "zone ", 5) == 0) {
        fault.kind = DRILL_ZONES;
        fault.nodes[0] = find_in_zone(cluster, words + 5);
        return fault;
    }
    size_t size = strcspn(words, " ");
    fault.nodes[0] = find_node(cluster, words, size);
    if (words[size] == '\0') return fault;
    fault.kind = DRILL_PAIRS;
    fault.nodes[1] = find_node(cluster, words + size + 1, strlen(words + size + 1));
    return fault;
}

void drill_fault_text(const Drill *drill, const DrillFault *fault, Text *out)
{
    const DrillNode *nodes = drill->cluster->nodes.items;
    if (fault->nodes[0] == DRILL_NONE) text_append(out, "%s", drill_kind_title(fault->kind));
    else if (fault->kind == DRILL_ZONES)
        text_append(out, "Zone %s is lost", nodes[fault->nodes[0]].zone);
    else if (fault->nodes[1] == DRILL_NONE)
        text_append(out, "%s crashes", nodes[fault->nodes[0]].name);
    else
        text_append(out, "%s and %s crash at once", nodes[fault->nodes[0]].name,
                    nodes[fault->nodes[1]].name);
}

/* --- the places --- */

static uint32_t voters_of(const DrillCluster *cluster)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < cluster->nodes.count; i++)
        count += cluster->nodes.items[i].is_primary && cluster->nodes.items[i].slots > 0;
    return count;
}

/* The cause "alone n6 n36" as a place. */
static WeakPlace read_cause(const Drill *drill, const DrillFault *fault, const char *cause,
                            size_t size)
{
    WeakPlace place = {.kind = PLACE_OPERATOR, .nodes = {DRILL_NONE, DRILL_NONE}};
    size_t word = strcspn(cause, " ;");
    for (uint32_t kind = 0; kind < PLACE_KINDS; kind++) {
        if (strlen(cause_words[kind]) == word && memcmp(cause_words[kind], cause, word) == 0)
            place.kind = (PlaceKind)kind;
    }
    if (word < size)
        snprintf(place.words, sizeof(place.words), "%.*s", (int)(size - word - 1),
                 cause + word + 1);
    /* Any two of three primaries are a majority: that says nothing about these two. */
    if (place.kind == PLACE_MAJORITY && fault->kind == DRILL_PAIRS &&
        voters_of(drill->cluster) <= 4) {
        place.kind = PLACE_HALF;
        place.words[0] = '\0';
    }
    const char *at = place.words;
    if (place.kind == PLACE_SHARD) place.words[0] = '\0'; /* all of them are one place */
    if (place.kind == PLACE_OPEN) at += strcspn(at, " ") + (strchr(at, ' ') != NULL);
    for (int i = 0; i < 2 && *at != '\0'; i++) {
        size_t length = strcspn(at, " ");
        place.nodes[i] = find_node(drill->cluster, at, length);
        at += length + (at[length] == ' ');
    }
    return place;
}

static uint32_t find_place(Drill *drill, const WeakPlace *wanted)
{
    for (uint32_t i = 0; i < drill->places.count; i++) {
        const WeakPlace *place = &drill->places.items[i];
        if (place->kind == wanted->kind && strcmp(place->words, wanted->words) == 0) return i;
    }
    if (drill->places.count == DRILL_PLACES_MAX) return DRILL_NONE;
    array_push(NULL, &drill->places, *wanted);
    return drill->places.count - 1;
}

static uint32_t larger(uint32_t a, double b)
{
    return b > a && b < 4e9 ? (uint32_t)b : a;
}

static double number_in(const cJSON *reports, const char *name)
{
    const cJSON *item = cJSON_GetObjectItemCaseSensitive(reports, name);
    return cJSON_IsNumber(item) ? item->valuedouble : 0;
}

static void join_causes(Drill *drill, uint32_t number, const cJSON *reports)
{
    DrillFault *fault = &drill->faults.items[number];
    const char *at = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(reports, "causes"));
    while (at && *at != '\0') {
        size_t size = strcspn(at, ";");
        WeakPlace cause = read_cause(drill, fault, at, size);
        uint32_t index = find_place(drill, &cause);
        at += size + strspn(at + size, "; ");
        if (index == DRILL_NONE) continue;
        WeakPlace *place = &drill->places.items[index];
        bool is_smaller =
            fault->kind == DRILL_NODES && drill->faults.items[place->fault].kind == DRILL_ZONES;
        if (place->faults == 0 || is_smaller) place->fault = number;
        if (!(fault->places >> index & 1)) {
            place->faults++;
            place->single += fault->kind != DRILL_PAIRS;
        }
        fault->places |= UINT64_C(1) << index;
        place->slots = larger(place->slots, number_in(reports, "slots lost"));
        place->keys = larger(place->keys, number_in(reports, "keys lost"));
        place->refused = larger(place->refused, number_in(reports, "slots refused"));
    }
}

static void take_run(Drill *drill, const SweepLine *line)
{
    cJSON *root = json_parse(line->chars);
    const cJSON *reports = cJSON_GetObjectItemCaseSensitive(root, "reports");
    const char *end = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(root, "end"));
    const char *back = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(reports, "back"));
    if (!end || (strcmp(end, "held") != 0 && strcmp(end, "failed") != 0)) {
        const char *why = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(root, "why"));
        if (drill->broken++ == 0)
            snprintf(drill->broken_why, sizeof(drill->broken_why), "%s", why ? why : "?");
        cJSON_Delete(root);
        return;
    }
    DrillFault *fault = &drill->faults.items[line->group];
    double longest = number_in(reports, "without service");
    bool is_back = back && strcmp(back, "yes") == 0;
    bool has_failed = strcmp(end, "held") != 0;
    const cJSON *measures = cJSON_GetObjectItemCaseSensitive(root, "measures");
    if (!has_failed && number_in(measures, "operations_pending") > 0) {
        double waited = number_in(measures, "without_service_s");
        if (waited > longest) longest = waited;
        drill->pending++;
    }
    if (fault->runs == 0 || (has_failed && fault->failed == 0)) {
        fault->seed = line->seed;
        fault->at = number_in(root, "at");
    }
    fault->runs++;
    fault->failed += has_failed;
    if (longest > fault->longest) fault->longest = longest;
    fault->is_back = fault->is_back && is_back;
    fault->slots = larger(fault->slots, number_in(reports, "slots lost"));
    drill->last_writes += number_in(reports, "last writes lost") > 0;
    join_causes(drill, line->group, reports);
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
    uint32_t count = drill->places.count, order[DRILL_PLACES_MAX], place_now[DRILL_PLACES_MAX];
    WeakPlace sorted[DRILL_PLACES_MAX];
    for (uint32_t i = 0; i < count; i++) {
        uint32_t at = i;
        for (; at > 0 && is_worse(&drill->places.items[i], &drill->places.items[order[at - 1]]);
             at--)
            order[at] = order[at - 1];
        order[at] = i;
    }
    for (uint32_t i = 0; i < count; i++) {
        sorted[i] = drill->places.items[order[i]];
        place_now[order[i]] = i;
        drill->weak += !place_is_usual(&sorted[i]);
    }
    if (count > 0) memcpy(drill->places.items, sorted, count * sizeof(*sorted));
    for (uint32_t i = 0; i < drill->faults.count; i++) {
        uint64_t before = drill->faults.items[i].places, now = 0;
        for (uint32_t k = 0; k < count; k++)
            if (before >> k & 1) now |= UINT64_C(1) << place_now[k];
        drill->faults.items[i].places = now;
    }
}

static void sum_up_rows(Drill *drill)
{
    for (uint32_t i = 0; i < drill->faults.count; i++) {
        const DrillFault *fault = &drill->faults.items[i];
        DrillRow *row = &drill->rows[fault->kind];
        if (fault->runs == 0) continue;
        row->tried++;
        row->runs += fault->runs;
        row->places |= fault->places;
        if (fault->failed > 0) continue;
        row->survived++;
        if (fault->longest > row->longest) row->longest = fault->longest;
    }
}

void drill_read(Drill *drill, const DrillCluster *cluster, const SweepPlan *plan,
                const SweepResults *results)
{
    *drill = (Drill){.cluster = cluster};
    for (uint32_t i = 0; i < plan->groups.count; i++)
        array_push(NULL, &drill->faults, read_fault(cluster, &plan->groups.items[i]));
    for (uint32_t i = 0; i < results->lines.count; i++) take_run(drill, &results->lines.items[i]);
    sort_places(drill);
    sum_up_rows(drill);
}

void drill_deinit(Drill *drill)
{
    array_deinit(NULL, &drill->faults);
    array_deinit(NULL, &drill->places);
}
