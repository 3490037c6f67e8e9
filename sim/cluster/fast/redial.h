/* redial.h -- This module speeds up the attempts to connect to crashed nodes, which every tick repeats in vain.
 *
 * The record of such a node is *parked* in Derived.redials, a compact list with all that step 2 of a tick needs
 * (cron.c), so that an attempt does not touch the record itself. Meanwhile only Derived.traits says whether the link
 * exists, and the link is a placeholder (sim/world/fast/refusals.h). Any other operation on the link first unparks the
 * record. The outcome is the same as without parking; test_long_way compares the two. */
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

/* Handles a connect to `node` that is certain to be refused: drops the link and, if possible, puts the peer on the list
 * of crashed peers (Derived.redials), from which further attempts are cheap. */
void redial_on_refusal(Node *self, NodeId node, NodeEnv *env);
/* Attempts another connect to a crashed peer, using only `redial` and not its larger entry in the peer table. */
void redial_open(Node *self, Redial *redial, NodeEnv *env);
/* Takes the peer off the fast-path list of crashed peers, if it is there, and updates its link state in its Peer. */
void redial_unpark(Node *self, PeerRef ref);
/* Corrects the peer table indexes in the list of crashed peers, after the table's entry `order` was removed. */
void redial_shift(Node *self, uint32_t order);

#endif
