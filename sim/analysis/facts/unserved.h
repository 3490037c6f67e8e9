/* unserved.h -- the periods in which slots have no working primary: the metric unserved_s.
 *
 * A primary works if it runs and reports cluster_state:ok. Its condition and the network do not count here; they do for
 * the outage of clients (outages.h). A migrating slot needs its target, too. A slot that has never had a working
 * primary is not unserved. */
#ifndef ANALYSIS_FACTS_UNSERVED_H
#define ANALYSIS_FACTS_UNSERVED_H

#include "sim/trace/state/state.h"

#define UNSERVED_WORDS (SLOT_COUNT / 64)

typedef struct UnservedPeriod {
    SimTime from, to; /* `to` is the end of the trace if it lasts */
    uint64_t slots[UNSERVED_WORDS];
} UnservedPeriod;

typedef struct UnservedSlots {
    ARRAY_OF(UnservedPeriod) list; /* in order; they do not overlap */
    uint32_t served;               /* slots, at the end */
} UnservedSlots;

/* *unserved is all zero at first, and is replaced. */
void unserved_read(UnservedSlots *unserved, const Trace *trace);
void unserved_deinit(UnservedSlots *unserved);

SimSpan unserved_total(const UnservedSlots *unserved);

#endif
