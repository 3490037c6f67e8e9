/* replay.h -- simulates the commands of a trace again, and decides whether this version reproduces the run. */
#ifndef RUN_REPLAY_H
#define RUN_REPLAY_H

#include "sim/world/sim.h"

/* The commands of another version may fail an assertion. A guard calls `step` in a copy of the process, and returns
 * its result, or false if it crashes. */
typedef bool ReplayGuard(bool (*step)(void *state), void *state);

typedef struct Replay {
    Sim *sim; /* NULL: this version does not reproduce the trace */
    /* replay.c only */
    ReplayGuard *guard;
    bool has_begun;
    uint32_t command;  /* the next one of the trace */
    uint64_t compared; /* the number of simulated records at the last comparison */
} Replay;

/* A replay at time 0. With a guard, each step is tried there first, and the trace must be complete.
 * The caller destroys `sim`. */
Replay replay_create(const Trace *recorded, ReplayGuard *guard);
/* Advances towards `until` by about `events_max` events. If the run differs, `sim` is destroyed and becomes NULL. */
void replay_advance(Replay *replay, const Trace *recorded, SimTime until, uint64_t events_max);
/* Both at once: the simulator at `until`, or NULL. */
Sim *replay_until(const Trace *recorded, SimTime until, ReplayGuard *guard);
/* Does this version reproduce the whole trace? It is simulated only inside the guard. */
bool replay_is_same(const Trace *recorded, const SpillDevice *spill, ReplayGuard *guard);
/* For a trace that it does reproduce: the simulator at `until`, with records of at least level 1. */
Sim *replay_with_decisions(const Trace *recorded, SimTime until, Error *err);

/* When a simulation first differs from a trace in records up to `level`; SIM_TIME_NEVER if they are the same for as
 * long as both last. */
SimTime replay_divergence(const Trace *recorded, const Sim *sim, int level);
/* Appends a scenario that gives the commands of the trace at `path`. It must run with the seed of the trace. */
bool replay_write_scenario(const Trace *recorded, const char *path, Text *out, Error *err);

#endif
