/* interruption.h -- A run that a signal has stopped ends with a line of narration that says so. Every output that is
 * made from its trace, now or later, can therefore say that it is incomplete. */
#ifndef TRACE_INTERRUPTION_H
#define TRACE_INTERRUPTION_H

#include "sim/trace/trace.h"

/* The text of the last record, a TRACE_SAY. Stored traces are recognised by it, so it must not change. */
#define INTERRUPTION_TEXT "Incomplete: the run was interrupted."

[[nodiscard]] bool interruption_ends(const Trace *trace);

#endif
