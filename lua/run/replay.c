/* replay.c -- This file simulates the commands of a trace again, and compares the result with the trace (replay.h). */
#include "lua/run/replay.h"

#include "lua/codegen/codegen.h"
#include "lua/eval/redis_script.h"
#include "sim/trace/narration/told.h"
#include "sim/trace/record.h"

#define STEP (20 * SIM_MS) /* a replay checks its event budget after this much virtual time */

static SimConfig config_of(const Trace *recorded)
{
    SimConfig config = sim_config_of(recorded);
    config.scripts = redis_script_engine();
    return config;
}

/* --- the comparison --- */

static SimTime time_of(const Trace *trace, uint64_t seq)
{
    TraceRecord record = {.time = SIM_TIME_NEVER};
    if (seq <= trace_count(trace)) trace_get(trace, seq, &record);
    return record.time;
}

/* Records that one trace lacks at its very end are no divergence: a run can stop between records of the same time. */
SimTime replay_divergence(const Trace *recorded, const Sim *sim, int level)
{
    TraceDifference found;
    if (!trace_replay_difference(recorded, sim_trace(sim), level, &found)) return SIM_TIME_NEVER;
    SimTime stored = time_of(recorded, found.first);
    SimTime simulated = time_of(sim_trace(sim), found.second);
    if (stored == SIM_TIME_NEVER && simulated >= trace_end(recorded)) return SIM_TIME_NEVER;
    if (simulated == SIM_TIME_NEVER && stored >= sim_now(sim)) return SIM_TIME_NEVER;
    return stored < simulated ? stored : simulated;
}

static bool reproduces(const Sim *sim, const Trace *recorded)
{
    return replay_divergence(recorded, sim, 2) == SIM_TIME_NEVER;
}

/* --- in steps --- */

Replay replay_create(const Trace *recorded, ReplayGuard *guard)
{
    SimConfig config = config_of(recorded);
    return (Replay){.sim = sim_create(&config, NULL), .guard = guard};
}

typedef struct Advance {
    Replay *replay;
    const Trace *recorded;
    SimTime until;
    uint64_t events_max;
} Advance;

static bool simulate_part(void *state)
{
    const Advance *advance = state;
    Sim *sim = advance->replay->sim;
    uint64_t first = sim_event_count(sim);
    do {
        SimTime next = advance->until > sim_now(sim) + STEP ? sim_now(sim) + STEP : advance->until;
        if (!sim_replay_commands(sim, advance->recorded, &advance->replay->command, next, NULL))
            return false;
        if (next >= sim_now(sim)) sim_run_until(sim, next);
    } while (sim_now(sim) < advance->until && sim_event_count(sim) - first < advance->events_max);
    return true;
}

/* Checks the replay against the recorded trace. To save time, it compares only when the replay has grown by 25%. */
static bool still_reproduces(Replay *replay, const Trace *recorded)
{
    uint64_t count = trace_count(sim_trace(replay->sim));
    if (replay->is_own || count <= replay->compared + replay->compared / 4) return true;
    replay->compared = count;
    return reproduces(replay->sim, recorded);
}

void replay_advance(Replay *replay, const Trace *recorded, SimTime until, uint64_t events_max)
{
    Advance advance = {replay, recorded, until, events_max};
    if (!replay->sim || (replay->guard && replay->has_begun && until <= sim_now(replay->sim)))
        return;
    replay->has_begun = true;
    bool is_safe = !replay->guard || replay->guard(simulate_part, &advance);
    if (is_safe && simulate_part(&advance) && still_reproduces(replay, recorded)) return;
    sim_destroy(replay->sim);
    replay->sim = NULL;
}

typedef struct Reach {
    Replay *replay;
    const Trace *recorded;
    Moment until;
} Reach;

static bool simulate_instant(void *state)
{
    const Reach *reach = state;
    return sim_replay_records(reach->replay->sim, reach->recorded, &reach->replay->command,
                              reach->until.seq, reach->until.time);
}

bool replay_reach(Replay *replay, const Trace *recorded, Moment until, uint64_t events_max)
{
    Reach reach = {replay, recorded, until};
    bool is_within = until.time > 0 && until.seq < trace_last_at(recorded, until.time);
    SimTime time = until.time - is_within;
    if (replay->sim && sim_now(replay->sim) <= time)
        replay_advance(replay, recorded, time, events_max);
    if (!replay->sim) return true;
    if (sim_now(replay->sim) < time) return false;
    bool is_safe = !is_within || !replay->guard || replay->guard(simulate_instant, &reach);
    if (is_safe && (!is_within || simulate_instant(&reach))) {
        uint64_t count = trace_count(sim_trace(replay->sim));
        if (replay->is_own ? count >= until.seq && count <= trace_last_at(recorded, until.time)
                           : reproduces(replay->sim, recorded))
            return true;
    }
    sim_destroy(replay->sim);
    replay->sim = NULL;
    return true;
}

Sim *replay_until(const Trace *recorded, SimTime until, ReplayGuard *guard)
{
    Replay replay = replay_create(recorded, guard);
    replay_advance(&replay, recorded, until, UINT64_MAX);
    return replay.sim;
}

/* --- the whole trace --- */

typedef struct Whole {
    const Trace *recorded;
    const SpillDevice *spill;
} Whole;

/* Replays the whole trace, and returns whether the result is the same. If the hashes of the two traces differ, their
 * records are compared, because a hash also covers the program version and the format. */
static bool simulate_whole(void *state)
{
    const Whole *whole = state;
    const Trace *recorded = whole->recorded;
    SimConfig config = config_of(recorded);
    config.spill = whole->spill;
    Sim *sim = sim_replay(&config, recorded, trace_end(recorded), NULL);
    bool is_same =
        sim && (trace_hash(sim_trace(sim)) == trace_hash(recorded) || reproduces(sim, recorded));
    sim_destroy(sim);
    return is_same;
}

bool replay_is_same(const Trace *recorded, const SpillDevice *spill, ReplayGuard *guard)
{
    return guard(simulate_whole, &(Whole){recorded, spill});
}

Sim *replay_with_decisions(const Trace *recorded, SimTime until, Error *err)
{
    SimConfig config = config_of(recorded);
    if (config.trace_level == 0) config.trace_level = 1; /* does not change the run */
    return sim_replay(&config, recorded, until, err);
}

/* --- as a scenario --- */

bool replay_write_scenario(const Trace *recorded, const char *path, Text *out, Error *err)
{
    return codegen_scenario(recorded, text_file_name(path), redis_script_engine(), out, err);
}
