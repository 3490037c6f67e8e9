/* node_prefetch.h -- the early steps of prefetching (sim/world/prefetch.h). */
#ifndef CLUSTER_NODE_PREFETCH_H
#define CLUSTER_NODE_PREFETCH_H

#include "sim/cluster/node.h"

/* message.c: the two steps before msg_glimpse. */
void msg_prefetch_address(const MsgPool *pool, MsgId id);
void msg_prefetch_header(const MsgPool *pool, MsgId id);

/* The two steps between node_prefetch and node_prefetch_message. */
void node_prefetch_myself(const Node *self);
void node_prefetch_sender(const Node *self, const Msg *msg);

#endif
