/* service.c -- see service.h. */
#include "sim/world/query/service.h"

#include "sim/base/bitset.h"
#include "sim/base/runs.h"
#include "sim/cluster/table/peers.h"
#include "sim/world/world.h"

#include <string.h>

static bool is_member(const Sim *sim, const uint64_t *hosts, uint32_t number)
{
    const Host *host = &sim->hosts.items[number];
    return (!hosts || bitset_has(hosts, number)) && !host->is_client &&
           host->config.cluster_enabled;
}

/* The replay of a trace without observations must repeat its outages, in which conditions did not count. */
RequestResult world_result(const Sim *sim, HostId host, Access access)
{
    HostState state = {0};
    keyframe_tell_host(&sim->hosts.items[host], &state);
    if (sim->config.skips_observations) state.observed.condition = 0;
    return observed_result(&state, access);
}

static uint64_t epoch_of(const Sim *sim, HostId number)
{
    const Node *node = sim->hosts.items[number].node;
    return node->peers[node->self].epoch;
}

/* The slots from `first` to before `end`, but for those that another process owns with a higher epoch. */
static void add_range(const Sim *sim, HostId number, uint32_t first, uint32_t end, HostId *owners)
{
    for (uint32_t next; first < end; first = next) {
        HostId rival = owners[first];
        next = runs_end(owners, end, first);
        if (rival == HOST_NONE || epoch_of(sim, rival) < epoch_of(sim, number))
            runs_fill(owners, first, next, number);
    }
}

static void add_owner(const Sim *sim, HostId number, HostId *owners, Service *service)
{
    const Node *node = sim->hosts.items[number].node;
    const uint64_t *slots = bitpool_words(sim->slots, node->peers[node->self].slots);
    for (uint32_t first = bitset_next(slots, SLOT_COUNT, 0); first < SLOT_COUNT;) {
        uint32_t end = bitset_next_clear(slots, SLOT_COUNT, first);
        add_range(sim, number, first, end, owners);
        first = bitset_next(slots, SLOT_COUNT, end);
    }
    if (node->state != STATE_OK) bitset_add(service->refusing, number);
}

static bool is_importing(const Node *node, uint16_t slot)
{
    for (uint32_t i = 0; i < node->open_slots.count; i++) {
        const OpenSlot *open = &node->open_slots.items[i];
        if (open->slot == slot && open->importing) return true;
    }
    return false;
}

/* Keys of a half-moved slot that have left its owner. */
static void add_moved_keys(const Sim *sim, HostId number, Service *service)
{
    const Node *node = sim->hosts.items[number].node;
    for (uint32_t i = 0; i < node->open_slots.count; i++) {
        const OpenSlot *open = &node->open_slots.items[i];
        if (open->importing || service->owner[open->slot] != number) continue;
        HostId target = sim_node_host(sim, open->node);
        const Host *host = target == HOST_NONE ? NULL : &sim->hosts.items[target];
        if (!host || host->status != PROCESS_RUNNING || !is_importing(host->node, open->slot))
            continue;
        service->target[open->slot] = target;
        service->keys[open->slot] += keyspace_slot_counts(host->keys)[open->slot];
    }
}

static bool is_serving(const Sim *sim, const uint64_t *hosts, uint32_t number)
{
    const Host *host = &sim->hosts.items[number];
    return is_member(sim, hosts, number) && host->status == PROCESS_RUNNING && !host->loading;
}

/* Has every serving process that knows this node flagged it as FAIL? */
static bool is_failed_everywhere(const Sim *sim, const uint64_t *hosts, NodeId identity)
{
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Node *node = sim->hosts.items[i].node;
        if (!is_serving(sim, hosts, i) || !peer_known(node, identity)) continue;
        if (!(node->peers[identity].flags & FLAG_FAIL)) return false;
    }
    return true;
}

bool sim_has_settled(const Sim *sim, const uint64_t *hosts)
{
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *host = &sim->hosts.items[i];
        if (!is_member(sim, hosts, i)) continue;
        if (host->booting || host->loading) return false;
        if (host->status == PROCESS_RUNNING || host->identity == NODE_NONE) continue;
        if (!is_failed_everywhere(sim, hosts, host->identity)) return false;
    }
    return true;
}

/* A memcpy that skips equal parts: the forked runs of a drill pay for each page that they write to. */
static void copy_changes(void *to, const void *from, size_t size)
{
    enum { PART = 1024 };
    for (size_t at = 0; at < size; at += PART) {
        size_t part = size - at < PART ? size - at : PART;
        if (memcmp((char *)to + at, (const char *)from + at, part) != 0)
            memcpy((char *)to + at, (const char *)from + at, part);
    }
}

static void count_slots_and_keys(const Sim *sim, Service *service)
{
    for (uint32_t first = 0, end; first < SLOT_COUNT; first = end) {
        HostId owner = service->owner[first];
        end = runs_end(service->owner, SLOT_COUNT, first);
        size_t size = (end - first) * sizeof(*service->keys);
        if (owner == HOST_NONE) {
            memset(service->keys + first, 0, size);
            continue;
        }
        copy_changes(service->keys + first,
                     keyspace_slot_counts(sim->hosts.items[owner].keys) + first, size);
        if (!bitset_has(service->refusing, owner)) service->slots += end - first;
    }
}

void sim_service(const Sim *sim, const uint64_t *hosts, Service *service)
{
    HostId owners[SLOT_COUNT];
    runs_fill(owners, 0, SLOT_COUNT, HOST_NONE);
    copy_changes(service->target, owners, sizeof(owners));
    memset(service->refusing, 0, sizeof(service->refusing));
    service->slots = 0;
    service->has_settled = sim_has_settled(sim, hosts);
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        if (is_serving(sim, hosts, i) && node_is_primary(sim->hosts.items[i].node))
            add_owner(sim, (HostId)i, owners, service);
    }
    copy_changes(service->owner, owners, sizeof(owners));
    count_slots_and_keys(sim, service);
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        if (is_serving(sim, hosts, i)) add_moved_keys(sim, (HostId)i, service);
    }
}
