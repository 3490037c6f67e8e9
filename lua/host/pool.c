/* pool.c -- see pool.h. A freed block is reused only for a request of the same size, so a script can waste at most
 * AREA_SIZE bytes beyond its memory limit. */
#include "lua/host/pool.h"

#include "sim/base/mem.h"

#include <stdint.h>
#include <string.h>

#ifdef __SANITIZE_ADDRESS__
#define AREA_SIZE ((size_t)1 << 14) /* small, so that ASan can check most blocks, on the heap */
#else
#define AREA_SIZE ((size_t)1 << 21)
#endif

static size_t class_of(size_t size)
{
    return (size + POOL_STEP - 1) / POOL_STEP;
}

static bool is_in_area(const Pool *pool, const void *block)
{
    return (uintptr_t)block - (uintptr_t)pool->area < pool->used;
}

static void *take(Pool *pool, size_t size)
{
    bool is_large = size > POOL_BLOCK_MAX;
    size_t class = class_of(size), rounded = class * POOL_STEP;
    void *block = is_large ? NULL : pool->free[class];
    if (block) {
        memcpy(&pool->free[class], block, sizeof(void *));
        return block;
    }
    if ((is_large && !pool->takes_large) || rounded > AREA_SIZE - pool->used) {
        pool->has_used_heap = true;
        return mem_alloc(NULL, size);
    }
    if (!pool->area) pool->area = mem_alloc(NULL, AREA_SIZE);
    block = pool->area + pool->used;
    pool->used += rounded;
    return block;
}

void pool_free(Pool *pool, void *block, size_t size)
{
    if (!is_in_area(pool, block)) {
        mem_free(NULL, block, size);
        return;
    }
    if (size > POOL_BLOCK_MAX) return;
    memcpy(block, &pool->free[class_of(size)], sizeof(void *));
    pool->free[class_of(size)] = block;
}

void *pool_resize(Pool *pool, void *block, size_t old_size, size_t new_size)
{
    void *moved = take(pool, new_size);
    if (!block) return moved;
    memcpy(moved, block, old_size < new_size ? old_size : new_size);
    pool_free(pool, block, old_size);
    return moved;
}

void pool_deinit(Pool *pool)
{
    mem_free(NULL, pool->area, AREA_SIZE);
    *pool = (Pool){0};
}
