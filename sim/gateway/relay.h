/* relay.h -- A Relay carries the two byte streams between a real client and its node. Nodes do not know the command
 * SLOTSCOPE, so the relay answers it as if the node did: in order, with the node's users, and inside transactions
 * (docs/reference/slotscope-command.md).
 *
 * Normally the bytes pass through unchanged. A SLOTSCOPE request waits in a queue, with everything behind it, until the
 * node has executed all earlier requests and their replies have been sent. A frozen node executes nothing, so its
 * queued SLOTSCOPE requests run at once, and only their replies wait. */
#ifndef GATEWAY_RELAY_H
#define GATEWAY_RELAY_H

#include "sim/gateway/control.h"
#include "sim/gateway/split.h"

typedef struct RelaySink {
    /* Sends bytes to the node. `requests` is the number of requests that end in them. */
    void (*pass)(void *state, Slice bytes, uint64_t requests);
    void (*finish)(void *state);            /* half-closes the connection to the node */
    void (*send)(void *state, Slice bytes); /* sends bytes to the client */
    bool (*is_congested)(void *state);      /* true if the client has many unread replies */
} RelaySink;

typedef struct RelayItem RelayItem; /* a piece of a client's input that waits; opaque */

typedef struct RelayItems { /* a linked list of queued input from the client */
    RelayItem *first, *last;
    uint32_t count;
} RelayItems;

typedef struct Relay {
    const Control *control;
    const RelaySink *sink;
    void *state; /* the first argument of the RelaySink callbacks */
    HostId host;
    uint32_t conn;
    Split split;
    uint64_t counted; /* how many of the client's requests were passed to the node or queued */
    bool sent_multi;  /* the client has sent MULTI, and no EXEC or DISCARD since */

    RelayItems queue;
    RelayItem *scanned; /* how far the queue was searched for SLOTSCOPE while the node is frozen */
    uint64_t queued_bytes;

    uint64_t passed;    /* bytes passed to the node */
    uint64_t settled;   /* the bytes passed to the node when it last had nothing to answer */
    uint64_t forwarded; /* bytes forwarded from the node to the client */
    bool has_limit;     /* the node's output stops at Relay.limit, for a reply of the gateway */
    uint64_t limit;
    Text held;           /* the node's output that is held back until the gateway has replied */
    uint32_t drop_lines; /* the node's replies to drop, for AUTHs that the gateway answered */

    Text user;          /* the client's ACL user; empty if it has not authenticated */
    bool has_own_login; /* the gateway has accepted a login that the node has not executed yet */
    Text unsent_login;  /* an AUTH answered for a frozen node, which the node has yet to get */
    uint8_t protocol;

    RelayItems transaction; /* SLOTSCOPE requests between MULTI and EXEC */
    bool is_aborted;        /* a SLOTSCOPE inside MULTI was refused, so EXEC must fail */
} Relay;

/* Sets up the relay for the connection `conn` to `host`. `control`, `sink` and `state` are borrowed. */
void relay_init(Relay *relay, const Control *control, const RelaySink *sink, void *state,
                HostId host, uint32_t conn);
void relay_deinit(Relay *relay);
/* Forwards or queues input from the client, up to `most` requests for the node. Returns the number of bytes taken. */
uint32_t relay_take(Relay *relay, Slice bytes, uint32_t most);
void relay_finish(Relay *relay); /* call this when the client has shut down its sending side */
/* Forwards bytes from the node to the client. It never executes a SLOTSCOPE request or changes the run. */
void relay_give(Relay *relay, Slice bytes);
void relay_end(Relay *relay); /* call this when the node has closed the connection */
/* Returns true if requests wait because of a SLOTSCOPE. If so, call relay_advance after each step of the simulation. */
bool relay_is_waiting(const Relay *relay);
void relay_advance(Relay *relay);

#endif
