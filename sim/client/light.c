/* light.c -- a client with a weight: which of its operations are sent in full, and what the others
 * count (workload.h). Their way is the world's affair (sim/world/light.c).
 *
 * The kind and the key of a light operation come from the same draws as those of a full one, so that
 * every node and every slot gets its share. */
#include "sim/base/assert.h"
#include "sim/base/bins.h"
#include "sim/client/workload_internal.h"

#define SLOTS_KEPT (1u << 20) /* keys whose slots are remembered */

void workload_light_init(Workload *workload)
{
    uint64_t keys = workload->keys.high - workload->keys.low + 1;
    workload->bins = mem_alloc(workload->mem, BIN_COUNT * sizeof(*workload->bins));
    if (workload_weight(workload) > 1 && keys <= SLOTS_KEPT)
        workload->slots = mem_alloc(workload->mem, keys * sizeof(*workload->slots));
}

uint32_t workload_weight(const Workload *workload)
{
    return workload->config.weight > 1 ? workload->config.weight : 1;
}

SimSpan workload_pause(const Workload *workload)
{
    return workload->config.pause > 0 ? workload->config.pause : 100 * SIM_MS;
}

SimSpan workload_patience(const Workload *workload)
{
    return workload->config.timeout;
}

bool workload_is_open(const Workload *workload, uint16_t node)
{
    return workload->nodes.items[node].is_open;
}

bool workload_is_readonly(const Workload *workload, uint16_t node)
{
    return workload->nodes.items[node].is_readonly;
}

/* --- how long operations take --- */

void workload_count_well(Workload *workload, bool is_read, SimSpan took)
{
    WorkloadCounts *counts = &workload->counts;
    uint64_t took_us = took / SIM_US;
    counts->well++;
    counts->answered += is_read;
    counts->took_us += took_us;
    if (took_us > counts->slowest_us) counts->slowest_us = took_us;
    workload->bins[bin_of(took)]++;
}

SimSpan workload_percentile(const Workload *workload, uint32_t permille)
{
    uint64_t count = workload->counts.well, seen = 0;
    if (count == 0) return 0;
    uint64_t wanted = count / 1000 * permille + (count % 1000 * permille + 999) / 1000;
    uint32_t bin = 0;
    while (bin < BIN_COUNT - 1 && (seen += workload->bins[bin]) < wanted) bin++;
    return bin_middle(bin);
}

/* --- how a light one begins --- */

static uint16_t slot_of(Workload *workload, uint64_t key)
{
    if (!workload->slots) return keys_slot(&workload->keys, key);
    uint16_t *known = &workload->slots[key - workload->keys.low];
    if (*known == 0) *known = (uint16_t)(keys_slot(&workload->keys, key) + 1);
    return (uint16_t)(*known - 1);
}

static uint16_t node_of(Workload *workload, const LightRequest *light)
{
    const WorkloadConfig *config = &workload->config;
    bool reads = light->is_read && config->reads_replicas;
    uint16_t node = reads ? workload_reader(workload, light->slot) : workload->map[light->slot];
    if (node == NODE_UNKNOWN || !workload->nodes.items[node].is_open) return NODE_UNKNOWN;
    bool is_replica = reads && node != workload->map[light->slot];
    return is_replica && !workload->nodes.items[node].is_readonly ? NODE_UNKNOWN : node;
}

WorkloadTurn workload_next(Workload *workload, uint32_t loop, SimTime now, LightRequest *light)
{
    const WorkloadConfig *config = &workload->config;
    workload->now = now;
    if (config->rate == 0 && workload->batches.items[loop] > 0) return TURN_NONE;
    if (workload_is_over(workload) || workload->under_way >= WORKLOAD_OPS_MAX) return TURN_NONE;
    if (workload->turns++ % config->weight == 0) return TURN_FULL;
    light->is_read = rng_below(&workload->rng, config->sets + config->gets) >= config->sets;
    light->key = keys_draw(workload);
    light->slot = slot_of(workload, light->key);
    light->node = node_of(workload, light);
    workload->counts.begun++;
    workload_count_begin(workload);
    if (config->rate == 0) workload->batches.items[loop]++;
    return TURN_LIGHT;
}

/* No rounding adds up: after a second there were exactly `rate`. */
SimSpan workload_offset(const Workload *workload, uint64_t n)
{
    uint32_t rate = workload->config.rate;
    return n / rate * SIM_SEC + n % rate * SIM_SEC / rate;
}

bool workload_streams(const Workload *workload, uint64_t stream)
{
    return workload->running && workload->starts == stream;
}

/* --- how it ends --- */

void workload_met(Workload *workload, const Met *met)
{
    WorkloadCounts *counts = &workload->counts;
    counts->moved += met->moved;
    counts->asked += met->asked;
    counts->clusterdown += met->clusterdown;
    counts->tryagain += met->tryagain;
    counts->other_errors += met->other_errors;
    counts->errors += met->clusterdown + met->tryagain + met->other_errors;
}

SimTime workload_light_ended(Workload *workload, const LightRequest *light, uint32_t loop,
                             LightEnd end, SimSpan took, SimTime now)
{
    WorkloadCounts *counts = &workload->counts;
    workload->now = now;
    workload_count_end(workload, now - took);
    if (end == LIGHT_WELL) {
        workload_count_well(workload, light->is_read, took);
        counts->acked += !light->is_read;
    } else {
        counts->failed++;
        counts->unknown += end == LIGHT_UNKNOWN;
    }
    if (workload->config.rate > 0) return SIM_TIME_NEVER;
    workload->batches.items[loop]--;
    return end == LIGHT_WELL ? now : now + workload_pause(workload);
}
