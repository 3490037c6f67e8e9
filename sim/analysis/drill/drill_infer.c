/* drill_infer.c -- This file derives the result of an unplayed failure from its *model*, an equivalent played one. */
#include "sim/analysis/export/json.h"
#include "sim/analysis/drill/drill_alike.h"
#include "sim/analysis/drill/drill_pattern.h"

#include <string.h>

/* --- the worst of a model's runs --- */

static cJSON *field(const cJSON *object, const char *name)
{
    return cJSON_GetObjectItemCaseSensitive(object, name);
}

static void set_text(cJSON *object, const char *name, const char *text)
{
    if (field(object, name))
        cJSON_ReplaceItemInObjectCaseSensitive(object, name, cJSON_CreateString(text));
    else cJSON_AddStringToObject(object, name, text);
}

/* Ranks the result of a run: 2 if the cluster did not survive, 1 if the run gave no result, 0 if it survived. */
static int severity(const cJSON *run)
{
    const char *end = json_text(run, "end");
    return strcmp(end, "failed") == 0 ? 2 : strcmp(end, "held") != 0;
}

static const char *next_cause(const char *at)
{
    at += strcspn(at, ";");
    return at + strspn(at, "; ");
}

static void merge_causes(Text *all, const char *causes)
{
    for (const char *at = causes; *at != '\0'; at = next_cause(at)) {
        size_t size = strcspn(at, ";");
        const char *known = text_chars(all);
        while (*known != '\0' && (strcspn(known, ";") != size || memcmp(known, at, size) != 0))
            known = next_cause(known);
        if (*known == '\0') text_append(all, "%s%.*s", all->size > 0 ? "; " : "", (int)size, at);
    }
}

/* Merges what two runs reported into `into`: the larger value of each number, and the causes of both. */
static void merge_reports(cJSON *into, const cJSON *from)
{
    Text causes = {0};
    cJSON *item;
    cJSON_ArrayForEach(item, into)
    {
        const cJSON *other = field(from, item->string);
        if (cJSON_IsNumber(item) && cJSON_IsNumber(other) && other->valuedouble > item->valuedouble)
            cJSON_SetNumberHelper(item, other->valuedouble);
    }
    if (strcmp(json_text(from, "back"), "no") == 0) set_text(into, "back", "no");
    merge_causes(&causes, json_text(into, "causes"));
    merge_causes(&causes, json_text(from, "causes"));
    if (causes.size > 0) set_text(into, "causes", text_chars(&causes));
    text_deinit(&causes);
}

