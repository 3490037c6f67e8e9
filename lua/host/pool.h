/* pool.h -- A Pool is the allocator of a scenario's Lua state. Most Lua blocks are small and short-lived, so they come
 * from free lists in one area of fixed size. All other blocks come from the heap. */
#ifndef HOST_POOL_H
#define HOST_POOL_H

#include <stdbool.h>
#include <stddef.h>

#define POOL_STEP      16 /* block sizes are multiples of this */
#define POOL_BLOCK_MAX 512

typedef struct Pool { /* all zero when empty */
    char *area;
    size_t used;
    bool takes_large;   /* large blocks come from the area too, and are not reused */
    bool has_used_heap; /* if false, a copy of the area contains all blocks */
    void *free[POOL_BLOCK_MAX / POOL_STEP +
               1]; /* lists by size; a free block holds the next one's address */
} Pool;

/* As realloc, for new_size > 0; it never fails. `block` may be NULL. */
void *pool_resize(Pool *pool, void *block, size_t old_size, size_t new_size);
void pool_free(Pool *pool, void *block, size_t size);
void pool_deinit(Pool *pool); /* after all blocks were freed */

#endif
