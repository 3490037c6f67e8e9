/* test_slottask.c -- atomic slot migration of Redis: CLUSTER MIGRATION IMPORT brings slots with every key and write. */
#include "tests/support/fixture.h"
#include "tests/support/watch.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <string.h>

void test_slottask_suite(void);

/* Hosts 0, 1 and 2 are primaries, and 3 to 5 their replicas. {bar} is in slot 5061 of the first. */
static Fixture open_cluster(uint64_t seed)
{
    Error err;
    FixtureConfig config = fixture_config(seed, 3, 1, 2000);
    CU_ASSERT_TRUE_FATAL(rules_profile("redis-8.6", &config.sim.rules, &err));
    Fixture fixture = fixture_open(&config);
    CU_ASSERT_TRUE_FATAL(fixture_create(&fixture, 60 * SIM_SEC));
    fixture_run(&fixture, 3 * SIM_SEC + seed * 17 * SIM_MS);
    return fixture;
}

static void write_to(Fixture *fixture, const char *name, const char *keys)
{
    WorkloadConfig work = workload_config_default();
    work.sets = 1;
    work.gets = 0;
    work.rate = 400;
    fixture_workload(fixture, fixture_client(fixture, name), keys, work);
}

static void make_keys(Fixture *fixture, uint32_t count)
{
    const char *script = "for i = 1, tonumber(ARGV[1]) do "
                         "redis.call('SET', KEYS[1] .. i, ('x'):rep(100)) end";
    for (uint32_t made = 0; made < count; made += 1000)
        fixture_call(fixture, 0, "EVAL \"%s\" 1 {bar}%u: 1000", script, made);
    fixture_run(fixture, 2 * SIM_SEC);
}

static bool status_has(Fixture *fixture, HostId host, const char *word)
{
    return strstr(fixture_call(fixture, host, "CLUSTER MIGRATION STATUS ALL"), word) != NULL;
}

/* Clients write while slots move. Afterwards the replicas have what their primaries have, the former owner
 * has nothing, and nothing is lost. */
static void every_write_arrives(void)
{
    Fixture fixture = open_cluster(5);
    make_keys(&fixture, 2000);
    fixture_call(&fixture, 0, "SET {bar}ttl 1 PX 100000");
    fixture_call(&fixture, 0, "HSET {bar}hash a 1 b 2");
    write_to(&fixture, "c1", "{bar}:{1..900}");
    write_to(&fixture, "c2", "{hello}:{1..900}"); /* of the source, stays */
    write_to(&fixture, "c3", "{c}:{1..900}");     /* of the destination */
    fixture_run(&fixture, SIM_SEC);
    const char *reply = fixture_call(&fixture, 1, "CLUSTER MIGRATION IMPORT 5000 5099");
    CU_ASSERT_EQUAL(reply[0], '$');
    CU_ASSERT_EQUAL(strlen(reply), 1 + 40);
    fixture_run(&fixture, 3 * SIM_SEC);
    CU_ASSERT_TRUE(status_has(&fixture, 0, "$completed"));
    CU_ASSERT_TRUE(status_has(&fixture, 1, "$completed"));
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 1, "HGET {bar}hash b"), "$2");
    int64_t left_ms = watch_number(fixture_call(&fixture, 1, "PTTL {bar}ttl"));
    CU_ASSERT(left_ms > 90000 && left_ms < 100000);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "GET {bar}ttl"), "-MOVED 5061 10.0.0.2:6379");
    Ledger *ledger = fixture_ledger(&fixture);
    CU_ASSERT(ledger_acked(ledger) > 3000);
    CU_ASSERT_EQUAL(ledger_lost_count(ledger), 0);
    ledger_destroy(ledger);
    for (uint32_t i = 0; i < 3; i++) fixture_stop(&fixture, i + 1);
    fixture_run(&fixture, SIM_SEC);
    for (HostId host = 0; host < 3; host++) {
        char own[100];
        snprintf(own, sizeof(own), "%s", fixture_call(&fixture, host, "DEBUG DIGEST"));
        CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, host + 3, "DEBUG DIGEST"), own);
    }
    fixture_close(&fixture);
}

