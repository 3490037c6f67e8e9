/* twin_connect.h -- This module implements `twin --connect`: it collects the input of a twin from the nodes of a live
 * cluster. */
#ifndef CLI_TWIN_CONNECT_H
#define CLI_TWIN_CONNECT_H

#include "sim/base/array.h"
#include "sim/base/ids.h"
#include "viz/cli/twin/redis_cli.h"

/* A node that has answered, and may be asked again. */
typedef struct TwinContact {
    char id[NODE_ID_SIZE + 1];
    Endpoint endpoint;
} TwinContact;
typedef ARRAY_OF(TwinContact) TwinContacts;

/* Appends each node's replies, after prompts such as "10.0.0.1:6379> INFO". A node that does not reply gets a line with
 * the cause. Returns false and sets *err if the node at `address` gives no node list. */
[[nodiscard]] bool twin_connect(RedisCli *cli, const char *address, Text *transcript,
                                TwinContacts *contacts, Error *err);

#endif
