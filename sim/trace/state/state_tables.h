/* state_tables.h -- filling a TraceState's tables in place; for keyframe.c and state.c only. */
#ifndef TRACE_STATE_TABLES_H
#define TRACE_STATE_TABLES_H

#include "sim/trace/state/state.h"

/* Forgets the hosts from `kept` on. */
void state_drop_hosts(TraceState *state, uint32_t kept);

#endif
