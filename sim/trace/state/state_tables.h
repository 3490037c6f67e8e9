/* state_tables.h -- This function truncates the host table of a TraceState in place, so that its memory is reused. Only
 * keyframe.c and state.c need it. */
#ifndef TRACE_STATE_TABLES_H
#define TRACE_STATE_TABLES_H

#include "sim/trace/state/state.h"

void state_drop_hosts(TraceState *state, uint32_t kept);

#endif
