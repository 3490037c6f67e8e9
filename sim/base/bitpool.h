/* bitpool.h -- immutable, interned bit sets: equal contents, equal id.
 *
 * A thousand nodes hold a million peer entries. Each entry keeps an id, a message carries an id, and "nothing new" is
 * one comparison. Id 0 is the empty set. A reshard makes two sets for each slot that it moves, so a set is stored as
 * its ranges, and expanded to a bitmap (2 kB for slots) only while it is in use. */
#ifndef BASE_BITPOOL_H
#define BASE_BITPOOL_H

#include "sim/base/bitset.h"
#include "sim/base/mem.h"

#include <stdbool.h>
#include <stdint.h>

#define BITPOOL_BITS_MAX 16384

typedef struct BitPool BitPool; /* opaque; sim/base/bitpool.c */

/* A pool of sets of `bits` bits (a multiple of 64, at most BITPOOL_BITS_MAX) living in `mem`. */
BitPool *bitpool_create(Mem *mem, uint32_t bits);
void bitpool_destroy(BitPool *pool);

/* The id of the set equal to `words`, new or old. */
uint32_t bitpool_intern(BitPool *pool, const uint64_t *words);
/* The same for set `id` with its words in `span` replaced. `words` is read only there. */
uint32_t bitpool_intern_changed(BitPool *pool, uint32_t id, const uint64_t *words, WordSpan span);
/* A span outside of which the two sets are equal. */
WordSpan bitpool_difference(const BitPool *pool, uint32_t a, uint32_t b);
uint32_t bitpool_count(const BitPool *pool); /* sets so far, the empty one included */
uint32_t bitpool_members(const BitPool *pool, uint32_t id); /* how many bits are set */
bool bitpool_has(const BitPool *pool, uint32_t id, uint32_t bit);

/* The set as a bitmap, valid until the set is forgotten or bitpool_release is called. */
const uint64_t *bitpool_words(const BitPool *pool, uint32_t id);
/* The owner calls this where no result of bitpool_words is in use. It frees the bitmaps if many sets were added
 * since it last did. */
void bitpool_release(BitPool *pool);

/* Forgets all sets but the first `count`, at least the empty one. */
void bitpool_trim(BitPool *pool, uint32_t count);
/* How many sets, from id 0 on, are the same in both pools. */
uint32_t bitpool_common(const BitPool *a, const BitPool *b);
/* Makes `to` hold exactly the first `count` sets of `from`. It copies only those that it has never held. */
void bitpool_assign(BitPool *to, const BitPool *from, uint32_t count);

#endif
