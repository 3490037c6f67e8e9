/* empty_restarts.h -- primaries that restart with their slots, but without their keys (protocol.md §10.5).
 *
 * Their running replicas have the last copies, until they synchronize. Without observations the list stays empty. */
#ifndef ANALYSIS_FACTS_EMPTY_RESTARTS_H
#define ANALYSIS_FACTS_EMPTY_RESTARTS_H

#include "sim/trace/state/state.h"

typedef struct EmptyRestart {
    uint64_t seq;
    uint64_t end_seq; /* the last copy is gone, or promoted; UINT64_MAX: neither, so far */
    uint32_t keys, replica_keys; /* before the restart */
    HostId host;
    HostId replica;    /* that with the most keys; HOST_NONE: there was none */
    bool is_recovered; /* a replica was promoted before it synchronized */
} EmptyRestart;

typedef ARRAY_OF(EmptyRestart) EmptyRestarts;

/* Reads the next record, which `outline` has read. */
void empty_restarts_take(EmptyRestarts *all, const TraceState *outline, const TraceRecord *record);

/* The last one of a host (HOST_NONE: of any) up to record `seq`, unless it was recovered by then; else NULL. */
const EmptyRestart *empty_restarts_last(const EmptyRestarts *all, HostId host, uint64_t seq);
uint64_t empty_restarts_lost_keys(const EmptyRestarts *all, uint64_t seq);

#endif
