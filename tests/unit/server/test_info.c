/* test_info.c -- what tools that watch servers read: INFO, MEMORY, ACL LOG, MODULE LIST, LOLWUT. The wanted counts
 * are those of redis-server 7.0.15 after the same lines. */
#include "tests/support/dialog.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_info_suite(void);

static Fixture open_alone(void)
{
    FixtureConfig config = fixture_config(1, 1, 0, 5000);
    Fixture fixture = fixture_open(&config);
    fixture_call(&fixture, 0, "CLUSTER ADDSLOTSRANGE 0 16383");
    fixture_run(&fixture, 3 * SIM_SEC);
    return fixture;
}

/* The value of a field, "" without one. */
static const char *field_of(Fixture *fixture, const char *section, const char *name)
{
    static char value[128];
    char line[64];
    const char *info = fixture_call(fixture, 0, "INFO %s", section);
    snprintf(line, sizeof(line), "%s:", name);
    const char *at = strstr(info, line);
    if (!at) return "";
    at += strlen(line);
    snprintf(value, sizeof(value), "%.*s", (int)strcspn(at, "\\\r\n"), at);
    return value;
}

/* redis_exporter, Datadog, Telegraf, RedisInsight and redis-cli --stat read these. */
static void info_has_what_tools_read(void)
{
    static const struct {
        const char *section, *names[16];
    } rows[] = {
        {"server",
         {"redis_version", "redis_mode", "os", "process_id", "uptime_in_seconds",
          "uptime_in_days"}},
        {"clients", {"connected_clients", "blocked_clients", "maxclients", "tracking_clients"}},
        {"memory",
         {"used_memory", "used_memory_rss", "used_memory_peak", "used_memory_overhead",
          "used_memory_startup", "used_memory_dataset", "used_memory_lua",
          "mem_fragmentation_ratio", "mem_clients_normal", "mem_replication_backlog", "maxmemory",
          "maxmemory_policy", "mem_allocator", "lazyfreed_objects"}},
        {"stats",
         {"total_connections_received", "total_commands_processed", "instantaneous_ops_per_sec",
          "instantaneous_input_kbps", "instantaneous_output_kbps", "total_net_input_bytes",
          "total_net_output_bytes", "pubsub_channels", "pubsub_patterns", "rejected_connections",
          "evicted_keys", "expired_keys", "latest_fork_usec", "dump_payload_sanitizations",
          "total_reads_processed"}},
        {"cpu", {"used_cpu_sys", "used_cpu_user"}},
    };
    Fixture fixture = open_alone();
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++)
        for (size_t n = 0; n < ARRAY_LENGTH(rows[i].names) && rows[i].names[n]; n++)
            EXPECT_EQ_IN(rows[i].names[n],
                         *field_of(&fixture, rows[i].section, rows[i].names[n]) != 0, true);
    fixture_close(&fixture);
}

static void submit(Fixture *fixture, uint32_t conn, const char *line)
{
    Command call = {.kind = CMD_CONN_CALL, .host = HOST_NONE, .text = slice_of(line)};
    call.u.number = conn;
    fixture_submit(fixture, &call);
}

