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

/* Whether a test that plays many lessons plays the one with this number. LESSON_SHARE=0, 1 or 2 selects a third of
 * them; in `make test` the commit chooses it. Without it, and with THOROUGH=1, all are played. */
static inline bool test_is_in_share(size_t number)
{
    const char *share = getenv("LESSON_SHARE");
    return !share || test_depth(strtoul(share, NULL, 10) == number % 3, true);
}

/* Each of these takes as long as many other scenarios, so tests that go through whole folders
 * run them only with THOROUGH=1. The golden transcripts include every lesson and incident. */
static inline bool test_skips_scenario(const char *path)
{
    static const char *const slow[] = {"14-a-dead-tool", "incidents/big-key", "big-300",
                                       "operators_die", "restarter_dies"};
    for (size_t i = 0; i < sizeof(slow) / sizeof(*slow); i++) {
        if (strstr(path, slow[i])) return test_depth(true, false);
    }
    return false;
}

#endif
