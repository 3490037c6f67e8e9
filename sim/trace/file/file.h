/* file.h -- traces as files (docs/reference/trace.md §6), beyond trace_write and trace_read of trace.h. */
#ifndef TRACE_FILE_H
#define TRACE_FILE_H

#include "sim/trace/trace.h"

typedef enum TracePacking {
    TRACE_COMPRESSED,
    TRACE_STORED /* no block is compressed: the browser build can read it, and the bytes are the same everywhere */
} TracePacking;

/* Takes the next bytes of a file. */
typedef void TraceSink(void *context, const void *bytes, size_t size);

/* Writes the file one block at a time. */
void trace_write_to(const Trace *trace, TracePacking packing, TraceSink *sink, void *context);
/* Appends the whole file to *out. */
void trace_write_as(const Trace *trace, TracePacking packing, ByteWriter *out);

/* Reports that the file `name` is damaged, and ends the program: it must not return. */
typedef void TraceRefusal(const char *name, const Error *err);

/* Opens a file by its index, and takes *bytes, which is left empty. NULL and *err as for trace_read.
 *
 * Records and keyframes are decompressed and checked when they are first used, and `refuse` is called if one is
 * damaged. The trace cannot be changed. A file of format 1 has no index, and is read whole. */
Trace *trace_open(ByteWriter *bytes, const char *name, TraceRefusal *refuse, Error *err);
/* For a caller that wants an error instead of the refusal: reads the records up to `seq` now; trace_get_keyframe. After
 * false, the trace can only be destroyed. */
bool trace_reach(const Trace *trace, uint64_t seq, Error *err);
bool trace_try_keyframe(const Trace *trace, uint32_t index, TraceState *state, Error *err);

/* Folds a record of the trace into a state that came from the trace. If they contradict each other, an opened file is
 * refused; in any other trace it is a bug. */
void trace_fold(const Trace *trace, TraceState *state, const TraceRecord *record);

#endif
