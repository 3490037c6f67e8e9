/* holders.h -- This module finds the hosts that currently store the writes that are at risk (protocol.md §10.5). The
 * trace counts such writes at the primary that acknowledged them, but that primary may since have lost or replicated
 * them. */
#ifndef ANALYSIS_FACTS_HOLDERS_H
#define ANALYSIS_FACTS_HOLDERS_H

#include "sim/trace/state/state.h"

typedef struct RunFacts RunFacts;

/* From record `seq` on, `host` has the dataset of the primary `source`. A host without an entry has its own dataset. */
typedef struct DataSource {
    uint64_t seq;
    HostId host, source;
    bool is_lost; /* the host has exited without data on disk */
} DataSource;

typedef ARRAY_OF(DataSource) DataSources;

typedef struct WriteHolders {
    HostId primary; /* the primary that acknowledged the writes, or a later owner that has them */
    HostId first;   /* the host that represents all of `hosts`; the primary if it is among them */
    bool is_unsure; /* some of the writes may be on the target of a migration instead */
    /* The hosts that store the writes. There is at least one; if there are several, some may lack the writes. */
    uint64_t hosts[BITSET_WORDS_HOSTS];
} WriteHolders;

/* Reads the next record of the trace. Call it after the record has been applied to `outline`. */
void holders_take(DataSources *sources, const TraceState *outline, const TraceRecord *record);

/* Returns the primary whose dataset `host` has after record `seq`, or HOST_NONE if the host has lost its data. */
HostId holders_source(const DataSources *sources, HostId host, uint64_t seq);
WriteHolders holders_find(const RunFacts *facts, const TraceState *state, HostId writer);
/* Counts the acknowledged writes that `host` stores and that may still be lost, whichever primary acknowledged them. A
 * write that several hosts store counts at only one of them (WriteHolders.first). */
uint64_t holders_at_risk_on(const RunFacts *facts, const TraceState *state, HostId host);

#endif
