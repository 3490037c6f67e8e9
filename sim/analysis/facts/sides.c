/* sides.c -- see sides.h. Hosts that are on the same sides of all cuts form a class. The search compares these classes,
 * of which there are few, instead of all pairs of hosts. */
#include "sim/analysis/facts/sides.h"

#include <string.h>

#include "sim/analysis/facts/slot_request.h"
#include "sim/base/hash/hash.h"

static bool passes(RuleList rules, uint32_t a, uint32_t b)
{
    return !rules_cut_path(rules.items, rules.count, (HostId)a, (HostId)b);
}

/* Returns a hash of the host's side in each network cut. Hosts with the same hash reach the same other hosts. */
static uint64_t signature_of(RuleList rules, uint32_t host)
{
    uint64_t hash = HASH_START;
    for (uint32_t i = 0; i < rules.count; i++) {
        const NetRuleState *rule = &rules.items[i];
        if (!rule_stops(rule)) continue;
        uint64_t sides =
            (uint64_t)bitset_has(rule->from, host) | (uint64_t)bitset_has(rule->to, host) << 1;
        /* A host that is on both sides of one cut is like no other, so it gets a hash of its own. */
        if (sides == 3) return hash_u64(hash, UINT64_C(1) << 32 | host);
        hash = hash_u64(hash, sides);
    }
    return hash;
}

typedef struct Classes {
    uint32_t count;
    uint32_t first[HOSTS_MAX]; /* one host for each set of hosts that all cuts treat alike */
    uint64_t signatures[HOSTS_MAX];
    uint32_t parent[HOSTS_MAX];
    uint16_t class_of[HOSTS_MAX];
} Classes;

static void classify(Classes *classes, RuleList rules, const uint64_t *clients, uint32_t hosts)
{
    classes->count = 0;
    for (uint32_t host = 0; host < hosts; host++) {
        if (bitset_has(clients, host)) continue;
        uint64_t signature = signature_of(rules, host);
        uint32_t i = 0;
        while (i < classes->count && classes->signatures[i] != signature) i++;
        if (i == classes->count) {
            classes->first[i] = host;
            classes->signatures[i] = signature;
            classes->parent[i] = i;
            classes->count++;
        }
        classes->class_of[host] = (uint16_t)i;
    }
}

static uint32_t root_of(Classes *classes, uint32_t i)
{
    while (classes->parent[i] != i) i = classes->parent[i] = classes->parent[classes->parent[i]];
    return i;
}

static bool has_cut(RuleList rules)
{
    for (uint32_t i = 0; i < rules.count; i++) {
        if (rule_stops(&rules.items[i])) return true;
    }
    return false;
}

static bool meets(RuleList rules, uint32_t a, uint32_t b)
{
    return passes(rules, a, b) && passes(rules, b, a) &&
           !rules_close_bus(rules.items, rules.count, (HostId)a, (HostId)b);
}

static bool serves(RuleList rules, uint32_t node, uint32_t client)
{
    return passes(rules, node, client) && passes(rules, client, node) &&
           !rules_close_port(rules.items, rules.count, (HostId)client, (HostId)node, PORT_CLIENTS);
}

static void place_clients(const Classes *classes, RuleList rules, const uint64_t *clients,
                          uint32_t hosts, uint16_t *side_of, uint32_t *count)
{
    for (uint32_t host = bitset_next(clients, hosts, 0); host < hosts;
         host = bitset_next(clients, hosts, host + 1)) {
        uint32_t i = 0;
        while (i < classes->count && !serves(rules, classes->first[i], host)) i++;
        side_of[host] = i < classes->count ? side_of[classes->first[i]] : (uint16_t)(*count)++;
    }
}

uint32_t sides_find(RuleList rules, const uint64_t *clients, uint32_t hosts, uint16_t *side_of)
{
    SIM_ASSERT(hosts <= HOSTS_MAX);
    if (!has_cut(rules)) {
        for (uint32_t i = 0; i < hosts; i++) side_of[i] = 0;
        return hosts > 0;
    }
    Classes *classes = mem_alloc(NULL, sizeof(*classes));
    classify(classes, rules, clients, hosts);
    for (uint32_t a = 0; a < classes->count; a++) {
        for (uint32_t b = 0; b < a; b++) {
            uint32_t one = root_of(classes, a), other = root_of(classes, b);
            if (one == other) continue;
            if (meets(rules, classes->first[a], classes->first[b])) classes->parent[one] = other;
        }
    }
    uint32_t count = 0;
    uint16_t *number = mem_alloc(NULL, HOSTS_MAX * sizeof(*number));
    memset(number, 0xFF, HOSTS_MAX * sizeof(*number));
    for (uint32_t host = 0; host < hosts; host++) {
        if (bitset_has(clients, host)) continue;
        uint32_t root = root_of(classes, classes->class_of[host]);
        if (number[root] == 0xFFFF) number[root] = (uint16_t)count++;
        side_of[host] = number[root];
    }
    place_clients(classes, rules, clients, hosts, side_of, &count);
    mem_free(NULL, number, HOSTS_MAX * sizeof(*number));
    mem_free(NULL, classes, sizeof(*classes));
    return count;
}

