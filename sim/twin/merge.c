/* merge.c -- see merge.h. */
#include "sim/twin/merge.h"

#include "sim/trace/state/state.h"
#include "sim/twin/address.h"

#include <string.h>

static void claim_slots(Twin *twin, uint32_t index, const TwinNode *node)
{
    uint64_t claim = node->epoch + 1;
    for (uint32_t slot = bitset_next(node->slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(node->slots, SLOT_COUNT, slot + 1)) {
        if (twin->slot_epoch[slot] >= claim) continue;
        twin->slot_epoch[slot] = claim;
        twin->slot_node[slot] = index;
    }
}

/* What one text leaves out and another one says. */
static void keep_known(TwinNode *node, const TwinNode *old)
{
    twin_keep_address(node, old);
    if (!node->host_name[0]) memcpy(node->host_name, old->host_name, sizeof(node->host_name));
    if (!node->place[0]) memcpy(node->place, old->place, sizeof(node->place));
    if (node->has_epoch) return;
    node->epoch = old->epoch;
    node->has_epoch = old->has_epoch;
}

/* The line that a node writes about itself never says that it is dead; others may know. */
static uint16_t add_verdicts(const TwinNode *better, const TwinNode *other)
{
    bool is_as_new = better->rank >> 1 == other->rank >> 1;
    uint16_t verdicts = FLAG_FAIL | FLAG_PFAIL;
    return better->flags | (is_as_new ? other->flags & verdicts : 0);
}

static void merge_node(Twin *twin, TwinNode node)
{
    uint32_t index = twin_find(twin, node.id);
    if (index == TWIN_NO_NODE) {
        index = twin->nodes.count;
        twin->likely_node[twin_id_hash(node.id)] = (uint16_t)index;
        array_push(NULL, &twin->nodes, node);
    } else {
        TwinNode *old = &twin->nodes.items[index];
        bool is_better = node.rank > old->rank;
        TwinNode other = is_better ? *old : node;
        if (is_better) *old = node;
        old->flags = add_verdicts(old, &other);
        keep_known(old, &other);
    }
    claim_slots(twin, index, &node);
}

void merge_text(Twin *twin, const TwinNodes *nodes, uint64_t epoch)
{
    for (uint32_t i = 0; i < nodes->count; i++) {
        if (nodes->items[i].epoch > epoch) epoch = nodes->items[i].epoch;
    }
    if (epoch > twin->epoch) twin->epoch = epoch;
    for (uint32_t i = 0; i < nodes->count; i++) {
        TwinNode node = nodes->items[i];
        node.rank = (epoch + 1) << 1 | ((node.flags & FLAG_MYSELF) != 0);
        if (!node.has_epoch) node.rank = 0;
        merge_node(twin, node);
    }
}
