/* clusterstate.h -- This module decides whether a node considers the cluster ok or failed: cluster_state (protocol.md
 * §5.6, §5.7). While the state is fail, commands with keys get the error CLUSTERDOWN. */
#ifndef CLUSTER_CLUSTERSTATE_H
#define CLUSTER_CLUSTERSTATE_H

#include "sim/cluster/node.h"

void clusterstate_update(Node *self, NodeEnv *env); /* clusterUpdateState */
/* Returns the majority of the primaries that own slots. A failed primary counts until its slots are taken over
 * (§5.9). */
uint16_t clusterstate_quorum(const Node *self);
uint16_t clusterstate_quorum_of(uint32_t size);

/* How long a primary waits before it serves: after its start, and after it was in a minority (§5.7). */
#define WRITABLE_DELAY_MS 2000
uint32_t clusterstate_rejoin_delay_ms(const NodeConfig *config);

#endif
