/* acquainted.h -- These functions decide whether two hosts belong to the same cluster. A run can have several clusters,
 * and nodes that have never met do not conflict when they claim the same slot. */
#ifndef TRACE_ACQUAINTED_H
#define TRACE_ACQUAINTED_H

#include "sim/trace/state/state.h"

/* Returns whether at least one of the two hosts has the other's node in its node table. */
bool state_know(const TraceState *state, HostId a, HostId b);
/* Returns whether the hosts know each other (state_know), directly or through a chain of other hosts. */
bool state_same_cluster(const TraceState *state, HostId a, HostId b);

#endif
