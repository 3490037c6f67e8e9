/* log.h -- the encoded records of a trace: append at the end, read anywhere (docs/reference/trace.md §3).
 *
 * Records lie one after the other in blocks; none straddles two. A block notes the place of every LOG_INDEX_STEP-th,
 * so that reaching a record decodes few others; a few cursors remember where reading stopped, so that reading in order
 * reaches each at once. A log with a spill keeps only the LOG_RESIDENT blocks that were used last, and packs the
 * others. Private to sim/trace. */
#ifndef TRACE_LOG_H
#define TRACE_LOG_H

#include "sim/base/array.h"
#include "sim/trace/file/block.h"
#include "sim/trace/file/codec.h"
#include "sim/trace/state/peer_runs.h"
#include "sim/trace/trace.h"

#define LOG_INDEX_STEP 64
#define LOG_CURSORS    4
#define LOG_RESIDENT   8

/* Where a record begins in its block. */
typedef struct LogPlace {
    uint32_t offset;
    SimTime before; /* time of the record before it */
} LogPlace;

typedef struct LogBlock {
    uint64_t first; /* number of its first record */
    SimTime before; /* time of the record before that */
    uint32_t count; /* of records; never 0 */
    uint32_t size, capacity;
    uint8_t *bytes;            /* NULL: it is not resident */
    ARRAY_OF(LogPlace) places; /* of record first + LOG_INDEX_STEP * i, as far as they are known */
    PackedBlock packed;        /* made when it first ceases to be resident */
    uint64_t used;             /* the reading that used it last */
} LogBlock;

/* Reading stopped in front of record `seq`, in a resident block or at its end; seq 0: unused. */
typedef struct LogCursor {
    uint64_t seq;
    uint32_t block;
    LogPlace place;
    uint64_t used; /* the reading that used it last */
} LogCursor;

typedef struct LogReading {
    LogCursor cursors[LOG_CURSORS];
    uint32_t recent;                 /* the cursor that was used last */
    uint64_t count;                  /* readings so far */
    uint32_t resident[LOG_RESIDENT]; /* with a spill: the blocks that have bytes */
    uint32_t resident_count;
} LogReading;

typedef struct Log {
    Mem *mem;
    Spill *spill; /* borrowed; may be NULL */
    ARRAY_OF(LogBlock) blocks;
    uint64_t count;      /* records */
    uint64_t size;       /* bytes of them */
    SimTime time;        /* of the last one */
    LogReading *reading; /* a cache only; apart, so that reading leaves the Log const */
    PeerRuns peer_runs;
} Log;

void log_init(Log *log, Mem *mem);
void log_deinit(Log *log);

/* record->seq must be the next number and its time not before the last one's. */
void log_append(Log *log, const TraceRecord *record);
/* The same for a record that was decoded from these bytes. */
void log_append_encoded(Log *log, const TraceRecord *record, const uint8_t *bytes, size_t size);
void log_get(const Log *log, uint64_t seq, TraceRecord *record);
uint64_t log_last_at(const Log *log, SimTime time);
/* The content of a block, which becomes resident. */
const uint8_t *log_block_bytes(const Log *log, uint32_t number);
/* The time of its last record. */
SimTime log_block_end(const Log *log, uint32_t number);
/* Keeps only the first `count` records. */
void log_cut(Log *log, uint64_t count);

#endif
