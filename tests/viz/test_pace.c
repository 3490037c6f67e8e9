/* test_pace.c -- a script says how fast the view plays what follows: pace(20). */
#include "tests/viz/app_bench.h"

#include <CUnit/CUnit.h>

void test_pace_suite(void);

static const char script[] = "local c = cluster { primaries = 3, formed = true }\n"
                             "wait '2s'\n"
                             "pace(100)\n"
                             "wait '10min'\n"
                             "pace(1)\n"
                             "wait '20s'\n";

static void ten_minutes_take_six_seconds(void)
{
    Bench bench;
    bench_open(&bench, script);
    run_complete(&bench.app);
    run_seek(&bench.app, 2 * SIM_SEC);
    bench_play(&bench, 1000);
    CU_ASSERT(bench.app.time > 92 * SIM_SEC && bench.app.time < 112 * SIM_SEC);
    CU_ASSERT_DOUBLE_EQUAL(bench.app.run.screen.speed, 100, 0);
    bench_play(&bench, 6000);
    /* It does not run past the end of the fast part: what comes then is seen from its beginning. */
    CU_ASSERT(bench.app.time > 602 * SIM_SEC && bench.app.time < 604 * SIM_SEC);
    CU_ASSERT_DOUBLE_EQUAL(bench.app.run.screen.speed, 1, 0);
    bench_close(&bench);
}

static void a_chosen_speed_overrides_the_pace(void)
{
    Bench bench;
    bench_open_at(&bench, script, SIM_SEC);
    act(&bench, RUN_SPEED, 1000);
    bench_play(&bench, 3000);
    CU_ASSERT(bench.app.time > 3900 * SIM_MS && bench.app.time < 4100 * SIM_MS);
    bench_close(&bench);
}

static void each_speed_of_the_menu_is_kept(void)
{
    static const int64_t speeds[] = {10, 100, 250, 500, 1000, 2000, 5000, 10000, 100000};
    for (int is_endless = 0; is_endless < 2; is_endless++) {
        Bench bench;
        bench_open_at(&bench, "cluster { primaries = 3, formed = true } wait '5min'", SIM_SEC);
        if (is_endless) run_continue(&bench.app);
        for (size_t i = 0; i < ARRAY_LENGTH(speeds); i++) {
            SimTime before = bench.app.time;
            click_on(&bench, RUN_MENU, MENU_SPEED);
            click_on(&bench, RUN_SPEED, speeds[i]);
            bench_play(&bench, 1000);
            CU_ASSERT_DOUBLE_EQUAL((double)(bench.app.time - before) / SIM_MS, (double)speeds[i],
                                   0.001);
        }
        bench_close(&bench);
    }
}

void test_pace_suite(void)
{
    CU_pSuite suite = CU_add_suite("pace of a script", NULL, NULL);
    CU_add_test(suite, "ten_minutes_take_six_seconds", ten_minutes_take_six_seconds);
    CU_add_test(suite, "a_chosen_speed_overrides_the_pace", a_chosen_speed_overrides_the_pace);
    CU_ADD_TEST(suite, each_speed_of_the_menu_is_kept);
}
