/* record.c -- see record.h. */
#include "viz/text/record.h"

#include "sim/base/text/utf8.h"
#include "sim/trace/record.h"
#include "sim/trace/state/state.h"

#define LONGEST 160u

void record_print(const Trace *trace, uint64_t seq, Text *out)
{
    TraceRecord record;
    TraceState state;
    uint32_t size = out->size + LONGEST;
    state_init(&state, NULL);
    trace_state_at(trace, seq - 1, &state);
    trace_get(trace, seq, &record);
    trace_record_text(&record, &state, out);
    state_deinit(&state);
    if (out->size <= size) return; /* a whole reply of CLUSTER NODES, say */
    text_cut(out, utf8_prefix((Slice){out->chars, out->size}, size));
    text_append(out, " ...");
}
