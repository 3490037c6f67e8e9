/* membership.h -- whether a node has joined a cluster. Until then, its cluster_state:fail is no failure. */
#ifndef ANALYSIS_FACTS_MEMBERSHIP_H
#define ANALYSIS_FACTS_MEMBERSHIP_H

#include "sim/trace/trace.h"

/* All zero is a new host. */
typedef struct Membership {
    uint32_t peers;  /* in its table, itself included */
    bool has_joined; /* it has reported cluster_state:ok, and has not been reset or wiped since */
} Membership;

/* Reads the next record of the host. */
void membership_take(Membership *membership, const TraceRecord *record);

#endif
