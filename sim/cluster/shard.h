/* shard.h -- This module keeps the shard ID, which a primary shares with its replicas (Redis 7.2 and later, protocol.md
 * §13.1).
 *
 * Each new node draws a random ID. A replica takes that of its primary, and keeps it when it is promoted. Heartbeats
 * carry the ID, nodes.conf stores it, and CLUSTER SHARDS groups the nodes by it.
 *
 * A ShardId encodes the node that drew it and the number of that node's draw; the text is computed from both.
 * Simplified: for a node of a version without shard IDs, all other nodes assume the same ID until it names its primary.
 * Real nodes each make up their own. */
#ifndef CLUSTER_SHARD_H
#define CLUSTER_SHARD_H

#include "sim/cluster/node.h"

/* Returns the shard of a node; SHARD_ID_NONE if the node is unknown, or the version has no shard IDs. */
ShardId shard_of(const Node *self, NodeId node);
/* Returns true if both nodes are in the same shard. In versions without shard IDs, that requires a == b. */
bool shard_is_same(const Node *self, NodeId a, NodeId b);
/* Writes the shard ID as the 40 digits that CLUSTER MYSHARDID returns. */
void shard_text(ShardId shard, const Directory *directory, char text[NODE_ID_SIZE]);
/* Returns the shard with this 40-digit ID; SHARD_ID_NONE if no node of this run can have generated that ID. */
ShardId shard_of_text(const Directory *directory, const char *text);
/* Compares the texts of two shard IDs, with a result like that of strcmp. */
int shard_compare(ShardId a, ShardId b, const Directory *directory);

/* Returns this node's shard ID. Generates it first if the rule for shard IDs was switched on while the node ran. */
ShardId shard_own(Node *self, NodeEnv *env);

/* Puts a newly added peer into a shard of its own, where it stays until this node learns the peer's real shard ID. */
void shard_enter(Node *self, NodeId node, NodeEnv *env);
void shard_leave(Node *self, NodeId node);
void shard_set(Node *self, NodeId node, ShardId shard, NodeEnv *env);
/* Moves this node into a new shard with a fresh ID, of which it is the only member. */
void shard_found(Node *self, NodeEnv *env);
/* Applies the shard ID from the heartbeat of a known node. Redis: updateShardId(). */
void shard_hear(Node *self, NodeId sender, ShardId shard, NodeEnv *env);

void shard_deinit(Node *self, Mem *mem);

#endif
