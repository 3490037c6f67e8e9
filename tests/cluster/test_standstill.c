/* test_standstill.c -- what lies in the kernels while a process stands still (protocol.md §17.4). */
#include "tests/support/fixture.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_standstill_suite(void);

#define T_MS 2000
#define T    (T_MS * SIM_MS)

/* Hosts 0 to 2 are primaries, 3 to 5 their replicas; slot 0 is that of {06S}. */
static Fixture open_cluster(void)
{
    FixtureConfig config = fixture_config(3, 3, 1, T_MS);
    config.formed = true;
    Fixture fixture = fixture_open(&config);
    fixture_run(&fixture, 3 * SIM_SEC);
    return fixture;
}

/* The kernel of a stopped replica takes what its primary sends before it dies; the replica reads it
 * first, and learns of the end after that. */
static void a_stopped_replica_reads_the_last_words(void)
{
    Fixture fixture = open_cluster();
    fixture_command(&fixture, CMD_FREEZE, 3);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "SET {06S}a last"), "+OK");
    fixture_run(&fixture, 100 * SIM_MS);
    fixture_kill(&fixture, 0, false);
    fixture_run(&fixture, 100 * SIM_MS);
    fixture_command(&fixture, CMD_THAW, 3);
    fixture_run(&fixture, 6 * T);

    CU_ASSERT_EQUAL(sim_owner(fixture.sim, 0), 3);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 3, "GET {06S}a"), "$last");
    fixture_close(&fixture);
}

/* But only what fits the buffers: measured 3.9 of 20 MB. */
static void the_kernels_hold_four_megabytes(void)
{
    Fixture fixture = open_cluster();
    char *line = malloc(100064), key[24];
    fixture_command(&fixture, CMD_FREEZE, 3);
    for (int i = 0; i < 100; i++) {
        int size = snprintf(line, 64, "SET {06S}%d ", i);
        memset(line + size, 'x', 100000);
        line[size + 100000] = '\0';
        fixture_submit(&fixture, &(Command){.kind = CMD_CALL, .host = 0, .text = slice_of(line)});
        fixture_run(&fixture, 5 * SIM_MS);
    }
    free(line);
    fixture_kill(&fixture, 0, false);
    fixture_command(&fixture, CMD_THAW, 3);
    fixture_run(&fixture, 6 * T);

    int kept = 0;
    for (int i = 0; i < 100; i++) {
        snprintf(key, sizeof(key), "{06S}%d", i);
        kept += strcmp(fixture_call(&fixture, 3, "EXISTS %s", key), ":1") == 0;
    }
    CU_ASSERT(kept >= 36 && kept <= 40);
    fixture_close(&fixture);
}

/* A primary that was replaced while it was stopped serves the connections that it has before it
 * accepts those by which the news comes: the write is acknowledged, and lost (§10.5 window 5). */
static void a_resumed_primary_takes_a_late_write(void)
{
    Fixture fixture = open_cluster();
    uint32_t client = fixture_connect(&fixture, 0);
    CU_ASSERT_STRING_EQUAL(fixture_conn_call(&fixture, client, "PING"), "+PONG");
    fixture_command(&fixture, CMD_FREEZE, 0);
    fixture_run(&fixture, 4 * T);
    CU_ASSERT_EQUAL(sim_owner(fixture.sim, 0), 3);
    Command write = {.kind = CMD_CONN_CALL, .host = HOST_NONE, .text = slice_of("SET {06S}late 1")};
    write.u.number = client;
    uint32_t call = fixture_submit(&fixture, &write);
    fixture_run(&fixture, 50 * SIM_MS);
    fixture_command(&fixture, CMD_THAW, 0);
    fixture_run(&fixture, SIM_SEC);

    const char *reply = "";
    CU_ASSERT_EQUAL(sim_call_status(fixture.sim, call, &reply), CALL_DONE);
    CU_ASSERT_STRING_EQUAL(reply, "+OK");
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 3, "EXISTS {06S}late"), ":0");
    fixture_close(&fixture);
}

/* Publishes 128 KB; returns how often links were closed because of their buffers. */
static int publish_much(Fixture *fixture, const char *line)
{
    const char *counter = "links_buffer_limit_exceeded:";
    fixture_submit(fixture, &(Command){.kind = CMD_CALL, .host = 0, .text = slice_of(line)});
    fixture_run(fixture, 200 * SIM_MS);
    const char *found = strstr(fixture_call(fixture, 0, "CLUSTER INFO"), counter);
    return found ? atoi(found + strlen(counter)) : -1;
}

static int messages_received(Fixture *fixture, HostId host)
{
    const char *found =
        strstr(fixture_call(fixture, host, "CLUSTER INFO"), "messages_publish_received:");
    return found ? atoi(strchr(found, ':') + 1) : 0;
}

/* cluster-link-sendbuf-limit (§3.6 step 2): the link to a stopped node is closed when the kernels take no more, and
 * another one is there at once. The message that did not fit is lost. redis-server shows the same figures. */
static void a_full_link_is_closed(void)
{
    Fixture fixture = open_cluster();
    char *line = malloc(132000);
    int size = snprintf(line, 64, "PUBLISH channel "), sent = 1;
    memset(line + size, 'x', 128 * 1024);
    line[size + 128 * 1024] = '\0';
    fixture_call(&fixture, 0, "CONFIG SET cluster-node-timeout 3600000");
    fixture_call(&fixture, 0, "CONFIG SET cluster-link-sendbuf-limit 262144");
    fixture_run(&fixture, SIM_SEC);
    fixture_command(&fixture, CMD_FREEZE, 1);
    while (sent < 60 && publish_much(&fixture, line) == 0) sent++;
    free(line);

    CU_ASSERT(sent > 20 && sent < 40);
    CU_ASSERT_PTR_NOT_NULL(strstr(fixture_call(&fixture, 0, "CLUSTER INFO"), "exceeded:1"));
    fixture_command(&fixture, CMD_THAW, 1);
    fixture_run(&fixture, SIM_SEC);
    int lost = sent - messages_received(&fixture, 1); /* one may have been in both buffers */
    CU_ASSERT(lost == 1 || lost == 2);
    CU_ASSERT_EQUAL(messages_received(&fixture, 2), sent);
    fixture_close(&fixture);
}

void test_standstill_suite(void)
{
    CU_pSuite suite = CU_add_suite("processes that stand still", NULL, NULL);
    CU_ADD_TEST(suite, a_stopped_replica_reads_the_last_words);
    CU_ADD_TEST(suite, the_kernels_hold_four_megabytes);
    CU_ADD_TEST(suite, a_resumed_primary_takes_a_late_write);
    CU_ADD_TEST(suite, a_full_link_is_closed);
}
