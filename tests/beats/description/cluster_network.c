/* cluster_network.c -- checks the sentences about partitions, clusters, links and zones; see cluster.h. */
#include "tests/beats/description/cluster.h"

#include <string.h>

static bool is_server(const TraceState *state, uint32_t host)
{
    return state->hosts.items[host].status != PROCESS_NEVER;
}

uint32_t read_group(const Sentence *sentence, const char *text, uint64_t *hosts)
{
    Sentence group = {.state = sentence->state};
    memset(hosts, 0, BITSET_WORDS_HOSTS * sizeof(*hosts));
    if (sentence_match(&group, "# (node|client)(s|)", text)) {
        for (uint32_t i = 0; i < sentence->state->hosts.count; i++) {
            if (is_server(sentence->state, i) == (group.choices[0] == 0)) bitset_add(hosts, i);
        }
        return (uint32_t)group.numbers[0];
    }
    if (!sentence_match(&group, "@", text)) return 0;
    for (uint32_t i = 0; i < group.hosts[0].count; i++) bitset_add(hosts, group.hosts[0].items[i]);
    return group.hosts[0].count;
}

/* Sets `side` to the servers that a chain of working links joins with `first`, and returns their number. */
static uint32_t find_side(const TraceState *state, HostId first, uint64_t *side)
{
    HostId queue[HOSTS_MAX] = {first};
    uint32_t count = 1;
    memset(side, 0, BITSET_WORDS_HOSTS * sizeof(*side));
    bitset_add(side, first);
    for (uint32_t next = 0; next < count; next++) {
        for (uint32_t i = 0; i < state->hosts.count; i++) {
            if (!is_server(state, i) || bitset_has(side, i) ||
                !state_reachable_both_ways(state, queue[next], (HostId)i))
                continue;
            bitset_add(side, i);
            queue[count++] = (HostId)i;
        }
    }
    return count;
}

static bool reaches_any(const TraceState *state, uint32_t host, const uint64_t *others)
{
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (is_server(state, i) && bitset_has(others, i) &&
            state_reachable_both_ways(state, (HostId)host, (HostId)i))
            return true;
    }
    return false;
}

static bool is_drawn(const Sentence *sentence, uint32_t host)
{
    return diagram_find(sentence->still, OBJECT_NODE, (HostId)host, NULL) != NULL;
}

static bool is_known(const TraceState *state, const uint64_t *knowers, uint32_t host)
{
    NodeId node = state->hosts.items[host].node;
    for (uint32_t i = 0; node != NODE_NONE && i < state->hosts.count; i++) {
        if (bitset_has(knowers, i) && state_belief(state, (HostId)i, node)->known) return true;
    }
    return false;
}

/* A lesson may run other clusters beside the one that it shows. */
static uint32_t count_drawn(const Sentence *sentence, const uint64_t *side)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < sentence->state->hosts.count; i++)
        count += bitset_has(side, i) && is_drawn(sentence, i);
    return count;
}

/* The named hosts are joined with each other, and cut off from the other nodes of their cluster in the picture. */
bool is_side(const Sentence *sentence)
{
    const TraceState *state = sentence->state;
    uint64_t hosts[BITSET_WORDS_HOSTS], side[BITSET_WORDS_HOSTS] = {0},
                                        seen[BITSET_WORDS_HOSTS] = {0};
    uint32_t count = read_group(sentence, sentence->texts[0], hosts);
    bool is_count = count != bitset_count(hosts, BITSET_WORDS_HOSTS), has_node = false;
    for (uint32_t i = 0; i < state->hosts.count && !has_node; i++) {
        if (!is_server(state, i) || !bitset_has(hosts, i) || bitset_has(seen, i)) continue;
        uint32_t size = find_side(state, (HostId)i, side);
        if (is_count && (size == count || count_drawn(sentence, side) == count)) return true;
        for (uint32_t k = 0; k < BITSET_WORDS_HOSTS; k++) seen[k] |= side[k];
        has_node = !is_count;
    }
    if (is_count || count == 0 || state->rules.count == 0) return false;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        bool is_named = bitset_has(hosts, i);
        if (is_server(state, i) ? is_named && !bitset_has(side, i)
                                : is_named && has_node && !reaches_any(state, i, side))
            return false;
        if (!is_named && bitset_has(side, i) && is_known(state, hosts, i) && is_drawn(sentence, i))
            return false;
    }
    return true;
}

