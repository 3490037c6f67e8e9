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
    HostId client; /* the sender; HOST_NONE if the operator sent the command */
    HostId node;   /* HOST_NONE if the client library knows no node for the key */
    uint64_t sent; /* the record of the request; for a redirected request, that of the redirect */
    SimTime sent_at;
    uint64_t ended; /* the record of the reply or the failure; 0 while waiting */
    SimTime ended_at;
    bool has_reply;     /* false while waiting, and after a connection error or a timeout */
    bool is_refused;    /* no reply, because the machine refused the connection */
    ClientEnd end;      /* the outcome; CLIENT_LOST if there was no reply */
    bool is_ask;        /* the reply is ASK */
    bool is_asking;     /* the client sent ASKING just before; that is not listed separately */
    char reply_type;    /* the first character of the reply in RESP, such as ':'; else 0 */
    HostId redirect_to; /* the node that a MOVED or ASK reply names; else HOST_NONE */
    /* The command as sent, and its first key (or empty). Both are borrowed from the trace. */
    TraceText command, key;
    /* The request's label, such as "GET cart:mia", "ASKING, GET cart:mia" or "MIGRATE n4 cart:mia". */
    char request[EXCHANGE_LABEL_SIZE];
    /* The reply's label, such as "tea", "(nil)", "MOVED 1191 n1" or "TRYAGAIN"; empty if there is no reply. */
    char reply[EXCHANGE_LABEL_SIZE];
} Exchange;

/* Returns true to keep a request-reply pair in a search. Its labels, `is_asking` and `redirect_to` are not set yet. */
typedef bool ExchangeFilter(const Exchange *exchange, const void *context);

typedef struct ExchangeQuery {
    uint64_t after, until;  /* the records above `after` and up to `until` are searched */
    bool skips_operator;    /* omit the operator's commands; a resharding has thousands of them */
    ExchangeFilter *filter; /* selects the exchanges to return; NULL selects all */
    const void *context;
} ExchangeQuery;

/* Writes the last `most` request-reply pairs that match the query, oldest first, and returns their number. Only the
 * last 2,000 requests are examined. `state` provides the names and addresses of hosts. */
uint32_t exchanges_last(const RunIndex *index, const TraceState *state, const ExchangeQuery *query,
                        Exchange *exchanges, uint32_t most);

#endif
