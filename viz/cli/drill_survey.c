/* drill_survey.c -- see drill_survey.h. */
#include "viz/cli/drill_survey.h"

#include "sim/world/service.h"

#include <string.h>

/* What is believed of a node: by itself, or by the first that runs when it does not. */
static const Belief *belief_of(const TraceState *state, uint32_t host)
{
    NodeId node = state->hosts.items[host].node;
    if (node == NODE_NONE) return NULL;
    if (state_runs_node(&state->hosts.items[host])) return state_belief(state, (HostId)host, node);
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (!state_runs_node(&state->hosts.items[i])) continue;
        const Belief *belief = state_belief(state, (HostId)i, node);
        if (belief->known) return belief;
    }
    return NULL;
}

/* The place in the cluster of whoever has this identity. */
static uint32_t place_of(const TraceState *state, const uint32_t *places, NodeId node)
{
    for (uint32_t i = 0; i < state->hosts.count; i++)
        if (state->hosts.items[i].node == node) return places[i];
    return DRILL_NONE;
}

static void add_node(const TraceState *state, const Sim *sim, uint32_t host, DrillCluster *cluster)
{
    const HostState *row = &state->hosts.items[host];
    const Belief *belief = belief_of(state, host);
    DrillNode node = {.shard = DRILL_NONE, .runs = state_runs_node(row)};
    memcpy(node.name, row->name, sizeof(node.name));
    memcpy(node.zone, row->zone, sizeof(node.zone));
    node.is_primary = belief && (belief->flags & FLAG_PRIMARY);
    if (node.is_primary) node.slots = sim_slot_count(sim, belief->slots);
    if (node.slots > 0) node.shard = cluster->shards++;
    array_push(NULL, &cluster->nodes, node);
}

void drill_survey(Sim *sim, DrillCluster *cluster)
{
    TraceState state;
    uint32_t places[HOSTS_MAX];
    Service *service = mem_alloc(NULL, sizeof(*service));
    state_init(&state, NULL);
    sim_truth(sim, &state);
    sim_service(sim, NULL, service);
    *cluster = (DrillCluster){0};
    for (uint32_t i = 0; i < state.hosts.count; i++) {
        const HostState *host = &state.hosts.items[i];
        places[i] = DRILL_NONE;
        if (host->status == PROCESS_NEVER || !state_in_cluster(host)) continue;
        places[i] = cluster->nodes.count;
        add_node(&state, sim, i, cluster);
    }
    for (uint32_t i = 0; i < state.hosts.count;
         i++) { /* replicas join the shard of their primary */
        const Belief *belief = places[i] == DRILL_NONE ? NULL : belief_of(&state, i);
        if (!belief || belief->primary == NODE_NONE) continue;
        uint32_t primary = place_of(&state, places, belief->primary);
        if (primary != DRILL_NONE)
            cluster->nodes.items[places[i]].shard = cluster->nodes.items[primary].shard;
    }
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        HostId owner = service->owner[slot];
        if (owner != HOST_NONE && places[owner] != DRILL_NONE)
            cluster->nodes.items[places[owner]].keys += service->keys[slot];
    }
    state_deinit(&state);
    mem_free(NULL, service, sizeof(*service));
}
