/* log.h -- A Log stores the encoded records of a trace, which are appended at the end and read in any order
 * (docs/reference/trace.md §3). It is private to sim/trace.
 *
 * Records lie in blocks, and never straddle two. A block indexes every LOG_INDEX_STEP-th record, so that a random read
 * decodes few others. A few cursors remember where reading stopped, so that sequential reads decode each record once. A
 * log with a spill keeps only the LOG_RESIDENT most recently used blocks in memory, and compresses the others. In a
 * log with a pager, all blocks keep their addresses. */
#ifndef TRACE_LOG_H
#define TRACE_LOG_H

#include "sim/base/array.h"
#include "sim/base/pager.h"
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
    SimTime before; /* the time of the previous record; records store only the difference */
} LogPlace;

typedef struct LogBlock {
    uint64_t first; /* the sequence number of the block's first record */
    SimTime before; /* time of the last record before the block */
    uint32_t count; /* the number of records in the block; never 0 */
    uint32_t size, capacity;
    uint8_t *bytes; /* the encoded records; NULL while only the compressed form is kept */
    ARRAY_OF(LogPlace) places; /* the start of every LOG_INDEX_STEP-th record, as far as known */
    PackedBlock packed;        /* the compressed form, made when the block first leaves the cache */
    uint64_t used; /* the log's read counter at the block's last use, for LRU eviction */
    PagedBlock *
        region; /* the memory that `bytes` shares with neighbouring blocks; NULL if it has its own */
} LogBlock;

/* A saved read position in the trace, just before record `seq`; it speeds up sequential reads. seq 0: unused. */
typedef struct LogCursor {
    uint64_t seq;
    uint32_t block;
    LogPlace place;
    uint64_t used; /* the log's read counter at the cursor's last use, for LRU replacement */
} LogCursor;

typedef struct LogReading {
    LogCursor cursors[LOG_CURSORS];
    uint32_t recent;                 /* the cursor that was used last */
    uint64_t count;                  /* reads so far; the clock for least-recently-used eviction */
    uint32_t resident[LOG_RESIDENT]; /* the blocks kept uncompressed, if the log has a spill file */
    uint32_t resident_count;
    uint64_t released_at; /* the read counter when the pager last released the old blocks */
    uint32_t paged_count; /* the blocks that have been used since then */
} LogReading;

typedef struct Log {
    Mem *mem;
    Spill *spill;       /* the temporary file for old blocks; borrowed, and may be NULL */
    const Pager *pager; /* the alternative to `spill`; may be NULL */
    ARRAY_OF(LogBlock) blocks;
    uint64_t count;      /* the number of records */
    uint64_t size;       /* bytes of all records */
    SimTime time;        /* the time of the last record */
    LogReading *reading; /* a cache; a pointer, so that reading a const Log can update it */
    PeerRuns peer_runs;
} Log;

void log_init(Log *log, Mem *mem);
void log_deinit(Log *log);

/* Appends a record. Its `seq` must be the next number, and its time must not be before that of the last record. */
void log_append(Log *log, const TraceRecord *record);
/* Appends a record whose encoding is already available in `bytes`. */
void log_append_encoded(Log *log, const TraceRecord *record, const uint8_t *bytes, size_t size);
/* Returns how many records log_append_peers may append, and sets *size to the bytes that the last block has left. A
 * record without text joins that block only if RECORD_FIXED_MAX are left. */
uint32_t log_room(const Log *log, size_t *size);
/* Appends `count` encoded records that continue the open PeerRun, which the caller updates. */
void log_append_peers(Log *log, uint32_t count, const uint8_t *bytes, size_t size);
void log_get(const Log *log, uint64_t seq, TraceRecord *record);
uint64_t log_last_at(const Log *log, SimTime time);
/* Returns the encoded records of a block, which it decompresses into the cache if necessary. */
const uint8_t *log_block_bytes(const Log *log, uint32_t number);
/* Returns the time of the last record in a block. */
SimTime log_block_end(const Log *log, uint32_t number);
/* Keeps only the first `count` records. */
void log_cut(Log *log, uint64_t count);

#endif
