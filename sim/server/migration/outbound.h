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
    uint32_t ip;   /* for CONN_OPEN: the address to connect to */
    uint16_t port; /* for CONN_OPEN: the port to connect to */
    Text bytes;    /* for CONN_SEND; the caller of outbound_next_wish frees the bytes */
    /* For CONN_SEND: the bytes leave after this delay, because a child process sends them. */
    SimSpan delay;
} OutboundWish;

typedef struct OutboundNews {
    ConnNews kind; /* CONN_CLOSED invalidates the id; CONN_LATE (id 0): MIGRATE timed out */
    OutboundId id;
    Slice bytes; /* for CONN_BYTES: the received data, valid only during the callback */
} OutboundNews;

/* A callback for the events of an outgoing connection. It may open, send and close, and resume a suspended server. */
typedef void OutboundListener(Server *server, const OutboundNews *news, NodeEnv *env);

/* The outbound connections of one Server. */
typedef struct Outbound {
    ARRAY_OF(OutboundListener *) listeners; /* each connection's callback, at OutboundId - 1 */
    OutboundListener *holder; /* the callback to notify if MIGRATE's wait for a reply times out */
    ARRAY_OF(OutboundWish) wishes;
    uint32_t wish_head;
    OutboundId last_id;
    SimTime held_until; /* when the server's blocking wait (MIGRATE) times out; 0 if it has none */
} Outbound;

/* Requests a connection to another server. `listener` receives the events of that connection. */
OutboundId outbound_open(Server *server, uint32_t ip, uint16_t port, OutboundListener *listener);
void outbound_send(Server *server, OutboundId id, Slice bytes);
void outbound_send_later(Server *server, OutboundId id, Slice bytes, SimSpan delay);
void outbound_close(Server *server, OutboundId id);
void outbound_hold(Server *server, SimTime until, OutboundListener *listener);
void outbound_release(Server *server);

/* Passes an event of an outgoing connection to its callback. Only sim/world calls this and the next two functions. */
void outbound_tell(Server *server, const OutboundNews *news, NodeEnv *env);
/* Takes the oldest queued request to open, send or close. Returns false if there is none. */
bool outbound_next_wish(Server *server, OutboundWish *wish);
SimTime outbound_held_until(const Server *server); /* when a blocking MIGRATE times out, or 0 */
void outbound_deinit(Server *server);

#endif
