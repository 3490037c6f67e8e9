/* drill_alike.c -- see drill_alike.h. */
#include "sim/analysis/sweep/drill_alike.h"

#include "sim/analysis/export/json.h"
#include "sim/base/hash.h"

#include <stdlib.h>
#include <string.h>

/* --- the outline of a failure --- */

typedef struct Member { /* a node of a shard that is hit */
    uint64_t shard_hash;
    uint32_t shard; /* its first node that crashes */
    uint64_t hash;  /* of the node itself */
    uint32_t node;
    bool crashes;
} Member;

/* In a canonical order: of two failures with the same hash, the members with the same index match. */
typedef struct Outline {
    ARRAY_OF(Member) members;
    uint64_t hash;
} Outline;

static uint64_t hash_node(const DrillNode *node)
{
    uint64_t role = (uint64_t)node->is_primary | (uint64_t)node->runs << 1 |
                    (uint64_t)(node->slots > 0) << 2 | (uint64_t)(node->keys > 0) << 3;
    return hash_u64(hash_u64(HASH_START, node->traits), role);
}

static int compare_numbers(uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

static int compare_members(const void *left, const void *right)
{
    const Member *a = left, *b = right;
    if (a->shard_hash != b->shard_hash) return compare_numbers(a->shard_hash, b->shard_hash);
    if (a->shard != b->shard) return compare_numbers(a->shard, b->shard);
    return a->hash != b->hash ? compare_numbers(a->hash, b->hash)
                              : compare_numbers(a->node, b->node);
}

/* Hashes which two of the members share a zone, and which a machine. */
static uint64_t hash_placement(uint64_t hash, const DrillCluster *cluster, const Member *members,
                               uint32_t count, bool only_crashing)
{
    for (uint32_t i = 0; i < count; i++) {
        const DrillNode *a = &cluster->nodes.items[members[i].node];
        for (uint32_t k = 0; k < i; k++) {
            const DrillNode *b = &cluster->nodes.items[members[k].node];
            if (only_crashing && !(members[i].crashes && members[k].crashes)) continue;
            hash = hash_u64(hash, strcmp(a->zone, b->zone) == 0);
            hash = hash_u64(hash, strcmp(a->machine, b->machine) == 0);
        }
    }
    return hash;
}

static void add_shard(Outline *outline, const DrillCluster *cluster, const DrillFault *fault,
                      uint32_t victim)
{
    uint32_t first = outline->members.count, shard = cluster->nodes.items[victim].shard;
    for (uint32_t i = 0; i < cluster->nodes.count; i++) {
        const DrillNode *node = &cluster->nodes.items[i];
        if (i != victim && (shard == DRILL_NONE || node->shard != shard)) continue;
        Member member = {
            .shard = victim, .node = i, .crashes = drill_fault_hits(cluster, fault, i)};
        member.hash = hash_u64(hash_node(node), member.crashes);
        array_push(NULL, &outline->members, member);
    }
    uint32_t count = outline->members.count - first;
    if (count == 0) return;
    Member *members = outline->members.items + first;
    qsort(members, count, sizeof(*members), compare_members);
    uint64_t hash = hash_placement(HASH_START, cluster, members, count, false);
    for (uint32_t i = 0; i < count; i++) hash = hash_u64(hash, members[i].hash);
    for (uint32_t i = 0; i < count; i++) members[i].shard_hash = hash;
}

static uint32_t find_member(const Outline *outline, uint32_t node)
{
    for (uint32_t i = 0; i < outline->members.count; i++)
        if (outline->members.items[i].node == node) return i;
    return DRILL_NONE;
}

/* Replaces *outline. False if the failure is always played. */
static bool outline_read(Outline *outline, const DrillCluster *cluster, const SweepGroup *group)
{
    DrillFault fault = drill_fault_of(cluster, drill_fault_value(group));
    array_clear(&outline->members);
    if (fault.kind == DRILL_ZONES) return false;
    for (uint32_t i = 0; i < cluster->nodes.count; i++)
        if (drill_fault_hits(cluster, &fault, i) && find_member(outline, i) == DRILL_NONE)
            add_shard(outline, cluster, &fault, i);
    Member *members = outline->members.items;
    uint32_t count = outline->members.count;
    if (count == 0) return false;
    qsort(members, count, sizeof(*members), compare_members);
    outline->hash = hash_placement(hash_u64(HASH_START, fault.kind), cluster, members, count, true);
    for (uint32_t i = 0; i < count; i++)
        outline->hash = hash_u64(outline->hash, members[i].shard_hash);
    return true;
}

/* --- the models --- */

typedef struct Keyed {
    uint64_t hash;
    uint32_t group;
} Keyed;

static int compare_keyed(const void *left, const void *right)
{
    const Keyed *a = left, *b = right;
    return a->hash != b->hash ? compare_numbers(a->hash, b->hash)
                              : compare_numbers(a->group, b->group);
}

uint32_t drill_find_models(const DrillCluster *cluster, const SweepPlan *plan, DrillModels *models)
{
    ARRAY_OF(Keyed) keyed = {0};
    Outline outline = {0};
    uint32_t inferred = 0;
    array_clear(models);
    for (uint32_t i = 0; i < plan->groups.count; i++) {
        array_push(NULL, models, i);
        if (outline_read(&outline, cluster, &plan->groups.items[i]))
            array_push(NULL, &keyed, (Keyed){outline.hash, i});
    }
    if (keyed.count > 1) qsort(keyed.items, keyed.count, sizeof(Keyed), compare_keyed);
    for (uint32_t i = 1; i < keyed.count; i++) {
        if (keyed.items[i].hash != keyed.items[i - 1].hash) continue;
        models->items[keyed.items[i].group] = models->items[keyed.items[i - 1].group];
        inferred++;
    }
    array_deinit(NULL, &outline.members);
    array_deinit(NULL, &keyed);
    return inferred;
}

uint64_t drill_layout(const DrillCluster *cluster)
{
    uint64_t hash = HASH_START;
    for (uint32_t i = 0; i < cluster->nodes.count; i++) {
        const DrillNode *node = &cluster->nodes.items[i];
        hash = hash_u64(hash_u64(hash, hash_node(node)), node->shard);
        hash = hash_bytes(hash, node->zone, strlen(node->zone) + 1);
        hash = hash_bytes(hash, node->machine, strlen(node->machine) + 1);
    }
    return hash;
}

/* --- the worst of a model's runs --- */

static cJSON *field(const cJSON *object, const char *name)
{
    return cJSON_GetObjectItemCaseSensitive(object, name);
}

static const char *text_in(const cJSON *object, const char *name)
{
    const char *text = cJSON_GetStringValue(field(object, name));
    return text ? text : "";
}

static void set_text(cJSON *object, const char *name, const char *text)
{
    if (field(object, name))
        cJSON_ReplaceItemInObjectCaseSensitive(object, name, cJSON_CreateString(text));
    else cJSON_AddStringToObject(object, name, text);
}

/* Failed is worse than no result, which is worse than survived. */
static int severity(const cJSON *run)
{
    const char *end = text_in(run, "end");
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

/* Keeps the larger numbers, and the causes of both. */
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
    if (strcmp(text_in(from, "back"), "no") == 0) set_text(into, "back", "no");
    merge_causes(&causes, text_in(into, "causes"));
    merge_causes(&causes, text_in(from, "causes"));
    if (causes.size > 0) set_text(into, "causes", text_chars(&causes));
    text_deinit(&causes);
}

/* NULL if the group has no run. */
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
    Outline from, to;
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

/* The member of the model that has this name; DRILL_NONE. */
static uint32_t member_named(const Translation *translation, const char *name, size_t size)
{
    return find_member(&translation->from, cluster_find_node(translation->cluster, name, size));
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

/* The cause "majority" is followed by the failure itself. */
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

/* Whether the causes say that this primary of the model was not replaced. */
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

/* Matching primaries differ in their numbers of slots and keys. */
static void translate_losses(const Translation *translation, cJSON *reports)
{
    const DrillNode *nodes = translation->cluster->nodes.items;
    const cJSON *lost = field(reports, "slots lost");
    double slots = 0, keys = 0;
    if (!cJSON_IsNumber(lost) || lost->valuedouble <= 0) return;
    for (uint32_t i = 0; i < translation->from.members.count; i++) {
        if (!is_vacant(translation, i, text_in(reports, "causes"))) continue;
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
    translate_causes(translation, text_in(reports, "causes"), &text);
    if (text.size > 0) set_text(reports, "causes", text_chars(&text));
    text_clear(&text);
    if (field(reports, "causes")) { /* otherwise `why` is the only explanation */
        text_append(&text, "inferred from %s", model);
        set_text(root, "why", text_chars(&text));
    }
    set_text(reports, "inferred from", model);
    cJSON_AddTrueToObject(root, "inferred");
    json_print(root, JSON_ONE_LINE, line);
    text_deinit(&text);
    cJSON_Delete(root);
}

typedef struct WorstRun {
    cJSON *json; /* NULL: the failure is no model, or has no run */
} WorstRun;

void drill_infer(const DrillCluster *cluster, const SweepPlan *plan, const DrillModels *models,
                 SweepResults *results)
{
    const SweepGroup *groups = plan->groups.items;
    Translation translation = {.cluster = cluster};
    ARRAY_OF(WorstRun) worst = {0}; /* by group */
    Text line = {0};
    for (uint32_t i = 0; i < models->count; i++)
        array_push(NULL, &worst, (WorstRun){models->items[i] == i ? worst_run(results, i) : NULL});
    for (uint32_t i = 0; i < worst.count; i++) {
        uint32_t model = models->items[i];
        if (model == i || !worst.items[model].json) continue;
        translation.model = &groups[model];
        translation.group = &groups[i];
        outline_read(&translation.from, cluster, translation.model);
        outline_read(&translation.to, cluster, translation.group);
        text_clear(&line);
        translate_run(&translation, worst.items[model].json, &line);
        results_add(results, text_chars(&line), groups, plan->groups.count);
    }
    results_sort(results);
    for (uint32_t i = 0; i < worst.count; i++) cJSON_Delete(worst.items[i].json);
    array_deinit(NULL, &worst);
    array_deinit(NULL, &translation.from.members);
    array_deinit(NULL, &translation.to.members);
    text_deinit(&line);
}

bool drill_line_is_inferred(const SweepLine *line)
{
    return strstr(line->chars, "\"inferred\":true") !=
           NULL; /* in a string, the quotes are escaped */
}
