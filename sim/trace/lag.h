/* lag.h -- This module measures replication lag: how long a replica has lacked a write that its primary has.
 *
 * The lag is computed from replication offsets. A trace of level 2 records the offsets, so its readers can compute the
 * lag. Where the trace omits them, the simulator computes the lag and records the result as REPLICA_BEHIND. A replica
 * counts from its first synchronization on, and its lag keeps growing while it is cut off from its primary. */
#ifndef TRACE_LAG_H
#define TRACE_LAG_H

#include "sim/trace/trace.h"

typedef struct Lags Lags; /* the replication lag of all replicas; opaque */

Lags *lags_create(Mem *mem);
void lags_destroy(Lags *lags); /* NULL is allowed */
/* Updates the lags from the next record of the trace, which may be of any type. */
void lags_take(Lags *lags, const TraceRecord *record);
/* Iterates over lagging replicas: returns the first host from `host` on with any replication lag since its last query,
 * or HOST_NONE. Sets *lag to its highest lag in that period, and starts a new period. */
HostId lags_next(Lags *lags, HostId host, SimTime now, SimSpan *lag);

#endif
