/* clusterstate.h -- This module decides whether a node considers the cluster ok or failed: cluster_state (protocol.md
 * §5.6, §5.7). While the state is fail, commands with keys get the error CLUSTERDOWN. */
#ifndef CLUSTER_CLUSTERSTATE_H
#define CLUSTER_CLUSTERSTATE_H

#include "sim/cluster/node.h"

/* Recomputes whether cluster_state is ok or fail (Redis: clusterUpdateState). */
void clusterstate_update(Node *self, NodeEnv *env);
/* Returns how many primaries are a majority of those with slots. A failed one counts until its failover (§5.9). */
uint16_t clusterstate_quorum(const Node *self);
uint16_t clusterstate_quorum_of(uint32_t size);

/* How long a primary waits before it serves keys: after its start (the macro), and after it was in a minority of the
 * primaries (the function). See §5.7. */
#define WRITABLE_DELAY_MS 2000
uint32_t clusterstate_rejoin_delay_ms(const NodeConfig *config);

#endif
