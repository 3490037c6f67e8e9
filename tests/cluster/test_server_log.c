/* test_server_log.c -- the logs of virtual servers (docs/reference/trace.md), and the DEBUG switches of the bus. */
#include "sim/world/observe/logs.h"
#include "tests/support/fixture.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_server_log_suite(void);

static Fixture open_nodes(const char *profile, uint32_t primaries, uint32_t replicas, bool formed)
{
    FixtureConfig config = fixture_config(1, primaries, replicas, 2000);
    config.sim.trace_level = 1;
    config.formed = formed;
    config.node.repl_diskless_delay_s = 1;
    fixture_choose_profile(&config, profile);
    return fixture_open(&config);
}

static const char *log_of(const Fixture *fixture, HostId host)
{
    Error err;
    CU_ASSERT_TRUE_FATAL(sim_keep_logs(fixture->sim, &err));
    return serverlog_since(sim_host_log(fixture->sim, host), 0).chars;
}

/* --- against real logs --- */

/* Repeats the actions with which tests/real/logs/record.sh recorded the logs of real servers. */
static void play_history(Fixture *fixture)
{
    static const char *const slots[] = {"0 5000", "5001 10000", "10001 16383"};
    fixture_run(fixture, SIM_SEC);
    for (HostId i = 0; i < 3; i++) fixture_call(fixture, i, "CLUSTER ADDSLOTSRANGE %s", slots[i]);
    for (HostId i = 0; i < 4; i++) fixture_call(fixture, i, "CLUSTER SET-CONFIG-EPOCH %d", i + 1);
    for (HostId i = 1; i < 4; i++) fixture_call(fixture, 0, "CLUSTER MEET 10.0.0.%d 6379", i + 1);
    fixture_run(fixture, 4 * SIM_SEC);
    fixture_call(fixture, 3, "CLUSTER REPLICATE %s", sim_node_id(fixture->sim, 0));
    fixture_run(fixture, 4 * SIM_SEC);
    fixture_call(fixture, 0, "SET b 1");
    fixture_run(fixture, SIM_SEC);
    fixture_kill(fixture, 0, false);
    fixture_run(fixture, 7 * SIM_SEC);
    fixture_command(fixture, CMD_START, 0);
    fixture_run(fixture, 7 * SIM_SEC);
    fixture_call(fixture, 0, "CLUSTER FAILOVER");
    fixture_run(fixture, 3 * SIM_SEC);
    fixture_command(fixture, CMD_TERMINATE, 3);
    fixture_run(fixture, SIM_SEC);
    fixture_command(fixture, CMD_START, 3);
    fixture_run(fixture, 3 * SIM_SEC);
    fixture_command(fixture, CMD_TERMINATE, 0);
    fixture_run(fixture, SIM_SEC);
}

/* Appends the level and the message, with N for each ID and number, and without the description of a client. */
static void append_kind(const ServerLog *log, const LogEntry *entry, Text *out)
{
    const char *at = log->text.chars + entry->start + entry->message - 2;
    if (entry->role == ' ') return; /* the recording leaves out the signal handler */
    while (*at != '\n') {
        size_t digits = strspn(at, "0123456789");
        if (strspn(at, "0123456789abcdef") >= NODE_ID_SIZE) digits = NODE_ID_SIZE;
        text_append_bytes(out, digits > 0 ? "N" : at, 1);
        if (strncmp(at, "'id=", 4) == 0) at += strcspn(at + 1, "'");
        at += digits > 0 ? digits : 1;
    }
    text_append(out, "\n");
}

/* Counts the lines of `lines` that are not in `within`. Both begin with a newline. A line of a recording can have
 * a mark: "-" virtual nodes do not log it, "?" only some real runs have it. */
static uint32_t count_missing(const char *lines, const char *within, const char *remark)
{
    uint32_t missing = 0;
    for (const char *at = lines; at[1] != '\0'; at += strcspn(at + 1, "\n") + 1) {
        char line[1100];
        snprintf(line, sizeof(line), "%.*s", (int)strcspn(at + 1, "\n") + 2, at);
        if (line[1] == '-' || line[1] == '?' || strstr(within, line)) continue;
        line[0] = '?';
        if (strstr(within, line)) continue;
        fprintf(stderr, "%s: %s", remark, line + 1);
        missing++;
    }
    return missing;
}

static void compare_with_recording(const char *profile)
{
    char path[64];
    size_t size = 0;
    Text real = {0}, kinds = {0};
    snprintf(path, sizeof(path), "tests/real/logs/%s.txt", profile);
    char *recording = script_read_file(path, &size);
    CU_ASSERT_PTR_NOT_NULL_FATAL(recording);
    text_append(&real, "\n%s", recording);
    Fixture fixture = open_nodes(profile, 4, 0, false);

    play_history(&fixture);

    text_append(&kinds, "\n");
    for (HostId host = 0; host < 4; host++) {
        log_of(&fixture, host);
        const ServerLog *log = sim_host_log(fixture.sim, host);
        for (uint32_t i = 0; i < log->entries.count; i++)
            append_kind(log, &log->entries.items[i], &kinds);
    }
    CU_ASSERT_EQUAL(count_missing(text_chars(&kinds), text_chars(&real), profile), 0);
    CU_ASSERT_EQUAL(count_missing(text_chars(&real), text_chars(&kinds), path), 0);
    fixture_close(&fixture);
    text_deinit(&kinds);
    text_deinit(&real);
    free(recording);
}

