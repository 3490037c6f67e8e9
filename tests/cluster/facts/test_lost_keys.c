/* test_lost_keys.c -- compares the recorded numbers of lost keys and keys at risk with a census of all memories and
 * disks, in the random runs of random_losses.lua and in fixed cases. KEYS_RUNS and KEYS_FIRST select the runs. */
#include <CUnit/CUnit.h>
#include <inttypes.h>
#include <stdio.h>

#include "lua/eval/redis_script.h"
#include "sim/analysis/metrics/impact.h"
#include "sim/server/server_internal.h"
#include "sim/world/query/service.h"
#include "sim/world/world.h"
#include "tests/support/depth.h"
#include "tests/support/real_client.h"
#include "tests/support/script_run.h"

void test_lost_keys_suite(void);

#define ROUNDS     4u /* these three are as in random_losses.lua */
#define ROUND_TIME (8 * SIM_SEC)
#define CALM_TIME  SIM_SEC

typedef struct Totals {
    uint32_t censuses, exact, with_risk, wrong;
    uint64_t by_reason[REASON_COUNT];
} Totals;

/* --- the census --- */

static void add_name(Keyspace *names, Slice name)
{
    if (!keyspace_find(names, name)) keyspace_add(names, name);
}

/* Adds the keys of all memories or, given a `service`, those that clients find. */
static void add_memories(Keyspace *names, const Sim *sim, const Service *service)
{
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Keyspace *keys = sim->hosts.items[i].keys;
        for (const Key *key = keys ? keyspace_next(keys, NULL) : NULL; key;
             key = keyspace_next(keys, key))
            if (!service || service->owner[key->slot] == i || service->target[key->slot] == i)
                add_name(names, (Slice){key->name, key->size});
    }
}

/* On a branch, restarts every node without its nodes.conf, so that it is alone and keeps all that it loads. A node
 * that is down may also be restarted with appendonly. */
typedef enum Restart { AFTER_KILL, AFTER_POWER_LOSS, AFTER_WRITE_BACK, FROM_AOF } Restart;
static void add_disks(Keyspace *names, Sim *sim, Restart restart)
{
    SimImage *image = sim_save(sim);
    sim_mark_branch(sim);
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        Host *host = &sim->hosts.items[i];
        host->config.appendonly |= restart == FROM_AOF && !host->node;
        if (restart == AFTER_WRITE_BACK && host->server &&
            host->server->persist.write_back_size > host->data->aof.safe)
            host->data->aof.safe = host->server->persist.write_back_size;
        if (!host->is_client)
            process_kill(sim, (HostId)i,
                         restart == AFTER_POWER_LOSS || restart == AFTER_WRITE_BACK);
    }
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        Host *host = &sim->hosts.items[i];
        if (host->is_client) continue;
        node_disk_deinit(&host->disk, sim->mem);
        host->disk.self = NODE_NONE;
        CU_ASSERT_TRUE(
            sim_submit(sim, &(Command){.kind = CMD_START, .host = (HostId)i}, NULL, NULL));
    }
    sim_run_until(sim, sim_now(sim) + 100 * SIM_MS);
    add_memories(names, sim, NULL);
    sim_load(sim, image);
    sim_image_destroy(image);
}

static void add_acknowledged(Keyspace *names, const Trace *trace, uint64_t *next, Totals *totals)
{
    for (TraceRecord record; *next <= trace_count(trace); ++*next) {
        trace_get(trace, *next, &record);
        const TraceWRITE_ENDED *write = &record.u.WRITE_ENDED;
        if (record.type == TRACE_WRITE_ENDED && write->end == WRITE_ACKED)
            add_name(names, (Slice){write->key.chars, write->key.size});
        if (record.type == TRACE_KEYS_LOST)
            totals->by_reason[record.u.KEYS_LOST.reason_id] += record.u.KEYS_LOST.count;
    }
}

static uint64_t count_missing(const Keyspace *expected, const Keyspace *found)
{
    uint64_t count = 0;
    for (const Key *key = keyspace_next(expected, NULL); key; key = keyspace_next(expected, key))
        count += !keyspace_find(found, (Slice){key->name, key->size});
    return count;
}

