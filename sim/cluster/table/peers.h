/* peers.h -- These functions look up, add, remove and change the entries (Peer) of a node's table of known nodes.
 *
 * Every change that a trace shows goes through one of them, and is recorded there (PEER_*, SELF_*). No other code
 * writes the Peer fields that a Belief of TraceState has, so replaying the trace yields the node's true state. A
 * PeerRef argument must be valid in this node's table. */
#ifndef CLUSTER_PEERS_H
#define CLUSTER_PEERS_H

#include "sim/cluster/node.h"

/* Grows every array that is indexed by NodeId, so that it can hold the NodeIds below `count`. */
void peers_reserve(Node *self, uint32_t count, Mem *mem);
void peers_deinit(Node *self, Mem *mem);

/* Returns true if this identity is in the table. A handshake has no identity yet. */
static inline bool peer_known(const Node *self, NodeId node)
{
    return node < self->capacity && (self->derived.traits[node] & TRAIT_KNOWN);
}

/* Returns a peer's FLAG_* bits from a compact cache (Derived.traits), which is faster than reading its Peer. */
static inline uint16_t peer_flags(const Node *self, NodeId node)
{
    return self->derived.traits[node] & TRAIT_FLAGS;
}

static inline uint16_t peer_with_link_traits(uint16_t traits, bool has_link)
{
    if (has_link) return traits & (uint16_t)~(TRAIT_NO_LINK | TRAIT_BARE);
    return traits | (traits & TRAIT_SLOTS ? TRAIT_NO_LINK : TRAIT_NO_LINK | TRAIT_BARE);
}

/* Returns true for a known node, other than myself, that gossip must not mention (§3.5 step 2). */
static inline bool peer_is_unfit(uint16_t traits)
{
    return (traits & (TRAIT_KNOWN | FLAG_MYSELF)) == TRAIT_KNOWN &&
           traits & (FLAG_NOADDR | TRAIT_BARE);
}

/* Adds a node whose ID is known to the table, with these flags. Returns its PeerRef, which equals `node`. */
PeerRef peer_add(Node *self, NodeId node, AddrId addr, uint16_t flags, NodeEnv *env);
/* Adds a peer in handshake, with a random temporary ID; `flags` has HANDSHAKE and perhaps MEET. */
PeerRef peer_add_handshake(Node *self, AddrId addr, uint16_t flags, NodeEnv *env);
/* Ends a handshake: the peer keeps its link and its place in the table, and gets the real identity, which must not be
 * in the table yet (clusterRenameNode). Returns the new PeerRef. */
PeerRef peer_rename_handshake(Node *self, PeerRef ref, NodeId node, uint16_t flags, NodeEnv *env);
/* Removes a peer with its links, its slots, the failure reports about it and by it, and references to it (§4.6). */
void peer_remove(Node *self, PeerRef ref, NodeEnv *env);

void peer_set_flags(Node *self, PeerRef ref, uint16_t flags, NodeEnv *env);
void peer_set_epoch(Node *self, PeerRef ref, uint64_t epoch, NodeEnv *env);
/* Sets Peer.slots and slot_count, but not the table Node.owner. The functions of slots.h update both. */
void peer_set_slots(Node *self, PeerRef ref, SlotsId slots, NodeEnv *env);
void peer_set_primary(Node *self, PeerRef ref, NodeId primary, NodeEnv *env);
void peer_set_addr(Node *self, PeerRef ref, AddrId addr, NodeEnv *env);
/* Copies the peer's current address into the array of addresses that this node's gossip refers to (AddrRow). */
void peer_keep_addr(Node *self, NodeId node, const NodeEnv *env);
void peer_set_link(Node *self, PeerRef ref, LinkId link, PeerLink state, NodeEnv *env);
void peer_set_ping(Node *self, PeerRef ref, NodeMs ping_ms, NodeEnv *env);
void peer_set_pong(Node *self, PeerRef ref, NodeMs pong_ms, NodeEnv *env);
void peer_set_offset(Node *self, PeerRef ref, uint64_t offset, NodeEnv *env);
/* Stores the ID of the outbound link to a peer, without changing the link's state or writing to the trace. */
void peer_keep_link(Node *self, PeerRef ref, LinkId link);
/* Notes that this inbound link comes from the known peer `node`. Does not close the previous link from it. */
void peer_set_inbound(Node *self, NodeId node, LinkId link);
/* Updates the cached pong time and flags of a known node (Derived.heard and Derived.traits) from its Peer. */
void peer_refresh(Node *self, NodeId node);
/* Updates the peer's cached bits (Derived.traits) that say whether it has an outbound link. The cache is shared with
 * sent messages, but need not be copied first, because no message or election depends on these bits. */
static inline void peer_set_link_traits(Node *self, NodeId node, bool has_link)
{
    uint16_t before = self->derived.traits[node], traits = peer_with_link_traits(before, has_link);
    self->derived.unfit_count =
        (uint16_t)(self->derived.unfit_count + peer_is_unfit(traits) - peer_is_unfit(before));
    self->derived.traits[node] = traits;
}
/* Makes the next cron tick examine this peer, because it has changed. */
void peer_touch(Node *self, PeerRef ref, const NodeEnv *env);
/* Inserts a peer into the list of PFAIL peers (Derived.pfails), which has the order of Node.known. */
void peer_list_pfail(Node *self, PeerRef ref, NodeEnv *env);
/* Writes the whole state of a peer to the trace, after it was loaded from nodes.conf or has finished its handshake. */
void peer_note_all(Node *self, NodeId node, NodeEnv *env);
/* Keeps the cached pong times within 16 bits: moves their base time up if it has fallen hours behind the clock. */
void peers_rebase_heard(Node *self, NodeMs now_ms);
/* Returns the peer's pong_received in whole seconds; from the cache in Derived if possible, else from its Peer. */
static inline uint32_t peer_pong_s(const Node *self, NodeId node)
{
    uint16_t heard = self->derived.heard[node];
    if (heard >= HEARD_PINGED) heard = self->derived.last_heard[node];
    return heard < HEARD_PINGED ? self->derived.heard_base_s + heard
                                : self->peers[node].pong_ms / 1000;
}

/* Returns the peer's pong_received: the time of its last direct PONG, or a later second learned from gossip. */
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

/* These change the role of a peer, and keep Peer.primary up to date (§3.8 "Role in step 6"). */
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
/* Records the state of this node's election (Node.election) in the trace. Call it after each change of that state. */
void self_note_election(Node *self, NodeEnv *env);
/* Stores why this node has decided as it did, and records a change in the trace. `at_ms` is the time of Reason.at on
 * the node's clock, or 0. */
void self_set_reason(Node *self, Decision decision, Reason reason, NodeMs at_ms, NodeEnv *env);

#endif
