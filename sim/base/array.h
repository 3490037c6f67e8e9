/* array.h -- These macros implement a growable array of any element type. Its memory comes from a Mem, so that the
 * arrays of a simulator are part of its snapshots.
 *
 *     typedef ARRAY_OF(SimTime) Times;
 *     array_push(mem, &times, value);   array_reserve(mem, &times, n);
 *     array_clear(&times);              array_deinit(mem, &times);
 *
 * An all-zero array is empty and valid. Growth doubles. Elements may move at every push. */
#ifndef BASE_ARRAY_H
#define BASE_ARRAY_H

#include "sim/base/mem.h"

#include <stdint.h>

#define ARRAY_OF(T)                                                                                \
    struct {                                                                                       \
        T *items;                                                                                  \
        uint32_t count;                                                                            \
        uint32_t capacity;                                                                         \
    }

#define ARRAY_LENGTH(a) (sizeof(a) / sizeof((a)[0]))
/* NOLINTNEXTLINE(bugprone-sizeof-expression): the items may be pointers */
#define ARRAY_ITEM_SIZE(array) sizeof(*(array)->items)

/* Makes room for at least `wanted` elements of `size` bytes; returns the new items and sets *capacity. */
void *array_grow(Mem *mem, void *items, uint32_t *capacity, uint32_t wanted, size_t size);

#define array_reserve(mem, array, wanted)                                                          \
    ((void)((array)->capacity < (uint32_t)(wanted)                                                 \
                ? ((array)->items = array_grow((mem), (array)->items, &(array)->capacity,          \
                                               (uint32_t)(wanted), ARRAY_ITEM_SIZE(array)))        \
                : (array)->items))

#define array_push(mem, array, ...)                                                                \
    (array_reserve((mem), (array), (array)->count + 1),                                            \
     (void)((array)->items[(array)->count++] = (__VA_ARGS__)))

#define array_clear(array) ((void)((array)->count = 0))

/* Removes element i, keeping the order of the others. */
#define array_remove(array, i)                                                                     \
    array_remove_at((array)->items, &(array)->count, (i), ARRAY_ITEM_SIZE(array))
void array_remove_at(void *items, uint32_t *count, uint32_t index, size_t size);

/* Binary search: sets `at`, a uint32_t variable, to the first index in [low, high) for which `is_before` is false, or
 * to `high`. `is_before` is an expression in `at` that is true for all lower indices and false for all higher ones. */
#define array_search(at, low, high, is_before)                                                     \
    do {                                                                                           \
        uint32_t from_ = (low), to_ = (high);                                                      \
        while (from_ < to_) {                                                                      \
            (at) = from_ + (to_ - from_) / 2;                                                      \
            if (is_before) from_ = (at) + 1;                                                       \
            else to_ = (at);                                                                       \
        }                                                                                          \
        (at) = from_;                                                                              \
    } while (0)

/* Counts the elements whose key is at most `number`. The key is a uint64_t at the start of each element, such as a
 * record number, and the array must be sorted by it. */
#define array_until(array, number)                                                                 \
    array_count_until((array)->items, (array)->count, ARRAY_ITEM_SIZE(array), (number))
uint32_t array_count_until(const void *items, uint32_t count, size_t size, uint64_t number);

#define array_deinit(mem, array)                                                                   \
    (mem_free((mem), (array)->items, (array)->capacity * ARRAY_ITEM_SIZE(array)),                  \
     (void)((array)->items = NULL, (array)->count = 0, (array)->capacity = 0))

#endif
