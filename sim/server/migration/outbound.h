/* outbound.h -- This module manages the connections that a server opens to other servers, for MIGRATE and atomic slot
 * migration. A server never calls the network itself. It queues requests to open, send and close (OutboundWish);
 * sim/world executes them at the end of the turn, and reports the results as events (OutboundNews) in later turns.
 *
 * A command that waits for such an event blocks the whole process, as in redis-server. outbound_hold suspends
 * everything but these connections until outbound_release, or until its deadline, when CONN_LATE is reported. */
#ifndef SERVER_OUTBOUND_H
#define SERVER_OUTBOUND_H

#include "sim/base/array.h"
#include "sim/base/conn.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"
#include "sim/cluster/node.h"

typedef struct Server Server;

/* Identifies an outbound connection. Each server process counts from 1. */
typedef uint32_t OutboundId;

typedef struct OutboundWish {
    ConnAction kind;
    OutboundId id;
    uint32_t ip;   /* for CONN_OPEN */
    uint16_t port; /* for CONN_OPEN */
    Text bytes;    /* for CONN_SEND; the caller of outbound_next_wish frees the bytes */
    /* For CONN_SEND: the bytes leave after this delay, because a child process sends them. */
    SimSpan delay;
} OutboundWish;

typedef struct OutboundNews {
    ConnNews kind; /* after CONN_CLOSED the id is invalid; CONN_LATE ends the hold, and has id 0 */
    OutboundId id;
    Slice bytes; /* for CONN_BYTES; valid until the listener returns */
} OutboundNews;

/* A callback that receives the events of a connection. It may queue further requests, and call outbound_release. */
typedef void OutboundListener(Server *server, const OutboundNews *news, NodeEnv *env);

/* The outbound connections of one Server. */
typedef struct Outbound {
    ARRAY_OF(OutboundListener *) listeners; /* indexed by OutboundId - 1 */
    OutboundListener *holder;               /* receives CONN_LATE when the hold times out */
    ARRAY_OF(OutboundWish) wishes;
    uint32_t wish_head;
    OutboundId last_id;
    SimTime held_until; /* the deadline of the hold; 0 if the server is not suspended */
} Outbound;

/* The server's commands call the following functions. `listener` receives the events of the new connection. */
OutboundId outbound_open(Server *server, uint32_t ip, uint16_t port, OutboundListener *listener);
void outbound_send(Server *server, OutboundId id, Slice bytes);
void outbound_send_later(Server *server, OutboundId id, Slice bytes, SimSpan delay);
void outbound_close(Server *server, OutboundId id);
void outbound_hold(Server *server, SimTime until, OutboundListener *listener);
void outbound_release(Server *server);

/* sim/world calls the following functions. outbound_tell passes an event to its listener. */
void outbound_tell(Server *server, const OutboundNews *news, NodeEnv *env);
/* Takes the oldest queued request to open, send or close. Returns false if there is none. */
bool outbound_next_wish(Server *server, OutboundWish *wish);
SimTime outbound_held_until(const Server *server); /* 0 if the server is not suspended */
void outbound_deinit(Server *server);

#endif
