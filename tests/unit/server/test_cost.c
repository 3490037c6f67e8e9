/* test_cost.c -- service times follow the work of a command (sim/store/work.h), as on a real
 * redis-server. */
#include "tests/real/calibrate/load.h"
#include "tests/support/depth.h"
#include "tests/support/dialog.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Measured ratios themselves differ by about this between two runs of `make calibrate`, since an
 * element that is not in the processor's caches costs two to four times as much. */
#define FACTOR 2
/* Hundredths of a GET. Differences between small commands are not modelled; a large one was
 * measured alone, with the waking of the server and perhaps its timer. */
#define SLACK       100
#define SLACK_ALONE 2000

/* tests/real/calibrate/ratios.txt, measured on redis-server 7.0.15. */
static void service_times_stand_in_measured_ratios(void)
{
    static Load loads[LOADS_MAX];
    uint32_t count = load_read("tests/real/calibrate/ratios.txt", loads);
    Simulated *simulated = simulated_start();
    CU_ASSERT(count >= 30);
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t s = 0; s < test_depth(LOAD_SIZES - 1, LOAD_SIZES); s++) {
            uint32_t want = loads[i].ratios[s];
            uint32_t got = simulated_ratio(simulated, &loads[i], load_sizes[s]);
            uint32_t slack = load_sizes[s] > 100 ? SLACK_ALONE : SLACK;
            bool fits = got <= want * FACTOR + slack && want <= got * FACTOR + slack;
            if (!fits)
                printf("\n    %s of %u: %u.%02u GETs, measured %u.%02u", loads[i].command,
                       load_sizes[s], got / 100, got % 100, want / 100, want % 100);
            CU_ASSERT_TRUE(fits);
        }
    }
    simulated_stop(simulated);
}

/* Appends a row of reports.txt as a Lua table. */
static void append_report(const char *line, Text *out)
{
    unsigned us[3], state[4];
    char command[64];
    int fields = sscanf(line, "%u %u %u | %u %u %u %u | %63[^\n]", &us[0], &us[1], &us[2],
                        &state[0], &state[1], &state[2], &state[3], command);
    CU_ASSERT_EQUAL(fields, 8);
    if (fields < 8) return;
    text_append(out, "{ %u, %u, %u, nodes = %u, ranges = %u, clients = %u, keys = %u, '%s' },",
                us[0], us[1], us[2], state[0], state[1], state[2], state[3], command);
}

/* tests/real/calibrate/reports.txt, measured on all three versions; reports.lua repeats the measurements. */
static void reports_take_their_measured_times(void)
{
    size_t size;
    char *table = script_read_file("tests/real/calibrate/reports.txt", &size);
    char *script = script_read_file("tests/real/calibrate/reports.lua", &size);
    CU_ASSERT_FATAL(table && script);
    Text source = {0};
    text_append(&source, "local rows = {");
    for (const char *line = table; *line != '\0'; line += strcspn(line, "\n") + 1) {
        if (*line != '#') append_report(line, &source);
    }
    text_append(&source, "} local function check(...) %s\nend check(rows)", script);

    ScriptRun run = script_run_text(text_chars(&source), 1);

    CU_ASSERT_TRUE(script_is_well(&run));
    CU_ASSERT(script_expects(&run, true) >= 100);
    script_run_close(&run);
    text_deinit(&source);
    free(table);
    free(script);
}

/* How long this takes, in us, once the key has 20,000 members. */
static uint64_t removal_us(const char *directive, const char *command)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    unsigned long long us = 0;
    fixture_call(
        &fixture, 0,
        "EVAL \"for i = 1, 20000 do redis.call('SADD', KEYS[1], 'm' .. i) end\" 1 {bar}big");
    if (directive[0])
        EXPECT_TEXT_IN(directive, fixture_call(&fixture, 0, "CONFIG SET %s yes", directive), "+OK");
    fixture_call(&fixture, 0, "CONFIG SET save \"\""); /* FLUSHALL would save */
    fixture_call(&fixture, 0, "CONFIG RESETSTAT");
    fixture_call(&fixture, 0, "%s", command);
    const char *stats = fixture_call(&fixture, 0, "INFO commandstats");
    for (const char *at = stats; (at = strstr(at, "usec=")) != NULL; at++) {
        unsigned long long one = 0;
        sscanf(at, "usec=%llu", &one);
        if (one > us) us = one;
    }
    fixture_close(&fixture);
    return us;
}

/* lazyfree.c: a thread frees large values where somebody has asked for it. */
static void large_values_are_freed_in_time_or_aside(void)
{
    static const struct {
        const char *directive, *command;
        bool aside;
    } rows[] = {
        {"", "DEL {bar}big", false},
        {"", "UNLINK {bar}big", true},
        {"lazyfree-lazy-user-del", "DEL {bar}big", true},
        {"lazyfree-lazy-server-del", "DEL {bar}big", false},
        {"", "SET {bar}big 1", false},
        {"lazyfree-lazy-server-del", "SET {bar}big 1", true},
        {"", "FLUSHALL", false},
        {"", "FLUSHALL ASYNC", true},
        {"lazyfree-lazy-user-flush", "FLUSHALL", true},
        {"lazyfree-lazy-user-flush", "FLUSHALL SYNC", false},
        {"", "PEXPIREAT {bar}big 1", false},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        uint64_t us = removal_us(rows[i].directive, rows[i].command);
        EXPECT_EQ_IN(rows[i].command, us < 100, rows[i].aside);
        EXPECT_EQ_IN(rows[i].command, us > 1000, !rows[i].aside);
    }
}

void test_cost_suite(void);
void test_cost_suite(void)
{
    CU_pSuite suite = CU_add_suite("cost", NULL, NULL);
    CU_add_test(suite, "service times stand in measured ratios",
                service_times_stand_in_measured_ratios);
    CU_add_test(suite, "reports take their measured times", reports_take_their_measured_times);
    CU_add_test(suite, "large values are freed in time or aside",
                large_values_are_freed_in_time_or_aside);
}
