/* empty_restarts.h -- This module finds primaries that restart with their slots but without their keys (protocol.md
 * §10.5). Whether the keys are lost is a separate fact (RunFacts.lost_keys). The list stays empty for a trace without
 * observation records. */
#ifndef ANALYSIS_FACTS_EMPTY_RESTARTS_H
#define ANALYSIS_FACTS_EMPTY_RESTARTS_H

#include "sim/trace/state/state.h"

typedef struct EmptyRestart {
    uint64_t seq;
    /* The record at which `replica` synchronized, exited or was promoted; UINT64_MAX until then. */
    uint64_t end_seq;
    uint32_t keys; /* the key count of the primary before the restart */
    HostId host;
    HostId replica;    /* the replica with the most keys; HOST_NONE if there was none */
    bool is_recovered; /* a replica was promoted before it copied the empty primary */
} EmptyRestart;

typedef ARRAY_OF(EmptyRestart) EmptyRestarts;

/* Reads the next record of the trace. Call it after the record has been applied to `outline`. */
void empty_restarts_take(EmptyRestarts *all, const TraceState *outline, const TraceRecord *record);

/* Returns the last empty restart of `host` (HOST_NONE: of any host) up to record `seq`, skipping those whose data was
 * recovered by then. Returns NULL if there is none. */
const EmptyRestart *empty_restarts_last(const EmptyRestarts *all, HostId host, uint64_t seq);

#endif
