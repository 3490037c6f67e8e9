/* told.h -- records that happen to nobody. */
#ifndef TRACE_TOLD_H
#define TRACE_TOLD_H

#include "sim/trace/trace.h"

/* What a script says of the run, what announces another future, and figures that are noted now and then. */
bool trace_is_told(const TraceRecord *record);
/* Is this TraceType recorded only at the request of a figure? Such records never influence a run. */
bool trace_type_is_watched(uint32_t type);

#endif
