/* test_long_way.c -- short cuts change nothing: whole runs with and without them give the same
 * trace. What the long way leaves out, NodeEnv.long_way and Sim.long_way say. */
#include "sim/cluster/fast/large.h"
#include "sim/store/types/dict.h"
#include "sim/world/observe/copies.h"
#include "sim/world/world.h"
#include "tests/support/depth.h"
#include "tests/support/fixture.h"

#include <CUnit/CUnit.h>

#include <stdio.h>

void test_long_way_suite(void);

/* What a run has come to: everything that the trace shows, and how it got there. */
typedef struct Outcome {
    uint64_t trace, events, bytes, draws;
} Outcome;

static Outcome outcome_of(const Fixture *fixture)
{
    const Sim *sim = fixture->sim;
    Outcome outcome = {trace_hash(sim->trace), sim->event_count, sim->bus_bytes, 0};
    for (uint32_t i = 0; i < sim->hosts.count; i++)
        outcome.draws = outcome.draws * 31 + sim->hosts.items[i].rng.state;
    return outcome;
}

static void expect_same(Outcome brief, Outcome long_way)
{
    CU_ASSERT_EQUAL(brief.trace, long_way.trace);
    CU_ASSERT_EQUAL(brief.events, long_way.events);
    CU_ASSERT_EQUAL(brief.bytes, long_way.bytes);
    CU_ASSERT_EQUAL(brief.draws, long_way.draws);
}

static bool some_host_is_quiet(const Fixture *fixture)
{
    bool any = false;
    for (uint32_t i = 0; i < fixture->hosts; i++) any |= fixture->sim->hosts.items[i].quiet;
    return any;
}

static void set_clock(Fixture *fixture, HostId host, bool behind, SimSpan by)
{
    Command command = {.kind = CMD_CLOCK, .host = host, .u.clock = {behind, by}};
    fixture_submit(fixture, &command);
}

/* A cluster joins, rests, loses a primary and a link for a while, rests again, and two
 * clocks jump. */
static Outcome life(const char *profile, uint64_t seed, uint8_t level, uint32_t primaries,
                    bool long_way)
{
    FixtureConfig config = fixture_config(seed, primaries, 1, 2000);
    fixture_choose_profile(&config, profile);
    config.sim.trace_level = level;
    Fixture fixture = fixture_open(&config);
    fixture.sim->long_way = long_way;
    CU_ASSERT_TRUE(fixture_create(&fixture, 120 * SIM_SEC));
    fixture_run(&fixture, 20 * SIM_SEC);
    CU_ASSERT_EQUAL(some_host_is_quiet(&fixture), !long_way);
    fixture_kill(&fixture, 0, false);
    uint32_t cut = fixture_fault(&fixture, 2, 4, (NetRule){.cut = true});
    fixture_run(&fixture, 6 * SIM_SEC);
    fixture_heal(&fixture, cut);
    fixture_command(&fixture, CMD_START, 0);
    fixture_command(&fixture, CMD_FREEZE, 3);
    fixture_run(&fixture, SIM_SEC);
    fixture_command(&fixture, CMD_THAW, 3);
    fixture_call(&fixture, 1, "CLUSTER FORGET %s", sim_node_id(fixture.sim, 2));
    fixture_call(&fixture, 5, "CLUSTER RESET SOFT"); /* Valkey sends it MEET */
    fixture_run(&fixture, 20 * SIM_SEC);
    set_clock(&fixture, 1, true, 5 * SIM_SEC);
    set_clock(&fixture, 4, false, 70 * SIM_SEC);
    fixture_run(&fixture, 10 * SIM_SEC);
    Outcome outcome = outcome_of(&fixture);
    fixture_close(&fixture);
    return outcome;
}

static void a_run_by_the_long_way_gives_the_same_trace(void)
{
    static const struct {
        const char *profile;
        uint64_t seed;
        uint8_t level;
        uint32_t primaries;
    } rows[] = {{"redis-7.0", 1, 1, 3},  {"redis-7.0", 2, 2, 3}, {"redis-7.0", 3, 1, 20},
                {"redis-7.0", 4, 2, 20}, {"redis-8.6", 5, 2, 3}, {"valkey-9.1", 6, 2, 3},
                {"valkey-9.1", 7, 2, 8}};
    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        Outcome brief =
            life(rows[i].profile, rows[i].seed, rows[i].level, rows[i].primaries, false);
        Outcome long_way =
            life(rows[i].profile, rows[i].seed, rows[i].level, rows[i].primaries, true);
        expect_same(brief, long_way);
    }
}

