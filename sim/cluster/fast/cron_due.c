/* cron_due.c -- which records a tick must look at (cron_due.h). */
#include "sim/cluster/fast/cron_due.h"

#include "sim/cluster/link.h"
#include "sim/cluster/meet.h"
#include "sim/cluster/table/peers.h"
#include "sim/cluster/fast/redial.h"

#if defined(__SSE2__)
#include <emmintrin.h>
#endif

#define AHEAD_SLICES_MAX 200 /* a due slice is a byte: look again at least so often */

static NodeMs suspicion_ms(const Node *self, const Peer *peer)
{
    return cron_later(peer->ping_sent_ms, peer->data_ms) + self->cfg.node_timeout_ms + 1;
}

/* For a record with an unanswered ping: the reconnection of step 4b or the suspicion of 4f. */
static NodeMs next_look_pinged(const Node *self, const Peer *peer)
{
    NodeMs timeout_ms = self->cfg.node_timeout_ms;
    NodeMs heard_ms = cron_later(peer->ping_sent_ms, peer->data_ms);
    /* RULE_UNANSWERED_RECONNECT does not wait for silence. Without it, the look finds nothing to do. */
    NodeMs due_ms = heard_ms + timeout_ms / 2, unanswered_ms = peer->ping_sent_ms + timeout_ms;
    if (unanswered_ms < due_ms) due_ms = unanswered_ms;
    NodeMs reconnect_ms = cron_later(peer->link_since_ms + timeout_ms, due_ms) + 1;
    NodeMs suspect_ms = suspicion_ms(self, peer);
    if (peer->flags & (FLAG_PFAIL | FLAG_FAIL)) return reconnect_ms;
    return reconnect_ms < suspect_ms ? reconnect_ms : suspect_ms;
}

NodeMs cron_next_look(const Node *self, PeerRef ref, NodeMs now_ms)
{
    const Peer *peer =
        ref & PEER_HANDSHAKE ? &self->handshakes.items[ref & 0x7FFF] : &self->peers[ref];
    NodeMs never_ms = now_ms + AHEAD_SLICES_MAX * CRON_SLICE_MS;
    if (peer->flags & (FLAG_MYSELF | FLAG_NOADDR)) return never_ms;
    if (cron_is_failover_replica(self, ref)) return now_ms;
    bool is_parked =
        redial_is_parked(self, ref); /* its link is opened without a look, and never gets old */
    if (!is_parked && (!link_exists(self, ref) || meet_is_watched(self, ref))) return now_ms;
    if (is_parked && peer->ping_sent_ms != 0)
        return peer->flags & (FLAG_PFAIL | FLAG_FAIL) ? never_ms : suspicion_ms(self, peer);
    if (ref & PEER_HANDSHAKE) return peer->created_ms + cron_handshake_timeout_ms(self) + 1;
    if (peer->ping_sent_ms != 0) return next_look_pinged(self, peer);
    return peer_pong_ms(self, ref) + cron_ping_interval_ms(&self->cfg) + 1;
}

static uint8_t due_slice(NodeMs look_ms, NodeMs now_ms)
{
    NodeMs last_ms = now_ms + AHEAD_SLICES_MAX * CRON_SLICE_MS;
    if (look_ms < now_ms) look_ms = now_ms;
    if (look_ms > last_ms) look_ms = last_ms;
    return (uint8_t)cron_slice(look_ms);
}

void cron_arm(Node *self, PeerRef ref, NodeMs now_ms)
{
    uint8_t due = due_slice(cron_next_look(self, ref, now_ms), now_ms);
    uint32_t ahead = (uint8_t)(due - (uint8_t)self->derived.last_slice);
    self->derived.due[node_peer(self, ref)->order] = due;
    if (self->derived.last_slice + ahead < self->derived.next_due)
        self->derived.next_due = self->derived.last_slice + ahead;
}

/* A due record of the usual kind, of which gossip has told meanwhile: put off without touching its
 * cold part. False if it must be looked at. */
