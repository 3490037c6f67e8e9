/* outages.h -- the times in which slots of a run are not served, from its records.
 *
 * A slot is served while a primary that claims it runs and says cluster_state:ok. While it migrates,
 * its target must do so, too: the source sends clients there with ASK. A slot that has never been
 * served has no outage. */
#ifndef ANALYSIS_BRANCH_OUTAGES_H
#define ANALYSIS_BRANCH_OUTAGES_H

#include "sim/base/array.h"
#include "sim/base/ids.h"
#include "sim/trace/trace.h"

#define OUTAGE_WORDS (SLOT_COUNT / 64)

typedef struct Outage {
    SimTime from, to; /* `to` is the end of the trace if it lasts */
    uint64_t slots[OUTAGE_WORDS];
} Outage;

typedef struct Outages {
    ARRAY_OF(Outage) list; /* in order; they do not overlap */
    uint32_t served;       /* slots, at the end */
} Outages;

/* *outages is all zero at first, and is replaced. */
void outages_read(Outages *outages, const Trace *trace);
void outages_deinit(Outages *outages);
SimSpan outages_total(const Outages *outages);

#endif
