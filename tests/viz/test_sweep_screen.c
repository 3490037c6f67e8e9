/* test_sweep_screen.c -- a sweep as dots: all runs have a place of their own, and keys lead to the right ones. */
#include "sim/analysis/sweep/line.h"
#include "tests/support/script_run.h"
#include "tests/viz/draw_expect.h"
#include "viz/screens/sweep/screen.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <math.h>
#include <stdio.h>

void test_sweep_screen_suite(void);

static const Point windows[] = {{1920, 1080}, {853, 480}, {683, 512}, {390, 664}};
static const Rect wide = {0, 0, 1800, 900};

static void draw(SweepScreen *cloud, ResultsPage *page, Point window)
{
    static TextMetrics metrics;
    metrics = draw_metrics_plain();
    results_page_begin(page, &metrics, THEME_DARK, (Rect){0, 0, window.x, window.y});
    sweep_screen_frame(cloud, page);
    results_page_finish(page);
}

/* Hills at three places; every 50th run did not hold, and every 100th has no number. */
static void open_made_up(SweepScreen *cloud, uint32_t seeds)
{
    static const char *const sets[] = {"1s", "5s", "15s"};
    SweepPlan plan;
    SweepResults results = {0};
    plan_init(&plan, "made-up.lua");
    plan.first = 1;
    plan.last = seeds;
    plan_vary(&plan, "T", "1s,5s,15s");
    for (uint32_t group = 0; group < 3; group++) {
        for (uint32_t seed = 1; seed <= seeds; seed++) {
            char line[300], took[40] = "";
            double value = 2 + 7 * group + sin(seed) + cos(seed * 7.0);
            if (seed % 100 != 0) snprintf(took, sizeof(took), "\"took\":%.3f", value);
            snprintf(line, sizeof(line),
                     "{\"set\":{\"T\":\"%s\"},\"seed\":\"%u\",\"end\":\"%s\",\"why\":\"why "
                     "%u\",\"at\":3,"
                     "\"reports\":{%s},\"measures\":{\"held\":1}}",
                     sets[group], seed, seed % 50 ? "held" : "failed", seed, took);
            CU_ASSERT_TRUE(results_add(&results, line, plan.groups.items, 3));
        }
    }
    CU_ASSERT_TRUE_FATAL(sweep_screen_open(cloud, &plan, &results));
}

static void every_run_has_its_dot(void)
{
    ResultsPage page = {0};
    static const uint32_t sizes[] = {100, 1000, 5000};
    for (size_t i = 0; i < ARRAY_LENGTH(sizes); i++) {
        SweepScreen cloud;
        open_made_up(&cloud, sizes[i]);
        for (size_t k = 0; k < ARRAY_LENGTH(windows); k++) {
            draw(&cloud, &page, windows[k]);
            uint32_t outside = 0, covered = 0;
            for (uint32_t n = 0; n < cloud.runs.count; n++) {
                const SweepScreenRun *run = &cloud.runs.items[n];
                if (!run->has_value) continue;
                outside += !rect_contains(rect_inset(cloud.plot, -SWEEP_SCREEN_PITCH, 0), run->dot);
                covered +=
                    !rect_contains(page.area, run->dot) || rect_contains(page.column, run->dot);
                float away = fabsf(run->dot.x - sweep_screen_x(&cloud, run->value));
                CU_ASSERT_TRUE(away <= SWEEP_SCREEN_PITCH);
            }
            CU_ASSERT_EQUAL(outside, 0);
            CU_ASSERT_EQUAL(covered, 0);
            CU_ASSERT_EQUAL(cloud.rows.items[1].missing, sizes[i] / 100);
            CU_ASSERT_EQUAL(draw_occurs(&page.figure.list, " no value\""), 3);
        }
        CU_ASSERT_EQUAL(cloud.runs_a_dot == 1, sizes[i] < 1000);
        sweep_screen_close(&cloud);
    }
    results_page_deinit(&page);
}

static void keys_go_from_run_to_run(void)
{
    SweepScreen cloud;
    Text command = {0};
    open_made_up(&cloud, 200);
    sweep_screen_resize(&cloud, wide);
    CU_ASSERT_FALSE(cloud.runs.items[cloud.chosen].held); /* the first to look at */
    sweep_screen_next_failed(&cloud);
    CU_ASSERT_FALSE(cloud.runs.items[cloud.chosen].held);
    sweep_screen_point(&cloud, cloud.runs.items[416].dot);
    const SweepScreenRun *chosen = &cloud.runs.items[cloud.chosen];
    CU_ASSERT_EQUAL(chosen->group, 2);
    double value = chosen->value;
    for (int i = 0; i < 20; i++) {
        sweep_screen_step(&cloud, 1);
        CU_ASSERT_TRUE(cloud.runs.items[cloud.chosen].value >= value);
        value = cloud.runs.items[cloud.chosen].value;
    }
    uint32_t there = cloud.chosen;
    sweep_screen_step(&cloud, 1);
    sweep_screen_step(&cloud, -1);
    CU_ASSERT_EQUAL(cloud.chosen, there);
    char wanted[80];
    snprintf(wanted, sizeof(wanted), "slotscope run made-up.lua --seed %u --set T=15s",
             (unsigned)cloud.runs.items[there].seed);
    sweep_screen_command(&cloud, &command);
    CU_ASSERT_STRING_EQUAL(text_chars(&command), wanted);
    text_deinit(&command);
    sweep_screen_close(&cloud);
}