VoterCount sides_count_voters(const TraceState *state, const uint16_t *side_of, HostId observer)
{
    VoterCount count = {0};
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        if (!sides_is_voter(state_belief(state, observer, (NodeId)node))) continue;
        HostId host = state->nodes.items[node].host;
        const HostState *process = &state->hosts.items[host];
        count.all++;
        if (sides_is_responsive(process) && process->node == node &&
            side_of[host] == side_of[observer])
            count.present++;
    }
    count.has_quorum = count.present >= sides_quorum(count.all);
    return count;
}

/* This works on whole bit sets instead of single hosts, since there may be thousands of hosts. */
uint32_t sides_count_reached(const TraceState *state, HostId host, const uint64_t *voters)
{
    uint64_t reached[BITSET_WORDS_HOSTS], closed[2][BITSET_WORDS_HOSTS] = {{0}};
    memcpy(reached, voters, sizeof(reached));
    for (uint32_t i = 0; i < state->rules.count; i++) {
        const NetRuleState *rule = &state->rules.items[i];
        bool is_from = bitset_has(rule->from, host), is_to = bitset_has(rule->to, host);
        for (uint32_t k = 0; k < BITSET_WORDS_HOSTS && rule->port == PORT_BUS; k++) {
            if (is_from) closed[0][k] |= rule->to[k];
            if (is_to) closed[1][k] |= rule->from[k];
        }
        for (uint32_t k = 0; k < BITSET_WORDS_HOSTS && rule_cuts(rule); k++) {
            if (is_from) reached[k] &= ~rule->to[k];
            if (is_to) reached[k] &= ~rule->from[k];
        }
    }
    /* A closed bus port separates two nodes only if neither can open a connection to the other. */
    for (uint32_t k = 0; k < BITSET_WORDS_HOSTS; k++) reached[k] &= ~(closed[0][k] & closed[1][k]);
    bitset_add(reached, host);
    return bitset_count(reached, BITSET_WORDS_HOSTS);
}

bool sides_reaches_quorum(const TraceState *state, HostId host, const uint64_t *voters,
                          uint32_t needed)
{
    return sides_count_reached(state, host, voters) >= needed;
}

void sides_find_majority(const TraceState *state, uint64_t *majority)
{
    uint64_t voters[BITSET_WORDS_HOSTS] = {0};
    memset(majority, 0, sizeof(voters));
    for (uint32_t i = 0; i < state->hosts.count; i++)
        if (sides_is_responsive(&state->hosts.items[i]) &&
            service_claim(state, (HostId)i) != SLOTS_EMPTY)
            bitset_add(voters, i);
    uint32_t largest = 0; /* for a node that has just started or joined, and knows too few owners */
    for (uint32_t i = 0; i < state->hosts.count; i++)
        if (state->hosts.items[i].size > largest) largest = state->hosts.items[i].size;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *host = &state->hosts.items[i];
        bool is_new = !bitset_has(voters, i) && host->repl == REPL_NONE;
        bool is_starting = (host->size <= 1 || is_new) && host->state != STATE_OK;
        uint32_t needed = sides_quorum(is_starting ? largest : host->size) + !bitset_has(voters, i);
        if (sides_is_responsive(host) && sides_reaches_quorum(state, (HostId)i, voters, needed))
            bitset_add(majority, i);
    }
}

HostId sides_find_center(const TraceState *state, const uint64_t *majority)
{
    uint32_t count = bitset_count(majority, BITSET_WORDS_HOSTS);
    for (uint32_t i = 0; i < state->hosts.count; i++)
        if (bitset_has(majority, i) && sides_count_reached(state, (HostId)i, majority) == count)
            return (HostId)i;
    return HOST_NONE;
}
