/* provenance_compact.c -- merges the writes of a key that every copy of the data has together or lacks together.
 *
 * Every future copy descends from one that exists, so such writes share their fate for good. A key that is created and
 * removed within such a series leaves nothing to lose, and those writes are forgotten unless they were missing
 * before the removal. */
#include "sim/store/provenance/provenance.h"

#include <stdlib.h>
#include <string.h>

#define WRITES_PER_ROUND 1024u
#define MOVES            (WRITE_DROPS | WRITE_IMPORTS)

typedef struct Compaction {
    Provenance *provenance;
    const Lineages *copies;
    Lineages cuts; /* sorted: the last write of each data copy, and writes where copies diverge */
    /* The source server's last write at each migration of this key. Writes before and after one are never merged. */
    Lineages exports;
} Compaction;

bool provenance_wants_compaction(const Provenance *provenance)
{
    return provenance->write_count - provenance->compacted_count >= WRITES_PER_ROUND;
}

/* --- which writes belong together --- */

static int compare_lineages(const void *first, const void *second)
{
    Lineage a = *(const Lineage *)first, b = *(const Lineage *)second;
    return (a > b) - (a < b);
}

static void sort_unique(Lineages *list)
{
    uint32_t kept = 0;
    if (list->count > 1) qsort(list->items, list->count, sizeof(Lineage), compare_lineages);
    for (uint32_t i = 0; i < list->count; i++)
        if (kept == 0 || list->items[i] != list->items[kept - 1])
            list->items[kept++] = list->items[i];
    list->count = kept;
}

/* Lists the writes that must not be merged with later ones: the last write of each copy of the data, and every write
 * after which two servers diverged. Some of the latter are needless, but that saves a tree walk for each copy. */
static void list_cuts(Compaction *compaction)
{
    const Provenance *provenance = compaction->provenance;
    for (uint32_t i = 0; i < compaction->copies->count; i++)
        array_push(NULL, &compaction->cuts, compaction->copies->items[i]);
    for (uint32_t i = 1; i < provenance->branches.count; i++)
        array_push(NULL, &compaction->cuts, provenance->branches.items[i].parent);
    sort_unique(&compaction->cuts);
}

static bool separates(const Provenance *provenance, const Lineages *copies, Lineage a, Lineage b)
{
    for (uint32_t i = 0; i < copies->count; i++) {
        Lineage copy = copies->items[i];
        if (provenance_contains(provenance, copy, a) && !provenance_contains(provenance, copy, b))
            return true;
    }
    return false;
}

static bool is_in_a_copy(const Compaction *compaction, Lineage write)
{
    for (uint32_t i = 0; i < compaction->copies->count; i++)
        if (provenance_contains(compaction->provenance, compaction->copies->items[i], write))
            return true;
    return false;
}

/* Can the records of two writes be merged, because every copy of the data has both or neither? `a` is the earlier one.
 * Lost writes from different branches of the data's history are kept apart, because their causes differ. */
static bool share_fate(const Compaction *compaction, Lineage a, Lineage b)
{
    const Provenance *provenance = compaction->provenance;
    const Lineages *cuts = &compaction->cuts;
    if (separates(provenance, &compaction->exports, a, b)) return false;
    if (lineage_branch(a) == lineage_branch(b)) {
        uint32_t at;
        array_search(at, 0, cuts->count, cuts->items[at] < a);
        return at == cuts->count || cuts->items[at] >= b;
    }
    return provenance_contains(provenance, b, a) &&
           !separates(provenance, compaction->copies, a, b) && is_in_a_copy(compaction, b);
}

/* --- one key --- */

/* Is this record of the key's arrival by migration redundant? An atomic migration adds another with each change. */
static bool is_superseded_import(const Compaction *compaction, const KeyHistory *history,
                                 uint32_t index)
{
    const WriteRun *run = &history->runs[index];
    if (!(run->flags & WRITE_IMPORTS)) return false;
    for (uint32_t i = index + 1; i < history->count; i++) {
        const WriteRun *next = &history->runs[i];
        if (lineage_branch(next->last) == lineage_branch(run->last))
            return next->flags & WRITE_IMPORTS && share_fate(compaction, run->last, next->last);
    }
    return false;
}

