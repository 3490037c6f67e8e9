/* request.h -- This module parses and classifies the requests of real clients. Whether a request concerns data, a
 * server, the connection or nothing lasting decides how the scenario represents it. */
#ifndef CODEGEN_REQUEST_H
#define CODEGEN_REQUEST_H

#include "sim/base/resp/resp.h"
#include "sim/commands/command.h"

typedef enum Matter {
    MATTER_NOTHING, /* a query that changes nothing: PING, INFO, CLUSTER NODES */
    MATTER_DATA,    /* reads or writes keys */
    MATTER_STATE,   /* changes the state of the connection: MULTI, ASKING, AUTH */
    MATTER_SERVERS  /* changes a server or the cluster: CLUSTER MEET, CONFIG SET, FLUSHALL */
} Matter;

typedef struct Request {
    const CommandRow *row; /* the entry in the table of Redis commands; NULL if unknown */
    Matter matter;
    uint32_t words, size;   /* the offset and size of its arguments in the buffer of request_read */
    uint32_t key, key_size; /* the offset and size of its first key in the buffer of request_read */
    uint32_t value_size;    /* for a SET, the size of its value */
} Request;

/* Classifies a request and, unless it is MATTER_NOTHING, appends its arguments to `words`, truncating long values. */
void request_read(const Slice *argv, uint32_t argc, Text *words, Request *request);
/* Returns the argument at offset *at, and advances *at past it. *whole is set to its size before truncation. */
Slice request_take_word(const Text *words, uint32_t *at, uint32_t *whole);

#endif
