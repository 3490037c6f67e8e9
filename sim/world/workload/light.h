/* light.h -- This module simulates aggregated ("light") requests, which make high request rates affordable. A workload
 * with a weight sends only one in so many requests in full, and the others are aggregated (sim/client/workload.h).
 *
 * An aggregated request joins a node's queue as a full one does, first come, first served. It crosses the network,
 * waits for its turn, keeps the process busy for as long as the last full request of the same kind did, and its reply
 * travels back. But it has no bytes, and nothing is executed. So queues are as long as if all requests were sent, at a
 * fraction of the work.
 *
 * Aggregated requests have their own event queue. light_run plays it up to the next event of the main queue, so that
 * neither gets ahead of the other. While requests wait in the inbox of a busy process, aggregated requests that arrive
 * later wait behind them (Host.light_waits).
 *
 * A request that the node would not simply answer (it is down, frozen or cut off, does not own the slot, or refused the
 * last full request) is sent in full as a probe ("messenger"), one for each slot at a time. Requests for the same slot
 * that arrive meanwhile get the outcome of that probe. */
#ifndef WORLD_LIGHT_H
#define WORLD_LIGHT_H

#include "sim/world/world.h"

/* Advances the aggregated (timing-only) requests to the next event of the main queue, but not beyond `until`. */
void light_play(Sim *sim, SimTime until);
static inline void light_run(Sim *sim, SimTime until)
{
    if (sim->light.queue) light_play(sim, until);
}

/* Advances the aggregated (timing-only) requests to the present. Call this before a Command is executed. */
static inline void light_catch_up(Sim *sim)
{
    SimTime now = sim->now;
    light_run(sim, now);
    sim->now = now;
}

/* --- called by workloads.c --- */
void light_begin(Sim *sim, uint32_t workload); /* enables timing-only requests for it */
void light_next(Sim *sim, uint32_t workload, uint32_t loop, SimTime time);
void light_stream(Sim *sim, uint32_t workload, uint64_t stream, SimTime time);
/* Reports the outcome of a request that was sent in full on behalf of timing-only requests, which share it. */
void light_arrived(Sim *sim, uint32_t request, LightEnd end, const Met *met);

/* --- called during the turns of a process --- */
/* The next three measure the size and CPU time of a request sent in full, which aggregated requests then reuse. They
 * are called when the process reads a client's bytes, when it replies, and when its turn ends. */
void light_note_request(Sim *sim, Host *host, uint32_t conn, Slice bytes);
void light_note_reply(Sim *sim, Host *host, uint32_t conn, Slice bytes);
void light_end_turn(Sim *sim, HostId host, SimSpan took);
/* Serves the aggregated (timing-only) requests whose predecessors in the host's inbox have now been read. */
void light_serve_waiting(Sim *sim, HostId host);
/* Releases the aggregated (timing-only) requests that wait at a process. Call this when it is frozen or ends. */
void light_stop(Sim *sim, Host *host);

#endif
