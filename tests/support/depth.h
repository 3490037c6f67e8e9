/* depth.h -- how many seeds or moments an exhaustive test tries. */
#ifndef SUPPORT_DEPTH_H
#define SUPPORT_DEPTH_H

#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

/* Returns `usual` in `make test`, which must end within five minutes, and `thorough` with
 * THOROUGH=1, which `make check-all` sets. */
static inline uint32_t test_depth(uint32_t usual, uint32_t thorough)
{
    return getenv("THOROUGH") ? thorough : usual;
}

/* Lesson 19 takes as long as all other lessons together. The golden transcripts, the claims of the
 * lessons and the legibility test always run it; tests that ask here do so only with THOROUGH=1. */
static inline bool test_skips_scenario(const char *path)
{
    return test_depth(true, false) && strstr(path, "19-millions-and-the-bill") != NULL;
}

#endif
