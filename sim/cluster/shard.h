/* shard.h -- the ID that a primary shares with its replicas (Redis 7.2 and later, protocol.md §13.1).
 *
 * Each new node draws one. A node that follows a primary takes that of the primary, and keeps it when it
 * is promoted. Heartbeats tell it, nodes.conf keeps it, CLUSTER SHARDS lists the nodes by it.
 *
 * A ShardId says who drew it, and as which of its own: the text follows from that. Simplified: until a
 * node without this rule says which primary it follows, all others believe the same of it; real nodes
 * make up an ID each. */
#ifndef CLUSTER_SHARD_H
#define CLUSTER_SHARD_H

#include "sim/cluster/node.h"

/* SHARD_ID_NONE for a node that is not known, and in versions without shard IDs. */
ShardId shard_of(const Node *self, NodeId node);
/* False in versions without shard IDs, unless the two are one node. */
bool shard_is_same(const Node *self, NodeId a, NodeId b);
/* The 40 digits of CLUSTER MYSHARDID. */
void shard_text(ShardId shard, const Directory *directory, char text[NODE_ID_SIZE]);
/* The shard of these digits; SHARD_ID_NONE if no node of this run can have drawn it. */
ShardId shard_of_text(const Directory *directory, const char *text);
/* Which is first in the order of their texts: below 0, 0 or above. */
int shard_compare(ShardId a, ShardId b, const Directory *directory);

/* Of this node, which draws one if the rule was switched on while it ran. */
ShardId shard_own(Node *self, NodeEnv *env);

/* A record is new: it has a shard of its own until somebody tells another one. */
void shard_enter(Node *self, NodeId node, NodeEnv *env);
void shard_leave(Node *self, NodeId node);
void shard_set(Node *self, NodeId node, ShardId shard, NodeEnv *env);
/* This node leaves its shard, and nobody else is in the new one. */
void shard_found(Node *self, NodeEnv *env);
/* A heartbeat of a known node tells its shard. Redis: updateShardId(). */
void shard_hear(Node *self, NodeId sender, ShardId shard, NodeEnv *env);

void shard_deinit(Node *self, Mem *mem);

#endif
