/* counts.c -- see counts.h.
 *
 * A node records SLOT_KEYS only while it has the slot marked MIGRATING or IMPORTING. At other times, its last count is
 * adjusted by the MIGRATE commands that succeeded. */
#include "viz/figures/migration/counts.h"

#include "sim/trace/record.h"
#include "viz/figures/migration/orders.h"

#define RECORDS_MAX 1024u /* most records of one type that are examined */
#define KEYS_MAX    256u  /* most keys counted in one MIGRATE */

static uint32_t least(uint32_t a, uint32_t b)
{
    return a < b ? a : b;
}

/* --- counts at a record --- */

/* Finds the source's or target's last SLOT_KEYS, SLOT_OPENED or SLOT_CLOSED record for the slot; false if none. */
static bool last_of(const FigureInput *input, const Migration *migration, Side side, TraceType type,
                    uint64_t until, TraceRecord *record)
{
    Records records =
        records_between(&input->index->records, (int)type, migration->began - 1, until);
    for (uint32_t i = 0; i < RECORDS_MAX && records_take_last(&records, record); i++) {
        uint16_t slot = type == TRACE_SLOT_KEYS     ? record->u.SLOT_KEYS.slot
                        : type == TRACE_SLOT_OPENED ? record->u.SLOT_OPENED.slot
                                                    : record->u.SLOT_CLOSED.slot;
        if (type == TRACE_SLOT_OPENED && record->u.SLOT_OPENED.importing != (side == SIDE_TARGET))
            continue;
        if (slot == migration->slot && record->host == migration->hosts[side]) return true;
    }
    return false;
}

static uint32_t add_transfers(const Migration *migration, Side side, Orders orders, uint32_t keys)
{
    Order order;
    while (orders_take(&orders, &order)) {
        Side sender = migration_side(migration, order.node);
        uint32_t moved = 0;
        if (!order.is_ok || sender == SIDE_COUNT) continue;
        while (moved < KEYS_MAX && order_key(order.command, migration->slot, moved).size > 0)
            moved++;
        keys = sender == side ? keys - least(keys, moved) : keys + moved;
    }
    return keys;
}

uint32_t counts_at(const FigureInput *input, const Migration *migration, Side side, uint64_t seq)
{
    TraceRecord opened, counted, closed;
    uint32_t keys = 0;
    uint64_t unmarked = migration->began;
    if (last_of(input, migration, side, TRACE_SLOT_OPENED, seq, &opened)) {
        if (last_of(input, migration, side, TRACE_SLOT_KEYS, seq, &counted) &&
            counted.seq > opened.seq)
            keys = counted.u.SLOT_KEYS.keys;
        if (!last_of(input, migration, side, TRACE_SLOT_CLOSED, seq, &closed) ||
            closed.seq < opened.seq)
            return keys;
        unmarked = closed.seq;
    }
    return add_transfers(migration, side, orders_between(input, unmarked, seq), keys);
}

/* --- losses --- */

static uint64_t last_crash(const FigureInput *input, const Migration *migration, Side side)
{
    Records records = figure_records(input, TRACE_PROCESS_EXITED, migration->began);
    TraceRecord record;
    for (uint32_t i = 0; i < RECORDS_MAX && records_take_last(&records, &record); i++) {
        if (record.host == migration->hosts[side]) return record.seq;
    }
    return 0;
}

/* Whether the node that dropped keys at record `drop` gave up the slot at the same virtual time. */
static bool has_lost_slot(const FigureInput *input, uint16_t slot, const TraceRecord *drop)
{
    Records records = records_between(&input->index->records, TRACE_PEER_SLOTS, 0, drop->seq);
    TraceRecord record;
    bool has_slot;
    while (records_take_last(&records, &record) && record.time == drop->time) {
        if (record.host == drop->host &&
            migration_own_slots(input->model, &record, slot, &has_slot))
            return !has_slot;
    }
    return false;
}

/* Returns the record at which the source dropped the slot's keys, or 0. It deletes the keys of a slot that it loses; if
 * that was its last slot, it may instead become a replica and discard all its data. */
