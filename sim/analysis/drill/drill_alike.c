/* drill_alike.c -- This file finds the failures of a drill that are equivalent, so that only one of them is played. */
#include "sim/analysis/drill/drill_alike.h"

#include "sim/analysis/drill/drill_pattern.h"
#include "sim/base/hash/hash.h"

#include <stdlib.h>
#include <string.h>

/* --- the shards that a failure hits --- */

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
    const DrillMember *a = left, *b = right;
    if (a->shard_hash != b->shard_hash) return compare_numbers(a->shard_hash, b->shard_hash);
    if (a->shard != b->shard) return compare_numbers(a->shard, b->shard);
    return a->hash != b->hash ? compare_numbers(a->hash, b->hash)
                              : compare_numbers(a->node, b->node);
}

/* Adds to the hash, for each pair of these nodes, whether they share a zone and whether they share a machine. */
static uint64_t hash_placement(uint64_t hash, const DrillCluster *cluster,
                               const DrillMember *members, uint32_t count, bool only_crashing)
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

static void add_shard(DrillPattern *pattern, const DrillCluster *cluster, const DrillFault *fault,
                      uint32_t victim)
{
    uint32_t first = pattern->members.count, shard = cluster->nodes.items[victim].shard;
    for (uint32_t i = 0; i < cluster->nodes.count; i++) {
        const DrillNode *node = &cluster->nodes.items[i];
        if (i != victim && (shard == DRILL_NONE || node->shard != shard)) continue;
        DrillMember member = {
            .shard = victim, .node = i, .crashes = drill_fault_hits(cluster, fault, i)};
        member.hash = hash_u64(hash_node(node), member.crashes);
        array_push(NULL, &pattern->members, member);
    }
    uint32_t count = pattern->members.count - first;
    if (count == 0) return;
    DrillMember *members = pattern->members.items + first;
    qsort(members, count, sizeof(*members), compare_members);
    uint64_t hash = hash_placement(HASH_START, cluster, members, count, false);
    for (uint32_t i = 0; i < count; i++) hash = hash_u64(hash, members[i].hash);
    for (uint32_t i = 0; i < count; i++) members[i].shard_hash = hash;
}

uint32_t drill_pattern_find(const DrillPattern *pattern, uint32_t node)
{
    for (uint32_t i = 0; i < pattern->members.count; i++)
        if (pattern->members.items[i].node == node) return i;
    return DRILL_NONE;
}

bool drill_pattern_read(DrillPattern *pattern, const DrillCluster *cluster, const SweepGroup *group)
{
    DrillFault fault = drill_fault_of(cluster, drill_fault_value(group));
    array_clear(&pattern->members);
    if (fault.kind == DRILL_ZONES) return false;
    for (uint32_t i = 0; i < cluster->nodes.count; i++)
        if (drill_fault_hits(cluster, &fault, i) && drill_pattern_find(pattern, i) == DRILL_NONE)
            add_shard(pattern, cluster, &fault, i);
    DrillMember *members = pattern->members.items;
    uint32_t count = pattern->members.count;
    if (count == 0) return false;
    qsort(members, count, sizeof(*members), compare_members);
    pattern->hash = hash_placement(hash_u64(HASH_START, fault.kind), cluster, members, count, true);
    for (uint32_t i = 0; i < count; i++)
        pattern->hash = hash_u64(pattern->hash, members[i].shard_hash);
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
    DrillPattern pattern = {0};
    uint32_t inferred = 0;
    array_clear(models);
    for (uint32_t i = 0; i < plan->groups.count; i++) {
        array_push(NULL, models, i);
        if (drill_pattern_read(&pattern, cluster, &plan->groups.items[i]))
            array_push(NULL, &keyed, (Keyed){pattern.hash, i});
    }
    if (keyed.count > 1) qsort(keyed.items, keyed.count, sizeof(Keyed), compare_keyed);
    for (uint32_t i = 1; i < keyed.count; i++) {
        if (keyed.items[i].hash != keyed.items[i - 1].hash) continue;
        models->items[keyed.items[i].group] = models->items[keyed.items[i - 1].group];
        inferred++;
    }
    array_deinit(NULL, &pattern.members);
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
