/* service.h -- what a request for a slot gets at one moment, from a given place (protocol.md §1.4, §9.4).
 *
 * Simplified: passwords, and addresses that lead to another host than the node's, are not considered. In a trace
 * without observations, no server has a condition; see trace_has_observations. */
#ifndef ANALYSIS_FACTS_SERVICE_H
#define ANALYSIS_FACTS_SERVICE_H

#include "sim/trace/state/state.h"

/* A GET or SET of a key that does not exist yet. The source of a migration redirects it to the target. */
typedef struct SlotRequest {
    HostId from; /* HOST_NONE: a place that reaches every host */
    uint16_t slot;
    Access access;
} SlotRequest;

typedef struct SlotResult {
    RequestResult result;
    HostId host; /* where the request ends; HOST_NONE: no process claims the slot */
} SlotResult;

/* The slots that the process of a host claims as a primary. */
SlotsId service_claim(const TraceState *state, HostId host);

/* Do the network rules let `from` use the client port of `to`? */
bool service_connects(const TraceState *state, HostId from, HostId to);

/* The request is sent to `entry`, and follows redirects. */
SlotResult service_through(const TraceState *state, SlotRequest request, HostId entry);

/* The request is sent to a primary that claims the slot: one that serves it if there is any, or else that with the
 * highest epoch. This is what a client with a current slot map gets. */
SlotResult service_of_slot(const TraceState *state, SlotRequest request);

/* What a server does: "replies OOM to writes". */
const char *service_predicate(RequestResult result);

#endif
