/* test_why.c -- the diagnosis in the Why? tab. */
#include "sim/analysis/diagnosis/diagnosis.h"
#include "tests/viz/app_bench.h"

#include <CUnit/CUnit.h>

#include <string.h>
#include <unistd.h>

void test_why_suite(void);

static const char two_crashes[] =
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true }\n"
    "wait '1s' c.n1:kill() c.n2:kill() wait '19s'";

/* Counts the repairs that the tab lists as tested. */
static uint32_t count_tested(const Bench *bench)
{
    Content content = {0};
    uint32_t count = 0;
    details_content(&bench->app.run.screen, &content);
    for (uint32_t i = 0; i < content.items.count; i++)
        count += strstr(text_chars(&content.items.items[i].text), "this worked within") != NULL;
    content_deinit(&content);
    return count;
}

static void finish(Bench *bench)
{
    while (tab_why_has_work(&bench->app)) tab_why_work(&bench->app);
    frame(bench);
}

static const Diagnosis *diagnosis_of(const Bench *bench)
{
    CU_ASSERT_PTR_NOT_NULL_FATAL(bench->app.tabs.ui.why.diagnosis);
    return bench->app.tabs.ui.why.diagnosis;
}

static void open_why(Bench *bench)
{
    bench->app.ui.paused = true;
    act(bench, DOCK_ACTION_TAB, DOCK_WHY);
    finish(bench);
}

static void check_repairs(Bench *bench, bool are_tested)
{
    const Diagnosis *tested = bench->app.tabs.ui.why.tested;
    CU_ASSERT_EQUAL(diagnosis_of(bench)->causes.items[0].kind, CAUSE_TOO_FEW_VOTERS);
    CU_ASSERT_TRUE(tested->repairs.count > 0);
    CU_ASSERT_TRUE(bench_says(bench, cause_rule(CAUSE_TOO_FEW_VOTERS)));
    CU_ASSERT_TRUE(bench_says(bench, "TAKEOVER"));
    CU_ASSERT_EQUAL(bench_says(bench, "(untested)"), !are_tested);
    CU_ASSERT_EQUAL(count_tested(bench), are_tested ? tested->repairs.count : 0);
}

static void repairs_are_tested_in_the_present_and_in_the_past(void)
{
    Bench bench;
    bench_open_at(&bench, two_crashes, 10 * SIM_SEC);
    uint64_t hash = trace_hash(bench.app.source.trace);

    open_why(&bench);
    check_repairs(&bench, true);
    go(&bench, 8 * SIM_SEC);
    finish(&bench);
    check_repairs(&bench, true);
    CU_ASSERT_TRUE(bench_says(&bench, "What happens at 8.0 s"));
    CU_ASSERT_EQUAL(trace_hash(bench.app.source.trace), hash);

    go(&bench, SIM_SEC / 2);
    finish(&bench);
    CU_ASSERT_TRUE(diagnosis_is_healthy(diagnosis_of(&bench)));
    CU_ASSERT_FALSE(bench_says(&bench, "would help"));
    bench_close(&bench);
}

static void a_playing_run_tests_repairs_only_on_request(void)
{
    Bench bench;
    bench_open_at(&bench, two_crashes, 10 * SIM_SEC);
    click_on(&bench, RUN_TOGGLE_DETAILS, 0);
    click_on(&bench, DOCK_ACTION_TAB, DOCK_WHY);
    finish(&bench);
    CU_ASSERT_EQUAL(bench.app.tabs.ui.why.tested->repairs.count, 0);

    for (int i = 0; i < 20 && !find_hit(&bench, DOCK_ACTION_TEST, 0); i++)
        press_with(&bench, KEY_DOWN, MODIFIER_SHIFT);
    click_on(&bench, DOCK_ACTION_TEST, 0);
    finish(&bench);

    CU_ASSERT_TRUE(bench.app.ui.paused);
    check_repairs(&bench, true);
    bench_close(&bench);
}