static uint64_t first_drop(const FigureInput *input, const Migration *migration)
{
    static const TraceType types[] = {TRACE_DATA_DROPPED, TRACE_ROLE_CHANGED};
    HostId source = migration->hosts[SIDE_SOURCE];
    if (migration_claims(input->model, source, migration->slot)) return 0;
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++) {
        Records records = figure_records(input, (int)types[i], migration->began);
        TraceRecord record;
        for (uint32_t n = 0; n < RECORDS_MAX && records_take_first(&records, &record); n++) {
            if (record.host == source && has_lost_slot(input, migration->slot, &record))
                return record.seq;
        }
    }
    return 0;
}

static bool has_replica(const Model *model, HostId host)
{
    uint16_t shard = model_shard_of(model, host);
    for (uint32_t i = 0; shard != SHARD_NONE && i < model->hosts.count; i++) {
        if (i != host && model->hosts.items[i].shard == shard &&
            state_runs_node(&model->state.hosts.items[i]))
            return true;
    }
    return false;
}

/* Whether the node has keys on disk still to load. If the trace does not record that, any crashed node counts. */
static bool may_load_keys(const Model *model, HostId host)
{
    const HostState *process = &model->state.hosts.items[host];
    if (!model_has_observations(model)) return process->status == PROCESS_DEAD;
    return process->observed.condition & (CONDITION_DATA_ON_DISK | CONDITION_LOADING);
}

static void add_crashed(const Model *model, HostId host, Side side, uint32_t keys,
                        KeyCounts *counts)
{
    if (has_replica(model, host) || may_load_keys(model, host)) counts->at_risk[side] = keys;
    else counts->lost[side] = keys;
}

/* Whether a replica of the source has taken over the slot, and with it a copy of the keys. */
static bool has_failed_over(const FigureInput *input, const Migration *migration)
{
    const Model *model = input->model;
    HostId holder = model->holder_host[migration->slot];
    if (holder == HOST_NONE || migration_side(migration, holder) != SIDE_COUNT) return false;
    const Promotion *promotion =
        failovers_last(&input->index->facts->failovers, model->state.seq, holder);
    return promotion && promotion->seq > migration->began &&
           model_shard_of(model, holder) == model_shard_of(model, migration->hosts[SIDE_SOURCE]);
}

/* --- the two kinds of migration --- */

/* Returns the record at which a restarted node has loaded its keys. That is later than the record `marked`, at which it
 * restored the slot's MIGRATING or IMPORTING state. */
static uint64_t end_of_loading(const FigureInput *input, HostId host, uint64_t marked)
{
    TraceRecord record;
    bool is_loading = false;
    Records records = figure_records(input, TRACE_SERVER_CONDITION, marked);
    for (uint32_t i = 0; i < RECORDS_MAX && records_take_first(&records, &record); i++) {
        if (record.host != host) continue;
        if (!(record.u.SERVER_CONDITION.flags & CONDITION_LOADING))
            return is_loading ? record.seq : marked + 1;
        is_loading = true;
    }
    return marked + 1;
}

/* A source sends the deletions of a MIGRATE to its replicas together with the reply. Returns the keys of one that it
 * has not answered before its crash. */
static uint32_t unreplicated_deletions(const FigureInput *input, const Migration *migration,
                                       uint64_t crash)
{
    Orders orders = orders_between(input, migration->began, input->model->state.seq);
    uint32_t left = counts_at(input, migration, SIDE_SOURCE, crash), before = left;
    for (Order order; orders_take(&orders, &order) && order.sent < crash;)
        if (order.is_unanswered && order_key(order.command, migration->slot, 0).size > 0)
            before = counts_at(input, migration, SIDE_SOURCE, order.sent);
    return before - least(before, left);
}