/* --- many crashed nodes (refusals.h, large.h) --- */

typedef struct Crash {
    const char *profile;
    uint32_t primaries, crashed, timeout_ms;
    SimSpan latency, jitter, lasts;
} Crash;

/* Runs to a moment at which the refusals of some host's tick are under way, as far as the long way can know that. */
static HostId run_into_tick(Fixture *fixture, const Crash *crash, Rng *rng)
{
    HostId host = (HostId)(crash->crashed + rng_below(rng, fixture->hosts - crash->crashed));
    SimTime tick = fixture->sim->hosts.items[host].next_cron, now = sim_now(fixture->sim);
    SimSpan window = 2 * (crash->latency + crash->jitter) + SIM_MS;
    fixture_run(fixture, (tick > now ? tick - now : 0) + rng_below64(rng, window));
    return host;
}

static void disturb(Fixture *fixture, const Crash *crash, HostId host, Rng *rng)
{
    HostId crashed = (HostId)rng_below(rng, crash->crashed);
    const Host *other = &fixture->sim->hosts.items[crashed];
    uint32_t kind = rng_below(rng, 8);
    if (kind == 0) {
        fixture_call(fixture, host, "CLUSTER LINKS");
    } else if (kind == 1) {
        fixture_command(fixture, CMD_FREEZE, host);
        fixture_run(fixture, rng_below64(rng, 150 * SIM_MS));
        fixture_command(fixture, CMD_THAW, host);
    } else if (kind == 2 && host_has_process(other)) {
        fixture_kill(fixture, crashed, false);
    } else if (kind == 2 && !other->booting) {
        fixture_command(fixture, CMD_START, crashed);
    } else if (kind == 3) {
        uint32_t cut =
            fixture_fault(fixture, UINT64_C(1) << host % 64, 0xF, (NetRule){.cut = true});
        fixture_run(fixture, rng_below64(rng, 150 * SIM_MS));
        fixture_heal(fixture, cut);
    }
}

static Outcome mass_failure(const Crash *crash, uint64_t seed, bool long_way)
{
    FixtureConfig config = fixture_config(seed, crash->primaries, 1, crash->timeout_ms);
    fixture_choose_profile(&config, crash->profile);
    config.formed = true;
    config.sim.trace_level = 1;
    config.sim.net.latency = crash->latency;
    config.sim.net.jitter = crash->jitter;
    Fixture fixture = fixture_open(&config);
    fixture.sim->long_way = long_way;
    Rng rng = rng_derive(seed, "test", 0);
    for (uint32_t i = 0; i < crash->crashed; i++) fixture_kill(&fixture, (HostId)i, false);
    while (sim_now(fixture.sim) < crash->lasts)
        disturb(&fixture, crash, run_into_tick(&fixture, crash, &rng), &rng);
    CU_ASSERT_EQUAL(fixture.sim->idle_refusals != NULL, !long_way);
    fixture_run(&fixture, SIM_MS);
    fixture_kill(&fixture, (HostId)crash->crashed,
                 false); /* after a command, the count of events is exact */
    Outcome outcome = outcome_of(&fixture);
    if (!long_way && fixture.hosts <= LARGE_CLUSTER) {
        Error err;
        Fixture again = {.hosts = fixture.hosts};
        again.sim = sim_replay(&config.sim, fixture.sim->trace, sim_now(fixture.sim), &err);
        CU_ASSERT_PTR_NOT_NULL_FATAL(again.sim);
        expect_same(outcome, outcome_of(&again));
        fixture_close(&again);
    }
    fixture_close(&fixture);
    return outcome;
}

static void a_mass_failure_by_the_long_way_gives_the_same_trace(void)
{
    static const Crash rows[] = {
        {"redis-7.0", 20, 9, 1000, 50 * SIM_US, 50 * SIM_US, 10 * SIM_SEC},
        {"redis-7.0", 16, 7, 1000, 2 * SIM_MS, 3 * SIM_MS, 6 * SIM_SEC},
        {"redis-8.6", 16, 7, 1000, 20 * SIM_MS, 10 * SIM_MS, 5 * SIM_SEC},
        {"valkey-9.1", 20, 9, 1000, 200 * SIM_US, 2 * SIM_US, 6 * SIM_SEC},
        {"valkey-9.1", 20, 9, 5000, 50 * SIM_US, 50 * SIM_US, 12 * SIM_SEC},
        {"redis-7.0", LARGE_CLUSTER / 2 + 1, 30, 15000, 50 * SIM_US, 50 * SIM_US, 300 * SIM_MS},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++)
        expect_same(mass_failure(&rows[i], i + 1, false), mass_failure(&rows[i], i + 1, true));
    /* Batches of packets among refusals, until the elections. */
    static const Crash large = {"valkey-9.1", LARGE_CLUSTER / 2 + 1, 30,           1000,
                                50 * SIM_US,  50 * SIM_US,           2500 * SIM_MS};
    if (test_depth(false, true))
        expect_same(mass_failure(&large, 1, false), mass_failure(&large, 1, true));
}

