/* test_runs.c -- runs of equal values, at every position relative to the blocks that runs.c compares. */
#include "sim/base/runs.h"

#include <CUnit/CUnit.h>

void test_runs_suite(void);

#define COUNT 100

static void every_range_is_filled_and_found(void)
{
    uint32_t wrong = 0;
    for (uint32_t first = 0; first < COUNT; first++) {
        for (uint32_t end = first + 1; end <= COUNT; end++) {
            uint16_t items[COUNT] = {0};
            runs_fill(items, first, end, 0x100);
            for (uint32_t i = 0; i < COUNT; i++)
                wrong += items[i] != (i >= first && i < end ? 0x100 : 0);
            wrong += runs_end(items, COUNT, first) != end;
            wrong += runs_end(items, first + 1, first) != first + 1;
        }
    }
    CU_ASSERT_EQUAL(wrong, 0);
}

void test_runs_suite(void)
{
    CU_pSuite suite = CU_add_suite("runs: equal values in a table", NULL, NULL);
    CU_add_test(suite, "every range is filled and found", every_range_is_filled_and_found);
}