static void count_side(const FigureInput *input, const Migration *migration, Side side,
                       KeyCounts *counts)
{
    uint64_t crash = last_crash(input, migration, side);
    uint64_t drop = side == SIDE_SOURCE ? first_drop(input, migration) : 0;
    uint64_t marked = migration->marked[side];
    counts->stored[side] = counts_at(input, migration, side, input->model->state.seq);
    if (crash > 0 && (drop == 0 || crash < drop)) {
        uint32_t had = counts_at(input, migration, side, crash);
        uint32_t loaded = marked > crash
                              ? counts_at(input, migration, side,
                                          end_of_loading(input, migration->hosts[side], marked))
                              : 0;
        if (marked < crash) counts->stored[side] = 0;
        if (migration->successors[side] != HOST_NONE) {
            if (side == SIDE_SOURCE)
                counts->copies = unreplicated_deletions(input, migration, crash);
            counts->stored[side] = had + (side == SIDE_SOURCE ? counts->copies : 0);
            return;
        }
        if (side == SIDE_SOURCE && has_failed_over(input, migration)) return;
        add_crashed(input->model, migration->hosts[side], side, had - least(had, loaded), counts);
    } else if (drop > 0) {
        uint32_t had = counts_at(input, migration, side, drop);
        if (!has_failed_over(input, migration)) counts->lost[side] = had;
        if (!migration->is_marked[side] || counts->stored[side] == had) counts->stored[side] = 0;
    }
}

/* Corrects the key counts while a MIGRATE is unanswered: its keys may be on both nodes and so counted twice, or on a
 * target that is not IMPORTING and so not counted at all. */
static void allow_for_transfer(const FigureInput *input, const Migration *migration,
                               KeyCounts *counts)
{
    const IndexEntry *last = run_index_last(&input->index->orders, input->model->state.seq,
                                            migration->hosts[SIDE_SOURCE]);
    Order order;
    if (!last || last->is_end || last->seq < migration->began) return;
    Orders orders = orders_between(input, last->seq - 1, last->seq);
    if (!orders_take(&orders, &order) || order_key(order.command, migration->slot, 0).size == 0)
        return;
    uint32_t before = counts_at(input, migration, SIDE_SOURCE, order.sent) +
                      counts_at(input, migration, SIDE_TARGET, order.sent);
    uint32_t now = counts_total(counts);
    if (now > before)
        counts->copies = least(now - before, least(counts_held(counts, SIDE_SOURCE),
                                                   counts_held(counts, SIDE_TARGET)));
    else if (!migration->is_marked[SIDE_TARGET]) counts->stored[SIDE_TARGET] += before - now;
}

static bool has_failed(AtomicStep step)
{
    return step == ATOMIC_FAILED || step == ATOMIC_CANCELLED;
}

static KeyCounts count_atomic(const FigureInput *input, const Migration *migration)
{
    const AtomicModel *atomic = migration->atomic;
    bool is_taken = atomic->taken != SIM_TIME_NEVER, is_crashed[SIDE_COUNT];
    uint32_t had[SIDE_COUNT] = {atomic->gives == ATOMIC_DONE ? 0 : atomic->keys,
                                has_failed(atomic->takes) ? 0 : atomic->came};
    KeyCounts counts = {.is_known = atomic->keys > 0 || atomic->gives != ATOMIC_CONNECTS};
    for (Side side = 0; side < SIDE_COUNT; side++) {
        /* The successor of a target has the keys only if it has the slots. */
        HostId successor = migration->successors[side];
        bool is_kept = successor != HOST_NONE && successor == migration->owner;
        is_crashed[side] = last_crash(input, migration, side) > 0 && !is_kept;
        counts.stored[side] = is_crashed[side] ? 0 : had[side];
    }
    Side keeper = is_taken && counts.stored[SIDE_SOURCE] == 0 ? SIDE_TARGET : SIDE_SOURCE;
    if (is_crashed[keeper])
        add_crashed(input->model, migration->hosts[keeper], keeper, had[keeper], &counts);
    counts.copies = least(counts_held(&counts, SIDE_SOURCE), counts_held(&counts, SIDE_TARGET));
    return counts;
}

KeyCounts counts_find(const FigureInput *input, const Migration *migration)
{
    if (migration->atomic) return count_atomic(input, migration);
    KeyCounts counts = {.is_known = migration->marked[SIDE_SOURCE] > 0};
    if (migration->began == 0) return counts;
    count_side(input, migration, SIDE_SOURCE, &counts);
    count_side(input, migration, SIDE_TARGET, &counts);
    if (counts.copies == 0) allow_for_transfer(input, migration, &counts);
    return counts;
}