/* --- gossip sections with many failure reports (gossip_batch.c) --- */

static Outcome partition(const char *profile, bool long_way)
{
    const uint64_t minority = UINT64_C(0x000F00FF000000FF);
    FixtureConfig config = fixture_config(1, 32, 1, 2000);
    fixture_choose_profile(&config, profile);
    config.formed = true;
    config.sim.trace_level = 1;
    Fixture fixture = fixture_open(&config);
    fixture.sim->long_way = long_way;
    uint32_t cut = fixture_fault(&fixture, minority, ~minority, (NetRule){.cut = true});
    fixture_kill(&fixture, 30, false);
    fixture_run(&fixture, 5 * SIM_SEC);
    fixture_call(&fixture, 1, "CLUSTER FORGET %s", sim_node_id(fixture.sim, 20));
    fixture_heal(&fixture, cut);
    fixture_run(&fixture, 8 * SIM_SEC);
    fixture_kill(&fixture, 31, false);
    Outcome outcome = outcome_of(&fixture);
    fixture_close(&fixture);
    return outcome;
}

static void a_partition_by_the_long_way_gives_the_same_trace(void)
{
    expect_same(partition("redis-7.0", false), partition("redis-7.0", true));
    expect_same(partition("valkey-9.1", false), partition("valkey-9.1", true));
}

/* Servers with clients are refused by two crashed nodes, and hear of a failover and of a handover. */
static Outcome crash_with_clients(const char *profile, uint8_t level, HostId primaries,
                                  bool long_way)
{
    FixtureConfig config = fixture_config(level, primaries, 1, 2000);
    fixture_choose_profile(&config, profile);
    config.sim.trace_level = level;
    config.formed = true;
    Fixture fixture = fixture_open(&config);
    fixture.sim->long_way = long_way;
    WorkloadConfig work = workload_config_default();
    work.rate = 20;
    fixture_workload(&fixture, fixture_client(&fixture, "shop"), "cart:{1..100}", work);
    fixture_run(&fixture, 2 * SIM_SEC);
    fixture_kill(&fixture, 0, false);
    fixture_kill(&fixture, 1, false);
    fixture_run(&fixture, 6 * SIM_SEC);
    bool is_quiet = false;
    for (HostId i = 2; i < fixture.hosts; i++) {
        const Host *host = world_host(fixture.sim, i);
        is_quiet |= host->quiet && server_client_count(host->server) > 0;
    }
    CU_ASSERT_EQUAL(is_quiet, !long_way);
    fixture_call(&fixture, primaries + 3, "CLUSTER FAILOVER");
    fixture_call(&fixture, primaries + 4, "CLUSTER FAILOVER TAKEOVER");
    fixture_command(&fixture, CMD_START, 0);
    fixture_run(&fixture, 8 * SIM_SEC);
    Outcome outcome = outcome_of(&fixture);
    fixture_close(&fixture);
    return outcome;
}

static void clients_by_the_long_way_give_the_same_trace(void)
{
    static const char *const profiles[] = {"redis-7.0", "redis-8.6", "valkey-9.1"};
    for (size_t i = 0; i < ARRAY_LENGTH(profiles); i++) {
        for (uint8_t level = 1; level <= 2; level++)
            expect_same(crash_with_clients(profiles[i], level, 5, false),
                        crash_with_clients(profiles[i], level, 5, true));
        expect_same(crash_with_clients(profiles[i], 1, 20, false),
                    crash_with_clients(profiles[i], 1, 20, true));
    }
}

/* --- counts of writes and keys at risk (provenance_losses.c, key_review.h) --- */

