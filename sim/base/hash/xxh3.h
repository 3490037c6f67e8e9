/* xxh3.h -- This function computes the 64-bit hash XXH3 with seed 0. Redis 8.4 and later use it for DIGEST. */
#ifndef BASE_XXH3_H
#define BASE_XXH3_H

#include "sim/base/slice.h"

uint64_t xxh3_of(Slice bytes);

#endif
