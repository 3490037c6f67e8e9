/* keys.c -- see keys.h. */
#include "viz/figures/migration/keys.h"

#include "sim/trace/record.h"
#include "viz/figures/migration/orders.h"
#include "viz/scene/request.h"
#include "viz/scene/request_path.h"

#include <string.h>

#define CALLS_MAX 256u /* most commands searched for a FLUSHALL or FLUSHDB */

static_assert(KEY_NAMES_MAX <= MIGRATION_KEYS_MAX);

static MigrationKey *add_key(MigrationKeys *keys, TraceText name)
{
    if (keys->count == MIGRATION_KEYS_MAX) return NULL;
    MigrationKey *key = &keys->items[keys->count++];
    *key = (MigrationKey){.name = figure_text(name), .state = {KEY_ABSENT, KEY_ABSENT}};
    return key;
}

MigrationKey *migration_keys_need(MigrationKeys *keys, TraceText name)
{
    FigureText wanted = figure_text(name);
    for (uint32_t i = 0; i < keys->count; i++) {
        if (strcmp(keys->items[i].name.chars, wanted.chars) == 0) return &keys->items[i];
    }
    return add_key(keys, name);
}

/* --- watched keys --- */

static void read_watched(const FigureInput *input, const Migration *migration, TraceText name,
                         MigrationKey *key)
{
    const WatchedIndex *watched = &input->index->watched;
    uint64_t now = input->model->state.seq, crashes[SIDE_COUNT] = {0};
    for (Side side = 0; side < SIDE_COUNT; side++) {
        KeyState state = watched_state(watched, name, migration->hosts[side], now);
        if (state.seq > 0 && state.change == KEY_CRASHED) crashes[side] = state.seq;
        if (!state.exists) continue;
        key->state[side] = KEY_SHOWN;
        key->values[side] = figure_text(state.value);
        key->is_new[side] = state.seq > input->begin.seq && state.change != KEY_INITIAL;
        key->is_imported[side] = state.change == KEY_IMPORTED;
    }
    if (key->state[SIDE_SOURCE] == KEY_SHOWN || key->state[SIDE_TARGET] == KEY_SHOWN) return;
    Side crashed = crashes[SIDE_TARGET] > crashes[SIDE_SOURCE] ? SIDE_TARGET : SIDE_SOURCE;
    KeyState last;
    if (watched_is_lost(watched, name, now, &last)) {
        Side side = migration_side(migration, last.host);
        bool is_recent = last.seq > (migration->began ? migration->began : input->scene.seq);
        if (is_recent) key->state[side == SIDE_COUNT ? crashed : side] = KEY_LOST;
    } else if (crashes[crashed] > 0) {
        key->state[crashed] = KEY_AT_RISK;
    }
}

static void count_key(const MigrationKey *key, KeyCounts *counts)
{
    for (Side side = 0; side < SIDE_COUNT; side++) {
        counts->stored[side] += key->state[side] == KEY_SHOWN;
        counts->lost[side] += key->state[side] == KEY_LOST;
        counts->at_risk[side] += key->state[side] == KEY_AT_RISK;
    }
    counts->copies += key->state[SIDE_SOURCE] == KEY_SHOWN && key->state[SIDE_TARGET] == KEY_SHOWN;
}

static void find_watched(const FigureInput *input, const Migration *migration, MigrationKeys *keys)
{
    TraceText names[MIGRATION_KEYS_MAX];
    uint32_t count = watched_in_slot(&input->index->watched, migration->slot,
                                     input->model->state.seq, names, MIGRATION_KEYS_MAX);
    keys->counts.is_known = count > 0 || migration_named_slot(input) >= 0;
    keys->is_partial = count == MIGRATION_KEYS_MAX;
    for (uint32_t i = 0; i < count; i++) {
        MigrationKey *key = add_key(keys, names[i]);
        read_watched(input, migration, names[i], key);
        count_key(key, &keys->counts);
        if (key->state[SIDE_SOURCE] == KEY_ABSENT && key->state[SIDE_TARGET] == KEY_ABSENT)
            keys->count--;
    }
}

