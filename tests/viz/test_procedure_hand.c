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

static void it_stops_after_this_node_and_goes_on(void)
{
    Bench bench;
    SimTime time = 3 * SIM_SEC;
    bench_open_at(&bench, script, time);
    frame(&bench);
    uint32_t before = procedure_count(&bench.app.model.procedure).done;
    CU_ASSERT_FALSE(procedure_stands(&bench.app.model));

    press(&bench, '1');
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "shop:operation():stop_after_step()"));
    CU_ASSERT_TRUE(procedure_stands(&bench.app.model)); /* it will: the button says "Resume" */
    later(&bench, &time);
    later(&bench, &time);
    uint32_t stopped = later(&bench, &time);
    CU_ASSERT_TRUE(stopped == before + 1 || stopped == before);
    CU_ASSERT_EQUAL(later(&bench, &time), stopped);

    press(&bench, '1');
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

    press(&bench, '3');
    uint32_t done = later(&bench, &time);
    const ProcedureModel *procedure = &bench.app.model.procedure;
    CU_ASSERT_TRUE(procedure->ended > 0 && !procedure->done);
    CU_ASSERT_TRUE(done > 0 && done < 6);

    press(&bench, '1'); /* the only button now: Go on */
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "shop:operation():again()"));
    for (int i = 0; i < 12; i++) later(&bench, &time);
    CU_ASSERT_TRUE(procedure->done);
    CU_ASSERT_EQUAL(procedure_count(procedure).done, 6);
    CU_ASSERT_EQUAL(procedure_count(procedure).all, 6);
    bench_close(&bench);
}

static void the_second_button_kills_the_node(void)
{
    Bench bench;
    bench_open_at(&bench, script, 3 * SIM_SEC + 500 * SIM_MS);
    frame(&bench);
    const ProcedureModel *procedure = &bench.app.model.procedure;
    HostId host = procedure->steps.items[procedure->now].host;
    ProcessStatus before = status(&bench, host);

    press(&bench, '2');

    CU_ASSERT_EQUAL(status(&bench, host), before == PROCESS_DEAD ? PROCESS_RUNNING : PROCESS_DEAD);
    bench_close(&bench);
}

/* Without an operation the digits are those of the lens again. */
static void digits_choose_the_lens_when_no_operation_works(void)
{
    Bench bench;
    bench_open_at(&bench, script, SIM_SEC / 2);
    press(&bench, '2');
    CU_ASSERT_EQUAL(bench.app.ui.lens, LENS_NODE);
    bench_close(&bench);
}

void test_procedure_hand_suite(void)
{
    CU_pSuite suite = CU_add_suite("app: buttons of an operation", NULL, NULL);
    CU_ADD_TEST(suite, it_stops_after_this_node_and_goes_on);
    CU_ADD_TEST(suite, a_killed_one_is_gone_on_with);
    CU_ADD_TEST(suite, the_second_button_kills_the_node);
    CU_ADD_TEST(suite, digits_choose_the_lens_when_no_operation_works);
}
