/* test_facts_of_runs.c -- the metrics of sim/analysis/facts, in runs whose result follows from the script. */
#include <CUnit/CUnit.h>
#include <stdio.h>
#include <string.h>

#include "sim/analysis/branch/ending.h"
#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/analysis/facts/run_facts.h"
#include "sim/analysis/metrics/impact.h"
#include "tests/support/script_run.h"

#define NO_RETRY   "shop = c:client { rate = 100, attempts = 1 } wait '1s' "
#define TEN_WRITES "for i = 1, 10 do c.n1:call('SET', '{06S}k', i) end "
#define LAST_WRITE "link(c.n1, replica, { latency = '20ms' }) c.n1:call 'SET {06S}k v' "
#define AOF                                                                                        \
    "c.n1:call 'CONFIG SET appendonly yes appendfsync always' wait '1s' c.n1:call 'CONFIG "        \
    "REWRITE' "
#define OPEN_SLOT  "c.n2:setslot(0, 'importing', c.n1) c.n1:setslot(0, 'migrating', c.n2) "
#define CLOSE_SLOT "c.n2:setslot(0, 'node', c.n2) wait '1s' "

static ScriptRun run_cluster(const char *script)
{
    Text source = {0};
    text_append(&source,
                "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = "
                "true, conf = 'save \"\"' } "
                "local replica, shop = c:replicas_of(c.n1)[1], nil wait '1s' %s",
                script);
    ScriptRun run = script_run_whole(text_chars(&source), 1);
    text_deinit(&source);
    return run;
}

