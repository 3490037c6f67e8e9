/* large.h -- what a node does differently in a very large cluster, so that the cluster can be simulated at all.
 *
 * Both differences are also part of the long way (docs/reference/fidelity.md, "Large clusters"):
 * - Gossip is drawn evenly from all nodes, not from the buckets of a hash table (gossip.c).
 * - Counting the reports about one node drops the expired reports about all nodes (report_table.c).
 *   No count changes. */
#ifndef CLUSTER_LARGE_H
#define CLUSTER_LARGE_H

#include "sim/cluster/node.h"

#define LARGE_CLUSTER 512 /* records; more than these */

static inline bool node_is_in_large_cluster(const Node *self)
{
    return self->known.count > LARGE_CLUSTER;
}

#endif
