/* peer_runs.h -- This module indexes the PEER_* records in which a process that starts at time 0 lists the other nodes.
 *
 * A formed cluster of 2,000 nodes has 18 million such records. The log notes each long sequence (run) of them, so that
 * a reader that keeps no beliefs about other nodes can skip it in one step. */
#ifndef TRACE_PEER_RUNS_H
#define TRACE_PEER_RUNS_H

#include "sim/base/array.h"
#include "sim/base/bitset.h"
#include "sim/trace/trace.h"

/* Consecutive PEER_* records of one host. None is about its own node, and none is a PEER_REMOVED. */
typedef struct PeerRun {
    uint64_t first, last;
    HostId host;
    uint32_t added_count;
    uint64_t added[BITSET_WORDS(NODES_MAX)]; /* bit set of the nodes that these records add */
} PeerRun;

/* Returns the long sequence of PEER_* records that contains `seq`, or NULL. Valid until the trace is next used. */
const PeerRun *trace_peer_run(const Trace *trace, uint64_t seq);
/* Returns the PeerRun (a sequence of PEER_* records) that begins right after record `seq`, or NULL. */
const PeerRun *trace_peer_run_after(const Trace *trace, uint64_t seq);

/* --- private to sim/trace --- */

typedef struct PeerRuns {
    ARRAY_OF(PeerRun) list;
    /* the sequence of PEER_* records that is still growing; its `first` is 0 if there is none */
    PeerRun open;
    bool has_process;
    HostId host; /* the host of the latest PROCESS_STARTED record */
    NodeId node;
} PeerRuns;

/* Returns the peer that a PEER_* record is about; NODE_NONE for PEER_REMOVED and for other types of records. */
NodeId peer_runs_subject(const TraceRecord *record);
/* Updates the index of long sequences of PEER_* records. Call it for each record of time 0, and for the next one. */
void peer_runs_take(Mem *mem, PeerRuns *runs, const TraceRecord *record);
/* Forgets the indexed sequences of PEER_* records that extend past record `count`, when the trace is truncated. */
void peer_runs_cut(PeerRuns *runs, uint64_t count);

#endif
