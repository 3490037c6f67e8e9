/* xstream.c -- entries in nodes (xstream.h; redis-server 7.0: t_stream.c, listpack.c). */
#include "sim/store/types/xstream.h"

#include "sim/base/assert.h"
#include "sim/store/types/listpack.h"
#include "sim/store/types/xstream_internal.h"

#include <string.h>

/* Measured: what a pending entry takes in the two trees of a real server. */
#define PENDING_BYTES 148

/* --- IDs --- */

int xstream_id_compare(StreamId a, StreamId b)
{
    if (a.ms != b.ms) return a.ms < b.ms ? -1 : 1;
    if (a.seq != b.seq) return a.seq < b.seq ? -1 : 1;
    return 0;
}

bool xstream_id_next(StreamId *id)
{
    if (id->ms == UINT64_MAX && id->seq == UINT64_MAX) return false;
    if (++id->seq == 0) id->ms++;
    return true;
}

bool xstream_id_previous(StreamId *id)
{
    if (id->ms == 0 && id->seq == 0) return false;
    if (id->seq-- == 0) id->ms--;
    return true;
}

/* --- words: each is its size in four bytes, and its bytes --- */

Blob xstream_pack(const Slice *words, uint32_t count, uint32_t step, Mem *mem)
{
    Blob packed = {0};
    for (uint32_t i = 0; i < count; i += step)
        packed.size += (uint32_t)sizeof(uint32_t) + words[i].size;
    packed.chars = mem_alloc(mem, packed.size);
    char *at = packed.chars;
    for (uint32_t i = 0; i < count; i += step) {
        memcpy(at, &words[i].size, sizeof(uint32_t));
        at += sizeof(uint32_t);
        if (words[i].size > 0) memcpy(at, words[i].chars, words[i].size);
        at += words[i].size;
    }
    return packed;
}

Slice xstream_unpack(Blob packed, uint32_t *at)
{
    Slice word;
    SIM_ASSERT(*at + sizeof(uint32_t) <= packed.size);
    memcpy(&word.size, packed.chars + *at, sizeof(uint32_t));
    word.chars = packed.chars + *at + sizeof(uint32_t);
    *at += (uint32_t)sizeof(uint32_t) + word.size;
    SIM_ASSERT(*at <= packed.size);
    return word;
}

Slice xstream_word(const StreamEntry *entry, uint32_t *at)
{
    return xstream_unpack(entry->packed, at);
}

/* --- nodes --- */

static void free_entry(StreamEntry *entry, Mem *mem)
{
    blob_free(mem, &entry->packed);
}

/* Takes the node out with the entries that are left in it. */
static void remove_node(Stream *stream, uint32_t index, Mem *mem)
{
    StreamNode *node = xstream_node_at(stream, index);
    for (uint32_t i = 0; i < node->entries.count; i++) free_entry(&node->entries.items[i], mem);
    for (uint32_t i = 0; i < node->gone.count; i++) free_entry(&node->gone.items[i], mem);
    stream->bytes -= node->bytes;
    stream->count -= node->entries.count;
    array_deinit(mem, &node->entries);
    array_deinit(mem, &node->gone);
    blob_free(mem, &node->names);
    rank_tree_remove(&stream->nodes, index, mem);
}

/* The entry stays in the listpack, marked as gone. */
void xstream_take_out(Stream *stream, StreamNode *node, uint32_t index, Mem *mem)
{
    StreamEntry entry = node->entries.items[index];
    uint32_t at = node->gone.count;
    array_push(mem, &node->gone, entry);
    for (; at > 0 && xstream_id_compare(node->gone.items[at - 1].id, entry.id) > 0; at--)
        node->gone.items[at] = node->gone.items[at - 1];
    node->gone.items[at] = entry;
    array_remove(&node->entries, index);
    stream->count--;
}

bool xstream_has_names(const StreamNode *node, const Slice *words, uint32_t count)
{
    uint32_t at = 0;
    if (node->name_count != count / 2) return false;
    for (uint32_t i = 0; i < count; i += 2)
        if (!slice_equal(words[i], xstream_unpack(node->names, &at))) return false;
    return true;
}

StreamNode *xstream_add_node(Stream *stream, StreamId id, const Slice *words, uint32_t count,
                             Mem *mem)
{
    StreamNode node = {
        .first = id, .name_count = count / 2, .names = xstream_pack(words, count, 2, mem)};
    node.bytes = LISTPACK_FRAME + 3 * listpack_integer_size(0) + listpack_integer_size(count / 2);
    for (uint32_t i = 0; i < count; i += 2) node.bytes += listpack_word_size(words[i]);
    return rank_tree_insert(&stream->nodes, stream->nodes.count, &node, sizeof(node), mem);
}

