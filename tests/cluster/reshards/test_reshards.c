/* test_reshards.c -- slots move under load while something goes wrong (under_load.lua), and take as
 * long as their forecast said (forecast.lua).
 *
 * `make reshards N=200` plays all of the first; `make test` a small part. */
#include "tests/support/script_run.h"

#include "sim/base/array.h"
#include "tests/support/depth.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_reshards_suite(void);

#define UNDER_LOAD   "tests/cluster/reshards/under_load.lua"
#define FORECAST     "tests/cluster/reshards/forecast.lua"
#define SETTINGS_MAX 4

static uint32_t number_of(const char *name, uint32_t usual)
{
    const char *text = getenv(name);
    return text ? (uint32_t)strtoul(text, NULL, 10) : usual;
}

/* `settings` as "slots=300, keys=10"; did all that the scenario expects hold? */
static bool play(const char *path, const char *settings, uint64_t seed)
{
    char words[200];
    ScriptSetting list[SETTINGS_MAX];
    uint32_t count = 0;
    snprintf(words, sizeof(words), "%s", settings);
    for (char *name = words, *end = NULL; name; name = end) {
        char *value = strchr(name, '=');
        end = strstr(name, ", ");
        CU_ASSERT_FATAL(value && count < SETTINGS_MAX);
        *value = '\0';
        if (end) {
            *end = '\0';
            end += 2;
        }
        list[count++] = (ScriptSetting){name, value + 1};
    }
    ScriptRun run = script_run_file(path, seed, list, count);
    bool held = run.status == SCRIPT_FINISHED && script_expects(&run, false) == 0 &&
                script_expects(&run, true) >= 3;
    if (!held)
        fprintf(stderr, "%s with %s, seed %u: %s\n", path, settings, (uint32_t)seed, run.err.text);
    script_run_close(&run);
    return held;
}

static void every_key_is_there_once_whatever_goes_wrong(void)
{
    static const char *const troubles[] = {
        "none",        "latency",     "frozen source",     "frozen target",
        "source dies", "target dies", "source fails over", "target fails over"};
    uint32_t seeds = number_of("RESHARD_SEEDS", 1),
             slots = number_of("RESHARD_SLOTS", test_depth(64, 256));
    for (uint32_t seed = 1; seed <= seeds; seed++) {
        for (size_t i = 0; i < ARRAY_LENGTH(troubles); i++) {
            char settings[80];
            snprintf(settings, sizeof(settings), "slots=%u, trouble=%s", slots, troubles[i]);
            CU_ASSERT_TRUE(play(UNDER_LOAD, settings, seed));
        }
    }
}

static void a_reshard_takes_as_long_as_its_forecast_says(void)
{
    static const char *const cases[] = {"slots=1",
                                        "slots=50, keys=0",
                                        "slots=300",
                                        "slots=200, pipeline=1, keys=4000",
                                        "slots=200, pipeline=100, keys=9000",
                                        "slots=500, primaries=3, keys=500",
                                        "slots=300, primaries=12, keys=500",
                                        "slots=2000, keys=500",
                                        "slots=200, size=20000, keys=1000",
                                        "slots=100, size=200000, keys=500",
                                        "latency=1ms, keys=1000",
                                        "slots=100, latency=20ms, keys=2000",
                                        "slots=100, jitter=2ms, keys=2000",
                                        "slots=100, slow=2, keys=1000",
                                        "slots=100, slow=4, keys=1000",
                                        "slots=100, rate=500, keys=100",
                                        "slots=100, rate=3000, keys=100",
                                        "slots=20, pace=10ms, keys=500",
                                        "slots=3, hash=20000, keys=0",
                                        "slots=16, hash=100000, keys=0"};
    for (size_t i = 0; i < ARRAY_LENGTH(cases); i += test_depth(2, 1))
        CU_ASSERT_TRUE(play(FORECAST, cases[i], 1));
}

void test_reshards_suite(void)
{
    CU_pSuite suite = CU_add_suite("reshards", NULL, NULL);
    CU_add_test(suite, "every key is there once, whatever goes wrong",
                every_key_is_there_once_whatever_goes_wrong);
    CU_add_test(suite, "a reshard takes as long as its forecast says",
                a_reshard_takes_as_long_as_its_forecast_says);
}
