/* handover.h -- a primary that shuts down orders a replica to take over (protocol.md §13.8; rule
 * failover-at-shutdown). */
#ifndef SERVER_HANDOVER_H
#define SERVER_HANDOVER_H

#include "sim/server/server.h"

/* Appends CLUSTER FAILOVER FORCE REPLICAID to the replication stream, naming a replica that has acknowledged all of it.
 * The primary does not wait for the result. Without such a replica it only logs that. */
void handover_at_shutdown(Server *server, NodeEnv *env);

#endif
