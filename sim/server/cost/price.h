/* price.h -- These functions charge the CPU time of commands that report on the server or the cluster, such as INFO and
 * CLUSTER NODES. Unlike the costs in cost.h, that time grows with the server's state and differs between versions.
 * prices.def has the measured times. */
#ifndef SERVER_PRICE_H
#define SERVER_PRICE_H

#include "sim/server/server_internal.h"

typedef enum Price {
#define PRICE(NAME, redis_7_0, redis_8_6, valkey_9_1, what) PRICE_##NAME,
#include "sim/server/cost/prices.def"
#undef PRICE
} Price;

/* Adds to the request's CPU time the cost of `count` operations of the kind `price`, as measured in prices.def. */
void price_add(const Request *request, Price price, uint64_t count);

/* Where the reply to a request begins in the client's buffer. */
typedef struct ReplyStart {
    uint32_t size, bulks;
} ReplyStart;

static inline ReplyStart price_reply_start(const Request *request)
{
    return (ReplyStart){request->client->reply.out.size, request->client->reply.bulks};
}

/* Marks the reply as copied from a cache, so that no CPU time is charged for formatting its bulk strings. */
static inline void price_reply_as_block(const Request *request, ReplyStart start)
{
    request->client->reply.bulks = start.bulks;
}

/* Charges CPU time for each bulk string after the first in the reply to a command such as CONFIG GET. */
void price_add_texts(const Request *request, ReplyStart start);
/* Charges a CLUSTER subcommand, such as NODES, the CPU time for the slots and nodes that it has visited. */
void price_add_topology(const Request *request, ReplyStart start);

#endif
