/* light.h -- light requests: those of a client with a weight that are not sent in full
 * (sim/client/workload.h).
 *
 * Each takes its place in the queue of a node as a full one does, first come, first served: it goes
 * over the network, waits for its turn, keeps the process busy as long as the last full request of
 * the same kind there, and its answer goes back. But it has no bytes, and nothing is executed. So a
 * queue is as long as if all were sent, at a fraction of the work.
 *
 * They have a queue of events of their own. light_run plays it up to the next event of the run, so
 * that neither sees the other's future. While requests wait in the inbox of a busy process, light
 * ones that come later wait behind them (Host.light_waits).
 *
 * What a node would not simply answer (it is down, frozen, cut off, does not own the slot, refused
 * the last full request) is sent in full by a messenger, one for each slot at a time. What comes
 * meanwhile for the same slot fares as the messenger does. */
#ifndef WORLD_LIGHT_H
#define WORLD_LIGHT_H

#include "sim/world/world.h"

/* Plays light requests until the next event of the run, and until `until` at most. */
void light_play(Sim *sim, SimTime until);
static inline void light_run(Sim *sim, SimTime until)
{
    if (sim->light.queue) light_play(sim, until);
}

/* Before something comes from outside: all that was to happen by now has happened. */
static inline void light_catch_up(Sim *sim)
{
    SimTime now = sim->now;
    light_run(sim, now);
    sim->now = now;
}

/* --- what workloads.c tells --- */
void light_begin(Sim *sim, uint32_t workload); /* it has a weight */
void light_next(Sim *sim, uint32_t workload, uint32_t loop, SimTime time);
void light_stream(Sim *sim, uint32_t workload, uint64_t stream, SimTime time);
/* A messenger is back. */
void light_arrived(Sim *sim, uint32_t request, LightEnd end, const Met *met);

/* --- what happens to a process --- */
/* It takes bytes of a client; it answers them; its turn is over and took so long. */
void light_note_request(Sim *sim, Host *host, uint32_t conn, Slice bytes);
void light_note_reply(Sim *sim, Host *host, uint32_t conn, Slice bytes);
void light_end_turn(Sim *sim, HostId host, SimSpan took);
/* What waits behind requests that it has taken now is served. */
void light_serve_waiting(Sim *sim, HostId host);
void light_stop(Sim *sim, Host *host); /* it is frozen, or gone */

#endif
