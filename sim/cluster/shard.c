/* shard.c -- see shard.h. */
#include "sim/cluster/shard.h"

#include "sim/cluster/table/peers.h"
#include "sim/cluster/nodesconf/saved.h"
#include "sim/config/rule.h"

#include <string.h>

#define DRAWS_READ   16 /* shard_of_text looks for the first ones that a node has drawn */
#define DIGITS_FIRST 2  /* they decide nearly all comparisons */

/* --- the ID --- */

static ShardId drawn_by(NodeId node, uint32_t draw)
{
    SIM_ASSERT(draw > 0 && draw <= UINT16_MAX);
    return (ShardId)node << 16 | draw;
}

static uint32_t draw_of(ShardId shard)
{
    return shard & 0xFFFF;
}

/* Exchanges the first `count` hex digits of an ID for others; the same again brings them back. */
static void exchange(const char *id, uint32_t draw, uint32_t count, char *text)
{
    static const char digits[] = "0123456789abcdef";
    Rng rng = rng_derive(draw, "shard", 0);
    uint64_t bits = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (i % 16 == 0) bits = rng_next(&rng);
        const char *digit = memchr(digits, id[i], 16);
        text[i] = digit ? digits[(size_t)(digit - digits) ^ (bits & 15)] : id[i];
        bits >>= 4;
    }
}

void shard_text(ShardId shard, const Directory *directory, char text[NODE_ID_SIZE])
{
    SIM_ASSERT(shard != SHARD_ID_NONE);
    exchange(directory->nodes.items[shard >> 16].id, draw_of(shard), NODE_ID_SIZE, text);
}

ShardId shard_of_text(const Directory *directory, const char *text)
{
    for (uint32_t draw = 1; draw <= DRAWS_READ; draw++) {
        char id[NODE_ID_SIZE];
        exchange(text, draw, NODE_ID_SIZE, id);
        for (uint32_t i = 0; i < directory->nodes.count; i++) {
            if (memcmp(directory->nodes.items[i].id, id, NODE_ID_SIZE) == 0)
                return drawn_by((NodeId)i, draw);
        }
    }
    return SHARD_ID_NONE;
}

int shard_compare(ShardId a, ShardId b, const Directory *directory)
{
    char first[NODE_ID_SIZE], second[NODE_ID_SIZE];
    SIM_ASSERT(a != SHARD_ID_NONE && b != SHARD_ID_NONE);
    exchange(directory->nodes.items[a >> 16].id, draw_of(a), DIGITS_FIRST, first);
    exchange(directory->nodes.items[b >> 16].id, draw_of(b), DIGITS_FIRST, second);
    int order = memcmp(first, second, DIGITS_FIRST);
    if (order != 0) return order;
    shard_text(a, directory, first);
    shard_text(b, directory, second);
    return memcmp(first, second, NODE_ID_SIZE);
}

/* --- who is in which --- */

ShardId shard_of(const Node *self, NodeId node)
{
    return node < self->shards_size ? self->shards[node].shard : SHARD_ID_NONE;
}

bool shard_is_same(const Node *self, NodeId a, NodeId b)
{
    ShardId shard = shard_of(self, a);
    return a == b || (shard != SHARD_ID_NONE && shard == shard_of(self, b));
}

static void reserve(Node *self, NodeId node, Mem *mem)
{
    if (node < self->shards_size) return;
    uint32_t size = self->capacity;
    SIM_ASSERT(node < size);
    self->shards = mem_resize(mem, self->shards, self->shards_size * sizeof(ShardPlace),
                              size * sizeof(ShardPlace));
    for (uint32_t i = self->shards_size; i < size; i++) self->shards[i] = (ShardPlace){0};
    self->shards_size = size;
}

void shard_set(Node *self, NodeId node, ShardId shard, NodeEnv *env)
{
    if (shard_of(self, node) == shard) return;
    SIM_ASSERT(peer_known(self, node));
    saved_keep(self, node, env);
    reserve(self, node, env->mem);
    self->shards[node] = (ShardPlace){shard, self->shards_joined++};
}

