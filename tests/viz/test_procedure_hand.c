/* test_procedure_hand.c -- the buttons of an operation in steps: it stops after a node, goes on, is killed,
 * and another one does the rest. */
#include "tests/viz/app_bench.h"
#include "viz/scene/procedure.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_procedure_hand_suite(void);

static const char script[] =
    "local shop = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true }\n"
    "wait '1s'\n"
    "shop:rolling_restart { pause = '1s' }\n"
    "wait '60s'\n";

/* Where the operation has come, 2 s later. */
static uint32_t later(Bench *bench, SimTime *time)
{
    *time += 2 * SIM_SEC;
    go(bench, *time);
    return procedure_count(&bench->app.model.procedure).done;
}

static void choose(Bench *bench, ViewAction action)
{
    click_on(bench, RUN_MENU, MENU_CLUSTER);
    click_on(bench, action, 0);
    finish_command(bench);
}

static void it_stops_after_this_node_and_goes_on(void)
{
    Bench bench;
    SimTime time = 3 * SIM_SEC;
    bench_open_at(&bench, script, time);
    frame(&bench);
    uint32_t before = procedure_count(&bench.app.model.procedure).done;
    CU_ASSERT_FALSE(procedure_stands(&bench.app.model));

    choose(&bench, RUN_STOP_STEPS);
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "shop:operation():stop_after_step()"));
    CU_ASSERT_TRUE(procedure_stands(&bench.app.model)); /* it will: the button says "Resume" */
    later(&bench, &time);
    later(&bench, &time);
    uint32_t stopped = later(&bench, &time);
    CU_ASSERT_TRUE(stopped == before + 1 || stopped == before);
    CU_ASSERT_EQUAL(later(&bench, &time), stopped);

    choose(&bench, RUN_STOP_STEPS);
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "shop:operation():go()"));
    later(&bench, &time);
    later(&bench, &time);
    CU_ASSERT_TRUE(later(&bench, &time) > stopped);
    bench_close(&bench);
}

static void a_killed_one_is_gone_on_with(void)
{
    Bench bench;
    SimTime time = 4 * SIM_SEC;
    bench_open_at(&bench, script, time);
    frame(&bench);

    choose(&bench, RUN_KILL_STEPS);
    uint32_t done = later(&bench, &time);
    const ProcedureModel *procedure = &bench.app.model.procedure;
    CU_ASSERT_TRUE(procedure->ended > 0 && !procedure->done);
    CU_ASSERT_TRUE(done > 0 && done < 6);

    choose(&bench, RUN_KILL_STEPS); /* it now starts the operation again */
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "shop:operation():again()"));
    for (int i = 0; i < 12; i++) later(&bench, &time);
    CU_ASSERT_TRUE(procedure->done);
    CU_ASSERT_EQUAL(procedure_count(procedure).done, 6);
    CU_ASSERT_EQUAL(procedure_count(procedure).all, 6);
    bench_close(&bench);
}

static void the_menu_has_no_such_rows_without_an_operation(void)
{
    Bench bench;
    bench_open_at(&bench, script, SIM_SEC / 2);
    click_on(&bench, RUN_MENU, MENU_CLUSTER);
    CU_ASSERT(find_hit(&bench, RUN_ADD_NOTE, 0) && !find_hit(&bench, RUN_STOP_STEPS, 0) &&
              !find_hit(&bench, RUN_KILL_STEPS, 0));
    bench_close(&bench);
}

void test_procedure_hand_suite(void)
{
    CU_pSuite suite = CU_add_suite("app: buttons of an operation", NULL, NULL);
    CU_ADD_TEST(suite, it_stops_after_this_node_and_goes_on);
    CU_ADD_TEST(suite, a_killed_one_is_gone_on_with);
    CU_ADD_TEST(suite, the_menu_has_no_such_rows_without_an_operation);
}
