/* test_profiles.c -- what clusters of newer versions do otherwise than 7.0: the sizes of their messages, and whole
 * failovers (protocol.md §13). `make fidelity` compares the times with measurements. */
#include "sim/trace/record.h"
#include "tests/support/watch.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_profiles_suite(void);

#define T_MS 2000

static Fixture open_as(const char *profile, uint64_t seed, uint32_t primaries, uint32_t replicas)
{
    FixtureConfig config = fixture_config(seed, primaries, replicas, T_MS);
    config.sim.trace_level = 2;
    CU_ASSERT_TRUE_FATAL(rules_profile(profile, &config.sim.rules, NULL));
    Fixture fixture = fixture_open(&config);
    CU_ASSERT_TRUE_FATAL(fixture_create(&fixture, 60 * SIM_SEC));
    fixture_run(&fixture, 3 * SIM_SEC);
    return fixture;
}

static void set_profile(Fixture *fixture, HostId host, const char *profile)
{
    Command command = {.kind = CMD_RULES, .host = host, .text = slice_of(profile)};
    fixture_submit(fixture, &command);
}

/* Bytes of the longest message of this kind after `mark`; 0: there is none. */
static uint32_t longest(const Fixture *fixture, uint64_t mark, HostId to, MsgKind kind)
{
    const Trace *trace = sim_trace(fixture->sim);
    uint32_t bytes = 0;
    for (uint64_t seq = mark + 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type != TRACE_MSG_SENT || record.u.MSG_SENT.kind != kind) continue;
        if (to != HOST_NONE && record.u.MSG_SENT.to != to) continue;
        if (record.u.MSG_SENT.bytes > bytes) bytes = record.u.MSG_SENT.bytes;
    }
    return bytes;
}

/* Read from the wire of real servers: six idle nodes, then PUBLISH ch hello. */
static void messages_have_the_size_of_their_version(void)
{
    static const struct {
        const char *profile;
        uint32_t ping, publish;
    } rows[] = {{"redis-7.0", 2568, 2271}, {"redis-8.6", 2664, 2271}, {"valkey-9.1", 2616, 31}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Fixture fixture = open_as(rows[i].profile, 1, 3, 1);
        uint64_t mark = watch_mark(&fixture);
        fixture_call(&fixture, 0, "PUBLISH ch hello");
        fixture_run(&fixture, 5 * SIM_SEC);
        CU_ASSERT_EQUAL(longest(&fixture, mark, HOST_NONE, MSG_PING), rows[i].ping);
        CU_ASSERT_EQUAL(longest(&fixture, mark, HOST_NONE, MSG_PUBLISH), rows[i].publish);
        fixture_close(&fixture);
    }
}

/* The same lines as a valkey-server 9.1.0 gives, in its order. */
static void valkey_tells_more_of_the_cluster(void)
{
    static const char *const lines[] = {
        "cluster_slots_fail:0\r\ncluster_nodes_pfail:0\r\ncluster_nodes_fail:1\r\n"
        "cluster_voting_nodes_pfail:0\r\ncluster_voting_nodes_fail:0\r\ncluster_known_nodes:6",
        "cluster_stats_pubsub_bytes_sent:155\r\ncluster_stats_pubsub_bytes_received:0\r\n"
        "cluster_stats_module_bytes_sent:0\r\ncluster_stats_module_bytes_received:0\r\n"
        "total_cluster_links"};
    Fixture fixture = open_as("valkey-9.1", 1, 3, 1);
    fixture_call(&fixture, 1, "PUBLISH ch hello");
    fixture_kill(&fixture, 0, false);
    fixture_run(&fixture, 6 * SIM_SEC);
    const char *info = fixture_call(&fixture, 1, "CLUSTER INFO");
    for (size_t i = 0; i < ARRAY_LENGTH(lines); i++) CU_ASSERT_PTR_NOT_NULL(strstr(info, lines[i]));
    CU_ASSERT_PTR_NOT_NULL(strstr(info, "\ncluster_stats_bytes_received:"));
    set_profile(&fixture, 1, "redis-8.6");
    CU_ASSERT_PTR_NULL(strstr(fixture_call(&fixture, 1, "CLUSTER INFO"), "bytes"));
    fixture_close(&fixture);
}

/* Short headers go only to nodes that understand them. */
static void old_nodes_get_long_headers(void)
{
    Fixture fixture = open_as("valkey-9.1", 1, 3, 0);
    set_profile(&fixture, 2, "redis-7.0");
    fixture_run(&fixture, 3 * SIM_SEC);
    uint64_t mark = watch_mark(&fixture);
    fixture_call(&fixture, 0, "PUBLISH ch hello");
    fixture_run(&fixture, SIM_SEC);
    CU_ASSERT_EQUAL(longest(&fixture, mark, 1, MSG_PUBLISH), 31);
    CU_ASSERT_EQUAL(longest(&fixture, mark, 2, MSG_PUBLISH), 2271);
    fixture_close(&fixture);
}

/* Two of five primaries die together, and all three others must vote. Their replicas ask one after the other. Only
 * when both begin before they have heard of the other failure, nobody wins, and the next try comes after 4T: 5 of 200
 * runs. */