static bool has_epoch_collision(const Sim *sim, const Node *node)
{
    const Peer *own = &node->peers[node->self];
    for (uint32_t i = 0; own->slots != SLOTS_EMPTY && i < sim->hosts.count; i++) {
        const Node *other = sim->hosts.items[i].node;
        if (other && other != node && other->peers[other->self].slots != SLOTS_EMPTY &&
            other->peers[other->self].epoch == own->epoch)
            return true;
    }
    return false;
}

static bool has_message_in_flight(const Sim *sim)
{
    NetHappening arrival;
    for (uint32_t cursor = 0; net_next_in_flight(sim->net, &cursor, &arrival);)
        if (sim->link_use.items[arrival.link >> 1] != LINK_BUS) return true;
    return false;
}

/* The census does not see the keys in transit, which a cut or a frozen process can hold for long; they are at risk. It
 * knows which keys clients see only if all nodes run and each slot has one owner. While a node is frozen, it
 * even takes the node that this one has replaced for the owner. */
static void check_census(Sim *sim, const Keyspace *expected, Totals *totals)
{
    ClientImpact impact = impact_of_trace(sim_trace(sim), SIM_TIME_NEVER);
    Keyspace *seen = keyspace_create(NULL), *stored = keyspace_create(NULL);
    Service *service = mem_alloc(NULL, sizeof(*service));
    bool has_frozen = false, knows_seen = true;
    sim_service(sim, NULL, service);
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *host = &sim->hosts.items[i];
        has_frozen |= host->status == PROCESS_IS_FROZEN;
        knows_seen &= host->is_client ||
                      (host->status == PROCESS_RUNNING && !has_epoch_collision(sim, host->node));
    }
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
        knows_seen &= service->owner[slot] != HOST_NONE;
    add_memories(seen, sim, service);
    add_memories(stored, sim, NULL);
    for (Restart restart = AFTER_KILL; restart <= FROM_AOF; restart++)
        add_disks(stored, sim, restart);

    uint64_t lost = count_missing(expected, stored), unseen = count_missing(expected, seen);
    bool has_transit = has_frozen || has_message_in_flight(sim);
    uint64_t counted = impact.lost_keys + impact.keys_at_risk;
    bool is_right =
        has_transit ? impact.lost_keys <= lost && lost <= counted : impact.lost_keys == lost;
    is_right &= knows_seen ? counted == unseen : has_frozen || counted <= unseen;
    if (!is_right)
        printf("run %" PRIu64 " at %.1f s: %" PRIu64 " keys have no copy, and %" PRIu64
               " are not seen; the trace has %" PRIu64 " lost and %" PRIu64 " at risk\n",
               trace_header(sim_trace(sim))->seed, (double)sim_now(sim) / 1e9, lost, unseen,
               impact.lost_keys, impact.keys_at_risk);
    totals->censuses++;
    totals->exact += !has_transit;
    totals->with_risk += knows_seen && unseen > lost;
    totals->wrong += !is_right;
    mem_free(NULL, service, sizeof(*service));
    keyspace_destroy(seen);
    keyspace_destroy(stored);
}

/* The census is taken in a replay, which has no script that a branch would disturb. */
static void check_run(uint32_t number, Totals *totals)
{
    ScriptSetting version = {"version",
                             profile_name(profile_of_family((Family)(number % FAMILY_COUNT)))};
    ScriptRun run = script_run_file("tests/cluster/facts/random_losses.lua", number, &version, 1);
    if (run.status != SCRIPT_FINISHED) printf("run %u: %s\n", number, run.err.text);
    CU_ASSERT_TRUE_FATAL(run.status == SCRIPT_FINISHED);
    const Trace *recorded = sim_trace(script_sim(run.script));
    SimConfig config = sim_config_of(recorded);
    config.scripts = redis_script_engine();
    Sim *sim = sim_create(&config, NULL);
    Keyspace *expected = keyspace_create(NULL);
    uint64_t next_record = 1;
    for (uint32_t round = 0, next = 0; round <= ROUNDS; round++) {
        SimTime time = CALM_TIME + round * ROUND_TIME;
        CU_ASSERT_TRUE_FATAL(sim_replay_commands(sim, recorded, &next, time, NULL));
        sim_run_until(sim, time);
        if (round == 0) {
            for (uint32_t i = 0; i < sim->hosts.count; i++) {
                const Keyspace *keys = sim->hosts.items[i].keys;
                for (const Key *key = keys ? keyspace_next(keys, NULL) : NULL; key;
                     key = keyspace_next(keys, key))
                    if (key->expire_ms == 0) add_name(expected, (Slice){key->name, key->size});
            }
            next_record = trace_count(sim_trace(sim)) + 1;
            continue;
        }
        add_acknowledged(expected, sim_trace(sim), &next_record, totals);
        check_census(sim, expected, totals);
    }
    keyspace_destroy(expected);
    sim_destroy(sim);
    script_run_close(&run);
}

