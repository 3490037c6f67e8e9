/* slices.h -- limits the simulator's work between two frames of a window. With 2,000 nodes, a keyframe or the events of
 * one microsecond can take 0.4 s. The trace is the same as without slices. */
#ifndef WORLD_SLICES_H
#define WORLD_SLICES_H

#include "sim/world/sim.h"

#define SLICE_EFFECTS 1000U /* a turn with more is carried out in parts */

/* The events and effects so far. One event can have thousands of effects. */
uint64_t sim_work(const Sim *sim);

/* Within a slice, sim_run_until and sim_run_to_notice may return early, with the clock at the last event: when
 * sim_work reaches `last_work`, or within a turn or a keyframe. sim_submit may leave a CMD_FORM incomplete. */
void sim_begin_slice(Sim *sim, uint64_t last_work);
bool sim_end_slice(Sim *sim); /* true if they have returned early, or either is incomplete */

/* Does a part of what the last event has left incomplete, or outside a slice the rest. */
void sim_continue_event(Sim *sim);
bool sim_has_incomplete_turn(const Sim *sim);
bool sim_has_incomplete_keyframe(const Sim *sim);
/* Writes a part of it, or outside a slice the rest. True if no keyframe is incomplete afterwards. */
bool sim_continue_keyframe(Sim *sim);

/* While a CMD_FORM is incomplete, the simulator must not be run, changed or saved. Its trace can be read. */
bool sim_is_forming(const Sim *sim);
void sim_continue_forming(Sim *sim); /* a part, or outside a slice the rest */

#endif
