/* test_batch.c -- in a large cluster, one turn takes the packets that wait, and saves once (sim/world/fast/batch.h). */
#include "sim/cluster/fast/large.h"
#include "sim/trace/record.h"
#include "sim/world/world.h"
#include "tests/support/fixture.h"

#include <CUnit/CUnit.h>

void test_batch_suite(void);

#define TAKEOVERS 8
#define OBSERVER  ((HostId)100)

static FixtureConfig config_with(uint32_t hosts)
{
    FixtureConfig config = fixture_config(1, hosts / 2, 1, 600000);
    config.formed = true;
    config.sim.trace_level = 1;
    return config;
}

/* The observer is frozen while replicas announce their promotions, each of which it must save. */
static void fill_inbox(Fixture *fixture)
{
    /* Freeze the observer's replica too, because its replication ACK would end the batch. */
    fixture_command(fixture, CMD_FREEZE, (HostId)(fixture->primaries + OBSERVER));
    fixture_command(fixture, CMD_FREEZE, OBSERVER);
    for (uint32_t i = 0; i < TAKEOVERS; i++) {
        fixture_call(fixture, (HostId)(fixture->primaries + i), "CLUSTER FAILOVER TAKEOVER");
        fixture_run(fixture, 5 * SIM_MS);
    }
}

/* Counts the turns in which the observer learned of the promotions. Each promotion's cause must be its own packet. */
static uint32_t count_turns(const Sim *sim, uint64_t after)
{
    uint32_t turns = 0, promotions = 0;
    SimTime last = 0;
    for (uint64_t seq = after + 1; seq <= trace_count(sim->trace); seq++) {
        TraceRecord record;
        trace_get(sim->trace, seq, &record);
        if (record.type != TRACE_SLOTS_MOVED || record.host != OBSERVER) continue;
        promotions++;
        turns += record.time != last;
        last = record.time;
        HostId promoted = sim_node_host(sim, record.u.SLOTS_MOVED.peer);
        while (record.type != TRACE_MSG_RECEIVED && record.cause != 0)
            trace_get(sim->trace, record.cause, &record);
        CU_ASSERT_TRUE(record.type == TRACE_MSG_RECEIVED && record.u.MSG_RECEIVED.from == promoted);
    }
    CU_ASSERT_EQUAL(promotions, TAKEOVERS);
    return turns;
}

static void waiting_packets_share_one_save(void)
{
    FixtureConfig config = config_with(LARGE_CLUSTER + 2);
    Fixture fixture = fixture_open(&config);
    fill_inbox(&fixture);
    const Host *observer = world_host(fixture.sim, OBSERVER);
    uint32_t packets = observer->inbox.count;
    uint64_t before = trace_count(fixture.sim->trace);
    SimTime thawed = sim_now(fixture.sim);

    fixture_command(&fixture, CMD_THAW, OBSERVER);
    fixture_run(&fixture, SIM_US);

    CU_ASSERT_EQUAL(count_turns(fixture.sim, before), 1);
    CU_ASSERT_EQUAL(observer->busy_until - thawed, packets * config.sim.turn + config.sim.fsync);
    fixture_close(&fixture);
}

static void smaller_clusters_and_old_traces_take_one_packet(void)
{
    FixtureConfig configs[] = {config_with(LARGE_CLUSTER), config_with(LARGE_CLUSTER + 2)};
    configs[1].sim.skips_observations = true;
    for (size_t i = 0; i < ARRAY_LENGTH(configs); i++) {
        Fixture fixture = fixture_open(&configs[i]);
        fill_inbox(&fixture);
        uint64_t before = trace_count(fixture.sim->trace);

        fixture_command(&fixture, CMD_THAW, OBSERVER);
        fixture_run(&fixture, 20 * SIM_MS);

        CU_ASSERT_EQUAL(count_turns(fixture.sim, before), TAKEOVERS);
        fixture_close(&fixture);
    }
}

void test_batch_suite(void)
{
    CU_pSuite suite = CU_add_suite("batches of packets", NULL, NULL);
    CU_add_test(suite, "waiting packets share one save", waiting_packets_share_one_save);
    CU_add_test(suite, "smaller clusters and old traces take one packet in a turn",
                smaller_clusters_and_old_traces_take_one_packet);
}
