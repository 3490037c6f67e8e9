/* test_newer.c -- commands that 7.0 does not have, and what changed in those that it has (protocol.md §13). What is
 * wanted was seen at redis-server 8.6.2 and valkey-server 9.0.3. */
#include "tests/support/dialog.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <string.h>

void test_newer_suite(void);

static Fixture open_cluster(const char *profile, uint32_t replicas)
{
    FixtureConfig config = fixture_config(5, 3, replicas, 2000);
    CU_ASSERT_TRUE_FATAL(rules_profile(profile, &config.sim.rules, NULL));
    Fixture fixture = fixture_open(&config);
    CU_ASSERT_TRUE_FATAL(fixture_create(&fixture, 60 * SIM_SEC));
    fixture_run(&fixture, 10 * SIM_SEC);
    return fixture;
}

static const char *id_of(const Fixture *fixture, HostId host)
{
    return sim_node_id(fixture->sim, sim_host_node(fixture->sim, host));
}

/* A reply in one line. */
static void expect_flat(Fixture *fixture, HostId host, const DialogRow *row)
{
    Text flat = {0};
    for (const char *at = fixture_call(fixture, host, "%s", row->line); *at; at++) {
        bool is_blank = *at == ' ' || *at == '\n';
        if (!is_blank) text_append_bytes(&flat, at, 1);
        else if (at[1] != ' ') text_append(&flat, " ");
    }
    EXPECT_TEXT_IN(row->line, text_chars(&flat), row->reply);
    text_deinit(&flat);
}

#define RANGE_FORM                                                                                 \
    "-ERR unknown subcommand or wrong number of arguments for 'slot-stats'. Try CLUSTER HELP."
#define ARITY "-ERR wrong number of arguments for 'cluster|slot-stats' command"

/* Slot 449 is that of "k2"; n1 has 0 to 5460. */
static void slot_stats_counts_keys(void)
{
    static const DialogRow rows[] = {
        {"SET {k2}1 a", "+OK"},
        {"SET {k2}2 a", "+OK"},
        {"CLUSTER slot-stats SLOTSRANGE 448 449",
         "*2 *2 :448 *2 $key-count :0 *2 :449 *2 $key-count :2"},
        {"CLUSTER slot-stats SLOTSRANGE 5460 5461", "*1 *2 :5460 *2 $key-count :0"},
        {"CLUSTER slot-stats SLOTSRANGE 6000 6001", "*0"},
        {"CLUSTER slot-stats ORDERBY key-count LIMIT 2",
         "*2 *2 :449 *2 $key-count :2 *2 :0 *2 $key-count :0"},
        {"CLUSTER slot-stats ORDERBY key-count ASC LIMIT 1", "*1 *2 :0 *2 $key-count :0"},
        {"CLUSTER slot-stats", ARITY},
        {"CLUSTER slot-stats SLOTSRANGE", ARITY},
        {"CLUSTER slot-stats SLOTSRANGE 0", RANGE_FORM},
        {"CLUSTER slot-stats SLOTSRANGE 0 1 2", RANGE_FORM},
        {"CLUSTER slot-stats SLOTSRANGE 5 4",
         "-ERR Start slot number 5 is greater than end slot number 4"},
        {"CLUSTER slot-stats SLOTSRANGE 0 16384", "-ERR Invalid or out of range slot"},
        {"CLUSTER slot-stats ORDERBY key-count ASC LIMIT 2 DESC",
         "-ERR Multiple filters of the same type are disallowed."},
        {"CLUSTER slot-stats ORDERBY key-count LIMIT 0",
         "-ERR Limit has to lie in between 1 and 16384 (maximum number of slots)."},
        {"CLUSTER slot-stats ORDERBY cpu-usec", "-ERR Unrecognized sort metric for ORDERBY."},
        {"CLUSTER slot-stats ORDERBY key-count foo", "-ERR syntax error"},
    };
    static const char *const profiles[] = {"redis-8.6", "valkey-9.1"};
    for (int i = 0; i < 2; i++) {
        Fixture fixture = open_cluster(profiles[i], 0);
        for (size_t k = 0; k < ARRAY_LENGTH(rows); k++) expect_flat(&fixture, 0, &rows[k]);
        fixture_close(&fixture);
    }
}

