/* outline.h -- a TraceState in which each process knows only itself.
 *
 * It has the hosts, network rules, open slots and observations, which is all that service_of_slot needs, and is much
 * cheaper to fold than a full state. */
#ifndef ANALYSIS_FACTS_OUTLINE_H
#define ANALYSIS_FACTS_OUTLINE_H

#include "sim/trace/state/state.h"

/* Folds the record if it belongs to the outline. The records of a host may be left out, apart from its definitions.
 * Returns whether requests may fare differently now. */
bool state_apply_outline(TraceState *outline, const TraceRecord *record);

/* Does the record define a host, node, address or slot set? */
bool record_is_definition(const TraceRecord *record);

#endif
