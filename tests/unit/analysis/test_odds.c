/* test_odds.c -- conditions about the numbers of a run, and the search for the moment that decided
 * (sim/analysis/branch). The command itself: tests/e2e/branches.sh. */
#include "sim/analysis/branch/condition.h"
#include "sim/analysis/branch/odds.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_odds_suite(void);

/* --- conditions --- */

#define RUN                                                                                        \
    "local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = '1s' }\n"      \
    "report('winner', c.n5) report('took', duration '2.5s') report('lost orders', 3)\n"            \
    "report('share', 0.25) wait '1s'"

static void conditions_ask_for_the_numbers_of_a_run(void)
{
    static const struct {
        const char *text;
        bool holds;
    } rows[] = {
        {"took > 2", true},
        {"took > 2500ms", false},
        {"took >= 2.5s and share = 25%", true},
        {"share < 20 % or winner = n5", true},
        {"took = 2.5 s and took > 2 and took < 2501 ms", true},
        {"winner = \"n5\"", true},
        {"winner == n4", false},
        {"winner != n4", true},
        {"winner > 4", false},
        {"\"lost orders\" > 2", true},
        {"'lost orders'", true},
        {"not 'lost orders'", false},
        {"held = 0", true},
        {"not (took > 2 and share > 1) and failovers < 1", true},
        {"failover > 5s", false}, /* nobody took over, so it took no time */
        {"not failover > 5s", true},
    };
    ScriptRun run = script_run_whole(RUN, 1);
    RunNumbers numbers = {0};
    numbers_read(&numbers, sim_trace(script_sim(run.script)), &(RunEnd){0});
    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        Error err = {{0}};
        bool is_allowed = condition_check(rows[i].text, &numbers, &err);
        bool holds = is_allowed && condition_holds(rows[i].text, &numbers);
        if (!is_allowed || holds != rows[i].holds)
            fprintf(stderr, "%s: %s %s\n", rows[i].text, holds ? "holds" : "does not hold",
                    err.text);
        CU_ASSERT_TRUE(is_allowed);
        CU_ASSERT_EQUAL(holds, rows[i].holds);
    }
    for (uint32_t i = 0; i < numbers.items.count; i++)
        CU_ASSERT_TRUE(numbers.items.items[i].is_report ||
                       numbers_is_measure(numbers.items.items[i].name));
    numbers_deinit(&numbers);
    script_run_close(&run);
}

static void what_is_no_condition_is_refused(void)
{
    static const struct {
        const char *text, *part;
    } rows[] = {
        {"", "expected a name or a number"},
        {"tok > 2", "did you mean \"took\"?"},
        {"'lost order' > 2", "did you mean \"lost orders\"?"},
        {"took > ", "expected a name or a number at the end"},
        {"took > 2 share", "expected \"and\" or \"or\" at \"share\""},
        {"took > 2parsecs", "invalid number or duration"},
        {"(took > 2", "missing closing parenthesis"},
        {"'took > 2", "unterminated quote"},
        {"((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((1",
         "too many nested parentheses"},
    };
    ScriptRun run = script_run_whole(RUN, 1);
    RunNumbers numbers = {0};
    numbers_read(&numbers, sim_trace(script_sim(run.script)), &(RunEnd){0});
    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        Error err = {{0}};
        bool is_allowed = condition_check(rows[i].text, &numbers, &err);
        bool is_told = !is_allowed && strstr(err.text, rows[i].part);
        if (!is_told) fprintf(stderr, "%s: %s\n", rows[i].text, err.text);
        CU_ASSERT_TRUE(is_told);
    }
    numbers_deinit(&numbers);
    script_run_close(&run);
}

/* --- the moment that decided --- */

static void play(Odds *odds, uint32_t decisive, uint32_t before, uint32_t after)
{
    OddsNumbers wanted = {0};
    while (odds_wanted(odds, &wanted) > 0) {
        for (uint32_t i = 0; i < wanted.count; i++) {
            OddsMoment *moment = &odds->moments.items[wanted.items[i]];
            CU_ASSERT_FALSE(moment->is_known);
            moment->is_known = true;
            moment->hits = wanted.items[i] < decisive ? before : after;
        }
    }
    array_deinit(NULL, &wanted);
    odds_find_steps(odds);
}

static void the_search_ends_at_the_record_that_decided(void)
{
    ScriptRun run =
        script_run_whole("local c = cluster { primaries = 3, replicas = 1, formed = true }\n"
                         "c:client { rate = 50 } wait '20s'",
                         1);
    Odds odds;
    odds_begin(&odds, sim_trace(script_sim(run.script)), 200);
    CU_ASSERT_TRUE_FATAL(odds.moments.count > 500);
    play(&odds, 333, 40, 190);
    CU_ASSERT_EQUAL_FATAL(odds.steps.count, 1);
    CU_ASSERT_EQUAL(odds.steps.items[0].before, 332);
    CU_ASSERT_EQUAL(odds.steps.items[0].at, 333);
    odds_deinit(&odds);
    /* 20 of 200 and 24 of 200 are the same for all that chance tells. */
    odds_begin(&odds, sim_trace(script_sim(run.script)), 200);
    play(&odds, 333, 20, 24);
    CU_ASSERT_EQUAL(odds.steps.count, 0);
    odds_deinit(&odds);
    script_run_close(&run);
}

static void the_band_is_that_of_wilson(void)
{
    double low, high;
    odds_band(0, 200, &low, &high);
    CU_ASSERT_DOUBLE_EQUAL(low, 0, 1e-9);
    CU_ASSERT_DOUBLE_EQUAL(high, 0.018845, 1e-5);
    odds_band(50, 100, &low, &high);
    CU_ASSERT_DOUBLE_EQUAL(low, 0.403832, 1e-5);
    CU_ASSERT_DOUBLE_EQUAL(high, 0.596168, 1e-5);
}

static void an_election_decides_only_what_cannot_change(void)
{
    static const struct {
        const char *text;
        bool is_decided;
    } rows[] = {{"failover > 1min", true},
                {"failovers = 0", true},
                {"failovers >= 1", true},
                {"not failovers", true},
                {"failovers = 1", false},
                {"failovers > 1", false},
                {"failovers < 2", false},
                {"1 = failovers", false},
                {"failover > 0 and lost > 0", false},
                {"failover > 0 or lost > 0", true},
                {"failover > 1min and lost > 0", true},
                {"failover < down", false}};
    ScriptRun run = script_run_whole(RUN " c.n1:kill() wait '5s'", 1);
    RunNumbers numbers = {0};
    CU_ASSERT_FALSE(condition_is_decided("failover > 1min", &numbers));
    numbers_read(&numbers, sim_trace(script_sim(run.script)), &(RunEnd){0});
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++)
        if (condition_is_decided(rows[i].text, &numbers) != rows[i].is_decided)
            CU_FAIL(rows[i].text);
    numbers_deinit(&numbers);
    script_run_close(&run);
}

void test_odds_suite(void)
{
    CU_pSuite suite = CU_add_suite("odds: conditions, and the moment that decided", NULL, NULL);
    CU_ADD_TEST(suite, conditions_ask_for_the_numbers_of_a_run);
    CU_ADD_TEST(suite, what_is_no_condition_is_refused);
    CU_ADD_TEST(suite, an_election_decides_only_what_cannot_change);
    CU_ADD_TEST(suite, the_search_ends_at_the_record_that_decided);
    CU_ADD_TEST(suite, the_band_is_that_of_wilson);
}