/* A part of the dots is chosen, and more runs come in: both stay. */
static void choice_lasts_while_runs_come_in(void)
{
    SweepScreen cloud, fresh;
    uint32_t all, some, again;
    open_made_up(&cloud, 100);
    sweep_screen_resize(&cloud, wide);
    sweep_screen_values(&cloud, 1, &all);
    float middle = sweep_screen_x(&cloud, 9);
    sweep_screen_choose_range(&cloud, (Point){middle, 300}, (Point){middle + 400, 600});
    const double *values = sweep_screen_values(&cloud, 1, &some);
    CU_ASSERT_TRUE(some > 10 && some < all && values[0] >= cloud.range_from);
    sweep_screen_point(&cloud, cloud.runs.items[150].dot);
    uint64_t seed = cloud.runs.items[cloud.chosen].seed;
    open_made_up(&fresh, 200);
    sweep_screen_follow(&fresh, &cloud);
    CU_ASSERT_EQUAL(fresh.runs.items[fresh.chosen].seed, seed);
    sweep_screen_values(&fresh, 1, &again);
    CU_ASSERT_TRUE(again > some);
    sweep_screen_choose_range(&fresh, (Point){middle, 300}, (Point){middle, 300});
    sweep_screen_values(&fresh, 1, &again);
    CU_ASSERT_EQUAL(again, 198);
    sweep_screen_close(&fresh);
    sweep_screen_close(&cloud);
}

/* Draws the sweep of two runs of `script`, which the `stored` line joins unless it is NULL. Returns whether the first
 * measure is labelled as seconds. */
static bool shows_seconds(const char *script, const char *stored)
{
    ResultsPage page = {0};
    SweepPlan plan;
    SweepResults results = {0};
    SweepScreen cloud;
    plan_init(&plan, "units.lua");
    for (uint64_t seed = 1; seed <= 2; seed++) {
        ScriptRun run = script_run_whole(script, seed);
        Text line = {0};
        line_finish(line_create(plan.groups.items, seed, sim_trace(script_sim(run.script)),
                                &(RunEnd){0}, ""),
                    &line);
        CU_ASSERT_TRUE(results_add(&results, text_chars(&line), plan.groups.items, 1));
        text_deinit(&line);
        script_run_close(&run);
    }
    if (stored) CU_ASSERT_TRUE(results_add(&results, stored, plan.groups.items, 1));
    CU_ASSERT_TRUE_FATAL(sweep_screen_open(&cloud, &plan, &results));
    draw(&cloud, &page, windows[0]);
    bool has_unit = draw_occurs(&page.list, " s\"") > 0;
    results_page_deinit(&page);
    sweep_screen_close(&cloud);
    return has_unit;
}

static void only_recorded_seconds_are_labelled_as_seconds(void)
{
    const char *old = "{\"set\":{},\"seed\":\"3\",\"end\":\"held\",\"reports\":{\"x\":3}}";
    CU_ASSERT_FALSE(shows_seconds("report('x', seed)", NULL));
    CU_ASSERT_TRUE(shows_seconds("report('x', duration '8s' * seed)", NULL));
    CU_ASSERT_TRUE(shows_seconds("report('x', duration '2h' * seed)", NULL));
    CU_ASSERT_FALSE(shows_seconds("report('x', duration '8s' * seed) report('x', seed)", NULL));
    CU_ASSERT_FALSE(shows_seconds("report('failover', seed)", NULL));
    CU_ASSERT_FALSE(shows_seconds("report('x', duration '8s' * seed)", old));
    CU_ASSERT_TRUE(shows_seconds("local c = cluster { primaries = 3, replicas = 1, formed = true, "
                                 "node_timeout = '1s' } wait '1s' c.n1:kill() wait '5s'",
                                 NULL));
}

void test_sweep_screen_suite(void)
{
    CU_pSuite suite = CU_add_suite("view: a sweep as dots", NULL, NULL);
    CU_ADD_TEST(suite, every_run_has_its_dot);
    CU_ADD_TEST(suite, keys_go_from_run_to_run);
    CU_ADD_TEST(suite, choice_lasts_while_runs_come_in);
    CU_ADD_TEST(suite, only_recorded_seconds_are_labelled_as_seconds);
}
