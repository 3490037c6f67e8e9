/* gossip_brief.c -- short ways to write and to read a gossip section (gossip_brief.h). */
#include "sim/cluster/fast/gossip_brief.h"

#include "sim/cluster/gossip.h"
#include "sim/cluster/fast/large.h"
#include "sim/cluster/fast/report_table.h"
#include "sim/cluster/fast/sample_block.h"
#include "sim/trace/record.h"

#include <string.h>

uint8_t gossip_stamp(EffectList *out, uint32_t count)
{
    while (out->stamps.count < count) array_push(out->mem, &out->stamps, 0);
    if (++out->stamp == 0) {
        memset(out->stamps.items, 0, out->stamps.count);
        out->stamp = 1;
    }
    return out->stamp;
}

/* --- out --- */

#define TRAITS_UNNAMED (FLAG_PFAIL | FLAG_NOADDR | TRAIT_BARE) /* not in the random part */

static uint8_t stamp_both_ends(const Node *self, NodeId receiver, NodeEnv *env)
{
    uint8_t stamp = gossip_stamp(env->out, self->capacity), *stamps = env->out->stamps.items;
    stamps[self->self] = stamp;
    if (receiver != NODE_NONE) stamps[receiver] = stamp;
    return stamp;
}

#define STAMP_BLOCK 16 /* Node.capacity is a multiple of it */

/* In a form that compilers turn into vector instructions. */
static void stamp_unnamed(const uint16_t *restrict traits, uint8_t *restrict stamps, uint8_t stamp)
{
    for (uint32_t i = 0; i < STAMP_BLOCK; i++) {
        uint8_t before = stamps[i];
        /* cppcheck-suppress objectIndex ; `traits` points into an array */
        stamps[i] = traits[i] & TRAITS_UNNAMED ? stamp : before;
    }
}

/* Records that are not gossiped about are stamped in advance, so a draw looks at nothing else. */
static uint32_t draw_nodes(const Node *self, uint32_t wanted, NodeId receiver, NodeId *drawn,
                           NodeEnv *env)
{
    uint8_t stamp = stamp_both_ends(self, receiver, env), *stamps = env->out->stamps.items;
    if (self->derived.unfit_count > 0 || self->derived.pfails.count > 0) {
        for (uint32_t i = 0; i < self->capacity; i += STAMP_BLOCK)
            stamp_unnamed(&self->derived.traits[i], &stamps[i], stamp);
    }
    return sample_several(self, wanted, wanted * GOSSIP_TRIES, stamp, stamps, env->rng, drawn);
}

/* The same with the draws of sample_evenly, four from each random number. */
static uint32_t draw_nodes_evenly(const Node *self, uint32_t wanted, NodeId receiver, NodeId *drawn,
                                  NodeEnv *env)
{
    uint8_t stamp = stamp_both_ends(self, receiver, env), *stamps = env->out->stamps.items;
    bool has_unnamed = self->derived.unfit_count > 0 || self->derived.pfails.count > 0;
    const uint16_t *traits = has_unnamed ? self->derived.traits : NULL;
    const PeerRef *known = sample_knows_all(self, env) ? NULL : self->known.items;
    uint32_t count = 0, size = self->known.count;
    Rng rng = *env->rng;
    uint64_t bits = 0;
    for (uint32_t i = 0; i < wanted * GOSSIP_TRIES && count < wanted; i++, bits >>= 16) {
        if (i % 4 == 0) bits = rng_next(&rng);
        uint32_t node = (uint32_t)(bits & 0xFFFF) * size >> 16;
        if (known) node = known[node];
        bool is_named = !traits || !(traits[node] & TRAITS_UNNAMED);
        drawn[count] = (NodeId)node;
        count += is_named & (stamps[node] != stamp);
        stamps[node] = stamp;
    }
    *env->rng = rng;
    return count;
}

/* The second of the last pong, counted from Derived.heard_base_s. HEARD_CLOSED: only the record knows it. In a
 * partition, the processor cannot predict which table has it. */
static inline uint16_t last_second(const Node *self, NodeId node)
{
    uint32_t heard = self->derived.heard[node], last = self->derived.last_heard[node];
    return (uint16_t)(heard ^ ((heard ^ last) & -(uint32_t)(heard >= HEARD_PINGED)));
}

/* While flags change all the time, each change would copy the row that a message refers to. */
#define MARKS_SETTLED 10 /* ticks without a change */

