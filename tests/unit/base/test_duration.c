/* test_duration.c -- the styles of sim/base/text/duration.h, at the edges of their units. */
#include "sim/base/text/duration.h"

#include "sim/base/array.h"

#include <CUnit/CUnit.h>

static void durations_round_at_the_edges_of_units(void)
{
    static const struct {
        DurationStyle style;
        SimSpan span;
        const char *text;
    } rows[] = {
        {DURATION_EXACT, 0, "0 us"},
        {DURATION_EXACT, 1050 * SIM_US, "1.05 ms"},
        {DURATION_EXACT, 5 * SIM_SEC, "5 s"},
        {DURATION_EXACT, 1234500 * SIM_US, "1.235 s"},
        {DURATION_MEASURED, 250 * SIM_US, "0.25 ms"},
        {DURATION_MEASURED, 9996 * SIM_US, "10.0 ms"},
        {DURATION_MEASURED, 612 * SIM_MS, "612 ms"},
        {DURATION_MEASURED, 999600 * SIM_US, "1.00 s"},
        {DURATION_MEASURED, 4000 * SIM_SEC, "4000 s"},
        {DURATION_ELAPSED, 612 * SIM_MS, "612 ms"},
        {DURATION_ELAPSED, 59600 * SIM_MS, "1 min"},
        {DURATION_ELAPSED, 125 * SIM_SEC, "2 min 5 s"},
        {DURATION_ELAPSED, 845 * SIM_SEC, "14 min"},
        {DURATION_ELAPSED, 4800 * SIM_SEC, "1 h 20 min"},
        {DURATION_ESTIMATE, 0, "1 s"},
        {DURATION_ESTIMATE, 21 * SIM_SEC, "25 s"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        DurationText got = duration_text(rows[i].span, rows[i].style);
        CU_ASSERT_STRING_EQUAL(got.chars, rows[i].text);
    }
}

void test_duration_suite(void);
void test_duration_suite(void)
{
    CU_pSuite suite = CU_add_suite("duration", NULL, NULL);
    CU_ADD_TEST(suite, durations_round_at_the_edges_of_units);
}
