/* interruption.c -- see interruption.h. */
#include "sim/trace/narration/interruption.h"

#include "sim/base/slice.h"
#include "sim/trace/record.h"

bool interruption_ends(const Trace *trace)
{
    if (trace_count(trace) == 0) return false;
    TraceRecord last;
    trace_get(trace, trace_count(trace), &last);
    return last.type == TRACE_SAY &&
           slice_is((Slice){last.u.SAY.text.chars, last.u.SAY.text.size}, INTERRUPTION_TEXT);
}
