/* slices.h -- A slice limits the simulator's work between two frames, so that the window stays responsive. With 2,000
 * nodes, a keyframe or the events of one microsecond can take 0.4 s. The trace is the same as without slices. */
#ifndef WORLD_SLICES_H
#define WORLD_SLICES_H

#include "sim/world/sim.h"

#define SLICE_EFFECTS 1000U /* a turn with more effects is carried out in parts */

/* Returns the number of events and effects so far. One event can have thousands of effects. */
uint64_t sim_work(const Sim *sim);

/* Within a slice, sim_run_until and sim_run_to_notice may return early, with the clock at the last event: when
 * sim_work reaches `last_work`, or within a turn or a keyframe. sim_submit may leave a CMD_FORM incomplete. */
void sim_begin_slice(Sim *sim, uint64_t last_work);
bool sim_end_slice(Sim *sim); /* true if the slice ran out, or a turn or keyframe is incomplete */

/* Continues the work that the last event left incomplete: one part of it within a slice, otherwise all of it. */
void sim_continue_event(Sim *sim);
bool sim_has_incomplete_turn(const Sim *sim);
bool sim_has_incomplete_keyframe(const Sim *sim);
/* Continues an incomplete keyframe: one part within a slice, otherwise all. Returns true when the keyframe is
 * complete. */
bool sim_continue_keyframe(Sim *sim);

/* While a CMD_FORM is incomplete, the simulator must not be run, changed or saved. Its trace can be read. */
bool sim_is_forming(const Sim *sim);
void sim_continue_forming(Sim *sim); /* does one part within a slice, otherwise all */

#endif
