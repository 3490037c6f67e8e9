/* islands.c -- the sides of a partition (sim/analysis/facts/sides.h), with their names and observers. */
#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "sim/base/hash/hash.h"
#include "viz/model/internal.h"

#include <stdio.h>
#include <string.h>

static uint64_t hash_of_rules(const TraceState *state)
{
    uint64_t hash = hash_u64(HASH_START, state->hosts.count);
    for (uint32_t i = 0; i < state->rules.count; i++) {
        const NetRuleState *rule = &state->rules.items[i];
        if (!rule_stops(rule)) continue;
        hash = hash_u64(hash, (uint64_t)rule->oneway | (uint64_t)rule->port << 1);
        hash = hash_bytes(hash, rule->from, sizeof(rule->from));
        hash = hash_bytes(hash, rule->to, sizeof(rule->to));
    }
    return hash;
}

void model_derive_islands(Model *model)
{
    const TraceState *state = &model->state;
    uint32_t hosts = state->hosts.count;
    uint64_t hash = hash_of_rules(state);
    if (hash != model->cache->rules_hash || model->hosts.count != hosts || model->cache->fresh) {
        uint16_t *island_of = mem_alloc(NULL, hosts * sizeof(*island_of));
        RuleList rules = {.items = state->rules.items, .count = state->rules.count};
        uint64_t clients[BITSET_WORDS_HOSTS] = {0};
        for (uint32_t i = 0; i < hosts; i++) {
            if (state->hosts.items[i].status == PROCESS_NEVER) bitset_add(clients, i);
        }
        uint32_t count = sides_find(rules, clients, hosts, island_of);
        array_clear(&model->islands);
        for (uint32_t i = 0; i < count; i++) {
            array_push(NULL, &model->islands, (Island){.number = (uint16_t)i});
        }
        array_reserve(NULL, &model->hosts, hosts);
        model->hosts.count = hosts;
        for (uint32_t i = 0; i < hosts; i++) model->hosts.items[i].island = island_of[i];
        mem_free(NULL, island_of, hosts * sizeof(*island_of));
        model->cache->rules_hash = hash;
    }
    for (uint32_t i = 0; i < model->islands.count; i++) {
        model->islands.items[i] = (Island){.number = (uint16_t)i, .observer = HOST_NONE};
    }
}

/* --- names --- */

void model_zone_name(const char *zone, char out[ZONE_NAME_SIZE])
{
    snprintf(out, ZONE_NAME_SIZE, "%s%s", zone[0] != '\0' && zone[1] == '\0' ? "zone " : "", zone);
}

/* Do all nodes of that host's zone stand on its island? */
static bool is_whole(const TraceState *state, const uint16_t *island_of, uint32_t host)
{
    const char *zone = state->hosts.items[host].zone;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        bool is_node = state->hosts.items[i].status != PROCESS_NEVER;
        bool is_same = strcmp(state->hosts.items[i].zone, zone) == 0;
        if (is_node && is_same && island_of[i] != island_of[host]) return false;
    }
    return zone[0] != '\0';
}

/* Is it the first node of its zone there? */
static bool is_first(const TraceState *state, const uint16_t *island_of, uint32_t host)
{
    const char *zone = state->hosts.items[host].zone;
    for (uint32_t i = 0; i < host; i++) {
        bool is_there =
            island_of[i] == island_of[host] && state->hosts.items[i].status != PROCESS_NEVER;
        if (is_there && strcmp(state->hosts.items[i].zone, zone) == 0) return false;
    }
    return true;
}

void model_island_name(const Model *model, uint16_t island, char out[ISLAND_NAME_SIZE])
{
    const TraceState *state = &model->state;
    uint16_t island_of[HOSTS_MAX] = {0};
    for (uint32_t i = 0; i < model->hosts.count; i++) island_of[i] = model->hosts.items[i].island;
    char zone[ZONE_NAME_SIZE];
    size_t used = 0;
    const HostState *first = NULL, *parted = NULL; /* nodes; parted: not all of its zone is there */
    for (uint32_t i = 0; i < state->hosts.count && !parted && used < ISLAND_NAME_SIZE; i++) {
        const HostState *host = &state->hosts.items[i];
        if (island_of[i] != island || host->status == PROCESS_NEVER) continue;
        if (!first) first = host;
        if (!is_first(state, island_of, i)) continue;
        if (!is_whole(state, island_of, i)) parted = host;
        model_zone_name(host->zone, zone);
        used +=
            (size_t)snprintf(out + used, ISLAND_NAME_SIZE - used, "%s%s", used ? " + " : "", zone);
    }
    if (used > 0 && !parted && used < ISLAND_NAME_SIZE) return;
    if (first) snprintf(out, ISLAND_NAME_SIZE, "%s's side", first->name);
    else snprintf(out, ISLAND_NAME_SIZE, "Side %u", island + 1u);
}

/* --- majorities --- */

/* The observer of an island is of the cluster that is shown, and of its largest faction in there. */
static bool observes_better(const Model *model, HostId host, HostId than)
{
    if (than == HOST_NONE) return true;
    const HostModel *a = &model->hosts.items[host], *b = &model->hosts.items[than];
    return a->is_apart != b->is_apart ? b->is_apart : a->faction < b->faction;
}

void model_derive_majorities(Model *model)
{
    uint16_t side_of[HOSTS_MAX];
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        const HostModel *host = &model->hosts.items[i];
        side_of[i] = host->island;
        if (!state_runs_node(&model->state.hosts.items[i])) continue;
        Island *island = &model->islands.items[host->island];
        island->hosts++;
        if (observes_better(model, (HostId)i, island->observer)) island->observer = (HostId)i;
    }
    for (uint32_t i = 0; i < model->islands.count; i++) {
        Island *island = &model->islands.items[i];
        if (island->observer == HOST_NONE) continue;
        VoterCount count = sides_count_voters(&model->state, side_of, island->observer);
        island->size = count.all;
        island->voters = count.present;
        island->has_majority = count.has_quorum;
    }
}
