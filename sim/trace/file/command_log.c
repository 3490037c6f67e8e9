/* command_log.c -- stores the encoded commands of a run in blocks, for replays. */
#include "sim/trace/file/command_log.h"

#include "sim/base/assert.h"

#include <string.h>

#define BLOCK_SIZE ((uint32_t)64 << 10)

void command_log_init(CommandLog *log, Mem *mem)
{
    *log = (CommandLog){.mem = mem, .open = {.mem = mem}};
    log->cache = mem_alloc(mem, sizeof(*log->cache));
    log->cache->bytes.mem = mem;
}

static void drop_blocks(CommandLog *log, uint32_t kept)
{
    for (uint32_t i = kept; i < log->blocks.count; i++)
        mem_free(log->mem, log->blocks.items[i].bytes, log->blocks.items[i].size);
    log->blocks.count = kept;
}

void command_log_deinit(CommandLog *log)
{
    drop_blocks(log, 0);
    array_deinit(log->mem, &log->blocks);
    array_deinit(log->mem, &log->starts);
    bytes_deinit(&log->open);
    bytes_deinit(&log->cache->bytes);
    mem_free(log->mem, log->cache, sizeof(*log->cache));
}

/* --- appending --- */

/* Stores a block that holds the last `count` commands of the log. */
static void add_block(CommandLog *log, const void *bytes, uint32_t size, uint32_t count)
{
    CommandBlock block = {.first = log->count - count, .size = size, .count = count};
    if (!spill_put(log->spill, bytes, size, &block.offset))
        block.bytes = memcpy(mem_alloc(log->mem, size), bytes, size);
    array_push(log->mem, &log->blocks, block);
}

static void close_open_block(CommandLog *log)
{
    uint32_t count = log->starts.count;
    if (count == 0) return;
    bytes_put_raw(&log->open, log->starts.items + 1, (count - 1) * sizeof(uint32_t));
    if (log->open.size == 0) return; /* only one empty command so far; keep filling this block */
    add_block(log, log->open.bytes, (uint32_t)log->open.size, count);
    log->open.size = 0;
    array_clear(&log->starts);
}

void command_log_append(CommandLog *log, const void *bytes, uint32_t size)
{
    if (log->open.size + size > BLOCK_SIZE) close_open_block(log);
    log->count++;
    if (size > BLOCK_SIZE &&
        log->starts.count == 0) { /* a large command, such as an RDB file, gets its own block */
        add_block(log, bytes, size, 1);
        return;
    }
    array_push(log->mem, &log->starts, (uint32_t)log->open.size);
    bytes_put_raw(&log->open, bytes, size);
}

/* --- reading --- */

static const uint8_t *bytes_of(const CommandLog *log, const CommandBlock *block)
{
    CommandCache *cache = log->cache;
    if (block->bytes) return block->bytes;
    if (cache->bytes.size == 0 || cache->offset != block->offset) {
        cache->bytes.size = 0;
        uint8_t *room = bytes_begin(&cache->bytes, block->size);
        spill_get(log->spill, block->offset, room, block->size);
        bytes_end(&cache->bytes, room + block->size);
        cache->offset = block->offset;
    }
    return cache->bytes.bytes;
}

/* Returns the byte offset of command number `at` in the block; for `at` one past the last, the end of the commands. */
static uint32_t start_in(const CommandBlock *block, const uint8_t *bytes, uint32_t at)
{
    uint32_t table = block->size - (block->count - 1) * (uint32_t)sizeof(uint32_t), start;
    if (at == 0) return 0;
    if (at == block->count) return table;
    memcpy(&start, bytes + table + (at - 1) * sizeof(start), sizeof(start));
    return start;
}

static uint32_t first_open(const CommandLog *log)
{
    return log->count - log->starts.count;
}

const uint8_t *command_log_get(const CommandLog *log, uint32_t index, uint32_t *size)
{
    SIM_ASSERT(index < log->count);
    if (index >= first_open(log)) {
        uint32_t at = index - first_open(log), start = log->starts.items[at];
        uint32_t end =
            index + 1 < log->count ? log->starts.items[at + 1] : (uint32_t)log->open.size;
        *size = end - start;
        return *size > 0 ? log->open.bytes + start : (const uint8_t *)"";
    }
    const CommandBlock *block = &log->blocks.items[array_until(&log->blocks, index) - 1];
    const uint8_t *bytes = bytes_of(log, block);
    uint32_t at = index - (uint32_t)block->first, start = start_in(block, bytes, at);
    *size = start_in(block, bytes, at + 1) - start;
    return bytes + start;
}

/* --- cutting --- */

/* Truncates the log to `count` commands when the cut is inside a full block; new commands then go into that block. */
static void reopen(CommandLog *log, uint32_t count)
{
    uint32_t number = array_until(&log->blocks, count) - 1;
    const CommandBlock *block = &log->blocks.items[number];
    uint32_t kept = count - (uint32_t)block->first;
    log->open.size = 0;
    array_clear(&log->starts);
    if (kept > 0) {
        const uint8_t *bytes = bytes_of(log, block);
        for (uint32_t i = 0; i < kept; i++)
            array_push(log->mem, &log->starts, start_in(block, bytes, i));
        bytes_put_raw(&log->open, bytes, start_in(block, bytes, kept));
    }
    drop_blocks(log, number);
}

void command_log_cut(CommandLog *log, uint32_t count)
{
    SIM_ASSERT(count <= log->count);
    if (count == log->count) return;
    if (count < first_open(log)) {
        reopen(log, count);
    } else {
        log->starts.count = count - first_open(log);
        log->open.size = log->starts.items[log->starts.count];
    }
    log->count = count;
}
