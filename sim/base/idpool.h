/* idpool.h -- An IdPool allocates small numbers and reuses the released ones, so that they can index arrays. The number
 * released last is allocated next, which is deterministic. */
#ifndef BASE_IDPOOL_H
#define BASE_IDPOOL_H

#include "sim/base/array.h"

typedef struct IdPool {
    ARRAY_OF(uint32_t) free;
    uint32_t next; /* smallest number never taken */
} IdPool;

uint32_t idpool_take(IdPool *pool);
void idpool_give(IdPool *pool, uint32_t id, Mem *mem);
void idpool_deinit(IdPool *pool, Mem *mem);

#endif
