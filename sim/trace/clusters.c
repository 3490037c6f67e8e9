/* clusters.c -- divides the hosts of a run into clusters of nodes that know each other. */
#include "sim/trace/clusters.h"

#include "sim/trace/record.h"

#include <string.h>

static bool meet(const uint64_t *a, const uint64_t *b, uint32_t words)
{
    for (uint32_t i = 0; i < words; i++) {
        if (a[i] & b[i]) return true;
    }
    return false;
}

static bool belongs(const Acquaintance *host, const uint64_t *nodes, uint32_t words)
{
    if (host->node != NODE_NONE && bitset_has(nodes, host->node)) return true;
    return host->knows && meet(host->knows, nodes, words);
}

static void take_in(const Acquaintance *host, uint64_t *nodes, uint32_t words)
{
    if (host->node != NODE_NONE) bitset_add(nodes, host->node);
    for (uint32_t i = 0; host->knows && i < words; i++) nodes[i] |= host->knows[i];
}

/* Assigns the cluster number of host `first` to all hosts that are connected with it, directly or through others. */
static void find_one(const Acquaintance *hosts, uint32_t count, uint32_t words, uint32_t first,
                     uint16_t *cluster_of)
{
    uint64_t nodes[NODE_SET_WORDS] = {0};
    uint16_t number = cluster_of[first];
    take_in(&hosts[first], nodes, words);
    for (bool any = true; any;) {
        any = false;
        for (uint32_t i = first + 1; i < count; i++) {
            if (cluster_of[i] != CLUSTER_NONE || !belongs(&hosts[i], nodes, words)) continue;
            cluster_of[i] = number;
            take_in(&hosts[i], nodes, words);
            any = true;
        }
    }
}

uint16_t clusters_find(const Acquaintance *hosts, uint32_t count, uint32_t nodes,
                       uint16_t *cluster_of)
{
    uint16_t clusters = 0;
    for (uint32_t i = 0; i < count; i++) cluster_of[i] = CLUSTER_NONE;
    for (uint32_t i = 0; i < count; i++) {
        if (cluster_of[i] != CLUSTER_NONE || hosts[i].node == NODE_NONE) continue;
        cluster_of[i] = clusters++;
        find_one(hosts, count, BITSET_WORDS(nodes), i, cluster_of);
    }
    return clusters;
}

typedef uint64_t KnownNodes[NODE_SET_WORDS];

uint16_t clusters_at(const Trace *trace, const TraceState *state, uint16_t *cluster_of)
{
    uint32_t count = state->hosts.count;
    KnownNodes *known = mem_alloc(NULL, (count + 1) * sizeof(*known));
    Acquaintance *hosts = mem_alloc(NULL, (count + 1) * sizeof(*hosts));
    for (uint64_t seq = 1; seq <= state->seq; seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type == TRACE_PROCESS_STARTED) memset(known[record.host], 0, sizeof(*known));
        if (record.type == TRACE_PEER_ADDED)
            bitset_add(known[record.host], record.u.PEER_ADDED.peer);
        if (record.type == TRACE_PEER_REMOVED)
            bitset_remove(known[record.host], record.u.PEER_REMOVED.peer);
    }
    for (uint32_t i = 0; i < count; i++)
        hosts[i] = (Acquaintance){state->hosts.items[i].node, known[i]};
    uint16_t clusters = clusters_find(hosts, count, state->nodes.count, cluster_of);
    mem_free(NULL, known, (count + 1) * sizeof(*known));
    mem_free(NULL, hosts, (count + 1) * sizeof(*hosts));
    return clusters;
}
