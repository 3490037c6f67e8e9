/* outbound.h -- connections that a server opens itself, as a client of another one: MIGRATE, atomic slot migration.
 *
 * A server wishes (open, send, close); the world carries that out at the end of the turn and tells,
 * in later turns, what came of it. The command that waits for such an answer blocks the whole
 * process, as redis-server does: outbound_hold stops everything but these connections until
 * outbound_release or the given time, when CONN_LATE is told. */
#ifndef SERVER_OUTBOUND_H
#define SERVER_OUTBOUND_H

#include "sim/base/array.h"
#include "sim/base/conn.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"
#include "sim/cluster/node.h"

typedef struct Server Server;

/* Counts from 1 in the life of a server. */
typedef uint32_t OutboundId;

typedef struct OutboundWish {
    ConnWish kind;
    OutboundId id;
    uint32_t ip;   /* OPEN */
    uint16_t port; /* OPEN */
    Text bytes;    /* SEND; belongs to whoever takes the wish */
    SimSpan delay; /* SEND: it leaves so much later, as a child process sends it */
} OutboundWish;

typedef struct OutboundNews {
    ConnNews kind; /* CLOSED: the id is over; LATE: the hold is, id 0 */
    OutboundId id;
    Slice bytes; /* BYTES, until the call returns */
} OutboundNews;

/* The command that uses the connections; it may wish and release in turn. */
typedef void OutboundListener(Server *server, const OutboundNews *news, NodeEnv *env);

/* Part of a Server. */
typedef struct Outbound {
    ARRAY_OF(OutboundListener *) listeners; /* by OutboundId - 1 */
    OutboundListener *holder;               /* hears that the hold is over */
    ARRAY_OF(OutboundWish) wishes;
    uint32_t wish_head;
    OutboundId last_id;
    SimTime held_until; /* 0: not held */
} Outbound;

/* For the server's commands. The listener hears of this connection. */
OutboundId outbound_open(Server *server, uint32_t ip, uint16_t port, OutboundListener *listener);
void outbound_send(Server *server, OutboundId id, Slice bytes);
void outbound_send_later(Server *server, OutboundId id, Slice bytes, SimSpan delay);
void outbound_close(Server *server, OutboundId id);
void outbound_hold(Server *server, SimTime until, OutboundListener *listener);
void outbound_release(Server *server);

/* For the world. */
void outbound_tell(Server *server, const OutboundNews *news, NodeEnv *env);
bool outbound_next_wish(Server *server, OutboundWish *wish); /* in order; false: no more */
SimTime outbound_held_until(const Server *server);           /* 0: not held */
void outbound_deinit(Server *server);

#endif