static void write_at_random(Fixture *fixture, HostId host, Rng *rng)
{
    static const struct {
        const char *name, *arguments;
    } writes[] = {{"SET", "1"},       {"INCR", ""},    {"DEL", ""},      {"SET", "2 PX 300"},
                  {"SET", "3 EX 11"}, {"PERSIST", ""}, {"EXPIRE", "12"}, {"RENAME", "{b}1"}};
    uint32_t kind = rng_below(rng, ARRAY_LENGTH(writes));
    fixture_call(fixture, host, "%s {b}%u %s", writes[kind].name, rng_below(rng, 150),
                 writes[kind].arguments);
    fixture_run(fixture, rng_below64(rng, 80 * SIM_MS));
}

/* A primary is cut off from the other nodes, but not from its clients. It and its successor write the same keys. */
static Outcome split_brain(uint64_t seed, bool long_way)
{
    FixtureConfig config = fixture_config(seed, 3, 1, 1000);
    config.formed = true;
    config.sim.trace_level = 1;
    Fixture fixture = fixture_open(&config);
    fixture.sim->long_way = long_way;
    Rng rng = rng_derive(seed, "test", 0);
    WorkloadConfig work = workload_config_default();
    work.rate = 60;
    fixture_workload(&fixture, fixture_client(&fixture, "shop"), "{b}{1..3000}", work);
    fixture_workload(&fixture, fixture_client(&fixture, "old"), "{b}hot", work);
    HostId successor = 3;
    while (copies_primary_of(fixture.sim, world_host(fixture.sim, successor)) !=
           world_host(fixture.sim, 0))
        successor++;
    fixture_run(&fixture, 3 * SIM_SEC);
    fixture_call(&fixture, 0, "CONFIG SET cluster-node-timeout 100000000");
    uint32_t cut = fixture_fault(&fixture, 0x01, 0x3E, (NetRule){.cut = true});
    fixture_run(&fixture, 4 * SIM_SEC);
    HostId rival = fixture_client(&fixture, "new");
    fixture_fault(&fixture, 0x01, UINT64_C(1) << rival, (NetRule){.cut = true});
    fixture_workload(&fixture, rival, "{b}hot", work);
    for (uint32_t i = 0; i < 600; i++)
        write_at_random(&fixture, rng_below(&rng, 3) > 0 ? 0 : successor, &rng);

    const Provenance *provenance = fixture.sim->observer.provenance;
    const KeyHistory *hot = provenance_find_name(provenance, HOST_NONE, 0, slice_of("{b}hot"));
    uint64_t most_merged =
        0; /* the old primary's writes stay apart while their messages are in transit */
    for (uint32_t i = 0; i < hot->count; i++)
        if (hot->runs[i].acked > most_merged) most_merged = hot->runs[i].acked;
    CU_ASSERT_TRUE(most_merged > 1000);
    CU_ASSERT_TRUE(world_host(fixture.sim, 0)->observed.keys_at_risk > 500);
    CU_ASSERT_EQUAL(provenance->review.names && dict_count(provenance->review.names) < 100,
                    !long_way);
    CU_ASSERT_EQUAL(provenance->settled_count > 0 && provenance->unsettled.count < 200, !long_way);
    if (seed % 3 == 0) fixture_call(&fixture, successor, "FLUSHALL");
    if (seed % 3 == 1) fixture_kill(&fixture, successor, false);
    for (uint32_t i = 0; i < 50; i++) write_at_random(&fixture, 0, &rng);
    fixture_heal(&fixture, cut);
    fixture_run(&fixture, 10 * SIM_SEC);
    Outcome outcome = outcome_of(&fixture);
    fixture_close(&fixture);
    return outcome;
}

static void a_split_brain_by_the_long_way_gives_the_same_trace(void)
{
    for (uint64_t seed = 1; seed <= test_depth(3, 60); seed++)
        expect_same(split_brain(seed, false), split_brain(seed, true));
}

void test_long_way_suite(void)
{
    CU_pSuite suite = CU_add_suite("the long way", NULL, NULL);
    CU_add_test(suite, "a split brain without short cuts gives the same trace",
                a_split_brain_by_the_long_way_gives_the_same_trace);
    CU_add_test(suite, "a run without short cuts gives the same trace",
                a_run_by_the_long_way_gives_the_same_trace);
    CU_add_test(suite, "a crash with clients without short cuts gives the same trace",
                clients_by_the_long_way_give_the_same_trace);
    CU_add_test(suite, "a mass failure without short cuts gives the same trace",
                a_mass_failure_by_the_long_way_gives_the_same_trace);
    CU_add_test(suite, "a partition without short cuts gives the same trace",
                a_partition_by_the_long_way_gives_the_same_trace);
}
