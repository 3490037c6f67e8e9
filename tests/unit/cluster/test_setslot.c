/* test_setslot.c -- SETSLOT that goes to the replicas first, and marks of open slots that survive failovers
 * (protocol.md §13.5). What is wanted was seen at valkey-server 9.0.3. */
#include "tests/support/dialog.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <string.h>

void test_setslot_suite(void);

#define HOSTS      6
#define NOREPLICAS "-NOREPLICAS Not enough good replicas to write."

/* n1 0-5460, n2 5461-10921, n3 the rest; n4..n6 are their replicas, in sync. */
static Fixture open_cluster(const char *profile)
{
    FixtureConfig config = fixture_config(11, 3, 1, 2000);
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

/* A line in which n1..n6 stand for the IDs of the nodes. */
static const char *ask(Fixture *fixture, HostId host, const char *line)
{
    Text whole = {0};
    for (const char *at = line; *at; at++) {
        bool is_name = at > line && at[-1] == ' ' && *at == 'n' && at[1] >= '1' && at[1] <= '6';
        if (is_name) text_append(&whole, "%s", id_of(fixture, (HostId)(*++at - '1')));
        else text_append_bytes(&whole, at, 1);
    }
    const char *reply = fixture_call(fixture, host, "%s", text_chars(&whole));
    text_deinit(&whole);
    return reply;
}

static void expect(Fixture *fixture, HostId host, const char *line, const char *wanted)
{
    EXPECT_TEXT_IN(line, ask(fixture, host, line), wanted);
}

/* The open slots in the node's own line of CLUSTER NODES, as "[100->-n2]". */
static void expect_marks(Fixture *fixture, HostId host, const char *wanted)
{
    const char *at = strstr(fixture_call(fixture, host, "CLUSTER NODES"), "myself");
    CU_ASSERT_PTR_NOT_NULL_FATAL(at);
    Text got = {0};
    at += strcspn(at, "[\n");
    while (*at && *at != '\n') {
        HostId peer = 0;
        while (peer < HOSTS && strncmp(at, id_of(fixture, peer), 40) != 0) peer++;
        if (peer < HOSTS) text_append(&got, "n%d", peer + 1);
        else text_append_bytes(&got, at, 1);
        at += peer < HOSTS ? 40 : 1;
    }
    char row[20];
    snprintf(row, sizeof(row), "marks of n%d", host + 1);
    EXPECT_TEXT_IN(row, text_chars(&got), wanted);
    text_deinit(&got);
}

static void open_slot_449(Fixture *fixture)
{
    expect(fixture, 0, "CLUSTER SETSLOT 449 MIGRATING n2", "+OK");
    expect(fixture, 1, "CLUSTER SETSLOT 449 IMPORTING n1", "+OK");
}

/* Slot 449 is that of "k2". */
static void replicas_know_open_slots(void)
{
    Fixture fixture = open_cluster("valkey-9.1");
    expect(&fixture, 0, "SET {k2}1 a", "+OK");
    open_slot_449(&fixture);

    expect_marks(&fixture, 0, "[449->-n2]");
    expect_marks(&fixture, 3, "[449->-n2]");
    expect_marks(&fixture, 1, "[449-<-n1]");
    expect_marks(&fixture, 4, "[449-<-n1]");
    expect_marks(&fixture, 5, "");

    static const DialogRow source[] = {
        {"GET {k2}1", "$a"},
        {"GET {k2}2", "-ASK 449 10.0.0.2:6379"},
        {"MGET {k2}1 {k2}2", "-TRYAGAIN Multiple keys request during rehashing of slot"},
        {"MGET {k2}2 {k2}3", "-ASK 449 10.0.0.2:6379"},
        {"SET {k2}1 b", "-MOVED 449 10.0.0.1:6379"},
        {"SET {k2}2 b", "-ASK 449 10.0.0.2:6379"},
    };
    uint32_t reader = fixture_connect(&fixture, 3);
    expect(&fixture, 3, "GET {k2}2", "-MOVED 449 10.0.0.1:6379"); /* without READONLY */
    fixture_conn_call(&fixture, reader, "READONLY");
    for (size_t i = 0; i < ARRAY_LENGTH(source); i++)
        EXPECT_TEXT_IN(source[i].line, fixture_conn_call(&fixture, reader, "%s", source[i].line),
                       source[i].reply);

    static const DialogRow target[] = {
        {"GET {k2}3", "-MOVED 449 10.0.0.1:6379"},
        {"ASKING", "+OK"},
        {"GET {k2}3", "_"},
        {"ASKING", "+OK"},
        {"SET {k2}3 1", "-READONLY You can't write against a read only replica."},
    };
    reader = fixture_connect(&fixture, 4);
    fixture_conn_call(&fixture, reader, "READONLY");
    for (size_t i = 0; i < ARRAY_LENGTH(target); i++)
        EXPECT_TEXT_IN(target[i].line, fixture_conn_call(&fixture, reader, "%s", target[i].line),
                       target[i].reply);
    fixture_close(&fixture);
}

/* The heir has the marks, and those of the others name it from then on. */
static void open_slots_survive_failovers(void)
{
    Fixture fixture = open_cluster("valkey-9.1");
    open_slot_449(&fixture);

    expect(&fixture, 3, "CLUSTER FAILOVER", "+OK"); /* of the source */
    fixture_run(&fixture, 2 * SIM_SEC);
    expect_marks(&fixture, 3, "[449->-n2]");
    expect_marks(&fixture, 0, "[449->-n2]");
    expect_marks(&fixture, 1, "[449-<-n4]");
    expect_marks(&fixture, 4, "[449-<-n4]");

    fixture_kill(&fixture, 1, false); /* the target */
    fixture_run(&fixture, 8 * SIM_SEC);
    expect_marks(&fixture, 3, "[449->-n5]");
    expect_marks(&fixture, 0, "[449->-n5]");
    expect_marks(&fixture, 4, "[449-<-n4]");
    fixture_close(&fixture);
}

/* §9.7 asks the target first. In 7.0 the source keeps its mark until it is told, too. */
static void the_new_owner_ends_the_move_everywhere(void)
{
    Fixture fixture = open_cluster("valkey-9.1");
    open_slot_449(&fixture);
    expect(&fixture, 2, "CLUSTER SETSLOT 449 IMPORTING n1", "+OK");

    expect(&fixture, 1, "CLUSTER SETSLOT 449 NODE n2", "+OK");
    fixture_run(&fixture, SIM_SEC);

    for (HostId host = 0; host < HOSTS; host++) expect_marks(&fixture, host, "");
    expect(&fixture, 3, "GET k2", "-MOVED 449 10.0.0.2:6379");
    fixture_close(&fixture);
}

/* A frozen replica is waited for. Its primary changes nothing, but the replica has the command. */
static void setslot_waits_for_the_replicas(void)
{
    Fixture fixture = open_cluster("valkey-9.1");

    fixture_command(&fixture, CMD_FREEZE, 3);
    SimTime start = sim_now(fixture.sim);
    expect(&fixture, 0, "CLUSTER SETSLOT 1 MIGRATING n2", NOREPLICAS);
    SimSpan took = sim_now(fixture.sim) - start;
    CU_ASSERT_TRUE(took >= 2 * SIM_SEC && took <= 2100 * SIM_MS);
    start = sim_now(fixture.sim);
    expect(&fixture, 0, "CLUSTER SETSLOT 2 MIGRATING n2 TIMEOUT 300", NOREPLICAS);
    took = sim_now(fixture.sim) - start;
    CU_ASSERT_TRUE(took >= 300 * SIM_MS && took <= 400 * SIM_MS);
    expect_marks(&fixture, 0, "");
    fixture_command(&fixture, CMD_THAW, 3);
    fixture_run(&fixture, 100 * SIM_MS);
    expect_marks(&fixture, 3, "[1->-n2] [2->-n2]");

    fixture_kill(&fixture, 3, false); /* nobody waits for one that is gone */
    fixture_run(&fixture, 10 * SIM_MS);
    expect(&fixture, 0, "CLUSTER SETSLOT 3 MIGRATING n2", "+OK");
    expect_marks(&fixture, 0, "[3->-n2]");
    fixture_close(&fixture);
}

/* A copy of the data brings the marks. */
static void a_new_replica_gets_the_open_slots(void)
{
    Fixture fixture = open_cluster("valkey-9.1");
    open_slot_449(&fixture);

    expect(&fixture, 5, "CLUSTER REPLICATE n1", "+OK");
    expect_marks(&fixture, 5, "");
    fixture_run(&fixture, 10 * SIM_SEC);
    expect_marks(&fixture, 5, "[449->-n2]");
    fixture_close(&fixture);
}

static void setslot_has_a_timeout_and_passes_over_other_words(void)
{
#define WRONG_FORM "-ERR Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP"
    static const DialogRow rows[] = {
        {"CLUSTER SETSLOT 11 MIGRATING n2 TIMEOUT", "-ERR Missing timeout value"},
        {"CLUSTER SETSLOT 11 MIGRATING n2 TIMEOUT x",
         "-ERR timeout is not an integer or out of range"},
        {"CLUSTER SETSLOT 11 STABLE TIMEOUT -1", "-ERR timeout is negative"},
        {"CLUSTER SETSLOT 6000 MIGRATING n2 TIMEOUT x", "-ERR I'm not the owner of hash slot 6000"},
        {"CLUSTER SETSLOT 11 MIGRATING n2 TIMEOUT 100 TIMEOUT y",
         "-ERR timeout is not an integer or out of range"},
        {"CLUSTER SETSLOT 11 MIGRATING", WRONG_FORM},
        {"CLUSTER SETSLOT 11 NOPE n2 TIMEOUT x", WRONG_FORM},
        {"CLUSTER SETSLOT 11 MIGRATING n2 foo 1", "+OK"},
        {"CLUSTER SETSLOT 11 STABLE foo", "+OK"},
        {"CLUSTER SETSLOT 11 STABLE TIMEOUT 0", "+OK"},
    };
    Fixture fixture = open_cluster("valkey-9.1");
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++)
        expect(&fixture, 0, rows[i].line, rows[i].reply);
    expect(&fixture, 3, "CLUSTER SETSLOT 11 STABLE", "-ERR Please use SETSLOT only with masters.");
    fixture_close(&fixture);
}

