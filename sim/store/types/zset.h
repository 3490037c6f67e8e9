/* zset.h -- A Zset stores the value of a sorted set. Members are ordered by score and then by their bytes, and can be
 * found by name or by rank.
 *
 * It consists of a RankTree of the members in order, and a Dict from member to score. Scores are never NaN. */
#ifndef STORE_ZSET_H
#define STORE_ZSET_H

#include "sim/store/types/dict.h"

typedef struct ZsetItem {
    double score;
    Slice member; /* borrows the bytes from the sorted set's table of members */
} ZsetItem;

Zset *zset_create(Mem *mem);
void zset_destroy(Zset *zset, Mem *mem);
uint32_t zset_count(const Zset *zset);
uint64_t zset_bytes(const Zset *zset);
Dict *zset_members(const Zset *zset); /* the member-to-score table; do not change entries */
const DictHistory *zset_history(const Zset *zset);
/* Gives a copy the largest sizes that its original ever had, and so the same encoding. Call it before filling it. */
void zset_set_history(Zset *zset, DictHistory history);
/* Sets *score to the member's score. Returns false if there is no such member. */
bool zset_score(const Zset *zset, Slice member, double *score);
bool zset_rank(const Zset *zset, Slice member, uint32_t *rank); /* from 0, lowest score first */
ZsetItem zset_at(const Zset *zset, uint32_t rank);
/* Has the set ever been too large for a listpack? This matters because a listpack stores a score of -0 as 0. */
bool zset_is_skiplist(const Zset *zset);
/* Forces the skiplist encoding, however small the set is, as SORT does, and ZUNION etc. for their temporary result. */
void zset_make_skiplist(Zset *zset);
/* Adds the member or changes its score; true when it was added. */
bool zset_put(Zset *zset, Slice member, double score, Mem *mem);
bool zset_remove(Zset *zset, Slice member, Mem *mem);
/* Returns the rank of the first item whose score is above `score`, or equal to it if `or_equal`. */
uint32_t zset_lower(const Zset *zset, double score, bool or_equal);

#endif
