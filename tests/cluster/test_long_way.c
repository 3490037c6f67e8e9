/* test_long_way.c -- short cuts change nothing: whole runs with and without them give the same
 * trace. What the long way leaves out, NodeEnv.long_way and Sim.long_way say. */
#include "sim/world/world.h"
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
        CU_ASSERT_EQUAL(brief.trace, long_way.trace);
        CU_ASSERT_EQUAL(brief.events, long_way.events);
        CU_ASSERT_EQUAL(brief.bytes, long_way.bytes);
        CU_ASSERT_EQUAL(brief.draws, long_way.draws);
    }
}

void test_long_way_suite(void)
{
    CU_pSuite suite = CU_add_suite("the long way", NULL, NULL);
    CU_add_test(suite, "a run without short cuts gives the same trace",
                a_run_by_the_long_way_gives_the_same_trace);
}