/* No running node of the cluster knows a running node of the picture that is not named. */
bool is_cluster(const Sentence *sentence)
{
    const TraceState *state = sentence->state;
    uint64_t hosts[BITSET_WORDS_HOSTS];
    uint32_t count = read_group(sentence, sentence->texts[0], hosts);
    if (count != bitset_count(hosts, BITSET_WORDS_HOSTS))
        return count > 0 && count < bitset_count(hosts, BITSET_WORDS_HOSTS);
    for (uint32_t i = 0; i < state->hosts.count * state->hosts.count; i++) {
        HostId own = (HostId)(i / state->hosts.count), other = (HostId)(i % state->hosts.count);
        if (bitset_has(hosts, own) && !bitset_has(hosts, other) &&
            state_runs_node(&state->hosts.items[other]) &&
            state_belief(state, own, state->hosts.items[other].node)->slots != SLOTS_EMPTY &&
            is_drawn(sentence, other))
            return false;
    }
    return count > 0;
}

bool has_more_sides(const Sentence *sentence)
{
    uint64_t seen[BITSET_WORDS_HOSTS] = {0}, side[BITSET_WORDS_HOSTS];
    uint32_t count = 0;
    for (uint32_t i = 0; i < sentence->state->hosts.count; i++) {
        if (!is_server(sentence->state, i) || bitset_has(seen, i)) continue;
        find_side(sentence->state, (HostId)i, side);
        for (uint32_t k = 0; k < BITSET_WORDS_HOSTS; k++) seen[k] |= side[k];
        count++;
    }
    return count > sentence->numbers[0] && count <= sentence->numbers[0] + 2;
}

/* Some node of the side has this many primaries in its table, and the side has at least as many as it is said to
 * reach. */
bool reaches_primaries(const Sentence *sentence)
{
    const TraceState *state = sentence->state;
    uint64_t side[BITSET_WORDS_HOSTS];
    uint32_t reached = (uint32_t)sentence->numbers[0], all = (uint32_t)sentence->numbers[1];
    uint32_t claiming = 0, running = 0;
    bool has_size = false;
    memset(side, 0xFF, sizeof(side));
    if (sentence->hosts[0].count > 0) find_side(state, sentence->hosts[0].items[0], side);
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *process = &state->hosts.items[i];
        if (!bitset_has(side, i)) continue;
        claiming += state_own_entry(state, (HostId)i)->slots != SLOTS_EMPTY;
        running += state_runs_node(process);
        uint32_t size = 0;
        for (uint32_t node = 0; !has_size && state_runs_node(process) && node < state->nodes.count;
             node++)
            size += state_belief(state, (HostId)i, (NodeId)node)->slots != SLOTS_EMPTY;
        has_size = has_size || size == all;
    }
    return (has_size || running == 0) && reached <= claiming &&
           (2 * reached > all) == (sentence->choices[0] == 0);
}

static bool shares_hosts(const uint64_t *a, const uint64_t *b)
{
    for (uint32_t i = 0; i < BITSET_WORDS_HOSTS; i++) {
        if (a[i] & b[i]) return true;
    }
    return false;
}

static bool rule_has_fault(const Sentence *sentence, const NetRuleState *rule, const char *fault)
{
    Sentence part = {.state = sentence->state};
    if (!fault[0]) return rule->cut || rule->loss_ppm == 1000000 || rule->port == PORT_BUS;
    if (sentence_match(&part, "(bus|client) port closed*", fault))
        return rule->port == (part.choices[0] ? PORT_CLIENTS : PORT_BUS);
    if (sentence_match(&part, "*loss #%*", fault) &&
        (uint32_t)(part.numbers[0] * 10000 + 0.5) != rule->loss_ppm)
        return false;
    if (sentence_match(&part, "*latency +# ms*", fault) &&
        (uint64_t)part.numbers[0] != rule->latency / SIM_MS)
        return false;
    return !rule->cut && rule->port == PORT_ANY;
}

/* A rule with this fault applies to packets from one group to the other. A cut in one direction leaves the other
 * open. */
bool has_faulty_link(const Sentence *sentence)
{
    const TraceState *state = sentence->state;
    uint64_t ends[2][BITSET_WORDS_HOSTS];
    bool is_faulty[2] = {false, false}, has_both_ways = sentence->argument;
    if (read_group(sentence, sentence->texts[0], ends[0]) == 0 ||
        read_group(sentence, sentence->texts[1], ends[1]) == 0)
        return false;
    for (const NetRuleState *rule = state->rules.items;
         rule < state->rules.items + state->rules.count; rule++) {
        for (uint32_t way = 0; way < 2 && rule_has_fault(sentence, rule, sentence->texts[2]);
             way++) {
            if (!shares_hosts(rule->from, ends[way]) || !shares_hosts(rule->to, ends[!way]))
                continue;
            is_faulty[way] = true;
            is_faulty[!way] = is_faulty[!way] || !rule->oneway;
        }
    }
    return is_faulty[0] && (is_faulty[1] || !has_both_ways);
}

bool is_in_named_zone(const Sentence *sentence)
{
    for (uint32_t i = 0; i < sentence->hosts[0].count; i++) {
        if (strcmp(sentence->state->hosts.items[sentence->hosts[0].items[i]].zone,
                   sentence->texts[0]) != 0)
            return false;
    }
    return true;
}
