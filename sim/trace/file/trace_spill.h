/* trace_spill.h -- the spill of a trace, for readers whose own data grows with the run. */
#ifndef TRACE_TRACE_SPILL_H
#define TRACE_TRACE_SPILL_H

#include "sim/trace/trace.h"

/* NULL if it has none. It lives as long as the trace. */
Spill *trace_spill(const Trace *trace);

#endif
