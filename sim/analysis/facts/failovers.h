/* failovers.h -- This module lists the failures that nodes have detected and the promotions of replicas (protocol.md
 * §5 to §7), so that all readers of a trace agree on when a failover began and of which kind it was. */
#ifndef ANALYSIS_FACTS_FAILOVERS_H
#define ANALYSIS_FACTS_FAILOVERS_H

#include "sim/trace/fault.h"
#include "sim/trace/record.h"
#include "sim/trace/state/state.h"

#define FAILOVER_MANUAL_TIMEOUT (5 * SIM_SEC) /* CLUSTER_MF_TIMEOUT in Redis */

typedef enum FailoverKind {
    FAILOVER_AUTOMATIC,
    FAILOVER_MANUAL, /* CLUSTER FAILOVER without FORCE or TAKEOVER */
    FAILOVER_FORCE,
    FAILOVER_TAKEOVER
} FailoverKind;

/* The timeline of a node that was silent for the node timeout. A time is 0 until its step has happened. */
typedef struct NodeFailure {
    NodeId node;
    HostId host, successor;
    SimTime down;     /* when the fault began; if no fault is known, when the node fell silent */
    SimTime suspect;  /* when a node first flagged it PFAIL */
    SimTime failed;   /* when a node first marked it FAIL */
    SimTime asked;    /* when a replica first requested votes */
    SimTime replaced; /* when a replica won the election */
    /* The record in which the node was last flagged PFAIL. */
    TraceRecord last_suspicion;
    bool is_cleared; /* the node has answered since its last suspicion */
} NodeFailure;

typedef struct Promotion {
    uint64_t seq;
    SimTime time;
    /* When CLUSTER FAILOVER was sent, or when the fault behind the failover began; SIM_TIME_NEVER if unknown. */
    SimTime began;
    HostId host, replaced;
    FailoverKind kind;
} Promotion;

typedef struct FailoverRequest {
    SimTime time;
    HostId host;
    FailoverKind kind; /* FAILOVER_AUTOMATIC means that no manual failover is requested */
} FailoverRequest;

/* A zero-initialized Failovers is empty. The failures and promotions are in the order of the trace. */
typedef struct Failovers {
    ARRAY_OF(NodeFailure) failures;
    ARRAY_OF(Promotion) promotions;
    ARRAY_OF(FailoverRequest) requests; /* the last CLUSTER FAILOVER of each host */
    /* By node: 1 + the index of its last entry in `failures`, or 0. */
    ARRAY_OF(uint32_t) failure_of;
    uint64_t won_seq; /* the record of a won election whose promotion is still to come, or 0 */
} Failovers;

/* Reads the next record of the trace. Call it after `outline` and `faults` have read the record. */
void failovers_take(Failovers *failovers, const Trace *trace, const TraceState *outline,
                    const FaultList *faults, const TraceRecord *record);
void failovers_deinit(Failovers *failovers);

/* Returns the last promotion of `host` (HOST_NONE: of any host) up to record `seq`, or NULL. */
const Promotion *failovers_last(const Failovers *failovers, uint64_t seq, HostId host);
/* Returns the host that has replaced `host` since `host` was last promoted, up to record `seq`; or HOST_NONE. */
HostId failovers_successor(const Failovers *failovers, HostId host, uint64_t seq);

/* Returns true and fills *request if the record starts a manual failover. A trace without observation records shows
 * only the CLUSTER FAILOVER commands that the scenario sent, including those that were rejected. */
bool failovers_read_request(const Trace *trace, const TraceRecord *record,
                            FailoverRequest *request);
/* Returns whether a manual failover has been requested and has not timed out at `now`. */
bool failovers_is_pending(const FailoverRequest *request, SimTime now);

#endif