static void shards_that_fail_together_recover_in_turn(void)
{
    int late = 0;
    for (uint64_t seed = 1; seed <= 20; seed++) {
        Fixture fixture = open_as("valkey-9.1", seed, 5, 1);
        uint64_t mark = watch_mark(&fixture);
        SimTime died = sim_now(fixture.sim);
        fixture_kill(&fixture, 0, false);
        fixture_kill(&fixture, 1, false);
        SimTime won[2];
        for (HostId i = 0; i < 2; i++)
            won[i] = watch_until(&fixture, mark, TRACE_ELECTION_WON, 5 + i, 15 * SIM_SEC);
        CU_ASSERT_TRUE(won[0] > 0 && won[1] > 0);
        late += won[0] > died + 5 * SIM_SEC || won[1] > died + 5 * SIM_SEC;
        fixture_close(&fixture);
    }
    CU_ASSERT_TRUE(late <= 2);
}

/* As measured with Valkey 9.1.0: each replica hears from its sibling that it has marked FAIL, too, and the better one
 * asks in its next tick. With equal data that is the one with the smaller ID. */
static void the_better_replica_asks_in_its_next_tick(void)
{
    for (uint64_t seed = 1; seed <= 10; seed++) {
        TraceRecord failed, started;
        Fixture fixture = open_as("valkey-9.1", seed, 3, 2);
        HostId first = 3, second = 6; /* both replicate host 0 */
        char id[NODE_ID_SIZE];
        memcpy(id, sim_node_id(fixture.sim, sim_host_node(fixture.sim, first)), NODE_ID_SIZE);
        const char *other = sim_node_id(fixture.sim, sim_host_node(fixture.sim, second));
        HostId better = memcmp(id, other, NODE_ID_SIZE) < 0 ? first : second;
        fixture_call(&fixture, 0, "SET b 1"); /* a replica with offset 0 would wait */
        uint64_t mark = watch_mark(&fixture);
        fixture_run(&fixture, seed * 137 * SIM_MS);
        fixture_kill(&fixture, 0, false);
        CU_ASSERT_NOT_EQUAL(watch_until(&fixture, mark, TRACE_ELECTION_WON, better, 6 * SIM_SEC),
                            0);
        CU_ASSERT_TRUE(watch_first(&fixture, mark, TRACE_FAILED, HOST_NONE, &failed));
        CU_ASSERT_TRUE(watch_first(&fixture, mark, TRACE_ELECTION_STARTED, better, &started));
        CU_ASSERT_TRUE(started.time - failed.time < 105 * SIM_MS);
        CU_ASSERT_EQUAL(watch_count(&fixture, mark, TRACE_ELECTION_STARTED, HOST_NONE), 1);
        fixture_close(&fixture);
    }
}

/* Three primaries, but only one has slots, and it dies. Those without slots cannot mark it FAIL since Valkey 8.0. */
static void primaries_without_slots_do_not_report(void)
{
    static const struct {
        const char *profile;
        bool is_marked;
    } rows[] = {{"redis-7.0", true}, {"redis-8.6", true}, {"valkey-9.1", false}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        TraceRecord record;
        FixtureConfig config = fixture_config(1, 3, 0, T_MS);
        CU_ASSERT_TRUE_FATAL(rules_profile(rows[i].profile, &config.sim.rules, NULL));
        Fixture fixture = fixture_open(&config);
        fixture_call(&fixture, 0, "CLUSTER ADDSLOTSRANGE 0 16383");
        CU_ASSERT_NOT_EQUAL(fixture_join(&fixture, 60 * SIM_SEC), 0);
        fixture_run(&fixture, 3 * SIM_SEC);
        uint64_t mark = watch_mark(&fixture);
        fixture_kill(&fixture, 0, false);
        fixture_run(&fixture, 10 * SIM_SEC);
        CU_ASSERT_TRUE(watch_first(&fixture, mark, TRACE_SUSPECTED, HOST_NONE, &record));
        CU_ASSERT_EQUAL(watch_first(&fixture, mark, TRACE_FAILED, HOST_NONE, &record),
                        rows[i].is_marked);
        fixture_close(&fixture);
    }
}

/* A cluster of all versions replaces a primary, whoever is which. */
static void versions_live_in_one_cluster(void)
{
    for (uint32_t seed = 1; seed <= 27; seed++) {
        Fixture fixture = open_as("redis-7.0", seed, 3, 1);
        uint32_t digits = seed;
        for (HostId host = 0; host < fixture.hosts; host++, digits /= FAMILY_COUNT) {
            if (digits == 0) digits = seed;
            set_profile(&fixture, host,
                        profile_name(profile_of_family((Family)(digits % FAMILY_COUNT))));
        }
        uint64_t mark = watch_mark(&fixture);
        fixture_run(&fixture, SIM_SEC);
        fixture_kill(&fixture, 0, false);
        CU_ASSERT_NOT_EQUAL(watch_until(&fixture, mark, TRACE_ELECTION_WON, 3, 10 * SIM_SEC), 0);
        fixture_command(&fixture, CMD_START, 0);
        CU_ASSERT_TRUE(fixture_converge(&fixture, 30 * SIM_SEC));
        fixture_close(&fixture);
    }
}

void test_profiles_suite(void)
{
    CU_pSuite suite = CU_add_suite("profiles", NULL, NULL);
    CU_ADD_TEST(suite, messages_have_the_size_of_their_version);
    CU_ADD_TEST(suite, valkey_tells_more_of_the_cluster);
    CU_ADD_TEST(suite, old_nodes_get_long_headers);
    CU_ADD_TEST(suite, shards_that_fail_together_recover_in_turn);
    CU_ADD_TEST(suite, the_better_replica_asks_in_its_next_tick);
    CU_ADD_TEST(suite, primaries_without_slots_do_not_report);
    CU_ADD_TEST(suite, versions_live_in_one_cluster);
}
