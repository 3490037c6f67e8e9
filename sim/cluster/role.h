/* role.h -- This module applies the role that a heartbeat announces, and the slots that go with it (protocol.md §3.8
 * step 6, §13.2, §13.8). This is how a node learns of a failover among other nodes. */
#ifndef CLUSTER_ROLE_H
#define CLUSTER_ROLE_H

#include "sim/cluster/node.h"

/* Updates the role, the primary and the slots of a known sender. Returns false if the heartbeat is stale: the caller
 * must ignore the rest of it. */
bool role_on_heartbeat(Node *self, NodeId sender, const Msg *msg, NodeEnv *env);

#endif