/* A replica that executes it first would leave its primary; so the last slot cannot go this way. */
static void the_last_slot_goes_with_the_claim_of_its_new_owner(void)
{
    Fixture fixture = open_cluster("valkey-9.1");
    expect(&fixture, 0, "CLUSTER DELSLOTSRANGE 0 5459", "+OK");
    expect(&fixture, 1, "CLUSTER DELSLOTSRANGE 0 5459", "+OK");
    expect(&fixture, 1, "CLUSTER ADDSLOTSRANGE 0 5459", "+OK");
    fixture_call(&fixture, 1, "CLUSTER BUMPEPOCH");
    fixture_run(&fixture, 2 * SIM_SEC);

    expect(&fixture, 0, "CLUSTER SETSLOT 5460 NODE n2", NOREPLICAS);
    CU_ASSERT_PTR_NOT_NULL(strstr(fixture_call(&fixture, 0, "CLUSTER NODES"), "myself,master"));

    expect(&fixture, 1, "CLUSTER SETSLOT 5460 IMPORTING n1", "+OK");
    expect(&fixture, 1, "CLUSTER SETSLOT 5460 NODE n2", "+OK");
    fixture_run(&fixture, SIM_SEC);
    CU_ASSERT_PTR_NOT_NULL(strstr(fixture_call(&fixture, 0, "CLUSTER NODES"), "myself,slave"));
    fixture_close(&fixture);
}

