/* rdb_stream.c -- streams in RDB files and payloads (redis-server 7.0: rdb.c, t_stream.c). */
#include "sim/rdb/packed.h"
#include "sim/rdb/rdb_value.h"
#include "sim/store/types/listpack.h"
#include "sim/store/types/xstream_internal.h"

/* Flags of an entry in its listpack. */
#define ENTRY_GONE       1
#define ENTRY_SAME_NAMES 2

#define ID_BYTES 16

/* --- writing --- */

/* 16 bytes that sort as IDs do. */
static void put_raw_id(StreamId id, ByteWriter *out)
{
    rdb_put_big_endian(out, id.ms);
    rdb_put_big_endian(out, id.seq);
}

static void put_id(StreamId id, ByteWriter *out)
{
    rdb_put_length(out, id.ms);
    rdb_put_length(out, id.seq);
}

/* Returns how many elements it took. */
static uint32_t add_entry(const StreamNode *node, const StreamEntry *entry, bool is_gone,
                          ByteWriter *block, Mem *mem)
{
    ARRAY_OF(Slice) words = {0};
    for (uint32_t i = 0, at = 0; i < entry->words; i++)
        array_push(mem, &words, xstream_word(entry, &at));
    bool same = xstream_has_names(node, words.items, words.count);
    uint32_t elements = xstream_elements(words.count, same);
    listpack_add_integer(block, (is_gone ? ENTRY_GONE : 0) | (same ? ENTRY_SAME_NAMES : 0));
    listpack_add_integer(block, (int64_t)(entry->id.ms - node->first.ms));
    listpack_add_integer(block, (int64_t)(entry->id.seq - node->first.seq));
    if (!same) listpack_add_integer(block, words.count / 2);
    for (uint32_t i = same ? 1 : 0; i < words.count; i += same ? 2 : 1)
        listpack_add(block, words.items[i]);
    listpack_add_integer(block, elements);
    array_deinit(mem, &words);
    return elements + 1;
}

/* The entries that are left and those that are gone, in the order of their IDs. */
static uint32_t add_entries(const StreamNode *node, ByteWriter *block, Mem *mem)
{
    uint32_t left = 0, gone = 0, elements = 0;
    while (left < node->entries.count || gone < node->gone.count) {
        const StreamEntry *one = left < node->entries.count ? &node->entries.items[left] : NULL;
        const StreamEntry *other = gone < node->gone.count ? &node->gone.items[gone] : NULL;
        bool is_gone = !one || (other && xstream_id_compare(other->id, one->id) < 0);
        elements += add_entry(node, is_gone ? other : one, is_gone, block, mem);
        if (is_gone) gone++;
        else left++;
    }
    return elements;
}

static void put_node(const StreamNode *node, ByteWriter *out)
{
    ByteWriter block = {.mem = out->mem};
    rdb_put_length(out, ID_BYTES);
    put_raw_id(node->first, out);
    size_t start = listpack_begin(&block);
    listpack_add_integer(&block, node->entries.count);
    listpack_add_integer(&block, node->gone.count);
    listpack_add_integer(&block, node->name_count);
    for (uint32_t i = 0, at = 0; i < node->name_count; i++)
        listpack_add(&block, xstream_unpack(node->names, &at));
    listpack_add_integer(&block, 0);
    listpack_end(&block, start, 4 + node->name_count + add_entries(node, &block, out->mem));
    rdb_put_string(out, (Slice){(const char *)block.bytes, (uint32_t)block.size});
    bytes_deinit(&block);
}

static void put_consumer(const XGroup *group, const XConsumer *consumer, RdbType type,
                         ByteWriter *out)
{
    rdb_put_string(out, blob_slice(consumer->name));
    bytes_put_u64(out, consumer->seen_ms);
    if (type >= RDB_STREAM_LISTPACKS_3) bytes_put_u64(out, (uint64_t)xconsumer_active_ms(consumer));
    rdb_put_length(out, consumer->pending);
    for (uint32_t i = 0; i < group->pending.count; i++)
        if (xgroup_pending_at(group, i)->consumer == consumer->number)
            put_raw_id(xgroup_pending_at(group, i)->id, out);
}

