/* block.h -- This module compresses the blocks into which a trace is divided. A block has the same packed form in
 * memory, in a spill and in a file (docs/reference/trace.md §6). It is private to sim/trace.
 *
 * The packed form of a block is a Zstandard frame if that is shorter than the content, and else the content itself. */
#ifndef TRACE_BLOCK_H
#define TRACE_BLOCK_H

#include "sim/base/bytes.h"
#include "sim/base/spill.h"

/* The most bytes of records or commands in one block of a trace, unless a single one is larger. */
#define BLOCK_SIZE      ((uint32_t)256 << 10)
#define BLOCK_RATIO_MAX 1024 /* highest compression ratio; bounds the memory that a file can use */

/* A compressed block of a trace, in memory or in the spill file. All zero means that there is no block. */
typedef struct PackedBlock {
    uint8_t *bytes;  /* the compressed bytes; NULL if they are in the spill file */
    uint64_t offset; /* the block's position in the spill file, if it is there */
    uint64_t hash;   /* the hash of the uncompressed content */
    uint32_t size, content_size;
} PackedBlock;

uint64_t block_hash(const uint8_t *content, size_t size);
/* Appends the content to *out, compressed with Zstandard if that makes it shorter. */
void block_pack(ByteWriter *out, const uint8_t *content, size_t size);
/* Decompresses a block into `content`. Returns false unless it has exactly `size` bytes of content. */
bool block_unpack(const uint8_t *packed, size_t packed_size, uint8_t *content, size_t size);

/* Compresses the content, and stores it in the spill file if that accepts it, otherwise in `mem`. */
PackedBlock packed_create(Mem *mem, Spill *spill, const uint8_t *content, uint32_t size);
void packed_deinit(Mem *mem, PackedBlock *block);
/* Appends the block's stored bytes to *out, without decompressing them. */
void packed_copy(const PackedBlock *block, Spill *spill, ByteWriter *out);
/* Decompresses the block into `content`, which must have room for content_size bytes. */
void packed_unpack(const PackedBlock *block, Spill *spill, uint8_t *content);

#endif
