/* gossip_batch.c -- The fast path for reading a gossip section while the node holds failure reports (gossip_brief.h).
 *
 * After a partition, the processor cannot predict the branches that an entry takes. So a pass without branches selects
 * the few entries that need the full rules. This is possible because a section names each node once, and an entry
 * changes nothing about other nodes as long as no report expires. */
#include "sim/base/cache.h"
#include "sim/cluster/clusterstate.h"
#include "sim/cluster/failure.h"
#include "sim/cluster/gossip.h"
#include "sim/cluster/fast/gossip_brief.h"
#include "sim/cluster/log/logevent.h"
#include "sim/cluster/fast/report_table.h"
#include "sim/cluster/table/sample.h"

#define FLAGS_FAILING (FLAG_FAIL | FLAG_PFAIL)
#define PASS_MAX      256 /* gossip entries filtered at a time, so that an index fits into a byte */

typedef struct Reading {
    const Section *section;
    Section without_reports; /* the gossip section's parameters, with failure reports disabled */
    uint16_t quorum;
    uint16_t unreported_flags; /* a node with one of these flags is not reported as failing */
    /* Gossip can change a failing peer's address only if its cached flags (Derived.traits) have one of these bits. */
    uint16_t address_traits;
    ReportBatch batch;
} Reading;

/* --- the pass: stores the pong times of healthy nodes, and selects the entries that may change more --- */

typedef struct Tables {
    uint16_t *heard;
    const uint16_t *traits, *column_of;
    const uint64_t *held;
    uint32_t address_traits;
    uint32_t second_end; /* pong times from this second on are ignored; at most HEARD_PINGED */
} Tables;

/* Stores a gossiped pong time if it is newer and in range. Returns 0 if the gossip entry needs no other processing,
 * assuming that it describes `node` as healthy. `second` counts from Derived.heard_base_s. */
static inline uint32_t take_second(const Tables *tables, uint32_t node, uint32_t second)
{
    static_assert(HEARD_CLOSED == UINT16_MAX && REPORT_COLUMN_NONE == UINT16_MAX, "all bits");
    uint32_t known = tables->heard[node], column = tables->column_of[node];
    second &= -(uint32_t)(second < tables->second_end);
    tables->heard[node] = (uint16_t)(second > known ? second : known);
    uint32_t is_closed_without_reports = ((known & column) + 1) >> 16;
    return is_closed_without_reports | bitset_has(tables->held, column % NODES_MAX) |
           (tables->traits[node] & tables->address_traits);
}

static uint32_t select_brief(Tables tables, const BriefEntry *entries, uint32_t size,
                             uint32_t shift, uint8_t *selected)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < size; i++) {
        selected[count] = (uint8_t)i;
        count += take_second(&tables, entries[i].node, entries[i].second + shift) != 0;
    }
    return count;
}

/* Stores the pong times of gossip entries that carry flags (the full form). Lists in `selected` the entries that need
 * more processing, including all that have one of `flags`, and returns their number. */
static uint32_t select_whole(Tables tables, const GossipEntry *entries, uint32_t size,
                             uint32_t base_s, uint32_t flags, uint8_t *selected)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < size; i++) {
        uint32_t failing = entries[i].flags & FLAGS_FAILING;
        /* An entry flagged FAIL or PFAIL gets a pong time that is out of range, so that it is not stored. */
        uint32_t second = (entries[i].pong_s - base_s) | failing << 16;
        selected[count] = (uint8_t)i;
        count += (take_second(&tables, entries[i].node, second) | (failing & flags)) != 0;
    }
    return count;
}

/* Stores gossiped pong times from entry `first` on. Lists the entries that need more work, and returns their number. */
static uint32_t select_entries(Node *self, const Msg *msg, uint32_t first, const Reading *reading,
                               uint8_t *selected)
{
    const Section *section = reading->section;
    Tables tables = {.heard = self->derived.heard,
                     .traits = self->derived.traits,
                     .column_of = self->report_table.column_of,
                     .held = reading->batch.held.words,
                     .address_traits = reading->address_traits,
                     .second_end = section->second_max < 0 ? 0 : (uint32_t)section->second_max + 1};
    uint32_t size = msg_own_entries(msg) - first, base_s = self->derived.heard_base_s;
    if (size > PASS_MAX) size = PASS_MAX;
    if (msg->flag_row)
        return select_brief(tables, msg->brief + first, size, msg->base_s - base_s, selected);
    return select_whole(tables, msg->gossip + first, size, base_s,
                        section->counts ? FLAGS_FAILING : 0, selected);
}

