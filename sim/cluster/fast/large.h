/* large.h -- This header defines when a cluster is so large that a node must simplify two rules to run fast enough.
 *
 * Both simplifications also apply with NodeEnv.long_way (docs/reference/fidelity.md, "Large clusters"):
 * - Gossip is drawn evenly from all nodes, not from the buckets of a hash table (gossip.c).
 * - Counting the reports about one node drops the expired reports about all nodes (report_table.c). This changes no
 * count. */
#ifndef CLUSTER_LARGE_H
#define CLUSTER_LARGE_H

#include "sim/cluster/node.h"

#define LARGE_CLUSTER 512 /* a cluster is large if a node's peer table has more entries than this */

static inline bool node_is_in_large_cluster(const Node *self)
{
    return self->known.count > LARGE_CLUSTER;
}

#endif
