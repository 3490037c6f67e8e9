/* test_full_copy.c -- a replica that loads the copy of a full synchronisation (protocol.md §10.2). */
#include "tests/support/fixture.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_full_copy_suite(void);

#define T_MS 2000
#define DATA (UINT64_C(500) << 20) /* needs 5 s to be loaded, longer than the node timeout */

/* Host 3, the replica of host 0, was away while its primary got much data. */
static Fixture open_with_much_data(void)
{
    FixtureConfig config = fixture_config(5, 3, 1, T_MS);
    config.formed = true;
    config.node.repl_diskless_delay_s = 0;
    Fixture fixture = fixture_open(&config);
    fixture_run(&fixture, 3 * SIM_SEC);
    fixture_kill(&fixture, 3, false);
    fixture_submit(&fixture, &(Command){.kind = CMD_FEED, .host = 0, .u.bytes = DATA});
    fixture_run(&fixture, SIM_SEC);
    fixture_command(&fixture, CMD_START, 3);
    return fixture;
}

static bool says(Fixture *fixture, HostId host, const char *command, const char *part)
{
    return strstr(fixture_call(fixture, host, "%s", command), part) != NULL;
}

static bool comes_to_say(Fixture *fixture, HostId host, const char *command, const char *part)
{
    for (int i = 0; i < 1000; i++) {
        if (says(fixture, host, command, part)) return true;
        fixture_run(fixture, 10 * SIM_MS);
    }
    return false;
}

/* Meanwhile clients get -LOADING, others hide it, and nobody suspects it: it answers their pings. */
static void a_replica_needs_time_to_load(void)
{
    Fixture fixture = open_with_much_data();
    SimTime began, ended;
    CU_ASSERT(comes_to_say(&fixture, 3, "INFO persistence", "\r\nloading:1"));
    began = sim_now(fixture.sim);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 3, "DBSIZE"),
                           "-LOADING Redis is loading the dataset in memory");
    fixture_run(&fixture, T_MS * SIM_MS);
    CU_ASSERT(says(&fixture, 3, "INFO persistence", "\r\nloading:1"));
    CU_ASSERT(says(&fixture, 0, "CLUSTER SHARDS", "loading"));
    CU_ASSERT_FALSE(says(&fixture, 0, "CLUSTER SLOTS", "10.0.0.4"));

    CU_ASSERT(comes_to_say(&fixture, 3, "INFO replication", "master_link_status:up"));
    ended = sim_now(fixture.sim);
    CU_ASSERT(ended - began > 4 * SIM_SEC && ended - began < 6 * SIM_SEC);
    CU_ASSERT(comes_to_say(&fixture, 0, "CLUSTER SLOTS", "10.0.0.4"));
    for (HostId host = 0; host < 6; host++)
        CU_ASSERT_FALSE(says(&fixture, host, "CLUSTER NODES", "fail"));
    fixture_close(&fixture);
}

/* It dies meanwhile, and so does its primary: nothing is left over. */
static void a_load_may_be_the_last(void)
{
    Fixture fixture = open_with_much_data();
    CU_ASSERT(comes_to_say(&fixture, 3, "INFO persistence", "\r\nloading:1"));
    fixture_kill(&fixture, 0, false);
    fixture_run(&fixture, 100 * SIM_MS);
    CU_ASSERT(says(&fixture, 3, "INFO persistence", "\r\nloading:1"));
    CU_ASSERT(comes_to_say(&fixture, 3, "INFO persistence", "\r\nloading:0"));
    CU_ASSERT(says(&fixture, 3, "INFO replication", "master_link_status:down"));
    fixture_run(&fixture, 10 * SIM_SEC);
    CU_ASSERT_EQUAL(sim_owner(fixture.sim, 0), 3);
    fixture_command(&fixture, CMD_START, 0);
    CU_ASSERT(comes_to_say(&fixture, 0, "INFO persistence", "\r\nloading:1"));
    fixture_kill(&fixture, 0, false);
    fixture_run(&fixture, SIM_SEC);
    fixture_close(&fixture);
}

/* repl-diskless-load swapdb: the old data can be read while the copy comes, and stays when it does not come whole. */
static void old_data_stays_until_the_copy_is_whole(void)
{
    FixtureConfig config = fixture_config(5, 3, 1, T_MS);
    config.formed = true;
    config.node.repl_diskless_delay_s = 0;
    config.sim.net.bytes_per_s = 100 << 20;
    Fixture fixture = fixture_open(&config);
    fixture_run(&fixture, 3 * SIM_SEC);
    uint32_t reader = fixture_connect(&fixture, 3);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "SET {06S}a old"), "+OK");
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 3, "CONFIG SET repl-diskless-load swapdb"),
                           "+OK");
    uint32_t cut = fixture_fault(&fixture, 1, 8, (NetRule){.cut = true});
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "SET {06S}a new"), "+OK");
    fixture_submit(&fixture, &(Command){.kind = CMD_FEED, .host = 0, .u.bytes = DATA});
    fixture_run(&fixture, 70 * SIM_SEC); /* repl-timeout */
    fixture_heal(&fixture, cut);

    CU_ASSERT(comes_to_say(&fixture, 3, "INFO persistence", "async_loading:1"));
    CU_ASSERT_STRING_EQUAL(fixture_conn_call(&fixture, reader, "READONLY"), "+OK");
    CU_ASSERT_STRING_EQUAL(fixture_conn_call(&fixture, reader, "GET {06S}a"), "$old");
    CU_ASSERT_STRING_EQUAL(fixture_conn_call(&fixture, reader, "BGSAVE"),
                           "-LOADING Redis is loading the dataset in memory");
    fixture_kill(&fixture, 0, false);
    CU_ASSERT(comes_to_say(&fixture, 3, "INFO persistence", "async_loading:0"));
    CU_ASSERT_STRING_EQUAL(fixture_conn_call(&fixture, reader, "GET {06S}a"), "$old");
    fixture_close(&fixture);
}

void test_full_copy_suite(void)
{
    CU_pSuite suite = CU_add_suite("copies of a primary", NULL, NULL);
    CU_ADD_TEST(suite, a_replica_needs_time_to_load);
    CU_ADD_TEST(suite, a_load_may_be_the_last);
    CU_ADD_TEST(suite, old_data_stays_until_the_copy_is_whole);
}
