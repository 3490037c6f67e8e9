/* pool.h -- A Pool is the allocator of a scenario's Lua state. Most Lua blocks are small and short-lived, so they come
 * from free lists in one area of fixed size. All other blocks come from the heap. */
#ifndef HOST_POOL_H
#define HOST_POOL_H

#include <stddef.h>

#define POOL_STEP      16 /* block sizes are multiples of this */
#define POOL_BLOCK_MAX 512

typedef struct Pool { /* a zeroed Pool is valid and empty */
    char *area;
    size_t used;
    bool takes_large;   /* large blocks, too, come from the pool's own area, and are never reused */
    bool has_used_heap; /* some block is outside the pool's area, so a snapshot would miss it */
    void *free[POOL_BLOCK_MAX / POOL_STEP +
               1]; /* free lists by block size, linked through the blocks */
} Pool;

/* As realloc, for new_size > 0; it never fails. `block` may be NULL. */
void *pool_resize(Pool *pool, void *block, size_t old_size, size_t new_size);
void pool_free(Pool *pool, void *block, size_t size);
void pool_deinit(Pool *pool); /* call it after all blocks were freed */

#endif
