/* heard.c -- who has not heard of how many of the slots that have moved: each node by its own table,
 * each client by its map. */
#include "viz/model/internal.h"

#include <string.h>

typedef struct Arrived { /* slots that one target has got */
    HostId to;
    uint32_t count;
    uint64_t slots[SLOT_COUNT / 64];
} Arrived;
typedef ARRAY_OF(Arrived) AllArrived;

static Arrived *need_target(AllArrived *all, HostId to)
{
    for (uint32_t i = 0; i < all->count; i++) {
        if (all->items[i].to == to) return &all->items[i];
    }
    array_push(NULL, all, (Arrived){.to = to});
    return &all->items[all->count - 1];
}

static void collect(const OperationModel *operation, AllArrived *all)
{
    for (uint32_t i = 0; i < operation->plan.count; i++) {
        const PlannedRange *range = &operation->plan.items[i];
        Arrived *arrived = need_target(all, range->to);
        for (uint32_t slot = range->first; slot <= range->last; slot++) {
            if (!bitset_has(operation->moved_slots, slot)) continue;
            bitset_add(arrived->slots, slot);
            arrived->count++;
        }
    }
}

/* Most nodes have the same table: a set that was counted for the node before is not counted again. */
static void count_nodes(const Model *model, const Arrived *arrived, uint32_t *behind)
{
    const TraceState *state = &model->state;
    NodeId node = state->hosts.items[arrived->to].node;
    SlotsId last = SLOTS_EMPTY;
    uint32_t missing = arrived->count;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (!model_is_live(&state->hosts.items[i]) || node == NODE_NONE) continue;
        SlotsId slots = state_belief(state, (HostId)i, node)->slots;
        if (slots != last) {
            const uint64_t *words = bitpool_words(state->slots, slots);
            missing = 0;
            for (uint32_t k = 0; k < SLOT_COUNT / 64; k++)
                missing += (uint32_t)__builtin_popcountll(arrived->slots[k] & ~words[k]);
        }
        last = slots;
        behind[i] += missing;
    }
}

static uint32_t count_client(const ClientMap *map, const Arrived *arrived)
{
    uint32_t missing = 0;
    for (uint32_t i = 0; i < map->count; i++) {
        uint32_t end = i + 1 < map->count ? map->items[i + 1].first : SLOT_COUNT;
        if (map->items[i].host == arrived->to) continue;
        for (uint32_t slot = bitset_next(arrived->slots, end, map->items[i].first); slot < end;
             slot = bitset_next(arrived->slots, end, slot + 1))
            missing++;
    }
    return missing;
}

void model_unheard(const Model *model, uint32_t behind[HOSTS_MAX])
{
    const TraceState *state = &model->state;
    AllArrived all = {0};
    memset(behind, 0, HOSTS_MAX * sizeof(*behind));
    collect(&model->operation, &all);
    for (uint32_t i = 0; i < all.count; i++) {
        if (all.items[i].count == 0) continue;
        count_nodes(model, &all.items[i], behind);
        for (uint32_t k = 0; k < state->hosts.count; k++)
            behind[k] += count_client(&state->hosts.items[k].client_map, &all.items[i]);
    }
    array_deinit(NULL, &all);
}
