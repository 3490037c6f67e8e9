/* test_slottask_replies.c -- atomic slot migration of Redis: every reply of Redis 8.6.2 in
 * tests/real/fidelity/oracle/redis8/task_replies.json is ours, row by row. */
#include "tests/real/replay/oracle.h"
#include "tests/real/replay/replay.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <stdlib.h>

void test_slottask_replies_suite(void);

static void every_measured_reply_is_ours(void)
{
    cJSON *oracle = oracle_read("redis8/task_replies");
    Replay replay = replay_open_profile("redis-8.6");
    ReplayResult result = replay_rows(&replay, oracle, NULL);
    CU_ASSERT_EQUAL(result.rows, 199);
    CU_ASSERT_EQUAL(result.equal, result.rows);
    replay_close(&replay);
    cJSON_Delete(oracle);
}

void test_slottask_replies_suite(void)
{
    CU_pSuite suite = CU_add_suite("replies of atomic slot migration of Redis", NULL, NULL);
    CU_add_test(suite, "every_measured_reply_is_ours", every_measured_reply_is_ours);
}
