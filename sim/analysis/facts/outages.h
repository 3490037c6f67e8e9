/* outages.h -- the outage of each client: from its first affected request until service resumes
 * (docs/reference/metrics.md).
 *
 * A request is affected if it fails or takes OVERDUE. The outage covers those requests, goes on while the slot of a
 * failed one is not served from the client's place (service.h), and bridges the gaps of a series of failures. */
#ifndef ANALYSIS_FACTS_OUTAGES_H
#define ANALYSIS_FACTS_OUTAGES_H

#include "sim/analysis/facts/service.h"
#include "sim/analysis/facts/stretches.h"
#include "sim/trace/client_end.h"

#define OVERDUE SIM_SEC

typedef struct OutageTrack {
    HostId client;
    Stretches over;
    ARRAY_OF(SlotRequest) failed; /* the last one is not served now; empty: service has resumed */
    uint64_t is_listed[2][BITSET_WORDS(SLOT_COUNT)]; /* by Access */
    SimTime failed_at;  /* the end of its last failed request; SIM_TIME_NEVER: the series is over */
    SimTime resumed_at; /* when `failed` last became empty */
    bool has_succeeded; /* since failed_at */
    bool
        fails_by_itself; /* its last failure was in a served slot, and its slot map is still the same */
} OutageTrack;

/* All zero is empty. */
typedef struct Outages {
    ARRAY_OF(OutageTrack) clients; /* those with an affected request */
    Stretches over;                /* of any client, real ones too */
} Outages;

static inline bool operation_is_affected(const ClientOperation *operation)
{
    return operation->end != CLIENT_REDIRECT &&
           (operation->end != CLIENT_OK || operation->took >= OVERDUE);
}

/* The operation ends with this record. Single commands do not count: a script may expect them to block or fail. */
void outages_take_operation(Outages *outages, const TraceState *outline, const TraceRecord *record,
                            const ClientOperation *operation);
/* Any other record; `has_changed` is the result of state_apply_outline. */
void outages_take(Outages *outages, const TraceState *outline, const TraceRecord *record,
                  bool has_changed);
void outages_deinit(Outages *outages);

/* The outages of a client (HOST_NONE: of any) in a trace that ends at `end`. They are the returned stretches, and the
 * time from *open_since on, unless that is SIM_TIME_NEVER. Requests that have not ended are not included. */
const Stretches *outages_of_client(const Outages *outages, HostId client, SimTime end,
                                   SimTime *open_since);

#endif
