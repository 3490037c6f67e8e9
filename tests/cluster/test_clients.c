/* test_clients.c -- what the trace tells of clients that follow the cluster: where they are sent on,
 * and where they believe the slots to be (protocol.md §12.1). */
#include "sim/trace/record.h"
#include "sim/trace/state/state.h"
#include "tests/support/fixture.h"
#include "tests/support/lone_node.h"

#include <CUnit/CUnit.h>

#include <stdio.h>

void test_clients_suite(void);

#define SLOT_OF_BAR 5061 /* n1's */

/* Three primaries, and a client that writes {bar}1 ten times a second. */
static Fixture with_client(bool refresh, HostId *client, uint32_t *workload)
{
    FixtureConfig config = fixture_config(11, 3, 0, 2000);
    config.formed = true;
    Fixture fixture = fixture_open(&config);
    WorkloadConfig work = workload_config_default();
    work.rate = 10;
    work.refresh = refresh;
    *client = fixture_client(&fixture, "shop");
    *workload = fixture_workload(&fixture, *client, "{bar}1", work);
    fixture_run(&fixture, SIM_SEC);
    return fixture;
}

static void set_slot(Fixture *fixture, HostId host, const char *state, HostId other)
{
    const char *id = sim_node_id(fixture->sim, sim_host_node(fixture->sim, other));
    const char *reply =
        fixture_call(fixture, host, "CLUSTER SETSLOT %d %s %s", SLOT_OF_BAR, state, id);
    EXPECT_TEXT_IN(state, reply, "+OK");
}

/* How many records of the type say so; `whole` counts for CLIENT_MAP, `ask` for REDIRECTED. */
static uint32_t count(const Fixture *fixture, TraceType type, bool flag)
{
    const Trace *trace = sim_trace(fixture->sim);
    uint32_t found = 0;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type != type) continue;
        if (type == TRACE_REDIRECTED) {
            found += record.u.REDIRECTED.ask == flag;
            CU_ASSERT_EQUAL(record.u.REDIRECTED.slot, SLOT_OF_BAR);
            CU_ASSERT_EQUAL(record.u.REDIRECTED.by, 0);
            CU_ASSERT_EQUAL(record.u.REDIRECTED.to, 1);
        } else {
            found += record.u.CLIENT_MAP.whole == flag;
        }
    }
    return found;
}

/* Where the client looks for a slot, by the fold of the trace. */
static HostId looks_at(const Fixture *fixture, HostId client, uint16_t slot)
{
    TraceState state;
    const Trace *trace = sim_trace(fixture->sim);
    state_init(&state, NULL);
    trace_state_at(trace, trace_count(trace), &state);
    HostId host = clientmap_host(&state.hosts.items[client].client_map, slot);
    state_deinit(&state);
    return host;
}

/* A slot opens, its key goes, it closes: ASK changes no map, MOVED does. */
static void redirections_and_maps_are_in_the_trace(void)
{
    for (int refresh = 0; refresh < 2; refresh++) {
        HostId client;
        uint32_t workload;
        Fixture fixture = with_client(refresh == 1, &client, &workload);
        CU_ASSERT_EQUAL(looks_at(&fixture, client, SLOT_OF_BAR), 0);
        CU_ASSERT_EQUAL(looks_at(&fixture, client, SLOT_COUNT - 1), 2);
        CU_ASSERT_EQUAL(count(&fixture, TRACE_CLIENT_MAP, true), 1);

        set_slot(&fixture, 1, "IMPORTING", 0);
        set_slot(&fixture, 0, "MIGRATING", 1);
        fixture_call(&fixture, 0, "MIGRATE 10.0.0.2 6379 {bar}1 0 1000");
        fixture_run(&fixture, SIM_SEC);
        CU_ASSERT_TRUE(count(&fixture, TRACE_REDIRECTED, true) >= 9);
        CU_ASSERT_EQUAL(count(&fixture, TRACE_REDIRECTED, false), 0);
        CU_ASSERT_EQUAL(looks_at(&fixture, client, SLOT_OF_BAR), 0);

        set_slot(&fixture, 1, "NODE", 1);
        set_slot(&fixture, 0, "NODE", 1);
        fixture_run(&fixture, 2 * SIM_SEC);
        CU_ASSERT_EQUAL(count(&fixture, TRACE_REDIRECTED, false), 1);
        CU_ASSERT_EQUAL(count(&fixture, TRACE_CLIENT_MAP, false), 1);
        CU_ASSERT_EQUAL(count(&fixture, TRACE_CLIENT_MAP, true), 1 + (uint32_t)refresh);
        CU_ASSERT_EQUAL(looks_at(&fixture, client, SLOT_OF_BAR), 1);
        CU_ASSERT_EQUAL(looks_at(&fixture, client, SLOT_OF_BAR + 1), 0);
        fixture_close(&fixture);
    }
}

