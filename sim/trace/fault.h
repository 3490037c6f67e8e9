/* fault.h -- This module defines what a fault is: which records start and end one, and how it is described to users.
 * The analyses and the view share it, so that they agree.
 *
 * A fault is a process that has exited, is frozen or is slowed, a full or slow disk, a wrong clock, a dropped or
 * delayed message, or a network rule: a cut, a firewall, or a degraded link between hosts or zones.
 *
 * This layer cannot decode commands, so sim/world/injection.h pairs each fault with the command that injected it. */
#ifndef TRACE_FAULT_H
#define TRACE_FAULT_H

#include "sim/base/array.h"
#include "sim/trace/names.h"
#include "sim/trace/netrule.h"

typedef enum FaultKind {
    FAULT_NONE,
    FAULT_EXIT,
    FAULT_FREEZE,
    FAULT_SLOW,
    FAULT_DISK_FULL,
    FAULT_DISK_SLOW,
    FAULT_CLOCK,
    FAULT_NETWORK,
    FAULT_MESSAGE /* a sender's lost or late message; never active; `to` is the delay's end */
} FaultKind;

/* The kind of fault that this record starts, or FAULT_NONE. A record that restores a host's normal speed, disk space or
 * clock starts none. */
FaultKind fault_started_by(const TraceRecord *record);
/* Does the record start or end a fault? True for every start of a process, even the first. */
bool fault_changes(const TraceRecord *record);

/* Marks an exit that is a step of an operation, such as a rolling restart. FaultList includes it because the node stops
 * replying, but it is not shown to users as a fault. */
typedef enum PlannedStop { PLANNED_NONE, PLANNED_RESTART, PLANNED_REMOVAL } PlannedStop;

typedef struct Fault {
    uint64_t seq, end_seq; /* the records that start and end the fault; UINT64_MAX if not ended */
    SimTime from, to;      /* the fault's start and end; `to` is SIM_TIME_NEVER until it ends */
    FaultKind kind;
    ExitReason reason; /* of a FAULT_EXIT, otherwise EXIT_COUNT */
    PlannedStop planned;
    HostId host;        /* HOST_NONE for FAULT_NETWORK */
    bool is_final;      /* after this exit, the host restarted as a different node */
    NetRuleState *rule; /* the network rule of a FAULT_NETWORK, otherwise NULL; owned by the list */
} Fault;

typedef struct FaultNode {
    uint64_t seq; /* the record that introduced the node */
    HostId host;
    uint64_t removed_seq; /* the first record in which another node forgets this node; 0 if none */
} FaultNode;

typedef struct FaultOperation {
    uint32_t operation, step; /* an operation, such as a rolling restart, and its current step */
    Text steps;
} FaultOperation;

/* The faults of a run, in the order of their starts. A zeroed FaultList is empty. */
typedef struct FaultList {
    ARRAY_OF(Fault) all;
    ARRAY_OF(uint32_t) active;           /* the indices of the faults that have not ended */
    ARRAY_OF(FaultNode) nodes;           /* indexed by NodeId */
    ARRAY_OF(FaultOperation) operations; /* those in progress, such as a rolling restart */
} FaultList;

/* Reads the next record of a trace; it may be of any type. */
void faults_read(FaultList *faults, const TraceRecord *record);
/* Reads the records of a trace up to `last` into an empty list. */
void faults_read_trace(FaultList *faults, const Trace *trace, uint64_t last);
void faults_deinit(FaultList *faults); /* leaves the list empty */

/* Returns whether the host is down or has neither slots nor a primary, and all other nodes have forgotten it. `state`
 * must include the beliefs about other nodes. */
bool faults_is_forgotten(const FaultList *faults, const TraceState *state, HostId host);
/* Is record `seq` a planned exit, as in a rolling restart? It must already have been passed to faults_read. */
PlannedStop faults_planned(const FaultList *faults, uint64_t seq);
/* These return the label ("removed") and the sentence ("is switched off after its removal") for a planned exit. */
const char *planned_stop_label(PlannedStop stop);
const char *planned_stop_sentence(PlannedStop stop, uint32_t host_count);

/* Returns the full disk that has made a process exit with an error, or NULL. `exit` may be any fault of the list. */
const Fault *faults_full_disk(const FaultList *faults, const Fault *exit);

/* Returns the fault that explains why a node flagged a peer PFAIL (a SUSPECTED record), or NULL. That is the first
 * fault that blocked all of the peer's replies while the node waited, or else the last fault that could delay them. */
const Fault *faults_behind(const FaultList *faults, const TraceRecord *suspicion);

/* Returns whether the fault is in effect right after record `seq`. */
static inline bool fault_is_active(const Fault *fault, uint64_t seq)
{
    return fault->seq <= seq && seq < fault->end_seq;
}

/* Returns whether the fault is a network cut, or a firewall that drops all traffic to a port. */
static inline bool fault_is_cut(const Fault *fault)
{
    return fault->rule && rule_stops(fault->rule);
}

/* The short label of the fault that the record starts: "n1 killed", "n3 slowed ×2.5", "cut: n2 | n5". Only names and
 * zones are read from the state. */
void fault_label(const TraceRecord *record, const TraceState *state, Text *out);

/* Appends how a network rule degrades its links: "loss 1%, latency +80 ms". NAMES_LABEL gives only the first item. */
void fault_link_quality(const NetRuleState *rule, NameStyle style, Text *out);

/* The sentence of a record that starts or ends a fault of `host_count` hosts, without its subject: "is killed
 * (kill -9)", "have free disk space again". Returns false for all other records, and for PROCESS_STARTED. */
bool fault_host_sentence(const TraceRecord *record, uint32_t host_count, Text *out);
/* The sentence of a record that adds or removes a rule of the network, or drops or delays a message. Returns false for
 * all other records, and for the removal of a rule that `state` does not have. */
bool fault_network_sentence(const TraceRecord *record, const TraceState *state, Text *out);

#endif