/* A command that has waited counts once, however its wait ended. */
static void waits_are_calls(void)
{
    static const struct {
        const char *waits, *ends, *stat, *want;
    } rows[] = {
        {"BLPOP none 0.1", "PING", "cmdstat_blpop", "calls=1,failed_calls=0"},
        {"BLPOP none 0", "CLIENT UNBLOCK @", "cmdstat_blpop", "calls=1,failed_calls=1"},
        {"BLPOP none 0", "CLIENT UNBLOCK @ ERROR", "cmdstat_blpop", "calls=1,failed_calls=1"},
        {"BLPOP none 0", "RPUSH none 1", "cmdstat_blpop", "calls=1,failed_calls=0"},
        {"WAIT 5 100", "PING", "cmdstat_wait", "calls=1,failed_calls=0"},
        {"XREAD BLOCK 100 STREAMS x $", "PING", "cmdstat_xread", "calls=1,failed_calls=0"},
    };
    Fixture fixture = open_alone();
    uint32_t waiting = fixture_connect(&fixture, 0);
    uint32_t id = (uint32_t)atoi(fixture_conn_call(&fixture, waiting, "CLIENT ID") + 1);
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        char line[64], got[64];
        fixture_call(&fixture, 0, "CONFIG RESETSTAT");
        submit(&fixture, waiting, rows[i].waits);
        fixture_run(&fixture, 50 * SIM_MS);
        int fixed = (int)strcspn(rows[i].ends, "@");
        snprintf(line, sizeof(line), "%.*s", fixed, rows[i].ends);
        if (rows[i].ends[fixed])
            snprintf(line + fixed, sizeof(line) - (size_t)fixed, "%u%s", (unsigned)id,
                     rows[i].ends + fixed + 1);
        fixture_call(&fixture, 0, "%s", line);
        fixture_run(&fixture, 300 * SIM_MS);
        const char *stat = field_of(&fixture, "commandstats", rows[i].stat);
        const char *failed = strstr(stat, "failed_calls");
        snprintf(got, sizeof(got), "%.*s%s", (int)strcspn(stat, ",") + 1, stat,
                 failed ? failed : "");
        EXPECT_TEXT_IN(rows[i].waits, got, rows[i].want);
    }
    fixture_close(&fixture);
}

static void rates_follow_the_load(void)
{
    Fixture fixture = open_alone();
    uint32_t client = fixture_connect(&fixture, 0);
    for (uint32_t i = 0; i < 300; i++) {
        fixture_conn_call(&fixture, client, "SET k 1");
        fixture_run(&fixture, 10 * SIM_MS);
    }
    int ops = atoi(field_of(&fixture, "stats", "instantaneous_ops_per_sec"));
    CU_ASSERT_TRUE(ops >= 95 && ops <= 101);
    CU_ASSERT_TRUE(atof(field_of(&fixture, "stats", "instantaneous_input_kbps")) > 2);
    CU_ASSERT_TRUE(atof(field_of(&fixture, "cpu", "used_cpu_sys")) > 0.001);
    fixture_run(&fixture, 5 * SIM_SEC);
    CU_ASSERT_EQUAL(atoi(field_of(&fixture, "stats", "instantaneous_ops_per_sec")), 0);
    fixture_close(&fixture);
}

/* A duration is told by the longest one that its histogram cannot tell from it. */
static void latencystats_obey_their_directives(void)
{
    Fixture fixture = open_alone();
    fixture_call(&fixture, 0, "SET k 1");
    const char *name = "latency_percentiles_usec_set";
    EXPECT_TEXT_IN(name, field_of(&fixture, "latencystats", name),
                   "p50=2.007,p99=2.007,p99.9=2.007");
    fixture_call(&fixture, 0, "CONFIG SET latency-tracking-info-percentiles \"0 100\"");
    EXPECT_TEXT_IN(name, field_of(&fixture, "latencystats", name), "p0=2.000,p100=2.007");
    fixture_call(&fixture, 0, "CONFIG SET latency-tracking no");
    EXPECT_TEXT_IN(name, field_of(&fixture, "latencystats", name), "");
    fixture_close(&fixture);
}