/* --- keys that are not watched --- */

/* Returns the record of the operator's last FLUSHALL or FLUSHDB at a host up to `until`, or 0 if there is no recent
 * one. */
static uint64_t last_flush(const FigureInput *input, HostId host, uint64_t until)
{
    TraceRecord record;
    Records calls = records_between(&input->index->records, TRACE_CALL_SENT, 0, until);
    for (uint32_t i = 0; i < CALLS_MAX && records_take_last(&calls, &record); i++) {
        TraceText word = request_word(record.u.CALL_SENT.command, 0);
        if (record.host == host &&
            (request_is_word(word, "flushall") || request_is_word(word, "flushdb")))
            return record.seq;
    }
    return 0;
}

static void name_known(const KeyNames *names, MigrationKeys *keys)
{
    for (uint32_t i = 0; i < names->count; i++)
        add_key(keys, trace_text(names->items[i]))->state[SIDE_SOURCE] = KEY_SHOWN;
}

/* Infers the names of the slot's keys from earlier writes. Keeps none unless their number is the source's key count. */
static void name_written(const FigureInput *input, const Migration *migration, MigrationKeys *keys)
{
    uint64_t marked = migration->marked[SIDE_SOURCE];
    uint32_t end = array_until(&input->index->keys, marked);
    uint64_t flush = last_flush(input, migration->hosts[SIDE_SOURCE], marked);
    for (uint32_t i = array_until(&input->index->keys, flush); i < end; i++) {
        const SlotTouch *write = &input->index->keys.items[i];
        TraceRecord record;
        if (write->slot != migration->slot) continue;
        trace_get(input->model->trace, write->seq, &record);
        MigrationKey *key = migration_keys_need(
            keys, record.type == TRACE_WRITE_ENDED ? record.u.WRITE_ENDED.key
                  : record.type == TRACE_CALL_SENT ? request_key(record.u.CALL_SENT.command)
                                                   : request_key(record.u.REQUEST_SENT.command));
        if (!key) break;
        key->state[SIDE_SOURCE] = KEY_SHOWN;
    }
    if (keys->count != counts_at(input, migration, SIDE_SOURCE, marked + 1) ||
        keys->count == MIGRATION_KEYS_MAX)
        keys->count = 0;
}

static uint32_t excess(uint32_t a, uint32_t b)
{
    return a > b ? a - b : 0;
}

/* Updates `keys` for one MIGRATE. While it is unanswered, the two nodes' key counts show how far it has come. */
static void apply_transfer(const FigureInput *input, const Migration *migration, const Order *order,
                           MigrationKeys *keys)
{
    Side from = migration_side(migration, order->node), to = from == SIDE_SOURCE;
    if (from == SIDE_COUNT || order_key(order->command, migration->slot, 0).size == 0) return;
    uint32_t copied = order->is_ok ? MIGRATION_KEYS_MAX : 0, deleted = copied;
    if (order->is_unanswered) {
        copied =
            excess(counts_held(&keys->counts, to), counts_at(input, migration, to, order->sent));
        deleted = excess(counts_at(input, migration, from, order->sent),
                         counts_held(&keys->counts, from));
    }
    for (uint32_t i = 0; i < copied; i++) {
        TraceText name = order_key(order->command, migration->slot, i);
        if (name.size == 0) break;
        MigrationKey *key = migration_keys_need(keys, name);
        if (!key) continue;
        key->state[from] = i < deleted ? KEY_ABSENT : KEY_SHOWN;
        key->state[to] = KEY_SHOWN;
        key->moved = order->sent;
        key->is_imported[to] = true;
        key->is_new[to] = order->sent > input->begin.seq;
    }
}

static uint32_t count_at_side(const MigrationKeys *keys, Side side)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < keys->count; i++) count += keys->items[i].state[side] != KEY_ABSENT;
    return count;
}

