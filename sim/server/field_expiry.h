/* field_expiry.h -- the expiry cycle for hash fields, and its statistics (protocol.md §13.9). */
#ifndef SERVER_FIELD_EXPIRY_H
#define SERVER_FIELD_EXPIRY_H

#include "sim/server/server.h"

/* One tick of a primary whose writes are not paused. */
void field_expiry_cycle(Server *server, uint64_t now_ms, NodeEnv *env);
void field_expiry_reset_stats(Server *server);
/* The lines for INFO stats. */
void field_expiry_info(const Server *server, Text *out);
/* The end of a database's line in INFO keyspace. */
void field_expiry_info_keyspace(const Keyspace *keys, const Rules *rules, Text *out);

#endif
