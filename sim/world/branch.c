/* branch.c -- see branch.h. */
#include "sim/world/branch.h"

#include "sim/world/world.h"

void sim_mark_branch(Sim *sim)
{
    sim->is_branch = true;
}

/* Keys of the same name in different databases get different marks. */
static void mark_database(const Keyspace *keys, Mem *mem, KeyMarks *out)
{
    if (keyspace_count(keys) == 0) return;
    array_reserve(mem, out, out->count + keyspace_count(keys));
    uint64_t salt = keyspace_number(keys) * UINT64_C(0x9e3779b97f4a7c15);
    for (const Key *key = keyspace_next(keys, NULL); key; key = keyspace_next(keys, key)) {
        uint64_t expire_s = key->expire_ms / 1000;
        if (expire_s == 0 || expire_s > UINT32_MAX) expire_s = UINT32_MAX;
        array_push(mem, out, ((KeyMark){key_hash(key) ^ salt, (uint32_t)expire_s, key->slot}));
    }
}

void sim_mark_keys(const Sim *sim, HostId number, Mem *mem, KeyMarks *out)
{
    SIM_ASSERT(number < sim->hosts.count);
    const Host *host = &sim->hosts.items[number];
    if (!host->keys) {
        for (uint32_t i = 0; i < host->keys_at_exit.count; i++)
            array_push(mem, out, host->keys_at_exit.items[i]);
        return;
    }
    for (const Keyspace *keys = host->keys; keys; keys = keyspace_next_database(keys))
        mark_database(keys, mem, out);
}

HostId sim_workload_host(const Sim *sim, uint32_t workload)
{
    SIM_ASSERT(workload > 0 && workload < sim->workloads.count);
    return sim->workloads.items[workload].host;
}
