/* trace_spill.c -- gives access to the temporary file to which a trace spills its old data. */
#include "sim/trace/file/trace_spill.h"

#include "sim/trace/trace_internal.h"

Spill *trace_spill(const Trace *trace)
{
    return trace->spill;
}