static uint32_t number_in(const char *variable, uint32_t usual)
{
    const char *text = getenv(variable);
    return text ? (uint32_t)strtoul(text, NULL, 10) : usual;
}

static void the_counts_are_those_of_a_census(void)
{
    Totals totals = {0};
    uint32_t first = number_in("KEYS_FIRST", 1), runs = number_in("KEYS_RUNS", test_depth(15, 120));
    for (uint32_t number = first; number < first + runs; number++) check_run(number, &totals);

    printf("%u censuses, %u without data in transit, %u with keys at risk: %u wrong\n",
           totals.censuses, totals.exact, totals.with_risk, totals.wrong);
    CU_ASSERT_EQUAL(totals.wrong, 0);
    CU_ASSERT_TRUE(totals.with_risk > 0);
    for (ReasonId reason = REASON_FULL_SYNC; reason <= REASON_KEYS_DROPPED; reason++) {
        printf("  %" PRIu64 " keys: %s\n", totals.by_reason[reason], reason_word(reason));
        CU_ASSERT_TRUE(totals.by_reason[reason] > 0);
    }
}

/* --- fixed cases --- */

/* Appends each loss as "count host reason peer", and each host's final keys at risk as "count at host". A loss that is
 * not recorded in the instant of its event gets the word "late". */
static void describe_losses(const Sim *sim, Text *out)
{
    const Trace *trace = sim_trace(sim);
    SimTime events[REASON_COUNT] = {0};
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type == TRACE_REPL_SYNCED) events[REASON_FULL_SYNC] = record.time;
        if (record.type == TRACE_PROCESS_EXITED) events[REASON_PROCESS_EXIT] = record.time;
        if (record.type == TRACE_DATA_DROPPED) events[REASON_KEYS_DROPPED] = record.time;
        if (record.type == TRACE_SERVER_CONDITION) events[REASON_FILE_LOST] = record.time;
        if (record.type != TRACE_KEYS_LOST) continue;
        const TraceKEYS_LOST *lost = &record.u.KEYS_LOST;
        text_append(out, "%" PRIu64 " %s %s", lost->count, sim_host_name(sim, record.host),
                    reason_word(lost->reason_id));
        if (lost->peer != HOST_NONE) text_append(out, " %s", sim_host_name(sim, lost->peer));
        text_append(out, events[lost->reason_id] == record.time ? "; " : " late; ");
    }
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Observed *observed = &sim->hosts.items[i].observed;
        if (observed->keys_at_risk > 0)
            text_append(out, "%" PRIu64 " %s %s; ", observed->keys_at_risk,
                        observed->stranded_keys > 0 ? "stranded on" : "at",
                        sim_host_name(sim, (HostId)i));
    }
}

#define CLUSTER(options)                                                                           \
    "local c = cluster { primaries = 3, formed = true, node_timeout = '2s', " options              \
    " } local n1, n2 = c.n1, c.n2 "
#define REPLICA  "local r = c:replicas_of(n1)[1] wait '1s' "
#define TEN_KEYS "for i = 1, 10 do assert(c:call('SET', '{b}' .. i, i)) end " /* on n1 */

