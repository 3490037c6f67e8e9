/* block.h -- a piece of a trace in the form that it has in a file (docs/reference/trace.md §6); private to sim/trace.
 *
 * The packed form of a block is a Zstandard frame if that is shorter than the content, and else the content itself. */
#ifndef TRACE_BLOCK_H
#define TRACE_BLOCK_H

#include "sim/base/bytes.h"
#include "sim/base/spill.h"

#define BLOCK_SIZE      ((uint32_t)256 << 10) /* of records or commands, unless a single one is larger */
#define BLOCK_RATIO_MAX 1024 /* of content to packed form: a small file cannot take much memory */

/* A packed block in memory or in a spill. All zero: none. */
typedef struct PackedBlock {
    uint8_t *bytes;  /* NULL: it is in the spill */
    uint64_t offset; /* in the spill */
    uint64_t hash;   /* of the content */
    uint32_t size, content_size;
} PackedBlock;

uint64_t block_hash(const uint8_t *content, size_t size);
/* Appends the packed form. */
void block_pack(ByteWriter *out, const uint8_t *content, size_t size);
/* False unless it is the packed form of `size` bytes. */
bool block_unpack(const uint8_t *packed, size_t packed_size, uint8_t *content, size_t size);

/* Packs the content, and offers it to the spill. */
PackedBlock packed_create(Mem *mem, Spill *spill, const uint8_t *content, uint32_t size);
void packed_deinit(Mem *mem, PackedBlock *block);
/* Appends its packed form. */
void packed_copy(const PackedBlock *block, Spill *spill, ByteWriter *out);
/* Writes its content_size bytes. */
void packed_unpack(const PackedBlock *block, Spill *spill, uint8_t *content);

#endif
