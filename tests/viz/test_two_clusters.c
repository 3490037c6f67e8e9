/* test_two_clusters.c -- several clusters in one run are apart in the view: owners, contests, opinions. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"

#include <CUnit/CUnit.h>

void test_two_clusters_suite(void);

static const char two[] =
    "local a = cluster { name = 'a', replicas = 1, node_timeout = '2s', formed = true }\n"
    "local b = cluster { name = 'b', replicas = 1, node_timeout = '2s', formed = true }\n"
    "wait '3s'\n"
    "a.a1:kill()\n"
    "b.b1:kill()\n"
    "wait '10s'\n";

/* Both own all slots, and neither is the rival of the other. */
static void clusters_are_no_rivals(void)
{
    Bench bench;
    bench_open_at(&bench, two, 2 * SIM_SEC);
    frame(&bench);
    const Model *model = &bench.app.model;
    CU_ASSERT_EQUAL(model->contest.total, 0);
    CU_ASSERT_EQUAL(model->opinions, 1);
    CU_ASSERT_EQUAL(model->factions.count, 2);
    run_show_panel(&bench.app, DOCK_SLOTS);
    frame(&bench);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "slots: both"), 0);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"a1: 5,461 slots\""), 1);
    bench_close(&bench);
}

/* The slots are those of the cluster whose node is chosen. */
static void slots_are_those_of_the_chosen_cluster(void)
{
    Bench bench;
    bench_open_at(&bench, two, 2 * SIM_SEC);
    frame(&bench);
    CU_ASSERT_EQUAL(bench.app.model.owner_host[0], 0);
    bench.app.ui.selected = 8; /* b3 */
    frame(&bench);
    CU_ASSERT_EQUAL(bench.app.model.owner_host[0], 6);
    go(&bench, 12 * SIM_SEC);
    frame(&bench);
    CU_ASSERT_EQUAL(bench.app.model.owner_host[0], 10); /* b5 has taken over */
    CU_ASSERT_EQUAL(bench.app.model.hosts.items[0].failed_by, 5);
    CU_ASSERT_EQUAL(bench.app.model.hosts.items[6].failed_by, 5);
    CU_ASSERT_EQUAL(bench.app.model.contest.total, 0);
    bench_close(&bench);
}

void test_two_clusters_suite(void)
{
    CU_pSuite suite = CU_add_suite("view: two clusters", NULL, NULL);
    CU_ADD_TEST(suite, clusters_are_no_rivals);
    CU_ADD_TEST(suite, slots_are_those_of_the_chosen_cluster);
}
