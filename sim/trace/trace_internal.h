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

/* The memory budget of all keyframes, and their spacing in bytes or records (docs/reference/trace.md §5). */
#define KEYFRAME_BUDGET          ((uint64_t)64 << 20)
#define KEYFRAME_SPACING_BYTES   ((uint64_t)256 << 10)
#define KEYFRAME_SPACING_RECORDS 16384

typedef struct Keyframe {
    uint64_t seq;   /* the last record before the keyframe */
    uint8_t *bytes; /* the encoded keyframe; NULL if it is compressed, or not yet read from file */
    uint32_t size;
    PackedBlock packed;      /* the compressed keyframe, if the trace spills old data to disk */
    DefinitionCounts counts; /* the numbers of addresses, nodes and slot sets at the keyframe */
    uint64_t log_size;       /* the size in bytes of all records before the keyframe */
} Keyframe;

typedef struct TraceFile TraceFile; /* an opened trace file, defined in file/file.c */

struct Trace {
    Mem *mem;
    TraceHeader header;
    Log log;
    SimTime end;
    Definitions definitions;
    ARRAY_OF(Keyframe) keyframes;
    uint64_t keyframe_bytes; /* the total size of all keyframes */
    uint32_t thinned;        /* how often every second keyframe was dropped to save memory */
    CommandLog commands;
    Spill *spill;       /* the storage for old records and commands; NULL: all stay in memory */
    ByteWriter draft;   /* the most recently encoded keyframe; the buffer is reused for the next */
    uint64_t draft_seq; /* the seq of the last record before the latest encoded keyframe */
    KeyframeCursor cursor;       /* the progress of a keyframe that is encoded in steps */
    TraceState *blank;           /* reused to build the next keyframe's state; NULL until needed */
    PendingLister *list_pending; /* asks the running simulator for unanswered requests; else NULL */
    const void *pending_context;
    PendingRequests pending; /* the unanswered requests, if the trace was read from a file */
    bool has_pending;
    TraceFile *file; /* the opened file; NULL: none */
    uint64_t unread; /* the number of records of the opened file that are not loaded yet */
};

/* Appends a keyframe that is encoded already; the bytes are copied. */
void trace_push_keyframe(Trace *trace, uint64_t seq, uint64_t log_size, DefinitionCounts counts,
                         const uint8_t *bytes, size_t size);
/* Returns the encoded keyframe. If it must be unpacked or read from a file, *room is used as the buffer. */
const uint8_t *trace_keyframe_bytes(const Trace *trace, uint32_t index, ByteWriter *room);
/* Returns the Log that holds the trace's records, after loading all that are still unread in an opened file. */
const Log *trace_whole_log(const Trace *trace);

/* These load records (up to `seq`, or to just after `time`) or a keyframe from the opened file, and exit on damage. */
void trace_file_need_record(const Trace *trace, uint64_t seq);
void trace_file_need_time(const Trace *trace, SimTime time);
void trace_file_keyframe_bytes(const Trace *trace, uint32_t index, ByteWriter *bytes);
void trace_file_keyframe(const Trace *trace, uint32_t index, TraceState *state);
void trace_file_destroy(TraceFile *file);

#endif
