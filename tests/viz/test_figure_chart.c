/* test_figure_chart.c -- the chart figure: results as bars, and measures over time. */
#include "tests/viz/figure_bench.h"

#include <CUnit/CUnit.h>

#include <stdlib.h>
#include <string.h>

void test_figure_chart_suite(void);

static void bars_show_the_reported_results(void)
{
    Bench bench;
    bench_open(&bench, "cluster { formed = true } report('a', 56872) report('b', duration '7.9s')\n"
                       "figure { 'chart', show = { 'a', 'b', 'c', 'd' }, harm = 'b' } beat 'x'\n"
                       "wait '1ms' beat 'y' report('c', 3)");

    const Diagram *still = still_of_beat(&bench, 1);
    const DiagramObject *a = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "a");
    const DiagramObject *b = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "b");
    CU_ASSERT(a && strcmp(a->value, "57,000") == 0 && !a->state);
    CU_ASSERT(b && strcmp(b->value, "8 s") == 0 && b->state);
    const DiagramObject *c = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "c");
    CU_ASSERT(c && strcmp(c->value, "not reported") == 0);
    c = diagram_find(still_of_beat(&bench, 2), OBJECT_SHAPE, HOST_NONE, "c");
    CU_ASSERT(c && strcmp(c->value, "3") == 0);
    bench_close(&bench);
}

static void a_stacked_bar_adds_its_parts(void)
{
    Bench bench;
    bench_open(
        &bench,
        "cluster { formed = true }\n"
        "report('a', '20%') report('b', '15%') report('c', '30%') report('d', '0%')\n"
        "figure { 'chart', show = { 'a', 'b', 'c', 'd' }, stack = { 'cold', 'hot' },\n"
        "  harm = 'hot' } beat 'x'\n"
        "figure { 'chart', show = { 'a', 'b', 'c' }, stack = { 'x', 'y', 'last' } } beat 'y'");

    const Diagram *still = still_of_beat(&bench, 1);
    const DiagramObject *a = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "a");
    const DiagramObject *c = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "c");
    CU_ASSERT(a && strcmp(a->value, "20% + 15% = 35%") == 0 && a->state);
    CU_ASSERT(c && strcmp(c->value, "30%") == 0 && !c->state);
    CU_ASSERT(still_has_text(still, "cold") && still_has_text(still, "hot"));
    still = still_of_beat(&bench, 2);
    CU_ASSERT(still_has_text(still, "65%") && still_has_text(still, "last"));
    bench_close(&bench);
}

static void charts_with_one_maximum_have_their_limit_in_one_place(void)
{
    Bench bench;
    float places[2] = {0};
    bench_open(&bench, "cluster { formed = true } report('a', 9) report('b', 2)\n"
                       "for _, name in ipairs { 'a', 'b' } do\n"
                       "  figure { 'chart', show = name, labels = 'x', max = 9, limit = 8 }\n"
                       "  beat 'x' end");

    for (uint32_t i = 0; i < 2; i++) {
        const DiagramObject *line =
            diagram_find(still_of_beat(&bench, i + 1), OBJECT_SHAPE, HOST_NONE, "limit");
        if (line) places[i] = line->bounds.x;
    }

    CU_ASSERT(places[0] > 0);
    CU_ASSERT_DOUBLE_EQUAL(places[0], places[1], 0.1);
    bench_close(&bench);
}

static void measures_follow_the_workload(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { formed = true } c:client { rate = 80, attempts = 1 }\n"
                       "figure { 'chart' } beat 'x' wait '4s' beat 'y' c.n2:kill() wait '2s'");

    const Diagram *still = still_of_beat(&bench, 1);
    const DiagramObject *first = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "throughput");
    CU_ASSERT(first && labs(strtol(first->value, NULL, 10) - 80) <= 8);
    CU_ASSERT(still_has_text(still, "no errors") && !still_has_text(still, "n2 crashes"));
    CU_ASSERT_EQUAL(still_count(still, OBJECT_NODE), 3);
    still = still_of_beat(&bench, 2);
    CU_ASSERT(!still_has_text(still, "no errors") && still_has_text(still, "n2 crashes"));
    bench_close(&bench);
}

static void a_named_report_marks_its_moment(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { formed = true } c:client { rate = 80 }\n"
                       "figure { 'chart', marks = 'early' } beat 'x' wait '2s'\n"
                       "beat 'y' report('early', 1) report('other', 1) wait '4s'\n"
                       "c.n2:kill() wait '2s'");

    CU_ASSERT(!still_has_text(still_of_beat(&bench, 1), "early"));
    const Diagram *still = still_of_beat(&bench, 2);
    const DiagramObject *mark = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "early");
    const DiagramObject *crash = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "n2 crashes");
    CU_ASSERT(mark && crash && mark->bounds.x + mark->bounds.w < crash->bounds.x);
    CU_ASSERT(still_has_text(still, "early") && !still_has_text(still, "other"));
    bench_close(&bench);
}

