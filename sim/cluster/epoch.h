/* epoch.h -- These functions give a primary a new config epoch without an election: after a collision with another
 * primary, or by a bump (protocol.md §4.8-4.10). Distinct epochs are needed to decide between claims for a slot. */
#ifndef CLUSTER_EPOCH_H
#define CLUSTER_EPOCH_H

#include "sim/cluster/node.h"

void epoch_on_collision(Node *self, NodeId sender, uint64_t sender_epoch, NodeEnv *env);
/* The largest epoch this node knows of (clusterGetMaxEpoch). */
uint64_t epoch_max(const Node *self);
/* Gives this node a new, greatest config epoch. Returns false if it already has the greatest, and that is not 0. */
bool epoch_bump(Node *self, NodeEnv *env);

#endif