static void flushslot_deletes_the_keys_of_a_slot_everywhere(void)
{
    static const DialogRow rows[] = {
        {"SET {k2}1 a", "+OK"},
        {"SET b a", "+OK"},
        {"CLUSTER FLUSHSLOT 449", "+OK"},
        {"DBSIZE", ":1"},
        {"CLUSTER FLUSHSLOT 449 SYNC", "+OK"},
        {"CLUSTER FLUSHSLOT 6000 ASYNC", "+OK"},
        {"CLUSTER FLUSHSLOT 449 foo", "-ERR syntax error"},
        {"CLUSTER FLUSHSLOT x", "-ERR Invalid or out of range slot"},
        {"CLUSTER FLUSHSLOT 449 SYNC x",
         "-ERR unknown subcommand or wrong number of arguments for 'FLUSHSLOT'. Try CLUSTER HELP."},
    };
    Fixture fixture = open_cluster("valkey-9.1", 1);
    dialog_expect_rows(&fixture, 0, rows, ARRAY_LENGTH(rows));
    fixture_run(&fixture, 100 * SIM_MS);
    dialog_expect(&fixture, 3, "DBSIZE", ":1");
    dialog_expect(&fixture, 3, "CLUSTER FLUSHSLOT 449",
                  "-READONLY You can't write against a read only replica.");
    fixture_close(&fixture);
}

static void a_replica_can_leave_its_primary(void)
{
    Fixture fixture = open_cluster("valkey-9.1", 1);
    char shard[64];
    dialog_expect(&fixture, 0, "SET b a", "+OK");
    fixture_run(&fixture, 100 * SIM_MS);
    snprintf(shard, sizeof(shard), "%s", fixture_call(&fixture, 3, "CLUSTER MYSHARDID"));

    dialog_expect(&fixture, 0, "CLUSTER REPLICATE NO ONE", "+OK");
    dialog_expect(&fixture, 3, "CLUSTER REPLICATE NO TWO",
                  "-ERR unknown subcommand or wrong number of arguments for 'REPLICATE'. Try "
                  "CLUSTER HELP.");
    dialog_expect(&fixture, 3, "DBSIZE", ":1");
    dialog_expect(&fixture, 3, "CLUSTER REPLICATE NO ONE", "+OK");

    dialog_expect(&fixture, 3, "DBSIZE", ":0");
    CU_ASSERT_STRING_NOT_EQUAL(fixture_call(&fixture, 3, "CLUSTER MYSHARDID"), shard);
    fixture_run(&fixture, SIM_SEC);
    for (HostId host = 0; host < 6; host++) {
        char wanted[80];
        snprintf(wanted, sizeof(wanted), "%s 10.0.0.4:6379@16379 %smaster - ", id_of(&fixture, 3),
                 host == 3 ? "myself," : "");
        CU_ASSERT_PTR_NOT_NULL(strstr(fixture_call(&fixture, host, "CLUSTER NODES"), wanted));
    }
    dialog_expect(&fixture, 0, "DBSIZE", ":1");
    fixture_close(&fixture);
}

/* How many nodes know the last one; it does itself. */
static uint32_t who_knows(Fixture *fixture, HostId last)
{
    uint32_t count = 0;
    for (HostId host = 0; host < 6; host++)
        count += strstr(fixture_call(fixture, host, "CLUSTER NODES"), id_of(fixture, last)) != NULL;
    return count;
}