static void repairs_of_a_served_run_are_untested(void)
{
    Bench bench;
    bench_open_at(&bench, two_crashes, 10 * SIM_SEC);
    bench.app.ui.is_served = true;
    open_why(&bench);
    check_repairs(&bench, false);
    bench_close(&bench);
}

/* With another profile in the trace's header, the replay differs, as it would for a trace of an older version. */
static void a_trace_has_tested_repairs_only_if_it_replays(void)
{
    for (int is_same = 0; is_same < 2; is_same++) {
        Bench live, file = {0};
        Error err;
        char path[] = "/tmp/slotscope-why-XXXXXX";
        bench_open_at(&live, two_crashes, 10 * SIM_SEC);
        bench_save(&live, path);
        CU_ASSERT_TRUE_FATAL(app_open(&file.app, path, &(AppOptions){0}, &err));
        if (!is_same) trace_set_profile(file.app.source.file, "valkey-9.1");
        app_resize(&file.app, 1920, 1080, 1);
        run_open(&file.app);
        go(&file, 10 * SIM_SEC);
        open_why(&file);
        check_repairs(&file, is_same);
        unlink(path);
        app_close(&file.app);
        bench_close(&live);
    }
}

static void an_open_question_hides_the_diagnosis(void)
{
    Bench bench;
    bench_open(&bench, bench_lesson);
    open_why(&bench);
    run_complete(&bench.app);
    while (!bench.app.ui.question_open) press(&bench, KEY_RIGHT);
    finish(&bench);
    CU_ASSERT_FALSE(bench_says(&bench, "What happens"));
    CU_ASSERT_TRUE(bench_says(&bench, "Answer the question to see"));
    bench_close(&bench);
}

static uint64_t slow_clock(void *state)
{
    return *(uint64_t *)state += 50;
}

static void a_slow_diagnosis_waits_for_a_pause(void)
{
    Bench bench;
    uint64_t now = 0;
    Wall wall = {.milliseconds = slow_clock, .state = &now};
    bench_open_at(&bench, two_crashes, SIM_SEC / 2);
    act(&bench, DOCK_ACTION_TAB, DOCK_WHY);
    tab_why_turn(&bench.app, &wall);
    go(&bench, 10 * SIM_SEC);
    CU_ASSERT_FALSE(tab_why_has_work(&bench.app));
    CU_ASSERT_TRUE(bench_says(&bench, "What happens at 0.5 s; pause to update"));

    type(&bench, " ");
    for (int i = 0; i < 20; i++) tab_why_turn(&bench.app, &wall);
    frame(&bench);
    check_repairs(&bench, true);
    bench_close(&bench);
}

static void a_small_window_scrolls_to_the_end_and_no_further(void)
{
    Bench bench;
    bench_open_at(&bench, two_crashes, 10 * SIM_SEC);
    app_resize(&bench.app, 1280, 720, 1.5f);
    open_why(&bench);
    for (int i = 0; i < 60; i++) press_with(&bench, KEY_DOWN, MODIFIER_SHIFT);
    uint32_t end = bench.app.ui.dock_first;
    app_input(&bench.app, &(Input){.kind = INPUT_WHEEL, .at = {700, 200}, .by = {0, -1}});
    CU_ASSERT_TRUE(end > 0);
    CU_ASSERT_EQUAL(bench.app.ui.dock_first, end);
    bench_close(&bench);
}

void test_why_suite(void)
{
    CU_pSuite suite = CU_add_suite("why", NULL, NULL);
    CU_ADD_TEST(suite, repairs_are_tested_in_the_present_and_in_the_past);
    CU_ADD_TEST(suite, a_playing_run_tests_repairs_only_on_request);
    CU_ADD_TEST(suite, repairs_of_a_served_run_are_untested);
    CU_ADD_TEST(suite, a_trace_has_tested_repairs_only_if_it_replays);
    CU_ADD_TEST(suite, an_open_question_hides_the_diagnosis);
    CU_ADD_TEST(suite, a_slow_diagnosis_waits_for_a_pause);
    CU_ADD_TEST(suite, a_small_window_scrolls_to_the_end_and_no_further);
}
