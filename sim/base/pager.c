/* pager.c -- This file grows an array, and moves it from the heap to a PagedBlock once it is long (pager.h). */
#include "sim/base/pager.h"

#include "sim/base/assert.h"

#include <string.h>

#define HEAP_SIZE_MAX ((size_t)128 << 10)

void *paged_grow(const Pager *pager, PagedBlock **block, void *items, uint32_t *capacity,
                 size_t size)
{
    size_t used = *capacity * size;
    if (!*block && (!pager || used < HEAP_SIZE_MAX))
        return array_grow(NULL, items, capacity, *capacity + 1, size);
    SIM_ASSERT(*capacity <= UINT32_MAX / 2);
    *capacity *= 2;
    if (*block) {
        (*block)->pager->grow(*block, 2 * used);
    } else {
        *block = pager->create(2 * used);
        memcpy((*block)->bytes, items, used);
        mem_free(NULL, items, used);
    }
    return (*block)->bytes;
}
