/* live_replay.h -- A LiveReplay repeats a run that is still in progress, with another trace level. It provides records
 * that the trace of the run itself omits. replay.c implements it. */
#ifndef WORLD_LIVE_REPLAY_H
#define WORLD_LIVE_REPLAY_H

#include "sim/world/sim.h"

/* How far a run has come. The time alone is ambiguous, because many events and commands can share it. */
typedef struct RunPosition {
    SimTime time;
    uint64_t events;
    uint32_t commands;
} RunPosition;

typedef struct LiveReplay {
    Sim *sim;
    RunPosition position;
} LiveReplay;

RunPosition live_replay_position_of(Sim *run);
/* Returns a replay at the start of `run`. The caller must destroy its `sim`. */
LiveReplay live_replay_begin(const Sim *run, uint8_t level);
/* Returns true if the replay is already beyond this position. It cannot go back. */
bool live_replay_has_passed(const LiveReplay *replay, RunPosition position);
/* Advances the replay to a position that `run` has had. Returns false if the replay diverges. */
[[nodiscard]] bool live_replay_advance(LiveReplay *replay, const Sim *run, RunPosition position,
                                       Error *err);

#endif