static void bars_keep_their_units(void)
{
    Bench bench;
    bench_open(&bench, "report('a', '$4.80') report('b', '75%') report('c', duration '9ms')\n"
                       "for _, name in ipairs { 'a', 'b', 'c' } do\n"
                       "  figure { 'chart', show = name } beat 'a' end");

    const Diagram *still = still_of_beat(&bench, 1);
    const DiagramObject *bar = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "a");
    CU_ASSERT(still_has_text(still, "$4.80") && bar && bar->bounds.w > 600);
    still = still_of_beat(&bench, 2);
    CU_ASSERT(still_has_text(still, "75%") && still_has_text(still, "60%"));
    still = still_of_beat(&bench, 3);
    CU_ASSERT(still_has_text(still, "9 ms") && still_has_text(still, "4 ms"));
    bench_close(&bench);
}

static void a_goal_has_the_scale_of_the_durations(void)
{
    Bench bench;
    bench_open(&bench, "cluster { formed = true } report('a', duration '2ms')\n"
                       "figure { 'chart', show = 'a', goal = '0.5ms' } beat 'a'");

    const Diagram *still = still_of_beat(&bench, 1);
    const DiagramObject *line = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "limit");
    const DiagramObject *bar = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "a");
    float part = line && bar ? (line->bounds.x - bar->bounds.x) / bar->bounds.w : 0;
    CU_ASSERT(part > 0.2f && part < 0.26f && still_has_text(still, "goal: 0.5 ms"));
    bench_close(&bench);
}

static void a_slow_node_shows_in_the_tail_but_not_in_the_median(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { formed = true } local web = c:client { rate = 200 }\n"
                       "link(web, c, { latency = '5ms' }) link(web, c.n1, { latency = '50ms' })\n"
                       "wait '2s' figure { 'chart', web, show = 'percentiles' }\n"
                       "beat 'x' beat 'y' wait '2s'");

    CU_ASSERT(!still_has_text(still_of_beat(&bench, 1), "50th"));
    const Diagram *still = still_of_beat(&bench, 2);
    CU_ASSERT(still_has_text(still, "median: 10 ms") && still_has_text(still, "p99: 110 ms"));
    bench_close(&bench);
}

static void a_curve_spaces_its_results_by_their_labels(void)
{
    Bench bench;
    bench_open(&bench, "report('a', '1ms') report('b', '4ms') report('c', '9ms')\n"
                       "figure { 'chart', show = { 'a', 'b', 'c' }, over = 'load',\n"
                       "labels = { '60%', '90%', '100%' }, harm = 'b', goal = '2ms' } beat 'x'");

    const Diagram *still = still_of_beat(&bench, 1);
    const char *labels[] = {"1 ms at 60%", "4 ms at 90%", "9 ms at 100%"};
    float x[3] = {0};
    for (uint32_t i = 0; i < 3; i++) {
        const DiagramObject *label = diagram_find(still, OBJECT_LABEL, HOST_NONE, labels[i]);
        CU_ASSERT_PTR_NOT_NULL(label);
        if (label) x[i] = label->bounds.x + label->bounds.w;
    }
    CU_ASSERT_DOUBLE_EQUAL(x[1] - x[0], 3 * (x[2] - x[1]), 4);
    CU_ASSERT(still_has_text(still, "load") && still_has_text(still, "goal: 2 ms"));
    bench_close(&bench);
}

void test_figure_chart_suite(void)
{
    CU_pSuite suite = CU_add_suite("test_figure_chart", NULL, NULL);
    CU_ADD_TEST(suite, charts_with_one_maximum_have_their_limit_in_one_place);
    CU_ADD_TEST(suite, bars_show_the_reported_results);
    CU_ADD_TEST(suite, measures_follow_the_workload);
    CU_ADD_TEST(suite, a_named_report_marks_its_moment);
    CU_ADD_TEST(suite, a_stacked_bar_adds_its_parts);
    CU_ADD_TEST(suite, a_slow_node_shows_in_the_tail_but_not_in_the_median);
    CU_ADD_TEST(suite, a_curve_spaces_its_results_by_their_labels);
    CU_ADD_TEST(suite, bars_keep_their_units);
    CU_ADD_TEST(suite, a_goal_has_the_scale_of_the_durations);
}
