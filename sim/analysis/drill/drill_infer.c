/* drill_infer.c -- This file derives the result of an unplayed failure from its *model*, an equivalent played one. */
#include "sim/analysis/drill/drill_alike.h"
#include "sim/analysis/drill/drill_outcome.h"
#include "sim/analysis/drill/drill_pattern.h"
#include "sim/analysis/export/json.h"

#include <math.h>
#include <string.h>

/* --- the worst of a model's runs --- */

typedef struct ModelResult {
    cJSON *line; /* of the worst run; NULL if the failure was not played, or has no run yet */
    bool has_outcome;
    DrillOutcome outcome; /* the larger value of each number, and the causes of all runs */
} ModelResult;

/* Ranks the result of a run: 2 if the cluster did not survive, 1 if the run gave no result, 0 if it survived. */
static int severity(const cJSON *run)
{
    const char *end = json_text(run, "end");
    return strcmp(end, "failed") == 0 ? 2 : strcmp(end, "held") != 0;
}

static void merge_outcome(DrillOutcome *into, const DrillOutcome *from)
{
#define NUMBER(name) into->name = fmax(into->name, from->name);
    DRILL_NUMBERS(NUMBER)
#undef NUMBER
    into->fails_by |= from->fails_by;
    for (uint32_t i = 0; i < from->causes.count; i++)
        outcome_add_cause(into, &from->causes.items[i]);
}

static ModelResult read_model(const SweepResults *sorted, uint32_t group)
{
    const SweepLine *lines = sorted->lines.items;
    ModelResult model = {0};
    uint32_t at;
    array_search(at, 0, sorted->lines.count, lines[at].group < group);
    for (; at < sorted->lines.count && lines[at].group == group; at++) {
        cJSON *line = json_parse(lines[at].chars);
        DrillOutcome outcome;
        bool has_outcome = outcome_read(&outcome, line);
        merge_outcome(&model.outcome, &outcome);
        outcome_deinit(&outcome);
        bool is_worse = !model.line || severity(line) > severity(model.line);
        cJSON_Delete(is_worse ? model.line : line);
        if (!is_worse) continue;
        model.line = line;
        model.has_outcome = has_outcome;
    }
    return model;
}

/* --- from the model to a failure that is like it --- */

typedef struct Translation {
    const DrillCluster *cluster;
    DrillPattern from, to;
    const SweepGroup *model, *group;
} Translation;

static size_t word_size(const char *at)
{
    size_t size = 0;
    for (;; size++) {
        unsigned char c = (unsigned char)at[size];
        bool is_letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c >= 0x80;
        if (!is_letter && c != '_' && (c < '0' || c > '9')) return size;
    }
}

/* Returns the index of the node with this name among the shards that the played failure hits, or DRILL_NONE. */
static uint32_t member_named(const Translation *translation, const char *name, size_t size)
{
    return drill_pattern_find(&translation->from,
                              cluster_find_node(translation->cluster, name, size));
}

/* Replaces the names of the model's nodes in a field of `field_size` bytes. */
static void translate_names(const Translation *translation, char *field, size_t field_size)
{
    Text out = {0};
    size_t size;
    for (const char *at = field; *at != '\0'; at += size) {
        size = word_size(at);
        uint32_t member = size > 0 ? member_named(translation, at, size) : DRILL_NONE;
        if (size == 0) size = 1;
        if (member == DRILL_NONE) {
            text_append_bytes(&out, at, (uint32_t)size);
            continue;
        }
        uint32_t node = translation->to.members.items[member].node;
        text_append(&out, "%s", translation->cluster->nodes.items[node].name);
    }
    drill_copy_text(field, field_size, slice_of(text_chars(&out)));
    text_deinit(&out);
}

/* Returns whether the played failure crashed the primary `member`, and its causes say that none took over. */
static bool is_vacant(const Translation *translation, uint32_t member, const DrillOutcome *outcome)
{
    for (uint32_t i = 0; i < outcome->causes.count; i++) {
        const DrillCause *cause = &outcome->causes.items[i];
        if (cause->kind == PLACE_MAJORITY ||
            member_named(translation, cause->nodes[0], strlen(cause->nodes[0])) == member)
            return translation->from.members.items[member].crashes;
    }
    return false;
}

