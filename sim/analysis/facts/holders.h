/* holders.h -- which hosts have the writes that are at risk (protocol.md §10.5).
 *
 * A trace counts them at the primary that acknowledged them, which may since have lost them or passed them on. */
#ifndef ANALYSIS_FACTS_HOLDERS_H
#define ANALYSIS_FACTS_HOLDERS_H

#include "sim/trace/state/state.h"

typedef struct RunFacts RunFacts;

/* From record `seq` on, a host has the dataset of the primary `source`. Before its first entry, it has its own. */
typedef struct DataSource {
    uint64_t seq;
    HostId host, source;
    bool is_lost; /* it has exited, without data on disk */
} DataSource;

typedef ARRAY_OF(DataSource) DataSources;

typedef struct WriteHolders {
    HostId primary; /* whose dataset contains the writes: the writer, or a successor */
    HostId first;   /* that primary if it is one of `hosts`, or else another of them */
    uint64_t hosts[BITSET_WORDS_HOSTS]; /* at least one; of several, some may lack the writes */
} WriteHolders;

/* Reads the next record, which `outline` has read. */
void holders_take(DataSources *sources, const TraceState *outline, const TraceRecord *record);

/* The primary whose dataset a host has after record `seq`; HOST_NONE: it has none. */
HostId holders_source(const DataSources *sources, HostId host, uint64_t seq);
WriteHolders holders_find(const RunFacts *facts, const TraceState *state, HostId writer);
/* The writes at risk that a host has, whichever primary acknowledged them. Each counts at its first holder. */
uint64_t holders_at_risk_on(const RunFacts *facts, const TraceState *state, HostId host);

#endif