void shard_enter(Node *self, NodeId node, NodeEnv *env)
{
    if (rule_on(env->rules, RULE_SHARD_ID_SENT)) shard_set(self, node, drawn_by(node, 1), env);
}

/* Records of an older version: their nodes have told no shard yet. */
static void enter_all(Node *self, NodeEnv *env)
{
    for (uint32_t i = 0; i < self->known.count; i++) {
        PeerRef ref = self->known.items[i];
        if (!(ref & PEER_HANDSHAKE) && shard_of(self, ref) == SHARD_ID_NONE)
            shard_enter(self, ref, env);
    }
    for (uint32_t i = 0; i < self->known.count; i++) {
        PeerRef ref = self->known.items[i];
        if (ref & PEER_HANDSHAKE || self->peers[ref].primary == NODE_NONE) continue;
        shard_set(self, ref, shard_of(self, self->peers[ref].primary), env);
    }
}

ShardId shard_own(Node *self, NodeEnv *env)
{
    if (!rule_on(env->rules, RULE_SHARD_ID_SENT)) return SHARD_ID_NONE;
    if (shard_of(self, self->self) == SHARD_ID_NONE) enter_all(self, env);
    return shard_of(self, self->self);
}

void shard_leave(Node *self, NodeId node)
{
    if (node < self->shards_size) self->shards[node] = (ShardPlace){0};
}

/* No node that it knows is in a shard that it has drawn later. */
void shard_found(Node *self, NodeEnv *env)
{
    uint32_t draw = 0;
    for (uint32_t i = 0; i < self->shards_size; i++) {
        ShardId shard = self->shards[i].shard;
        if (shard >> 16 == self->self && draw_of(shard) > draw) draw = draw_of(shard);
    }
    if (rule_on(env->rules, RULE_SHARD_ID_SENT))
        shard_set(self, self->self, drawn_by(self->self, draw + 1), env);
}

/* The primary at the top of a chain of replicas. In a cycle it is any of its members. */
static NodeId top_of(const Node *self, NodeId node)
{
    for (uint32_t i = 0; i < self->known.count && self->peers[node].primary != NODE_NONE; i++)
        node = self->peers[node].primary;
    return node;
}

/* In Valkey a record changes its shard only when its own node says so, and a replica only to that of its primary. */
static void hear_own_word(Node *self, NodeId sender, ShardId shard, NodeEnv *env)
{
    ShardId top = shard_of(self, top_of(self, sender));
    if (shard == SHARD_ID_NONE) shard = top;
    if (self->peers[sender].flags & FLAG_REPLICA && shard != top) return;
    bool is_followed = node_me(self)->primary == sender;
    if (shard_of(self, sender) != shard) self->before_sleep |= SLEEP_SAVE;
    shard_set(self, sender, shard, env);
    if (!is_followed || shard_of(self, self->self) == shard) return;
    shard_set(self, self->self, shard, env);
    self->before_sleep |= SLEEP_SAVE | SLEEP_FSYNC;
}

/* The word of the primary counts for its replicas, too. A replica that tells another shard than its
 * primary has not heard the news yet. A node of an older version tells none: a replica is then where its
 * primary is. */
void shard_hear(Node *self, NodeId sender, ShardId shard, NodeEnv *env)
{
    if (shard_own(self, env) == SHARD_ID_NONE) return;
    if (rule_on(env->rules, RULE_SHARD_BY_HEARTBEAT)) {
        hear_own_word(self, sender, shard, env);
        return;
    }
    if (shard_of(self, sender) == shard) return;
    NodeId primary = self->peers[sender].primary;
    self->before_sleep |= SLEEP_SAVE;
    if (primary != NODE_NONE) {
        shard_set(self, sender, shard_of(self, primary), env);
        return;
    }
    if (shard == SHARD_ID_NONE) return;
    shard_set(self, sender, shard, env);
    for (uint32_t i = 0; i < self->known.count; i++) {
        PeerRef ref = self->known.items[i];
        if (!(ref & PEER_HANDSHAKE) && self->peers[ref].primary == sender)
            shard_set(self, ref, shard, env);
    }
}

void shard_deinit(Node *self, Mem *mem)
{
    mem_free(mem, self->shards, self->shards_size * sizeof(ShardPlace));
}