/* A keyframe is made from the clients themselves; the fold must agree. */
static void keyframes_know_the_maps_of_clients(void)
{
    HostId client;
    uint32_t workload;
    Fixture fixture = with_client(true, &client, &workload);
    TraceState truth, folded;
    Text why = {0};
    state_init(&truth, NULL);
    state_init(&folded, NULL);
    fixture_kill(&fixture, 2, false);
    fixture_run(&fixture, 5 * SIM_SEC);
    sim_truth(fixture.sim, &truth);
    trace_state_at(sim_trace(fixture.sim), truth.seq, &folded);
    CU_ASSERT_EQUAL(truth.hosts.items[client].client_map.count, 3);
    CU_ASSERT_TRUE(state_equal(&truth, &folded, &why));
    EXPECT_TEXT_IN("difference", text_chars(&why), "");
    text_deinit(&why);
    state_deinit(&truth);
    state_deinit(&folded);
    fixture_close(&fixture);
}

/* One machine, one map. */
static void a_client_has_one_workload(void)
{
    HostId client;
    uint32_t workload;
    Error err = {{0}};
    Fixture fixture = with_client(true, &client, &workload);
    Command command = {.kind = CMD_WORKLOAD_ADD, .host = client, .text = slice_of("x")};
    command.u.workload.config = workload_config_default();
    command.u.workload.known[0] = 1;
    CU_ASSERT_FALSE(sim_submit(fixture.sim, &command, NULL, &err));
    EXPECT_TEXT_IN("refusal", err.text,
                   "shop already has a workload; add a client for each workload");
    fixture_close(&fixture);
}

static FixtureConfig crowd_config(void)
{
    FixtureConfig config = fixture_config(13, 3, 1, 1000);
    config.formed = true;
    return config;
}

/* Libraries of all kinds when a primary has died, and a command beside their work. */
static Fixture crowd(const FixtureConfig *config)
{
    Fixture fixture = fixture_open(config);
    uint32_t workload = 0;
    for (int policy = 0; policy < POLICY_COUNT; policy++) {
        WorkloadConfig work = {.rate = 50, .sets = 1, .gets = 1, .refresh = true};
        work.policy = (PolicyId)policy;
        work.reads_replicas = policy % 2 == 1;
        work.mgets = work.msets = work.dels = 1;
        work.several = 3;
        work.pipeline = 1 + (uint32_t)policy;
        HostId client = fixture_client(&fixture, policy_of(work.policy)->name);
        workload = fixture_workload(&fixture, client, "{k:{1..99}}", work);
    }
    fixture_run(&fixture, SIM_SEC);
    fixture_kill(&fixture, 1, false);
    Command call = {.kind = CMD_CLIENT_CALL, .host = HOST_NONE, .text = slice_of("GET foo")};
    call.u.number = workload;
    fixture_submit(&fixture, &call);
    fixture_run(&fixture, SIM_SEC);
    return fixture;
}

typedef struct Told { /* by a trace, of the operations of one client */
    uint64_t operations, failed, reads, keys_written;
} Told;

