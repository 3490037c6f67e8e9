/* meet.h -- This module handles a received MEET. It also repeats MEET as Valkey does, to repair a membership that only
 * one side knows (protocol.md §4.2, §13.8). */
#ifndef CLUSTER_MEET_H
#define CLUSTER_MEET_H

#include "sim/cluster/node.h"

/* Handles a MEET that has arrived on the inbound `link`. `sender` is NODE_NONE if the sender is not in the table. */
void meet_receive(Node *self, NodeId sender, LinkId link, const Msg *msg, NodeEnv *env);
/* Clears FLAG_MEET of a node that has answered with a heartbeat, so that it gets no further MEET. */
void meet_confirm(Node *self, NodeId sender, NodeEnv *env);
/* Returns the handshake that a MEET on this inbound link has started; PEER_NONE if there is none. */
PeerRef meet_handshake_of(const Node *self, LinkId link);

/* Grows the array of times since which peers have had no link to this node, if this version repeats MEET to them. */
void meet_reserve(Node *self, NodeEnv *env);
/* Sends MEET to a node that has had no link to this node for a handshake timeout, and so does not seem to know it. */
void meet_again(Node *self, NodeId node, NodeEnv *env);

/* Returns true if the peer may need a repeated MEET (meet_again): it is not PFAIL or FAIL, but has no inbound link. */
static inline bool meet_is_watched(const Node *self, PeerRef ref)
{
    return ref < self->unlinked_size && self->in_links[ref] == LINK_NONE &&
           !(self->derived.traits[ref] & (FLAG_PFAIL | FLAG_FAIL));
}

#endif
