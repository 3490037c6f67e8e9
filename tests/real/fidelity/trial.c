/* trial.c -- see trial.h. */
#include "tests/real/fidelity/trial.h"

#include "sim/trace/record.h"

#include <stdio.h>
#include <string.h>

#define RUNS_MAX 30
#define LIMIT    (60 * SIM_SEC)

/* --- clusters and their runs --- */

static void draw_primaries(Trial *trial)
{
    uint32_t count = 0;
    for (HostId host = 0; host < trial->fixture.hosts; host++) {
        if (watch_self(&trial->fixture, host).slots == SLOTS_EMPTY) continue;
        uint32_t place = rng_below(&trial->rng, count + 1);
        trial->primaries[count++] = trial->primaries[place];
        trial->primaries[place] = host;
    }
}

static bool lacks_copy(const Trial *trial, HostId host)
{
    const HostState *self = sim_self(trial->fixture.sim, host);
    return self->repl_primary != NODE_NONE && self->repl != REPL_CONNECTED;
}

/* All nodes agree, and every replica has its copy. */
static bool come_together(Trial *trial)
{
    SimTime limit = sim_now(trial->fixture.sim) + LIMIT;
    if (!fixture_converge(&trial->fixture, LIMIT)) return false;
    for (HostId host = 0; host < trial->fixture.hosts; host++) {
        while (lacks_copy(trial, host) && sim_now(trial->fixture.sim) < limit)
            fixture_run(&trial->fixture, 100 * SIM_MS);
    }
    return sim_now(trial->fixture.sim) < limit;
}

/* Returns how many runs did not end as they should. */
static uint32_t play_cluster(Trial *trial, TrialRun *run, uint32_t seed)
{
    const Series *series = &trial->series;
    FixtureConfig config =
        fixture_config(1000 + seed, series->primaries, series->replicas, series->timeout_ms);
    fixture_choose_profile(&config, series->profile);
    if (trial->has_quick_ack) config.sim.delayed_ack = 0;
    trial->rng = rng_derive(seed, "drill", 0);
    /* Gossip tells of pongs in whole seconds: where the servers start within one is part of the draw. */
    config.start = rng_below64(&trial->rng, SIM_SEC);
    /* Most measured runs of the newer versions are late ones of a long series, in which every node has been
     * restarted. So the nodes do not send their random pings at the same moment of a second, and the first ping
     * to a dead node comes sooner. */
    if (series->again && strcmp(series->profile, PROFILE_DEFAULT) != 0)
        config.between = rng_below64(&trial->rng, SIM_SEC);
    trial->fixture = fixture_open(&config);
    bool is_fine = fixture_create(&trial->fixture, LIMIT) && come_together(trial);
    for (int i = 0; is_fine && i < cJSON_GetArraySize(series->runs) && i < RUNS_MAX; i++) {
        fixture_run(&trial->fixture, rng_below64(&trial->rng, series->timeout_ms * SIM_MS));
        draw_primaries(trial);
        series_add_run(&trial->series);
        trial_begin(trial);
        is_fine = run(trial) && come_together(trial);
    }
    fixture_close(&trial->fixture);
    return !is_fine;
}

void trial_play(Trial *trial, TrialRun *run, uint32_t seeds, const Figure *figures, uint32_t count,
                FidelityReport *report)
{
    char ours[32];
    uint32_t failures = 0;
    for (uint32_t seed = 0; seed < seeds; seed++) failures += play_cluster(trial, run, seed);
    series_compare(&trial->series, figures, count, report);
    snprintf(ours, sizeof(ours), "%u", failures);
    report_row(report, "clusters that do not recover", "0", ours, failures == 0, "none");
    series_close(&trial->series);
}

/* --- within a run --- */

void trial_begin(Trial *trial)
{
    trial->mark = watch_mark(&trial->fixture);
    trial->start = sim_now(trial->fixture.sim);
}

double trial_ms(const Trial *trial, SimTime time)
{
    return (double)(time - trial->start) / (double)SIM_MS;
}

double trial_note_first(Trial *trial, const char *key, TraceType type, HostId host)
{
    TraceRecord record;
    if (!watch_first(&trial->fixture, trial->mark, type, host, &record)) return 0;
    series_note(&trial->series, key, trial_ms(trial, record.time));
    return trial_ms(trial, record.time);
}

double trial_fail_ms(const Trial *trial, HostId host)
{
    TraceRecord marked, told;
    bool has_marked = watch_first(&trial->fixture, trial->mark, TRACE_FAILED, host, &marked),
         is_told = watch_first(&trial->fixture, trial->mark, TRACE_FAIL_HEARD, host, &told);
    if (!has_marked && !is_told) return 0;
    return trial_ms(trial,
                    has_marked && (!is_told || marked.time < told.time) ? marked.time : told.time);
}

HostId trial_replica_of(const Trial *trial, HostId primary, HostId besides)
{
    for (HostId host = 0; host < trial->fixture.hosts; host++) {
        if (host != besides && watch_primary_of(&trial->fixture, host) == primary) return host;
    }
    return HOST_NONE;
}

uint16_t trial_slot_of(const Trial *trial, HostId primary)
{
    uint16_t slot = 0;
    while (slot < SLOT_COUNT - 1 && sim_owner(trial->fixture.sim, slot) != primary) slot++;
    return slot;
}

static bool all_know_heir(const Trial *trial, HostId old, uint16_t slot)
{
    const Sim *sim = trial->fixture.sim;
    HostId owner = sim_owner(sim, slot);
    if (owner == HOST_NONE || owner == old) return false;
    for (HostId host = 0; host < trial->fixture.hosts; host++) {
        if (sim_host_status(sim, host) != PROCESS_RUNNING) continue;
        if (sim_owner_seen(sim, host, slot) != sim_host_node(sim, owner)) return false;
    }
    return true;
}

bool trial_await_heir(Trial *trial, HostId old, uint16_t slot)
{
    while (!all_know_heir(trial, old, slot)) {
        if (sim_now(trial->fixture.sim) > trial->start + LIMIT) return false;
        fixture_run(&trial->fixture, 10 * SIM_MS);
    }
    return true;
}

bool trial_await_replica(Trial *trial, HostId host, const char *key)
{
    while (!(watch_self(&trial->fixture, host).flags & FLAG_REPLICA)) {
        if (sim_now(trial->fixture.sim) > trial->start + 10 * SIM_SEC) return false;
        fixture_run(&trial->fixture, SIM_MS);
    }
    series_note(&trial->series, key, trial_ms(trial, sim_now(trial->fixture.sim)));
    return true;
}
