/* replica_read.h -- This function lets a scripted read reach a replica that the client's slot map lacks.
 *
 * CLUSTER SLOTS omits a replica until gossip has reported a replication offset above 0 for it. So a client that starts
 * before the first write knows no replica. Simplified: a real library then reads from the primary until it loads the
 * map again, as a workload does; a script that asks for a replica gets one (docs/reference/lua.md). */
#ifndef CLIENT_REPLICA_READ_H
#define CLIENT_REPLICA_READ_H

#include "sim/client/workload.h"

typedef struct ShardPair {
    NodeAddress primary, replica;
} ShardPair;

/* As workload_call, for a read. If the client reads from replicas, and its map has pair.primary for the slot but no
 * replica, the first attempt goes to pair.replica. */
void workload_call_read(Workload *workload, Slice request, uint16_t slot, ShardPair pair,
                        uint64_t token, SimTime now);

#endif
