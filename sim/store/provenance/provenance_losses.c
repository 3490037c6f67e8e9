/* provenance_losses.c -- counts the acknowledged writes that are lost or at risk, over all keys. */
#include "sim/store/provenance/provenance_losses.h"

#include "sim/base/hash/hash.h"

/* The copies of the data that have any write of one branch (a chain of consecutive writes made by one server). */
typedef struct BranchCopies {
    Lineage reach; /* the last write of this chain of writes that any copy of the data has */
    Lineages copies;
    const KeyHistory *chosen_for; /* the last key checked against these copies; avoids repeats */
} BranchCopies;

typedef struct LossCount {
    Provenance *provenance;
    const DataCopies *copies;
    /* For each chain of writes, the data copies that have part of it: those that clients will see, and stale ones. */
    BranchCopies *current, *outdated;
    Lineages chosen;
    ARRAY_OF(uint8_t) fates, fates_of_all;
} LossCount;

static BranchCopies *index_copies(const Provenance *provenance, const Lineages *copies)
{
    BranchCopies *index = mem_alloc(NULL, provenance->branches.count * sizeof(*index));
    for (uint32_t i = 0; i < copies->count; i++) {
        for (Lineage at = copies->items[i]; lineage_branch(at) > 0;
             at = provenance->branches.items[lineage_branch(at)].parent) {
            BranchCopies *branch = &index[lineage_branch(at)];
            if (at > branch->reach) branch->reach = at;
            array_push(NULL, &branch->copies, copies->items[i]);
        }
    }
    return index;
}

static void free_index(const Provenance *provenance, BranchCopies *index)
{
    for (uint32_t i = 0; i < provenance->branches.count; i++) array_deinit(NULL, &index[i].copies);
    mem_free(NULL, index, provenance->branches.count * sizeof(*index));
}

uint64_t provenance_hash_gaps(const Provenance *provenance, const DataCopies *copies)
{
    uint64_t hash = 0;
    BranchCopies *current = index_copies(provenance, &copies->current);
    BranchCopies *outdated = index_copies(provenance, &copies->outdated);
    for (uint32_t i = 1; i < provenance->branches.count; i++) {
        Lineage tip = provenance->branches.items[i].tip;
        Lineage dropped = provenance->branches.items[i].dropped;
        if (dropped != 0) hash = hash_u64(hash, dropped);
        for (uint32_t k = 0; dropped != 0 && k < outdated[i].copies.count; k++)
            hash = hash_u64(hash,
                            provenance_contains(provenance, outdated[i].copies.items[k], dropped));
        if (current[i].reach < tip)
            hash = hash_u64(hash_u64(hash_u64(hash, tip), current[i].reach), outdated[i].reach);
    }
    free_index(provenance, current);
    free_index(provenance, outdated);
    return hash;
}

/* --- one key --- */

static bool is_held(const LossCount *count, const WriteRun *run)
{
    return run->last <= count->current[lineage_branch(run->last)].reach;
}

static bool is_plainly_kept(const LossCount *count, const KeyHistory *history)
{
    for (uint32_t i = 0; i < history->count; i++)
        if (history->runs[i].flags & WRITE_DROPS || !is_held(count, &history->runs[i]))
            return false;
    return true;
}

/* Writes to a key that was deleted or has expired normally do not count as lost. This counts them as lost after all if
 * they were already missing while the key existed, because clients could then see their absence. */
static void keep_risks(LossCount *count, const KeyHistory *history)
{
    for (uint32_t i = 0; i < history->count; i++) {
        const WriteRun *run = &history->runs[i];
        if (!run->is_missing || is_held(count, run)) continue;
        bool is_gone = run->last > count->outdated[lineage_branch(run->last)].reach;
        bool is_excused = count->fates.items[i] == FATE_KEPT ||
                          (is_gone && count->fates_of_all.items[i] == FATE_KEPT);
        if (!is_excused || provenance_is_exported(count->provenance, history, run->last)) continue;
        count->fates.items[i] = FATE_LOST;
        if (is_gone) count->fates_of_all.items[i] = FATE_LOST;
    }
}

/* Collects the copies of the data that can contain writes to this key. It visits each server's chain of writes only
 * once, because two primaries can write the key alternately thousands of times. */