static void memory_has_a_peak(void)
{
    Fixture fixture = open_alone();
    CU_ASSERT_PTR_NOT_NULL(strstr(fixture_call(&fixture, 0, "MEMORY DOCTOR"), "less than 5 MB"));
    fixture_call(&fixture, 0, "SETRANGE a 8000000 x");
    CU_ASSERT_PTR_NOT_NULL(strstr(fixture_call(&fixture, 0, "MEMORY DOCTOR"), "No problem"));
    fixture_call(&fixture, 0, "SETRANGE b 8000000 x");
    int64_t peak = atoll(field_of(&fixture, "memory", "used_memory_peak"));
    fixture_call(&fixture, 0, "DEL b");
    CU_ASSERT_TRUE(peak > 16000000);
    CU_ASSERT_EQUAL(atoll(field_of(&fixture, "memory", "used_memory_peak")), peak);
    CU_ASSERT_TRUE(atoll(field_of(&fixture, "memory", "used_memory")) < 10000000);
    CU_ASSERT_TRUE(atoll(field_of(&fixture, "memory", "used_memory_rss")) > peak);
    CU_ASSERT_PTR_NOT_NULL(strstr(fixture_call(&fixture, 0, "MEMORY DOCTOR"), "Peak"));
    fixture_close(&fixture);
}

/* "count reason context object username" of each entry; the reply has a name before each value. */
static void append_entries(const char *reply, Text *out)
{
    uint32_t field = 0;
    for (const char *line = strchr(reply, '\n'); line; line = strchr(line, '\n')) {
        line += 1 + strspn(line + 1, " ");
        if (*line == '*') field = 0;
        else if (++field % 2 == 0 && field <= 10)
            text_append(out, "%.*s%s", (int)strcspn(line + 1, "\n"), line + 1,
                        field < 10 ? " " : "\n");
    }
}

static void acl_log_has_what_was_refused(void)
{
    static const char *const lines[] = {"AUTH u no",
                                        "AUTH u no",
                                        "AUTH nobody x",
                                        "HELLO 2 AUTH u no",
                                        "AUTH u pw",
                                        "GET b",
                                        "SET a 1",
                                        "MGET a b",
                                        "PUBLISH x 1",
                                        "MULTI",
                                        "GET b",
                                        "EXEC",
                                        "EVAL \"return redis.call('SET',KEYS[1],1)\" 1 a",
                                        "CONFIG GET x",
                                        "GET b"};
    static const char want[] = "3 key toplevel b u\n"
                               "1 command toplevel config|get u\n"
                               "1 command lua set u\n"
                               "1 key multi b u\n"
                               "1 channel toplevel x u\n"
                               "1 command toplevel set u\n"
                               "1 auth toplevel HELLO u\n"
                               "1 auth toplevel AUTH nobody\n"
                               "2 auth toplevel AUTH u\n";
    Fixture fixture = open_alone();
    Text got = {0};
    fixture_call(&fixture, 0,
                 "ACL SETUSER u on >pw ~a* &c* +get +publish +multi +exec +eval +mget");
    uint32_t client = fixture_connect(&fixture, 0);
    for (size_t i = 0; i < ARRAY_LENGTH(lines); i++)
        fixture_conn_call(&fixture, client, "%s", lines[i]);
    append_entries(fixture_call(&fixture, 0, "ACL LOG"), &got);
    EXPECT_TEXT_IN("ACL LOG", text_chars(&got), want);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "ACL LOG RESET"), "+OK");
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "ACL LOG"), "*0");
    fixture_call(&fixture, 0, "CONFIG SET acllog-max-len 0");
    fixture_conn_call(&fixture, client, "GET b");
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "ACL LOG"), "*0");
    text_deinit(&got);
    fixture_close(&fixture);
}

void test_info_suite(void)
{
    CU_pSuite suite = CU_add_suite("info", NULL, NULL);
    CU_add_test(suite, "info_has_what_tools_read", info_has_what_tools_read);
    CU_add_test(suite, "waits_are_calls", waits_are_calls);
    CU_add_test(suite, "rates_follow_the_load", rates_follow_the_load);
    CU_add_test(suite, "latencystats_obey_their_directives", latencystats_obey_their_directives);
    CU_add_test(suite, "memory_has_a_peak", memory_has_a_peak);
    CU_add_test(suite, "acl_log_has_what_was_refused", acl_log_has_what_was_refused);
}
