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
    void (*send)(void *state, Slice bytes); /* to the client */
    bool (*is_congested)(void *state);      /* true if the client has many unread replies */
} RelaySink;

typedef struct RelayItem RelayItem; /* sim/gateway/relay.c */

typedef struct RelayItems { /* a linked list */
    RelayItem *first, *last;
    uint32_t count;
} RelayItems;

typedef struct Relay {
    const Control *control;
    const RelaySink *sink;
    void *state; /* for the sink */
    HostId host;
    uint32_t conn;
    Split split;
    uint64_t counted; /* requests of `split` that were passed or queued */
    bool sent_multi;  /* of MULTI, EXEC and DISCARD, the client last sent MULTI */

    RelayItems queue;
    RelayItem *scanned; /* the last item that was looked at while the node was frozen; or NULL */
    uint64_t queued_bytes;

    uint64_t passed;    /* bytes passed to the node */
    uint64_t settled;   /* the value of `passed` when the node last had nothing to answer */
    uint64_t forwarded; /* bytes forwarded from the node to the client */
    bool has_limit;     /* the relay's own reply is due when `forwarded` reaches `limit` */
    uint64_t limit;
    Text held;           /* the node's bytes beyond the limit, held back */
    uint32_t drop_lines; /* replies of the node to drop, because the relay has already sent them */

    Text user;          /* empty: not authenticated */
    bool has_own_login; /* `user` follows from a request that the node has not executed */
    Text unsent_login;  /* an AUTH that the relay has answered for a frozen node */
    uint8_t protocol;

    RelayItems transaction; /* SLOTSCOPE requests between MULTI and EXEC */
    bool is_aborted;        /* a request in `transaction` was refused, so EXEC must fail */
} Relay;

/* `control`, `sink` and `state` are borrowed. */
void relay_init(Relay *relay, const Control *control, const RelaySink *sink, void *state,
                HostId host, uint32_t conn);
void relay_deinit(Relay *relay);
/* Takes bytes from the client, as split_take does. */
uint32_t relay_take(Relay *relay, Slice bytes, uint32_t most);
void relay_finish(Relay *relay); /* the client sends nothing more */
/* Takes bytes from the node. It never executes a SLOTSCOPE request or changes the run. */
void relay_give(Relay *relay, Slice bytes);
void relay_end(Relay *relay); /* the node has closed the connection */
/* While this is true, relay_advance must be called after each step of the run. */
bool relay_is_waiting(const Relay *relay);
void relay_advance(Relay *relay);

#endif
