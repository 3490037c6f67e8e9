/* test_operation.c -- the model of a reshard: planned, moved, left to go, broken off, mended. */
#include "tests/support/script_run.h"
#include "viz/model/model.h"

#include <CUnit/CUnit.h>

void test_operation_suite(void);

static const char reshard[] =
    "local c = cluster { primaries = 3, replicas = 0, node_timeout = '2s', formed = true }\n"
    "for i = 1, 5 do c.n1:call('SET', '{06S}' .. i, 'x') end\n" /* slot 0 */
    "wait '1s'\n"
    "c:reshard { slots = 40, from = { c.n1 }, to = c.n2, pace = '10ms' }\n"
    "wait '3s'\n"
    "c:move_slot(16383, c.n2, { dies_after = 9 })\n"
    "wait '3s'\n"
    "c:fix()\n"
    "wait '3s'\n";

typedef struct Play {
    ScriptRun run;
    Model model;
} Play;

static Play begin(void)
{
    Play play = {.run = script_run_text(reshard, 1)};
    CU_ASSERT_EQUAL_FATAL(play.run.status, SCRIPT_FINISHED);
    model_init(&play.model, sim_trace(script_sim(play.run.script)));
    return play;
}

static void end(Play *play)
{
    model_deinit(&play->model);
    script_run_close(&play->run);
}

static void a_reshard_is_known_with_what_is_left(void)
{
    Play play = begin();
    Model *model = &play.model;
    const OperationModel *operation = &model->operation;

    model_seek(model, SIM_SEC / 2);
    CU_ASSERT_EQUAL(operation->seq, 0);

    model_seek(model, 2 * SIM_SEC);
    CU_ASSERT_STRING_EQUAL(operation->name, "reshard");
    CU_ASSERT_EQUAL(operation->planned, 40);
    CU_ASSERT_TRUE(operation->moved > 5 && operation->moved < 30);
    CU_ASSERT_TRUE(operation->recent > 5 && operation->recent <= operation->moved);
    CU_ASSERT_EQUAL(operation->keys, 5);
    CU_ASSERT_EQUAL(operation->parts.count, 1);
    CU_ASSERT_EQUAL(operation->parts.items[0].from, 0);
    CU_ASSERT_EQUAL(operation->parts.items[0].to, 1);
    CU_ASSERT_TRUE(operation->ended == 0 && operation->left > SIM_SEC / 2);
    CU_ASSERT_TRUE(bitset_has(operation->moved_slots, 0) &&
                   !bitset_has(operation->moved_slots, 39));
    CU_ASSERT_TRUE(bitset_has(operation->planned_slots, 39));
    end(&play);
}

static void what_a_dead_operator_leaves_stays_until_it_is_mended(void)
{
    Play play = begin();
    Model *model = &play.model;
    const OperationModel *operation = &model->operation;

    model_seek(model, trace_end(model->trace) - 5 * SIM_SEC);
    CU_ASSERT_STRING_EQUAL(operation->name, "move_slot");
    CU_ASSERT_TRUE(operation->ended > 0 && !operation->done && operation->is_broken);
    CU_ASSERT_EQUAL(operation->planned, 1);
    CU_ASSERT_EQUAL(operation->moved, 0);

    model_seek(model, trace_end(model->trace));
    CU_ASSERT_STRING_EQUAL(operation->name, "fix");
    CU_ASSERT_TRUE(operation->done && !operation->is_broken);
    end(&play);
}

void test_operation_suite(void)
{
    CU_pSuite suite = CU_add_suite("model: operations", NULL, NULL);
    CU_add_test(suite, "a reshard is known with what is left",
                a_reshard_is_known_with_what_is_left);
    CU_add_test(suite, "what a dead operator leaves stays until it is mended",
                what_a_dead_operator_leaves_stays_until_it_is_mended);
}