static void virtual_nodes_log_the_lines_of_real_servers(void)
{
    for (Family family = 0; family < FAMILY_COUNT; family++)
        compare_with_recording(release_name(release_of_family(family)).chars);
}

/* --- cost and bounds --- */

static void a_log_changes_nothing_and_is_the_same_when_replayed(void)
{
    Fixture early = open_nodes("valkey-9.1", 4, 0, false),
            late = open_nodes("valkey-9.1", 4, 0, false);
    log_of(&early, 0);

    play_history(&early);
    play_history(&late);

    CU_ASSERT_PTR_NULL(sim_host_log(late.sim, 0));
    CU_ASSERT_EQUAL(trace_hash(sim_trace(early.sim)), trace_hash(sim_trace(late.sim)));
    for (HostId host = 0; host < 4; host++)
        CU_ASSERT_STRING_EQUAL(log_of(&early, host), log_of(&late, host));
    fixture_close(&early);
    fixture_close(&late);
}

static void loglevel_is_obeyed_and_old_lines_are_dropped(void)
{
    Fixture fixture = open_nodes("redis-7.0", 1, 0, true);
    fixture_call(&fixture, 0, "CONFIG SET loglevel warning");
    fixture_call(&fixture, 0, "DEBUG LOG first");
    fixture_call(&fixture, 0, "CLUSTER RESET HARD");

    CU_ASSERT_PTR_NOT_NULL(
        strstr(log_of(&fixture, 0), "\n1:M 30 Dec 2025 20:13:20.000 # DEBUG LOG: first\n"));
    CU_ASSERT_PTR_NOT_NULL(
        strstr(log_of(&fixture, 0), "# configEpoch set to 0 via CLUSTER RESET HARD\n"));
    CU_ASSERT_PTR_NULL(strstr(log_of(&fixture, 0), "Node hard reset"));

    for (int i = 1; i <= 2000; i++) {
        fixture_call(&fixture, 0, "DEBUG LOG %0300d", i);
        CU_ASSERT_TRUE(strlen(log_of(&fixture, 0)) < SERVERLOG_BYTES_MAX);
    }

    CU_ASSERT_PTR_NULL(strstr(log_of(&fixture, 0), "first"));
    CU_ASSERT_PTR_NOT_NULL(strstr(log_of(&fixture, 0), "02000\n"));
    fixture_close(&fixture);
}

/* --- DEBUG --- */

static bool is_linked(Fixture *fixture)
{
    return !strstr(fixture_call(fixture, 0, "CLUSTER NODES"), "disconnected");
}

static void debug_closes_links_and_keeps_them_closed(void)
{
    Fixture fixture = open_nodes("valkey-9.1", 2, 0, true);
    fixture_call(&fixture, 0, "DEBUG DISABLE-CLUSTER-RECONNECTION 1");
    fixture_call(&fixture, 0, "DEBUG CLOSE-CLUSTER-LINK-ON-PACKET-DROP 1");
    fixture_call(&fixture, 0, "DEBUG DROP-CLUSTER-PACKET-FILTER -2");
    fixture_run(&fixture, 1500 * SIM_MS);
    fixture_call(&fixture, 0, "DEBUG DROP-CLUSTER-PACKET-FILTER -1");
    fixture_run(&fixture, SIM_SEC);
    CU_ASSERT_FALSE(is_linked(&fixture));
    CU_ASSERT_PTR_NOT_NULL(
        strstr(log_of(&fixture, 0), "# Closing link for matching packet type pong\n"));

    fixture_call(&fixture, 0, "DEBUG DISABLE-CLUSTER-RECONNECTION 0");
    fixture_run(&fixture, 300 * SIM_MS);

    CU_ASSERT_TRUE(is_linked(&fixture));
    fixture_close(&fixture);
}

static void debug_restart_keeps_data_and_settings(void)
{
    Fixture fixture = open_nodes("valkey-9.1", 1, 0, true);
    fixture_call(&fixture, 0, "SET a saved");
    fixture_call(&fixture, 0, "CONFIG SET maxmemory-samples 7");

    fixture_call(&fixture, 0, "DEBUG RESTART 500");
    fixture_run(&fixture, 400 * SIM_MS);
    CU_ASSERT_EQUAL(sim_host_status(fixture.sim, 0), PROCESS_DEAD);
    fixture_run(&fixture, 3 * SIM_SEC);

    CU_ASSERT_PTR_NOT_NULL(strstr(fixture_call(&fixture, 0, "GET a"), "saved"));
    CU_ASSERT_PTR_NOT_NULL(strstr(fixture_call(&fixture, 0, "CONFIG GET maxmemory-samples"), "7"));

    fixture_call(&fixture, 0, "SET a lost");
    fixture_call(&fixture, 0, "DEBUG CRASH-AND-RECOVER");
    fixture_run(&fixture, 3 * SIM_SEC);

    CU_ASSERT_PTR_NOT_NULL(strstr(fixture_call(&fixture, 0, "GET a"), "saved"));
    fixture_close(&fixture);
}

void test_server_log_suite(void)
{
    CU_pSuite suite = CU_add_suite("the log of a server", NULL, NULL);
    CU_ADD_TEST(suite, virtual_nodes_log_the_lines_of_real_servers);
    CU_ADD_TEST(suite, a_log_changes_nothing_and_is_the_same_when_replayed);
    CU_ADD_TEST(suite, loglevel_is_obeyed_and_old_lines_are_dropped);
    CU_ADD_TEST(suite, debug_closes_links_and_keeps_them_closed);
    CU_ADD_TEST(suite, debug_restart_keeps_data_and_settings);
}
