/* tally.c -- see tally.h. */
#include "sim/analysis/metrics/tally.h"

#define FRESH_MAX  (1u << 16) /* sorted and joined at the latest when there are so many */
#define DIGIT_BITS 7u
#define DIGITS     (1u << DIGIT_BITS)

void tally_init(Tally *tally, TallyJoin join)
{
    *tally = (Tally){
        .join = join, .tick = TALLY_TICK, .fresh_max = FRESH_MAX, .counts_max = TALLY_COUNTS_MAX};
}

void tally_deinit(Tally *tally)
{
    array_deinit(NULL, &tally->ends);
    tally_store_deinit(&tally->store);
    array_deinit(NULL, &tally->fresh);
    array_deinit(NULL, &tally->spare);
}

void tally_set_spill(Tally *tally, Spill *spill)
{
    SIM_ASSERT(tally->store.count == 0);
    tally->store.spill = spill;
}

/* --- order --- */

/* One pass of a radix sort: by seven bits of the key, keeping the order of equal ones. */
static void sort_by_digit(const TallyCounts *from, TallyCounts *to, uint32_t shift)
{
    uint32_t places[DIGITS] = {0}, before = 0;
    for (uint32_t i = 0; i < from->count; i++) places[from->items[i].key >> shift & (DIGITS - 1)]++;
    for (uint32_t i = 0; i < DIGITS; i++) {
        uint32_t here = places[i];
        places[i] = before;
        before += here;
    }
    for (uint32_t i = 0; i < from->count; i++)
        to->items[places[from->items[i].key >> shift & (DIGITS - 1)]++] = from->items[i];
    to->count = from->count;
}

static void add(TallyCount *to, TallyJoin join, uint64_t count)
{
    if (join == TALLY_SUM) to->count += count;
    else if (count > to->count) to->count = count;
}

void tally_join(TallyCounts *counts, TallyJoin join, TallyCounts *spare)
{
    uint32_t kept = 0;
    if (counts->count < 2) return;
    array_reserve(NULL, spare, counts->count);
    for (uint32_t shift = 0; shift < TALLY_KEY_BITS; shift += 2 * DIGIT_BITS) {
        sort_by_digit(counts, spare, shift);
        sort_by_digit(spare, counts, shift + DIGIT_BITS);
    }
    for (uint32_t i = 1; i < counts->count; i++) {
        TallyCount *last = &counts->items[kept];
        uint64_t count = counts->items[i].count;
        if (counts->items[i].key != last->key) counts->items[++kept] = counts->items[i];
        else add(last, join, count);
    }
    counts->count = kept + 1;
}

/* --- ticks --- */

static uint32_t begin_of(const Tally *tally, uint64_t tick)
{
    if (tick == 0 || tally->ends.count == 0) return 0;
    return tally->ends.items[tick < tally->ends.count ? tick - 1 : tally->ends.count - 1];
}

/* Ticks become twice as long. */
static void lengthen(Tally *tally)
{
    uint32_t ticks = tally->ends.count, first = 0;
    TallyStore joined = {.spill = tally->store.spill};
    TallyCounts both = {0}, spare = {0};
    for (uint32_t tick = 0; tick < ticks; tick += 2) {
        uint32_t end = tally->ends.items[tick + 1 < ticks ? tick + 1 : tick];
        array_clear(&both);
        tally_store_take(&tally->store, first, end, &both);
        tally_join(&both, tally->join, &spare);
        tally_store_replace(&joined, joined.count, &both);
        first = end;
        tally->ends.items[tick / 2] = joined.count;
    }
    tally->ends.count = (ticks + 1) / 2;
    tally_store_deinit(&tally->store);
    tally->store = joined;
    tally->tick *= 2;
    array_deinit(NULL, &both);
    array_deinit(NULL, &spare);
}

void tally_settle(Tally *tally)
{
    TallyCounts *fresh = &tally->fresh;
    if (fresh->count == 0) return;
    SIM_ASSERT(tally->ends.count > 0);
    uint32_t first = begin_of(tally, tally->ends.count - 1);
    tally_store_take(&tally->store, first, tally->store.count, fresh); /* the last tick so far */
    tally_join(fresh, tally->join, &tally->spare);
    tally_store_replace(&tally->store, first, fresh);
    tally->ends.items[tally->ends.count - 1] = tally->store.count;
    tally->fresh_max = FRESH_MAX + fresh->count; /* what is there is sorted again each time */
    array_clear(fresh);
    while (tally->store.count > tally->counts_max && tally->ends.count > 1) lengthen(tally);
    tally->end = tally->ends.count * tally->tick;
}

/* The tick of a time, and all before it, exist afterwards. */
static void reach(Tally *tally, SimTime time)
{
    if (time < tally->end) return;
    tally_settle(tally);
    while (time / tally->tick >= TALLY_TICKS_MAX) lengthen(tally);
    while (tally->ends.count <= time / tally->tick)
        array_push(NULL, &tally->ends, tally->store.count);
    tally->end = tally->ends.count * tally->tick;
}

void tally_add(Tally *tally, SimTime time, uint32_t key, uint64_t count)
{
    SIM_ASSERT(key >> TALLY_KEY_BITS == 0);
    reach(tally, time);
    if (tally->fresh.count >= tally->fresh_max) {
        tally_settle(tally);
        reach(tally, time);
    }
    /* Most of what is added has been there just before: it needs no sorting then. */
    uint32_t *place = &tally->places[(key ^ key >> 12) % TALLY_PLACES];
    if (*place < tally->fresh.count && tally->fresh.items[*place].key == key) {
        add(&tally->fresh.items[*place], tally->join, count);
        return;
    }
    *place = tally->fresh.count;
    array_push(NULL, &tally->fresh, ((TallyCount){key, count}));
}

/* --- reading --- */

/* The first count of a tick whose key is at or after `key`. */
static uint32_t find(const Tally *tally, uint32_t low, uint32_t high, uint32_t key)
{
    array_search(low, low, high, tally_store_key(&tally->store, low) < key);
    return low;
}

void tally_take(const Tally *tally, SimTime from, SimTime to, uint32_t first, uint32_t end,
                TallyCounts *out)
{
    uint64_t tick = from / tally->tick, last = to / tally->tick;
    uint32_t most = FRESH_MAX;
    TallyCounts spare = {0};
    SIM_ASSERT(tally->fresh.count == 0);
    for (; tick < last && tick < tally->ends.count; tick++) {
        uint32_t begins = begin_of(tally, tick), ends = tally->ends.items[tick];
        uint32_t low = find(tally, begins, ends, first);
        tally_store_take(&tally->store, low, find(tally, low, ends, end), out);
        if (out->count < most) continue;
        tally_join(out, tally->join,
                   &spare); /* so that a long window takes no more room than its keys */
        most = FRESH_MAX + 2 * out->count;
    }
    array_deinit(NULL, &spare);
}
