/* trace_spill.c -- see trace_spill.h. */
#include "sim/trace/trace_spill.h"

#include "sim/trace/trace_inside.h"

Spill *trace_spill(const Trace *trace)
{
    return trace->spill;
}
