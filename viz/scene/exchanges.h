/* exchanges.h -- This module pairs the requests of a script with their replies, and gives them short labels for the
 * figures.
 *
 * An exchange is one request of a script to one node: a command on a connection, a command of the operator, or one hop
 * of a command that a client library has followed through redirects. The operations of workloads are not exchanges (see
 * RunIndex.clients). */
#ifndef SCENE_EXCHANGES_H
#define SCENE_EXCHANGES_H

#include "sim/trace/state/state.h"
#include "viz/scene/run_index.h"

#define EXCHANGE_LABEL_SIZE 64

typedef struct Exchange {
    HostId client; /* HOST_NONE for the operator */
    HostId node;   /* HOST_NONE if the client library knows no node for the key */
    uint64_t sent; /* the record of the request; for a later hop, the redirect that caused it */
    SimTime sent_at;
    uint64_t ended; /* the record of the reply or the failure; 0 while waiting */
    SimTime ended_at;
    bool has_reply;     /* false while waiting, and after a connection error or a timeout */
    bool is_refused;    /* no reply, because the machine refused the connection */
    ClientEnd end;      /* CLIENT_LOST without a reply */
    bool is_ask;        /* the reply is ASK */
    bool is_asking;     /* the request follows ASKING, which is not listed separately */
    char reply_type;    /* the first character of the reply in RESP, such as ':'; else 0 */
    HostId redirect_to; /* of MOVED and ASK; else HOST_NONE */
    /* The command as sent, and its first key (or empty). Both are borrowed from the trace. */
    TraceText command, key;
    char request
        [EXCHANGE_LABEL_SIZE]; /* "GET cart:mia", "ASKING, GET cart:mia", "MIGRATE n4 cart:mia" */
    char reply
        [EXCHANGE_LABEL_SIZE]; /* "tea", "(nil)", "MOVED 1191 n1", "TRYAGAIN"; empty without one */
} Exchange;

/* Returns true to keep an exchange. The labels, `is_asking` and `redirect_to` are not filled in yet. */
typedef bool ExchangeFilter(const Exchange *exchange, const void *context);

typedef struct ExchangeQuery {
    uint64_t after, until;  /* the records above `after` and up to `until` are searched */
    bool skips_operator;    /* faster than a filter: a resharding has thousands of commands */
    ExchangeFilter *filter; /* NULL keeps all exchanges */
    const void *context;
} ExchangeQuery;

/* Writes the last `most` exchanges that match the query, oldest first, and returns their number. Only the last 2,000
 * requests are examined. `state` provides the names and addresses of hosts. */
uint32_t exchanges_last(const RunIndex *index, const TraceState *state, const ExchangeQuery *query,
                        Exchange *exchanges, uint32_t most);

#endif
