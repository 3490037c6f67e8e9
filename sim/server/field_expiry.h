/* field_expiry.h -- This module runs the active expiry cycle for hash fields, which deletes expired fields that no
 * command touches, and reports its statistics in INFO (protocol.md §13.9). */
#ifndef SERVER_FIELD_EXPIRY_H
#define SERVER_FIELD_EXPIRY_H

#include "sim/server/server.h"

/* Deletes expired hash fields, as one cron tick does. Call it only on a primary whose writes are not paused. */
void field_expiry_cycle(Server *server, uint64_t now_ms, NodeEnv *env);
void field_expiry_reset_stats(Server *server);
/* Appends the counters of expired fields to INFO stats. */
void field_expiry_info(const Server *server, Text *out);
/* Appends the number of hashes with expiring fields to a database's line in INFO keyspace. */
void field_expiry_info_keyspace(const Keyspace *keys, const Rules *rules, Text *out);

#endif
