/* node_prefetch.c -- loads what a step of a node will need into the cache, ahead of the step.
 *
 * Changes no value. When it is called, sim/world/prefetch.c says. */
#include "sim/cluster/large.h"
#include "sim/cluster/report_tile.h"

#include <stddef.h>

static void fetch(const void *from, size_t size)
{
    for (size_t at = 0; at < size; at += 64) __builtin_prefetch((const char *)from + at);
}

void node_prefetch(const Node *self)
{
    fetch(self, offsetof(Node, cfg) + 64);
    fetch(&self->report_table, sizeof(self->report_table));
}

/* What gossip about doubted nodes needs. */
static void fetch_reports(const Node *self, NodeId reporter)
{
    const ReportTable *table = &self->report_table;
    if (table->count == 0 || reporter >= table->capacity) return;
    fetch(self->derived.traits, self->capacity * sizeof(uint16_t));
    fetch(table->column_of, table->capacity * sizeof(uint16_t));
    if (table->row_oldest_ms[reporter] == 0) return;
    fetch(table->columns.items, table->columns.count * sizeof(ReportColumn));
    for (uint32_t i = 0; i < table->pages.count; i++) {
        const ReportTile *tile = table->pages.items[i].tiles[reporter];
        if (tile) fetch(tile, sizeof(*tile) + 64);
    }
}

/* Derived.heard is read and written; an answer draws from the buckets. */
void node_prefetch_message(const Node *self, const Msg *msg)
{
    if (msg->sender >= self->capacity) return;
    fetch(msg->gossip,
          msg_own_entries(msg) * (msg->flag_row ? sizeof(BriefEntry) : sizeof(GossipEntry)));
    fetch(&self->peers[msg->sender], sizeof(Peer));
    fetch(&self->out_links[msg->sender], 1);
    fetch(&self->in_links[msg->sender], 1);
    fetch(&self->derived.traits[msg->sender], 1);
    if (msg->gossip_count == 0) return;
    fetch(self->derived.heard, self->capacity * sizeof(uint16_t));
    if (msg->kind == MSG_PING && !node_is_in_large_cluster(self)) {
        fetch(self->buckets, self->bucket_count * sizeof(uint16_t));
        fetch(self->chains, self->chains_used * sizeof(uint16_t));
    }
    if (msg->kind == MSG_PING && self->report_table.count > 0)
        fetch(self->derived.last_heard, self->capacity * sizeof(uint16_t));
    fetch_reports(self, msg->sender);
}

void node_prefetch_tick(const Node *self)
{
    fetch(self->derived.due, self->known.count);
    if (!node_is_in_large_cluster(self)) return; /* in others most ticks find little to do */
    fetch(self->known.items, self->known.count * sizeof(PeerRef));
    fetch(self->derived.heard, self->capacity * sizeof(uint16_t));
    fetch(self->derived.traits, self->capacity * sizeof(uint16_t));
}
