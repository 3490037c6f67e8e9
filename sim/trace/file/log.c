/* log.c -- blocks of encoded records, and the cursors that read them. */
#include "sim/trace/file/log.h"

#include "sim/base/assert.h"
#include "sim/trace/record.h"

#include <string.h>

/* With a pager, this many blocks at the start stay in memory, so that a short run needs no file. As many others can be
 * read back before they are released. */
#define KEPT_BLOCKS 16U

void log_init(Log *log, Mem *mem)
{
    *log = (Log){.mem = mem};
    log->reading = mem_alloc(mem, sizeof(*log->reading));
}

/* --- which blocks are resident --- */

static void free_bytes(const Log *log, uint32_t number)
{
    LogReading *reading = log->reading;
    LogBlock *block = &log->blocks.items[number];
    if (!block->region) mem_free(log->mem, block->bytes, block->capacity);
    else if (block->bytes == block->region->bytes) log->pager->destroy(block->region);
    block->bytes = NULL;
    array_deinit(log->mem, &block->places);
    for (uint32_t i = 0; i < LOG_CURSORS; i++) {
        if (reading->cursors[i].block == number) reading->cursors[i] = (LogCursor){0};
    }
    for (uint32_t i = reading->resident_count; i-- > 0;) {
        if (reading->resident[i] == number)
            reading->resident[i] = reading->resident[--reading->resident_count];
    }
}

/* The last block still grows, so it stays. */
static void evict_oldest(const Log *log)
{
    LogBlock *oldest = NULL;
    for (uint32_t i = 0; i < log->reading->resident_count; i++) {
        uint32_t number = log->reading->resident[i];
        LogBlock *block = &log->blocks.items[number];
        if (number + 1 < log->blocks.count && (!oldest || block->used < oldest->used))
            oldest = block;
    }
    SIM_ASSERT(oldest != NULL);
    /* cppcheck-suppress nullPointer ; it does not know that the assertion ends the program */
    if (oldest->packed.size == 0)
        oldest->packed = packed_create(log->mem, log->spill, oldest->bytes, oldest->size);
    free_bytes(log, (uint32_t)(oldest - log->blocks.items));
}

static void note_change(const Log *log, const LogBlock *block)
{
    if (block->region)
        log->pager->note_change(block->region, (size_t)(block->bytes - block->region->bytes));
}

/* Places a new block after the previous one. A region cannot move, so a full one is followed by a larger one. */
static void place_in_region(const Log *log, LogBlock *block)
{
    const LogBlock *previous = block - 1;
    PagedBlock *region = previous->region;
    uint8_t *next = previous->bytes + previous->capacity;
    bool fits = region && (size_t)(region->bytes + region->size - next) >= block->capacity;
    block->region = fits ? region : log->pager->create((size_t)log->size + block->capacity);
    block->bytes = fits ? next : block->region->bytes;
    note_change(log, block);
}

static void release_regions(const Log *log)
{
    for (uint32_t i = KEPT_BLOCKS; i < log->blocks.count; i++) {
        const LogBlock *block = &log->blocks.items[i];
        if (block->bytes == block->region->bytes) log->pager->release(block->region);
    }
    log->reading->released_at = log->reading->count;
    log->reading->paged_count = 0;
}

static void make_resident(const Log *log, uint32_t number)
{
    LogReading *reading = log->reading;
    LogBlock *block = &log->blocks.items[number];
    if (log->spill) {
        if (reading->resident_count == LOG_RESIDENT) evict_oldest(log);
        reading->resident[reading->resident_count++] = number;
    }
    if (log->pager && number >= KEPT_BLOCKS) place_in_region(log, block);
    else block->bytes = mem_alloc(log->mem, block->capacity);
    if (block->packed.size > 0) packed_unpack(&block->packed, log->spill, block->bytes);
    array_push(log->mem, &block->places, (LogPlace){0, block->before});
}

static LogBlock *use_block(const Log *log, uint32_t number)
{
    LogBlock *block = &log->blocks.items[number];
    if (!block->bytes) make_resident(log, number);
    if (block->region && block->used <= log->reading->released_at &&
        ++log->reading->paged_count == KEPT_BLOCKS)
        release_regions(log);
    block->used = ++log->reading->count;
    return block;
}

const uint8_t *log_block_bytes(const Log *log, uint32_t number)
{
    SIM_ASSERT(number < log->blocks.count);
    return use_block(log, number)->bytes;
}

