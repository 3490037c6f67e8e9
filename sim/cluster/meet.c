/* meet.c -- see meet.h. */
#include "sim/cluster/meet.h"

#include "sim/cluster/fast/cron_due.h"
#include "sim/cluster/gossip.h"
#include "sim/cluster/link.h"
#include "sim/cluster/log/logevent.h"
#include "sim/cluster/table/peers.h"
#include "sim/config/rule.h"

PeerRef meet_handshake_of(const Node *self, LinkId link)
{
    for (uint32_t i = 0; i < self->handshakes.count; i++) {
        if (self->handshakes.items[i].used && self->handshake_names.items[i].inbound == link)
            return (PeerRef)(PEER_HANDSHAKE + i);
    }
    return PEER_NONE;
}

/* Handles a MEET from a node that has been known for longer than a handshake takes. The sender evidently has no link
 * from this node, so the outbound link is closed and will be opened again. */
static void reconnect(Node *self, NodeId sender, NodeEnv *env)
{
    NodeMs age_ms = (NodeMs)clock_since(env->now_ms, self->peers[sender].created_ms);
    if (!rule_on(env->rules, RULE_MEET_REPEATED) || age_ms <= cron_handshake_timeout_ms(self))
        return;
    if (link_exists(self, sender)) LOG_EVENT(env, LOG_MEET_FROM_KNOWN, .node = sender);
    link_close(self, sender, env);
}

void meet_receive(Node *self, NodeId sender, LinkId link, const Msg *msg, NodeEnv *env)
{
    if (sender != NODE_NONE) {
        reconnect(self, sender, env);
        return;
    }
    if (meet_handshake_of(self, link) == PEER_NONE) {
        PeerRef ref = peer_add_handshake(self, msg->addr, FLAG_HANDSHAKE, env);
        if (rule_on(env->rules, RULE_MEET_TRUSTED))
            self->handshake_names.items[ref & 0x7FFF].inbound = link;
        self->before_sleep |= SLEEP_SAVE;
    }
    gossip_process(self, msg, NODE_NONE, env);
}

void meet_confirm(Node *self, NodeId sender, NodeEnv *env)
{
    peer_set_flags(self, sender, self->peers[sender].flags & (uint16_t)~FLAG_MEET, env);
    LOG_EVENT(env, LOG_HANDSHAKE_DONE, .node = sender);
}

void meet_reserve(Node *self, NodeEnv *env)
{
    if (self->unlinked_size == self->capacity || !rule_on(env->rules, RULE_MEET_REPEATED)) return;
    self->unlinked_ms =
        mem_resize(env->mem, self->unlinked_ms, self->unlinked_size * sizeof(NodeMs),
                   self->capacity * sizeof(NodeMs));
    for (; self->unlinked_size < self->capacity; self->unlinked_size++) {
        NodeId node = (NodeId)self->unlinked_size;
        self->unlinked_ms[node] = 0;
        if (peer_known(self, node)) peer_touch(self, node, env);
    }
}

/* Only Valkey nodes get a repeated MEET, because others would start a second handshake. Valkey nodes are recognized by
 * their support for short headers (Peer.reads_light). */
void meet_again(Node *self, NodeId node, NodeEnv *env)
{
    if (node >= self->unlinked_size || self->in_links[node] != LINK_NONE) return;
    const Peer *peer = &self->peers[node];
    NodeMs *since_ms = &self->unlinked_ms[node];
    if (*since_ms == 0) *since_ms = env->now_ms;
    if (clock_since(env->now_ms, *since_ms) <= cron_handshake_timeout_ms(self)) return;
    if (peer->flags & (FLAG_MEET | FLAG_PFAIL | FLAG_FAIL) || !link_exists(self, node)) return;
    if (!peer->reads_light || !rule_on(env->rules, RULE_MEET_REPEATED)) return;
    *since_ms = env->now_ms;
    peer_set_flags(self, node, peer->flags | FLAG_MEET, env);
    LOG_EVENT(env, LOG_MEET_AGAIN, .node = node);
    link_send_ping(self, node, LINK_NONE, MSG_MEET, env);
}
