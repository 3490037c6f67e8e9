/* file_index.h -- the blocks of a file of format 2, found by its index (docs/reference/trace.md §6); private to
 * sim/trace. */
#ifndef TRACE_FILE_INDEX_H
#define TRACE_FILE_INDEX_H

#include "sim/base/array.h"
#include "sim/trace/file/section.h"

#define FILE_CONTENT_MAX UINT32_MAX /* bytes of all blocks, uncompressed */

typedef struct FileBlock {
    Section section;
    uint64_t hash, size; /* of its content */
    uint64_t
        last; /* its last record; the record before its keyframe; the count of commands with it */
    SimTime time; /* of its last record */
} FileBlock;

typedef ARRAY_OF(FileBlock) FileBlocks;

typedef struct FileIndex {
    SimTime end;
    uint32_t thinned;
    FileBlocks blocks[SECTION_INDEX]; /* by kind */
} FileIndex;

void file_index_deinit(FileIndex *index);
/* Appends the payload of the section INDX. */
void file_index_encode(const FileIndex *index, ByteWriter *out);
/* Reads the file after its header, but no payload other than the index. */
bool file_index_read(FileReader *file, FileIndex *index);
/* Replaces *content by that of a block, after checking it. */
bool file_block_read(const FileReader *file, const FileBlock *block, ByteWriter *content);

/* The last of the blocks; all zero if there is none. */
FileBlock file_blocks_last(const FileBlocks *blocks);

#endif
