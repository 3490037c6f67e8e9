/* clusters.h -- which hosts belong to one cluster: their nodes know each other, directly or through others. */
#ifndef TRACE_CLUSTERS_H
#define TRACE_CLUSTERS_H

#include "sim/base/bitset.h"
#include "sim/trace/state/state.h"

#define CLUSTER_NONE   0xFFFF
#define NODE_SET_WORDS BITSET_WORDS(NODES_MAX)

/* Who knows whom: a host's present node, and a set of those that it knows (NULL: nobody). */
typedef struct Acquaintance {
    NodeId node;
    const uint64_t *knows;
} Acquaintance;
/* Numbers the clusters in order of their first host; returns how many. `nodes`: so many identities. */
uint16_t clusters_find(const Acquaintance *hosts, uint32_t count, uint32_t nodes,
                       uint16_t *cluster_of);
/* The same for a state of this trace. A process that has ended still knows the nodes that it knew last. */
uint16_t clusters_at(const Trace *trace, const TraceState *state, uint16_t *cluster_of);

#endif
