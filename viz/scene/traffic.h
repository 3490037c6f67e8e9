/* traffic.h -- This module classifies records as traffic between hosts, for the Sequence and Events tabs. */
#ifndef SCENE_TRAFFIC_H
#define SCENE_TRAFFIC_H

#include "sim/trace/trace.h"

typedef enum HopKind {
    HOP_SENT,    /* a message between nodes departs */
    HOP_ARRIVED, /* a message between nodes arrives */
    HOP_LOST,
    HOP_REQUEST, /* a client sends a request */
    HOP_REPLY,   /* a client gets a reply, or an operation of its workload ends */
    HOP_CHANGE   /* the process or role of a host changes; `from` equals `to` */
} HopKind;

typedef struct Hop {
    HopKind kind;
    HostId from, to;
    uint64_t message; /* the MSG_SENT record of a message between nodes; otherwise 0 */
} Hop;

/* Fills in *hop with a record's sender and receiver. Returns false unless it is traffic or a process or role change. */
bool traffic_hop(const Trace *trace, const TraceRecord *record, Hop *hop);
/* Returns true for routine records: heartbeats, replication traffic, the connections and operations of workloads, and
 * the times, offsets and counts that these change. */
bool traffic_is_routine(const Trace *trace, const TraceRecord *record);

#endif
