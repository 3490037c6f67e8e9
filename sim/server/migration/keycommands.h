/* keycommands.h -- This module writes the commands that recreate a key on another server. The snapshot of an atomic
 * slot migration consists of such commands (protocol.md §13.4, §13.6; Valkey: rewriteObjectRio). */
#ifndef SERVER_KEYCOMMANDS_H
#define SERVER_KEYCOMMANDS_H

#include "sim/base/text/text.h"
#include "sim/store/keyspace.h"

/* Appends, in RESP, the commands that recreate a key: one RESTORE for a collection of up to `restore_max` elements, and
 * RPUSH, SADD, ZADD, HMSET or XADD commands for a larger one. PEXPIREAT follows if the key expires. */
void keycommands_append(const Key *key, uint32_t restore_max, Text *out);

#endif
