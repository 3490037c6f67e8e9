/* xstream_copy.c -- streams as bytes in a form of our own, for copies. */
#include "sim/base/assert.h"
#include "sim/store/types/xstream_internal.h"

void xstream_id_write(StreamId id, ByteWriter *out)
{
    bytes_put_varint(out, id.ms);
    bytes_put_varint(out, id.seq);
}

StreamId xstream_id_read(ByteReader *in)
{
    StreamId id = {.ms = bytes_get_varint(in)};
    id.seq = bytes_get_varint(in);
    return id;
}

static void put_words(Blob packed, uint32_t count, ByteWriter *out)
{
    uint32_t at = 0;
    bytes_put_varint(out, count);
    for (uint32_t i = 0; i < count; i++) {
        Slice word = xstream_unpack(packed, &at);
        bytes_put_text(out, word.chars, word.size);
    }
}

/* Every word takes a byte at least, so a count cannot promise more than there are bytes. */
static Blob get_words(ByteReader *in, uint32_t *count, Mem *mem)
{
    ARRAY_OF(Slice) words = {0};
    uint64_t promised = bytes_get_varint(in);
    if (promised == 0 || promised > in->size - in->at) in->failed = true;
    for (; promised > 0 && !in->failed; promised--) {
        Slice word;
        word.chars = bytes_get_text(in, &word.size);
        array_push(mem, &words, word);
    }
    Blob packed = {0};
    *count = in->failed ? 0 : words.count;
    if (!in->failed) packed = xstream_pack(words.items, words.count, 1, mem);
    array_deinit(mem, &words);
    return packed;
}

static void put_entries(const StreamEntry *entries, uint32_t count, ByteWriter *out)
{
    bytes_put_varint(out, count);
    for (uint32_t i = 0; i < count; i++) {
        xstream_id_write(entries[i].id, out);
        put_words(entries[i].packed, entries[i].words, out);
    }
}

void xstream_write(const Stream *stream, ByteWriter *out)
{
    xstream_id_write(stream->history.last, out);
    xstream_id_write(stream->history.max_deleted, out);
    bytes_put_varint(out, stream->history.added);
    bytes_put_varint(out, stream->nodes.count);
    for (uint32_t i = 0; i < stream->nodes.count; i++) {
        const StreamNode *node = xstream_node_at(stream, i);
        xstream_id_write(node->first, out);
        xstream_id_write(node->last, out);
        put_words(node->names, node->name_count, out);
        bytes_put_varint(out, node->bytes);
        put_entries(node->entries.items, node->entries.count, out);
        put_entries(node->gone.items, node->gone.count, out);
    }
    xgroups_write(&stream->groups, out);
}

/* IDs rise, and none is above the last of its node. */
static void read_entries(ByteReader *in, const StreamNode *node, StreamEntries *entries, Mem *mem)
{
    uint64_t count = bytes_get_varint(in);
    StreamId low = node->first;
    for (; count > 0 && !in->failed; count--) {
        StreamEntry entry = {.id = xstream_id_read(in)};
        if (xstream_id_compare(entry.id, low) < 0 || xstream_id_compare(entry.id, node->last) > 0)
            in->failed = true;
        low = entry.id;
        if (!xstream_id_next(&low) && count > 1) in->failed = true;
        entry.packed = get_words(in, &entry.words, mem);
        if (entry.words % 2 == 1) in->failed = true;
        array_push(mem, entries, entry);
    }
}

static void read_node(ByteReader *in, Stream *stream, Mem *mem)
{
    StreamNode node = {.first = xstream_id_read(in)};
    node.last = xstream_id_read(in);
    if (stream->nodes.count > 0 &&
        xstream_id_compare(node.first, xstream_node_at(stream, stream->nodes.count - 1)->last) <= 0)
        in->failed = true;
    if (xstream_id_compare(node.last, stream->history.last) > 0) in->failed = true;
    node.names = get_words(in, &node.name_count, mem);
    uint64_t bytes = bytes_get_varint(in);
    if (bytes > UINT32_MAX) in->failed = true;
    node.bytes = (uint32_t)bytes;
    stream->bytes += node.bytes;
    if (!in->failed) read_entries(in, &node, &node.entries, mem);
    if (!in->failed) read_entries(in, &node, &node.gone, mem);
    stream->count += node.entries.count;
    rank_tree_insert(&stream->nodes, stream->nodes.count, &node, sizeof(node), mem);
}

Stream *xstream_read(ByteReader *in, Mem *mem)
{
    Stream *stream = xstream_create(mem);
    stream->history.last = xstream_id_read(in);
    stream->history.max_deleted = xstream_id_read(in);
    stream->history.added = bytes_get_varint(in);
    for (uint64_t count = bytes_get_varint(in); count > 0 && !in->failed; count--)
        read_node(in, stream, mem);
    if (!in->failed) xgroups_read(in, &stream->groups, mem);
    return stream;
}

Stream *xstream_copy(const Stream *stream, Mem *mem)
{
    ByteWriter out = {.mem = mem};
    xstream_write(stream, &out);
    ByteReader in = {.bytes = out.bytes, .size = out.size};
    Stream *copy = xstream_read(&in, mem);
    SIM_ASSERT(!in.failed);
    bytes_deinit(&out);
    return copy;
}

bool xstream_equal(const Stream *a, const Stream *b)
{
    StreamPlace in_a = {0}, in_b = {0};
    if (a->count != b->count || xstream_id_compare(a->history.last, b->history.last) != 0)
        return false;
    for (const StreamEntry *one; (one = xstream_next(a, &in_a));) {
        const StreamEntry *other = xstream_next(b, &in_b);
        if (!other || xstream_id_compare(one->id, other->id) != 0 ||
            !slice_equal(blob_slice(one->packed), blob_slice(other->packed)))
            return false;
    }
    return true;
}
