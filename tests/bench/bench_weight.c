/* bench_weight.c -- 100 primaries that answer five million operations a second: clients with a
 * weight, beside a client that sends each request in full.
 *
 *     build/bench_weight */
#include "tests/bench/measure.h"
#include "tests/support/fixture.h"

#define PRIMARIES 100
#define MILLION   1e6

static uint64_t ended(const Fixture *fixture, uint32_t workload)
{
    const WorkloadCounts *counts = sim_workload_counts(fixture->sim, workload);
    return counts->acked + counts->answered;
}

/* The CPU time of an operation in us; *rate: operations a simulated second. */
static double cost_of(uint32_t loops, uint32_t weight, SimSpan span, double *rate)
{
    FixtureConfig config = fixture_config(1, PRIMARIES, 0, 15000);
    config.sim.trace_level = 1;
    config.formed = true;
    Fixture fixture = fixture_open(&config);
    WorkloadConfig work = workload_config_default();
    work.rate = 0;
    work.loops = loops;
    work.gets = 1;
    work.weight = weight;
    uint32_t workload =
        fixture_workload(&fixture, fixture_client(&fixture, "crowd"), "key:{1..1000000}", work);
    fixture_run(&fixture, 300 * SIM_MS);
    uint64_t before = ended(&fixture, workload);
    double start = cpu_seconds();
    fixture_run(&fixture, span);
    double spent = cpu_seconds() - start, count = (double)(ended(&fixture, workload) - before);
    fixture_close(&fixture);
    *rate = count * (double)SIM_SEC / (double)span;
    return spent * 1e6 / count;
}

int main(void)
{
    double rate, full_rate;
    double light = cost_of(1500, 1000, SIM_SEC, &rate);
    double full = cost_of(1500, 1, SIM_SEC / 50, &full_rate);
    figure("100 primaries: million operations a simulated s", rate / MILLION, 5);
    figure("  the same, without a weight", full_rate / MILLION, 0);
    figure("  with weight 1,000: us an operation", light, 0);
    figure("  simulated ms a s", 1e3 / (light * rate / MILLION), 0);
    figure("  without a weight: so many times as long", full / light, 0);
    return 0;
}
