/* discards.h -- This module lists, over time, the acknowledged writes of a run that were discarded or are at risk, and
 * likewise its keys that were lost or are at risk. It only reads what the simulator has decided and recorded
 * (sim/world/observe), so a list stays empty for a trace without these records. */
#ifndef ANALYSIS_FACTS_DISCARDS_H
#define ANALYSIS_FACTS_DISCARDS_H

#include "sim/analysis/facts/stretches.h"
#include "sim/trace/state/state.h"

typedef struct Discard {
    uint64_t seq;
    SimTime time;
    uint64_t count;   /* writes discarded by this record; may be 0 */
    uint64_t at_risk; /* the writes on all hosts that may still be lost, from now on */
    HostId host;      /* the host that acknowledged the writes, or had the last copy of the keys */
    /* The host to blame for the loss: the one that acknowledged the writes, or another one that crashed with them. */
    HostId holder;
} Discard;

typedef ARRAY_OF(Discard) Discards;

/* Adds an entry to one of the lists if the record reports a loss or a risk. Call it before `outline` has the record. */
void discards_take(Discards *writes, Discards *keys, const TraceState *outline,
                   const TraceRecord *record);

/* Counts the writes of `host` (HOST_NONE: of all hosts) that were discarded in [window.from, window.to). */
uint64_t discards_within(const Discards *discards, HostId host, Stretch window);
uint64_t discards_at_risk(const Discards *discards, SimTime time);

#endif
