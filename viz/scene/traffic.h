/* traffic.h -- what a record means for the traffic between hosts. */
#ifndef SCENE_TRAFFIC_H
#define SCENE_TRAFFIC_H

#include "sim/trace/trace.h"

typedef enum HopKind {
    HOP_SENT,    /* a message between nodes departs */
    HOP_ARRIVED, /* or ends in one of these two ways */
    HOP_LOST,
    HOP_REQUEST, /* of a client */
    HOP_REPLY,   /* to a client, or the end of an operation of its workload */
    HOP_CHANGE   /* of the process or the role of `from`, which is also `to` */
} HopKind;

typedef struct Hop {
    HopKind kind;
    HostId from, to;
    uint64_t message; /* the MSG_SENT record of a message between nodes; otherwise 0 */
} Hop;

/* False if the record is none of these. */
bool traffic_hop(const Trace *trace, const TraceRecord *record, Hop *hop);
/* Heartbeats, replication traffic and the times and offsets that they change, and the operations of
 * workloads. */
bool traffic_is_routine(const Trace *trace, const TraceRecord *record);

#endif
