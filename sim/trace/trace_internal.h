/* trace_internal.h -- This header defines the members of a Trace. They are hidden from other modules, but trace.c
 * shares them with the readers and writers of files. */
#ifndef TRACE_TRACE_INTERNAL_H
#define TRACE_TRACE_INTERNAL_H

#include "sim/base/array.h"
#include "sim/trace/file/command_log.h"
#include "sim/trace/state/keyframe.h"
#include "sim/trace/file/log.h"
#include "sim/trace/trace.h"
#include "sim/trace/pending.h"

/* Limits of keyframes, docs/reference/trace.md §5. */
#define KEYFRAME_BUDGET          ((uint64_t)64 << 20)
#define KEYFRAME_SPACING_BYTES   ((uint64_t)256 << 10)
#define KEYFRAME_SPACING_RECORDS 16384

typedef struct Keyframe {
    uint64_t seq;   /* the record that it follows */
    uint8_t *bytes; /* NULL: it is packed, or still in the opened file */
    uint32_t size;
    PackedBlock packed;      /* in a trace with a spill */
    DefinitionCounts counts; /* definitions so far */
    uint64_t log_size;       /* bytes of records so far */
} Keyframe;

typedef struct TraceFile TraceFile; /* file.c */

struct Trace {
    Mem *mem;
    TraceHeader header;
    Log log;
    SimTime end;
    Definitions definitions;
    ARRAY_OF(Keyframe) keyframes;
    uint64_t keyframe_bytes; /* the total size of all keyframes */
    uint32_t thinned;        /* how often every second keyframe was dropped */
    CommandLog commands;
    Spill *spill;       /* NULL: everything stays in memory */
    ByteWriter draft;   /* the most recently encoded keyframe; the buffer is reused for the next */
    uint64_t draft_seq; /* the record that `draft` follows */
    KeyframeCursor cursor;       /* of an incomplete draft */
    TraceState *blank;           /* reused to build the next keyframe's state; NULL until needed */
    PendingLister *list_pending; /* of a growing trace; else NULL */
    const void *pending_context;
    PendingRequests pending; /* of a file */
    bool has_pending;
    TraceFile *file; /* the opened file; NULL: none */
    uint64_t unread; /* records of that file that are not in the log yet */
};

/* Appends a keyframe that is encoded already; the bytes are copied. */
void trace_push_keyframe(Trace *trace, uint64_t seq, uint64_t log_size, DefinitionCounts counts,
                         const uint8_t *bytes, size_t size);
/* Returns the encoded keyframe. If it must be unpacked or read from a file, *room is used as the buffer. */
const uint8_t *trace_keyframe_bytes(const Trace *trace, uint32_t index, ByteWriter *room);
/* Returns the log, after loading any records that are still unread in an opened file. */
const Log *trace_whole_log(const Trace *trace);

/* These functions (in file.c) read from trace->file, and end the program if it is damaged. */
void trace_file_need_record(const Trace *trace, uint64_t seq);
void trace_file_need_time(const Trace *trace, SimTime time); /* and the first later record */
void trace_file_keyframe_bytes(const Trace *trace, uint32_t index, ByteWriter *bytes);
void trace_file_keyframe(const Trace *trace, uint32_t index, TraceState *state);
void trace_file_destroy(TraceFile *file);

#endif