/* False: some entry needs more words. */
static bool write_briefly(const Node *self, Msg *msg, const NodeId *drawn, uint32_t count)
{
    if (self->derived.pfails.count > 0 || self->derived.traits_age < MARKS_SETTLED) return false;
    const bool has_doubts = self->report_table.count > 0 || self->derived.redials.count > 0;
    for (uint32_t i = 0; i < count; i++) {
        uint16_t second = self->derived.heard[drawn[i]];
        if (has_doubts || second >= HEARD_PINGED) {
            second = last_second(self, drawn[i]);
            if (second == HEARD_CLOSED || peer_flags(self, drawn[i]) & FLAG_FAIL) return false;
        }
        msg->brief[i] = (BriefEntry){drawn[i], second};
    }
    msg->base_s = self->derived.heard_base_s;
    msg->flag_row = self->derived.flag_row;
    msg->flag_row->references++;
    return true;
}

void gossip_write(const Node *self, Msg *msg, const NodeId *nodes, uint32_t count,
                  const NodeEnv *env)
{
    if (!env->long_way && write_briefly(self, msg, nodes, count)) return;
    const uint32_t base_s = self->derived.heard_base_s;
    for (uint32_t i = 0; i < count; i++) {
        NodeId node = nodes[i];
        uint16_t second = last_second(self, node);
        if (second >= HEARD_PINGED || env->long_way) msg->gossip[i] = gossip_about(self, node);
        else msg->gossip[i] = (GossipEntry){node, peer_flags(self, node), base_s + second};
    }
}

uint32_t gossip_fill_quickly(Node *self, Msg *msg, uint32_t wanted, NodeId receiver, NodeEnv *env)
{
    NodeId drawn[NODES_MAX / 10 + 1];
    if (env->long_way || self->derived.handshakes_live > 0) return GOSSIP_LONG_WAY;
    /* Each draw of an unfit record uses up a place. That matters only if there are fewer places than tries. */
    bool may_run_out =
        self->derived.unfit_count > 0 && wanted * GOSSIP_TRIES + 2 > self->known.count;
    if (may_run_out || wanted > ARRAY_LENGTH(drawn)) return GOSSIP_LONG_WAY;
    uint32_t count = node_is_in_large_cluster(self)
                         ? draw_nodes_evenly(self, wanted, receiver, drawn, env)
                         : draw_nodes(self, wanted, receiver, drawn, env);
    if (count == SAMPLE_REDO) return GOSSIP_LONG_WAY;
    gossip_write(self, msg, drawn, count, env);
    return count;
}

static void write_pfail_row(Node *self, Mem *mem)
{
    pfailrow_release(self->derived.pfail_row);
    PfailRow *row = self->derived.pfail_row = pfailrow_create(mem, self->derived.pfails.count);
    for (uint32_t i = 0; i < self->derived.pfails.count; i++) {
        PeerRef ref = self->derived.pfails.items[i];
        if (!(self->derived.traits[ref] & FLAG_NOADDR))
            row->entries[row->count++] = gossip_about(self, ref);
    }
    self->derived.pfails_changed = false;
}

uint32_t gossip_add_pfails(Node *self, Msg *msg, uint32_t count, uint32_t wanted,
                           const NodeEnv *env)
{
    if (self->derived.pfails.count == 0) return 0;
    if (self->derived.pfails_changed) write_pfail_row(self, env->mem);
    PfailRow *row = self->derived.pfail_row;
    uint32_t added = row->count < wanted ? row->count : wanted;
    if (gossip_shares(wanted, env)) {
        row->references++;
        msg->pfail_row = row;
        msg->shared_count = (uint16_t)added;
    } else if (added > 0) {
        memcpy(msg->gossip + count, row->entries, added * sizeof(GossipEntry));
    }
    return added;
}

/* --- in --- */

static void note_pong(NodeId node, NodeMs pong_ms, NodeEnv *env)
{
    TraceRecord *record = effect_note(env, TRACE_PEER_PONG);
    record->u.PEER_PONG.peer = node;
    record->u.PEER_PONG.pong_ms = pong_ms;
}

/* Is it certain that the rules would do nothing with an entry about a doubted node? While a partition lasts or heals,
 * most entries are of this kind. */