static void put_group(const XGroup *group, RdbType type, ByteWriter *out)
{
    rdb_put_string(out, blob_slice(group->name));
    put_id(group->last, out);
    rdb_put_length(out, (uint64_t)group->read);
    rdb_put_length(out, group->pending.count);
    for (uint32_t i = 0; i < group->pending.count; i++) {
        const XPending *pending = xgroup_pending_at(group, i);
        put_raw_id(pending->id, out);
        bytes_put_u64(out, pending->given_ms);
        rdb_put_length(out, pending->times);
    }
    rdb_put_length(out, group->consumers.count);
    for (uint32_t i = 0; i < group->consumers.count; i++)
        put_consumer(group, &group->consumers.items[i], type, out);
}

/* The defaults of XADD IDMP, no producers, and no statistics. */
static void put_producers(ByteWriter *out)
{
    static const uint8_t lengths[] = {100, 100, 0, 0, 0};
    for (uint32_t i = 0; i < ARRAY_LENGTH(lengths); i++) rdb_put_length(out, lengths[i]);
}

void rdb_put_stream(Stream *stream, RdbType type, ByteWriter *out)
{
    const StreamEntry *first = xstream_first(stream);
    rdb_put_length(out, stream->nodes.count);
    for (uint32_t i = 0; i < stream->nodes.count; i++) put_node(xstream_node_at(stream, i), out);
    rdb_put_length(out, stream->count);
    put_id(stream->history.last, out);
    put_id(first ? first->id : (StreamId){0}, out);
    put_id(stream->history.max_deleted, out);
    rdb_put_length(out, stream->history.added);
    rdb_put_length(out, stream->groups.count);
    for (uint32_t i = 0; i < stream->groups.count; i++)
        put_group(&stream->groups.items[i], type, out);
    if (type == RDB_STREAM_LISTPACKS_4) put_producers(out);
}

/* --- reading --- */

static StreamId get_raw_id(ByteReader *in)
{
    StreamId id = {.ms = rdb_get_big_endian(in)};
    id.seq = rdb_get_big_endian(in);
    return id;
}

static StreamId get_id(ByteReader *in)
{
    StreamId id = {.ms = rdb_get_length(in)};
    id.seq = rdb_get_length(in);
    return id;
}

typedef ARRAY_OF(Slice) Words;

/* So many elements of the listpack, each behind a name when names are given. Words are copied into *texts first, as
 * numbers live for a short time only. */
static void get_words(Packed *packed, int64_t count, const StreamNode *names, Text *texts,
                      Words *words, Mem *mem)
{
    uint32_t at = 0;
    Slice word;
    text_clear(texts);
    array_clear(words);
    if (count <= 0 || (uint64_t)count > packed->in.size) packed->in.failed = true;
    for (; count > 0 && packed_next(packed, &word); count--) {
        if (names) array_push(mem, words, xstream_unpack(names->names, &at));
        array_push(mem, words, (Slice){NULL, word.size});
        text_append_bytes(texts, word.chars, word.size);
    }
    if (count > 0) packed->in.failed = true;
    uint32_t from = 0; /* the texts stay where they are from now on */
    for (uint32_t i = 0; i < words->count; i++) {
        if (words->items[i].chars) continue;
        words->items[i].chars = text_chars(texts) + from;
        from += words->items[i].size;
    }
}