/* streamAppendItem: the last node, or a new one when it is full. */
static StreamNode *node_for(Stream *stream, StreamId id, const Slice *words, uint32_t count,
                            Mem *mem)
{
    if (stream->nodes.count == 0) return xstream_add_node(stream, id, words, count, mem);
    StreamNode *node = xstream_node_at(stream, stream->nodes.count - 1);
    uint64_t size = node->bytes;
    for (uint32_t i = 0; i < count; i++) size += words[i].size;
    bool full = size >= XSTREAM_NODE_BYTES ||
                node->entries.count + node->gone.count >= XSTREAM_NODE_ENTRIES;
    return full ? xstream_add_node(stream, id, words, count, mem) : node;
}

/* Counts the node's bytes, too; a new node counts whole with its first entry. */
void xstream_append(Stream *stream, StreamNode *node, StreamId id, const Slice *words,
                    uint32_t count, Mem *mem)
{
    StreamEntry entry = {.id = id, .words = count, .packed = xstream_pack(words, count, 1, mem)};
    bool same = xstream_has_names(node, words, count);
    uint32_t before = node->entries.count + node->gone.count > 0 ? node->bytes : 0;
    node->bytes += listpack_integer_size(0) +
                   listpack_integer_size((int64_t)(id.ms - node->first.ms)) +
                   listpack_integer_size((int64_t)(id.seq - node->first.seq)) +
                   listpack_integer_size(xstream_elements(count, same));
    if (!same) node->bytes += listpack_integer_size(count / 2);
    for (uint32_t i = same ? 1 : 0; i < count; i += same ? 2 : 1)
        node->bytes += listpack_word_size(words[i]);
    array_push(mem, &node->entries, entry);
    node->last = id;
    stream->count++;
    stream->bytes += node->bytes - before;
}

void xstream_add(Stream *stream, StreamId id, const Slice *words, uint32_t count, Mem *mem)
{
    SIM_ASSERT(count > 0 && count % 2 == 0);
    SIM_ASSERT(xstream_id_compare(id, stream->history.last) > 0);
    xstream_append(stream, node_for(stream, id, words, count, mem), id, words, count, mem);
    stream->history.last = id;
    stream->history.added++;
}

/* --- the whole --- */

Stream *xstream_create(Mem *mem)
{
    return mem_alloc(mem, sizeof(Stream));
}

void xstream_destroy(Stream *stream, Mem *mem)
{
    if (!stream) return;
    while (stream->nodes.count > 0) remove_node(stream, stream->nodes.count - 1, mem);
    xgroups_free(&stream->groups, mem);
    mem_free(mem, stream, sizeof(*stream));
}

uint32_t xstream_count(const Stream *stream)
{
    return stream->count;
}

uint64_t xstream_bytes(const Stream *stream)
{
    return stream->bytes;
}

uint64_t xstream_memory(const Stream *stream)
{
    uint64_t pending = 0;
    for (uint32_t i = 0; i < stream->groups.count; i++)
        pending += stream->groups.items[i].pending.count;
    return stream->bytes + pending * PENDING_BYTES;
}

StreamHistory *xstream_history(Stream *stream)
{
    return &stream->history;
}

XGroups *xstream_groups(Stream *stream)
{
    return &stream->groups;
}

const StreamEntry *xstream_first(const Stream *stream)
{
    StreamPlace place = {0};
    return xstream_next(stream, &place);
}

const StreamEntry *xstream_last(const Stream *stream)
{
    StreamPlace place = {.node = stream->nodes.count};
    return xstream_previous(stream, &place);
}

StreamId xstream_start(const Stream *stream)
{
    return stream->nodes.count > 0 ? xstream_node_at(stream, 0)->first : (StreamId){0};
}

/* streamRangeHasTombstones: what is before the first entry makes no gap. */
bool xstream_has_gap(const Stream *stream, StreamId from)
{
    StreamId gap = stream->history.max_deleted;
    const StreamEntry *first = xstream_first(stream);
    if (!first || xstream_id_compare(first->id, gap) > 0) return false; /* 0-0 is none, too */
    return xstream_id_compare(from, gap) <= 0;
}

/* streamEstimateDistanceFromFirstEverEntry */
int64_t xstream_ordinal(const Stream *stream, StreamId id)
{
    int64_t added = (int64_t)stream->history.added;
    const StreamEntry *first = xstream_first(stream);
    int to_last = xstream_id_compare(id, stream->history.last);
    if (added == 0 || to_last == 0 || (!first && to_last < 0)) return added;
    if (to_last > 0 || !first) return -1;
    StreamId gap = stream->history.max_deleted;
    if ((gap.ms != 0 || gap.seq != 0) && xstream_id_compare(gap, first->id) >= 0) return -1;
    int to_first = xstream_id_compare(id, first->id);
    if (to_first > 0) return -1;
    return added - stream->count + (to_first == 0);
}

