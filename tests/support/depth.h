/* depth.h -- These functions decide how many seeds or scenarios an exhaustive test tries, to keep `make test` short. */
#ifndef SUPPORT_DEPTH_H
#define SUPPORT_DEPTH_H

#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

/* Returns `usual` in `make test`, which must end within eight minutes, and `thorough` with
 * THOROUGH=1, which `make check-all` sets. */
static inline uint32_t test_depth(uint32_t usual, uint32_t thorough)
{
    return getenv("THOROUGH") ? thorough : usual;
}

/* Returns whether a test of a whole folder skips this scenario. The slowest scenarios run only with THOROUGH=1.
 * SCENARIO=13- selects the files with that text in their paths. */
static inline bool test_skips_scenario(const char *path)
{
    static const char *const slow[] = {"big-300", "operators_die", "restarter_dies"};
    const char *only = getenv("SCENARIO");
    if (only) return !strstr(path, only);
    for (size_t i = 0; i < sizeof(slow) / sizeof(*slow); i++) {
        if (strstr(path, slow[i])) return test_depth(true, false);
    }
    return false;
}

#endif
