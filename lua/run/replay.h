/* replay.h -- This module simulates the commands of a trace again, and checks that this version of Slotscope reproduces
 * the run. That recovers the state that a trace does not store. */
#ifndef RUN_REPLAY_H
#define RUN_REPLAY_H

#include "sim/world/sim.h"

/* The commands of another version may fail an assertion. A guard calls `step` in a copy of the process, and returns
 * its result, or false if it crashes. */
typedef bool ReplayGuard(bool (*step)(void *state), void *state);

typedef struct Replay {
    Sim *sim; /* NULL: this version does not reproduce the trace */
    /* The fields below are private to replay.c. */
    ReplayGuard *guard;
    bool has_begun;
    uint32_t command;  /* the index of the next command in the trace */
    uint64_t compared; /* the number of simulated records at the last comparison */
} Replay;

/* Returns a replay at time 0. With a guard, each step is first tried through the guard, and the trace must be complete.
 * The caller destroys `sim`. */
Replay replay_create(const Trace *recorded, ReplayGuard *guard);
/* Advances towards `until` by about `events_max` events. If the run differs, `sim` is destroyed and becomes NULL. */
void replay_advance(Replay *replay, const Trace *recorded, SimTime until, uint64_t events_max);
/* Combines replay_create and replay_advance. Returns the simulator at `until`, or NULL if the run differs. */
Sim *replay_until(const Trace *recorded, SimTime until, ReplayGuard *guard);
/* Returns true if this version reproduces the whole trace. The simulation runs only inside the guard. */
bool replay_is_same(const Trace *recorded, const SpillDevice *spill, ReplayGuard *guard);
/* Replays a reproducible trace at level 1 or higher, and returns the simulator at `until`. */
Sim *replay_with_decisions(const Trace *recorded, SimTime until, Error *err);

/* Returns when a simulation first differs from a trace in its records up to `level`. Returns SIM_TIME_NEVER if they
 * agree for as long as both last. */
SimTime replay_divergence(const Trace *recorded, const Sim *sim, int level);
/* Appends a scenario that submits the commands of the trace from `path`. Run it with the seed of that trace. */
bool replay_write_scenario(const Trace *recorded, const char *path, Text *out, Error *err);

#endif