/* Adjusts the lost slots and keys of the model to the sizes of this failure's shards. */
static void translate_losses(const Translation *translation, DrillOutcome *outcome)
{
    const DrillNode *nodes = translation->cluster->nodes.items;
    double slots = 0, keys = 0;
    if (outcome->vacant_slots <= 0) return;
    for (uint32_t i = 0; i < translation->from.members.count; i++) {
        if (!is_vacant(translation, i, outcome)) continue;
        const DrillNode *from = &nodes[translation->from.members.items[i].node];
        const DrillNode *to = &nodes[translation->to.members.items[i].node];
        slots += (double)to->slots - (double)from->slots;
        keys += (double)to->keys - (double)from->keys;
    }
    if (outcome->unwritable_slots <= outcome->vacant_slots) outcome->unwritable_slots += slots;
    outcome->vacant_slots += slots;
    if (outcome->counted_keys > 0) outcome->counted_keys = fmax(outcome->counted_keys + keys, 0);
}

static void write_translated(const Translation *translation, const DrillOutcome *model, cJSON *line)
{
    DrillOutcome outcome = {0};
    merge_outcome(&outcome, model);
    translate_losses(translation, &outcome);
    for (uint32_t i = 0; i < outcome.causes.count; i++) {
        DrillCause *cause = &outcome.causes.items[i];
        translate_names(translation, cause->nodes[0], sizeof(cause->nodes[0]));
        translate_names(translation, cause->nodes[1], sizeof(cause->nodes[1]));
        translate_names(translation, cause->text, sizeof(cause->text));
    }
    DRILL_COPY(outcome.model, drill_fault_value(translation->model));
    outcome_write(&outcome, cJSON_AddObjectToObject(line, "outcome"));
    outcome_deinit(&outcome);
}

/* The reports and the further failed checks of the model can name its nodes, so they are left out. */
static void translate_run(const Translation *translation, const ModelResult *model, Text *out)
{
    static const char *const omitted[] = {"reports", "units", "also_failed", "outcome"};
    cJSON *line = cJSON_Duplicate(model->line, true);
    for (size_t i = 0; i < ARRAY_LENGTH(omitted); i++)
        cJSON_DeleteItemFromObjectCaseSensitive(line, omitted[i]);
    cJSON_ReplaceItemInObjectCaseSensitive(
        cJSON_GetObjectItemCaseSensitive(line, "set"), "fault",
        cJSON_CreateString(drill_fault_value(translation->group)));
    if (model->outcome.causes.count > 0) { /* else the copied `why` is the only explanation */
        Text why = {0};
        text_append(&why, "inferred from %s", drill_fault_value(translation->model));
        cJSON_ReplaceItemInObjectCaseSensitive(line, "why", cJSON_CreateString(why.chars));
        text_deinit(&why);
    }
    if (model->has_outcome) write_translated(translation, &model->outcome, line);
    cJSON_AddTrueToObject(line, "inferred");
    json_print(line, JSON_ONE_LINE, out);
    cJSON_Delete(line);
}

void drill_infer(const DrillCluster *cluster, const SweepPlan *plan, const DrillModels *models,
                 SweepResults *results)
{
    const SweepGroup *groups = plan->groups.items;
    Translation translation = {.cluster = cluster};
    ARRAY_OF(ModelResult *) played = {0}; /* by failure; NULL for one that is inferred */
    Text line = {0};
    for (uint32_t i = 0; i < models->count; i++) {
        ModelResult *result = models->items[i] == i ? mem_alloc(NULL, sizeof(*result)) : NULL;
        if (result) *result = read_model(results, i);
        array_push(NULL, &played, result);
    }
    for (uint32_t i = 0; i < played.count; i++) {
        uint32_t model = models->items[i];
        if (model == i || !played.items[model]->line) continue;
        translation.model = &groups[model];
        translation.group = &groups[i];
        drill_pattern_read(&translation.from, cluster, translation.model);
        drill_pattern_read(&translation.to, cluster, translation.group);
        text_clear(&line);
        translate_run(&translation, played.items[model], &line);
        results_add(results, text_chars(&line), groups, plan->groups.count);
    }
    results_sort(results);
    for (uint32_t i = 0; i < played.count; i++) {
        if (!played.items[i]) continue;
        cJSON_Delete(played.items[i]->line);
        outcome_deinit(&played.items[i]->outcome);
        mem_free(NULL, played.items[i], sizeof(ModelResult));
    }
    array_deinit(NULL, &played);
    array_deinit(NULL, &translation.from.members);
    array_deinit(NULL, &translation.to.members);
    text_deinit(&line);
}

bool drill_line_is_inferred(const SweepLine *line)
{
    return strstr(line->chars, "\"inferred\":true") !=
           NULL; /* this text cannot occur inside a JSON string, where quotes are escaped */
}
