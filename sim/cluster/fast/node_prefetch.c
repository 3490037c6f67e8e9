/* node_prefetch.c -- loads what a step of a node will need into the cache, ahead of the step.
 *
 * Changes no value. When it is called, sim/world/prefetch.c says. */
#include "sim/cluster/node.h"

#include "sim/base/cache.h"
#include "sim/cluster/fast/large.h"
#include "sim/cluster/fast/report_tile.h"

#include <stddef.h>

void node_prefetch(const Node *self)
{
    cache_fetch(self, offsetof(Node, cfg) + 64);
    cache_fetch(&self->report_table, offsetof(Node, not_claiming) - offsetof(Node, report_table));
}

static inline void fetch_record(const Node *self, NodeId node)
{
    if (node < self->capacity) cache_fetch(&self->peers[node], sizeof(Peer));
}

void node_prefetch_myself(const Node *self)
{
    fetch_record(self, self->self);
    cache_fetch_line(&self->derived.heard[self->self]);
    cache_fetch_line(self->report_table.pages.items);
}

void node_prefetch_sender(const Node *self, const Msg *msg)
{
    const ReportTable *table = &self->report_table;
    NodeId sender = msg->sender;
    if (sender >= self->capacity) return;
    fetch_record(self, sender);
    cache_fetch_line(&self->in_links[sender]);
    if (msg->subject < self->capacity) cache_fetch_line(&self->derived.traits[msg->subject]);
    if (msg->gossip_count == 0) return;
    fetch_record(self, msg->replica_of);
    if (msg->kind == MSG_PING) fetch_record(self, self->peers[self->self].primary);
    if (msg->flag_row) cache_fetch_line(msg->flag_row);
    if (sender < self->shards_size && self->self < self->shards_size) {
        cache_fetch_line(&self->shards[sender]);
        cache_fetch_line(&self->shards[self->self]);
    }
    if (table->count == 0 || sender >= table->capacity) return;
    cache_fetch_line(&table->row_oldest_ms[sender]);
    for (uint32_t i = 0; i < table->pages.count; i++)
        cache_fetch_line(&table->pages.items[i].tiles[sender]);
}

void node_prefetch_entries(const Node *self, const Msg *msg)
{
    const ReportTable *table = &self->report_table;
    if (msg->sender >= self->capacity) return;
    cache_fetch(msg->gossip,
                msg_own_entries(msg) * (msg->flag_row ? sizeof(BriefEntry) : sizeof(GossipEntry)));
    cache_fetch(&self->peers[msg->sender], sizeof(Peer));
    cache_fetch_line(&self->out_links[msg->sender]);
    cache_fetch_line(&self->in_links[msg->sender]);
    cache_fetch_line(&self->derived.traits[msg->sender]);
    if (msg->gossip_count == 0 || table->count == 0 || msg->sender >= table->capacity) return;
    if (msg->replica_of != NODE_NONE) return; /* replicas make no reports */
    if (msg->pfail_row)
        cache_fetch(msg->pfail_row->entries, msg->shared_count * sizeof(GossipEntry));
    for (uint32_t i = 0; i < table->pages.count; i++) {
        const ReportTile *tile = table->pages.items[i].tiles[msg->sender];
        if (tile) cache_fetch(tile, sizeof(*tile) + 3 * sizeof(TileCells));
    }
}

/* What gossip about doubted nodes needs. */
static void fetch_reports(const Node *self, const Msg *msg)
{
    const ReportTable *table = &self->report_table;
    if (table->count == 0) return;
    cache_fetch(self->derived.traits, self->capacity * sizeof(uint16_t));
    cache_fetch(table->column_of, table->capacity * sizeof(uint16_t));
    if (msg->replica_of == NODE_NONE && msg->pfail_row)
        cache_fetch(table->columns.items, table->columns.count * sizeof(ReportColumn));
}

/* Derived.heard is read and written; an answer draws from the buckets. */
void node_prefetch_message(const Node *self, const Msg *msg)
{
    node_prefetch_entries(self, msg);
    if (msg->gossip_count == 0) return;
    cache_fetch(self->derived.heard, self->capacity * sizeof(uint16_t));
    if (msg->kind == MSG_PING && !node_is_in_large_cluster(self)) {
        cache_fetch(self->buckets, self->bucket_count * sizeof(uint16_t));
        cache_fetch(self->chains, self->chains_used * sizeof(uint16_t));
    }
    bool has_dead = self->derived.redials.count > 0;
    if (has_dead && self->report_table.count == 0)
        cache_fetch(self->derived.traits, self->capacity * sizeof(uint16_t));
    if (msg->kind == MSG_PING && (has_dead || self->report_table.count > 0))
        cache_fetch(self->derived.last_heard, self->capacity * sizeof(uint16_t));
    fetch_reports(self, msg);
}

void node_prefetch_tick(const Node *self)
{
    cache_fetch(self->derived.due, self->known.count);
    if (!node_is_in_large_cluster(self)) return; /* in others most ticks find little to do */
    cache_fetch(self->known.items, self->known.count * sizeof(PeerRef));
    cache_fetch(self->derived.heard, self->capacity * sizeof(uint16_t));
    cache_fetch(self->derived.traits, self->capacity * sizeof(uint16_t));
}
