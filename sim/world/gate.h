/* gate.h -- clients outside the simulator: bytes in, bytes out (docs/howto/gateway.md).
 *
 * What comes from a client are commands, GATE_OPEN to GATE_CLOSE, recorded as all others: so a run
 * with real clients can be played again without them. Such a client sits on the machine of its
 * node. It reaches that node whatever is cut between the machines, and outlives its death.
 *
 *     sim_gate_listen(sim);
 *     sim_submit(sim, &(Command){.kind = CMD_GATE_OPEN, .host = n1, .u.number = 51234}, &conn, &err);
 *     sim_submit(sim, &(Command){.kind = CMD_GATE_SEND, .u.number = conn, .text = bytes}, NULL, &err);
 *     sim_run_until(...);
 *     while (sim_gate_next(sim, &news)) ...
 */
#ifndef WORLD_GATE_H
#define WORLD_GATE_H

#include "sim/base/slice.h"
#include "sim/world/sim.h"

typedef struct GateNews {
    uint32_t conn;
    Slice bytes; /* that came for the client; until the next call, or until the run goes on */
    bool ended;  /* the connection is over; nothing more comes */
    bool unread; /* ... and the server has not read all that the client has sent */
} GateNews;

/* Somebody will ask: from now on bytes for clients outside are kept until then. What they send is kept in the
 * trace only if it `records`; else the run cannot be played again, and lasts for days. */
void sim_gate_listen(Sim *sim, bool records);
bool sim_gate_next(Sim *sim, GateNews *news);
bool sim_gate_has_news(const Sim *sim);
/* The server has executed all whole requests that it got on this connection, and has the time for more. */
bool sim_gate_has_read(Sim *sim, uint32_t conn);
/* When the next event is due; SIM_TIME_MAX when there is none. */
SimTime sim_next_time(Sim *sim);

#endif
