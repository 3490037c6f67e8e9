/* branch.c -- see branch.h. */
#include "sim/world/branch.h"

#include "sim/world/world.h"

void sim_mark_branch(Sim *sim)
{
    sim->is_branch = true;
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
    if (keyspace_count(host->keys) == 0) return;
    array_reserve(mem, out, out->count + keyspace_count(host->keys));
    for (const Key *key = keyspace_next(host->keys, NULL); key;
         key = keyspace_next(host->keys, key)) {
        uint64_t expire_s = key->expire_ms / 1000;
        if (expire_s == 0 || expire_s > UINT32_MAX) expire_s = UINT32_MAX;
        array_push(mem, out, ((KeyMark){key->hash, (uint32_t)expire_s, key->slot}));
    }
}

HostId sim_workload_host(const Sim *sim, uint32_t workload)
{
    SIM_ASSERT(workload > 0 && workload < sim->workloads.count);
    return sim->workloads.items[workload].host;
}
