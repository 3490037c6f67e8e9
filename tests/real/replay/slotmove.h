/* slotmove.h -- These functions repeat the measurements of Valkey 9's atomic slot migration
 * (tests/real/fidelity/oracle/valkey9) in the simulator, for `make test` and `make fidelity`. */
#ifndef REAL_REPLAY_SLOTMOVE_H
#define REAL_REPLAY_SLOTMOVE_H

#include "tests/real/replay/replay.h"

/* Replays every row of atomic_replies.json, and prints those that differ. */
ReplayResult slotmove_replay_replies(void);

/* Describes the outcome of `run`, a run in atomic_faults.json: the final owners, each node's list of migrations, the
 * number of new epochs, whether the source's writes had to wait for the end of the pause, and whether writes were
 * lost. */
void slotmove_measured_fate(const cJSON *run, Text *fate);
/* Simulates the fault of `run` in the same phase of a migration, and describes the outcome in the same format. */
void slotmove_play_fate(const cJSON *run, uint64_t seed, Text *fate);

#endif
