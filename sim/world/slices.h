/* slices.h -- A slice limits the simulator's work between two frames, so that the window stays responsive. With 2,000
 * nodes, a keyframe or the events of one microsecond can take 0.4 s. The trace is the same as without slices. */
#ifndef WORLD_SLICES_H
#define WORLD_SLICES_H

#include "sim/world/sim.h"

#define SLICE_SIM_WORK 200U  /* the work after which a slice ends; see sim_work */
#define SLICE_EFFECTS  1000U /* a turn with more effects is split to let the window draw */
#define SLICE_KEYS     2000U /* the most keys of a server that one slice saves, loads or frees */

/* Returns the number of events run, effects carried out and keys handled in parts so far, as a measure of work. */
uint64_t sim_work(const Sim *sim);
/* Returns how often a key of any server was visited: looked up, added, changed, removed, rehashed or listed. */
uint64_t sim_key_visits(const Sim *sim);

/* Limits the work until sim_end_slice, so that the window can draw in time. sim_run_until and sim_run_to_notice may
 * then return at `last_work`, or within a turn or keyframe, with the clock at the last event; so may a command. */
void sim_begin_slice(Sim *sim, uint64_t last_work);
bool sim_end_slice(Sim *sim); /* lifts the work limit; true if it cut some work short */

/* Continues a turn or keyframe that was interrupted to let the window draw; to its end if no work limit is set. */
void sim_continue_event(Sim *sim);
bool sim_has_incomplete_turn(const Sim *sim);
bool sim_has_incomplete_keyframe(const Sim *sim);
/* Continues a keyframe that was interrupted to let the window draw. Returns true when it is complete. */
bool sim_continue_keyframe(Sim *sim);

/* Returns true while a CMD_FORM or CMD_KILL is incomplete. The Sim must then not be run, changed or saved; its trace
 * can be read. */
bool sim_has_incomplete_command(const Sim *sim);
bool sim_is_forming(const Sim *sim); /* the same, for CMD_FORM only */
void sim_continue_command(Sim *sim); /* continues that command; to its end without a work limit */

#endif
