/* test_replay.c -- the replies that Redis 7.0.15 and Valkey 9.1.0 gave
 * (errors.json in tests/real/fidelity/oracle) are ours, row by row: the story of tests/real/replay, which `make
 * fidelity` prints. */
#include "tests/real/replay/oracle.h"
#include "tests/real/replay/replay.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <stdlib.h>

void test_replay_suite(void);

static void every_measured_reply_is_ours(void)
{
    static const struct {
        const char *file;
        uint32_t by_chance;
    } rows[] = {{"errors", 0}, {"valkey9/errors", 6}};
    for (uint32_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        cJSON *oracle = oracle_read(rows[i].file);

        ReplayResult result = replay_run(oracle);

        CU_ASSERT_EQUAL(result.rows, 247);
        CU_ASSERT_EQUAL(result.equal, result.rows);
        CU_ASSERT_EQUAL(result.by_chance, rows[i].by_chance);
        cJSON_Delete(oracle);
    }
}

void test_replay_suite(void)
{
    CU_pSuite suite = CU_add_suite("replay of measured replies", NULL, NULL);
    CU_add_test(suite, "every_measured_reply_is_ours", every_measured_reply_is_ours);
}
