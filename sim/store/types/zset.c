/* zset.c -- a sorted set: a RankTree in order beside a Dict from member to score. */
#include "sim/store/types/zset.h"

#include "sim/store/types/rank_tree.h"

struct Zset {
    Dict *members;
    RankTree items; /* of ZsetItem */
};

#define SKIPLIST       UINT32_MAX /* so many members, its history says */
#define LISTPACK_COUNT 128        /* zset-max-listpack-entries */
#define LISTPACK_VALUE 64         /* zset-max-listpack-value */

Zset *zset_create(Mem *mem)
{
    Zset *zset = mem_alloc(mem, sizeof(*zset));
    zset->members = dict_create(mem);
    return zset;
}

void zset_destroy(Zset *zset, Mem *mem)
{
    if (!zset) return;
    dict_destroy(zset->members, mem);
    rank_tree_deinit(&zset->items, mem);
    mem_free(mem, zset, sizeof(*zset));
}

uint32_t zset_count(const Zset *zset)
{
    return zset->items.count;
}

uint64_t zset_bytes(const Zset *zset)
{
    return dict_bytes(zset->members) + 8 * (uint64_t)zset->items.count;
}

Dict *zset_members(const Zset *zset)
{
    return zset->members;
}

const DictHistory *zset_history(const Zset *zset)
{
    return dict_history(zset->members);
}

void zset_set_history(Zset *zset, DictHistory history)
{
    dict_set_history(zset->members, history);
}

bool zset_score(const Zset *zset, Slice member, double *score)
{
    const DictEntry *entry = dict_find(zset->members, member);
    if (entry) *score = entry->score;
    return entry != NULL;
}

static bool is_before(const void *first, const void *second)
{
    const ZsetItem *item = first, *other = second;
    if (item->score != other->score) return item->score < other->score;
    return slice_compare(item->member, other->member) < 0;
}

static bool has_score_at_most(const void *item, const void *score)
{
    return ((const ZsetItem *)item)->score <= *(const double *)score;
}

/* How many items stand before (score, member). */
static uint32_t place_of(const Zset *zset, double score, Slice member)
{
    return rank_tree_search(&zset->items, is_before, &(ZsetItem){score, member});
}

uint32_t zset_lower(const Zset *zset, double score, bool or_equal)
{
    return or_equal ? place_of(zset, score, slice_of(""))
                    : rank_tree_search(&zset->items, has_score_at_most, &score);
}

bool zset_rank(const Zset *zset, Slice member, uint32_t *rank)
{
    double score;
    if (!zset_score(zset, member, &score)) return false;
    *rank = place_of(zset, score, member);
    return true;
}

ZsetItem zset_at(const Zset *zset, uint32_t rank)
{
    return *(const ZsetItem *)rank_tree_at(&zset->items, rank);
}

bool zset_is_skiplist(const Zset *zset)
{
    const DictHistory *history = dict_history(zset->members);
    return history->most > LISTPACK_COUNT || history->longest > LISTPACK_VALUE;
}

void zset_make_skiplist(Zset *zset)
{
    DictHistory history = *dict_history(zset->members);
    history.most = SKIPLIST;
    dict_set_history(zset->members, history);
}

bool zset_put(Zset *zset, Slice member, double score, Mem *mem)
{
    bool added;
    DictEntry *entry = dict_need(zset->members, member, &added, mem);
    if (score == 0 && !zset_is_skiplist(zset)) score = 0; /* not -0 */
    Slice own = blob_slice(entry->field);                 /* its block stays where it is */
    if (!added) {
        if (entry->score == score) return false;
        rank_tree_remove(&zset->items, place_of(zset, entry->score, own), mem);
    }
    entry->score = score;
    ZsetItem item = {score, own};
    rank_tree_insert(&zset->items, place_of(zset, score, own), &item, sizeof(item), mem);
    return added;
}

bool zset_remove(Zset *zset, Slice member, Mem *mem)
{
    uint32_t rank;
    if (!zset_rank(zset, member, &rank)) return false;
    rank_tree_remove(&zset->items, rank, mem);
    dict_remove(zset->members, member, mem);
    return true;
}
