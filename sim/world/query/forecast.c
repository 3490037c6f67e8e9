/* forecast.c -- what it will cost to move the keys of a slot. It is read off the keys as they are
 * now, by the costs that commands have (sim/server/cost.h, sim/store/work.h); nothing is tried out. */
#include "sim/server/cost/cost.h"
#include "sim/store/footprint.h"
#include "sim/store/keyspace.h"
#include "sim/world/query/databases.h"
#include "sim/world/world.h"

/* Measured on virtual nodes, for a small string in a MIGRATE of many; test_forecast compares. */
#define COST_LEAVES   ((SimSpan)10800) /* the source writes a key, reads the answer, deletes it */
#define COST_ARRIVES  ((SimSpan)7700)  /* the target reads and stores it */
#define RESTORE_BYTES 60 /* of a RESTORE-ASKING request, besides the key and its value */

static SimSpan slowed(const Host *host, SimSpan span)
{
    return span * CORE_USUAL / host->core_permille * host->slow_permille / 1000;
}

/* The bandwidth from one host to another in bytes per second; 0 if it is unlimited. */
static uint64_t bandwidth_between(const Sim *sim, HostId from, HostId to)
{
    NetProfile path = {0};
    net_path(sim->net, from, to, &path);
    uint64_t own = sim->hosts.items[from].machine.bytes_per_s;
    return own > 0 && (path.bytes_per_s == 0 || own < path.bytes_per_s) ? own : path.bytes_per_s;
}

/* Simplified: only the bytes of placeholders take time on the network. */
static void add_keys(const Host *source, const Host *target, const Key *key, uint32_t pipeline,
                     uint64_t bytes_per_s, SlotCost *cost)
{
    SimSpan batch = 0;
    uint64_t count = 0;
    for (; key; key = key->slot_next) {
        Work reading = {0}, building = {0};
        uint64_t bytes = value_bytes(&key->value), kib = COST_KIB * ((bytes + 1023) / 1024);
        work_read(&reading, &key->value, value_count(&key->value));
        work_free(&reading, &key->value);
        work_build(&building, &key->value);
        SimSpan leaves = COST_LEAVES + kib + cost_of_large(bytes, COST_WRITE) + work_take(&reading);
        SimSpan arrives =
            COST_ARRIVES + kib + cost_of_large(bytes, COST_READ) + work_take(&building);
        leaves = slowed(source, leaves);
        arrives = slowed(target, arrives);
        Represented real = value_represented(&key->value);
        if (real.keys > 0 && bytes_per_s > 0)
            leaves += (real.mean_bytes + RESTORE_BYTES) * SIM_MS / bytes_per_s * SIM_US;
        uint64_t keys = 1 + real.more_keys;
        count += keys;
        cost->stored++;
        cost->bytes += keys * bytes;
        cost->memory += footprint_of_key(key);
        cost->leaving += keys * leaves;
        cost->arriving += keys * arrives;
        batch += (keys < pipeline ? keys : pipeline) * (leaves + arrives);
        if (batch > cost->longest) cost->longest = batch;
        if (count % pipeline < keys) batch = 0;
    }
    cost->keys += count;
    cost->migrates += (count + pipeline - 1) / pipeline;
}

void sim_slot_cost(const Sim *sim, HostId from, HostId to, uint16_t slot, uint32_t pipeline,
                   SlotCost *cost)
{
    const Host *source = &sim->hosts.items[from], *target = &sim->hosts.items[to];
    *cost = (SlotCost){0};
    for (const Keyspace *keys = source->keys; keys; keys = keyspace_next_database(keys))
        add_keys(source, target, keyspace_first_of_slot(keys, slot), pipeline,
                 bandwidth_between(sim, from, to), cost);
}

uint32_t sim_database_count(const Sim *sim, HostId host)
{
    const Keyspace *keys = sim->hosts.items[host].keys;
    return keys ? keyspace_database_count(keys) : 1;
}

SimSpan sim_way(const Sim *sim, HostId from, HostId to)
{
    NetProfile path = {0};
    net_path(sim->net, from, to, &path);
    return path.latency + path.jitter / 2;
}
