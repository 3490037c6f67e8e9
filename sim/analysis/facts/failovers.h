/* failovers.h -- the failures that nodes have detected, and the promotions of replicas (protocol.md §5 to §7). */
#ifndef ANALYSIS_FACTS_FAILOVERS_H
#define ANALYSIS_FACTS_FAILOVERS_H

#include "sim/trace/fault.h"
#include "sim/trace/state/state.h"

#define FAILOVER_MANUAL_TIMEOUT (5 * SIM_SEC) /* CLUSTER_MF_TIMEOUT */

typedef enum FailoverKind {
    FAILOVER_AUTOMATIC,
    FAILOVER_MANUAL, /* CLUSTER FAILOVER */
    FAILOVER_FORCE,
    FAILOVER_TAKEOVER
} FailoverKind;

/* A node was silent for the node timeout. Times are 0 until they have come. */
typedef struct NodeFailure {
    NodeId node;
    HostId host, successor;
    SimTime down;      /* the start of its fault, or else of its silence */
    SimTime suspect;   /* the first PFAIL */
    SimTime failed;    /* the first FAIL */
    SimTime asked;     /* a replica requests votes */
    SimTime replaced;  /* it has won */
    uint64_t last_seq; /* its last SUSPECTED record, and the fields of that */
    SimTime last_time;
    SimSpan last_silence;
    HostId last_observer;
    bool is_cleared; /* the node has answered since its last suspicion */
} NodeFailure;

typedef struct Promotion {
    uint64_t seq;
    SimTime time;
    SimTime began; /* the command, or else the fault; SIM_TIME_NEVER: unknown */
    HostId host, replaced;
    FailoverKind kind;
} Promotion;

typedef struct FailoverRequest {
    SimTime time;
    HostId host;
    FailoverKind kind; /* FAILOVER_AUTOMATIC: there is none */
} FailoverRequest;

/* All zero is empty. The lists are in the order of the trace. */
typedef struct Failovers {
    ARRAY_OF(NodeFailure) failures;
    ARRAY_OF(Promotion) promotions;
    ARRAY_OF(FailoverRequest) requests; /* by host */
    ARRAY_OF(uint32_t) failure_of;      /* by node: 1 + the index of its last one; 0: none */
    uint64_t won_seq;                   /* the last ELECTION_WON that no promotion has followed */
} Failovers;

/* Reads the next record; `outline` and `faults` have read it already. */
void failovers_take(Failovers *failovers, const Trace *trace, const TraceState *outline,
                    const FaultList *faults, const TraceRecord *record);
void failovers_deinit(Failovers *failovers);

/* The last promotion of a host (HOST_NONE: of any) up to record `seq`; NULL. */
const Promotion *failovers_last(const Failovers *failovers, uint64_t seq, HostId host);

/* Does a manual failover start with this record? A trace without observations shows only the commands of scenarios,
 * and those even if they were rejected. */
bool failovers_read_request(const Trace *trace, const TraceRecord *record,
                            FailoverRequest *request);
/* May the replica still act on it? */
bool failovers_is_pending(const FailoverRequest *request, SimTime now);

#endif
