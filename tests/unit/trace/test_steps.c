/* test_steps.c -- the steps of an operation, as whoever draws them reads them; from a file they may be
 * anything. */
#include "sim/trace/narration/steps.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_steps_suite(void);

static TraceText text_of(const char *chars)
{
    return (TraceText){chars, (uint32_t)strlen(chars)};
}

static void steps_are_read(void)
{
    TraceText steps =
        text_of("restart\t13\npromote\t13\t3\nadd\t-\nmove\t3\t4\t1365\nhave a coffee");
    OperationStep step;
    CU_ASSERT_EQUAL(steps_count(steps), 5);
    CU_ASSERT_TRUE(steps_at(steps, 1, &step) && step.kind == STEP_RESTART && step.host == 13);
    CU_ASSERT_EQUAL(step.other, HOST_NONE);
    CU_ASSERT_TRUE(steps_at(steps, 2, &step) && step.kind == STEP_PROMOTE && step.other == 3);
    CU_ASSERT_TRUE(steps_at(steps, 3, &step) && step.kind == STEP_ADD && step.host == HOST_NONE);
    CU_ASSERT_TRUE(steps_at(steps, 4, &step) && step.kind == STEP_MOVE && step.slots == 1365);
    CU_ASSERT_TRUE(step.host == 3 && step.other == 4);
    CU_ASSERT_TRUE(steps_at(steps, 5, &step) && step.kind == STEP_OTHER);
    CU_ASSERT_EQUAL(step.words.size, strlen("have a coffee"));
    CU_ASSERT_FALSE(steps_at(steps, 6, &step) || steps_at(steps, 0, &step));
    CU_ASSERT_EQUAL(steps_count(text_of("")), 0);
}

static void failures_are_read(void)
{
    const char *silent = "n2 did not reply to CLUSTER SETSLOT 12 NODE 9f (connection closed)";
    StepFailure failure = steps_read_failure(text_of(silent));
    CU_ASSERT_TRUE(failure.kind == STEP_FAILURE_NODE_UNANSWERED && failure.slot == 12);
    CU_ASSERT_EQUAL(failure.brief_size, strlen(silent) - strlen(" (connection closed)"));

    failure = steps_read_failure(
        text_of("n2 replied \"NOREPLICAS Not enough\" to CLUSTER SETSLOT 7 NODE 9f"));
    CU_ASSERT_TRUE(failure.kind == STEP_FAILURE_SETSLOT_NO_REPLICAS && failure.slot == 7);

    const char *quoting =
        "n2 replied \"ERR NOREPLICAS did not reply to SETSLOT (a key)\" to MIGRATE";
    failure = steps_read_failure(text_of(quoting));
    CU_ASSERT_TRUE(failure.kind == STEP_FAILURE_OTHER && failure.brief_size == strlen(quoting));
    CU_ASSERT_EQUAL(steps_read_failure(text_of("")).brief_size, 0);
}

static void only_a_pause_is_read_as_one(void)
{
    CU_ASSERT_TRUE(steps_read_wait(text_of(OPERATION_PAUSED)).is_paused);
    CU_ASSERT_FALSE(steps_read_wait(text_of("n1 says that " OPERATION_PAUSED)).is_paused);
}

void test_steps_suite(void)
{
    CU_pSuite suite = CU_add_suite("trace: steps", NULL, NULL);
    CU_add_test(suite, "steps are read", steps_are_read);
    CU_add_test(suite, "failures are read", failures_are_read);
    CU_add_test(suite, "only a pause is read as one", only_a_pause_is_read_as_one);
}
