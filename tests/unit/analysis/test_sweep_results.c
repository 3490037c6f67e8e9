/* test_sweep_results.c -- plans, lines and figures of a sweep (the processes: tests/e2e/sweep.sh). */
#include "sim/analysis/sweep/line.h"
#include "sim/analysis/sweep/plan.h"
#include "sim/analysis/sweep/series.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_sweep_results_suite(void);

static void plan_is_read_as_it_was_written(void)
{
    SweepPlan plan, read;
    Text first = {0}, second = {0}, name = {0};
    Error err = {{0}};
    plan_init(&plan, "a \"scenario\".lua");
    plan.hash = UINT64_MAX;
    plan.first = 3;
    plan.last = UINT64_MAX;
    plan_set(&plan.fixed, "rate", "5", 1);
    plan_vary(&plan, "T", "1s,5s,15s");
    plan_vary(&plan, "replicas", "1,2");
    CU_ASSERT_EQUAL(plan.groups.count, 6);
    sweep_group_text(&plan.groups.items[3], &name);
    CU_ASSERT_STRING_EQUAL(text_chars(&name), "T=5s replicas=2");
    plan_write(&plan, &first);
    CU_ASSERT_TRUE_FATAL(plan_read(&read, text_chars(&first), &err));
    plan_write(&read, &second);
    CU_ASSERT_STRING_EQUAL(text_chars(&first), text_chars(&second));
    plan_deinit(&read);
    CU_ASSERT_FALSE(plan_read(&read, "{\"format\":\"slotscope-sweep\"}", &err));
    CU_ASSERT_FALSE(plan_read(&read, "no JSON", &err));
    plan_deinit(&plan);
    text_deinit(&first);
    text_deinit(&second);
    text_deinit(&name);
}

/* A line of a run made here: what it reports, what is measured. */
static void line_tells_reports_and_measures(void)
{
    ScriptRun run = script_run_text(
        "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }\n"
        "wait '2s'\n"
        "c.n1:kill()\n"
        "report('took', wait_until(function() return c:owner(0) end, '60s'))\n"
        "report('winner', c:owner(0))\n"
        "report('took again', 7)\n"
        "expect(false, 'one that fails')\n"
        "wait '3s'\n",
        1);
    SweepGroup group = {0};
    Text line = {0};
    line_finish(line_create(&group, UINT64_MAX, sim_trace(script_sim(run.script)),
                            &(RunEnd){.events = 5, .bus_bytes = 6}, ""),
                &line);
    const char *chars = text_chars(&line);
    CU_ASSERT_PTR_NOT_NULL(strstr(chars, "\"seed\":\"18446744073709551615\",\"end\":\"failed\""));
    CU_ASSERT_PTR_NOT_NULL(strstr(chars, "\"why\":\"one that fails\""));
    CU_ASSERT_PTR_NOT_NULL(strstr(chars, "\"winner\":\"n5\",\"took again\":7}"));
    CU_ASSERT_PTR_NOT_NULL(strstr(chars, "},\"units\":{\"took\":\"s\"},\"measures\":{"));
    CU_ASSERT_PTR_NOT_NULL(strstr(chars, "\"failovers\":1,"));
    CU_ASSERT_PTR_NOT_NULL(
        strstr(chars, "\"events\":5,\"bus_bytes\":6,\"held\":0,\"failed\":1,\"broken\":0,"));
    cJSON *root = cJSON_Parse(chars);
    const cJSON *reports = cJSON_GetObjectItemCaseSensitive(root, "reports");
    const cJSON *measures = cJSON_GetObjectItemCaseSensitive(root, "measures");
    double took = cJSON_GetObjectItemCaseSensitive(reports, "took")->valuedouble;
    double failover = cJSON_GetObjectItemCaseSensitive(measures, "failover")->valuedouble;
    double down = cJSON_GetObjectItemCaseSensitive(measures, "down")->valuedouble;
    CU_ASSERT_DOUBLE_EQUAL(took, failover, 0.011); /* wait_until looks each 10 ms */
    CU_ASSERT(down > 0.4 && down < 1.5);
    cJSON_Delete(root);
    text_deinit(&line);
    script_run_close(&run);
}

static void add(SweepResults *results, const SweepGroup *groups, const char *set, int seed,
                const char *took)
{
    char line[200];
    snprintf(line, sizeof(line),
             "{\"set\":{\"T\":\"%s\"},\"seed\":\"%d\",\"end\":\"held\",\"why\":\"a, \\\"b\\\"\","
             "\"reports\":{%s},\"measures\":{\"held\":1}}",
             set, seed, took);
    CU_ASSERT_TRUE(results_add(results, line, groups, 2));
}

/* In any order, some twice, one without the number. */
static void figures_do_not_depend_on_the_order(void)
{
    SweepPlan plan;
    SweepResults results = {0};
    SeriesList list = {0};
    Text csv = {0};
    uint32_t count;
    char took[40];
    plan_init(&plan, "x.lua");
    plan_vary(&plan, "T", "1s,5s");
    const SweepGroup *groups = plan.groups.items;
    for (int i = 0; i < 100; i++) {
        int seed = i * 37 % 100 + 1;
        snprintf(took, sizeof(took), "\"took\":%d", seed);
        add(&results, groups, "5s", seed, took);
    }
    add(&results, groups, "5s", 7, "\"took\":7");
    add(&results, groups, "1s", 1, "");
    CU_ASSERT_FALSE(results_add(&results, "{\"set\":{\"T\":\"9s\"},\"seed\":\"1\"}", groups, 2));
    CU_ASSERT_FALSE(results_add(&results, "{\"set\":{\"T\":\"1s\"},\"se", groups, 2));
    results_sort(&results);
    CU_ASSERT_EQUAL(results.lines.count, 101);
    CU_ASSERT_TRUE(results_have(&results, 1, 100) && !results_have(&results, 0, 2));

    series_read(&list, &results, 2);
    CU_ASSERT_STRING_EQUAL(list.items.items[0].name, "took");
    series_values(&list.items.items[0], 0, &count);
    CU_ASSERT_EQUAL(count, 0);
    const double *values = series_values(&list.items.items[0], 1, &count);
    CU_ASSERT_EQUAL(count, 100);
    CU_ASSERT_EQUAL(series_quantile(values, count, 0.5), 50);
    CU_ASSERT_EQUAL(series_quantile(values, count, 0.9), 90);
    CU_ASSERT_EQUAL(series_quantile(values, count, 0.99), 99);
    CU_ASSERT_EQUAL(series_quantile(values, 1, 0.5), 1);

    results_csv(&results, groups, 0, &csv);
    const char *begins = "T,seed,end,why,took,held,slotscope_release\n1s,1,held,\"a, "
                         "\"\"b\"\"\",,1,1.2 or earlier\n5s,1,held,";
    CU_ASSERT_EQUAL(strncmp(text_chars(&csv), begins, strlen(begins)), 0);
    series_deinit(&list);
    text_deinit(&csv);
    results_deinit(&results);
    plan_deinit(&plan);
}

void test_sweep_results_suite(void)
{
    CU_pSuite suite = CU_add_suite("results of a sweep", NULL, NULL);
    CU_ADD_TEST(suite, plan_is_read_as_it_was_written);
    CU_ADD_TEST(suite, line_tells_reports_and_measures);
    CU_ADD_TEST(suite, figures_do_not_depend_on_the_order);
}
