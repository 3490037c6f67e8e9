/* test_running.c -- operators of a running cluster: the drill in which thirty nodes restart under load.
 *
 * `slotscope sweep` plays it with many seeds; docs/reference/lua.md has the numbers. */
#include "sim/trace/record.h"
#include "tests/support/depth.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_running_suite(void);

#define DRILL "scenarios/drills/rolling-restart.lua"

static double reported(const ScriptRun *run, const char *name)
{
    TraceRecord record;
    for (uint32_t i = 1; script_find_record(run, TRACE_REPORT, i, &record); i++) {
        TraceText words = record.u.REPORT.name;
        if (words.size == strlen(name) && memcmp(words.chars, name, words.size) == 0)
            return atof(record.u.REPORT.value.chars);
    }
    return -1;
}

/* The number that the run reports under this name; -1 when it does not hold what it expects. */
static double play(const char *way, uint64_t seed, const char *name)
{
    ScriptSetting setting = {"way", way};
    ScriptRun run = script_run_file(DRILL, seed, &setting, 1);
    bool held = run.status == SCRIPT_FINISHED && script_expects(&run, false) == 0;
    if (!held) fprintf(stderr, "%s, %s, seed %u: %s\n", DRILL, way, (uint32_t)seed, run.err.text);
    double number = held ? reported(&run, name) : -1;
    script_run_close(&run);
    return number;
}

static void a_rolling_restart_loses_nothing(void)
{
    for (uint64_t seed = 1; seed <= test_depth(1, 3); seed++) {
        CU_ASSERT_EQUAL(play("careful", seed, "lost"), 0);
        CU_ASSERT_EQUAL(play("careful", seed, "failed"), 0);
    }
}

static void a_loop_with_a_pause_loses_writes(void)
{
    CU_ASSERT_TRUE(play("careless", 1, "lost") > 1000);
}

void test_running_suite(void)
{
    CU_pSuite suite = CU_add_suite("operators: a running cluster", NULL, NULL);
    CU_add_test(suite, "a rolling restart loses nothing", a_rolling_restart_loses_nothing);
    CU_add_test(suite, "a loop with a pause loses writes", a_loop_with_a_pause_loses_writes);
}
