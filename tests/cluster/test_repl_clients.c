/* test_repl_clients.c -- connections of replication are clients, as in redis-server 7.0.15: CLIENT
 * LIST shows them, CLIENT KILL closes them, and while clients are paused no replica comes back.
 *
 * Hosts 0..2 are the primaries; each has two replicas. */
#include "tests/support/dialog.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_repl_clients_suite(void);

static Fixture open_in_sync(uint64_t seed)
{
    Fixture fixture = dialog_open(seed, 2, 2000);
    fixture_run(&fixture, 10 * SIM_SEC);
    return fixture;
}

/* The replicas of host 0. */
static void find_replicas(const Fixture *fixture, HostId replicas[2])
{
    uint32_t found = 0;
    for (HostId host = 3; host < 9 && found < 2; host++) {
        Belief own;
        sim_belief(fixture->sim, host, sim_host_node(fixture->sim, host), &own);
        if (own.primary == sim_host_node(fixture->sim, 0)) replicas[found++] = host;
    }
    CU_ASSERT_EQUAL_FATAL(found, 2);
}

/* The value of a field in each line of CLIENT LIST, with blanks between. */
static const char *field_of_all(const char *list, const char *name)
{
    static char values[256];
    values[0] = '\0';
    for (const char *at = list; (at = strstr(at, name)); at++) {
        size_t used = strlen(values);
        at += strlen(name);
        int size = (int)strcspn(at, " \n");
        snprintf(values + used, sizeof(values) - used, "%s%.*s", used ? " " : "", size, at);
    }
    return values;
}

static void both_ends_list_their_connection(void)
{
    static const struct {
        const char *line, *field, *primary, *replica;
    } rows[] = {
        {"CLIENT LIST", " flags=", "S S N", "M N"},
        {"CLIENT LIST TYPE replica", " flags=", "S S", ""},
        {"CLIENT LIST TYPE slave", " cmd=", "replconf replconf", ""},
        {"CLIENT LIST TYPE replica", " user=", "default default", ""},
        {"CLIENT LIST TYPE master", " user=", "", "(superuser)"},
        {"CLIENT LIST TYPE master", " addr=", "", "10.0.0.1:6379"},
        {"CLIENT LIST TYPE normal", " cmd=", "client|list", "client|list"},
        {"INFO clients", "connected_clients:", "1\r", "2\r"},
    };
    Fixture fixture = open_in_sync(1);
    HostId replicas[2];
    find_replicas(&fixture, replicas);
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        const char *list = fixture_call(&fixture, 0, "%s", rows[i].line);
        EXPECT_TEXT_IN(rows[i].line, field_of_all(list, rows[i].field), rows[i].primary);
        list = fixture_call(&fixture, replicas[0], "%s", rows[i].line);
        EXPECT_TEXT_IN(rows[i].line, field_of_all(list, rows[i].field), rows[i].replica);
    }
    fixture_close(&fixture);
}

static bool is_up(Fixture *fixture, HostId replica)
{
    const char *info = fixture_call(fixture, replica, "INFO replication");
    return strstr(info, "master_link_status:up") != NULL;
}