static inline bool changes_nothing(const Node *self, NodeId node, bool is_healthy,
                                   const Section *section, const NodeEnv *env)
{
    uint16_t traits = self->derived.traits[node];
    if (!(traits & TRAIT_KNOWN)) return false;
    if (!is_healthy) return !section->reports && !(section->counts && traits & FLAG_PFAIL);
    if (gossip_may_withdraw(self, section) && failure_has_report(self, node, section->sender))
        return false;
    /* A record with a link has an address, and without rows both nodes know that of the directory. */
    bool same_address = !(traits & TRAIT_NO_LINK) && !section->addr_row && !self->derived.addr_row;
    if (traits & (FLAG_PFAIL | FLAG_FAIL) && !same_address) return false;
    /* Its pong is not believed. */
    return traits & TRAIT_PINGED || (report_column(self, node) != REPORT_COLUMN_NONE &&
                                     !failure_reports_may_expire(self, env));
}

/* Which entries are news the processor cannot predict. So each writes its word of Derived.heard, even if
 * it is the old one. */
static void take_brief(Node *self, const Msg *msg, uint32_t first, uint32_t end,
                       const Section *section, NodeEnv *env)
{
    const bool notes = env->level >= 2;
    uint16_t *heard =
        self->derived.heard; /* has room for every identity, so it does not move in here */
    const int32_t shift = (int32_t)(msg->base_s - self->derived.heard_base_s);
    const int32_t second_max = section->second_max;
    for (uint32_t i = first; i < end; i++) {
        NodeId node = msg->brief[i].node;
        int32_t known = heard[node], second = msg->brief[i].second + shift;
        if (known == HEARD_CLOSED) {
            GossipEntry entry = gossip_entry(msg, i);
            if (!changes_nothing(self, node, !(entry.flags & (FLAG_FAIL | FLAG_PFAIL)), section,
                                 env))
                gossip_take_entry(self, &entry, section, env);
            continue;
        }
        /* `second_max` is below HEARD_PINGED, so the word of a pinged node stays. */
        bool is_news = (second > known) & (second <= second_max);
        heard[node] = (uint16_t)(is_news ? second : known);
        if (notes && is_news) note_pong(node, (msg->base_s + msg->brief[i].second) * 1000, env);
    }
}

/* An entry with all its words. */
static void take_whole(Node *self, const GossipEntry *entry, const Section *section, NodeEnv *env)
{
    int32_t known = self->derived.heard[entry->node];
    bool is_healthy = !(entry->flags & (FLAG_FAIL | FLAG_PFAIL));
    if (known == HEARD_PINGED && is_healthy) return;
    if (known >= HEARD_PINGED || !is_healthy) {
        if (!changes_nothing(self, entry->node, is_healthy, section, env))
            gossip_take_entry(self, entry, section, env);
        return;
    }
    int32_t second = (int32_t)(entry->pong_s - self->derived.heard_base_s);
    if (second <= known || second > section->second_max) return;
    self->derived.heard[entry->node] = (uint16_t)second;
    if (env->level >= 2) note_pong(entry->node, entry->pong_s * 1000, env);
}

static void take_singly(Node *self, const Msg *msg, uint32_t first, uint32_t end,
                        const Section *section, NodeEnv *env)
{
    if (msg->flag_row) {
        take_brief(self, msg, first, end, section, env);
        return;
    }
    const uint32_t own = msg_own_entries(msg);
    for (uint32_t i = first; i < end; i++)
        take_whole(self, i < own ? &msg->gossip[i] : &msg->pfail_row->entries[i - own], section,
                   env);
}

#define BATCH_MIN 6 /* entries */

void gossip_take_quickly(Node *self, const Msg *msg, Section *section, NodeEnv *env)
{
    section->second_max = (int32_t)(section->pong_max / 1000) - (int32_t)self->derived.heard_base_s;
    if (section->second_max >= HEARD_PINGED) section->second_max = HEARD_PINGED - 1;
    uint32_t next = 0;
    bool wants_batch = self->report_table.count > 0 && env->level < 2;
    for (; wants_batch && next + BATCH_MIN <= msg->gossip_count; next += BATCH_MIN) {
        if (failure_batch_is_possible(self, env)) {
            gossip_take_batch(self, msg, next, section, env);
            return;
        }
        /* In a large cluster, the first count drops all expired reports. */
        take_singly(self, msg, next, next + BATCH_MIN, section, env);
        wants_batch = node_is_in_large_cluster(self);
    }
    take_singly(self, msg, next, msg->gossip_count, section, env);
}
