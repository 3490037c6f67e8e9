/* unserved.h -- This module finds the periods in which slots have no working primary, which is the metric unserved_s.
 *
 * A primary works if it runs and reports cluster_state:ok. Server conditions such as OOM, and the network, do not count
 * here, unlike in the outage of clients (outages.h). A migrating slot also needs a working target. A slot that has
 * never had a working primary is not counted as unserved. */
#ifndef ANALYSIS_FACTS_UNSERVED_H
#define ANALYSIS_FACTS_UNSERVED_H

#include "sim/trace/state/state.h"

#define UNSERVED_WORDS (SLOT_COUNT / 64)

typedef struct UnservedPeriod {
    SimTime from, to; /* `to` is the end of the trace if the period has not ended */
    uint64_t slots[UNSERVED_WORDS];
} UnservedPeriod;

typedef struct UnservedSlots {
    ARRAY_OF(UnservedPeriod) list; /* sorted by time; they do not overlap */
    uint32_t served;               /* number of slots that are served at the end of the trace */
} UnservedSlots;

/* Reads the whole trace and replaces *unserved, which must be zero-initialized before the first call. */
void unserved_read(UnservedSlots *unserved, const Trace *trace);
void unserved_deinit(UnservedSlots *unserved);

SimSpan unserved_total(const UnservedSlots *unserved, SimTime until);

#endif
