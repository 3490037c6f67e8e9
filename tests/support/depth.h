/* depth.h -- These functions decide how many seeds an exhaustive test tries, and which scenarios it checks.
 *
 * tests/run.py divides a program that checks a folder of scenarios into jobs. With SCENARIO=TEXT, the program checks
 * only the scenarios with that text in their paths. With OMIT_SCENARIOS="PATH...", it runs all of its checks except
 * those of the listed scenarios. tests/e2e/count.sh does the same for shell scripts. */
#ifndef SUPPORT_DEPTH_H
#define SUPPORT_DEPTH_H

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

/* Whether SCENARIO has matched a scenario. The definition is weak, so that all suites share it through this header. */
__attribute__((weak)) bool test_has_matched_scenario;

/* Returns `thorough` with THOROUGH=1, which `make check-all` sets, and otherwise `usual`. */
static inline uint32_t test_depth(uint32_t usual, uint32_t thorough)
{
    return getenv("THOROUGH") ? thorough : usual;
}

/* Returns whether SCENARIO is set. A suite then adds only its tests that call test_skips_scenario. */
static inline bool test_selects_scenario(void)
{
    const char *only = getenv("SCENARIO");
    return only && *only != '\0';
}

/* Returns whether a test of a whole folder skips this scenario. The slowest scenarios run only with THOROUGH=1. */
static inline bool test_skips_scenario(const char *path)
{
    static const char *const slow[] = {"big-300", "operators_die", "restarter_dies"};
    const char *only = getenv("SCENARIO"), *omitted = getenv("OMIT_SCENARIOS");
    if (only && *only != '\0') {
        bool matches = strstr(path, only) != NULL;
        test_has_matched_scenario |= matches;
        return !matches;
    }
    if (omitted && strstr(omitted, path)) return true;
    for (size_t i = 0; i < sizeof(slow) / sizeof(*slow); i++) {
        if (strstr(path, slow[i])) return test_depth(true, false);
    }
    return false;
}

#endif
