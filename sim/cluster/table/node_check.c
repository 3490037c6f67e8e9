/* node_check.c -- what always holds in a node.
 *
 * Many tables of a node say the same as its records, only to be read faster. node_check_slow
 * compares them all. */
#include "sim/cluster/link.h"
#include "sim/cluster/node.h"
#include "sim/cluster/table/peers.h"
#include "sim/cluster/fast/redial.h"

#include "sim/cluster/fast/report_table.h"
#include "sim/cluster/table/sample.h"
#include "sim/cluster/shard.h"

void node_check(const Node *self)
{
    const Peer *me = &self->peers[self->self];
    SIM_ASSERT(me->used);
    SIM_ASSERT(me->flags & FLAG_MYSELF);
    SIM_ASSERT(!(me->flags & (FLAG_PFAIL | FLAG_FAIL)));
    SIM_ASSERT(me->link_state == PLINK_NONE);
    SIM_ASSERT(self->known.count >= 1);
    SIM_ASSERT(self->last_vote_epoch <= self->current_epoch);
    SIM_ASSERT(self->derived.heard[self->self] == HEARD_CLOSED);
    SIM_ASSERT(self->derived.assigned <= SLOT_COUNT);
}

/* A record is in its place in `known`, and the tables beside it agree with it. */
static void check_record(const Node *self, uint32_t order)
{
    PeerRef ref = self->known.items[order];
    if (ref & PEER_HANDSHAKE) {
        const Peer *handshake = &self->handshakes.items[ref & 0x7FFF];
        SIM_ASSERT(handshake->used);
        SIM_ASSERT(handshake->order == order);
        SIM_ASSERT(handshake->flags & FLAG_HANDSHAKE);
        return;
    }
    const Peer *peer = &self->peers[ref];
    SIM_ASSERT(peer->used);
    SIM_ASSERT(peer->order == order);
    SIM_ASSERT((self->derived.traits[ref] & TRAIT_FLAGS) == peer->flags);
    SIM_ASSERT(self->derived.traits[ref] & TRAIT_KNOWN);
    SIM_ASSERT(((self->derived.traits[ref] & TRAIT_PINGED) != 0) == (peer->ping_sent_ms != 0));
    SIM_ASSERT((link_exists(self, ref) && !redial_is_parked(self, ref)) ==
               (peer->link_state != PLINK_NONE));
    SIM_ASSERT(peer_pong_s(self, ref) == peer_pong_ms(self, ref) / 1000);
    SIM_ASSERT(peer->primary == NODE_NONE || self->peers[peer->primary].used);
    SIM_ASSERT((shard_of(self, ref) == SHARD_ID_NONE) == (self->shards_size == 0));
    if (self->derived.heard[ref] >= HEARD_PINGED) return;
    SIM_ASSERT(self->derived.heard_base_s + self->derived.heard[ref] >= peer->pong_ms / 1000);
    SIM_ASSERT(peer->ping_sent_ms == 0 && failure_reports_held(self, ref) == 0);
    SIM_ASSERT(!(peer->flags & (FLAG_PFAIL | FLAG_FAIL)));
}

static void check_counts(const Node *self)
{
    uint32_t used = 0, pfails = 0, followers = 0;
    for (uint32_t i = 0; i < self->capacity; i++) {
        const Peer *peer = &self->peers[i];
        if (peer->used) used++;
        else
            SIM_ASSERT(self->derived.heard[i] == HEARD_CLOSED &&
                       self->derived.traits[i] == (TRAIT_NO_LINK | TRAIT_BARE));
        if (peer->used && peer->flags & FLAG_PFAIL) pfails++;
        if (peer->used && peer->primary != NODE_NONE) followers++;
    }
    uint32_t live = 0;
    for (uint32_t i = 0; i < self->handshakes.count; i++) live += self->handshakes.items[i].used;
    used += live;
    SIM_ASSERT(used == self->known.count);
    SIM_ASSERT(pfails == self->derived.pfails.count);
    SIM_ASSERT(live == self->derived.handshakes_live);
    SIM_ASSERT(followers == self->derived.follower_count);
    for (uint32_t i = 1; i < self->derived.pfails.count; i++) {
        PeerRef left = self->derived.pfails.items[i - 1], right = self->derived.pfails.items[i];
        SIM_ASSERT(self->peers[left].order < self->peers[right].order);
    }
}

static void check_replica_counts(const Node *self)
{
    uint16_t counts[NODES_MAX] = {0};
    for (uint32_t i = 0; i < self->capacity; i++) {
        if (self->peers[i].primary != NODE_NONE) counts[self->peers[i].primary]++;
    }
    for (uint32_t i = 0; i < self->capacity; i++)
        SIM_ASSERT(counts[i] == self->peers[i].replica_count);
}

/* The census, counted anew. */
static void check_census(const Node *self)
{
    Census census = {0};
    for (uint32_t i = 0; i < self->capacity; i++) {
        const Peer *peer = &self->peers[i];
        if (!peer->used || peer->slot_count == 0) continue;
        if (peer->flags & FLAG_FAIL) census.failed_owners++;
        if (peer->flags & FLAG_REPLICA) continue;
        census.size++;
        if (!(peer->flags & (FLAG_FAIL | FLAG_PFAIL))) census.reachable++;
    }
    SIM_ASSERT(census.size == self->derived.census.size);
    SIM_ASSERT(census.reachable == self->derived.census.reachable);
    SIM_ASSERT(census.failed_owners == self->derived.census.failed_owners);
}

/* Node.owner and the sets of the records say the same. */
static void check_owners(const Node *self, const BitPool *slots)
{
    uint64_t assigned = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        NodeId owner = self->owner[slot];
        if (owner == NODE_NONE) continue;
        assigned++;
        SIM_ASSERT(self->peers[owner].used);
        SIM_ASSERT(bitset_has(bitpool_words(slots, self->peers[owner].slots), slot));
    }
    SIM_ASSERT(assigned == self->derived.assigned);
    uint64_t claimed = 0;
    for (uint32_t i = 0; i < self->known.count; i++) {
        PeerRef ref = self->known.items[i];
        if (ref & PEER_HANDSHAKE) continue;
        SIM_ASSERT(self->peers[ref].slot_count == bitpool_members(slots, self->peers[ref].slots));
        claimed += self->peers[ref].slot_count;
    }
    SIM_ASSERT(claimed == assigned);
}

void node_check_slow(const Node *self, const BitPool *slots)
{
    node_check(self);
    for (uint32_t i = 0; i < self->known.count; i++) check_record(self, i);
    check_counts(self);
    check_replica_counts(self);
    sample_check(self);
    check_census(self);
    check_owners(self, slots);
}
