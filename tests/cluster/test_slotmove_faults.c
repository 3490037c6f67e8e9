/* test_slotmove_faults.c -- an atomic slot migration has the fates that it had in Valkey 9. `make fidelity` tries more
 * seeds, and the faults that were measured more than once. */
#include "tests/real/replay/oracle.h"
#include "tests/real/replay/slotmove.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <string.h>

void test_slotmove_faults_suite(void);

#define SEEDS 6 /* which of two nodes wins a race is left to chance */

static bool is_ours(const cJSON *run)
{
    Text measured = {0}, ours = {0};
    bool is_same = false;
    slotmove_measured_fate(run, &measured);
    for (uint64_t seed = 1; seed <= SEEDS && !is_same; seed++) {
        text_clear(&ours);
        slotmove_play_fate(run, seed, &ours);
        is_same = strcmp(text_chars(&ours), text_chars(&measured)) == 0;
    }
    if (!is_same)
        printf("\n%s, %s\n--- measured\n%s\n--- ours\n%s\n", oracle_text(run, "phase"),
               oracle_text(run, "fault"), text_chars(&measured), text_chars(&ours));
    text_deinit(&measured);
    text_deinit(&ours);
    return is_same;
}

static void a_fault_has_the_measured_fate(void)
{
    cJSON *oracle = oracle_read("valkey9/atomic_faults");
    const cJSON *fault, *faults = cJSON_GetObjectItem(oracle, "faults");
    CU_ASSERT_EQUAL(cJSON_GetArraySize(faults), 19);
    cJSON_ArrayForEach(fault, faults) CU_ASSERT_TRUE(is_ours(cJSON_GetArrayItem(fault, 0)));
    cJSON_Delete(oracle);
}

void test_slotmove_faults_suite(void)
{
    CU_pSuite suite = CU_add_suite("faults of atomic slot migration", NULL, NULL);
    CU_add_test(suite, "a_fault_has_the_measured_fate", a_fault_has_the_measured_fate);
}