static void each_loss_has_its_count_host_reason_and_instant(void)
{
    /* clang-format off */
    static const struct {
        const char *script, *want;
    } cases[] = {
        {CLUSTER("replicas = 1, keys = 30000") "wait '2s' n1:restart { wipe = true } wait '20s'",
         "9999 n5 full-sync n1; "},
        {CLUSTER("replicas = 2, keys = 3000") "cut(n2, c:replicas_of(n2)[2]) wait '1s' "
         "n2:restart { delete_data = true } wait '15s'", "1001 at n8; "},
        /* A replica stands in for its crashed primary, and a file for its stopped server. */
        {CLUSTER("replicas = 1, keys = 300") "wait '1s' n1:kill() wait '500ms'", ""},
        {CLUSTER("keys = 300, appendonly = true") TEN_KEYS "wait '2s' n1:power_off() wait '5s'", ""},
        {CLUSTER("") TEN_KEYS "n1:kill()", "10 n1 process-exit; "},
        {CLUSTER("appendonly = true") TEN_KEYS "n1:kill() wait '1s' n1:delete_data()", "10 n1 file-lost; "},
        {CLUSTER("") "n1:call 'CONFIG SET appendonly yes' wait '1s' " TEN_KEYS "n1:restart() wait '1s'",
         "10 n1 file-lost; "},
        /* The old AOF of a replica has the keys until its rewrite ends. */
        {CLUSTER("replicas = 1, appendonly = true") TEN_KEYS "wait '1s' n1:restart { delete_data = true } wait '9s'",
         "10 n5 full-sync n1 late; "},
        {CLUSTER("") TEN_KEYS "n2:call('CLUSTER SETSLOT 3300 NODE ' .. n2:id()) n2:call 'CLUSTER BUMPEPOCH' wait '3s'",
         "10 n1 keys-dropped; "},
        /* A loss of power removes the deletions from the AOF. */
        {"profile 'redis-8.6' " CLUSTER("conf = 'appendonly yes\\nappendfsync no'") TEN_KEYS
         "wait '65s' n2:call('CLUSTER SETSLOT 3300 NODE ' .. n2:id()) "
         "n2:call 'CLUSTER BUMPEPOCH' wait '3s' assert(n1:call 'DBSIZE' == 0) n1:power_off() wait '1s'", "10 at n1; "},
        /* A key that is created again is a new key. */
        {CLUSTER("") TEN_KEYS "n1:restart() wait '3s' " TEN_KEYS "n1:kill()",
         "10 n1 process-exit; 10 n1 process-exit; "},
        /* Deleted, expired, flushed and evicted keys are not lost, although a stale copy had them. */
        {CLUSTER("replicas = 1") TEN_KEYS REPLICA "cut(n1, r) c:call 'DEL {b}1' c:call 'PEXPIRE {b}2 10' wait '20ms' "
         "n1:power_off() r:power_off()", "8 n5 process-exit; "},
        {CLUSTER("replicas = 1, keys = 150000") REPLICA
         "cut(n1, r) n1:call 'FLUSHALL' n1:kill() r:restart { wipe = true }", ""},
        {CLUSTER("replicas = 1, keys = 300") REPLICA
         "cut(n1, r) n1:call 'CONFIG SET maxmemory-policy allkeys-lru maxmemory 1' "
         "n1:call 'PING' wait '1s' n1:kill() r:restart { wipe = true }", ""},
        /* In a split brain, the key that the old primary created is lost, but not one that the new one deleted. */
        {CLUSTER("replicas = 1") TEN_KEYS REPLICA
         "local k = c:client { rate = 0 } local conn = k:connect(n1) isolate { n1, k } "
         "conn:call 'SET {b}1 x' conn:call 'SET {b}new x' wait '8s' r:call 'DEL {b}1 {b}2' n1:power_off()",
         "1 n1 process-exit; "},
        /* The client never gets the reply. */
        {CLUSTER("") "local k = c:client { rate = 0 } local conn = k:connect(n1) conn:call 'PING' one_way(n1, k) "
         "spawn(function() conn:call 'SET {b}1 x' end) wait '10ms' assert(n1:call 'DBSIZE' == 1) "
         "n1:power_off() wait '1s'", ""},
        /* The kernel of a killed primary delivers its stream, and the socket of a frozen target holds a RESTORE. */
        {CLUSTER("replicas = 1") REPLICA "local f = cut(n1, r) " TEN_KEYS "n1:kill() wait '200ms'", "10 at n1; "},
        {CLUSTER("replicas = 1") REPLICA "r:freeze() " TEN_KEYS "n1:kill() wait '200ms' r:thaw() wait '8s'", ""},
        {CLUSTER("") TEN_KEYS "n2:call('CLUSTER SETSLOT 3300 IMPORTING ' .. n1:id()) "
         "n1:call('CLUSTER SETSLOT 3300 MIGRATING ' .. n2:id()) n1:call 'MIGRATE 10.0.0.2 6379 {b}1 0 50' n2:freeze() "
         "n1:call 'MIGRATE 10.0.0.2 6379 {b}2 0 50' n1:kill() n2:thaw() wait '1s' n1:restart() wait '1s'",
         "8 n1 process-exit; "},
        /* The primary still has the keys of a replica that all nodes have forgotten. */
        {CLUSTER("replicas = 1, keys = 300") REPLICA
         "for _, n in ipairs(c) do if n ~= r then n:call('CLUSTER FORGET ' .. r:id()) end end "
         "wait '1s' r:restart { wipe = true } wait '1s'", ""},
        /* The keys of another cluster or a standalone server are no copies. */
        {CLUSTER("keys = 3000") "cluster { primaries = 3, keys = 3000 } wait '1s' n2:kill() wait '1s'",
         "1001 n2 process-exit; "},
    };
    /* clang-format on */
    for (size_t i = 0; i < ARRAY_LENGTH(cases); i++) {
        Text got = {0};
        ScriptRun run = script_run_whole(cases[i].script, 1);
        describe_losses(script_sim(run.script), &got);
        bool is_right = strcmp(text_chars(&got), cases[i].want) == 0;
        if (!is_right) printf("%s\n  gives \"%s\"\n", cases[i].script, text_chars(&got));
        CU_ASSERT_TRUE(is_right);
        text_deinit(&got);
        script_run_close(&run);
    }
}

