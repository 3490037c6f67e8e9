/* allow_list.h -- An AllowList restricts the commands of real clients, and counts what the servers do with them. The
 * grader of an assignment takes its evidence from it (docs/guide/client-assignment.md).
 *
 * All servers of a run share one list, which no Redis command can read or reset. It is applied after a request has been
 * parsed, so it also covers inline commands, transactions and the calls of scripts. */
#ifndef SERVER_ALLOW_LIST_H
#define SERVER_ALLOW_LIST_H

#include "sim/server/client.h"
#include "sim/server/redirect.h"

#define ALLOW_LIST_ERROR   "NOPERM the scenario does not allow this command"
#define COUNTED_KEY_MAX    128U  /* a longer key is not stored */
#define COMMAND_COUNTS_MAX 1000U /* further counts have no key, which bounds their number */

/* How often a node has treated a command in one way. */
typedef struct CommandCount {
    HostId host;
    const CommandRow *row;
    const char *error; /* the first word of the refusal; "" if the command was executed */
    bool has_key;
    uint32_t key_size;
    char key[COUNTED_KEY_MAX]; /* the command's first key */
    uint64_t count;
} CommandCount;

typedef struct AllowList {
    bool is_on;
    ARRAY_OF(const CommandRow *) rows;
    ARRAY_OF(CommandCount) counts; /* in the order of their first occurrence */
} AllowList;

/* Turns the list on. `names` has names such as "get" or "cluster|slots", each followed by a space. The name of a
 * command with subcommands allows all of them. */
void allow_list_set(AllowList *list, Slice names, Mem *mem);
/* Returns false and sets *err if `names` has an unknown command. */
[[nodiscard]] bool allow_list_check(Slice names, Error *err);
/* Subjects a client to `list` whenever that is on. `host` is the host of the server. */
void server_use_allow_list(Server *server, ClientId id, AllowList *list, HostId host);

/* --- inside the server --- */

/* Returns true, and counts the refusal, if the request's client must not use its command. */
bool allow_list_refuses(const Request *request);
/* Counts a request as executed if `redirect` is REDIRECT_LOCAL, and otherwise as refused for that reason. */
void allow_list_count(const Request *request, Redirect redirect);

#endif
