/* openslots.h -- This module keeps a node's open slots: those marked as MIGRATING or IMPORTING (protocol.md §9.2).
 *
 * In Redis, only the primary has these marks. With the rule setslot-replicated, its replicas have them too (§13.5): a
 * mark then survives a failover of either side, and ends when the slot has a new owner. */
#ifndef CLUSTER_OPENSLOTS_H
#define CLUSTER_OPENSLOTS_H

#include "sim/cluster/node.h"

/* Returns the node to which the slot migrates, or from which it is imported; NODE_NONE if the slot is not open. */
NodeId openslots_peer(const Node *self, uint32_t slot, bool importing);
void openslots_open(Node *self, uint32_t slot, NodeId peer, bool importing, NodeEnv *env);
void openslots_close(Node *self, uint32_t slot, bool importing);

/* Ends migrations of `slots`; a new `owner` in the source's shard becomes the source instead (Valkey, §13.5). */
void openslots_on_claim(Node *self, const uint64_t *slots, NodeId owner, NodeEnv *env);
/* Updates the migrations of slots that `sender` does not claim (Valkey, §13.5). If it has replaced the target of a
 * migration by a failover, it becomes the target. If it is the source of an import, this node takes the slot. */
void openslots_on_unclaimed(Node *self, const uint64_t *claimed, NodeId sender, uint64_t epoch,
                            NodeEnv *env);
/* After a failover, points the slots MIGRATING to or IMPORTING from `before` at its successor (Valkey, §13.5). */
void openslots_on_failover(Node *self, NodeId before, NodeId after, NodeEnv *env);

#endif