static void the_keys_of_real_clients_count(void)
{
    FixtureConfig config = real_config(1, 0);
    Fixture fixture = real_open(&config);
    real_talk(&fixture, 0, "SET {b}1 x\nLPUSH {b}2 x\nLPOP {b}2\nHSET {b}3 f x\nRENAME {b}3 {b}4\n",
              NULL);
    fixture_command(&fixture, CMD_KILL, 0);
    CU_ASSERT_EQUAL(impact_of_trace(sim_trace(fixture.sim), SIM_TIME_NEVER).lost_keys, 2);
    fixture_close(&fixture);
}

static void check_impact(const Trace *trace, SimTime until, const char *want)
{
    Text got = {0};
    ClientImpact impact = impact_of_trace(trace, until);
    if (impact_exists(&impact)) impact_append(&impact, &got);
    if (strcmp(text_chars(&got), want) != 0) printf("the impact is \"%s\"\n", text_chars(&got));
    CU_ASSERT_STRING_EQUAL(text_chars(&got), want);
    text_deinit(&got);
}

/* A restarted primary refuses requests for two seconds (protocol.md §5.7). */
static void the_impact_of_a_run_without_clients_has_keys_and_unserved_time(void)
{
    ScriptRun run =
        script_run_whole(CLUSTER("replicas = 2, keys = 3000") "cut(n2, c.n8) wait '1s' "
                                                              "n2:restart { delete_data = true } "
                                                              "wait '9s' heal() wait '20s'",
                         1);
    const Trace *trace = sim_trace(script_sim(run.script));
    check_impact(trace, SIM_SEC / 2, "");
    check_impact(trace, 2 * SIM_SEC,
                 "slots unserved for 1.0 s; 0 writes discarded; 1001 keys at risk");
    check_impact(trace, SIM_TIME_NEVER, "slots unserved for 2.0 s; 1001 keys lost");
    script_run_close(&run);
}

void test_lost_keys_suite(void)
{
    CU_pSuite suite = CU_add_suite("lost keys", NULL, NULL);
    CU_ADD_TEST(suite, each_loss_has_its_count_host_reason_and_instant);
    CU_ADD_TEST(suite, the_keys_of_real_clients_count);
    CU_ADD_TEST(suite, the_impact_of_a_run_without_clients_has_keys_and_unserved_time);
    CU_ADD_TEST(suite, the_counts_are_those_of_a_census);
}
