/* file_index.h -- The index of a trace file (format 2 and later) lists its blocks, so that a reader can load only those
 * that it needs (docs/reference/trace.md §6). This module is private to sim/trace. */
#ifndef TRACE_FILE_INDEX_H
#define TRACE_FILE_INDEX_H

#include "sim/base/array.h"
#include "sim/trace/file/section.h"

#define FILE_CONTENT_MAX UINT32_MAX /* the most uncompressed bytes in all blocks of a file */

typedef struct FileBlock {
    Section section;
    uint64_t hash, size; /* of the block's uncompressed content */
    /* The number of the block's last record, or of the record before its keyframe, or the commands up to its end. */
    uint64_t last;
    SimTime time; /* for a block of records: the time of the last one */
} FileBlock;

typedef ARRAY_OF(FileBlock) FileBlocks;

typedef struct FileIndex {
    SimTime end;
    uint32_t thinned;
    FileBlocks blocks[SECTION_INDEX]; /* indexed by SectionKind */
} FileIndex;

void file_index_deinit(FileIndex *index);
/* Appends the encoded index, which is the payload of the file's section INDX. */
void file_index_encode(const FileIndex *index, ByteWriter *out);
/* Reads the index and locates all sections after the header, without reading their payloads. */
bool file_index_read(FileReader *file, FileIndex *index);
/* Decompresses and checks a block, and replaces *content with the result. */
bool file_block_read(const FileReader *file, const FileBlock *block, ByteWriter *content);

/* The last of the blocks; all zero if there is none. */
FileBlock file_blocks_last(const FileBlocks *blocks);

#endif
