/* membership.h -- A Membership tracks whether a node has joined a cluster. A new node reports cluster_state:fail until
 * it has joined, and readers of a trace must not count that as a failure. */
#ifndef ANALYSIS_FACTS_MEMBERSHIP_H
#define ANALYSIS_FACTS_MEMBERSHIP_H

#include "sim/trace/trace.h"

/* A zero-initialized Membership describes a new host. */
typedef struct Membership {
    uint32_t peers; /* entries in the node's table, including its own */
    /* The node has reported cluster_state:ok, and has not been reset or wiped since. */
    bool has_joined;
} Membership;

/* Reads the next record of the host that `membership` describes. */
void membership_take(Membership *membership, const TraceRecord *record);

#endif
