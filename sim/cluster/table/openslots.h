/* openslots.h -- slots that a node migrates to another one or imports from it (protocol.md §9.2).
 *
 * In Redis only the primary knows them. With the rule setslot-replicated its replicas know them, too
 * (§13.5): a mark survives a failover of either side, and ends when the slot has a new owner. */
#ifndef CLUSTER_OPENSLOTS_H
#define CLUSTER_OPENSLOTS_H

#include "sim/cluster/node.h"

/* The other side; NODE_NONE: the slot is not open. */
NodeId openslots_peer(const Node *self, uint32_t slot, bool importing);
void openslots_open(Node *self, uint32_t slot, NodeId peer, bool importing, NodeEnv *env);
void openslots_close(Node *self, uint32_t slot, bool importing);

/* Replicated marks: these slots belong to `owner` now. */
void openslots_on_claim(Node *self, const uint64_t *slots, NodeId owner, NodeEnv *env);
/* Replicated marks of the slots that are not in a claim: the sender may be the successor of a target, or a source that
 * has released the slot. Then this node takes it. */
void openslots_on_unclaimed(Node *self, const uint64_t *claimed, NodeId sender, uint64_t epoch,
                            NodeEnv *env);
/* Replicated marks that name `before` pass to its successor. */
void openslots_on_failover(Node *self, NodeId before, NodeId after, NodeEnv *env);

#endif