static NodeId node_at(const Msg *msg, uint32_t index)
{
    return msg->flag_row ? msg->brief[index].node : msg->gossip[index].node;
}

static void fetch_column(const Node *self, NodeId node)
{
    uint16_t column = report_column(self, node);
    if (column != REPORT_COLUMN_NONE) cache_fetch_line(&self->report_table.columns.items[column]);
}

/* --- the rules for reports, as in gossip.c --- */

static inline void take_failing(Node *self, const GossipEntry *entry, Reading *reading,
                                NodeEnv *env)
{
    const Section *section = reading->section;
    NodeId node = entry->node;
    uint16_t traits = self->derived.traits[node];
    if (!(traits & TRAIT_KNOWN)) {
        gossip_take_entry(self, entry, &reading->without_reports, env);
        return;
    }
    if (node == self->self || !section->counts) return;
    if (section->reports && !(traits & reading->unreported_flags) &&
        failure_batch_add(self, node, &reading->batch, env))
        LOG_EVENT(env, LOG_REPORTED_DOWN, .node = section->sender, .other = node);
    if (failure_reports_held(self, node) + 1 >= reading->quorum && traits & FLAG_PFAIL)
        failure_mark_if_needed(self, node, env);
}

/* Returns true if gossip that calls `node` healthy could add it to the peer table, or update its pong or address. */
static bool may_refresh(const Node *self, NodeId node, const Reading *reading)
{
    uint16_t traits = self->derived.traits[node];
    if (!(traits & TRAIT_KNOWN) || (traits & FLAGS_FAILING && traits & reading->address_traits))
        return true;
    return report_column(self, node) == REPORT_COLUMN_NONE && !(traits & TRAIT_PINGED);
}

static void take_selected(Node *self, const Msg *msg, uint32_t index, Reading *reading,
                          NodeEnv *env)
{
    if (!msg->flag_row && msg->gossip[index].flags & FLAGS_FAILING) {
        take_failing(self, &msg->gossip[index], reading, env);
        return;
    }
    NodeId node = node_at(msg, index);
    if (self->derived.heard[node] != HEARD_CLOSED) return;
    if (failure_batch_remove(self, node, &reading->batch, env))
        LOG_EVENT(env, LOG_REPORTED_UP, .node = reading->section->sender, .other = node);
    if (!may_refresh(self, node, reading)) return;
    GossipEntry entry = gossip_entry(msg, index);
    gossip_take_entry(self, &entry, &reading->without_reports, env);
}

static void begin(const Node *self, const Section *section, Reading *reading, const NodeEnv *env)
{
    reading->section = section;
    reading->without_reports = *section;
    reading->without_reports.counts = false;
    reading->quorum = clusterstate_quorum(self);
    reading->unreported_flags = rule_on(env->rules, RULE_FAILED_UNREPORTED) ? FLAG_FAIL : 0;
    /* If sender and receiver use the run's default addresses, gossip can give an address only to an unlinked peer. */
    reading->address_traits =
        section->addr_row || self->derived.addr_row ? TRAIT_KNOWN : TRAIT_NO_LINK;
    failure_batch_begin(
        self, section->reports || gossip_may_withdraw(self, section) ? section->sender : NODE_NONE,
        &reading->batch);
}

void gossip_take_batch(Node *self, const Msg *msg, uint32_t first, const Section *section,
                       NodeEnv *env)
{
    const uint32_t own = msg_own_entries(msg);
    Reading reading;
    begin(self, section, &reading, env);
    for (uint32_t at = first; at < own; at += PASS_MAX) {
        uint8_t selected[PASS_MAX] = {0};
        uint32_t count = select_entries(self, msg, at, &reading, selected);
        for (uint32_t i = 0; section->reports && i < count; i++)
            fetch_column(self, node_at(msg, at + selected[i]));
        for (uint32_t i = 0; i < count; i++)
            take_selected(self, msg, at + selected[i], &reading, env);
    }
    if (section->counts || !sample_knows_all(self, env)) {
        for (uint32_t i = first > own ? first - own : 0; i < msg->shared_count; i++)
            take_failing(self, &msg->pfail_row->entries[i], &reading, env);
    }
    failure_batch_end(self, &reading.batch, env);
}