/* The functions of the source come with the keys. Those of the destination stay, but for libraries of the same name. */
static void functions_come_with_the_keys(void)
{
    static const char load[] = "FUNCTION LOAD REPLACE \"#!lua name=%s\\n"
                               "redis.register_function('%s', function() return '%s' end)\"";
    Fixture fixture = open_cluster(1);
    fixture_call(&fixture, 0, load, "both", "f", "source");
    fixture_call(&fixture, 1, load, "both", "f", "destination");
    fixture_call(&fixture, 1, load, "own", "g", "destination");
    fixture_call(&fixture, 1, "CLUSTER MIGRATION IMPORT 0 0");
    fixture_run(&fixture, SIM_SEC);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 1, "FCALL f 0"), "$source");
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 1, "FCALL g 0"), "$destination");
    fixture_close(&fixture);
}

static bool tells(Fixture *fixture, HostId host, const char *command, const char *word)
{
    return strstr(fixture_call(fixture, host, "%s", command), word) != NULL;
}

/* What other commands say of a migration, as Redis 8.6.2 does: here while the child sends keys, and then while the
 * changes follow. */
static void other_commands_tell_of_it(void)
{
    static const char busy[] = "-ERR Background save already in progress";
    Fixture fixture = open_cluster(1);
    make_keys(&fixture, 1000);
    fixture_call(&fixture, 0, "SETRANGE {bar}grown 0 12");
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "OBJECT ENCODING {bar}grown"), "$raw");
    fixture_call(&fixture, 0, "CONFIG SET rdb-key-save-delay 1000");
    fixture_call(&fixture, 0, "DEBUG ASM-FAILPOINT migrate-main-channel handoff-prep");
    fixture_call(&fixture, 1, "CLUSTER MIGRATION IMPORT 5000 5099");
    fixture_run(&fixture, 500 * SIM_MS);
    CU_ASSERT_TRUE(tells(&fixture, 0, "CLIENT LIST", "flags=gCI "));
    CU_ASSERT_TRUE(tells(&fixture, 0, "CLIENT LIST TYPE replica", "flags=gI "));
    CU_ASSERT_TRUE(tells(&fixture, 0, "INFO replication", "connected_slaves:3\r\n"));
    CU_ASSERT_TRUE(tells(&fixture, 0, "INFO clients", "connected_clients:1\r\n"));
    CU_ASSERT_TRUE(tells(&fixture, 0, "INFO persistence", "rdb_bgsave_in_progress:1\r\n"));
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "BGSAVE"), busy);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "BGSAVE SCHEDULE"), busy);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 1, "DBSIZE"), ":0");
    CU_ASSERT_TRUE(tells(&fixture, 1, "INFO keyspace", "db0:keys="));
    fixture_run(&fixture, SIM_SEC);
    CU_ASSERT_TRUE(status_has(&fixture, 0, "$send-stream"));
    CU_ASSERT_FALSE(tells(&fixture, 0, "CLIENT LIST", "flags=gCI "));
    CU_ASSERT_TRUE(tells(&fixture, 0, "INFO replication", "connected_slaves:2\r\n"));
    CU_ASSERT_TRUE(tells(&fixture, 0, "BGSAVE", "started"));
    fixture_call(&fixture, 0, "DEBUG ASM-FAILPOINT \"\" \"\"");
    fixture_run(&fixture, 2 * SIM_SEC);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 1, "OBJECT ENCODING {bar}grown"), "$int");
    fixture_close(&fixture);
}

void test_slottask_suite(void)
{
    CU_pSuite suite = CU_add_suite("atomic slot migration of Redis", NULL, NULL);
    CU_add_test(suite, "every_write_arrives", every_write_arrives);
    CU_add_test(suite, "functions_come_with_the_keys", functions_come_with_the_keys);
    CU_add_test(suite, "other_commands_tell_of_it", other_commands_tell_of_it);
}
