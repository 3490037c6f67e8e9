/* trace_spill.c -- gives access to the temporary file to which a trace spills its old data. */
#include "sim/trace/file/trace_spill.h"

#include "sim/base/assert.h"
#include "sim/trace/trace_internal.h"

Spill *trace_spill(const Trace *trace)
{
    return trace->spill;
}

void trace_set_pager(Trace *trace, const Pager *pager, const SpillDevice *device)
{
    SIM_ASSERT(!trace->spill);
    trace->spill = spill_create(device);
    trace->log.pager = pager;
}

const Pager *trace_pager(const Trace *trace)
{
    return trace->log.pager;
}