static void choose_copies(LossCount *count, const KeyHistory *history, BranchCopies *index)
{
    for (uint32_t i = 0; i < history->count; i++) {
        BranchCopies *branch = &index[lineage_branch(history->runs[i].last)];
        for (uint32_t k = 0; branch->chosen_for != history && k < branch->copies.count; k++)
            array_push(NULL, &count->chosen, branch->copies.items[k]);
        branch->chosen_for = history;
    }
}

/* Returns a key that predates the first recorded write and has come back because its deletion was lost; else NULL. */
static const Key *find_original(const LossCount *count, const KeyHistory *history)
{
    const Key *key = NULL;
    bool lacks_deletion = false;
    if (history->runs[0].flags & WRITE_CREATES) return NULL;
    for (uint32_t i = 0; i < history->count; i++)
        lacks_deletion |=
            history->runs[i].flags & WRITE_REMOVES && !is_held(count, &history->runs[i]);
    for (uint32_t i = 0; lacks_deletion && !key && i < count->copies->keyspaces.count; i++) {
        const Keyspace *keys =
            keyspace_find_database(count->copies->keyspaces.items[i], history->database);
        if (keys) key = keyspace_find(keys, (Slice){history->name, history->size});
    }
    return key;
}

/* Redis 7.0 does not replicate the deletion of the keys of a lost slot, so a replica can keep the result of a write
 * that its lineage lacks. */
static bool has_survived_drop(const LossCount *count, const KeyHistory *history, uint32_t index)
{
    const WriteRun *run = &history->runs[index], *end = history->runs + history->count;
    while (run + 1 < end && !(run[1].flags & WRITE_DROPS)) run++;
    if (run + 1 == end || run->digest == 0 ||
        !provenance_contains(count->provenance, run->last, history->runs[index].last))
        return false;
    for (uint32_t i = 0; i < count->copies->memories.count; i++) {
        const Keyspace *keys =
            keyspace_find_database(count->copies->memories.items[i], history->database);
        const Key *key = keys ? keyspace_find(keys, (Slice){history->name, history->size}) : NULL;
        if (key && provenance_digest(key) == run->digest) return true;
    }
    return false;
}

/* Returns false if the result can change while the key's writes, and the copies that have them, stay the same. That is
 * so if it depends on the keys in memory or on a reply, or if keep_risks has yet to see a new value of `is_missing`. */
static bool count_key(LossCount *count, const KeyHistory *history, WriterLosses *losses)
{
    bool is_stable = true, is_removed = false, has_changed = false;
    Holding holding = {&count->chosen, find_original(count, history), count->copies->now_ms};
    array_reserve(NULL, &count->fates, history->count);
    array_reserve(NULL, &count->fates_of_all, history->count);
    array_clear(&count->chosen);
    choose_copies(count, history, count->current);
    provenance_judge(count->provenance, history, &holding, count->fates.items);
    choose_copies(count, history, count->outdated);
    provenance_judge(count->provenance, history, &holding, count->fates_of_all.items);
    keep_risks(count, history);
    for (uint32_t i = 0; i < history->count; i++) {
        WriteRun *run = &history->runs[i];
        run->is_at_risk = false;
        is_stable &= !(run->flags & WRITE_DROPS);
        is_removed |= (run->flags & WRITE_REMOVES) != 0;
        if (run->flags & (WRITE_DROPS | WRITE_IMPORTS)) continue;
        bool was_missing = run->is_missing;
        bool has_expired = run->expire_ms != 0 && run->expire_ms <= holding.now_ms;
        run->is_missing = count->fates.items[i] != FATE_KEPT && (run->is_missing || !has_expired);
        has_changed |= run->is_missing != was_missing;
        if (!run->is_missing) continue;
        is_stable &= run->unacked == 0;
        WriterLosses *writer = &losses[provenance_writer(count->provenance, run->last)];
        if (count->fates_of_all.items[i] == FATE_KEPT || has_survived_drop(count, history, i)) {
            run->is_at_risk = true;
            writer->at_risk += run->acked - run->discarded;
            continue;
        }
        writer->discarded += run->acked - run->discarded;
        run->discarded = run->acked;
    }
    return is_stable && (!is_removed || (!has_changed && history->runs[0].flags & WRITE_CREATES));
}

