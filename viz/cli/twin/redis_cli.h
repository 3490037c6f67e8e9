/* redis_cli.h -- This module sends commands to real servers through the installed valkey-cli or redis-cli, so that
 * users, passwords and TLS work as they do in those programs. */
#ifndef CLI_REDIS_CLI_H
#define CLI_REDIS_CLI_H

#include "sim/base/error.h"
#include "sim/base/text/text.h"

#define ENDPOINT_HOST_SIZE 256

typedef struct Endpoint {
    char host[ENDPOINT_HOST_SIZE]; /* a host name or IP address; IPv6 without brackets */
    char port[8];
} Endpoint;

typedef struct RedisCli {
    const char *program; /* NULL for valkey-cli if it is installed, and otherwise redis-cli */
    const char *const *options;
    uint32_t option_count;
    uint32_t timeout_s; /* the timeout of each command, in seconds */
} RedisCli;

#define REQUEST_WORDS 3

typedef struct CliRequest {
    Endpoint endpoint;
    const char *const *words; /* the command: REQUEST_WORDS words, padded with NULL */
    Text reply;               /* the reply as redis-cli printed it, or why there is none */
    bool has_reply;           /* the server has replied, even if with an error */
} CliRequest;

/* Many commands for one node. They are sent one after another on one connection, until the time is up. */
typedef struct CliBatch {
    Endpoint endpoint;
    Text commands; /* a line for each; the node is skipped if there is none */
    Text replies;  /* a line of CSV for each command that was answered */
} CliBatch;

/* Reads "host:port" or "[::1]:port"; the brackets are optional. */
bool endpoint_parse(const char *text, Endpoint *endpoint);
void endpoint_append(const Endpoint *endpoint, Text *out);

/* Accepts only connection options for redis-cli, such as --tls and --user, because others can make it write data. */
[[nodiscard]] bool redis_cli_check_options(const RedisCli *cli, Error *err);
/* Whether redis-cli would log in: with a password from its options or the environment, or with a TLS certificate. */
[[nodiscard]] bool redis_cli_has_credentials(const RedisCli *cli);
/* Sends the requests and fills in their replies. Returns false and sets *err if the program cannot be started. */
[[nodiscard]] bool redis_cli_send(RedisCli *cli, CliRequest *requests, uint32_t count, Error *err);
/* Fills in the replies. If the first command of a batch gets an error, the others are not sent. redis_cli_send must
 * have found the program. */
void redis_cli_send_batches(const RedisCli *cli, CliBatch *batches, uint32_t count,
                            uint32_t seconds);

#endif