static void get_entry(Packed *packed, Stream *stream, StreamNode *node, Text *texts, Words *words,
                      Mem *mem)
{
    int64_t flags = 0, ms = 0, seq = 0, names = 0, elements;
    packed_next_integer(packed, &flags);
    packed_next_integer(packed, &ms);
    packed_next_integer(packed, &seq);
    bool same = (flags & ENTRY_SAME_NAMES) != 0;
    if (!same) packed_next_integer(packed, &names);
    if (names < 0 || names > INT32_MAX) packed->in.failed = true;
    else
        get_words(packed, same ? node->name_count : 2 * names, same ? node : NULL, texts, words,
                  mem);
    packed_next_integer(packed, &elements);
    StreamId id = {node->first.ms + (uint64_t)ms, node->first.seq + (uint64_t)seq};
    bool is_first = node->entries.count + node->gone.count == 0;
    int order = xstream_id_compare(id, node->last);
    if (packed->in.failed || order < 0 || (order == 0 && !is_first)) {
        packed->in.failed = true;
        return;
    }
    xstream_append(stream, node, id, words->items, words->count, mem);
    if (flags & ENTRY_GONE) xstream_take_out(stream, node, node->entries.count - 1, mem);
}

/* The fields of the first entry, as xstream_add_node wants them: with a value behind each. */
static StreamNode *get_names(Packed *packed, Stream *stream, StreamId id, Text *texts, Words *words,
                             Mem *mem)
{
    int64_t names = 0, zero = 0;
    Words pairs = {0};
    packed_next_integer(packed, &names);
    get_words(packed, names, NULL, texts, words, mem);
    packed_next_integer(packed, &zero);
    for (uint32_t i = 0; i < words->count; i++) {
        array_push(mem, &pairs, words->items[i]);
        array_push(mem, &pairs, (Slice){"", 0});
    }
    StreamNode *node =
        packed->in.failed ? NULL : xstream_add_node(stream, id, pairs.items, pairs.count, mem);
    if (node) node->last = id;
    array_deinit(mem, &pairs);
    return node;
}

/* The highest ID that was ever in a node; 0-0 when there is none. */
static StreamId last_of(const Stream *stream)
{
    uint32_t count = stream->nodes.count;
    if (count == 0) return (StreamId){0};
    return xstream_node_at(stream, count - 1)->last;
}

static bool is_behind(const Stream *stream, StreamId id)
{
    return stream->nodes.count == 0 || xstream_id_compare(id, last_of(stream)) > 0;
}

static void get_node(ByteReader *in, Stream *stream, Mem *mem)
{
    Text block = {.mem = mem}, texts = {.mem = mem};
    Words words = {0};
    int64_t left = 0, gone = 0;
    if (rdb_get_length(in) != ID_BYTES) in->failed = true;
    StreamId id = get_raw_id(in);
    Packed packed = packed_open(PACKED_LISTPACK, rdb_get_string(in, &block));
    packed_next_integer(&packed, &left);
    packed_next_integer(&packed, &gone);
    if (in->failed || !is_behind(stream, id) || left < 0 || gone < 0 || left > INT32_MAX ||
        gone > INT32_MAX || left + gone == 0)
        packed.in.failed = true;
    StreamNode *node =
        packed.in.failed ? NULL : get_names(&packed, stream, id, &texts, &words, mem);
    for (int64_t i = left + gone; node && i > 0 && !packed.in.failed; i--)
        get_entry(&packed, stream, node, &texts, &words, mem);
    Slice more;
    if (packed_next(&packed, &more) || packed.in.failed || node->entries.count != left)
        in->failed = true;
    array_deinit(mem, &words);
    text_deinit(&texts);
    text_deinit(&block);
}

static void get_pending(ByteReader *in, XGroup *group, Mem *mem)
{
    for (uint64_t count = rdb_get_length(in); count > 0 && !in->failed; count--) {
        StreamId id = get_raw_id(in);
        uint64_t given_ms = bytes_get_u64(in), times = rdb_get_length(in);
        if (in->failed || xgroup_pending(group, id)) {
            in->failed = true;
            return;
        }
        XPending *pending = xgroup_need_pending(group, id, mem);
        pending->given_ms = given_ms;
        pending->times = times;
    }
}

