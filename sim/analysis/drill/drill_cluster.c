/* drill_cluster.c -- the cluster of a drill, and cluster.json (drill.h). */
#include "sim/analysis/drill/drill.h"

#include "sim/analysis/export/json.h"
#include "sim/base/text/utf8.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *const state_words[DRILL_STATES] = {"unchecked", "healthy", "at risk", "degraded",
                                                      "down"};

const char *drill_state_word(DrillState state)
{
    return state_words[state];
}

void drill_note(DrillNotes *notes, const char *id, const char *format, ...)
{
    DrillNote note = {0};
    Error whole = {{0}};
    va_list args;
    va_start(args, format);
    error_vset(&whole, format, args);
    va_end(args);
    snprintf(note.id, sizeof(note.id), "%s", id);
    memcpy(note.text, whole.text, utf8_prefix(slice_of(whole.text), sizeof(note.text) - 1));
    array_push(NULL, notes, note);
}

uint32_t cluster_find_node(const DrillCluster *cluster, const char *name, size_t size)
{
    for (uint32_t i = 0; size < sizeof(cluster->nodes.items->name) && i < cluster->nodes.count;
         i++) {
        const char *other = cluster->nodes.items[i].name;
        if (other[size] == '\0' && memcmp(other, name, size) == 0) return i;
    }
    return DRILL_NONE;
}

uint32_t cluster_count_replicas(const DrillCluster *cluster, uint32_t shard)
{
    uint32_t count = 0;
    for (uint32_t i = 0; shard != DRILL_NONE && i < cluster->nodes.count; i++) {
        const DrillNode *node = &cluster->nodes.items[i];
        count += node->shard == shard && !node->is_primary && node->runs;
    }
    return count;
}

bool drill_has_lone_primary(const DrillCluster *cluster)
{
    for (uint32_t shard = 0; shard < cluster->shards; shard++)
        if (cluster_count_replicas(cluster, shard) == 0) return true;
    return false;
}

bool cluster_has_same_data(const DrillCluster *a, const DrillCluster *b)
{
    bool is_same = a->rdb.count == b->rdb.count;
    for (uint32_t i = 0; is_same && i < a->rdb.count; i++)
        is_same = strcmp(a->rdb.items[i].id, b->rdb.items[i].id) == 0;
    return is_same;
}

/* --- as JSON --- */

static void write_notes(cJSON *root, const char *name, const DrillNotes *notes)
{
    cJSON *list = cJSON_AddArrayToObject(root, name);
    for (uint32_t i = 0; i < notes->count; i++) {
        cJSON *item = cJSON_CreateObject();
        cJSON_AddStringToObject(item, "id", notes->items[i].id);
        cJSON_AddStringToObject(item, "text", notes->items[i].text);
        cJSON_AddItemToArray(list, item);
    }
}

void cluster_add_scope(const DrillCluster *cluster, cJSON *root)
{
    cJSON_AddStringToObject(root, "state", state_words[cluster->state]);
    if (cluster->is_during) cJSON_AddTrueToObject(root, "during");
    if (cluster->releases[0]) cJSON_AddStringToObject(root, "releases", cluster->releases);
    if (cluster->is_release_assumed) cJSON_AddTrueToObject(root, "release_assumed");
    if (cluster->method[0]) cJSON_AddStringToObject(root, "method", cluster->method);
    write_notes(root, "findings", &cluster->findings);
    write_notes(root, "not_tried", &cluster->untried);
    if (cluster->unknown.count > 0) write_notes(root, "unknown", &cluster->unknown);
    if (cluster->rdb.count > 0) write_notes(root, "rdb", &cluster->rdb);
}

