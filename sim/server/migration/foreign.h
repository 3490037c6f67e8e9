/* foreign.h -- This module hides foreign keys, which are keys in slots that the shard neither owns nor imports. Redis
 * 8.6 keeps such keys, but eviction, active expiry and the commands that list keys skip them (protocol.md §13.8; rule
 * foreign-keys-hidden). */
#ifndef SERVER_FOREIGN_H
#define SERVER_FOREIGN_H

#include "sim/server/server_internal.h"

/* Returns true if the slot is foreign and this version hides foreign keys. */
bool foreign_is_hidden(const Server *server, uint32_t slot, const NodeEnv *env);
/* Hides the foreign slots in the keyspace. If it returns true, call slotkeys_hide afterwards to undo that. */
bool foreign_hide_keys(Server *server, const NodeEnv *env);
/* Calls foreign_hide_keys if the request lists keys, as KEYS and SCAN do. */
bool foreign_hide(const Request *request);

#endif