static void metrics_follow_their_definitions(void)
{
    static const struct {
        const char *script, *metric;
        double least, most;
    } rows[] = {
        /* The time between refusals counts, also for a client that sends seldom. */
        {NO_RETRY "c.n1:call 'CONFIG SET maxmemory 1' wait '5s' c.n1:call 'CONFIG SET maxmemory 0' "
                  "wait '3s'",
         "outage_s", 4.9, 5},
        {"c:client { rate = 1, attempts = 1, keys = '{06S}:{1..9}', mix = { set = 1, get = 1 } } "
         "c.n1:call 'CONFIG SET maxmemory 1' wait '30s' c.n1:call 'CONFIG SET maxmemory 0' wait "
         "'9s'",
         "outage_s", 26, 30},
        {NO_RETRY "c.n1:kill() wait '9s'", "outage_open", 0, 0},
        {NO_RETRY "c.n1:kill() replica:kill() wait '1s' shop:stop() wait '8s'", "outage_s", 8.9, 9},
        {NO_RETRY "c.n1:kill() replica:kill() wait '9s'", "outage_open", 1, 1},
        {"c:client { policy = 'go-redis' } wait '1s' c.n1:kill() wait '20s'", "outage_open", 1, 1},
        {"c:client { policy = 'ioredis' } wait '1s' c.n1:call 'CLIENT PAUSE 9000' wait '5s'",
         "outage_s", 4.9, 5},
        {NO_RETRY "replica:kill() wait '9s'", "outage_s", 0, 0},
        {NO_RETRY "c.n1:call 'CLIENT PAUSE 5000' wait '9s'", "unserved_s", 5, 5.1},
        {NO_RETRY "c.n1:call 'CLIENT PAUSE 500' wait '9s'", "unserved_s", 0, 0},
        /* Overwriting or expiring the key later changes nothing. */
        {"isolate(c.n1) " TEN_WRITES
         "wait '9s' c:owner(0):call 'SET {06S}k v PX 1' heal() wait '20s'",
         "discarded", 10, 10},
        {"isolate(c.n1) " TEN_WRITES "wait '9s'", "at_risk", 10, 10},
        {"isolate(c.n1) " TEN_WRITES "wait '9s'", "discarded", 0, 0},
        {"isolate(c.n1) " TEN_WRITES "wait '500ms' heal() wait '9s'", "discarded", 0, 0},
        {TEN_WRITES "wait '1s' c.n1:kill() c.n1:restart() wait '20s'", "discarded", 10, 10},
        {TEN_WRITES "c.n1:call 'FLUSHALL' wait '1s' c.n1:kill() wait '9s'", "discarded", 0, 0},
        {AOF "replica:kill() " TEN_WRITES "c.n1:kill() wait '9s' c.n1:restart() wait '3s'",
         "discarded", 0, 0},
        {AOF "replica:kill() " TEN_WRITES "c.n1:kill() c.n1:delete_data()", "discarded", 10, 10},
        {TEN_WRITES OPEN_SLOT "c.n1:migrate(c.n2, '{06S}k') " CLOSE_SLOT
                              "c.n1:kill() replica:kill()",
         "discarded", 0, 0},
        /* In Redis 7.0, the replica keeps the keys of a slot that its primary has lost. */
        {TEN_WRITES OPEN_SLOT CLOSE_SLOT "wait '11s'", "at_risk", 10, 10},
        {TEN_WRITES OPEN_SLOT CLOSE_SLOT "wait '11s' replica:kill()", "discarded", 10, 10},
        {"profile 'valkey-9.1' " TEN_WRITES OPEN_SLOT CLOSE_SLOT "wait '11s'", "discarded", 10, 10},
        {"cut(c.n1, replica) " TEN_WRITES "wait '300ms'", "at_risk", 10, 10},
        {"cut(c.n1, replica) " TEN_WRITES "wait '300ms' heal() wait '1s'", "at_risk", 0, 0},
        /* A write that was on its way to the replica is safe as soon as it has arrived. */
        {LAST_WRITE "c.n1:freeze() wait '1ms'", "at_risk", 1, 1},
        {LAST_WRITE "c.n1:freeze() wait '30ms'", "at_risk", 0, 0},
        {LAST_WRITE "c.n1:kill() wait '30ms'", "at_risk", 0, 0},
        /* A primary that has reached a higher epoch than a replica's takeover no longer counts as replaced. */
        {TEN_WRITES "wait '1s' isolate(replica) replica:call 'CLUSTER FAILOVER TAKEOVER' "
                    "for _, i in ipairs { 1, 2, 1 } do c[i]:call 'CLUSTER BUMPEPOCH' wait '3s' end "
                    "heal() wait '20s' cut(c.n1, replica) wait '300ms'",
         "at_risk", 0, 0},
        /* The replica has suspected its primary since the cut, but the freeze causes the failover. */
        {"cut(c.n1, replica) wait '2s' c.n1:freeze() wait '9s'", "failover", 2, 4.5},
        {"isolate(c.n1) c.n1:call 'SET {06S}k v EX 6' wait '9s' heal() wait '20s'", "discarded", 1,
         1},
        {"cut(c.n1, replica) c.n1:call 'SET {06S}k v PX 300' wait '900ms' heal() wait '9s'",
         "discarded", 0, 0},
        {TEN_WRITES "wait '1s' replica:call 'SAVE' c:del_node(replica) replica:kill() c.n1:kill()",
         "discarded", 10, 10},
        {NO_RETRY "c:call('BLPOP', 'q', 2)", "outage_s", 0, 0},
        /* `down` ignores nodes that have not joined, and `failover` measures a manual failover from its command. */
        {"local new = node {} wait '5s' c:add_node(new) wait '5s' c:del_node(new) wait '5s'",
         "down", 0, 0},
        {"isolate(replica) wait '9s'", "down", 5, 7},
        {"c.n6:kill() wait '1s' c.n6:restart() wait '20s' replica:failover() wait '1s'", "failover",
         0, 0.1},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        RunNumbers numbers = {0};
        ScriptRun run = run_cluster(rows[i].script);
        ending_numbers(script_sim(run.script), &numbers);
        const RunNumber *number = numbers_find(&numbers, rows[i].metric);
        bool is_right =
            number && number->value >= rows[i].least && number->value <= rows[i].most + 0.001;
        if (!is_right)
            printf("%s is %g: %s\n", rows[i].metric, number ? number->value : -1, rows[i].script);
        CU_ASSERT_TRUE(is_right);
        numbers_deinit(&numbers);
        script_run_close(&run);
    }
}

static void a_promotion_has_its_kind(void)
{
    static const struct {
        const char *script;
        FailoverKind kind;
    } rows[] = {
        {"c.n1:kill() wait '9s'", FAILOVER_AUTOMATIC},
        {"replica:call 'cluster failover' wait '1s'", FAILOVER_MANUAL},
        {"c.n1:kill() replica:call 'CLUSTER FAILOVER FORCE' wait '1s'", FAILOVER_FORCE},
        {"replica:call 'CLUSTER FAILOVER TAKEOVER'", FAILOVER_TAKEOVER},
        {"c.n1:kill() wait '1s' replica:call 'CLUSTER FAILOVER' wait '9s' -- it is rejected",
         FAILOVER_AUTOMATIC}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        ScriptRun run = run_cluster(rows[i].script);
        Metrics *metrics = metrics_create_totals();
        metrics_read(metrics, sim_trace(script_sim(run.script)));
        const Promotion *promotion =
            failovers_last(&metrics_facts(metrics)->failovers, UINT64_MAX, HOST_NONE);
        bool is_right = promotion && promotion->kind == rows[i].kind && promotion->replaced == 0;
        if (!is_right) printf("wrong promotion: %s\n", rows[i].script);
        CU_ASSERT_TRUE(is_right);
        metrics_destroy(metrics);
        script_run_close(&run);
    }
}

