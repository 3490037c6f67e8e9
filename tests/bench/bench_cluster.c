/* bench_cluster.c -- the life of a cluster of N nodes, whole protocol, trace at level 1: it joins,
 * it is idle, two fifths of it are cut off. Speed, cost of a message, memory.
 *
 *     build/bench_cluster [N ...]        default: 96 nodes beside real servers, then 10 100 300
 * 1000
 *
 * Clusters are made as redis-cli makes them (slots, config epochs, MEET) with node-timeout 15 s.
 * The pings of nodes that joined together come in waves of T/2, which fade within two minutes. So
 * an idle cluster is measured twice, over whole waves: when nothing is recorded any more after the
 * join ("joined"), and from three minutes after the join on ("settled"). All spans are of simulated
 * time, so that two programs do the same work. To see where the time of a part goes: start with
 * --turns (measure.h), press return up to that part, and attach `perf record -p`. */
#include "sim/base/bitset.h"
#include "tests/bench/measure.h"
#include "tests/support/fixture.h"

#include <stdlib.h>

#define TIMEOUT_MS 15000
#define WAVE       (TIMEOUT_MS / 2 * SIM_MS)
#define SETTLED    (180 * SIM_SEC) /* after the join */

/* What is wanted of N nodes; 0: nothing is said. */
typedef struct Target {
    uint32_t nodes;
    double idle, cut, mebibytes;
} Target;

static const Target targets[] = {
    {10, 100000, 0, 0}, {100, 2500, 0, 0}, {300, 350, 0, 0}, {1000, 25, 10, 128}, {3000, 1, 0, 0}};

static Target target_of(uint32_t nodes)
{
    for (uint32_t i = 0; i < sizeof(targets) / sizeof(targets[0]); i++) {
        if (targets[i].nodes == nodes) return targets[i];
    }
    return (Target){.nodes = nodes};
}

static void print(uint32_t nodes, const char *what, double value, double target)
{
    char name[96];
    snprintf(name, sizeof(name), "%u nodes, %s", nodes, what);
    figure(name, value, target);
}

static double mebibytes(const Sim *sim)
{
    return (double)sim_memory(sim) / (1 << 20);
}

/* Messages that all nodes have sent on the bus, as CLUSTER INFO tells. */
static double messages(Sim *sim)
{
    static const char field[] = "cluster_stats_messages_sent:";
    Text info = {0};
    double sum = 0;
    for (uint32_t i = 0; i < sim_host_count(sim); i++) {
        text_clear(&info);
        sim_info_text(sim, (HostId)i, &info);
        const char *found = strstr(text_chars(&info), field);
        if (found) sum += strtod(found + sizeof(field) - 1, NULL);
    }
    text_deinit(&info);
    return sum;
}

/* Runs `span` in turns of `step`; returns the CPU time it took. */
static double run(Sim *sim, SimSpan span, SimSpan step)
{
    double spent = 0;
    for (SimTime end = sim_now(sim) + span; sim_now(sim) < end;) {
        next_turn();
        double start = cpu_seconds();
        sim_run_until(sim, sim_now(sim) + step < end ? sim_now(sim) + step : end);
        spent += cpu_seconds() - start;
    }
    return spent;
}

/* A cluster in which everybody knows everybody; returns the CPU time of that. */
static double join(Fixture *fixture, uint32_t nodes, uint32_t timeout_ms)
{
    next_turn();
    FixtureConfig config = fixture_config(1, nodes, 0, timeout_ms);
    double start = cpu_seconds();
    *fixture = fixture_open(&config);
    for (uint32_t i = 0; i < nodes; i++) {
        fixture_call(fixture, (HostId)i, "CLUSTER ADDSLOTSRANGE %u %u", SLOT_COUNT * i / nodes,
                     SLOT_COUNT * (i + 1) / nodes - 1);
        fixture_call(fixture, (HostId)i, "CLUSTER SET-CONFIG-EPOCH %u", i + 1);
    }
    fixture_join(fixture, 600 * SIM_SEC);
    return cpu_seconds() - start;
}

/* Until nothing is recorded for T/2. */
static void calm(Fixture *fixture, uint32_t timeout_ms)
{
    uint64_t before;
    do {
        before = trace_count(sim_trace(fixture->sim));
        run(fixture->sim, timeout_ms / 2 * SIM_MS, WAVE);
    } while (trace_count(sim_trace(fixture->sim)) != before);
}

/* The work grows with the square of N: small clusters are measured for longer. */
static uint32_t waves_of(uint32_t nodes)
{
    uint64_t waves = 800000 / ((uint64_t)nodes * nodes + 1);
    return waves < 4 ? 4 : waves > 3000 ? 3000 : (uint32_t)waves;
}

