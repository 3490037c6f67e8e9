/* bitpool.h -- A BitPool interns immutable bit sets, such as sets of slots, so that equal sets have equal ids.
 *
 * A thousand nodes hold a million peer entries. Entries and messages store only an id, so one comparison shows that a
 * set is unchanged. Id 0 is the empty set. A reshard makes two sets for each slot that it moves, so a set is stored as
 * its ranges, and expanded to a bitmap (2 kB for slots) only while it is in use. */
#ifndef BASE_BITPOOL_H
#define BASE_BITPOOL_H

#include "sim/base/bitset.h"
#include "sim/base/mem.h"

#include <stdint.h>

#define BITPOOL_BITS_MAX 16384

typedef struct BitPool BitPool;

/* A pool of sets of `bits` bits (a multiple of 64, at most BITPOOL_BITS_MAX) living in `mem`. */
BitPool *bitpool_create(Mem *mem, uint32_t bits);
void bitpool_destroy(BitPool *pool);

/* Returns the id of the set that equals `words`, and adds the set if it is new. */
uint32_t bitpool_intern(BitPool *pool, const uint64_t *words);
/* Returns the id of set `id` with its 64-bit words in `span` replaced from `words`, of which no others are read. */
uint32_t bitpool_intern_changed(BitPool *pool, uint32_t id, const uint64_t *words, WordSpan span);
/* Returns a range of 64-bit words outside of which the bitmaps of the sets `a` and `b` are equal. */
WordSpan bitpool_difference(const BitPool *pool, uint32_t a, uint32_t b);
uint32_t bitpool_count(const BitPool *pool); /* number of sets, including the empty set */
uint32_t bitpool_members(const BitPool *pool, uint32_t id); /* how many bits are set */
bool bitpool_has(const BitPool *pool, uint32_t id, uint32_t bit);

/* Returns set `id` as a bitmap, which is valid until the set is removed from the pool or bitpool_release is called. */
const uint64_t *bitpool_words(const BitPool *pool, uint32_t id);
/* Frees the bitmaps that bitpool_words has cached, if many sets were added since. No such bitmap may be in use. */
void bitpool_release(BitPool *pool);

/* Removes all sets but the first `count`, which must be at least 1, so that the empty set stays. */
void bitpool_trim(BitPool *pool, uint32_t count);
/* How many sets, from id 0 on, are the same in both pools. */
uint32_t bitpool_common(const BitPool *a, const BitPool *b);
/* Makes `to` hold exactly the first `count` sets of `from`. Leading sets that `to` already stores are not copied. */
void bitpool_assign(BitPool *to, const BitPool *from, uint32_t count);

#endif