void cluster_write(const DrillCluster *cluster, Text *out)
{
    cJSON *root = cJSON_CreateObject(), *nodes = cJSON_AddArrayToObject(root, "nodes");
    for (uint32_t i = 0; i < cluster->nodes.count; i++) {
        const DrillNode *node = &cluster->nodes.items[i];
        cJSON *item = cJSON_CreateObject();
        cJSON_AddStringToObject(item, "name", node->name);
        cJSON_AddStringToObject(item, "zone", node->zone);
        cJSON_AddStringToObject(item, "machine", node->machine);
        cJSON_AddNumberToObject(item, "shard",
                                node->shard == DRILL_NONE ? -1.0 : (double)node->shard);
        cJSON_AddBoolToObject(item, "primary", node->is_primary);
        cJSON_AddBoolToObject(item, "runs", node->runs);
        cJSON_AddNumberToObject(item, "slots", node->slots);
        cJSON_AddNumberToObject(item, "keys", node->keys);
        json_add_digits(item, "traits", node->traits);
        cJSON_AddItemToArray(nodes, item);
    }
    cluster_add_scope(cluster, root);
    cJSON_AddNumberToObject(root, "other_primaries", cluster->other_primaries);
    cJSON_AddNumberToObject(root, "grouped_runs", (double)cluster->runs);
    json_print(root, JSON_INDENTED, out);
    text_append(out, "\n");
    cJSON_Delete(root);
}

static bool copy_text(const cJSON *item, const char *name, char *out, size_t size)
{
    const char *chars = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(item, name));
    if (chars) snprintf(out, size, "%s", chars);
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
    node->traits = strtoull(json_text(item, "traits"), NULL, 10);
    copy_text(item, "machine", node->machine, sizeof(node->machine));
    return copy_text(item, "name", node->name, sizeof(node->name)) &&
           copy_text(item, "zone", node->zone, sizeof(node->zone)) &&
           read_count(item, "shard", -1, &node->shard) &&
           read_count(item, "slots", 0, &node->slots) && read_count(item, "keys", 0, &node->keys);
}

static void read_notes(const cJSON *root, const char *name, DrillNotes *notes)
{
    const cJSON *item;
    cJSON_ArrayForEach(item, cJSON_GetObjectItemCaseSensitive(root, name))
    {
        DrillNote note = {0};
        if (copy_text(item, "id", note.id, sizeof(note.id)) &&
            copy_text(item, "text", note.text, sizeof(note.text)))
            array_push(NULL, notes, note);
    }
}

/* Older versions wrote only the nodes. */
static void read_scope(const cJSON *root, DrillCluster *cluster)
{
    const char *word = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(root, "state"));
    for (uint32_t state = 0; word && state < DRILL_STATES; state++)
        if (strcmp(word, drill_state_word((DrillState)state)) == 0)
            cluster->state = (DrillState)state;
    cluster->is_during = cJSON_IsTrue(cJSON_GetObjectItemCaseSensitive(root, "during"));
    copy_text(root, "releases", cluster->releases, sizeof(cluster->releases));
    cluster->is_release_assumed =
        cJSON_IsTrue(cJSON_GetObjectItemCaseSensitive(root, "release_assumed"));
    copy_text(root, "method", cluster->method, sizeof(cluster->method));
    read_notes(root, "findings", &cluster->findings);
    read_notes(root, "not_tried", &cluster->untried);
    read_notes(root, "unknown", &cluster->unknown);
    read_notes(root, "rdb", &cluster->rdb);
    read_count(root, "other_primaries", 0, &cluster->other_primaries);
    uint32_t runs = 0;
    read_count(root, "grouped_runs", 0, &runs);
    cluster->runs = runs;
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
    read_scope(root, cluster);
    cJSON_Delete(root);
    if (fine) return true;
    cluster_deinit(cluster);
    return error_set(err, "cluster.json is not a valid cluster description");
}

void cluster_deinit(DrillCluster *cluster)
{
    array_deinit(NULL, &cluster->nodes);
    array_deinit(NULL, &cluster->findings);
    array_deinit(NULL, &cluster->untried);
    array_deinit(NULL, &cluster->unknown);
    array_deinit(NULL, &cluster->rdb);
    *cluster = (DrillCluster){0};
}
