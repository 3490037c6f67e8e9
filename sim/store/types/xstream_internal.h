/* xstream_internal.h -- the inside of a stream, for the files that write and read it as bytes.
 *
 *   xstream.c      entries, trimming, walking    xstream_copy.c   copies
 *   xgroup.c       groups of consumers */
#ifndef STORE_XSTREAM_INTERNAL_H
#define STORE_XSTREAM_INTERNAL_H

#include "sim/store/types/xgroup.h"

typedef ARRAY_OF(StreamEntry) StreamEntries;

typedef struct StreamNode {
    StreamId first, last; /* that were ever in it */
    Blob names; /* the fields of its first entry, packed: others with the same need less room */
    uint32_t name_count;
    uint32_t bytes; /* of the listpack in a real server */
    StreamEntries entries;
    StreamEntries gone; /* taken out; a real server keeps them until the node goes */
} StreamNode;

struct Stream {
    ARRAY_OF(StreamNode) nodes;
    StreamHistory history;
    XGroups groups;
    uint32_t count;
    uint64_t bytes; /* of all nodes */
};

/* Words in one block, every `step`th of them: each is its size in four bytes, and its bytes. */
Blob xstream_pack(const Slice *words, uint32_t count, uint32_t step, Mem *mem);
Slice xstream_unpack(Blob packed, uint32_t *at);

/* Does an entry of these words have the fields that the node's first one had? Then the listpack leaves them out. */
bool xstream_has_names(const StreamNode *node, const Slice *words, uint32_t count);
/* How many elements of the listpack such an entry takes, without the last one, which is this number. */
static inline uint32_t xstream_elements(uint32_t words, bool has_names)
{
    return has_names ? 3 + words / 2 : 4 + words;
}

/* A node whose first entry has these words. */
StreamNode *xstream_add_node(Stream *stream, StreamId id, const Slice *words, uint32_t count,
                             Mem *mem);
void xstream_append(Stream *stream, StreamNode *node, StreamId id, const Slice *words,
                    uint32_t count, Mem *mem);
/* Marks one of node->entries as gone. */
void xstream_take_out(Stream *stream, StreamNode *node, uint32_t index, Mem *mem);

#endif
