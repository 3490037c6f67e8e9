/* trace_reseal.h -- These functions correct the checksums of a changed trace file, so that a test reaches the checks
 * behind them. They follow docs/reference/trace.md §6 and share no code with the reader. */
#ifndef FUZZ_TRACE_RESEAL_H
#define FUZZ_TRACE_RESEAL_H

#include "sim/base/bytes.h"
#include "sim/base/hash/hash.h"

#include <string.h>

enum {
    RESEAL_START = 12,
    RESEAL_FRONT = 12,
    RESEAL_FRAME = 20,
    RESEAL_ROWS_AT = 12,
    RESEAL_ROW = 32
};

/* A section of a file. All zero: before the first one. */
typedef struct FileSection {
    size_t start, size; /* of its payload */
} FileSection;

static inline uint64_t reseal_get(const uint8_t *at)
{
    return bytes_get_u64(&(ByteReader){.bytes = at, .size = 8});
}

static inline void reseal_put(uint8_t *at, uint64_t value)
{
    for (uint32_t i = 0; i < 8; i++) at[i] = (uint8_t)(value >> (8 * i));
}

/* Moves *section to the next complete section with this tag (any tag if NULL). Returns false if there is none. */
static inline bool reseal_next(const uint8_t *bytes, size_t size, const char *tag,
                               FileSection *section)
{
    do {
        size_t at = section->start == 0 ? RESEAL_START : section->start + section->size + 8;
        if (size < at + RESEAL_FRAME || reseal_get(bytes + at + 4) > size - at - RESEAL_FRAME)
            return false;
        *section = (FileSection){at + RESEAL_FRONT, (size_t)reseal_get(bytes + at + 4)};
    } while (tag && memcmp(bytes + section->start - RESEAL_FRONT, tag, 4) != 0);
    return true;
}

/* Updates the hash of each uncompressed block in the file's index. The hash of a compressed block stays as it is. */
static inline void reseal_index(uint8_t *bytes, size_t size)
{
    FileSection index = {0}, block = {0};
    if (!reseal_next(bytes, size, "INDX", &index) || !reseal_next(bytes, size, "HEAD", &block))
        return;
    for (size_t row = RESEAL_ROWS_AT; row + RESEAL_ROW <= index.size; row += RESEAL_ROW) {
        if (!reseal_next(bytes, size, NULL, &block)) return;
        uint8_t *at = bytes + index.start + row;
        if (reseal_get(at + 8) == block.size)
            reseal_put(at, hash_bytes(HASH_START, bytes + block.start, block.size));
    }
}

static inline void trace_reseal(uint8_t *bytes, size_t size)
{
    reseal_index(bytes, size);
    for (FileSection section = {0}; reseal_next(bytes, size, NULL, &section);) {
        const uint8_t *front = bytes + section.start - RESEAL_FRONT;
        reseal_put(bytes + section.start + section.size,
                   hash_bytes(HASH_START, front, RESEAL_FRONT + section.size));
    }
}

#endif