/* Adds keys without names until the list has as many as the two nodes have counted. Those at the target come first. */
static void add_nameless(MigrationKeys *keys)
{
    const KeyCounts *counts = &keys->counts;
    uint32_t source = counts_held(counts, SIDE_SOURCE), target = counts_held(counts, SIDE_TARGET);
    if (count_at_side(keys, SIDE_SOURCE) > source || count_at_side(keys, SIDE_TARGET) > target)
        keys->count = 0; /* some named keys were deleted: drop all names */
    source -= count_at_side(keys, SIDE_SOURCE);
    target -= count_at_side(keys, SIDE_TARGET);
    while (keys->count < counts_total(counts) && source + target > 0) {
        bool is_copy =
            source > 0 && target > 0 && source + target > counts_total(counts) - keys->count;
        MigrationKey *key = add_key(keys, trace_text(""));
        if (!key) break;
        if (is_copy || target == 0) key->state[SIDE_SOURCE] = KEY_SHOWN;
        if (target > 0) key->state[SIDE_TARGET] = KEY_SHOWN;
        key->is_imported[SIDE_TARGET] = true;
        source -= key->state[SIDE_SOURCE] == KEY_SHOWN;
        target -= key->state[SIDE_TARGET] == KEY_SHOWN;
    }
}

/* Marks as many keys lost or at risk as keys->counts says: the first to arrive, as later ones came after the loss. */
static void mark_losses(MigrationKeys *keys, Side side)
{
    uint32_t lost = keys->counts.lost[side], harmed = lost + keys->counts.at_risk[side];
    for (uint32_t n = 0; n < harmed; n++) {
        MigrationKey *oldest = NULL;
        for (uint32_t i = 0; i < keys->count; i++) {
            MigrationKey *key = &keys->items[i];
            if (key->state[side] == KEY_SHOWN && (!oldest || key->moved < oldest->moved))
                oldest = key;
        }
        if (!oldest) return;
        oldest->state[side] = n < lost ? KEY_LOST : KEY_AT_RISK;
    }
}

static void find_counted(const FigureInput *input, const Migration *migration, MigrationKeys *keys)
{
    const KeyNames *names = input->key_names;
    if (names && !keys->counts.is_known)
        keys->counts = (KeyCounts){.is_known = true, .stored = {names->total}};
    if (!migration->atomic && migration->began > 0 &&
        (names || counts_total(&keys->counts) < MIGRATION_KEYS_MAX)) {
        Orders orders = orders_between(input, migration->began, input->model->state.seq);
        Order order;
        if (names) name_known(names, keys);
        else name_written(input, migration, keys);
        while (orders_take(&orders, &order)) apply_transfer(input, migration, &order, keys);
    }
    add_nameless(keys);
    /* The trace only counts the keys of an atomic migration, so which of them are copied so far is unknown. */
    for (uint32_t i = 0; names && migration->atomic && i < names->count && i < keys->count; i++)
        keys->items[i].name = figure_text(trace_text(names->items[i]));
    mark_losses(keys, SIDE_SOURCE);
    mark_losses(keys, SIDE_TARGET);
}

void migration_keys_find(const FigureInput *input, const Migration *migration, MigrationKeys *keys)
{
    KeyCounts counts = counts_find(input, migration);
    bool is_counted = counts.is_known && (!migration->atomic || migration_named_slot(input) < 0);
    keys->count = 0;
    keys->counts = (KeyCounts){0};
    if (migration->slot_count == 1) find_watched(input, migration, keys);
    bool is_watched = migration_named_slot(input) >= 0 && !keys->is_partial;
    if (migration->slot_count == 1 && keys->counts.is_known &&
        (is_watched || !is_counted || counts_total(&keys->counts) >= counts_total(&counts)))
        return;
    keys->count = 0;
    keys->counts = counts;
    keys->is_partial = false;
    find_counted(input, migration, keys);
}
