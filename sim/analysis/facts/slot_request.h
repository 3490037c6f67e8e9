/* slot_request.h -- These functions predict the result that a request for a slot would get at one moment of a trace,
 * when it is sent from a given host (protocol.md §1.4, §9.4).
 *
 * Simplified: passwords, and addresses that lead to another host than the node's, are not considered. A trace without
 * observation records shows no server conditions such as OOM or LOADING; see trace_has_observations. */
#ifndef ANALYSIS_FACTS_SLOT_REQUEST_H
#define ANALYSIS_FACTS_SLOT_REQUEST_H

#include "sim/trace/state/state.h"

/* A GET or SET of a key that does not exist yet. The source of a migration redirects it to the target. */
typedef struct SlotRequest {
    HostId from; /* the sender; HOST_NONE for a sender that reaches every host */
    uint16_t slot;
    Access access;
} SlotRequest;

typedef struct SlotResult {
    RequestResult result;
    HostId host; /* the host at which the request ends; HOST_NONE if none claims the slot */
} SlotResult;

/* Returns the slots that the process on `host` claims as a primary. */
SlotsId service_claim(const TraceState *state, HostId host);
bool service_share_slots(const TraceState *state, SlotsId a, SlotsId b);
/* Returns the host's IMPORTING or MIGRATING state of the slot, or NULL. */
const OpenSlotState *service_open_slot(const HostState *host, uint16_t slot, bool importing);

/* Do the network rules let `from` use the client port of `to`? */
bool service_connects(const TraceState *state, HostId from, HostId to);

/* Returns the result of a request that is sent to `entry` and follows redirects. */
SlotResult service_through(const TraceState *state, SlotRequest request, HostId entry);

/* Returns what one host replies. For a redirect, the result is RESULT_SERVED, `host` is the next one, and *is_asking
 * becomes whether it is an ASK. */
SlotResult service_at(const TraceState *state, SlotRequest request, HostId at, bool *is_asking);

/* Returns the result that a client with a current slot map gets. If several primaries claim the slot, the request goes
 * to one that serves it, or else to the one with the highest epoch. */
SlotResult service_of_slot(const TraceState *state, SlotRequest request);
/* Adds to the bit set `slots` all those for which service_of_slot serves a request of `from`. */
void service_served_slots(const TraceState *state, HostId from, Access access, uint64_t *slots);

/* Returns the result as the predicate of a sentence about a server, such as "replies OOM to writes". */
const char *service_predicate(RequestResult result);

#endif
