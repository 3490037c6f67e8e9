/* acquainted.h -- which hosts are of one cluster. A run can have several clusters: nodes that never met
 * cannot be at odds about a slot. */
#ifndef TRACE_ACQUAINTED_H
#define TRACE_ACQUAINTED_H

#include "sim/trace/state/state.h"

/* Does one of the two know the other? */
bool state_know(const TraceState *state, HostId a, HostId b);
/* Do they, or is there a chain of hosts between them of whom each knows the next? */
bool state_same_cluster(const TraceState *state, HostId a, HostId b);

#endif
