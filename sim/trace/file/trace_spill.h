/* trace_spill.h -- These functions expose the spill and the pager of a trace, so that analyses whose own data grows
 * with the run can store it in the same way. */
#ifndef TRACE_TRACE_SPILL_H
#define TRACE_TRACE_SPILL_H

#include "sim/base/pager.h"
#include "sim/trace/trace.h"

/* Returns NULL if the trace has no spill. The spill lives as long as the trace. */
Spill *trace_spill(const Trace *trace);

/* An alternative to trace_set_spill with which the texts of records stay valid: old records go to `pager`, and only
 * analyses use `device`. Both may be NULL. */
void trace_set_pager(Trace *trace, const Pager *pager, const SpillDevice *device);
const Pager *trace_pager(const Trace *trace); /* NULL if it has none */

#endif
