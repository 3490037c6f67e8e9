/* bench_clients.c -- six nodes at work, trace at level 1: clients that write, slots in migration,
 * and a lesson as a class sees it.
 *
 *     build/bench_clients */
#include "tests/bench/measure.h"
#include "tests/support/fixture.h"

#include <stdlib.h>

#define WRITES 200000
#define OPEN   1000 /* slots */

/* Three primaries, each with a replica, node-timeout 5 s. */
static Fixture six_nodes(uint8_t level)
{
    FixtureConfig config = fixture_config(1, 3, 1, 5000);
    config.sim.trace_level = level;
    Fixture fixture = fixture_open(&config);
    if (fixture_create(&fixture, 60 * SIM_SEC)) return fixture;
    fprintf(stderr, "bench_clients: six nodes do not become a cluster\n");
    exit(1);
}

/* A client machine that begins so many operations a second for `span`; the CPU time of that. */
static double work(Fixture *fixture, uint32_t rate, uint32_t gets, SimSpan span)
{
    WorkloadConfig config = workload_config_default();
    config.rate = rate;
    config.sets = 1;
    config.gets = gets;
    uint32_t workload =
        fixture_workload(fixture, fixture_client(fixture, "shop"), "key:{1..100000}", config);
    double spent = 0;
    for (int quarter = 0; quarter < 4; quarter++) {
        next_turn();
        double start = cpu_seconds();
        fixture_run(fixture, span / 4);
        spent += cpu_seconds() - start;
    }
    const WorkloadCounts *counts = sim_workload_counts(fixture->sim, workload);
    if (counts->acked + counts->answered > rate * (span / SIM_SEC) / 10 * 9) return spent;
    fprintf(stderr, "bench_clients: fewer than 9 of 10 operations ended well\n");
    exit(1);
}

static void bench_writes(void)
{
    Fixture fixture = six_nodes(1);
    double spent = work(&fixture, WRITES / 20, 0, 20 * SIM_SEC);
    figure("clients that write: us a write", spent * 1e6 / WRITES, 0);
    fixture_close(&fixture);
}

static void bench_migration(void)
{
    Fixture fixture = six_nodes(1);
    char ids[2][41];
    for (int i = 0; i < 2; i++) {
        NodeId node = sim_host_node(fixture.sim, (HostId)i);
        snprintf(ids[i], sizeof(ids[i]), "%s", sim_node_id(fixture.sim, node));
    }
    next_turn();
    for (uint32_t slot = 0; slot < OPEN; slot++) {
        fixture_call(&fixture, 1, "CLUSTER SETSLOT %u IMPORTING %s", slot, ids[0]);
        fixture_call(&fixture, 0, "CLUSTER SETSLOT %u MIGRATING %s", slot, ids[1]);
    }
    double spent = work(&fixture, 100, 3, 20 * SIM_SEC);
    figure("1,000 slots in migration: simulated s a s", 20 / spent, 0);
    fixture_close(&fixture);
}

/* Lesson 9 without its words: a primary dies after 10 s, 60 s in all, everything traced. */
static void bench_lesson(void)
{
    next_turn();
    double start = cpu_seconds();
    Fixture fixture = six_nodes(2);
    sim_run_until(fixture.sim, 10 * SIM_SEC);
    fixture_kill(&fixture, 0, false);
    sim_run_until(fixture.sim, 60 * SIM_SEC);
    figure("a failover of six nodes, 60 s, level 2: ms", (cpu_seconds() - start) * 1e3, 50);
    fixture_close(&fixture);
}

int main(int argc, char **argv)
{
    read_turns(argc, argv);
    bench_lesson();
    bench_writes();
    bench_migration();
    return 0;
}
