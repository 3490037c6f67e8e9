/* depth.h -- how many seeds or moments an exhaustive test tries. */
#ifndef SUPPORT_DEPTH_H
#define SUPPORT_DEPTH_H

#include <stdint.h>
#include <stdlib.h>

/* Returns `usual` in `make test`, which must end within five minutes, and `thorough` with
 * THOROUGH=1, which `make check-all` sets. */
static inline uint32_t test_depth(uint32_t usual, uint32_t thorough)
{
    return getenv("THOROUGH") ? thorough : usual;
}

#endif
