/* replay.h -- This module simulates the commands of a trace again, and checks that this version of Slotscope reproduces
 * the run. That recovers the state that a trace does not store. */
#ifndef RUN_REPLAY_H
#define RUN_REPLAY_H

#include "sim/trace/moment.h"
#include "sim/world/sim.h"

/* Replaying a trace of another Slotscope version can fail an assertion. To survive that, a ReplayGuard calls `step` in
 * a copy of the process, and returns its result, or false if it crashes. */
typedef bool ReplayGuard(bool (*step)(void *state), void *state);

typedef struct Replay {
    Sim *sim;    /* NULL: this version does not reproduce the trace */
    bool is_own; /* this process has recorded the trace, so the number of records is check enough */
    /* The fields below are private to replay.c. */
    ReplayGuard *guard;
    bool has_begun;
    uint32_t command;  /* the index of the next command in the trace */
    uint64_t compared; /* how many records `sim` had when last compared with the trace */
} Replay;

/* Returns a replay at time 0; the caller destroys its `sim`. If `guard` is not NULL, each advance is first tried in a
 * copy of the process, in case it crashes, and the trace must be complete. */
Replay replay_create(const Trace *recorded, ReplayGuard *guard);
/* Advances towards `until` by about `events_max` events. If the replay diverges, replay->sim is freed and set NULL. */
void replay_advance(Replay *replay, const Trace *recorded, SimTime until, uint64_t events_max);
/* Like replay_advance, but stops at the end of the event that writes record until.seq, even within an instant. Returns
 * true once it is there, or has diverged. */
bool replay_reach(Replay *replay, const Trace *recorded, Moment until, uint64_t events_max);
/* Replays the trace's commands up to `until`. Returns the simulator, or NULL if its run differs from the trace. */
Sim *replay_until(const Trace *recorded, SimTime until, ReplayGuard *guard);
/* Returns true if this Slotscope reproduces the whole trace. `guard` runs the simulation in a copy of the process. */
bool replay_is_same(const Trace *recorded, const SpillDevice *spill, ReplayGuard *guard);
/* Replays a reproducible trace up to `until`, and returns the simulator. A trace level of 0 is raised to 1, so that the
 * new trace records the decisions of the nodes. */
Sim *replay_with_decisions(const Trace *recorded, SimTime until, Error *err);

/* Returns the time at which the simulator's trace first differs from `recorded`, comparing only records with a trace
 * level up to `level`. Returns SIM_TIME_NEVER if the traces agree for as long as both last. */
SimTime replay_divergence(const Trace *recorded, const Sim *sim, int level);
/* Appends a Lua scenario that repeats the trace's commands, to be run with its seed. `path` is the trace's file. */
[[nodiscard]] bool replay_write_scenario(const Trace *recorded, const char *path, Text *out,
                                         Error *err);

#endif
