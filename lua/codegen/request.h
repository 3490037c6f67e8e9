/* request.h -- what a client outside has asked of a node: whether it is about data, about servers, or about
 * nothing that lasts. */
#ifndef CODEGEN_REQUEST_H
#define CODEGEN_REQUEST_H

#include "sim/base/resp/resp.h"
#include "sim/commands/command.h"

typedef enum Matter {
    MATTER_NOTHING, /* it asks how things are: PING, INFO, CLUSTER NODES */
    MATTER_DATA,    /* it reads or writes keys */
    MATTER_STATE,   /* it is about the connection: MULTI, ASKING, AUTH */
    MATTER_SERVERS  /* it changes a server or the cluster: CLUSTER MEET, CONFIG SET, FLUSHALL */
} Matter;

typedef struct Request {
    const CommandRow *row; /* NULL: there is no such command */
    Matter matter;
    uint32_t words, size;   /* where its words are in the text that request_read was given */
    uint32_t key, key_size; /* the first one, there, too */
    uint32_t value_size;    /* of a SET */
} Request;

/* `words` grows by the request. Values that are very long are cut there. */
void request_read(const Slice *argv, uint32_t argc, Text *words, Request *request);
/* The word at *at, which then stands behind it. `whole` is the size that it had. */
Slice request_take_word(const Text *words, uint32_t *at, uint32_t *whole);

#endif
