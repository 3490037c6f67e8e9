/* file_index.c -- writes and reads the index of a trace file, and loads the blocks that it lists. */
#include "sim/trace/file/file_index.h"

#include "sim/trace/file/block.h"

#include <inttypes.h>

/* The kinds of section that hold compressed blocks, in the order in which a trace file has them. */
static const SectionKind kinds[] = {SECTION_RECORDS, SECTION_KEYFRAMES, SECTION_COMMANDS,
                                    SECTION_PENDING};
static const uint32_t counts_max[] = {(uint32_t)1 << 20, FILE_KEYFRAMES_MAX, (uint32_t)1 << 20, 1};

void file_index_deinit(FileIndex *index)
{
    for (size_t i = 0; i < ARRAY_LENGTH(kinds); i++) array_deinit(NULL, &index->blocks[kinds[i]]);
}

FileBlock file_blocks_last(const FileBlocks *blocks)
{
    return blocks->count > 0 ? blocks->items[blocks->count - 1] : (FileBlock){.last = 0};
}

void file_index_encode(const FileIndex *index, ByteWriter *out)
{
    bytes_put_u64(out, index->end);
    bytes_put_u32(out, index->thinned);
    for (size_t i = 0; i < ARRAY_LENGTH(kinds); i++) {
        const FileBlocks *blocks = &index->blocks[kinds[i]];
        for (uint32_t at = 0; at < blocks->count; at++) {
            bytes_put_u64(out, blocks->items[at].hash);
            bytes_put_u64(out, blocks->items[at].size);
            bytes_put_u64(out, blocks->items[at].last);
            bytes_put_u64(out, blocks->items[at].time);
        }
    }
}

/* --- reading --- */

static bool find_blocks(FileReader *file, FileIndex *index)
{
    for (size_t i = 0; i < ARRAY_LENGTH(kinds); i++) {
        FileBlocks *blocks = &index->blocks[kinds[i]];
        while (blocks->count < counts_max[i] && section_is_next(file, kinds[i])) {
            FileBlock block = {.last = 0};
            if (!section_skip(file, kinds[i], &block.section)) return false;
            array_push(NULL, blocks, block);
        }
    }
    return true;
}

static bool size_is_possible(const FileBlock *block)
{
    return block->size > 0 && block->size >= block->section.size &&
           block->size / BLOCK_RATIO_MAX <= block->section.size;
}

/* Returns whether a block's index entry is consistent with `before`, the previous block of its kind (or NULL). */
static bool follows(const FileIndex *index, const FileBlock *block, const FileBlock *before)
{
    bool advances = block->last > (before ? before->last : 0);
    if (block->section.kind == SECTION_RECORDS) {
        /* A record has at least four bytes, which limits the number of records in a block. */
        return advances && block->last - (before ? before->last : 0) <= block->size / 4 &&
               block->time >= (before ? before->time : 0) && block->time <= index->end;
    }
    if (block->time != 0) return false;
    if (block->section.kind == SECTION_KEYFRAMES) {
        return (advances || !before) &&
               block->last <= file_blocks_last(&index->blocks[SECTION_RECORDS]).last;
    }
    return block->section.kind == SECTION_COMMANDS ? advances : block->last == 0;
}

static bool read_rows(const FileReader *file, ByteReader *reader, FileIndex *index,
                      FileBlocks *blocks, uint64_t *content_left)
{
    for (uint32_t i = 0; i < blocks->count; i++) {
        size_t at = reader->at;
        FileBlock *block = &blocks->items[i];
        block->hash = bytes_get_u64(reader);
        block->size = bytes_get_u64(reader);
        block->last = bytes_get_u64(reader);
        block->time = bytes_get_u64(reader);
        if (reader->failed)
            return file_refuse(file, SECTION_INDEX, at, "it has fewer rows than there are blocks");
        if (!size_is_possible(block)) {
            return file_refuse(file, SECTION_INDEX, at, "a block of %zu bytes cannot hold %" PRIu64,
                               block->section.size, block->size);
        }
        if (block->size > *content_left) {
            return file_refuse(
                file, SECTION_INDEX, at,
                "the blocks hold more than 4 GiB; record a shorter run or a lower level");
        }
        *content_left -= block->size;
        if (!follows(index, block, i > 0 ? block - 1 : NULL))
            return file_refuse(file, SECTION_INDEX, at, "the blocks are not in order");
    }
    return true;
}

bool file_index_read(FileReader *file, FileIndex *index)
{
    Section section;
    if (!find_blocks(file, index) || !section_read(file, SECTION_INDEX, &section) ||
        !file_read_end(file))
        return false;
    ByteReader reader = section_open(file, &section);
    index->end = bytes_get_u64(&reader);
    index->thinned = bytes_get_u32(&reader);
    if (index->end > SIM_TIME_MAX || index->thinned > FILE_THINNED_MAX)
        return file_refuse(file, SECTION_INDEX, section.start, "its counts are out of range");
    uint64_t content_left = FILE_CONTENT_MAX;
    for (size_t i = 0; i < ARRAY_LENGTH(kinds); i++) {
        if (!read_rows(file, &reader, index, &index->blocks[kinds[i]], &content_left)) return false;
    }
    return section_close(file, &section, &reader);
}

bool file_block_read(const FileReader *file, const FileBlock *block, ByteWriter *content)
{
    const Section *section = &block->section;
    size_t size = (size_t)block->size;
    if (!section_check(file, section)) return false;
    content->size = 0;
    uint8_t *bytes = bytes_begin(content, size);
    if (!block_unpack(file->bytes + section->start, section->size, bytes, size)) {
        return file_refuse(file, section->kind, section->start,
                           "it cannot be decompressed to the %zu bytes that the index gives", size);
    }
    bytes_end(content, bytes + size);
    return block_hash(bytes, size) == block->hash ||
           file_refuse(file, section->kind, section->start,
                       "its content does not have the hash that the index gives");
}