/* The cost of a message in the best of four pieces, which other programs disturbed least; speed
 * follows from it and from how many messages there were. */
static void idle(Sim *sim, uint32_t nodes, const char *when, double target)
{
    SimSpan piece = waves_of(nodes) / 4 * WAVE;
    double first = messages(sim), before = first, least = 0;
    for (int i = 0; i < 4; i++) {
        double spent = run(sim, piece, piece), now = messages(sim);
        double cost = spent / (now - before);
        if (i == 0 || cost < least) least = cost;
        before = now;
    }
    double rate = (before - first) / ((double)(4 * piece) / 1e9);
    char name[64];
    snprintf(name, sizeof(name), "%s: simulated s a s", when);
    print(nodes, name, 1 / (least * rate), target);
    snprintf(name, sizeof(name), "%s: us a message", when);
    print(nodes, name, least * 1e6, 0);
    snprintf(name, sizeof(name), "%s: messages a simulated s", when);
    print(nodes, name, rate, 0);
}

/* Two fifths of the hosts are cut off for two timeouts; small clusters heal and are cut again. */
static void cut(Sim *sim, uint32_t nodes, double target)
{
    uint32_t times = nodes < 300 ? 300 / nodes : 1;
    double spent = 0;
    for (uint32_t k = 0; k < times; k++) {
        Command rule = {.kind = CMD_RULE_ADD, .host = HOST_NONE};
        rule.u.rule = (NetRule){.id = k + 1, .cut = true};
        for (uint32_t i = 0; i < nodes; i++)
            bitset_add(i < nodes * 2 / 5 ? rule.u.rule.from : rule.u.rule.to, i);
        sim_submit(sim, &rule, NULL, NULL);
        spent += run(sim, 4 * WAVE, nodes < 300 ? 4 * WAVE : SIM_SEC);
        if (k + 1 == times) break;
        rule.kind = CMD_RULE_REMOVE;
        sim_submit(sim, &rule, NULL, NULL);
        run(sim, 8 * WAVE, 8 * WAVE);
    }
    print(nodes, "40/60 cut: simulated s a s", (double)(times * 4 * WAVE) / 1e9 / spent, target);
    print(nodes, "40/60 cut: MiB", mebibytes(sim), 0);
}

static void bench(uint32_t nodes)
{
    Target target = target_of(nodes);
    Fixture fixture;
    double joined = join(&fixture, nodes, TIMEOUT_MS);
    Sim *sim = fixture.sim;
    SimTime settled = sim_now(sim) + SETTLED;
    print(nodes, "join: s of CPU", joined, 0);
    calm(&fixture, TIMEOUT_MS);
    idle(sim, nodes, "joined", target.idle);
    print(nodes, "joined: MiB", mebibytes(sim), target.mebibytes);
    print(nodes, "joined: MiB of the process at its peak", process_mebibytes(), 0);
    print(nodes, "joined: bytes a pair", (double)sim_memory(sim) / nodes / nodes, 0);
    if (sim_now(sim) < settled) run(sim, settled - sim_now(sim), WAVE);
    idle(sim, nodes, "settled", target.idle);
    cut(sim, nodes, target.cut);
    fixture_close(&fixture);
}

/* 96 idle redis-server processes took 0.33 s of CPU a second and 4 MiB each. */
static void bench_servers(void)
{
    Fixture fixture;
    join(&fixture, 96, 5000);
    calm(&fixture, 5000);
    SimSpan span = 300 * SIM_SEC;
    double speed = (double)span / 1e9 / run(fixture.sim, span, span);
    figure("96 real servers, T = 5 s: times our CPU time", 0.33 * speed, 100);
    figure("96 real servers, T = 5 s: times our memory", 4 * 96 / mebibytes(fixture.sim), 30);
    fixture_close(&fixture);
}

int main(int argc, char **argv)
{
    static const uint32_t standard[] = {10, 100, 300, 1000};
    argc = read_turns(argc, argv);
    for (int i = 1; i < argc; i++) {
        uint32_t nodes = (uint32_t)strtoul(argv[i], NULL, 10);
        if (nodes < 3 || nodes > 3000) {
            fprintf(stderr, "bench_cluster: %s: a number of nodes from 3 to 3000 is wanted\n",
                    argv[i]);
            return 2;
        }
        bench(nodes);
    }
    if (argc > 1) return 0;
    bench_servers();
    for (int i = 0; i < 4; i++) bench(standard[i]);
    return 0;
}