SimTime log_block_end(const Log *log, uint32_t number)
{
    return number + 1 < log->blocks.count ? log->blocks.items[number + 1].before : log->time;
}

static void drop_blocks(Log *log, uint32_t kept)
{
    for (uint32_t i = log->blocks.count; i-- > kept;) {
        log->size -= log->blocks.items[i].size;
        free_bytes(log, i);
        packed_deinit(log->mem, &log->blocks.items[i].packed);
    }
    log->blocks.count = kept;
}

void log_deinit(Log *log)
{
    drop_blocks(log, 0);
    array_deinit(log->mem, &log->blocks);
    array_deinit(log->mem, &log->peer_runs.list);
    mem_free(log->mem, log->reading, sizeof(*log->reading));
    *log = (Log){0};
}

/* --- appending --- */

/* Notes where the record with this index in the block begins, if it is the next place that the block lacks. */
static inline void note_place(const Log *log, LogBlock *block, uint64_t index, LogPlace place)
{
    if (index == (uint64_t)block->places.count * LOG_INDEX_STEP)
        array_push(log->mem, &block->places, place);
}

/* The last block, with room for the record. Where a block ends depends only on the records. */
static LogBlock *block_for(Log *log, const TraceRecord *record)
{
    SIM_ASSERT(record->seq == log->count + 1);
    SIM_ASSERT(record->time >= log->time);
    SIM_ASSERT(record->time <= SIM_TIME_MAX);

    size_t bound = codec_bound(record);
    if (log->blocks.count > 0) {
        LogBlock *last = &log->blocks.items[log->blocks.count - 1];
        if (last->capacity - last->size >= bound) return last;
        last->used = ++log->reading->count;
    }
    SIM_ASSERT(bound <= UINT32_MAX);
    LogBlock block = {.first = record->seq,
                      .before = log->time,
                      .capacity = bound > BLOCK_SIZE ? (uint32_t)bound : BLOCK_SIZE};
    array_push(log->mem, &log->blocks, block);
    return use_block(log, log->blocks.count - 1);
}

static inline void count_record(Log *log, LogBlock *block, size_t size, const TraceRecord *record)
{
    SIM_ASSERT(block->capacity - block->size >= size);
    note_place(log, block, block->count, (LogPlace){block->size, log->time});
    block->size += (uint32_t)size;
    block->count++;
    log->size += size;
    log->count++;
    if (log->time == 0) peer_runs_take(log->mem, &log->peer_runs, record);
    log->time = record->time;
}

void log_append(Log *log, const TraceRecord *record)
{
    LogBlock *block = block_for(log, record);
    uint8_t *start = block->bytes + block->size;
    uint8_t *end = codec_encode(start, record, log->time);
    count_record(log, block, (size_t)(end - start), record);
}

void log_append_encoded(Log *log, const TraceRecord *record, const uint8_t *bytes, size_t size)
{
    LogBlock *block = block_for(log, record);
    memcpy(block->bytes + block->size, bytes, size);
    count_record(log, block, size, record);
}

/* The next record whose place is indexed must be appended alone. */
uint32_t log_room(const Log *log, size_t *size)
{
    const LogBlock *last = &log->blocks.items[log->blocks.count - 1];
    *size = last->capacity - last->size;
    return LOG_INDEX_STEP - 1 - (last->count - 1) % LOG_INDEX_STEP;
}

void log_append_peers(Log *log, uint32_t count, const uint8_t *bytes, size_t size)
{
    LogBlock *last = &log->blocks.items[log->blocks.count - 1];
    SIM_ASSERT(size <= last->capacity - last->size);
    memcpy(last->bytes + last->size, bytes, size);
    last->size += (uint32_t)size;
    last->count += count;
    log->size += size;
    log->count += count;
}

/* --- reading --- */

/* Decodes the record of its block that the cursor stands in front of, and moves past it. */
static inline void read_next(const Log *log, LogCursor *cursor, TraceRecord *record)
{
    LogBlock *block = &log->blocks.items[cursor->block];
    note_place(log, block, cursor->seq - block->first, cursor->place);
    /* We wrote it, or the reader of its file has checked it. */
    const uint8_t *end = codec_decode_valid(block->bytes + cursor->place.offset, cursor->seq,
                                            cursor->place.before, record);
    SIM_ASSERT(end <= block->bytes + block->size);
    cursor->place = (LogPlace){(uint32_t)(end - block->bytes), record->time};
    cursor->seq++;
}

