/* link.h -- These functions build and send the messages of the cluster bus, and open and close the links that carry
 * them (protocol.md §3.1-3.3, §3.10). All other modules of the protocol send through them. */
#ifndef CLUSTER_LINK_H
#define CLUSTER_LINK_H

#include "sim/cluster/node.h"

/* Returns a new message with all header fields filled in (clusterBuildMessageHdr), without gossip. */
MsgId link_build(Node *self, MsgKind kind, uint16_t gossip_capacity, NodeEnv *env);
/* Sends and counts a message on the outbound link to the peer `ref`, or drops it if there is no link. Takes over the
 * caller's reference to the message. */
void link_send(Node *self, PeerRef ref, MsgId msg, NodeEnv *env);
/* Sends a message to every peer with an outbound link, except for myself and handshakes (clusterBroadcastMessage). */
void link_broadcast(Node *self, MsgId msg, NodeEnv *env);
/* Sends a PING, PONG or MEET with a gossip section (clusterSendPing): on the outbound link of `ref`, or as a reply on
 * `link` if `ref` is PEER_NONE. A PING on an outbound link sets ping_sent. */
void link_send_ping(Node *self, PeerRef ref, LinkId link, MsgKind kind, NodeEnv *env);
/* Propagates a Pub/Sub message (§1.8): MSG_PUBLISH to all nodes, MSG_PUBLISHSHARD to the nodes of this node's shard
 * (clusterPropagatePublish). */
void link_publish(Node *self, MsgKind kind, Slice channel, Slice message, NodeEnv *env);
typedef enum PongTarget { PONG_TO_ALL, PONG_TO_LOCAL_REPLICAS } PongTarget;
/* Sends a PONG to all linked peers, or only to the replicas of this shard (Redis: clusterBroadcastPong). */
void link_broadcast_pong(Node *self, PongTarget target, NodeEnv *env);
/* Asks the simulator to open an outbound link to a peer that has none. */
void link_open(Node *self, PeerRef ref, NodeEnv *env);
/* Returns the peer that has this outbound link, or PEER_NONE. `hint` is the node to try first, or NODE_NONE. */
PeerRef link_find_outbound(const Node *self, LinkId link, NodeId hint);
/* Returns the node that has opened this inbound link, or NODE_NONE if unknown. `hint` is the node to try first. */
NodeId link_find_inbound(const Node *self, LinkId link, NodeId hint);
/* Notes that the outbound link to a peer is gone: it was refused, closed by the other end, or abandoned. */
void link_lose(Node *self, PeerRef ref, NodeEnv *env);
/* For speed, a connect to a crashed peer gets a dummy LinkId instead of a simulated connection. This function replaces
 * that dummy by the connection `link`, unless the node has closed the link meanwhile. */
void link_replace(Node *self, PeerRef ref, LinkId link);
/* Returns true if there is an outbound link to the peer, even one that is still connecting. */
static inline bool link_exists(const Node *self, PeerRef ref)
{
    if (ref & PEER_HANDSHAKE) return self->handshakes.items[ref & 0x7FFF].link_state != PLINK_NONE;
    return !(self->derived.traits[ref] & TRAIT_NO_LINK);
}
/* Closes the outbound link to a peer; the time of an unanswered PING is kept (Redis: freeClusterLink). */
void link_close(Node *self, PeerRef ref, NodeEnv *env);

#endif