static void get_consumer(ByteReader *in, RdbType type, XGroup *group, Text *scratch, Mem *mem)
{
    Slice name = rdb_get_string(in, scratch);
    uint64_t seen_ms = bytes_get_u64(in);
    int64_t active_ms = type >= RDB_STREAM_LISTPACKS_3 ? (int64_t)bytes_get_u64(in) : 0;
    uint64_t count = rdb_get_length(in);
    if (in->failed || xgroup_consumer(group, name)) {
        in->failed = true;
        return;
    }
    XConsumer *consumer = xgroup_add_consumer(group, name, mem);
    consumer->seen_ms = seen_ms;
    consumer->active_ms = active_ms;
    for (; count > 0 && !in->failed; count--) {
        XPending *pending = xgroup_pending(group, get_raw_id(in));
        if (in->failed || !pending || pending->consumer != 0) in->failed = true;
        else xgroup_give(group, pending, consumer);
    }
}

/* Entries that XNACK has released. Simplified: they belong to a consumer with an empty name. */
static void get_released(ByteReader *in, XGroup *group, Mem *mem)
{
    for (uint64_t count = rdb_get_length(in); count > 0 && !in->failed; count--) {
        XPending *pending = xgroup_pending(group, get_raw_id(in));
        if (in->failed || !pending || pending->consumer != 0) {
            in->failed = true;
            return;
        }
        XConsumer *consumer = xgroup_consumer(group, slice_of(""));
        xgroup_give(group, pending,
                    consumer ? consumer : xgroup_add_consumer(group, slice_of(""), mem));
    }
}

static void get_group(ByteReader *in, RdbType type, Stream *stream, Text *scratch, Mem *mem)
{
    Slice name = rdb_get_string(in, scratch);
    XGroup *group = in->failed ? NULL : xgroup_add(&stream->groups, name, mem);
    if (!group) {
        in->failed = true;
        return;
    }
    group->last = get_id(in);
    group->read = type >= RDB_STREAM_LISTPACKS_2 ? (int64_t)rdb_get_length(in)
                                                 : xstream_ordinal(stream, group->last);
    if (group->read < XGROUP_READ_UNKNOWN) in->failed = true;
    get_pending(in, group, mem);
    for (uint64_t count = rdb_get_length(in); count > 0 && !in->failed; count--)
        get_consumer(in, type, group, scratch, mem);
    if (type == RDB_STREAM_LISTPACKS_5) get_released(in, group, mem);
    for (uint32_t i = 0; i < group->pending.count; i++)
        if (xgroup_pending_at(group, i)->consumer == 0) in->failed = true;
}

/* What XADD IDMP remembers. Virtual nodes do not have that option. */
static void skip_producers(ByteReader *in, Text *scratch)
{
    rdb_get_length(in); /* for how long */
    rdb_get_length(in); /* how many of each */
    for (uint64_t producers = rdb_get_length(in); producers > 0 && !in->failed; producers--) {
        rdb_get_string(in, scratch);
        for (uint64_t entries = rdb_get_length(in); entries > 0 && !in->failed; entries--) {
            rdb_get_string(in, scratch);
            get_id(in);
        }
    }
    rdb_get_length(in); /* how many were added */
    rdb_get_length(in); /* and refused */
}

void rdb_get_stream(ByteReader *in, RdbType type, Stream *stream, Mem *mem)
{
    Text scratch = {.mem = mem};
    for (uint64_t count = rdb_get_length(in); count > 0 && !in->failed; count--)
        get_node(in, stream, mem);
    rdb_get_length(
        in); /* the length: old servers have saved a wrong one, and newer ones accept that */
    StreamHistory *history = &stream->history;
    history->last = get_id(in);
    history->added = stream->count;
    if (type >= RDB_STREAM_LISTPACKS_2) {
        get_id(in); /* the first entry */
        history->max_deleted = get_id(in);
        history->added = rdb_get_length(in);
    }
    if (!is_behind(stream, history->last) &&
        xstream_id_compare(history->last, last_of(stream)) != 0)
        in->failed = true;
    for (uint64_t count = rdb_get_length(in); count > 0 && !in->failed; count--)
        get_group(in, type, stream, &scratch, mem);
    if (type >= RDB_STREAM_LISTPACKS_4) skip_producers(in, &scratch);
    text_deinit(&scratch);
}