/* §13.5, and not in 7.0: a primary without slots has an heir. */
static void an_empty_primary_can_be_replaced(void)
{
    static const struct {
        const char *profile;
        bool replaced;
    } rows[] = {{"redis-7.0", false}, {"valkey-9.1", true}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        FixtureConfig config = fixture_config(3, 5, 0, 1000);
        CU_ASSERT_TRUE_FATAL(rules_profile(rows[i].profile, &config.sim.rules, NULL));
        Fixture fixture = fixture_open(&config);
        CU_ASSERT_TRUE(fixture_join(&fixture, 60 * SIM_SEC) > 0);
        for (HostId host = 0; host < 3; host++)
            fixture_call(&fixture, host, "CLUSTER ADDSLOTS %d", host);
        fixture_run(&fixture, 5 * SIM_SEC);
        fixture_call(&fixture, 4, "CLUSTER REPLICATE %s", id_of(&fixture, 3));
        fixture_run(&fixture, 10 * SIM_SEC);

        fixture_kill(&fixture, 3, false);
        fixture_run(&fixture, 10 * SIM_SEC);

        const char *nodes = fixture_call(&fixture, 4, "CLUSTER NODES");
        bool replaced = strstr(nodes, "myself,master") != NULL;
        EXPECT_EQ_IN(rows[i].profile, replaced, rows[i].replaced);
        fixture_close(&fixture);
    }
}

void test_setslot_suite(void)
{
    CU_pSuite suite = CU_add_suite("SETSLOT with replicas", NULL, NULL);
    CU_add_test(suite, "replicas know open slots", replicas_know_open_slots);
    CU_add_test(suite, "open slots survive failovers", open_slots_survive_failovers);
    CU_add_test(suite, "the new owner ends the move everywhere",
                the_new_owner_ends_the_move_everywhere);
    CU_add_test(suite, "SETSLOT waits for the replicas", setslot_waits_for_the_replicas);
    CU_add_test(suite, "a new replica gets the open slots", a_new_replica_gets_the_open_slots);
    CU_add_test(suite, "SETSLOT has a timeout and passes over other words",
                setslot_has_a_timeout_and_passes_over_other_words);
    CU_add_test(suite, "the last slot goes with the claim of its new owner",
                the_last_slot_goes_with_the_claim_of_its_new_owner);
    CU_add_test(suite, "an empty primary can be replaced", an_empty_primary_can_be_replaced);
}
