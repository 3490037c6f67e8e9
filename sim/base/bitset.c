/* bitset.c -- counting and walking bits. */
#include "sim/base/bitset.h"

#include <string.h>

static bool are_empty(const uint64_t words[4])
{
    return (words[0] | words[1] | words[2] | words[3]) == 0;
}

WordSpan bitset_span(const uint64_t *words, uint32_t word_count)
{
    WordSpan span = {0, word_count};
    /* Most sets of slots are empty or narrow, so empty words are skipped four at a time. */
    while (span.end >= 4 && are_empty(words + span.end - 4)) span.end -= 4;
    while (span.end > 0 && words[span.end - 1] == 0) span.end--;
    while (span.first + 4 <= span.end && are_empty(words + span.first)) span.first += 4;
    while (span.first < span.end && words[span.first] == 0) span.first++;
    return span;
}

void bitset_add_range(uint64_t *words, uint32_t first, uint32_t end)
{
    if (first >= end) return;
    uint32_t low = first / 64, high = (end - 1) / 64;
    uint64_t head = UINT64_MAX << first % 64, tail = UINT64_MAX >> (63 - (end - 1) % 64);
    if (low == high) {
        words[low] |= head & tail;
        return;
    }
    words[low] |= head;
    memset(words + low + 1, 0xFF, (high - low - 1) * sizeof(uint64_t));
    words[high] |= tail;
}

void bitset_add_set(uint64_t *all, uint64_t *repeated, const uint64_t *set, WordSpan span)
{
    for (uint32_t i = span.first; i < span.end; i++) {
        repeated[i] |= all[i] & set[i];
        all[i] |= set[i];
    }
}

uint32_t bitset_count(const uint64_t *words, uint32_t word_count)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < word_count; i++) {
        /* Slots lie in ranges, so most words are empty or full; popcount may be a library call. */
        if (words[i] == UINT64_MAX) count += 64;
        else if (words[i] != 0) count += (uint32_t)__builtin_popcountll(words[i]);
    }
    return count;
}

/* The first bit at or after `from` that is set in words xor flip. */
static uint32_t next(const uint64_t *words, uint32_t bit_count, uint32_t from, uint64_t flip)
{
    if (from >= bit_count) return bit_count;
    uint32_t index = from / 64;
    uint64_t word = (words[index] ^ flip) & (UINT64_MAX << (from % 64));
    while (word == 0) {
        index++;
        while ((index + 4) * 64 <= bit_count &&
               ((words[index] ^ flip) | (words[index + 1] ^ flip) | (words[index + 2] ^ flip) |
                (words[index + 3] ^ flip)) == 0)
            index += 4;
        if (index * 64 >= bit_count) return bit_count;
        word = words[index] ^ flip;
    }
    uint32_t bit = index * 64 + (uint32_t)__builtin_ctzll(word);
    return bit < bit_count ? bit : bit_count;
}

uint32_t bitset_next(const uint64_t *words, uint32_t bit_count, uint32_t from)
{
    return next(words, bit_count, from, 0);
}

uint32_t bitset_next_clear(const uint64_t *words, uint32_t bit_count, uint32_t from)
{
    return next(words, bit_count, from, UINT64_MAX);
}
