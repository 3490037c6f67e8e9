/* test_slotmove.c -- atomic slot migration without faults: how long each part takes beside Valkey 9
 * (tests/real/fidelity/oracle/valkey9/move_atomic_*.json), and that every key and write arrives. */
#include "sim/trace/record.h"
#include "tests/real/replay/oracle.h"
#include "tests/support/fixture.h"
#include "tests/support/watch.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_slotmove_suite(void);

#define RUNS 15

/* Hosts 0, 1 and 2 are primaries, and 3 to 5 their replicas. {bar} is in slot 5061 of the first. */
static Fixture open_cluster(uint64_t seed)
{
    Error err;
    FixtureConfig config = fixture_config(seed, 3, 1, 2000);
    CU_ASSERT_TRUE_FATAL(rules_set(&config.sim.rules, "atomic-slot-migration", true, &err));
    CU_ASSERT_TRUE_FATAL(rules_set(&config.sim.rules, "connect-nodelay", true, &err));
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

/* Until the next call. */
static const char *id_of(const Fixture *fixture, HostId host)
{
    return sim_node_id(fixture->sim, sim_host_node(fixture->sim, host));
}

static void begin_move(Fixture *fixture)
{
    fixture_call(fixture, 0, "CLUSTER MIGRATESLOTS SLOTSRANGE 5000 5099 NODE %s",
                 id_of(fixture, 1));
}

/* --- times --- */

typedef enum Part { SNAPSHOT_START, SNAPSHOT, TAKEOVER, NEWS, PARTS } Part;
static const char *const parts[PARTS] = {"the snapshot begins after", "the snapshot takes",
                                         "from the pause to the takeover",
                                         "from the takeover to its news at the source"};

typedef struct Parts { /* in ms */
    double ms[PARTS][RUNS];
    uint32_t runs;
} Parts;

static void move(Fixture *fixture, Parts *took)
{
    uint64_t mark = watch_mark(fixture);
    SimTime start = sim_now(fixture->sim);
    CU_ASSERT_STRING_EQUAL(fixture_call(fixture, 0,
                                        "CLUSTER MIGRATESLOTS SLOTSRANGE 5000 5099 NODE %s",
                                        id_of(fixture, 1)),
                           "+OK");
    fixture_run(fixture, 3 * SIM_SEC);
    SimTime snapshot = watch_migration(fixture, mark, 0, "snapshotting"),
            paused = watch_migration(fixture, mark, 0, "failover-paused"),
            taken = watch_migration(fixture, mark, 1, "success"),
            done = watch_migration(fixture, mark, 0, "success");
    CU_ASSERT_TRUE_FATAL(snapshot > 0 && paused > 0 && taken > 0 && done > 0);
    SimSpan spans[PARTS] = {snapshot - start, paused - snapshot, taken - paused, done - taken};
    for (uint32_t i = 0; i < PARTS; i++)
        took->ms[i][took->runs] = (double)spans[i] / (double)SIM_MS;
    took->runs++;
}

static void read_measured(const char *name, Parts *took)
{
    const cJSON *run;
    cJSON *oracle = oracle_read(name);
    cJSON_ArrayForEach(run, cJSON_GetObjectItem(oracle, "runs"))
    {
        double snapshot = oracle_number(run, "snapshot_start_log"),
               paused = oracle_number(run, "pause_start_log"),
               taken = oracle_number(run, "target_owner_log");
        double ms[PARTS] = {snapshot, paused - snapshot, taken - paused,
                            oracle_number(run, "source_done_log") - taken};
        for (uint32_t i = 0; i < PARTS; i++) took->ms[i][took->runs] = ms[i];
        took->runs++;
    }
    cJSON_Delete(oracle);
}

static int by_value(const void *a, const void *b)
{
    double x = *(const double *)a, y = *(const double *)b;
    return x < y ? -1 : x > y;
}

/* Our median lies among the measured values. They are whole ms, of a machine with other work: 2 ms are noise. */
static void compare(const char *name, Parts *ours)
{
    static Parts real;
    real.runs = 0;
    read_measured(name, &real);
    for (uint32_t i = 0; i < PARTS; i++) {
        qsort(ours->ms[i], ours->runs, sizeof(double), by_value);
        qsort(real.ms[i], real.runs, sizeof(double), by_value);
        double median = ours->ms[i][ours->runs / 2], least = real.ms[i][0],
               most = real.ms[i][real.runs - 1];
        bool fits = median >= least - 2 && median <= most + 2;
        if (!fits)
            printf("\n    %s: %s %.1f ms, measured %.0f to %.0f", name, parts[i], median, least,
                   most);
        CU_ASSERT_TRUE(fits);
    }
}

static void work(Fixture *fixture)
{
    write_to(fixture, "c1", "{bar}:{1..900}");
    write_to(fixture, "c2", "{hello}:{1..900}"); /* of the source, stays */
    write_to(fixture, "c3", "{c}:{1..900}");     /* of the target */
    fixture_run(fixture, SIM_SEC);
}

/* On an idle cluster, the news of the new owner waits for the target's next event. */
static void a_move_takes_as_long_as_measured(void)
{
    static const struct {
        const char *name;
        uint32_t keys, runs;
        bool works;
    } rows[] = {{"valkey9/move_atomic_s100_k1000", 1000, RUNS, true},
                {"valkey9/move_atomic_s100_k1000_noclients", 1000, RUNS, false},
                {"valkey9/move_atomic_s1_k100000", 100000, 1, true}};
    for (uint32_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        static Parts took;
        took.runs = 0;
        for (uint32_t run = 0; run < rows[i].runs; run++) {
            Fixture fixture = open_cluster(run + 1);
            make_keys(&fixture, rows[i].keys);
            if (rows[i].works) work(&fixture);
            move(&fixture, &took);
            fixture_close(&fixture);
        }
        compare(rows[i].name, &took);
    }
}

/* --- data --- */

/* Clients write while slots move. Afterwards the replicas have what their primaries have, the former owner
 * has nothing, and nothing is lost. */
static void every_write_arrives(void)
{
    Parts took = {.runs = 0};
    Fixture fixture = open_cluster(5);
    make_keys(&fixture, 2000);
    fixture_call(&fixture, 0, "SET {bar}ttl 1 PX 100000");
    fixture_call(&fixture, 0, "HSET {bar}hash a 1 b 2");
    fixture_call(&fixture, 0, "XADD {bar}stream 1-1 a 1");
    work(&fixture);
    move(&fixture, &took);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "CLUSTER COUNTKEYSINSLOT 5061"), ":0");
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 3, "CLUSTER COUNTKEYSINSLOT 5061"), ":0");
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 1, "HGET {bar}hash b"), "$2");
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 1, "XLEN {bar}stream"), ":1");
    int64_t left_ms = watch_number(fixture_call(&fixture, 1, "PTTL {bar}ttl"));
    CU_ASSERT(left_ms > 90000 && left_ms < 100000);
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

