/* migration_progress.c -- the progress of a migration at a moment (migrations.h). */
#include "sim/analysis/facts/migrations.h"

#include "sim/base/bitset.h"

MigrationStatus migration_status(const SlotMigration *migration, Moment at)
{
    if (migration->end.seq == 0 || at.seq < migration->end.seq) return MIGRATION_RUNNING;
    bool may_resume = migration->planned == 0 && migration->operation == 0 &&
                      migration->status == MIGRATION_FINISHED &&
                      !migration_only_assigns(migration) &&
                      at.time < migration->end.time + MIGRATION_SERIES_GAP;
    return may_resume ? MIGRATION_RUNNING : migration->status;
}

/* Returns the entry for a source and target, and adds it if needed. The search starts at *cursor, since consecutive
 * slots mostly belong to the same pair or to the next one. */
static PairProgress *need_pair(MigrationProgress *progress, uint32_t *cursor, HostId from,
                               HostId to)
{
    for (uint32_t i = 0; i < progress->pairs.count; i++) {
        PairProgress *pair = &progress->pairs.items[*cursor];
        if (pair->from == from && pair->to == to) return pair;
        *cursor = (*cursor + 1) % progress->pairs.count;
    }
    *cursor = progress->pairs.count;
    array_push(NULL, &progress->pairs, (PairProgress){.from = from, .to = to});
    return &progress->pairs.items[*cursor];
}

/* Keeps the progress of each source-target pair at or below 100%: if it has moved more slots than planned, it takes
 * planned slots from the last unfinished pairs. With keeps_target, it takes only from pairs with the same target. */
static void balance_pairs(MigrationProgress *progress, bool keeps_target)
{
    PairProgress *pairs = progress->pairs.items;
    for (uint32_t i = 0; i < progress->pairs.count; i++) {
        uint32_t last = progress->pairs.count;
        while (last > 0 && pairs[i].moved > pairs[i].planned) {
            PairProgress *other = &pairs[last - 1];
            if (other->planned <= other->moved || (keeps_target && other->to != pairs[i].to)) {
                last--;
                continue;
            }
            other->planned--;
            pairs[i].planned++;
        }
    }
}

/* Fills in the planned and moved slots of each source-target pair, counting a slot for the pair that really moved it.
 * Each source keeps its planned total; if a slot outside the plan has moved, each target keeps its total instead. */
static void add_moves(const SlotMigration *migration, uint64_t seq, MigrationProgress *progress)
{
    uint16_t planned_pair[SLOT_COUNT] = {0}; /* by slot: 1 + its index in progress->pairs, or 0 */
    HostId found[HOSTS_MAX] = {
        0}; /* by planned source: 1 + that of its first atomic migration, or 0 */
    uint32_t cursor = 0, kept = 0;
    for (uint32_t i = array_until(&migration->atomic, seq); i-- > 0;)
        found[migration->atomic.items[i].planned_source] =
            (HostId)(migration->atomic.items[i].source + 1);
    for (uint32_t i = 0; i < migration->plan.count; i++) {
        const PlannedRange *range = &migration->plan.items[i];
        HostId from = found[range->from] > 0 ? (HostId)(found[range->from] - 1) : range->from;
        need_pair(progress, &cursor, from, range->to)->planned += range->last - range->first + 1U;
        for (uint32_t slot = range->first; slot <= range->last; slot++)
            planned_pair[slot] = (uint16_t)(cursor + 1);
    }
    bool has_unplanned = false;
    for (uint32_t i = 0; i < progress->moved; i++)
        has_unplanned |= planned_pair[migration->moves.items[i].slot] == 0;
    for (uint32_t i = 0; i < progress->moved; i++) {
        const MovedSlot *move = &migration->moves.items[i];
        PairProgress *pair = need_pair(progress, &cursor, move->from, move->to);
        pair->moved++;
        pair->keys += moved_slot_keys(move, seq);
        progress->keys += moved_slot_keys(move, seq);
        if (planned_pair[move->slot] == 0) continue;
        PairProgress *planned = &progress->pairs.items[planned_pair[move->slot] - 1];
        if (has_unplanned && planned->to != move->to) continue;
        planned->planned--;
        planned_pair[move->slot] = 0;
        pair->planned++;
    }
    balance_pairs(progress, true);
    balance_pairs(progress, false);
    if (progress->moved != progress->planned) return;
    for (uint32_t i = 0; i < progress->pairs.count; i++) {
        PairProgress pair = progress->pairs.items[i];
        if (pair.moved > 0) progress->pairs.items[kept++] = pair;
    }
    progress->pairs.count = kept;
}

static void add_activity(const SlotMigration *migration, uint64_t seq, MigrationProgress *progress)
{
    bool runs = progress->status == MIGRATION_RUNNING;
    uint32_t cursor = 0, count = array_until(&migration->transfers, seq);
    for (uint32_t i = 0; i < count; i++) {
        const SlotTransfer *transfer = &migration->transfers.items[i];
        bool is_open = transfer->closed.seq == 0 || transfer->closed.seq > seq;
        if (is_open) progress->open_slot = transfer->slot;
        if (is_open || i + 1 == count)
            need_pair(progress, &cursor, transfer->from, transfer->to)->is_active = runs;
    }
    count = array_until(&migration->atomic, seq);
    progress->is_atomic = count > 0;
    for (uint32_t i = 0; i < count; i++) {
        const AtomicEvent *event = &migration->atomic.items[i];
        need_pair(progress, &cursor, event->source, event->target)->is_active =
            runs && !atomic_step_is_final(event->step);
    }
}

static void count_hosts(MigrationProgress *progress)
{
    uint64_t sources[BITSET_WORDS(HOSTS_MAX)] = {0}, targets[BITSET_WORDS(HOSTS_MAX)] = {0};
    for (uint32_t i = 0; i < progress->pairs.count; i++) {
        /* A replica that has inherited an open slot is no further source or target of the plan. */
        const PairProgress *pair = &progress->pairs.items[i];
        if (progress->planned > 0 && pair->planned == 0 && pair->moved == 0) continue;
        bitset_add(sources, pair->from);
        bitset_add(targets, pair->to);
    }
    progress->sources = bitset_count(sources, ARRAY_LENGTH(sources));
    progress->targets = bitset_count(targets, ARRAY_LENGTH(targets));
}

void migration_progress(const SlotMigration *migration, Moment at, MigrationProgress *out)
{
    array_clear(&out->pairs);
    *out = (MigrationProgress){.status = migration_status(migration, at),
                               .planned = migration->planned,
                               .moved = array_until(&migration->moves, at.seq),
                               .open_slot = SLOT_COUNT,
                               .pairs = out->pairs};
    add_moves(migration, at.seq, out);
    add_activity(migration, at.seq, out);
    count_hosts(out);
}

void migration_progress_deinit(MigrationProgress *progress)
{
    array_deinit(NULL, &progress->pairs);
}
