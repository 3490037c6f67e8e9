/* discards.h -- the acknowledged writes of a run that were discarded or are at risk, over time.
 *
 * The simulator decides their fate (sim/world/observe/observe_writes.c). Without observations the list stays empty. */
#ifndef ANALYSIS_FACTS_DISCARDS_H
#define ANALYSIS_FACTS_DISCARDS_H

#include "sim/analysis/facts/stretches.h"
#include "sim/trace/state/state.h"

typedef struct Discard {
    uint64_t seq;
    SimTime time;
    uint64_t count;   /* writes that are discarded now; may be 0 */
    uint64_t at_risk; /* of all hosts, from now on */
    HostId host;      /* it has acknowledged them */
    HostId holder;    /* that host, or its successor if they were lost when that one went down */
} Discard;

typedef ARRAY_OF(Discard) Discards;

/* Reads the next record, which `outline` has not read yet. */
void discards_take(Discards *discards, const TraceState *outline, const TraceRecord *record);

/* The writes of a host (HOST_NONE: of all) that were discarded from window.from to before window.to. */
uint64_t discards_within(const Discards *discards, HostId host, Stretch window);
uint64_t discards_at_risk(const Discards *discards, SimTime time);
/* Adds the hosts whose writes at risk have become fewer within the window, although none was discarded. */
void discards_find_survivors(const Discards *discards, Stretch window, uint64_t *hosts);

#endif