/* Parts of an MSET or DEL come right behind the record that announces them. */
static Told read_operations(const Trace *trace, HostId client)
{
    Told told = {0};
    uint32_t parts = 0;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (parts > 0) {
            CU_ASSERT_EQUAL(record.type, TRACE_WRITE_ENDED);
            CU_ASSERT_EQUAL(record.host, client);
        }
        if (record.host != client) continue;
        if (record.type == TRACE_READ_ENDED) {
            told.operations++;
            told.reads++;
            told.failed += record.u.READ_ENDED.end >= READ_REFUSED;
            CU_ASSERT_TRUE(record.u.READ_ENDED.value.size <= 12);
        } else if (record.type == TRACE_WRITES_ENDED) {
            WriteEnd end = record.u.WRITES_ENDED.end;
            parts = record.u.WRITES_ENDED.keys;
            told.operations += record.u.WRITES_ENDED.open == 0;
            told.failed +=
                record.u.WRITES_ENDED.open == 0 && (end == WRITE_REFUSED || end == WRITE_UNKNOWN);
        } else if (record.type == TRACE_WRITE_ENDED) {
            WriteEnd end = record.u.WRITE_ENDED.end;
            bool is_bad = end == WRITE_REFUSED || end == WRITE_UNKNOWN;
            told.keys_written++;
            told.operations += parts == 0;
            told.failed += parts == 0 && is_bad;
            parts -= parts > 0;
        }
    }
    return told;
}

/* trace.md §4: each operation of a workload is told once, whatever its library makes of several keys,
 * and also when a primary is dead. */
static void each_operation_is_told_once(void)
{
    FixtureConfig config = crowd_config();
    Fixture fixture = crowd(&config);
    fixture_run(&fixture, 8 * SIM_SEC);
    uint64_t reads = 0, failed = 0;
    for (int policy = 0; policy < POLICY_COUNT; policy++) {
        const char *name = policy_of((PolicyId)policy)->name;
        const WorkloadCounts *counts = sim_workload_counts(fixture.sim, (uint32_t)policy + 1);
        Told told = read_operations(sim_trace(fixture.sim), (HostId)(6 + policy));
        EXPECT_EQ_IN(name, told.operations, counts->well + counts->failed);
        EXPECT_EQ_IN(name, told.failed, counts->failed);
        CU_ASSERT_TRUE(told.keys_written > told.operations - told.reads);
        reads += told.reads;
        failed += told.failed;
    }
    CU_ASSERT_TRUE(reads > 1000);
    CU_ASSERT_TRUE(failed > 0);
    fixture_close(&fixture);
}

/* What a GET brought is told when it is short; nothing there and a value are different things. */
static void a_read_tells_what_it_brought(void)
{
    static const struct {
        const char *set, *want;
        ReadEnd end;
    } rows[] = {{NULL, "", READ_NOTHING},
                {"\"6 apples\"", "6 apples", READ_VALUE},
                {"twelve:bytes", "twelve:bytes", READ_VALUE},
                {"thirteen:byte", "", READ_VALUE},
                {"\"\"", "", READ_VALUE}};
    FixtureConfig config = fixture_config(11, 3, 0, 2000);
    config.formed = true;
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Fixture fixture = fixture_open(&config);
        if (rows[i].set)
            EXPECT_TEXT_IN(rows[i].want, fixture_call(&fixture, 0, "SET {bar}1 %s", rows[i].set),
                           "+OK");
        WorkloadConfig work = workload_config_default();
        work.sets = 0;
        work.gets = 1;
        HostId client = fixture_client(&fixture, "shop");
        fixture_workload(&fixture, client, "{bar}1", work);
        fixture_run(&fixture, SIM_SEC);
        const Trace *trace = sim_trace(fixture.sim);
        uint32_t reads = 0;
        for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
            TraceRecord record;
            trace_get(trace, seq, &record);
            if (record.type != TRACE_READ_ENDED) continue;
            const TraceREAD_ENDED *read = &record.u.READ_ENDED;
            char value[16];
            snprintf(value, sizeof(value), "%.*s", (int)read->value.size, read->value.chars);
            EXPECT_TEXT_IN(rows[i].want, value, rows[i].want);
            EXPECT_EQ_IN(rows[i].want, read->end, rows[i].end);
            EXPECT_EQ_IN(rows[i].want, read->to, 0);
            reads++;
        }
        CU_ASSERT_TRUE(reads > 90);
        fixture_close(&fixture);
    }
}

