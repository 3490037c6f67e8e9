/* foreign.h -- This module hides foreign keys, which are keys in slots that the shard neither owns nor imports. Redis
 * 8.6 keeps such keys, but eviction, active expiry and the commands that list keys skip them (protocol.md §13.8; rule
 * foreign-keys-hidden). */
#ifndef SERVER_FOREIGN_H
#define SERVER_FOREIGN_H

#include "sim/server/server_internal.h"

/* Returns true if the shard neither owns nor imports the slot, and this server version hides the keys of such slots. */
bool foreign_is_hidden(const Server *server, uint32_t slot, const NodeEnv *env);
/* Hides the keys in slots that the shard neither owns nor imports. If true, call slotkeys_hide later to undo that. */
bool foreign_hide_keys(Server *server, const NodeEnv *env);
/* For KEYS, SCAN and the like: hides the keys in other shards' slots. If true, call slotkeys_hide later to undo it. */
bool foreign_hide(const Request *request);

#endif