/* Two moves of one command: one after the other, each with a pause and, for a target without the highest epoch, a new
 * epoch. A primary without slots follows the node that took the last one. */
static void moves_follow_each_other(void)
{
    Fixture fixture = open_cluster(2);
    char second[41], third[41];
    snprintf(second, sizeof(second), "%s", id_of(&fixture, 1));
    snprintf(third, sizeof(third), "%s", id_of(&fixture, 2));
    uint64_t mark = watch_mark(&fixture);
    make_keys(&fixture, 1000);
    fixture_call(&fixture, 0,
                 "CLUSTER MIGRATESLOTS SLOTSRANGE 0 99 NODE %s SLOTSRANGE 5000 5099 NODE %s",
                 second, third);
    fixture_run(&fixture, 2 * SIM_SEC);
    CU_ASSERT_EQUAL(watch_count(&fixture, mark, TRACE_EPOCH_BUMPED, HOST_NONE), 2);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 2, "CLUSTER COUNTKEYSINSLOT 5061"), ":1000");
    fixture_call(&fixture, 0, "CLUSTER MIGRATESLOTS SLOTSRANGE 100 4999 5100 5460 NODE %s", second);
    fixture_run(&fixture, 5 * SIM_SEC);
    CU_ASSERT_EQUAL(watch_primary_of(&fixture, 0), 1);
    CU_ASSERT_EQUAL(watch_primary_of(&fixture, 3), 1);
    CU_ASSERT_TRUE(sim_converged(fixture.sim, NULL));
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "CLUSTER GETSLOTMIGRATIONS"), "*0");
    fixture_close(&fixture);
}

/* A slot that the source has given up in the middle goes all the same, but the source calls that a failure (Valkey
 * 9.0.3). */