/* Returns the worst run of one failure, merged with the reports of its other runs, or NULL if it has no run. */
static cJSON *worst_run(const SweepResults *sorted, uint32_t group)
{
    const SweepLine *lines = sorted->lines.items;
    cJSON *worst = NULL;
    uint32_t at;
    array_search(at, 0, sorted->lines.count, lines[at].group < group);
    for (; at < sorted->lines.count && lines[at].group == group; at++) {
        cJSON *other = json_parse(lines[at].chars);
        if (!worst || severity(other) > severity(worst)) {
            cJSON *milder = worst;
            worst = other;
            other = milder;
        }
        if (other) merge_reports(field(worst, "reports"), field(other, "reports"));
        cJSON_Delete(other);
    }
    return worst;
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

static void translate_names(const Translation *translation, const char *at, const char *end,
                            Text *out)
{
    for (size_t size; at < end; at += size) {
        size = word_size(at);
        uint32_t member = size > 0 ? member_named(translation, at, size) : DRILL_NONE;
        if (size == 0) size = 1;
        if (member == DRILL_NONE) {
            text_append_bytes(out, at, (uint32_t)size);
            continue;
        }
        uint32_t node = translation->to.members.items[member].node;
        text_append(out, "%s", translation->cluster->nodes.items[node].name);
    }
}

/* Returns whether a run's reported cause is the loss of a majority, which names the failure instead of nodes. */
static bool is_majority(const char *cause)
{
    const char *word = place_kind_word(PLACE_MAJORITY);
    return strncmp(cause, word, strlen(word)) == 0;
}

static void translate_causes(const Translation *translation, const char *causes, Text *out)
{
    for (const char *at = causes; *at != '\0'; at = next_cause(at)) {
        size_t kind = word_size(at);
        text_append(out, "%s%.*s", out->size > 0 ? "; " : "", (int)kind, at);
        if (is_majority(at)) text_append(out, " %s", drill_fault_value(translation->group));
        else translate_names(translation, at + kind, at + strcspn(at, ";"), out);
    }
}

/* Returns whether the played failure crashed the primary `member`, and its `causes` say that none took over. */
static bool is_vacant(const Translation *translation, uint32_t member, const char *causes)
{
    if (!translation->from.members.items[member].crashes) return false;
    for (const char *at = causes; *at != '\0'; at = next_cause(at)) {
        const char *subject = at + word_size(at);
        subject += *subject == ' ';
        if (is_majority(at) || member_named(translation, subject, word_size(subject)) == member)
            return true;
    }
    return false;
}

static void adjust(cJSON *reports, const char *name, double difference)
{
    cJSON *item = field(reports, name);
    if (!cJSON_IsNumber(item) || item->valuedouble <= 0) return;
    double value = item->valuedouble + difference;
    cJSON_SetNumberHelper(item, value > 0 ? value : 0);
}

/* Adjusts the lost slots and keys in a result copied from an equivalent failure to the sizes of this one's shards. */
static void translate_losses(const Translation *translation, cJSON *reports)
{
    const DrillNode *nodes = translation->cluster->nodes.items;
    const cJSON *lost = field(reports, "slots lost");
    double slots = 0, keys = 0;
    if (!cJSON_IsNumber(lost) || lost->valuedouble <= 0) return;
    for (uint32_t i = 0; i < translation->from.members.count; i++) {
        if (!is_vacant(translation, i, json_text(reports, "causes"))) continue;
        const DrillNode *from = &nodes[translation->from.members.items[i].node];
        const DrillNode *to = &nodes[translation->to.members.items[i].node];
        slots += (double)to->slots - (double)from->slots;
        keys += (double)to->keys - (double)from->keys;
    }
    adjust(reports, "slots lost", slots);
    adjust(reports, "slots refused", -slots);
    adjust(reports, "keys lost", keys);
}

static void translate_run(const Translation *translation, const cJSON *worst, Text *line)
{
    cJSON *root = cJSON_Duplicate(worst, true), *reports = field(root, "reports");
    const char *model = drill_fault_value(translation->model);
    Text text = {0};
    if (!reports) reports = cJSON_AddObjectToObject(root, "reports");
    set_text(field(root, "set"), "fault", drill_fault_value(translation->group));
    translate_losses(translation, reports);
    translate_causes(translation, json_text(reports, "causes"), &text);
    if (text.size > 0) set_text(reports, "causes", text_chars(&text));
    text_clear(&text);
    if (field(reports, "causes")) { /* else the copied `why` is the only explanation, so it stays */
        text_append(&text, "inferred from %s", model);
        set_text(root, "why", text_chars(&text));
    }
    /* The copied field `also_failed` names the nodes of the equivalent failure that was played, so drop it. */
    cJSON_DeleteItemFromObjectCaseSensitive(root, "also_failed");
    set_text(reports, "inferred from", model);
    cJSON_AddTrueToObject(root, "inferred");
    json_print(root, JSON_ONE_LINE, line);
    text_deinit(&text);
    cJSON_Delete(root);
}

void drill_infer(const DrillCluster *cluster, const SweepPlan *plan, const DrillModels *models,
                 SweepResults *results)
{
    const SweepGroup *groups = plan->groups.items;
    Translation translation = {.cluster = cluster};
    ARRAY_OF(cJSON *) worst = {0}; /* by failure; NULL if it was not played, or has no run yet */
    Text line = {0};
    for (uint32_t i = 0; i < models->count; i++)
        array_push(NULL, &worst, models->items[i] == i ? worst_run(results, i) : NULL);
    for (uint32_t i = 0; i < worst.count; i++) {
        uint32_t model = models->items[i];
        if (model == i || !worst.items[model]) continue;
        translation.model = &groups[model];
        translation.group = &groups[i];
        drill_pattern_read(&translation.from, cluster, translation.model);
        drill_pattern_read(&translation.to, cluster, translation.group);
        text_clear(&line);
        translate_run(&translation, worst.items[model], &line);
        results_add(results, text_chars(&line), groups, plan->groups.count);
    }
    results_sort(results);
    for (uint32_t i = 0; i < worst.count; i++) cJSON_Delete(worst.items[i]);
    array_deinit(NULL, &worst);
    array_deinit(NULL, &translation.from.members);
    array_deinit(NULL, &translation.to.members);
    text_deinit(&line);
}

bool drill_line_is_inferred(const SweepLine *line)
{
    return strstr(line->chars, "\"inferred\":true") !=
           NULL; /* this text cannot occur inside a JSON string, where quotes are escaped */
}