/* In 7.0, FORGET must reach every node within a minute. */
static void forget_is_told_to_everybody(void)
{
    static const struct {
        const char *profile, *again;
        uint32_t left;
    } rows[] = {
        {"redis-7.0", "-ERR Unknown node ", 5}, {"redis-8.6", "+OK", 1}, {"valkey-9.1", "+OK", 1}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Fixture fixture = open_cluster(rows[i].profile, 1);
        char line[80];
        snprintf(line, sizeof(line), "CLUSTER FORGET %s", id_of(&fixture, 5));
        dialog_expect(&fixture, 0, line, "+OK");
        fixture_run(&fixture, 5 * SIM_SEC);

        EXPECT_EQ_IN(rows[i].profile, who_knows(&fixture, 5), rows[i].left);
        const char *again = fixture_call(&fixture, 0, "%s", line);
        CU_ASSERT_EQUAL(strncmp(again, rows[i].again, strlen(rows[i].again)), 0);
        dialog_expect(&fixture, 0, "CLUSTER FORGET xyz", "-ERR Unknown node xyz");
        fixture_close(&fixture);
    }
}

/* The slot goes to n2 while n1 has keys in it: n1 drops them. Its replica hears of that only since 7.2. */
static void keys_of_a_lost_slot_go_at_the_replica_too(void)
{
    static const struct {
        const char *profile, *size;
    } rows[] = {{"redis-7.0", ":1"}, {"redis-8.6", ":0"}, {"valkey-9.1", ":0"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Fixture fixture = open_cluster(rows[i].profile, 1);
        dialog_expect(&fixture, 0, "SET k2 a", "+OK");
        fixture_call(&fixture, 1, "CLUSTER SETSLOT 449 IMPORTING %s", id_of(&fixture, 0));
        fixture_call(&fixture, 1, "CLUSTER SETSLOT 449 NODE %s", id_of(&fixture, 1));
        fixture_run(&fixture, 3 * SIM_SEC);

        dialog_expect(&fixture, 0, "DBSIZE", ":0");
        EXPECT_TEXT_IN(rows[i].profile, fixture_call(&fixture, 3, "DBSIZE"), rows[i].size);
        fixture_close(&fixture);
    }
}

/* n3 hears of the failover of n1 from n1 alone, which is a replica now. */
static void a_demoted_primary_hands_over_its_slots(void)
{
    static const struct {
        const char *profile, *assigned;
    } rows[] = {{"redis-7.0", "cluster_slots_assigned:10923"},
                {"redis-8.6", "cluster_slots_assigned:16384"},
                {"valkey-9.1", "cluster_slots_assigned:16384"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Fixture fixture = open_cluster(rows[i].profile, 1);
        fixture_fault(&fixture, 1u << 3, 1u << 2, (NetRule){.cut = true});
        fixture_call(&fixture, 3, "CLUSTER FAILOVER");
        fixture_run(&fixture, 1500 * SIM_MS);

        const char *info = fixture_call(&fixture, 2, "CLUSTER INFO");
        bool right = strstr(info, rows[i].assigned) != NULL;
        EXPECT_EQ_IN(rows[i].profile, right, true);
        fixture_close(&fixture);
    }
}

void test_newer_suite(void)
{
    CU_pSuite suite = CU_add_suite("commands of newer versions", NULL, NULL);
    CU_add_test(suite, "SLOT-STATS counts keys", slot_stats_counts_keys);
    CU_add_test(suite, "FLUSHSLOT deletes the keys of a slot everywhere",
                flushslot_deletes_the_keys_of_a_slot_everywhere);
    CU_add_test(suite, "a replica can leave its primary", a_replica_can_leave_its_primary);
    CU_add_test(suite, "FORGET is told to everybody", forget_is_told_to_everybody);
    CU_add_test(suite, "keys of a lost slot go at the replica, too",
                keys_of_a_lost_slot_go_at_the_replica_too);
    CU_add_test(suite, "a demoted primary hands over its slots",
                a_demoted_primary_hands_over_its_slots);
}
