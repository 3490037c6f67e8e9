/* availability.h -- This module computes what a write would get for every slot, as seen from one client or node. It
 * applies slot_request.h to all slots at once, and merges slots with the same result into ranges. */
#ifndef ANALYSIS_FACTS_AVAILABILITY_H
#define ANALYSIS_FACTS_AVAILABILITY_H

#include "sim/analysis/facts/slot_request.h"

/* What a write to a slot would get. The values are ordered from best to worst. */
typedef enum ServiceState {
    SERVICE_SERVED,
    /* The write is acknowledged, but by a primary that a failover has replaced, or can replace without the write. */
    SERVICE_AT_RISK,
    SERVICE_DEGRADED, /* served, but by a slowed process, or over a link that loses or delays packets */
    SERVICE_PAUSED,
    SERVICE_WAITING, /* the write gets no reply */
    SERVICE_REFUSED, /* an error reply, or a refused connection */
    SERVICE_STATE_COUNT
} ServiceState;

typedef struct ServiceRange {
    uint16_t first, last;
    HostId entry; /* where the request is sent; HOST_NONE: the slots have no known owner */
    HostId host;  /* the host at which the request ends, after redirects */
    RequestResult result;
    ServiceState state;
    /* The slots are open and the write fails at their target, but the source still serves the keys that it has. */
    bool is_partial;
} ServiceRange;

/* A zero-initialized Availability is empty. */
typedef struct Availability {
    ARRAY_OF(ServiceRange) ranges; /* sorted by slot; together they cover all slots */
    uint32_t slots[SERVICE_STATE_COUNT];
    uint32_t
        partial[SERVICE_STATE_COUNT]; /* how many of those slots are in ranges with is_partial */
    uint32_t readable; /* the slots for which a read can succeed although a write does not */
} Availability;

/* Replaces *out with the results of writes sent by `from`, which is a client, or a node that represents its side of a
 * partition. A client uses its own slot map, however stale. For slots that are not in that map, and for a node, the
 * node table of `observer` is used; `observer` may be HOST_NONE. `state` must contain the tables of all nodes. */
void availability_from(Availability *out, const TraceState *state, HostId from, HostId observer);
void availability_deinit(Availability *availability);

/* Returns the percentage of slots in `state`, rounded so that the states add up to 100 and 0 means no slot at all. */
uint32_t availability_percent(const Availability *availability, ServiceState state);

#endif