/* @ stands for the number of the first connection of replication. */
static void cut_links_are_made_again(void)
{
    static const struct {
        bool at_primary;
        const char *line, *reply;
    } rows[] = {
        {false, "CLIENT KILL 10.0.0.1:6379", "+OK"},
        {false, "CLIENT KILL ADDR 10.0.0.1:6379", ":1"},
        {false, "CLIENT KILL TYPE master", ":1"},
        {false, "CLIENT KILL ID @", ":1"},
        {false, "CLIENT KILL SKIPME yes", ":1"},
        {false, "CLIENT KILL USER default", ":0"},
        {false, "CLIENT KILL TYPE normal", ":0"},
        {false, "CLIENT KILL 10.0.0.2:6379", "-ERR No such client"},
        {true, "CLIENT KILL ID @", ":1"},
        {true, "CLIENT KILL TYPE replica", ":2"},
        {true, "CLIENT KILL TYPE slave SKIPME no", ":2"},
        {true, "CLIENT KILL USER default", ":2"},
        {true, "CLIENT KILL LADDR 10.0.0.1:6379", ":2"},
        {true, "CLIENT KILL TYPE master", ":0"},
    };
    Fixture fixture = open_in_sync(2);
    HostId replicas[2];
    find_replicas(&fixture, replicas);
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        HostId host = rows[i].at_primary ? 0 : replicas[0];
        char line[80];
        const char *list = fixture_call(&fixture, host, "CLIENT LIST");
        int fixed = (int)strcspn(rows[i].line, "@");
        snprintf(line, sizeof(line), "%.*s", fixed, rows[i].line);
        if (rows[i].line[fixed]) snprintf(line + fixed, 20, "%d", atoi(field_of_all(list, "id=")));
        EXPECT_TEXT_IN(rows[i].line, fixture_call(&fixture, host, "%s", line), rows[i].reply);
        fixture_run(&fixture, 200 * SIM_MS);
        CU_ASSERT_TRUE(is_up(&fixture, replicas[0]) && is_up(&fixture, replicas[1]));
    }
    fixture_close(&fixture);
}

/* CLIENT PAUSE holds the handshake of a replica that comes back; WRITE does not. */
static void a_pause_holds_replicas_that_come_back(void)
{
    Fixture fixture = open_in_sync(3);
    HostId replicas[2];
    find_replicas(&fixture, replicas);

    fixture_call(&fixture, 0, "CLIENT PAUSE 2000 WRITE");
    fixture_call(&fixture, replicas[0], "CLIENT KILL TYPE master");
    fixture_run(&fixture, 100 * SIM_MS);
    CU_ASSERT_TRUE(is_up(&fixture, replicas[0]));
    fixture_run(&fixture, 2 * SIM_SEC);

    fixture_call(&fixture, 0, "CLIENT PAUSE 2000");
    fixture_call(&fixture, replicas[0], "CLIENT KILL TYPE master");
    fixture_run(&fixture, 1800 * SIM_MS);
    CU_ASSERT_FALSE(is_up(&fixture, replicas[0]));
    CU_ASSERT_TRUE(is_up(&fixture, replicas[1]));
    const char *role = fixture_call(&fixture, replicas[0], "ROLE");
    CU_ASSERT_PTR_NOT_NULL(strstr(role, "handshake"));
    fixture_run(&fixture, 400 * SIM_MS);
    CU_ASSERT_TRUE(is_up(&fixture, replicas[0]));
    fixture_close(&fixture);
}

/* As in Redis's own test of elections: the replica that missed writes, and cannot fetch them before
 * its primary dies, does not become the next one. */
static void a_replica_that_was_cut_off_loses_the_election(void)
{
    for (uint64_t seed = 1; seed <= 10; seed++) {
        Fixture fixture = open_in_sync(seed);
        HostId replicas[2];
        find_replicas(&fixture, replicas);
        uint32_t late = seed % 2;

        fixture_call(&fixture, 0, "CLIENT PAUSE 60000");
        fixture_call(&fixture, replicas[late], "CLIENT KILL TYPE master");
        fixture_run(&fixture, 15 * SIM_SEC); /* PINGs go on: the other one is ahead */
        fixture_kill(&fixture, 0, false);
        fixture_run(&fixture, 20 * SIM_SEC);

        CU_ASSERT_EQUAL(sim_owner(fixture.sim, 0), replicas[1 - late]);
        fixture_close(&fixture);
    }
}

void test_repl_clients_suite(void)
{
    CU_pSuite suite = CU_add_suite("repl_clients", NULL, NULL);
    CU_add_test(suite, "both_ends_list_their_connection", both_ends_list_their_connection);
    CU_add_test(suite, "cut_links_are_made_again", cut_links_are_made_again);
    CU_add_test(suite, "a_pause_holds_replicas_that_come_back",
                a_pause_holds_replicas_that_come_back);
    CU_add_test(suite, "a_replica_that_was_cut_off_loses_the_election",
                a_replica_that_was_cut_off_loses_the_election);
}
