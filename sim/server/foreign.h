/* foreign.h -- keys in slots that the shard neither owns nor imports (protocol.md §13.8; rule foreign-keys-hidden).
 *
 * Redis 8.6 keeps such keys, but the commands that list keys skip them. */
#ifndef SERVER_FOREIGN_H
#define SERVER_FOREIGN_H

#include "sim/server/server_inside.h"

/* Whether this version hides the keys of the slot for that reason. */
bool foreign_is_hidden(const Request *request, uint32_t slot);
/* Hides them if the request is one that lists keys. If it returns true, call slotkeys_hide after the command. */
bool foreign_hide(const Request *request);

#endif
