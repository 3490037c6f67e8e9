/* trace_spill.h -- This function exposes the spill of a trace, so that analyses whose own data grows with the run can
 * store it in the same temporary file. */
#ifndef TRACE_TRACE_SPILL_H
#define TRACE_TRACE_SPILL_H

#include "sim/trace/trace.h"

/* Returns NULL if the trace has no spill. The spill lives as long as the trace. */
Spill *trace_spill(const Trace *trace);

#endif
