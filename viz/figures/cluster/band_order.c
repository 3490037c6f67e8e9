/* band_order.c -- gives the shards of the stage an order that no migration changes; see bands.h.
 *
 * A shard's *position* is a slot number. That of an original shard is the middle of its largest range before the first
 * migration. That of a new shard is the mean of the slots that it is first to get, so it stands among its sources. */
#include "viz/figures/cluster/bands.h"

#include <string.h>

typedef struct Ordering {
    const Bands *bands;
    ShardOrder *order;
    uint16_t shards[HOSTS_MAX]; /* by host: its shard at record `read` */
    uint64_t read;
} Ordering;

static void read_shards(Ordering *self, uint64_t seq)
{
    if (seq < self->read) self->read = 0;
    model_shards_at(self->bands->model, self->read, seq, self->shards);
    self->read = seq;
}

uint16_t shard_order_take(ShardOrder *order, uint32_t slot)
{
    uint32_t position = bitset_next_clear(order->used, SLOT_COUNT, slot);
    if (position >= SLOT_COUNT) position = bitset_next_clear(order->used, SLOT_COUNT, 0);
    bitset_add(order->used, position);
    return (uint16_t)position;
}

static void note_source(Ordering *self, uint16_t *owners, uint16_t slot, HostId from, uint64_t seq)
{
    if (owners[slot] != SHARD_NONE || !bitset_has(self->bands->hosts, from)) return;
    if (self->shards[from] == SHARD_NONE) read_shards(self, seq); /* it was promoted meanwhile */
    owners[slot] = self->shards[from];
}

/* Sets the shard of each slot before its first move. A target takes a slot a moment before the move is recorded, so
 * open and planned slots count too. */
static void find_first_owners(Ordering *self, const SlotMigration *first, const SlotMigration *last,
                              uint16_t *owners)
{
    const Model *model = self->bands->model;
    memset(owners, 0xFF, SLOT_COUNT * sizeof(*owners)); /* sets every entry to SHARD_NONE */
    for (const SlotMigration *at = first; at <= last; at++) {
        read_shards(self, at->begin.seq);
        for (uint32_t i = 0; i < at->plan.count; i++)
            for (uint32_t slot = at->plan.items[i].first; slot <= at->plan.items[i].last; slot++)
                note_source(self, owners, (uint16_t)slot, at->plan.items[i].from, at->begin.seq);
        for (uint32_t i = 0, end = array_until(&at->transfers, model->state.seq); i < end; i++) {
            const SlotTransfer *transfer = &at->transfers.items[i];
            note_source(self, owners, transfer->slot, transfer->from, transfer->opened.seq);
        }
        for (uint32_t i = 0, end = array_until(&at->moves, model->state.seq); i < end; i++) {
            const MovedSlot *move = &at->moves.items[i];
            note_source(self, owners, move->slot, move->from, move->seq);
        }
    }
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        HostId holder = self->bands->holder[slot];
        if (owners[slot] == SHARD_NONE && holder != HOST_NONE)
            owners[slot] = model->hosts.items[holder].shard;
    }
}

static void place_originals(Ordering *self, const uint16_t *owners)
{
    uint16_t sizes[HOSTS_MAX] = {0}, middles[HOSTS_MAX];
    for (uint32_t slot = 0, end = 0; slot < SLOT_COUNT; slot = end) {
        uint16_t shard = owners[slot];
        while (end < SLOT_COUNT && owners[end] == shard) end++;
        if (shard >= HOSTS_MAX || end - slot <= sizes[shard]) continue;
        sizes[shard] = (uint16_t)(end - slot);
        middles[shard] = (uint16_t)((slot + end) / 2);
    }
    for (uint32_t shard = 0; shard < HOSTS_MAX; shard++)
        if (sizes[shard] > 0)
            self->order->of_shard[shard] = shard_order_take(self->order, middles[shard]);
}

/* Gives a target its position, unless it has one. Its shard inherits that as soon as it exists. */
static void place_target(Ordering *self, HostId host, uint32_t slot)
{
    ShardOrder *order = self->order;
    uint16_t shard = self->shards[host];
    if (!bitset_has(self->bands->hosts, host) ||
        (shard < HOSTS_MAX && order->of_shard[shard] != INDEX_NONE))
        return;
    if (order->of_host[host] == INDEX_NONE)
        order->of_host[host] = shard_order_take(self->order, slot);
    if (shard < HOSTS_MAX) order->of_shard[shard] = order->of_host[host];
}

static void place_targets(Ordering *self, const SlotMigration *migration)
{
    uint64_t seq = self->bands->model->state.seq;
    read_shards(self,
                migration->end.seq > 0 && migration->end.seq < seq ? migration->end.seq : seq);
    if (migration->planned == 0) {
        for (uint32_t i = 0, end = array_until(&migration->transfers, seq); i < end; i++)
            place_target(self, migration->transfers.items[i].to,
                         migration->transfers.items[i].slot);
        return;
    }
    uint32_t sums[HOSTS_MAX] = {0}, counts[HOSTS_MAX] = {0};
    for (uint32_t i = 0; i < migration->plan.count; i++) {
        PlannedRange range = migration->plan.items[i];
        uint32_t size = range.last - range.first + 1U;
        sums[range.to] += size * (range.first + size / 2);
        counts[range.to] += size;
    }
    for (uint32_t host = 0; host < self->bands->model->hosts.count; host++)
        if (counts[host] > 0) place_target(self, (HostId)host, sums[host] / counts[host]);
}

void bands_find_order(const Bands *bands, ShardOrder *order)
{
    const SlotMigration *first = bands->input->index->facts->migrations.list.items,
                        *last = bands->migration.last;
    Ordering self = {.bands = bands, .order = order};
    uint16_t owners[SLOT_COUNT];
    memset(order, 0xFF, sizeof(*order)); /* sets every entry to INDEX_NONE */
    memset(order->used, 0, sizeof(order->used));
    find_first_owners(&self, first, last, owners);
    place_originals(&self, owners);
    for (const SlotMigration *migration = first; migration <= last; migration++)
        place_targets(&self, migration);
    /* What remains are shards that got their slots without a migration. */
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        uint16_t shard = owners[slot];
        if (shard < HOSTS_MAX && order->of_shard[shard] == INDEX_NONE)
            order->of_shard[shard] = shard_order_take(order, slot);
    }
}
