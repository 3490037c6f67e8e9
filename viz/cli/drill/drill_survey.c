/* drill_survey.c -- see drill_survey.h. */
#include "viz/cli/drill/drill_survey.h"

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/base/bitset.h"
#include "sim/trace/address.h"
#include "sim/world/query/service.h"
#include "viz/cli/drill/drill_traits.h"

#include <stdio.h>
#include <string.h>

#define NAMES_MAX 8u /* in one finding */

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
    snprintf(node.machine, sizeof(node.machine), "%s",
             addr_ip(&state->addrs.items[row->addr]).chars);
    node.is_primary = belief && (belief->flags & FLAG_PRIMARY);
    if (node.is_primary) node.slots = sim_slot_count(sim, belief->slots);
    if (node.slots > 0) node.shard = cluster->shards++;
    array_push(NULL, &cluster->nodes, node);
}

static bool is_other_primary(const TraceState *state, const Sim *sim, uint32_t host)
{
    const Belief *belief =
        state_runs_node(&state->hosts.items[host]) ? belief_of(state, host) : NULL;
    return belief && (belief->flags & FLAG_PRIMARY) && sim_slot_count(sim, belief->slots) > 0;
}

void drill_survey(Script *script, DrillCluster *cluster)
{
    Sim *sim = script_sim(script);
    uint64_t members[BITSET_WORDS_HOSTS];
    TraceState state;
    uint32_t places[HOSTS_MAX];
    ReleaseList releases = {0};
    Text text = {0};
    Service *service = mem_alloc(NULL, sizeof(*service));
    state_init(&state, NULL);
    sim_truth(sim, &state);
    script_drilled_hosts(script, members);
    sim_service(sim, members, service);
    *cluster = (DrillCluster){0};
    for (uint32_t i = 0; i < state.hosts.count; i++) {
        places[i] = DRILL_NONE;
        if (!bitset_has(members, i)) {
            cluster->other_primaries += is_other_primary(&state, sim, i);
            continue;
        }
        places[i] = cluster->nodes.count;
        add_node(&state, sim, i, cluster);
        release_list_add(&releases, rules_release(sim_host_rules(sim, (HostId)i)));
    }
    release_list_text(&releases, &text);
    snprintf(cluster->releases, sizeof(cluster->releases), "%s", text_chars(&text));
    text_deinit(&text);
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
    drill_read_traits(sim, &state, members, cluster);
    state_deinit(&state);
    mem_free(NULL, service, sizeof(*service));
}

/* --- its health --- */

static void note_lone_primaries(DrillCluster *cluster)
{
    Text names = {0};
    uint32_t count = 0;
    for (uint32_t i = 0; i < cluster->nodes.count; i++) {
        const DrillNode *node = &cluster->nodes.items[i];
        if (node->slots == 0 || cluster_count_replicas(cluster, node->shard) > 0) continue;
        if (++count <= NAMES_MAX) text_append(&names, "%s%s", count > 1 ? ", " : "", node->name);
    }
    if (count > NAMES_MAX) text_append(&names, " and %u more", count - NAMES_MAX);
    if (count > 0)
        drill_note(&cluster->findings, "alone", "%s %s no running replica.", text_chars(&names),
                   count == 1 ? "has" : "have");
    text_deinit(&names);
}

static void note_causes(DrillCluster *cluster, const Diagnosis *diagnosis)
{
    Text text = {0};
    for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
        const Cause *cause = &diagnosis->causes.items[i];
        text_clear(&text);
        diagnosis_append_plain(&cause->text, &text);
        drill_note(&cluster->findings, cause_id(cause->kind), "%s", text_chars(&text));
    }
    text_deinit(&text);
}

void drill_check(Script *script, DrillCluster *cluster)
{
    uint64_t members[BITSET_WORDS_HOSTS];
    Diagnosis diagnosis = {0};
    Service *service = mem_alloc(NULL, sizeof(*service));
    script_drilled_hosts(script, members);
    sim_service(script_sim(script), members, service);
    diagnose_sim(&diagnosis, script_sim(script), members);
    note_causes(cluster, &diagnosis);
    note_lone_primaries(cluster);
    if (service->slots == 0 || diagnosis.impact == IMPACT_DOWN) cluster->state = DRILL_DOWN;
    else if (service->slots < SLOT_COUNT || diagnosis.impact == IMPACT_DEGRADED)
        cluster->state = DRILL_DEGRADED;
    else cluster->state = cluster->findings.count > 0 ? DRILL_AT_RISK : DRILL_HEALTHY;
    diagnosis_deinit(&diagnosis);
    mem_free(NULL, service, sizeof(*service));
}
