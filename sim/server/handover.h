/* handover.h -- This module lets a primary that shuts down order a replica to take over, so that the shard need not
 * wait for failure detection (protocol.md §13.8; rule failover-at-shutdown). */
#ifndef SERVER_HANDOVER_H
#define SERVER_HANDOVER_H

#include "sim/server/server.h"

/* Appends CLUSTER FAILOVER FORCE REPLICAID to the replication stream, naming a replica that has acknowledged the whole
 * stream. The primary does not wait for the result. If there is no such replica, it only logs a notice. */
void handover_at_shutdown(Server *server, NodeEnv *env);

#endif
