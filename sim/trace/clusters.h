/* clusters.h -- This module divides the hosts of a run into clusters, because one run can have several. Hosts are in
 * the same cluster if their nodes know each other, directly or through others. */
#ifndef TRACE_CLUSTERS_H
#define TRACE_CLUSTERS_H

#include "sim/base/bitset.h"
#include "sim/trace/state/state.h"

#define CLUSTER_NONE   0xFFFF
#define NODE_SET_WORDS BITSET_WORDS(NODES_MAX)

/* A host's current node, and the bit set of the nodes in its node table (NULL if it knows none). */
typedef struct Acquaintance {
    NodeId node;
    const uint64_t *knows;
} Acquaintance;
/* Sets cluster_of[] for each host, numbering the clusters in the order of their first hosts. Returns the number of
 * clusters. `nodes` is the number of NodeIds in use. */
uint16_t clusters_find(const Acquaintance *hosts, uint32_t count, uint32_t nodes,
                       uint16_t *cluster_of);
/* Sets cluster_of[] for each host, and returns the number of clusters. A dead server stays with the nodes it knew. */
uint16_t clusters_at(const Trace *trace, const TraceState *state, uint16_t *cluster_of);

#endif
