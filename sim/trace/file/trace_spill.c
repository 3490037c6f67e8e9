/* trace_spill.c -- see trace_spill.h. */
#include "sim/trace/file/trace_spill.h"

#include "sim/trace/trace_internal.h"

Spill *trace_spill(const Trace *trace)
{
    return trace->spill;
}
