/* bitset_compare.h -- These functions compare two bit sets (bitset.h) of the same number of words. */
#ifndef BASE_BITSET_COMPARE_H
#define BASE_BITSET_COMPARE_H

#include <stdint.h>

static inline bool bitset_intersects(const uint64_t *a, const uint64_t *b, uint32_t word_count)
{
    for (uint32_t i = 0; i < word_count; i++)
        if (a[i] & b[i]) return true;
    return false;
}

static inline bool bitset_is_subset(const uint64_t *part, const uint64_t *whole,
                                    uint32_t word_count)
{
    for (uint32_t i = 0; i < word_count; i++)
        if (part[i] & ~whole[i]) return false;
    return true;
}

#endif
