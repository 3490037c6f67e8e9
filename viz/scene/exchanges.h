/* exchanges.h -- requests and their replies, as pairs with short labels.
 *
 * An exchange is one request of a script to one node: a command on a connection, a command of the
 * operator, or one hop of a command that a client library has followed through redirects. The operations
 * of workloads are not exchanges (see RunIndex.clients). */
#ifndef SCENE_EXCHANGES_H
#define SCENE_EXCHANGES_H

#include "sim/trace/state/state.h"
#include "viz/scene/run_index.h"

#define EXCHANGE_LABEL_SIZE 64

typedef struct Exchange {
    HostId client; /* HOST_NONE: the operator */
    HostId node;   /* HOST_NONE: a library that knows no node for the key */
    uint64_t sent; /* the record of the request; for a later hop, the redirect that caused it */
    SimTime sent_at;
    uint64_t ended; /* the record of the reply or the failure; 0: still pending */
    SimTime ended_at;
    bool has_reply;         /* else it is pending, or its connection failed or timed out */
    bool is_refused;        /* no reply, because the machine refused the connection */
    ClientEnd end;          /* CLIENT_LOST without a reply */
    bool is_ask;            /* the reply is ASK */
    bool is_asking;         /* the request follows ASKING, which is not listed separately */
    char reply_type;        /* the first character of the reply in RESP, such as ':'; else 0 */
    HostId redirect_to;     /* of MOVED and ASK; else HOST_NONE */
    TraceText command, key; /* as sent, and its first key or empty; borrowed from the trace */
    char request
        [EXCHANGE_LABEL_SIZE]; /* "GET cart:mia", "ASKING, GET cart:mia", "MIGRATE n4 cart:mia" */
    char reply
        [EXCHANGE_LABEL_SIZE]; /* "tea", "(nil)", "MOVED 1191 n1", "TRYAGAIN"; empty without one */
} Exchange;

/* It sees everything but the labels, `is_asking` and `redirect_to`. */
typedef bool ExchangeFilter(const Exchange *exchange, const void *context);

typedef struct ExchangeQuery {
    uint64_t after, until;  /* requests above `after`; nothing later than `until` is reported */
    bool skips_operator;    /* faster than a filter: a resharding has thousands of commands */
    ExchangeFilter *filter; /* NULL: all count */
    const void *context;
} ExchangeQuery;

/* Writes the last `most` exchanges that count, oldest first, and returns their number. Only the last 2,000
 * requests are examined. `state` provides the names and addresses of hosts. */
uint32_t exchanges_last(const RunIndex *index, const TraceState *state, const ExchangeQuery *query,
                        Exchange *exchanges, uint32_t most);

#endif
