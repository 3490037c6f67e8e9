/* redial.h -- records of crashed nodes, to which each tick opens a link that is refused.
 *
 * Such a record is *parked* in Derived.redials, a compact list that has all that step 2 of a tick needs (cron.c), so
 * that an attempt does not touch the record itself. Meanwhile only Derived.traits says whether the link exists, and
 * the link is a placeholder (sim/world/fast/refusals.h). Whatever else concerns the link ends the parking first. The outcome
 * is the same; test_long_way compares. */
#ifndef CLUSTER_REDIAL_H
#define CLUSTER_REDIAL_H

#include "sim/cluster/node.h"

static inline bool redial_is_parked(const Node *self, PeerRef ref)
{
    return !(ref & PEER_HANDSHAKE) && self->derived.traits[ref] & TRAIT_PARKED;
}

static inline LinkId redial_placeholder(NodeId node)
{
    return LINK_PLACEHOLDER | (LinkId)node << 1;
}

/* The world has foreseen the refusal of this record's link. The link is gone, and the record is parked if it can be. */
void redial_on_refusal(Node *self, NodeId node, NodeEnv *env);
/* Opens the link of an entry of the list, as link_open does. */
void redial_open(Node *self, Redial *redial, NodeEnv *env);
/* The record is up to date again, and leaves the list. Does nothing if it is not parked. */
void redial_unpark(Node *self, PeerRef ref);
/* The record with this place in Node.known has been removed. */
void redial_shift(Node *self, uint32_t order);

#endif
