/* foreign.h -- keys in slots that the shard neither owns nor imports (protocol.md §13.8; rule foreign-keys-hidden).
 *
 * Redis 8.6 keeps such keys, but eviction, active expiry and the commands that list keys skip them. */
#ifndef SERVER_FOREIGN_H
#define SERVER_FOREIGN_H

#include "sim/server/server_internal.h"

/* Whether this version hides the keys of the slot for that reason. */
bool foreign_is_hidden(const Server *server, uint32_t slot, const NodeEnv *env);
/* Hides them in the keyspace. If it returns true, call slotkeys_hide afterwards. */
bool foreign_hide_keys(Server *server, const NodeEnv *env);
/* The same, if the request is one that lists keys. */
bool foreign_hide(const Request *request);

#endif
