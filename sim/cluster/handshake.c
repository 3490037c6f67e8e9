/* handshake.c -- MEET, handshake, addresses and the blacklist of FORGET (protocol.md §4.1-4.6). */
#include "sim/cluster/handshake.h"

#include "sim/cluster/link.h"
#include "sim/cluster/log/logevent.h"
#include "sim/cluster/table/peers.h"
#include "sim/config/rule.h"

#include <string.h>

static bool in_progress(const Node *self, AddrId addr)
{
    for (uint32_t i = 0; i < self->handshakes.count; i++) {
        const Peer *peer = &self->handshakes.items[i];
        if (peer->used && peer->addr == addr) return true;
    }
    return false;
}

bool handshake_start(Node *self, AddrId addr, uint16_t flags, NodeEnv *env)
{
    SIM_ASSERT(addr != ADDR_NONE);
    if (in_progress(self, addr)) return false;
    peer_add_handshake(self, addr, flags | FLAG_HANDSHAKE, env);
    return true;
}

PeerRef handshake_on_pong(Node *self, PeerRef ref, const Msg *msg, NodeEnv *env)
{
    SIM_ASSERT(ref & PEER_HANDSHAKE);
    if (peer_known(self, msg->sender)) {
        /* It became known otherwise, by gossip: the temporary record was for nothing. */
        LOG_EVENT(env, LOG_HANDSHAKE_NEEDLESS, .node = msg->sender);
        if (handshake_update_address(self, msg->sender, msg, env)) {
            self->before_sleep |= SLEEP_SAVE | SLEEP_STATE;
        }
        peer_remove(self, ref, env);
        return PEER_NONE;
    }
    uint16_t flags = node_peer(self, ref)->flags & (uint16_t)~FLAG_HANDSHAKE;
    flags |= msg->flags & (FLAG_PRIMARY | FLAG_REPLICA);
    self->before_sleep |= SLEEP_SAVE;
    return peer_rename_handshake(self, ref, msg->sender, flags, env);
}

bool handshake_update_address(Node *self, NodeId sender, const Msg *msg, NodeEnv *env)
{
    const Peer *peer = &self->peers[sender];
    if (peer->addr == msg->addr) return false;
    link_close(self, sender, env);
    peer_set_addr(self, sender, msg->addr, env);
    LOG_EVENT(env, LOG_ADDRESS_UPDATED, .node = sender, .addr = msg->addr);
    peer_set_flags(self, sender, peer->flags & (uint16_t)~FLAG_NOADDR, env);
    const Peer *me = node_me(self);
    if (me->flags & FLAG_REPLICA && me->primary == sender) {
        effect_push(env, (Effect){.kind = EFFECT_REPLICATE, .node = sender, .addr = msg->addr});
    }
    return true;
}

/* --- the blacklist: whole seconds, as in Redis --- */

static uint32_t now_s(const NodeEnv *env)
{
    return env->now_ms / 1000;
}

bool handshake_blacklisted(Node *self, NodeId node, const NodeEnv *env)
{
    for (uint32_t i = 0; i < self->blacklist.count; i++) {
        const Blacklisted *entry = &self->blacklist.items[i];
        if (entry->node == node && entry->until_s >= now_s(env)) return true;
    }
    return false;
}

static void blacklist_until(Node *self, NodeId node, uint32_t until_s, NodeEnv *env)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < self->blacklist.count; i++) {
        Blacklisted entry = self->blacklist.items[i];
        if (entry.node != node && entry.until_s >= now_s(env))
            self->blacklist.items[kept++] = entry;
    }
    self->blacklist.count = kept;
    array_push(env->mem, &self->blacklist, (Blacklisted){.node = node, .until_s = until_s});
}

void handshake_blacklist(Node *self, NodeId node, NodeEnv *env)
{
    blacklist_until(self, node, now_s(env) + self->cfg.blacklist_ttl_s, env);
}

/* --- forgotten by all --- */

void handshake_tell_forgotten(const Node *self, MsgId heartbeat, NodeEnv *env)
{
    if (self->blacklist.count == 0 || !rule_on(env->rules, RULE_FORGET_TOLD)) return;
    ARRAY_OF(Blacklisted) told = {0};
    for (uint32_t i = 0; i < self->blacklist.count; i++) {
        Blacklisted entry = self->blacklist.items[i];
        if (entry.until_s < now_s(env)) continue;
        entry.until_s -= now_s(env); /* clocks differ */
        array_push(env->mem, &told, entry);
    }
    uint32_t size = told.count * (uint32_t)sizeof(Blacklisted);
    if (size > 0) msg_set_forgotten(env->msgs, heartbeat, (Slice){(const char *)told.items, size});
    msg_at(env->msgs, heartbeat)->bytes += told.count * MSG_FORGOTTEN_BYTES;
    array_deinit(env->mem, &told);
}

/* Nobody forgets itself or its primary. */
void handshake_hear_forgotten(Node *self, const Msg *heartbeat, NodeEnv *env)
{
    if (!rule_on(env->rules, RULE_FORGET_TOLD)) return;
    for (uint32_t at = 0; at < heartbeat->payload_size; at += sizeof(Blacklisted)) {
        Blacklisted entry;
        memcpy(&entry, heartbeat->payload + at, sizeof(entry));
        if (entry.node == self->self || entry.node == node_me(self)->primary) continue;
        if (!peer_known(self, entry.node)) continue;
        blacklist_until(self, entry.node, now_s(env) + entry.until_s, env);
        peer_remove(self, entry.node, env);
        self->before_sleep |= SLEEP_STATE | SLEEP_SAVE;
    }
}
