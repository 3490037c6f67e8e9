/* redis_cli.h -- sends commands to real servers through the installed valkey-cli or redis-cli, so that users, passwords
 * and TLS work as they do there. */
#ifndef CLI_REDIS_CLI_H
#define CLI_REDIS_CLI_H

#include "sim/base/error.h"
#include "sim/base/text/text.h"

#define ENDPOINT_HOST_SIZE 256

typedef struct Endpoint {
    char host[ENDPOINT_HOST_SIZE]; /* without brackets */
    char port[8];
} Endpoint;

typedef struct RedisCli {
    const char *program; /* NULL: the first that is installed */
    const char *const *options;
    uint32_t option_count;
    uint32_t timeout_s; /* for each command */
} RedisCli;

#define REQUEST_WORDS 3

typedef struct CliRequest {
    Endpoint endpoint;
    const char *const *words; /* REQUEST_WORDS, of which the last ones may be NULL */
    Text reply;               /* as the program printed it, or the cause of the failure */
    bool has_reply;           /* an error reply is a reply */
} CliRequest;

/* Reads "host:port" or "[::1]:port"; the brackets are optional. */
bool endpoint_parse(const char *text, Endpoint *endpoint);
void endpoint_append(const Endpoint *endpoint, Text *out);

/* Refuses all options except those that describe a connection, because others can make the program write data. */
bool redis_cli_check_options(const RedisCli *cli, Error *err);
/* Fills in the replies. False and *err if the program cannot be started. */
bool redis_cli_send(RedisCli *cli, CliRequest *requests, uint32_t count, Error *err);

#endif