/* --- walking --- */

static bool ends_before(const void *node, const void *id)
{
    return xstream_id_compare(((const StreamNode *)node)->last, *(const StreamId *)id) < 0;
}

StreamPlace xstream_seek(const Stream *stream, StreamId id)
{
    StreamPlace place = {.node = rank_tree_search(&stream->nodes, ends_before, &id)};
    if (place.node == stream->nodes.count) return place;
    const StreamNode *node = xstream_node_at(stream, place.node);
    array_search(place.entry, 0, node->entries.count,
                 xstream_id_compare(node->entries.items[place.entry].id, id) < 0);
    return place;
}

const StreamEntry *xstream_next(const Stream *stream, StreamPlace *place)
{
    for (; place->node < stream->nodes.count; *place = (StreamPlace){.node = place->node + 1}) {
        const StreamNode *node = xstream_node_at(stream, place->node);
        if (place->entry < node->entries.count) return &node->entries.items[place->entry++];
    }
    return NULL;
}

const StreamEntry *xstream_previous(const Stream *stream, StreamPlace *place)
{
    while (place->entry == 0) {
        if (place->node == 0) return NULL;
        place->node--;
        place->entry = xstream_node_at(stream, place->node)->entries.count;
    }
    return &xstream_node_at(stream, place->node)->entries.items[--place->entry];
}

/* --- the radix tree of a real server --- */

uint32_t xstream_nodes(const Stream *stream)
{
    return stream->nodes.count;
}

/* A key is an ID, the highest byte first. */
static uint8_t key_byte(const Stream *stream, uint32_t node, uint32_t at)
{
    StreamId id = xstream_node_at(stream, node)->first;
    return (uint8_t)((at < 8 ? id.ms : id.seq) >> (56 - at % 8 * 8));
}

/* Keys first to last - 1 are the same before byte `at`. What they share from there is one node, then one branches. */
static uint32_t count_tree(const Stream *stream, uint32_t first, uint32_t last, uint32_t at)
{
    uint32_t shared = at, nodes = 1;
    if (at == 16) return 1;
    if (last - first == 1) return 2;
    while (key_byte(stream, first, shared) == key_byte(stream, last - 1, shared)) shared++;
    if (shared > at) nodes++;
    for (uint32_t i = first, end; i < last; i = end) {
        for (end = i + 1;
             end < last && key_byte(stream, end, shared) == key_byte(stream, i, shared);)
            end++;
        nodes += count_tree(stream, i, end, shared + 1);
    }
    return nodes;
}

uint32_t xstream_tree_nodes(const Stream *stream)
{
    return stream->nodes.count > 0 ? count_tree(stream, 0, stream->nodes.count, 0) : 1;
}

/* --- taking out --- */

bool xstream_remove(Stream *stream, StreamId id, Mem *mem)
{
    StreamPlace place = xstream_seek(stream, id);
    if (place.node == stream->nodes.count) return false;
    StreamNode *node = xstream_node_at(stream, place.node);
    if (place.entry == node->entries.count) return false;
    if (xstream_id_compare(node->entries.items[place.entry].id, id) != 0) return false;
    if (node->entries.count == 1) remove_node(stream, place.node, mem);
    else xstream_take_out(stream, node, place.entry, mem);
    return true;
}

/* The whole node may go. */
static bool is_beyond(const Stream *stream, const StreamNode *node, const StreamTrim *trim)
{
    if (trim->by_id) return xstream_id_compare(node->last, trim->id) < 0;
    return stream->count - node->entries.count >= trim->count;
}

/* streamTrim: whole nodes first, then entries of the one that is left. */
uint32_t xstream_trim(Stream *stream, const StreamTrim *trim, Mem *mem)
{
    uint32_t before = stream->count;
    while (stream->nodes.count > 0 && (trim->by_id || stream->count > trim->count)) {
        StreamNode *node = xstream_node_at(stream, 0);
        if (trim->limit > 0 && before - stream->count + node->entries.count > trim->limit) break;
        if (is_beyond(stream, node, trim)) {
            remove_node(stream, 0, mem);
            continue;
        }
        if (trim->whole_nodes) break;
        while (node->entries.count > 0 &&
               (trim->by_id ? xstream_id_compare(node->entries.items[0].id, trim->id) < 0
                            : stream->count > trim->count)) {
            xstream_take_out(stream, node, 0, mem);
        }
        break;
    }
    return before - stream->count;
}
