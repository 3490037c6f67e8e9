/* peers.h -- These functions look up, add, remove and change the records in a node's table of known nodes.
 *
 * Every change that a trace shows goes through one of them, and is recorded there (PEER_*, SELF_*). No other code
 * writes the Peer fields that a Belief of TraceState has, so replaying the trace yields the node's true state. A
 * PeerRef argument must be valid in this node's table. */
#ifndef CLUSTER_PEERS_H
#define CLUSTER_PEERS_H

#include "sim/cluster/node.h"

/* Makes room for identities below `count` in every table by NodeId. */
void peers_reserve(Node *self, uint32_t count, Mem *mem);
void peers_deinit(Node *self, Mem *mem);

/* Returns true if this identity is in the table. A handshake has no identity yet. */
static inline bool peer_known(const Node *self, NodeId node)
{
    return node < self->capacity && (self->derived.traits[node] & TRAIT_KNOWN);
}

/* Returns the flags of a node from Derived.traits, which is faster than reading its Peer. */
static inline uint16_t peer_flags(const Node *self, NodeId node)
{
    return self->derived.traits[node] & TRAIT_FLAGS;
}

static inline uint16_t peer_with_link_traits(uint16_t traits, bool has_link)
{
    if (has_link) return traits & (uint16_t) ~(TRAIT_NO_LINK | TRAIT_BARE);
    return traits | (traits & TRAIT_SLOTS ? TRAIT_NO_LINK : TRAIT_NO_LINK | TRAIT_BARE);
}

/* Returns true for a known node, other than myself, that gossip must not mention (§3.5 step 2). */
static inline bool peer_is_unfit(uint16_t traits)
{
    return (traits & (TRAIT_KNOWN | FLAG_MYSELF)) == TRAIT_KNOWN &&
           traits & (FLAG_NOADDR | TRAIT_BARE);
}

/* Adds a record for a known identity, with flags; returns its ref (== node). */
PeerRef peer_add(Node *self, NodeId node, AddrId addr, uint16_t flags, NodeEnv *env);
/* Adds a handshake record with a random temporary ID; `flags` has HANDSHAKE and perhaps MEET. */
PeerRef peer_add_handshake(Node *self, AddrId addr, uint16_t flags, NodeEnv *env);
/* Ends a handshake: its record keeps its link and position, and gets the real identity, which must not be in the table
 * yet (clusterRenameNode). Returns the new ref. */
PeerRef peer_rename_handshake(Node *self, PeerRef ref, NodeId node, uint16_t flags, NodeEnv *env);
/* Removes a record with its links, reports (about it and by it), slots and references (§4.6). */
void peer_remove(Node *self, PeerRef ref, NodeEnv *env);

void peer_set_flags(Node *self, PeerRef ref, uint16_t flags, NodeEnv *env);
void peer_set_epoch(Node *self, PeerRef ref, uint64_t epoch, NodeEnv *env);
/* Also updates slot_count, but not Node.owner. The functions of slots.h update both. */
void peer_set_slots(Node *self, PeerRef ref, SlotsId slots, NodeEnv *env);
void peer_set_primary(Node *self, PeerRef ref, NodeId primary, NodeEnv *env);
void peer_set_addr(Node *self, PeerRef ref, AddrId addr, NodeEnv *env);
/* Updates Derived.addr_row, so that gossip carries the address that this record has now. */
void peer_keep_addr(Node *self, NodeId node, const NodeEnv *env);
void peer_set_link(Node *self, PeerRef ref, LinkId link, PeerLink state, NodeEnv *env);
void peer_set_ping(Node *self, PeerRef ref, NodeMs ping_ms, NodeEnv *env);
void peer_set_pong(Node *self, PeerRef ref, NodeMs pong_ms, NodeEnv *env);
void peer_set_offset(Node *self, PeerRef ref, uint64_t offset, NodeEnv *env);
/* Stores the ID of the outbound link, which node_link returns. */
void peer_keep_link(Node *self, PeerRef ref, LinkId link);
/* Binds an inbound link to a known identity. Does not close the previous link. */
void peer_set_inbound(Node *self, NodeId node, LinkId link);
/* Brings Derived.heard and traits up to date with the Peer of a known node. */
void peer_refresh(Node *self, NodeId node);
/* Updates only the traits that depend on whether the outbound link exists. For a crashed node they change twice in each
 * tick. No message and no election depends on them, so the row is written in place. */
static inline void peer_set_link_traits(Node *self, NodeId node, bool has_link)
{
    uint16_t before = self->derived.traits[node], traits = peer_with_link_traits(before, has_link);
    self->derived.unfit_count =
        (uint16_t)(self->derived.unfit_count + peer_is_unfit(traits) - peer_is_unfit(before));
    self->derived.traits[node] = traits;
}
/* Makes the next tick examine this record, because it has changed. */
void peer_touch(Node *self, PeerRef ref, const NodeEnv *env);
/* Inserts a record into Derived.pfails, which has the order of Node.known. */
void peer_list_pfail(Node *self, PeerRef ref, NodeEnv *env);
/* Writes a whole record to the trace as new, after it was loaded or renamed. */
void peer_note_all(Node *self, NodeId node, NodeEnv *env);
/* Advances Derived.heard_base_s if it is hours behind the clock. */
void peers_rebase_heard(Node *self, NodeMs now_ms);
/* Returns pong_received in whole seconds. It reads the Peer only if Derived does not hold that time. */
static inline uint32_t peer_pong_s(const Node *self, NodeId node)
{
    uint16_t heard = self->derived.heard[node];
    if (heard >= HEARD_PINGED) heard = self->derived.last_heard[node];
    return heard < HEARD_PINGED ? self->derived.heard_base_s + heard
                                : self->peers[node].pong_ms / 1000;
}

/* Returns pong_received, from Peer.pong_ms or from a later second in Derived.heard. */
static inline NodeMs peer_pong_ms(const Node *self, PeerRef ref)
{
    if (ref & PEER_HANDSHAKE) return self->handshakes.items[ref & 0x7FFF].pong_ms;
    NodeMs pong_ms = self->peers[ref].pong_ms;
    if (self->derived.heard[ref] >= HEARD_PINGED) return pong_ms;
    uint32_t second = self->derived.heard_base_s + self->derived.heard[ref];
    return second == pong_ms / 1000 ? pong_ms : second * 1000;
}

/* The config epoch of a primary; for a replica that of its primary, if it is known. */
static inline uint64_t peer_shard_epoch(const Node *self, NodeId node)
{
    NodeId primary = self->peers[node].primary;
    return self->peers[primary == NODE_NONE ? node : primary].epoch;
}

/* These change the role of a record, and keep Peer.primary up to date (§3.8 "Role in step 6"). */
void peer_make_primary(Node *self, PeerRef ref, NodeEnv *env);
void peer_make_replica(Node *self, PeerRef ref, NodeId primary, NodeEnv *env);
/* How many replicas of `primary` are known, failed ones included. */
static inline uint32_t peer_replica_count(const Node *self, NodeId primary)
{
    return self->peers[primary].replica_count;
}

/* These set the node's own epochs and cluster state, and record the change in the trace. */
void self_set_epochs(Node *self, uint64_t current, uint64_t last_vote, NodeEnv *env);
void self_set_state(Node *self, ClusterState state, uint16_t size, NodeEnv *env);
/* Records Node.election in the trace. Call it after each change. */
void self_note_election(Node *self, NodeEnv *env);

#endif
