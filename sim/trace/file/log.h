/* log.h -- A Log stores the encoded records of a trace, which are appended at the end and read in any order
 * (docs/reference/trace.md §3). It is private to sim/trace.
 *
 * Records lie in blocks, and never straddle two. A block indexes every LOG_INDEX_STEP-th record, so that a random read
 * decodes few others. A few cursors remember where reading stopped, so that sequential reads decode each record once. A
 * log with a spill keeps only the LOG_RESIDENT most recently used blocks in memory, and compresses the others. */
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
    SimTime before; /* time of the last record before the block */
    uint32_t count; /* of records; never 0 */
    uint32_t size, capacity;
    uint8_t *bytes;            /* NULL if the block is not resident */
    ARRAY_OF(LogPlace) places; /* of record first + LOG_INDEX_STEP * i, as far as they are known */
    PackedBlock packed;        /* the compressed form, made when the block is first evicted */
    uint64_t used;             /* LogReading.count at its last use */
} LogBlock;

/* A saved read position before record `seq`, in a resident block or at its end. A cursor with seq 0 is unused. */
typedef struct LogCursor {
    uint64_t seq;
    uint32_t block;
    LogPlace place;
    uint64_t used; /* LogReading.count at its last use */
} LogCursor;

typedef struct LogReading {
    LogCursor cursors[LOG_CURSORS];
    uint32_t recent;                 /* the cursor that was used last */
    uint64_t count;                  /* reads so far; the clock for least-recently-used eviction */
    uint32_t resident[LOG_RESIDENT]; /* with a spill: the blocks that have bytes */
    uint32_t resident_count;
} LogReading;

typedef struct Log {
    Mem *mem;
    Spill *spill; /* borrowed; may be NULL */
    ARRAY_OF(LogBlock) blocks;
    uint64_t count;      /* records */
    uint64_t size;       /* bytes of all records */
    SimTime time;        /* of the last record */
    LogReading *reading; /* a cache; a pointer, so that reading a const Log can update it */
    PeerRuns peer_runs;
} Log;

void log_init(Log *log, Mem *mem);
void log_deinit(Log *log);

/* record->seq must be the next number and its time not before the last one's. */
void log_append(Log *log, const TraceRecord *record);
/* Like log_append, for a record whose encoding is already available in `bytes`. */
void log_append_encoded(Log *log, const TraceRecord *record, const uint8_t *bytes, size_t size);
void log_get(const Log *log, uint64_t seq, TraceRecord *record);
uint64_t log_last_at(const Log *log, SimTime time);
/* Returns the content of a block, and makes the block resident. */
const uint8_t *log_block_bytes(const Log *log, uint32_t number);
/* Returns the time of the last record in a block. */
SimTime log_block_end(const Log *log, uint32_t number);
/* Keeps only the first `count` records. */
void log_cut(Log *log, uint64_t count);

#endif
