/* redial.c -- This file speeds up the repeated attempts to connect to crashed nodes (redial.h). */
#include "sim/cluster/fast/redial.h"

#include "sim/cluster/cron.h"
#include "sim/cluster/link.h"
#include "sim/cluster/table/peers.h"

#include <string.h>

/* Returns where `node` is, or is to be inserted, in the list of crashed peers, which is in peer table order. */
static uint32_t place_of(const Node *self, NodeId node)
{
    uint32_t at, order = self->peers[node].order;
    array_search(at, 0, self->derived.redials.count, self->derived.redials.items[at].order < order);
    return at;
}

/* Returns true if step 2 of clusterCron (§3.6) would do nothing for this peer but open its link. */
static bool may_park(const Node *self, NodeId node)
{
    const Peer *peer = &self->peers[node];
    if (peer->flags & FLAG_NOADDR || peer->addr == ADDR_NONE) return false;
    if (self->in_links[node] != LINK_NONE) return false;
    /* Valkey's repeated MEET needs the time since which the peer has had no link here, so it must be recorded first. */
    return node >= self->unlinked_size || self->unlinked_ms[node] != 0;
}

static void park(Node *self, NodeId node, NodeEnv *env)
{
    const Peer *peer = &self->peers[node];
    uint32_t at = place_of(self, node), behind = self->derived.redials.count - at;
    array_push(env->mem, &self->derived.redials, (Redial){0});
    Redial *redial = &self->derived.redials.items[at];
    memmove(redial + 1, redial, behind * sizeof(*redial));
    *redial = (Redial){
        .since_ms = peer->link_since_ms, .addr = peer->addr, .node = node, .order = peer->order};
    self->derived.traits[node] |= TRAIT_PARKED;
    self->out_links[node] = redial_placeholder(node);
    cron_arm(self, node, env->now_ms);
}

void redial_on_refusal(Node *self, NodeId node, NodeEnv *env)
{
    if (redial_is_parked(self, node)) {
        peer_set_link_traits(self, node, false);
        return;
    }
    link_lose(self, node, env);
    if (may_park(self, node)) park(self, node, env);
}

void redial_open(Node *self, Redial *redial, NodeEnv *env)
{
    redial->since_ms = env->now_ms;
    peer_set_link_traits(self, redial->node, true);
    effect_link_open(env, redial->node, redial->addr);
}

void redial_unpark(Node *self, PeerRef ref)
{
    if (!redial_is_parked(self, ref)) return;
    Peer *peer = &self->peers[ref];
    uint32_t at = place_of(self, ref);
    SIM_ASSERT(self->derived.redials.items[at].node == ref);
    peer->link_since_ms = self->derived.redials.items[at].since_ms;
    if (link_exists(self, ref)) peer->link_state = PLINK_CONNECTING;
    else self->out_links[ref] = LINK_NONE;
    array_remove(&self->derived.redials, at);
    self->derived.traits[ref] &= (uint16_t)~TRAIT_PARKED;
    self->derived.due[peer->order] = (uint8_t)self->derived.last_slice;
    self->derived.next_due = 0;
}

void redial_shift(Node *self, uint32_t order)
{
    for (uint32_t i = 0; i < self->derived.redials.count; i++) {
        Redial *redial = &self->derived.redials.items[i];
        if (redial->order > order) redial->order--;
    }
}
