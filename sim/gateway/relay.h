/* relay.h -- one connection of a real client to a node, as two streams of bytes. It answers SLOTSCOPE requests as if
 * the node did: in order, with the node's users, and inside transactions (docs/reference/slotscope-command.md).
 *
 * Normally the bytes pass through unchanged. A SLOTSCOPE request waits in a queue, with everything behind it, until
 * the node has executed all earlier requests and the client was sent their replies. A frozen node executes nothing,
 * so its queue is obeyed at once, and only the replies wait. */
#ifndef GATEWAY_RELAY_H
#define GATEWAY_RELAY_H

#include "sim/gateway/control.h"
#include "sim/gateway/split.h"

typedef struct RelaySink {
    void (*pass)(void *state, Slice bytes,
                 uint64_t requests);        /* to the node; so many requests end in them */
    void (*finish)(void *state);            /* the node gets nothing more */
    void (*send)(void *state, Slice bytes); /* to the client */
    bool (*is_congested)(void *state);      /* the client has not read much of what it was sent */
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
    bool sent_multi;  /* the last request about transactions was MULTI */

    RelayItems queue;
    RelayItem *scanned; /* the last item that was looked at while the node was frozen; or NULL */
    uint64_t queued_bytes;

    uint64_t passed;    /* bytes that the node was given */
    uint64_t settled;   /* `passed` when the node last had nothing left to answer */
    uint64_t forwarded; /* bytes of the node that the client was sent */
    bool has_limit;     /* a reply of ours is due when `forwarded` reaches `limit` */
    uint64_t limit;
    Text held;           /* bytes of the node beyond the limit */
    uint32_t drop_lines; /* replies of the node that the client has had from us */

    Text user;          /* empty: not authenticated */
    bool has_own_login; /* `user` follows from a request that the node has not executed */
    Text unsent_login;  /* an AUTH that we have answered for a frozen node */
    uint8_t protocol;

    RelayItems transaction; /* SLOTSCOPE requests between MULTI and EXEC */
    bool is_aborted;        /* one of them was refused */
} Relay;

/* `control`, `sink` and `state` are borrowed. */
void relay_init(Relay *relay, const Control *control, const RelaySink *sink, void *state,
                HostId host, uint32_t conn);
void relay_deinit(Relay *relay);
/* Takes bytes from the client, as split_take does. */
uint32_t relay_take(Relay *relay, Slice bytes, uint32_t most);
void relay_finish(Relay *relay); /* the client sends nothing more */
/* Takes bytes from the node. It neither obeys a request nor changes the run. */
void relay_give(Relay *relay, Slice bytes);
void relay_end(Relay *relay); /* the node has closed the connection */
/* While this is true, relay_advance must be called after each step of the run. */
bool relay_is_waiting(const Relay *relay);
void relay_advance(Relay *relay);

#endif
