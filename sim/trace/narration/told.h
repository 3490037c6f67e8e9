/* told.h -- These functions identify annotations: records that describe a run, but are not events in it. A comparison
 * of two runs, for example, must ignore them. */
#ifndef TRACE_TOLD_H
#define TRACE_TOLD_H

#include "sim/trace/trace.h"

/* Returns whether the record only describes the run and is no event in it: narration, a change of seed or rules, a
 * statistic, an observation such as a count of lost writes, or a detail that a figure has requested. */
bool trace_is_told(const TraceRecord *record);
/* Returns whether records of this TraceType are written only when a figure asks for them. They never affect a run. */
bool trace_type_is_watched(uint32_t type);
/* Compares as trace_difference does, but allows the replay to have records that an older version did not write. */
bool trace_replay_difference(const Trace *recorded, const Trace *replay, int level,
                             TraceDifference *found);

#endif