/* --- all keys --- */

/* Adds the key's writes at risk to the totals of the settled keys if `sign` is 1, and subtracts them if it is -1. */
static void add_settled(Provenance *provenance, const KeyHistory *history, int sign)
{
    for (uint32_t i = 0; i < history->count; i++) {
        const WriteRun *run = &history->runs[i];
        if (run->is_at_risk)
            provenance->branches.items[lineage_branch(run->last)].settled_at_risk +=
                (uint64_t)sign * (run->acked - run->discarded);
    }
}

static void list_unsettled(Provenance *provenance, KeyHistory *history)
{
    array_push(provenance->mem, &provenance->unsettled, history);
    history->unsettled = provenance->unsettled.count;
}

void provenance_unsettle(Provenance *provenance, KeyHistory *history)
{
    if (provenance->settled_count == 0 || history->unsettled > 0) return;
    add_settled(provenance, history, -1);
    list_unsettled(provenance, history);
}

/* Returns a hash of which of the first `number` writes each copy has. */
static uint64_t hash_copies(const Provenance *provenance, const Lineages *copies, uint64_t number)
{
    uint64_t hash = HASH_START;
    for (uint32_t i = 0; i < copies->count; i++) {
        Lineage copy = copies->items[i];
        bool has_all = lineage_write(copy) >= number ||
                       copy == provenance->branches.items[lineage_branch(copy)].tip;
        hash = hash_u64(hash, has_all ? lineage_branch(copy) : copy);
    }
    return hash;
}

static uint64_t hash_settled(const Provenance *provenance, const DataCopies *copies)
{
    return hash_u64(hash_copies(provenance, &copies->current, provenance->settled_count),
                    hash_copies(provenance, &copies->outdated, provenance->settled_count));
}

static void visit_key(LossCount *count, KeyHistory *history, WriterLosses *losses)
{
    Provenance *provenance = count->provenance;
    bool is_settled = true;
    history->unsettled = 0;
    if (history->count == 0) return;
    if (!is_plainly_kept(count, history)) is_settled = count_key(count, history, losses);
    else
        for (uint32_t i = 0; i < history->count; i++)
            history->runs[i].is_missing = history->runs[i].is_at_risk = false;
    if (is_settled &&
        lineage_write(history->runs[history->count - 1].last) <= provenance->settled_count)
        add_settled(provenance, history, 1);
    else list_unsettled(provenance, history);
}

/* Only the writes before the previous count can settle, because later ones may be on their way to replicas. */
static void visit_keys(LossCount *count, WriterLosses *losses)
{
    Provenance *provenance = count->provenance;
    uint32_t listed = provenance->unsettled.count;
    bool visits_all = provenance->settled_count == 0 ||
                      provenance->settled_hash != hash_settled(provenance, count->copies);
    provenance->settled_count =
        provenance->settled_count > 0 ? provenance->counted_count : provenance->write_count;
    provenance->counted_count = provenance->write_count;
    provenance->settled_hash = hash_settled(provenance, count->copies);
    for (uint32_t i = 1; i < provenance->branches.count; i++) {
        Branch *branch = &provenance->branches.items[i];
        if (visits_all) branch->settled_at_risk = 0;
        losses[branch->host].at_risk += branch->settled_at_risk;
    }
    array_clear(&provenance->unsettled); /* it is refilled in place */
    for (uint32_t i = 0; !visits_all && i < listed; i++)
        if (provenance->unsettled.items[i])
            visit_key(count, provenance->unsettled.items[i], losses);
    for (uint32_t i = 0; visits_all && i < provenance->places; i++)
        for (KeyHistory *history = provenance->table[i]; history; history = history->next)
            visit_key(count, history, losses);
}

void provenance_count_losses(Provenance *provenance, const DataCopies *copies, WriterLosses *losses)
{
    LossCount count = {.provenance = provenance,
                       .copies = copies,
                       .current = index_copies(provenance, &copies->current),
                       .outdated = index_copies(provenance, &copies->outdated)};
    visit_keys(&count, losses);
    free_index(provenance, count.current);
    free_index(provenance, count.outdated);
    array_deinit(NULL, &count.chosen);
    array_deinit(NULL, &count.fates);
    array_deinit(NULL, &count.fates_of_all);
}
