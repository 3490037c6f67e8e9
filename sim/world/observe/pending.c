/* pending.c -- This file lists the requests of all workloads that have not finished yet (pending.h). */
#include "sim/world/observe/pending.h"

#include "sim/client/pending.h"
#include "sim/world/world.h"

/* Appends the unfinished aggregated requests, which are simulated only by their timing (sim/world/workload/light.h). */
static void list_aggregated(const Sim *sim, PendingRequests *out)
{
    const Light *light = &sim->light;
    size_t size = (light->ways.count + 1) * sizeof(bool);
    bool *is_free = mem_alloc(NULL, size);
    for (uint32_t i = 0; i < light->ids.free.count; i++) is_free[light->ids.free.items[i]] = true;
    for (uint32_t i = 0; i < light->ways.count; i++) {
        const LightWay *way = &light->ways.items[i];
        if (is_free[i]) continue;
        PendingRequest pending = {way->begun, sim->workloads.items[way->workload].host,
                                  way->light.slot, way->light.is_read, false};
        array_push(NULL, out, pending);
    }
    mem_free(NULL, is_free, size);
}

bool world_list_pending(const void *context, PendingRequests *out)
{
    const Sim *sim = context;
    for (uint32_t i = 1; i < sim->workloads.count; i++)
        workload_list_pending(sim->workloads.items[i].workload, sim->workloads.items[i].host, out);
    list_aggregated(sim, out);
    return sim->workloads.count > 1;
}