/* Whatever clients do follows from the seed and the commands. */
static void clients_are_replayed(void)
{
    Error err = {{0}};
    FixtureConfig config = crowd_config();
    Fixture fixture = crowd(&config);
    fixture_run(&fixture, 4 * SIM_SEC);

    Sim *again = sim_replay(&config.sim, sim_trace(fixture.sim), sim_now(fixture.sim), &err);

    CU_ASSERT_PTR_NOT_NULL_FATAL(again);
    CU_ASSERT_EQUAL(trace_hash(sim_trace(again)), trace_hash(sim_trace(fixture.sim)));
    sim_destroy(again);
    fixture_close(&fixture);
}

/* All they have is in the memory of the simulator. */
static void clients_go_on_after_a_snapshot(void)
{
    FixtureConfig config = crowd_config();
    Fixture fixture = crowd(&config);
    SimImage *image = sim_save(fixture.sim);
    uint64_t hashes[2];
    for (int i = 0; i < 2; i++) {
        fixture_run(&fixture, 4 * SIM_SEC);
        hashes[i] = trace_hash(sim_trace(fixture.sim));
        sim_load(fixture.sim, image);
    }
    CU_ASSERT_EQUAL(hashes[0], hashes[1]);
    sim_image_destroy(image);
    fixture_close(&fixture);
}

/* One packet of a client may bring more than the backlog of 1 MB holds: the replica gets all of it. */
static void a_replica_gets_more_than_the_backlog_in_one_turn(void)
{
    WorkloadConfig work = workload_config_default();
    work.gets = 0;
    work.sets = 1;
    work.rate = 400;
    work.pipeline = 60;
    work.value_least = work.value_most = 50000;
    FixtureConfig config = fixture_config(3, 3, 1, 2000);
    Fixture fixture = fixture_open(&config);
    CU_ASSERT_TRUE_FATAL(fixture_create(&fixture, 60 * SIM_SEC));
    fixture_run(&fixture, 3 * SIM_SEC);
    uint32_t client =
        fixture_workload(&fixture, fixture_client(&fixture, "c1"), "{bar}{1..90}", work);
    fixture_run(&fixture, SIM_SEC);
    fixture_stop(&fixture, client);
    fixture_run(&fixture, SIM_SEC);
    char digest[100];
    snprintf(digest, sizeof(digest), "%s", fixture_call(&fixture, 0, "DEBUG DIGEST"));
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 3, "DEBUG DIGEST"), digest);
    fixture_close(&fixture);
}

void test_clients_suite(void)
{
    CU_pSuite suite = CU_add_suite("clients in the trace (protocol.md §12.1)", NULL, NULL);
    CU_add_test(suite, "redirections and maps are in the trace",
                redirections_and_maps_are_in_the_trace);
    CU_add_test(suite, "keyframes know the maps of clients", keyframes_know_the_maps_of_clients);
    CU_add_test(suite, "a client has one workload", a_client_has_one_workload);
    CU_add_test(suite, "each operation is told once", each_operation_is_told_once);
    CU_add_test(suite, "a read tells what it brought", a_read_tells_what_it_brought);
    CU_add_test(suite, "a replica gets more than the backlog in one turn",
                a_replica_gets_more_than_the_backlog_in_one_turn);
    CU_add_test(suite, "clients are replayed", clients_are_replayed);
    CU_add_test(suite, "clients go on after a snapshot", clients_go_on_after_a_snapshot);
}
