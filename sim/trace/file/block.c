/* block.c -- compresses the blocks of a trace, and stores them in memory or in the spill file. */
#include "sim/trace/file/block.h"

#include "sim/base/assert.h"
#include "sim/base/compress.h"
#include "sim/base/hash/hash.h"

#include <string.h>

uint64_t block_hash(const uint8_t *content, size_t size)
{
    return hash_bytes(HASH_START, content, size);
}

void block_pack(ByteWriter *out, const uint8_t *content, size_t size)
{
    size_t start = out->size;
    if (compress_append(out, content, size) && size / BLOCK_RATIO_MAX <= out->size - start) return;
    out->size = start;
    bytes_put_raw(out, content, size);
}

bool block_unpack(const uint8_t *packed, size_t packed_size, uint8_t *content, size_t size)
{
    if (packed_size != size) return compress_expand(packed, packed_size, content, size);
    memcpy(content, packed, size);
    return true;
}

PackedBlock packed_create(Mem *mem, Spill *spill, const uint8_t *content, uint32_t size)
{
    SIM_ASSERT(size > 0);
    ByteWriter packed = {0};
    block_pack(&packed, content, size);
    PackedBlock block = {
        .hash = block_hash(content, size), .size = (uint32_t)packed.size, .content_size = size};
    if (!spill_put(spill, packed.bytes, packed.size, &block.offset))
        block.bytes = memcpy(mem_alloc(mem, packed.size), packed.bytes, packed.size);
    bytes_deinit(&packed);
    return block;
}

void packed_deinit(Mem *mem, PackedBlock *block)
{
    mem_free(mem, block->bytes, block->size);
    *block = (PackedBlock){0};
}

void packed_copy(const PackedBlock *block, Spill *spill, ByteWriter *out)
{
    uint8_t *room = bytes_begin(out, block->size);
    if (block->bytes) memcpy(room, block->bytes, block->size);
    else spill_get(spill, block->offset, room, block->size);
    bytes_end(out, room + block->size);
}

void packed_unpack(const PackedBlock *block, Spill *spill, uint8_t *content)
{
    ByteWriter packed = {0};
    packed_copy(block, spill, &packed);
    bool unpacked = block_unpack(packed.bytes, packed.size, content, block->content_size);
    SIM_ASSERT(unpacked); /* cannot fail, because this process compressed the block itself */
    bytes_deinit(&packed);
}
