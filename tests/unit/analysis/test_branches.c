/* test_branches.c -- two futures of one past: other random numbers, or other rules, from the middle of a run on
 * (sim/world/futures.c). */
#include "sim/trace/record.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_branches_suite(void);

#define PAST                                                                                       \
    "local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = '2s' }\n"      \
    "c:client { rate = 100 }\n"                                                                    \
    "wait '5s'\n"

/* When two runs begin to differ, in ms; 0: they are equal. */
static uint64_t parts_at_ms(const char *source, const char *other)
{
    TraceRecord record;
    TraceDifference found;
    ScriptRun first = script_run_whole(source, 3), second = script_run_whole(other, 3);
    const Trace *trace = sim_trace(script_sim(first.script));
    bool differs = trace_difference(trace, sim_trace(script_sim(second.script)), 2, &found);
    if (differs) trace_get(trace, found.first, &record);
    script_run_close(&first);
    script_run_close(&second);
    return differs ? record.time / SIM_MS : 0;
}

static void other_random_numbers_leave_the_past_as_it_was(void)
{
    CU_ASSERT_EQUAL(parts_at_ms(PAST "wait '5s'", PAST "reseed(1) wait '5s'") / 1000, 5);
    CU_ASSERT_EQUAL(parts_at_ms(PAST "reseed(1) wait '5s'", PAST "reseed(2) wait '5s'") / 1000, 5);
    CU_ASSERT_EQUAL(parts_at_ms(PAST "reseed(1) wait '5s'", PAST "reseed(1) wait '5s'"), 0);
}

/* When n5 asks for votes after the death of n1, in ms after the moment from which on it may. */
static uint64_t election_delay_ms(const char *change)
{
    char source[600];
    TraceRecord record;
    snprintf(source, sizeof(source), "%s%s c.n1:kill() wait '9s'", PAST, change);
    ScriptRun run = script_run_whole(source, 3);
    CU_ASSERT_TRUE(script_find_record(&run, TRACE_ELECTION_DELAYED, 1, &record));
    uint64_t ms = record.u.ELECTION_DELAYED.delay / SIM_MS;
    script_run_close(&run);
    return ms;
}

static void nodes_follow_the_rules_of_now(void)
{
    /* 500 ms, and up to 499 by chance (protocol.md §6.3) */
    CU_ASSERT_TRUE(election_delay_ms("") > 500);
    CU_ASSERT_EQUAL(election_delay_ms("profile { rules = { ['election-jitter'] = false } }"), 500);
    CU_ASSERT_TRUE(
        election_delay_ms("profile { rules = { ['election-jitter'] = false } } profile {}") > 500);
}

/* T/30 is 66 ms; the best replica asks at once (protocol.md §13.6). */
static void a_node_may_have_a_version_of_its_own(void)
{
    CU_ASSERT_EQUAL(election_delay_ms("profile 'valkey-9.1'"), 0);
    CU_ASSERT_EQUAL(election_delay_ms("c.n5:restart { profile = 'valkey-9.1' } wait '3s'"), 0);
    CU_ASSERT_TRUE(election_delay_ms("c.n4:restart { profile = 'valkey-9.1' } wait '3s'") > 500);
    uint64_t waits = election_delay_ms("profile { node = c.n5, name = 'valkey-9.1', rules = { "
                                       "['best-replica-at-once'] = false } }");
    CU_ASSERT_TRUE(waits >= 66 && waits < 132);
}

/* What `slotscope run --profile` does. */
static void a_setting_chooses_the_version(void)
{
    static const ScriptSetting valkey = {"profile", "valkey-9.1"}, own = {"profile", "fast"};
    static const struct {
        const ScriptSetting *setting;
        const char *source, *profile, *unused;
    } rows[] = {
        {&valkey, "cluster {} wait '1s'", "valkey-9.1.5", NULL},
        {&valkey, "profile { rules = { ['vote-spacing'] = true } } cluster {}",
         "valkey-9.1.5 +vote-spacing", NULL},
        {&valkey, "profile 'redis-8.6' cluster {}", "redis-8.6.10", NULL},
        {&own, "expect(setting('profile', 'slow') == 'fast', 'own')", "redis-7.0.15", NULL},
        {&own, "wait '1s'", "redis-7.0.15", "profile"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Error err = {{0}};
        ScriptOptions options = {.seed = 1, .settings = rows[i].setting, .setting_count = 1};
        const char *source = rows[i].source;
        Script *script = script_create("x.lua", source, strlen(source), &options, &err);
        CU_ASSERT_PTR_NOT_NULL_FATAL(script);
        CU_ASSERT_EQUAL(script_run(script, 10 * SIM_SEC, &err), SCRIPT_FINISHED);
        CU_ASSERT_STRING_EQUAL(trace_header(sim_trace(script_sim(script)))->profile,
                               rows[i].profile);
        const char *unused = script_unused_setting(script);
        CU_ASSERT_TRUE(rows[i].unused ? unused && strcmp(unused, rows[i].unused) == 0 : !unused);
        script_destroy(script);
    }
}

static void a_version_that_does_not_exist_is_refused(void)
{
    Error err = {{0}};
    ScriptSetting slip = {"profile", "valkey9"};
    ScriptOptions options = {.seed = 1, .settings = &slip, .setting_count = 1};
    CU_ASSERT_PTR_NULL(script_create("x.lua", "", 0, &options, &err));
    CU_ASSERT_PTR_NOT_NULL(strstr(err.text, "there is no profile 'valkey9'; known: redis-7.0"));
}

static void what_is_no_number_or_rule_is_refused(void)
{
    script_run_refused("node { profile = 'redis-9' }", "there is no profile 'redis-9'");
    script_run_refused("cluster { profile = 'valkey' }", "known: redis-7.0, redis-7.2, redis-7.4");
    script_run_refused(PAST "c.n1:restart { profile = 'redis' }",
                       "restart: profile: there is no profile");
    script_run_refused("reseed()", "reseed expects an integer from 0 to 4294967295, not nil");
    script_run_refused("reseed(1.5)", "not 1.5");
    script_run_refused(PAST "profile { rules = { ['rank-dellay'] = false } }", "rank-delay");
}

static void a_script_may_have_a_reseed_of_its_own(void)
{
    ScriptRun run =
        script_run_whole("function reseed(a) return a end expect(reseed(2) == 2, 'own')", 1);
    CU_ASSERT_TRUE(script_is_well(&run));
    script_run_close(&run);
}

void test_branches_suite(void)
{
    CU_pSuite suite = CU_add_suite("futures: one past, other numbers or rules", NULL, NULL);
    CU_ADD_TEST(suite, other_random_numbers_leave_the_past_as_it_was);
    CU_ADD_TEST(suite, nodes_follow_the_rules_of_now);
    CU_ADD_TEST(suite, a_node_may_have_a_version_of_its_own);
    CU_ADD_TEST(suite, a_setting_chooses_the_version);
    CU_ADD_TEST(suite, a_version_that_does_not_exist_is_refused);
    CU_ADD_TEST(suite, what_is_no_number_or_rule_is_refused);
    CU_ADD_TEST(suite, a_script_may_have_a_reseed_of_its_own);
}
