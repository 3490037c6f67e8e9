/* pager.h -- A Pager moves the old part of a growing memory block to a temporary file, where it stays readable at the
 * same address. The window uses it for data that grows with the run, because its figures keep pointers into that data.
 * Data that can be read back by copying uses a Spill (spill.h) instead.
 *
 * The libraries use no files, so the program provides the Pager (viz/os/spill_file.h). Without one, or when the file
 * cannot be written, the data stays in memory. */
#ifndef BASE_PAGER_H
#define BASE_PAGER_H

#include "sim/base/array.h"

typedef struct Pager Pager;

typedef struct PagedBlock {
    const Pager *pager;
    uint8_t *bytes;
    size_t size;
} PagedBlock;

struct Pager {
    PagedBlock *(*create)(size_t size);
    void (*grow)(PagedBlock *block, size_t size); /* keeps the contents, but moves them */
    /* Call this for every change of the bytes from `offset` on. Bytes well before that offset may leave the memory. */
    void (*note_change)(PagedBlock *block, size_t offset);
    void (*release)(PagedBlock *block); /* frees the memory into which old bytes were read back */
    /* Returns these bytes without reading them back into the block; they are copied to `buffer` if necessary. */
    const void *(*peek)(const PagedBlock *block, size_t offset, size_t size, void *buffer);
    void (*destroy)(PagedBlock *block);
};

/* An array that is read and cleared like an ARRAY_OF. While it is short, it lies on the heap and `block` is NULL. */
#define PAGED_ARRAY_OF(T)                                                                          \
    struct {                                                                                       \
        T *items;                                                                                  \
        uint32_t count, capacity;                                                                  \
        PagedBlock *block;                                                                         \
    }

/* `pager` may be NULL. */
#define paged_push(pager, array, ...)                                                              \
    ((void)((array)->count == (array)->capacity &&                                                 \
            ((array)->items = paged_grow((pager), &(array)->block, (array)->items,                 \
                                         &(array)->capacity, ARRAY_ITEM_SIZE(array)))),            \
     paged_note_change((array), (array)->count),                                                   \
     (void)((array)->items[(array)->count++] = (__VA_ARGS__)))
void *paged_grow(const Pager *pager, PagedBlock **block, void *items, uint32_t *capacity,
                 size_t size);

/* Call this when items from `index` on are changed other than by paged_push. */
#define paged_note_change(array, index)                                                            \
    ((array)->block                                                                                \
         ? (array)->block->pager->note_change((array)->block, (index) * ARRAY_ITEM_SIZE(array))    \
         : (void)0)

#define paged_deinit(array)                                                                        \
    ((array)->block ? ((array)->block->pager->destroy((array)->block), (array)->block = NULL,      \
                       (void)((array)->items = NULL))                                              \
                    : (void)0,                                                                     \
     array_deinit(NULL, (array)))

#endif
