/* outline.h -- An *outline* is a reduced TraceState, in which each process knows only itself and not its peers. It has
 * the hosts, network rules, replication links, open slots and observations, which is all that service_of_slot and
 * holders_find need, and it is much cheaper to update than a full state. */
#ifndef ANALYSIS_FACTS_OUTLINE_H
#define ANALYSIS_FACTS_OUTLINE_H

#include "sim/trace/state/state.h"

/* Applies the record to a state without node tables, and returns whether requests may now get different results. The
 * caller may skip all records of a host, except those that define a host, node, address or slot set. */
bool state_apply_outline(TraceState *outline, const TraceRecord *record);

/* Does the record define a host, node, address or slot set? */
bool record_is_definition(const TraceRecord *record);

#endif
