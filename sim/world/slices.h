/* slices.h -- A slice limits the simulator's work between two frames, so that the window stays responsive. With 2,000
 * nodes, a keyframe or the events of one microsecond can take 0.4 s. The trace is the same as without slices. */
#ifndef WORLD_SLICES_H
#define WORLD_SLICES_H

#include "sim/world/sim.h"

#define SLICE_EFFECTS 1000U /* a turn with more effects may be spread over several frames */

/* Returns the number of events run plus effects carried out so far, as a measure of work. */
uint64_t sim_work(const Sim *sim);

/* Limits the work until sim_end_slice. sim_run_until and sim_run_to_notice may then return early, when sim_work reaches
 * `last_work` or within a turn or keyframe, with the clock at the last event. sim_submit may leave a CMD_FORM
 * incomplete. */
void sim_begin_slice(Sim *sim, uint64_t last_work);
bool sim_end_slice(Sim *sim); /* lifts the work limit; true if it cut some work short */

/* Continues the turn or keyframe that the last event left incomplete: one part under a work limit, otherwise all. */
void sim_continue_event(Sim *sim);
bool sim_has_incomplete_turn(const Sim *sim);
bool sim_has_incomplete_keyframe(const Sim *sim);
/* Continues an incomplete keyframe: one part under a work limit, otherwise all. Returns true when it is complete. */
bool sim_continue_keyframe(Sim *sim);

/* Returns true while CMD_FORM is still building a cluster. The Sim must then not be run, changed or saved. */
bool sim_is_forming(const Sim *sim);
void sim_continue_forming(Sim *sim); /* continues CMD_FORM: one part under a work limit, else all */

#endif