static void list_exports(Compaction *compaction, KeyHistory *history)
{
    uint32_t kept = 0;
    array_clear(&compaction->exports);
    if (history->exported == 0) return;
    for (uint32_t i = 0; i < history->count; i++)
        if (!is_superseded_import(compaction, history, i)) history->runs[kept++] = history->runs[i];
    history->count = kept;
    array_push(NULL, &compaction->exports, history->exported);
    for (uint32_t i = 0; i < history->count; i++)
        if (history->runs[i].flags & WRITE_IMPORTS)
            array_push(NULL, &compaction->exports, history->runs[i].source);
}

static bool continues(const Compaction *compaction, const WriteRun *earlier, const WriteRun *run)
{
    if (earlier->flags & (MOVES | WRITE_REMOVES) || run->flags & (MOVES | WRITE_CREATES))
        return false;
    return share_fate(compaction, earlier->last, run->last);
}

/* Merges consecutive writes of one author into `series`, which has one entry per author. Returns its new length. */
static inline uint32_t join(WriteRun *series, uint32_t count, WriteRun run)
{
    uint8_t creates = count > 0 ? series[0].flags & WRITE_CREATES : 0;
    uint32_t at = 0;
    while (at < count && series[at].program != run.program) at++;
    if (at < count) {
        run.first = series[at].first;
        run.first_time = series[at].first_time;
        run.acked += series[at].acked;
        run.discarded += series[at].discarded;
        run.is_missing |= series[at].is_missing;
        run.unacked += series[at].unacked;
        run.unconfirmed += series[at].unconfirmed;
        run.flags |= series[at].flags & (WRITE_REPLACES | WRITE_COPIED);
        for (count--; at < count; at++) series[at] = series[at + 1];
    }
    /* cppcheck-suppress objectIndex ; `series` points into an array */
    series[count] = run;
    series[0].flags |= creates;
    return count + 1;
}

static void forget_series(KeyHistory *history, const WriteRun *series, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        uint64_t number = lineage_write(series[i].last);
        if (series[i].flags & WRITE_REPLACES && number > history->replaced)
            history->replaced = number;
    }
}

/* Must these writes be remembered? Yes if one is missing, and is either not yet counted as lost or a real client's. */
static bool has_missing_write(const WriteRun *series, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        if (series[i].is_missing &&
            (series[i].acked > series[i].discarded || series[i].program != PROGRAM_NONE))
            return true;
    return false;
}

/* Merges the writes of two successive lifetimes (creation to removal) of a key, such as a lock. Returns the length. */
static uint32_t join_lives(WriteRun *series, uint32_t count, uint32_t more)
{
    uint32_t length = count;
    series[count - 1].flags &= (uint8_t)~WRITE_REMOVES;
    series[count].flags &= (uint8_t)~WRITE_CREATES;
    for (uint32_t i = 0; i < more; i++) length = join(series, length, series[count + i]);
    return length;
}

static bool is_all_missing(const WriteRun *series, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        if (!series[i].is_missing) return false;
    return true;
}

static void merge_runs(const Compaction *compaction, KeyHistory *history)
{
    WriteRun *runs = history->runs;
    uint32_t start = 0, length = 0; /* the range of the key's write entries that is being merged */
    /* The range of entries for the key's last lifetime (creation to removal) whose writes are all missing. */
    uint32_t life = 0, life_end = 0;
    for (uint32_t i = 0; i < history->count; i++) {
        if (length > 0 && !continues(compaction, &runs[start + length - 1], &runs[i])) {
            start += length;
            length = 0;
        }
        length = join(runs + start, length, runs[i]);
        if (!(runs[start].flags & WRITE_CREATES && runs[start + length - 1].flags & WRITE_REMOVES))
            continue;
        if (!has_missing_write(runs + start, length)) {
            forget_series(history, runs + start, length);
            length = 0;
        } else if (is_all_missing(runs + start, length)) {
            if (start > 0 && life_end == start &&
                share_fate(compaction, runs[start - 1].last, runs[start].last)) {
                length = join_lives(runs + life, start - life, length);
                start = life;
            }
            life = start;
            life_end = start + length;
        }
    }
    history->count = start + length;
}

/* Are these acknowledged changes of an existing key, whose order among each other no count depends on? The audit of
 * real clients does depend on it. */