static void a_moment_has_the_numbers_of_a_run_that_ends_there(void)
{
    ClientImpact impacts[2];
    static const char *const scripts[] = {
        "c:client { policy = 'ioredis' } c.n1:call 'CLIENT PAUSE 6000' wait(duration '5s' - now())",
        "c:client { policy = 'ioredis' } c.n1:call 'CLIENT PAUSE 6000' wait '9s'"};
    for (size_t i = 0; i < ARRAY_LENGTH(scripts); i++) {
        ScriptRun run = run_cluster(scripts[i]);
        impacts[i] = impact_of_trace(sim_trace(script_sim(run.script)), 5 * SIM_SEC);
        script_run_close(&run);
    }
    CU_ASSERT_TRUE(impacts[0].failed > 50 && impacts[0].is_open && impacts[1].is_open);
    CU_ASSERT_EQUAL(impacts[0].failed, impacts[1].failed);
    CU_ASSERT_EQUAL(impacts[0].outage, impacts[1].outage);
}

static void expect_clients(const Trace *trace, const char *part)
{
    Diagnosis diagnosis = {0};
    diagnose_trace(&diagnosis, trace, trace_count(trace), trace_end(trace), NULL);
    bool is_right = strstr(text_chars(&diagnosis.clients), part) != NULL;
    if (!is_right) printf("\"%s\" is not in: %s\n", part, text_chars(&diagnosis.clients));
    CU_ASSERT_TRUE(is_right);
    diagnosis_deinit(&diagnosis);
}

static void the_diagnosis_says_what_clients_get(void)
{
    static const char *const rows[][2] = {
        {"c:client { policy = 'go-redis' } wait '1s' c.n1:kill() wait '20s'",
         "its slot map leads to *n1*, which is down"},
        {"c:client { policy = 'jedis' } wait '1s' c.n1:kill() "
         "wait_until(function() return c:owner(0) == replica end, '10s') wait '1s'",
         "still wait for a reply or for their next retry."},
        {"replica:failover() wait_until(function() return c:owner(0) == replica end, '1s')",
         "Every request succeeds."}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        ScriptRun run = run_cluster(rows[i][0]);
        expect_clients(sim_trace(script_sim(run.script)), rows[i][1]);
        script_run_close(&run);
    }
}

/* A replay without observations is the same run, and is written as a file of format 2. */
static void an_old_trace_says_what_it_lacks(void)
{
    ByteWriter bytes = {0};
    TraceDifference difference;
    ScriptRun run = run_cluster(
        NO_RETRY "every('50ms', function() c.n1:call 'DEBUG SLEEP 1' end) wait '500ms'");
    const Trace *recorded = sim_trace(script_sim(run.script));
    SimConfig config = sim_config_of(recorded);
    config.skips_observations = true;
    Sim *sim = sim_replay(&config, recorded, trace_end(recorded), NULL);
    trace_write(sim_trace(sim), &bytes);

    Trace *old = trace_read(bytes.bytes, bytes.size, NULL);

    CU_ASSERT_PTR_NOT_NULL_FATAL(old);
    CU_ASSERT_EQUAL(bytes.bytes[8], 2); /* the version follows the magic */

    CU_ASSERT_FALSE(trace_difference(old, recorded, 2, &difference));
    CU_ASSERT_FALSE(impact_of_trace(old, SIM_TIME_NEVER).knows_writes);
    expect_clients(recorded, "Requests for the slots of *n1* fail");
    expect_clients(old, "does not record");
    trace_destroy(old);
    bytes_deinit(&bytes);
    sim_destroy(sim);
    script_run_close(&run);
}

void test_facts_of_runs_suite(void);
void test_facts_of_runs_suite(void)
{
    CU_pSuite suite = CU_add_suite("facts of runs", NULL, NULL);
    CU_add_test(suite, "metrics follow their definitions", metrics_follow_their_definitions);
    CU_add_test(suite, "a moment has the numbers of a run that ends there",
                a_moment_has_the_numbers_of_a_run_that_ends_there);
    CU_add_test(suite, "a promotion has its kind", a_promotion_has_its_kind);
    CU_add_test(suite, "the diagnosis says what clients get", the_diagnosis_says_what_clients_get);
    CU_add_test(suite, "an old trace says what it lacks", an_old_trace_says_what_it_lacks);
}
