/* test_key_slices.c -- a slice saves, loads or frees only a few keys (sim/world/key_slices.h), and the run is the same
 * as without slices. */
#include "lua/host/script_slice.h"
#include "sim/world/branch.h"
#include "sim/world/slices.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <inttypes.h>
#include <stdio.h>

#define SHARD_KEYS 30000U
/* A key is visited up to four times when it is loaded, and a slice can end one load or save and begin the next. */
#define VISITS_MAX ((uint64_t)8 * SLICE_KEYS)

static_assert(VISITS_MAX < SHARD_KEYS, "one pass over a keyspace must exceed the bound");

void test_key_slices_suite(void);

typedef struct Case {
    const char *name, *options, *actions;
} Case;

/* The first shard has nearly all keys. The reports put the replica's data into the trace. */
static void write_script(const Case *row, Text *out)
{
    text_append(
        out,
        "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s',\n"
        "                    keys = { n1 = %u, n2 = 10, n3 = 10 }, %s }\n"
        "local primary = c.n1 local replica = c:replicas_of(primary)[1]\n"
        "primary:call('HSET', '{b}hash', 'f', 'v') primary:call('RPUSH', '{b}list', 1, 2)\n"
        "c:client { rate = 200 } wait '50ms'\n"
        "%s\n"
        "wait '1s' replica:wait_ready() primary:wait_ready()\n"
        "report('keys', replica:call('DBSIZE')) expect(replica:call('DBSIZE') > %u, 'keys')\n"
        "report('info', replica:call('INFO', "
        "'memory'))\n"
        "replica:kill()\n",
        SHARD_KEYS, row->options, row->actions, SHARD_KEYS);
}

static void compare_keys_at_exit(const Sim *sliced, const Sim *whole)
{
    for (uint32_t host = 0; host < sim_host_count(whole); host++) {
        KeyMarks got = {0}, want = {0};
        sim_mark_keys(sliced, (HostId)host, NULL, &got);
        sim_mark_keys(whole, (HostId)host, NULL, &want);
        uint32_t equal = 0;
        for (uint32_t i = 0; i < got.count && i < want.count; i++)
            equal += got.items[i].hash == want.items[i].hash;
        CU_ASSERT(equal == got.count && equal == want.count);
        array_deinit(NULL, &got);
        array_deinit(NULL, &want);
    }
}

/* Every `interval`-th slice is followed by a call without a limit, if the interval is not 0. Returns the most visits of
 * keys in one slice. */
static uint64_t compare_sliced(const Text *text, const ScriptRun *whole, uint32_t interval)
{
    ScriptRun run = {.status = SCRIPT_RUNNING};
    run.script = script_create("test.lua", text_chars(text), text->size,
                               &(ScriptOptions){.seed = 1}, &run.err);
    CU_ASSERT_PTR_NOT_NULL_FATAL(run.script);
    const Sim *sim = script_sim(run.script);
    uint64_t most = 0;
    for (uint32_t count = 1; run.status == SCRIPT_RUNNING; count++) {
        uint64_t before = sim_key_visits(sim);
        run.status = script_run_slice(run.script, SIM_TIME_MAX, &run.err);
        if (sim_key_visits(sim) - before > most) most = sim_key_visits(sim) - before;
        if (interval > 0 && count % interval == 0 && run.status == SCRIPT_RUNNING)
            run.status = script_run(run.script, sim_now(sim), &run.err);
    }
    CU_ASSERT_EQUAL(script_hash(&run), script_hash(whole));
    CU_ASSERT_EQUAL(sim_memory(sim), sim_memory(script_sim(whole->script)));
    compare_keys_at_exit(sim, script_sim(whole->script));
    script_run_close(&run);
    return most;
}

#define FULL_SYNC                                                                                  \
    "replica:kill() primary:call('DEBUG', 'CHANGE-REPL-ID') replica:restart() wait '8s'\n"         \
    "expect(primary:call('INFO', 'stats'):find('sync_full:1'), 'a full synchronization')"
#define IN_PORTIONS "loading_process_events_interval_bytes = 65536"

static void slices_handle_few_keys_and_change_nothing(void)
{
    static const Case rows[] = {
        {"partial sync", "", "replica:kill() replica:restart()"},
        {"full sync", "", FULL_SYNC},
        {"load in portions", IN_PORTIONS, FULL_SYNC},
        {"diskless load", "repl_diskless_load = 'swapdb'", FULL_SYNC},
        {"Redis 8.6", "profile = 'redis-8.6'", FULL_SYNC},
        {"Valkey 9.1", "profile = 'valkey-9.1', " IN_PORTIONS, FULL_SYNC},
        {"full sync at once", "repl_diskless_sync_delay = 0", FULL_SYNC},
        {"full sync from disk", "repl_diskless_sync = false", FULL_SYNC},
        {"append-only file", "appendonly = true", FULL_SYNC},
        {"failover", "", "primary:kill() wait '4s' primary:restart() wait '8s'"},
        {"save point", "save = '1 1'", "wait '3s'"},
        {"commands", "", "primary:call('SAVE') replica:call('BGSAVE')"},
        {"SIGTERM", "", "replica:terminate() wait '1s' replica:restart()"},
        {"weighted client", "", "c:client { rate = 20000, weight = 100 } " FULL_SYNC},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text text = {0};
        write_script(&rows[i], &text);
        ScriptRun whole = script_run_whole(text_chars(&text), 1);
        CU_ASSERT_TRUE(script_is_well(&whole));

        uint64_t most = compare_sliced(&text, &whole, 0);
        compare_sliced(&text, &whole, 5);

        if (most > VISITS_MAX)
            printf("\n    %s: %" PRIu64 " visits in a slice", rows[i].name, most);
        CU_ASSERT(most >= SLICE_KEYS && most <= VISITS_MAX);
        script_run_close(&whole);
        text_deinit(&text);
    }
}

void test_key_slices_suite(void)
{
    CU_pSuite suite = CU_add_suite("key slices: saving, loading and freeing in parts", NULL, NULL);
    CU_add_test(suite, "slices handle few keys and change nothing",
                slices_handle_few_keys_and_change_nothing);
}
