/* key_slices.h -- These functions spread the saving, loading and freeing of a large keyspace over several slices
 * (slices.h), so that the window stays responsive. A million keys take up to a second.
 *
 * A server saves and loads in the middle of a turn, where it cannot be interrupted. So the keys are handled ahead, just
 * before the step of the turn that needs them, and that step finds the work done (sim/rdb/image.h).
 *
 * Each key_slices_defer_* function is called first in `step`. If it returns true, it has handled SLICE_KEYS keys and
 * suspended the turn (long_turn.h), and `step` must return; it is called again in the next slice. */
#ifndef WORLD_KEY_SLICES_H
#define WORLD_KEY_SLICES_H

#include "sim/world/world.h"

/* These wait for a save that a tick, the end of a turn, or this input is likely to make. The input is kept in
 * LongTurn.input. */
bool key_slices_defer_tick(Sim *sim, HostId host, TurnStep *step);
bool key_slices_defer_sleep(Sim *sim, HostId host, TurnStep *step);
bool key_slices_defer_input(Sim *sim, const NetHappening *input, TurnStep *step);
/* Waits for the load with which `step` begins: of the host's files, or of the copy from its primary. */
bool key_slices_defer_load(Sim *sim, HostId host, TurnStep *step);
/* Waits for the load of a server_take_copy. The facts of `env` are kept in LongTurn.facts. */
bool key_slices_defer_copy(Sim *sim, HostId host, const NodeEnv *env, TurnStep *step);
/* Waits until few keys are left in the memory of a process that has exited. */
bool key_slices_defer_exit(Sim *sim, HostId host, TurnStep *step);

/* Does a slice's share of the host's next save, outside a turn. Returns true if the rest can be done at once. */
bool key_slices_save(Sim *sim, HostId host);

#endif
