/* command_log.h -- A CommandLog stores the encoded commands of a run, which a replay needs. It is private to sim/trace.
 *
 * Commands are appended to blocks, and can be read in any order. A full block is offered to the spill, and read back
 * when one of its commands is needed. */
#ifndef TRACE_COMMAND_LOG_H
#define TRACE_COMMAND_LOG_H

#include "sim/base/array.h"
#include "sim/base/bytes.h"
#include "sim/base/spill.h"

/* A block contains its commands, followed by the uint32_t start offset of each command except the first. */
typedef struct CommandBlock {
    uint64_t first;  /* the index in the log of the block's first command */
    uint64_t offset; /* the block's position in the spill file, if it is there */
    uint8_t *bytes;  /* NULL if the block is in the spill */
    uint32_t size, count;
} CommandBlock;

/* A cache of the block of commands that was last read back from the temporary file. */
typedef struct CommandCache {
    ByteWriter bytes;
    uint64_t offset;
} CommandCache;

typedef struct CommandLog {
    Mem *mem;
    Spill *spill; /* the temporary file for full blocks; borrowed, and may be NULL */
    uint32_t count;
    ARRAY_OF(CommandBlock) blocks;
    ByteWriter open;           /* the commands that are not in a full block yet */
    ARRAY_OF(uint32_t) starts; /* the offset of each command in the block that is being filled */
    CommandCache *cache;       /* a pointer, so that reading a const log can update it */
} CommandLog;

void command_log_init(CommandLog *log, Mem *mem);
void command_log_deinit(CommandLog *log);
void command_log_append(CommandLog *log, const void *bytes, uint32_t size);
/* Returns the encoded command at `index`, and sets *size. The bytes are valid until the next call for this log. */
const uint8_t *command_log_get(const CommandLog *log, uint32_t index, uint32_t *size);
/* Keeps only the first `count` commands. */
void command_log_cut(CommandLog *log, uint32_t count);

#endif
