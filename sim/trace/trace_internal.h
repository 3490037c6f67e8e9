/* trace_internal.h -- the inside of a Trace, shared by trace.c and the readers and writers of files. */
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
    uint64_t seq;   /* records it stands after */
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
    uint64_t keyframe_bytes; /* of all */
    uint32_t thinned;        /* how often every second one was dropped */
    CommandLog commands;
    Spill *spill;          /* NULL: everything stays in memory */
    ByteWriter draft;      /* the bytes of the last keyframe that was made; room for the next */
    uint64_t draft_seq;    /* records it stands after */
    KeyframeCursor cursor; /* of an incomplete draft */
    TraceState *blank;     /* room for the next keyframe's state; NULL: none yet */
    PendingLister *list_pending; /* of a growing trace; else NULL */
    const void *pending_context;
    PendingRequests pending; /* of a file */
    bool has_pending;
    TraceFile *file; /* the opened file; NULL: none */
    uint64_t unread; /* its records that are not in the log yet */
};

/* Appends a keyframe that is encoded already; the bytes are copied. */
void trace_push_keyframe(Trace *trace, uint64_t seq, uint64_t log_size, DefinitionCounts counts,
                         const uint8_t *bytes, size_t size);
/* The encoded keyframe, which may be put into *room. */
const uint8_t *trace_keyframe_bytes(const Trace *trace, uint32_t index, ByteWriter *room);
/* The log, with all records in it. */
const Log *trace_whole_log(const Trace *trace);

/* file.c. These read from trace->file, and do not return if it is damaged. */
void trace_file_need_record(const Trace *trace, uint64_t seq);
void trace_file_need_time(const Trace *trace, SimTime time); /* and the first record after it */
void trace_file_keyframe_bytes(const Trace *trace, uint32_t index, ByteWriter *bytes);
void trace_file_keyframe(const Trace *trace, uint32_t index, TraceState *state);
void trace_file_destroy(TraceFile *file);

#endif
