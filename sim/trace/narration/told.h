/* told.h -- These functions identify annotations: records that describe a run, but are not events in it. A comparison
 * of two runs, for example, must ignore them. */
#ifndef TRACE_TOLD_H
#define TRACE_TOLD_H

#include "sim/trace/trace.h"

/* Returns whether the record is an annotation: narration, a change of seed or rules, a periodic statistic, an
 * observation, or a record that only a figure requests. */
bool trace_is_told(const TraceRecord *record);
/* Returns whether records of this TraceType are written only when a figure asks for them. They never affect a run. */
bool trace_type_is_watched(uint32_t type);

#endif
