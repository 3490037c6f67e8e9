/* slotmove.h -- the atomic slot migration of Valkey 9, played as it was measured
 * (tests/real/fidelity/oracle/valkey9), for `make test` and `make fidelity`. */
#ifndef REAL_REPLAY_SLOTMOVE_H
#define REAL_REPLAY_SLOTMOVE_H

#include "tests/real/replay/replay.h"

/* Every row of atomic_replies.json; those that differ are printed. */
ReplayResult slotmove_replay_replies(void);

/* A fate is a text: the owners in the end, the list of migrations of each node, the number of new epochs, whether the
 * writes of the source had to wait for the end of the pause, and whether writes were lost.
 * `run` is one of atomic_faults.json. */
void slotmove_measured_fate(const cJSON *run, Text *fate);
/* What comes of the same fault in the same phase. */
void slotmove_play_fate(const cJSON *run, uint64_t seed, Text *fate);

#endif
