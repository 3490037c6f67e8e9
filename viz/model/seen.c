/* seen.c -- the model as one node or client believes it to be; see model.h and revealed.h. */
#include "viz/model/revealed.h"

#include <string.h>

/* Copies the model without partitions and crashes, which a node or client cannot see directly, and without slots. */
static void copy_without_faults(const Model *truth, HostId observer, Model *seen)
{
    *seen = *truth;
    seen->is_belief = true;
    memset(&seen->hosts, 0, sizeof(seen->hosts));
    memset(&seen->state.hosts, 0, sizeof(seen->state.hosts));
    seen->state.slots = bitpool_create(NULL, SLOT_COUNT);
    /* The beliefs are shared with the true model, and refer to its sets of slots. */
    bitpool_assign(seen->state.slots, truth->state.slots, bitpool_count(truth->state.slots));
    seen->state.rules.count = seen->open_slots.count = 0;
    if (seen->islands.count > 1) seen->islands.count = 1;
    seen->contest = (Contest){.a = HOST_NONE, .b = HOST_NONE};
    memset(seen->holder_host, 0xFF, sizeof(seen->holder_host)); /* sets every entry to HOST_NONE */
    memset(seen->second_host, 0xFF, sizeof(seen->second_host));
    for (uint32_t i = 0; i < truth->hosts.count; i++) {
        HostState process = truth->state.hosts.items[i];
        if (i != observer && process.status != PROCESS_NEVER) {
            process.status = PROCESS_RUNNING;
            process.state = STATE_OK;
            process.observed = (Observed){0};
            process.repl = REPL_CONNECTED;
        }
        /* Not even the observer knows which of its writes and keys are at risk. */
        process.observed.at_risk = process.observed.keys_at_risk = 0;
        array_push(NULL, &seen->state.hosts, process);
        HostModel host = {.shard = truth->hosts.items[i].shard,
                          .cluster = i == observer ? 0 : CLUSTER_NONE,
                          .is_primary = true,
                          .primary = NODE_NONE};
        array_push(NULL, &seen->hosts, host);
    }
}

static void give_slots(Model *seen, HostId owner, const uint64_t *slots)
{
    HostModel *host = &seen->hosts.items[owner];
    host->cluster = 0;
    host->slots = bitpool_intern(seen->state.slots, slots);
    host->slot_count = (uint16_t)bitpool_members(seen->state.slots, host->slots);
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1))
        seen->holder_host[slot] = owner;
}

static void read_beliefs(const Model *truth, HostId observer, Model *seen)
{
    const TraceState *state = &truth->state;
    for (uint32_t i = 0; i < state->nodes.count && i < state->node_stride; i++) {
        const Belief *belief = state_belief(state, observer, (NodeId)i);
        HostId id = state->nodes.items[i].host;
        if (!belief->known || id >= seen->hosts.count) continue;
        HostModel *host = &seen->hosts.items[id];
        if (host->slot_count > 0) continue; /* an earlier identity of the host still has slots */
        give_slots(seen, id, bitpool_words(state->slots, belief->slots));
        host->epoch = belief->epoch;
        host->worst_flag = belief->flags & FLAG_FAIL ? FLAG_FAIL : belief->flags & FLAG_PFAIL;
        host->is_primary = belief->primary >= state->nodes.count;
        host->primary = host->is_primary ? NODE_NONE : belief->primary;
        if (!host->is_primary)
            host->shard = model_shard_of(truth, state->nodes.items[belief->primary].host);
    }
}

static void read_slot_map(const ClientMap *map, Model *seen)
{
    for (uint32_t host = 0; host < seen->hosts.count; host++) {
        uint64_t slots[BITSET_WORDS(SLOT_COUNT)] = {0};
        bool has_any = false;
        for (uint32_t i = 0; i < map->count; i++) {
            uint32_t end = i + 1 < map->count ? map->items[i + 1].first : SLOT_COUNT;
            if (map->items[i].host != host) continue;
            for (uint32_t slot = map->items[i].first; slot < end; slot++) bitset_add(slots, slot);
            has_any = true;
        }
        if (has_any) give_slots(seen, (HostId)host, slots);
    }
}

Model *model_seen_create(const Model *truth, HostId observer)
{
    Model *seen = mem_alloc(NULL, sizeof(*seen));
    const HostState *process = &truth->state.hosts.items[observer];
    bool has_beliefs = process->status == PROCESS_RUNNING || process->status == PROCESS_IS_FROZEN;
    copy_without_faults(truth, observer, seen);
    if (process->status == PROCESS_NEVER) read_slot_map(&process->client_map, seen);
    else if (has_beliefs && observer < truth->state.host_stride)
        read_beliefs(truth, observer, seen);
    memcpy(seen->owner_host, seen->holder_host, sizeof(seen->owner_host));
    return seen;
}

Model *model_revealed_create(const Model *truth, const Revealed *revealed)
{
    Model *seen = mem_alloc(NULL, sizeof(*seen));
    copy_without_faults(truth, HOST_NONE, seen);
    for (uint32_t i = 0; i < seen->hosts.count; i++) {
        const RevealedNode *node = &revealed->nodes[i];
        HostModel *host = &seen->hosts.items[i];
        uint64_t slots[BITSET_WORDS(SLOT_COUNT)] = {0};
        for (uint32_t slot = 0; node->are_slots_known && slot < SLOT_COUNT; slot++) {
            if (revealed->owners[slot] == i) bitset_add(slots, slot);
        }
        give_slots(seen, (HostId)i, slots);
        if (host->slot_count == 0) host->shard = SHARD_NONE;
        if (node->process == REVEALED_DOWN) seen->state.hosts.items[i].status = PROCESS_DEAD;
    }
    for (uint32_t i = 0; i < seen->hosts.count; i++) {
        HostModel *host = &seen->hosts.items[i];
        if (!(revealed->nodes[i].flags & FLAG_REPLICA)) continue;
        host->is_primary = false;
        host->primary = revealed->nodes[i].primary;
        host->shard = model_shard_of(seen, state_host_of(&seen->state, host->primary));
    }
    memcpy(seen->owner_host, seen->holder_host, sizeof(seen->owner_host));
    return seen;
}

void model_seen_destroy(Model *seen)
{
    if (!seen) return;
    bitpool_destroy(seen->state.slots);
    array_deinit(NULL, &seen->hosts);
    array_deinit(NULL, &seen->state.hosts);
    mem_free(NULL, seen, sizeof(*seen));
}