static void a_slot_without_owner_goes(void)
{
    Fixture fixture = open_cluster(3);
    make_keys(&fixture, 1000);
    fixture_call(&fixture, 0, "DEBUG SLOTMIGRATION PREVENT-PAUSE 1");
    begin_move(&fixture);
    fixture_run(&fixture, SIM_SEC);
    fixture_call(&fixture, 0, "CLUSTER DELSLOTS 5000");
    fixture_run(&fixture, 200 * SIM_MS);
    fixture_call(&fixture, 0, "DEBUG SLOTMIGRATION PREVENT-PAUSE 0");
    fixture_run(&fixture, SIM_SEC);
    const char *list = fixture_call(&fixture, 0, "CLUSTER GETSLOTMIGRATIONS");
    CU_ASSERT_PTR_NOT_NULL(strstr(list, "$Slots are no longer owned by myself"));
    list = fixture_call(&fixture, 1, "CLUSTER GETSLOTMIGRATIONS");
    CU_ASSERT_PTR_NOT_NULL(strstr(list, "$success"));
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 1, "CLUSTER COUNTKEYSINSLOT 5061"), ":1000");
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "CLUSTER COUNTKEYSINSLOT 5061"), ":0");
    fixture_close(&fixture);
}

/* The source logs in as a replica of the target would. */
static void a_source_gives_the_password(void)
{
    Fixture fixture = open_cluster(3);
    make_keys(&fixture, 1000);
    fixture_call(&fixture, 1, "CONFIG SET requirepass secret");
    begin_move(&fixture);
    fixture_run(&fixture, SIM_SEC);
    const char *list = fixture_call(&fixture, 0, "CLUSTER GETSLOTMIGRATIONS");
    CU_ASSERT_PTR_NOT_NULL(strstr(list, "-NOAUTH Authentication required."));
    fixture_call(&fixture, 0, "CONFIG SET masterauth secret");
    begin_move(&fixture);
    fixture_run(&fixture, SIM_SEC);
    list = fixture_call(&fixture, 0, "CLUSTER GETSLOTMIGRATIONS");
    CU_ASSERT_PTR_NOT_NULL(strstr(list, "$success"));
    fixture_close(&fixture);
}

/* --- the network --- */

/* 50,000 keys, 9 MB, with 50 ms there and back. */
static void a_far_target_gets_as_much_at_once_as_tcp_allows(void)
{
    Fixture fixture = open_cluster(6);
    make_keys(&fixture, 50000);
    fixture_fault(&fixture, 1, 2, (NetRule){.latency = 25 * SIM_MS});
    uint64_t mark = watch_mark(&fixture);
    begin_move(&fixture);
    fixture_run(&fixture, 3 * SIM_SEC);
    SimTime snapshot = watch_migration(&fixture, mark, 0, "snapshotting"),
            paused = watch_migration(&fixture, mark, 0, "failover-paused");
    CU_ASSERT_TRUE_FATAL(snapshot > 0 && paused > 0);
    CU_ASSERT(paused - snapshot > 200 * SIM_MS && paused - snapshot < SIM_SEC);
    fixture_close(&fixture);
}

/* A client writes more than the network takes to the target, which needs a second for the snapshot alone. Returns its
 * number. */
static uint32_t flood(Fixture *fixture)
{
    WorkloadConfig work = workload_config_default();
    work.sets = 1;
    work.gets = 0;
    work.rate = 400;
    work.value_least = work.value_most = 50000;
    make_keys(fixture, 50000);
    fixture_fault(fixture, 1, 2, (NetRule){.bytes_per_s = 10000000});
    return fixture_workload(fixture, fixture_client(fixture, "c1"), "{bar}{1..90}", work);
}

static bool is_in_state(Fixture *fixture, const char *state)
{
    const char *list = fixture_call(fixture, 0, "CLUSTER GETSLOTMIGRATIONS");
    const char *at = strstr(list, "$state");
    return at && strncmp(strchr(at + 1, '$') + 1, state, strlen(state)) == 0;
}

