/* bitset.h -- These functions treat an array of 64-bit words as a fixed-size set, for example of slots or hosts. Bit i
 * is bit i%64 of word i/64. */
#ifndef BASE_BITSET_H
#define BASE_BITSET_H

#include <stdint.h>

#define BITSET_WORDS(bits) (((bits) + 63) / 64)

static inline bool bitset_has(const uint64_t *words, uint32_t bit)
{
    return (words[bit / 64] >> (bit % 64)) & 1;
}

static inline void bitset_add(uint64_t *words, uint32_t bit)
{
    words[bit / 64] |= UINT64_C(1) << (bit % 64);
}

static inline void bitset_remove(uint64_t *words, uint32_t bit)
{
    words[bit / 64] &= ~(UINT64_C(1) << (bit % 64));
}

/* A range of word indices; `end` is exclusive. */
typedef struct WordSpan {
    uint32_t first, end;
} WordSpan;

/* Returns the smallest range of words that holds all set bits. */
WordSpan bitset_span(const uint64_t *words, uint32_t word_count);
/* Sets all bits in [first, end). */
void bitset_add_range(uint64_t *words, uint32_t first, uint32_t end);
/* Adds the words of `set` within `span` to `all`. The bits that `all` already had are also added to `repeated`. */
void bitset_add_set(uint64_t *all, uint64_t *repeated, const uint64_t *set, WordSpan span);
uint32_t bitset_count(const uint64_t *words, uint32_t word_count);
/* The first set bit at or after `from`, or bit_count when there is none. */
uint32_t bitset_next(const uint64_t *words, uint32_t bit_count, uint32_t from);
/* The first clear bit at or after `from`, or bit_count. */
uint32_t bitset_next_clear(const uint64_t *words, uint32_t bit_count, uint32_t from);

#endif