static bool is_plain_update(const KeyHistory *history, const WriteRun *run)
{
    return (run->flags & ~WRITE_REPLACES) == 0 && run->program == PROGRAM_NONE && run->acked > 0 &&
           run->unacked == 0 && run->expire_ms == 0 && run->first > history->replaced;
}

/* Returns the next entry of the same branch if only plain updates lead there, and otherwise NULL. */
static WriteRun *next_of_branch(const KeyHistory *history, uint32_t index)
{
    for (uint32_t i = index; i < history->count && is_plain_update(history, &history->runs[i]); i++)
        if (i > index &&
            lineage_branch(history->runs[i].last) == lineage_branch(history->runs[index].last))
            return &history->runs[i];
    return NULL;
}

/* In a split brain, two primaries write a key alternately, so that no neighbouring entries can be merged. */
static void merge_alternating(const Compaction *compaction, KeyHistory *history)
{
    uint32_t kept = 1;
    for (uint32_t i = 1; i < history->count; i++) {
        WriteRun run = history->runs[i];
        WriteRun *next =
            is_plain_update(history, &history->runs[kept - 1]) ? next_of_branch(history, i) : NULL;
        if (next && next->is_missing == run.is_missing &&
            share_fate(compaction, run.last, next->last)) {
            join(&run, 1, *next);
            *next = run;
        } else {
            history->runs[kept++] = run;
        }
    }
    history->count = kept;
}

static void shrink(Mem *mem, KeyHistory *history)
{
    uint32_t capacity = history->count + 1;
    if (history->capacity <= 2 * capacity) return;
    WriteRun *runs = mem_alloc(mem, capacity * sizeof(*runs));
    memcpy(runs, history->runs, history->count * sizeof(*runs));
    mem_free(mem, history->runs, history->capacity * sizeof(*runs));
    history->runs = runs;
    history->capacity = capacity;
}

static void remove_key(Provenance *provenance, KeyHistory *history)
{
    KeyHistory **place = &provenance->table[history->hash & (provenance->places - 1)];
    while (*place != history) place = &(*place)->next;
    *place = history->next;
    provenance->key_count--;
    if (history->unsettled > 0) provenance->unsettled.items[history->unsettled - 1] = NULL;
    mem_free(provenance->mem, history->runs, history->capacity * sizeof(WriteRun));
    mem_free(provenance->mem, history, sizeof(*history) + history->size);
}

/* Merges the writes in one key's history. Returns whether the next compaction must visit the key again. */
static bool compact_key(Compaction *compaction, KeyHistory *history)
{
    provenance_unsettle(compaction->provenance, history);
    list_exports(compaction, history);
    merge_runs(compaction, history);
    if (history->count == 0) {
        remove_key(compaction->provenance, history);
        return false;
    }
    merge_alternating(compaction, history);
    if (--history->rounds > 0) return true;
    shrink(compaction->provenance->mem, history);
    return false;
}

/* Prefetches the histories ahead of `index`, which have left the CPU cache since they were written. */
__attribute__((always_inline)) static inline void prefetch_keys(const Provenance *provenance,
                                                                uint32_t index)
{
    if (index + 2 * KEYS_AHEAD >= provenance->changed.count) return;
    const KeyHistory *near = provenance->changed.items[index + KEYS_AHEAD];
    __builtin_prefetch(provenance->changed.items[index + 2 * KEYS_AHEAD]);
    __builtin_prefetch(near->runs);
    if (near->count > 1) __builtin_prefetch(&near->runs[near->count - 1]);
}

void provenance_compact(Provenance *provenance, const Lineages *copies)
{
    Compaction compaction = {.provenance = provenance, .copies = copies};
    uint32_t kept = 0;
    list_cuts(&compaction);
    for (uint32_t i = 0; i < provenance->changed.count; i++) {
        KeyHistory *history = provenance->changed.items[i];
        prefetch_keys(provenance, i);
        if (compact_key(&compaction, history)) provenance->changed.items[kept++] = history;
    }
    provenance->changed.count = kept;
    provenance->compacted_count = provenance->write_count;
    array_deinit(NULL, &compaction.cuts);
    array_deinit(NULL, &compaction.exports);
}