/* The source does not pause while changes wait to be sent: its clients would have to wait for them. */
static void a_source_sends_what_waits_before_it_pauses(void)
{
    Fixture fixture = open_cluster(7);
    uint32_t client = flood(&fixture);
    fixture_run(&fixture, SIM_SEC);
    begin_move(&fixture);
    fixture_run(&fixture, 4 * SIM_SEC);
    CU_ASSERT_TRUE(is_in_state(&fixture, "waiting-to-pause"));
    fixture_stop(&fixture, client);
    fixture_run(&fixture, 8 * SIM_SEC);
    CU_ASSERT_TRUE(is_in_state(&fixture, "success"));
    Ledger *ledger = fixture_ledger(&fixture);
    CU_ASSERT_EQUAL(ledger_lost_count(ledger), 0);
    ledger_destroy(ledger);
    fixture_close(&fixture);
}

static void too_much_that_waits_ends_a_move(void)
{
    Fixture fixture = open_cluster(7);
    fixture_call(&fixture, 0, "CONFIG SET client-output-buffer-limit \"replica 8000000 0 0\"");
    flood(&fixture);
    fixture_run(&fixture, SIM_SEC);
    begin_move(&fixture);
    fixture_run(&fixture, 6 * SIM_SEC);
    CU_ASSERT_TRUE(is_in_state(&fixture, "failed"));
    fixture_close(&fixture);
}

/* --- processes --- */

/* A target that is killed in the middle reads its append-only file, and deletes what was only on its way. */
static void a_restart_ends_an_import(void)
{
    Error err;
    FixtureConfig config = fixture_config(4, 3, 0, 2000);
    CU_ASSERT_TRUE_FATAL(rules_set(&config.sim.rules, "atomic-slot-migration", true, &err));
    config.node.appendonly = true;
    config.node.appendfsync = FSYNC_ALWAYS;
    Fixture fixture = fixture_open(&config);
    CU_ASSERT_TRUE_FATAL(fixture_create(&fixture, 60 * SIM_SEC));
    make_keys(&fixture, 1000);
    fixture_call(&fixture, 0, "DEBUG SLOTMIGRATION PREVENT-PAUSE 1");
    begin_move(&fixture);
    fixture_run(&fixture, SIM_SEC);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 1, "CLUSTER COUNTKEYSINSLOT 5061"), ":1000");
    fixture_kill(&fixture, 1, false);
    fixture_command(&fixture, CMD_START, 1);
    fixture_run(&fixture, 3 * SIM_SEC);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 1, "CLUSTER COUNTKEYSINSLOT 5061"), ":0");
    const char *list = fixture_call(&fixture, 1, "CLUSTER GETSLOTMIGRATIONS");
    CU_ASSERT_PTR_NOT_NULL(strstr(list, "$failed"));
    CU_ASSERT_PTR_NOT_NULL(strstr(list, "$Process restarted"));
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "CLUSTER COUNTKEYSINSLOT 5061"), ":1000");
    fixture_close(&fixture);
}

static void go_on(Fixture *fixture)
{
    Parts took = {.runs = 0};
    move(fixture, &took);
}

/* A copy of a run in the middle of everything goes the same way. */
static void a_move_repeats(void)
{
    Fixture fixture = open_cluster(9);
    make_keys(&fixture, 1000);
    work(&fixture);
    CU_ASSERT_TRUE(fixture_repeats(&fixture, go_on));
    fixture_close(&fixture);
}

void test_slotmove_suite(void)
{
    CU_pSuite suite = CU_add_suite("atomic slot migration", NULL, NULL);
    CU_add_test(suite, "a_move_takes_as_long_as_measured", a_move_takes_as_long_as_measured);
    CU_add_test(suite, "every_write_arrives", every_write_arrives);
    CU_add_test(suite, "moves_follow_each_other", moves_follow_each_other);
    CU_add_test(suite, "a_slot_without_owner_goes", a_slot_without_owner_goes);
    CU_add_test(suite, "a_source_gives_the_password", a_source_gives_the_password);
    CU_add_test(suite, "a_far_target_gets_as_much_at_once_as_tcp_allows",
                a_far_target_gets_as_much_at_once_as_tcp_allows);
    CU_add_test(suite, "a_source_sends_what_waits_before_it_pauses",
                a_source_sends_what_waits_before_it_pauses);
    CU_add_test(suite, "too_much_that_waits_ends_a_move", too_much_that_waits_ends_a_move);
    CU_add_test(suite, "a_restart_ends_an_import", a_restart_ends_an_import);
    CU_add_test(suite, "a_move_repeats", a_move_repeats);
}
