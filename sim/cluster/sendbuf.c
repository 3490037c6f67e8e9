/* sendbuf.c -- see sendbuf.h. */
#include "sim/cluster/sendbuf.h"

#include "sim/cluster/link.h"
#include "sim/cluster/table/peers.h"
#include "sim/config/rule.h"

#define GROWS_DOUBLE ((uint64_t)1 << 20) /* a larger buffer grows by so many bytes instead */
#define HEADER       10u                 /* bytes of a buffer that are not for data */

#define RECEIVE_BUFFER 1024u /* of each link */
#define EMPTY_BUFFER   64u   /* to send, as 7.0 counts it */
#define EMPTY_QUEUE    48u   /* of shared blocks */

/* The allocator has four sizes between a power of two and the next. */
static uint64_t size_class(uint64_t bytes)
{
    uint64_t step = 16;
    while (bytes > step * 8) step *= 2;
    return (bytes + step - 1) / step * step;
}

/* A buffer gets twice the memory that it needs. Simplified: one that has grown step by step may have more. */
static uint64_t allocated_for(uint64_t used)
{
    if (used == 0) return 0;
    uint64_t wanted = used < GROWS_DOUBLE ? used * 2 : used + GROWS_DOUBLE;
    return size_class(wanted + HEADER) - HEADER;
}

static uint64_t waiting_bytes(LinkId link, const NodeEnv *env)
{
    return env->link_waits && link != LINK_NONE ? env->link_waits(env->world, link) : 0;
}

/* A queue of shared blocks is charged for each of its messages in full. */
SendBuf sendbuf_of(LinkId link, const NodeEnv *env)
{
    uint64_t used = waiting_bytes(link, env);
    if (rule_on(env->rules, RULE_SHARED_SEND_BLOCKS))
        return (SendBuf){used + EMPTY_QUEUE, used + EMPTY_QUEUE, used > 0};
    return (SendBuf){used, allocated_for(used), used > 0};
}

/* Simplified: with shared blocks, the longest queue is taken to contain the messages of all others. That holds for
 * what is published, which is nearly all that can fill a queue. */
static void add_link(LinkId link, const NodeEnv *env, LinkMemory *memory)
{
    bool shares = rule_on(env->rules, RULE_SHARED_SEND_BLOCKS);
    if (link == LINK_NONE) return;
    uint64_t waiting = waiting_bytes(link, env);
    memory->fixed += RECEIVE_BUFFER + (shares ? EMPTY_QUEUE : EMPTY_BUFFER);
    if (!shares) memory->queued += allocated_for(waiting);
    else if (waiting > memory->queued) memory->queued = waiting;
}

/* The effects that send one message to several nodes are adjacent. */
uint64_t sendbuf_fresh_bytes(const NodeEnv *env)
{
    bool shares = rule_on(env->rules, RULE_SHARED_SEND_BLOCKS);
    uint64_t bytes = 0;
    MsgId previous = MSG_NONE;
    for (uint32_t i = 0; i < env->out->items.count; i++) {
        const Effect *effect = &env->out->items.items[i];
        if (effect->kind != EFFECT_SEND || (shares && effect->u.msg == previous)) continue;
        previous = effect->u.msg;
        bytes += msg_at(env->msgs, previous)->bytes;
    }
    return bytes;
}

LinkMemory sendbuf_memory(const Node *self, const NodeEnv *env)
{
    LinkMemory memory = {0};
    for (uint32_t i = 0; i < self->known.count; i++) {
        PeerRef ref = self->known.items[i];
        add_link(node_link(self, ref), env, &memory);
        if (!(ref & PEER_HANDSHAKE)) add_link(self->in_links[ref], env, &memory);
    }
    return memory;
}

static bool is_full(const Node *self, LinkId link, const NodeEnv *env, uint64_t *bytes)
{
    *bytes = sendbuf_of(link, env).allocated;
    return *bytes > self->cfg.link_sendbuf_limit;
}

void sendbuf_close_full(Node *self, NodeEnv *env)
{
    if (self->cfg.link_sendbuf_limit == 0) return;
    for (uint32_t i = 0; i < self->known.count; i++) {
        PeerRef ref = self->known.items[i];
        uint64_t bytes;
        if (ref & PEER_HANDSHAKE || ref == self->self) continue;
        if (is_full(self, node_link(self, ref), env, &bytes)) {
            effect_link_overflow(env, node_link(self, ref), ref, bytes);
            peer_set_link(self, ref, LINK_NONE, PLINK_NONE, env);
            self->links_overflowed++;
        }
        if (is_full(self, self->in_links[ref], env, &bytes)) {
            effect_link_overflow(env, self->in_links[ref], ref, bytes);
            peer_set_inbound(self, ref, LINK_NONE);
            self->links_overflowed++;
        }
    }
}