static LogCursor cursor_at_place(const Log *log, uint32_t number, uint32_t place)
{
    const LogBlock *block = &log->blocks.items[number];
    return (LogCursor){.seq = block->first + (uint64_t)place * LOG_INDEX_STEP,
                       .block = number,
                       .place = block->places.items[place]};
}

/* At the last known place that is not after record `seq`. */
static LogCursor cursor_before(const Log *log, uint64_t seq)
{
    uint32_t number = array_until(&log->blocks, seq) - 1;
    const LogBlock *block = use_block(log, number);
    uint32_t place = (uint32_t)((seq - block->first) / LOG_INDEX_STEP);
    return cursor_at_place(log, number,
                           place < block->places.count ? place : block->places.count - 1);
}

/* A cursor in the block of `seq`, at or before it: one that was used before and is near, or else the one unused for
 * longest, set anew. */
static LogCursor *find_cursor(const Log *log, uint64_t seq)
{
    for (uint32_t i = 0; i < LOG_CURSORS; i++) { /* most reading is sequential */
        LogCursor *cursor = &log->reading->cursors[(log->reading->recent + i) % LOG_CURSORS];
        if (cursor->seq == seq && cursor->place.offset < log->blocks.items[cursor->block].size)
            return cursor;
    }
    LogCursor *oldest = &log->reading->cursors[0];
    LogCursor *best = NULL;
    for (uint32_t i = 0; i < LOG_CURSORS; i++) {
        LogCursor *cursor = &log->reading->cursors[i];
        if (cursor->seq <= seq && cursor->seq > (best ? best->seq : 0)) best = cursor;
        if (cursor->used < oldest->used) oldest = cursor;
    }
    if (best) {
        const LogBlock *block = &log->blocks.items[best->block];
        uint64_t index = seq - block->first;
        if (index < block->count && seq - best->seq <= index % LOG_INDEX_STEP) return best;
    }
    LogCursor cursor = cursor_before(log, seq);
    *oldest = cursor;
    return oldest;
}

void log_get(const Log *log, uint64_t seq, TraceRecord *record)
{
    SIM_ASSERT(seq >= 1);
    SIM_ASSERT(seq <= log->count);

    LogCursor *cursor = find_cursor(log, seq);
    log->reading->recent = (uint32_t)(cursor - log->reading->cursors);
    log->blocks.items[cursor->block].used = cursor->used = ++log->reading->count;
    while (cursor->seq <= seq) read_next(log, cursor, record);
}

/* The first later record follows the last place whose `before` is not after `time`, in the same block. */
uint64_t log_last_at(const Log *log, SimTime time)
{
    if (time >= log->time) return log->count;

    uint32_t number, place;
    array_search(number, 1, log->blocks.count, log->blocks.items[number].before <= time);
    const LogBlock *block = use_block(log, number - 1);
    array_search(place, 1, block->places.count, block->places.items[place].before <= time);
    LogCursor cursor = cursor_at_place(log, number - 1, place - 1);
    TraceRecord record;
    do read_next(log, &cursor, &record);
    while (record.time <= time);
    return record.seq - 1;
}

/* --- cutting --- */

/* The block becomes the last one again, and ends with record `count`. */
static void reopen(Log *log, uint64_t count)
{
    LogCursor end = cursor_before(log, count);
    TraceRecord record;
    while (end.seq <= count) read_next(log, &end, &record);

    LogBlock *block = &log->blocks.items[end.block];
    note_change(log, block);
    packed_deinit(log->mem, &block->packed);
    log->size -= block->size - end.place.offset;
    log->time = end.place.before;
    block->size = end.place.offset;
    block->count = (uint32_t)(end.seq - block->first);
    block->places.count = (block->count + LOG_INDEX_STEP - 1) / LOG_INDEX_STEP;
}

void log_cut(Log *log, uint64_t count)
{
    SIM_ASSERT(count <= log->count);
    if (count == log->count) return;

    drop_blocks(log, array_until(&log->blocks, count));
    peer_runs_cut(&log->peer_runs, count);
    log->count = count;
    log->time = 0;
    if (count > 0) reopen(log, count);
    memset(log->reading->cursors, 0, sizeof(log->reading->cursors));
}
