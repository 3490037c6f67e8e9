/* file.h -- These functions write a trace file block by block, and open one without reading all of it
 * (docs/reference/trace.md §6). trace_write and trace_read in trace.h handle a whole file at once. */
#ifndef TRACE_FILE_H
#define TRACE_FILE_H

#include "sim/trace/trace.h"

typedef enum TracePacking {
    TRACE_COMPRESSED,
    TRACE_STORED /* no block is compressed: the browser build can read it, and the bytes are the same everywhere */
} TracePacking;

/* A callback that receives the next bytes of the file that is being written. */
typedef void TraceSink(void *context, const void *bytes, size_t size);

/* Writes the file one block at a time. */
void trace_write_to(const Trace *trace, TracePacking packing, TraceSink *sink, void *context);
/* Appends the whole file to *out. */
void trace_write_as(const Trace *trace, TracePacking packing, ByteWriter *out);

/* Reports that the file `name` is damaged, and ends the program: it must not return. */
typedef void TraceRefusal(const char *name, const Error *err);

/* Opens a file by reading only its index. It takes ownership of *bytes, which is left empty. On failure it returns NULL
 * and sets *err, like trace_read.
 *
 * Records and keyframes are decompressed and checked when they are first used, and `refuse` is called if one is
 * damaged. The trace cannot be changed. A file of format 1 has no index, and is read whole. */
Trace *trace_open(ByteWriter *bytes, const char *name, TraceRefusal *refuse, Error *err);
/* trace_reach loads the records up to `seq`, and trace_try_keyframe decodes keyframe `index`. For a damaged file they
 * return false and set *err instead of ending the program; the trace can then only be destroyed. */
[[nodiscard]] bool trace_reach(const Trace *trace, uint64_t seq, Error *err);
[[nodiscard]] bool trace_try_keyframe(const Trace *trace, uint32_t index, TraceState *state,
                                      Error *err);

/* Applies a record to a cluster state from the same trace. If they contradict each other, a trace that was opened from
 * a file is reported as damaged; in any other trace, that is a bug. */
void trace_fold(const Trace *trace, TraceState *state, const TraceRecord *record);
/* Advances an earlier state of the trace to record `seq`, for a reader that never goes back. It needs no keyframes,
 * but skips ahead by them, except at trace level 0, where they hold details that the records omit. */
void trace_state_advance(const Trace *trace, uint64_t seq, TraceState *state);

#endif
