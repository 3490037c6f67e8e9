/* standstill.h -- what lies in the kernels while a process does not read: it is frozen, loads its
 * data or is busy (protocol.md §17.4).
 *
 * Connections are established without the process. When its event loop goes on, its first round
 * reads the connections that it has and accepts the new ones; then its timers run; what waits on
 * the new connections is read after that. So a primary that was stopped answers late writes before
 * it hears that it was replaced. */
#ifndef WORLD_STANDSTILL_H
#define WORLD_STANDSTILL_H

#include "sim/world/world.h"

/* A connection was established: its acceptor may stand still. */
void standstill_note(Sim *sim, const NetHappening *connected);
/* The event loop of the host goes on. */
void standstill_end(Sim *sim, Host *host);
/* A tick is due while inputs wait: it comes when these are read, however many follow them. */
void standstill_end_round(Host *host);
/* Counts one input of such a round. True once, when the round is over and a tick is due. */
bool standstill_is_tick_next(Host *host);
/* The process of `sender` is gone, or has closed the connection whose other end is `only`. What it had written and
 * `host` has not read lies in the buffers of the kernels; what was more than fits there had never left the process,
 * and is lost. */
void standstill_drop_unsent(Sim *sim, HostId host, HostId sender, LinkId only);

#endif
