/* drill_cluster.c -- the cluster of a drill as JSON, and the failures that it has (drill.h). */
#include "sim/analysis/sweep/drill.h"

#include "sim/analysis/export/json.h"

#include <cjson/cJSON.h>

#include <stdio.h>
#include <string.h>

typedef struct Kind {
    const char *word, *title;
    bool is_usual;
} Kind;

#define KIND(name, word, title, usual) [name] = {word, title, usual},
static const Kind all_kinds[DRILL_KINDS] = {DRILL_KINDS_TABLE(KIND)};
#undef KIND

const char *drill_kind_word(DrillKind kind)
{
    return all_kinds[kind].word;
}

const char *drill_kind_title(DrillKind kind)
{
    return all_kinds[kind].title;
}

static bool add_kind(const char *word, size_t size, uint32_t *kinds, Error *err)
{
    char copy[24];
    const char *names[DRILL_KINDS];
    for (uint32_t i = 0; i < DRILL_KINDS; i++) {
        names[i] = all_kinds[i].word;
        if (strlen(names[i]) != size || memcmp(names[i], word, size) != 0) continue;
        *kinds |= 1u << i;
        return true;
    }
    snprintf(copy, sizeof(copy), "%.*s", (int)size, word);
    const char *near = text_nearest(copy, names, DRILL_KINDS);
    Text list = {0};
    for (uint32_t i = 0; i < DRILL_KINDS; i++) text_append(&list, "%s%s", i ? ", " : "", names[i]);
    error_set(err, "--faults: \"%s\" is unknown; %s%s%sthe kinds are %s", copy,
              near ? "did you mean " : "", near ? near : "", near ? "? " : "", text_chars(&list));
    text_deinit(&list);
    return false;
}

bool drill_read_kinds(const char *words, uint32_t *kinds, Error *err)
{
    *kinds = 0;
    for (uint32_t i = 0; !words && i < DRILL_KINDS; i++)
        if (all_kinds[i].is_usual) *kinds |= 1u << i;
    while (words) {
        size_t size = strcspn(words, ",");
        if (!add_kind(words, size, kinds, err)) return false;
        words = words[size] ? words + size + 1 : NULL;
    }
    return true;
}

/* --- as JSON --- */

void cluster_write(const DrillCluster *cluster, Text *out)
{
    cJSON *root = cJSON_CreateObject(), *nodes = cJSON_AddArrayToObject(root, "nodes");
    for (uint32_t i = 0; i < cluster->nodes.count; i++) {
        const DrillNode *node = &cluster->nodes.items[i];
        cJSON *item = cJSON_CreateObject();
        cJSON_AddStringToObject(item, "name", node->name);
        cJSON_AddStringToObject(item, "zone", node->zone);
        cJSON_AddNumberToObject(item, "shard",
                                node->shard == DRILL_NONE ? -1.0 : (double)node->shard);
        cJSON_AddBoolToObject(item, "primary", node->is_primary);
        cJSON_AddBoolToObject(item, "runs", node->runs);
        cJSON_AddNumberToObject(item, "slots", node->slots);
        cJSON_AddNumberToObject(item, "keys", node->keys);
        cJSON_AddItemToArray(nodes, item);
    }
    json_print(root, JSON_INDENTED, out);
    text_append(out, "\n");
    cJSON_Delete(root);
}

static bool copy_name(const cJSON *item, const char *name, char out[24])
{
    const char *chars = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(item, name));
    if (chars) snprintf(out, 24, "%s", chars);
    return chars != NULL;
}

static bool read_count(const cJSON *item, const char *name, double least, uint32_t *count)
{
    const cJSON *value = cJSON_GetObjectItemCaseSensitive(item, name);
    if (!cJSON_IsNumber(value) || value->valuedouble < least || value->valuedouble > 4e9)
        return false;
    *count = value->valuedouble < 0 ? DRILL_NONE : (uint32_t)value->valuedouble;
    return true;
}

static bool read_node(const cJSON *item, DrillNode *node)
{
    node->is_primary = cJSON_IsTrue(cJSON_GetObjectItemCaseSensitive(item, "primary"));
    node->runs = cJSON_IsTrue(cJSON_GetObjectItemCaseSensitive(item, "runs"));
    return copy_name(item, "name", node->name) && copy_name(item, "zone", node->zone) &&
           read_count(item, "shard", -1, &node->shard) &&
           read_count(item, "slots", 0, &node->slots) && read_count(item, "keys", 0, &node->keys);
}

bool cluster_read(DrillCluster *cluster, const char *text, Error *err)
{
    cJSON *root = json_parse(text);
    const cJSON *nodes = cJSON_GetObjectItemCaseSensitive(root, "nodes"), *item;
    *cluster = (DrillCluster){0};
    bool fine = cJSON_GetArraySize(nodes) > 0;
    cJSON_ArrayForEach(item, nodes)
    {
        DrillNode node = {0};
        fine = fine && read_node(item, &node);
        uint32_t most = (uint32_t)cJSON_GetArraySize(nodes);
        fine = fine && (node.shard == DRILL_NONE || node.shard < most);
        if (!fine) break;
        if (node.shard != DRILL_NONE && node.shard >= cluster->shards)
            cluster->shards = node.shard + 1;
        array_push(NULL, &cluster->nodes, node);
    }
    cJSON_Delete(root);
    if (fine) return true;
    cluster_deinit(cluster);
    return error_set(err, "cluster.json is not a valid cluster description");
}

void cluster_deinit(DrillCluster *cluster)
{
    array_deinit(NULL, &cluster->nodes);
    *cluster = (DrillCluster){0};
}

/* --- its failures --- */

static void add_fault(SweepPlan *plan, const char *first, const char *second)
{
    SweepGroup group = {0};
    Text value = {0};
    text_append(&value, "%s%s%s", first, second[0] ? " " : "", second);
    plan_set(&group, "fault", text_chars(&value), value.size);
    array_push(NULL, &plan->groups, group);
    text_deinit(&value);
}

static void add_zones(const DrillCluster *cluster, SweepPlan *plan)
{
    for (uint32_t i = 0; i < cluster->nodes.count; i++) {
        const DrillNode *node = &cluster->nodes.items[i];
        bool is_known = node->zone[0] == '\0' || !node->runs;
        for (uint32_t k = 0; k < i && !is_known; k++) {
            const DrillNode *other = &cluster->nodes.items[k];
            is_known = other->runs && strcmp(node->zone, other->zone) == 0;
        }
        if (!is_known) add_fault(plan, "zone", node->zone);
    }
}

static void add_nodes(const DrillCluster *cluster, bool pairs, SweepPlan *plan)
{
    for (uint32_t i = 0; i < cluster->nodes.count; i++) {
        const DrillNode *node = &cluster->nodes.items[i];
        if (!node->runs) continue;
        if (!pairs) add_fault(plan, node->name, "");
        for (uint32_t k = i + 1; pairs && k < cluster->nodes.count; k++)
            if (cluster->nodes.items[k].runs)
                add_fault(plan, node->name, cluster->nodes.items[k].name);
    }
}

void drill_plan(const DrillCluster *cluster, uint32_t kinds, SweepPlan *plan)
{
    array_clear(&plan->groups);
    for (uint32_t kind = 0; kind < DRILL_KINDS; kind++) {
        if (!(kinds >> kind & 1)) continue;
        if (kind == DRILL_ZONES) add_zones(cluster, plan);
        else if (kind == DRILL_NODES || kind == DRILL_PAIRS)
            add_nodes(cluster, kind == DRILL_PAIRS, plan);
        else add_fault(plan, all_kinds[kind].word, "");
    }
}