static bool put_off(Node *self, uint32_t order, NodeMs now_ms)
{
    PeerRef ref = self->known.items[order];
    if (ref & PEER_HANDSHAKE || self->derived.heard[ref] >= HEARD_PINGED) return false;
    if (self->derived.traits[ref] & TRAIT_NO_LINK || cron_is_failover_replica(self, ref))
        return false;
    if (meet_is_watched(self, ref)) return false;
    /* Perhaps some ms too early, as it counts from the whole second. */
    NodeMs look_ms = peer_pong_s(self, ref) * 1000 + cron_ping_interval_ms(&self->cfg) + 1;
    if (look_ms <= now_ms) return false;
    self->derived.due[order] = due_slice(look_ms, now_ms);
    return true;
}

/* Which of 16 bytes are equal to a or to b: a bit for each. */
static uint32_t equal_bytes(const uint8_t *bytes, uint8_t a, uint8_t b)
{
#if defined(__SSE2__)
    __m128i x = _mm_loadu_si128((const __m128i *)(const void *)bytes);
    __m128i is_a = _mm_cmpeq_epi8(x, _mm_set1_epi8((char)a));
    __m128i is_b = _mm_cmpeq_epi8(x, _mm_set1_epi8((char)b));
    return (uint32_t)_mm_movemask_epi8(_mm_or_si128(is_a, is_b));
#else
    uint32_t bits = 0;
    for (uint32_t i = 0; i < 16; i++) bits |= (uint32_t)(bytes[i] == a || bytes[i] == b) << i;
    return bits;
#endif
}

static void look_if_due(Node *self, uint32_t order, uint8_t from, uint8_t width, NodeEnv *env)
{
    if ((uint8_t)(self->derived.due[order] - from) > width) return;
    if (put_off(self, order, env->now_ms)) return;
    PeerRef ref = self->known.items[order];
    array_push(env->mem, &self->derived.looks, ref);
    if (ref & PEER_HANDSHAKE) return;
    __builtin_prefetch(&self->peers[ref], 1);
    __builtin_prefetch(&self->out_links[ref]);
}

/* Slices from..from+width, where width is at most 1: 64 records at a time. */
static void list_fast(Node *self, uint8_t from, uint8_t width, NodeEnv *env)
{
    const uint8_t *slices = self->derived.due;
    uint8_t to = (uint8_t)(from + width);
    for (uint32_t i = 0; i < self->known.count; i += 64) {
        uint64_t due = 0;
        for (uint32_t k = 0; k < 64 && i + k < self->known.count; k += 16)
            due |= (uint64_t)equal_bytes(slices + i + k, from, to) << k;
        for (; due != 0; due &= due - 1) {
            uint32_t order = i + (uint32_t)__builtin_ctzll(due);
            if (order < self->known.count) look_if_due(self, order, from, width, env);
        }
    }
}

void cron_list_looks(Node *self, NodeEnv *env)
{
    array_clear(&self->derived.looks);
    uint32_t slice = cron_slice(env->now_ms);
    uint32_t width = slice - self->derived.last_slice;
    bool all = env->long_way || width >= AHEAD_SLICES_MAX ||
               self->derived.armed_timeout_ms != self->cfg.node_timeout_ms;
    for (uint32_t i = 0; all && i < self->known.count; i++) {
        array_push(env->mem, &self->derived.looks, self->known.items[i]);
    }
    uint8_t from = (uint8_t)self->derived.last_slice;
    if (!all && width <= 1) {
        list_fast(self, from, (uint8_t)width, env);
    } else if (!all) {
        for (uint32_t i = 0; i < self->known.count; i++) {
            look_if_due(self, i, from, (uint8_t)width, env);
        }
    }
    self->derived.last_slice = slice;
    self->derived.armed_timeout_ms = self->cfg.node_timeout_ms;
    for (uint32_t i = 0; self->derived.redials.count > 0 && i < self->derived.looks.count; i++)
        redial_unpark(self, self->derived.looks.items[i]);
    SIM_ASSERT_SLOW(cron_looks_complete(self, env->now_ms));
}

bool cron_looks_complete(const Node *self, NodeMs now_ms)
{
    uint32_t next = 0;
    for (uint32_t i = 0; i < self->known.count; i++) {
        PeerRef ref = self->known.items[i];
        if (next < self->derived.looks.count && self->derived.looks.items[next] == ref) next++;
        else if (cron_next_look(self, ref, now_ms) <= now_ms) return false;
    }
    return next == self->derived.looks.count;
}
