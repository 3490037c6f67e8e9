/* xstream_internal.h -- This header defines the node layout of a Stream. Only the files that implement, copy or
 * serialize streams need it; commands use xstream.h. */
#ifndef STORE_XSTREAM_INTERNAL_H
#define STORE_XSTREAM_INTERNAL_H

#include "sim/store/types/xgroup.h"

typedef ARRAY_OF(StreamEntry) StreamEntries;

typedef struct StreamNode {
    StreamId first, last; /* the lowest and highest entry IDs that this listpack has ever held */
    /* The field names of the listpack's first entry. Later entries with the same names omit them. */
    Blob names;
    uint32_t name_count;
    uint32_t bytes; /* the size of the node's listpack in a real server */
    StreamEntries entries;
    StreamEntries gone; /* deleted entries, which a real server keeps until it frees the node */
} StreamNode;

struct Stream {
    RankTree nodes; /* of StreamNode */
    StreamHistory history;
    XGroups groups;
    uint32_t count;
    uint64_t bytes; /* the total size of the stream's listpacks in a real server */
};

static inline StreamNode *xstream_node_at(const Stream *stream, uint32_t index)
{
    return rank_tree_at(&stream->nodes, index);
}

/* Packs every `step`th word into one block, each as a four-byte length followed by its bytes. */
Blob xstream_pack(const Slice *words, uint32_t count, uint32_t step, Mem *mem);
Slice xstream_unpack(Blob packed, uint32_t *at);

/* Does this entry have the same field names as the node's first entry? If so, the listpack omits them. */
bool xstream_has_names(const StreamNode *node, const Slice *words, uint32_t count);
/* Returns how many listpack elements a stream entry takes, without the trailing element that stores this count. */
static inline uint32_t xstream_elements(uint32_t words, bool has_names)
{
    return has_names ? 3 + words / 2 : 4 + words;
}

/* Appends an empty listpack node to the stream, for a first entry with this ID and these fields and values. */
StreamNode *xstream_add_node(Stream *stream, StreamId id, const Slice *words, uint32_t count,
                             Mem *mem);
void xstream_append(Stream *stream, StreamNode *node, StreamId id, const Slice *words,
                    uint32_t count, Mem *mem);
/* Deletes the entry at `index`. As in a real server, it stays in its listpack node, marked as deleted. */
void xstream_take_out(Stream *stream, StreamNode *node, uint32_t index, Mem *mem);

#endif
