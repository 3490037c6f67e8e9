/* rdb_write.c -- a value as a server of a given RDB version writes it (rdb.c, quicklist.c). */
#include "sim/base/assert.h"
#include "sim/rdb/rdb_value.h"
#include "sim/store/types/dict.h"
#include "sim/store/types/list.h"
#include "sim/store/types/listpack.h"
#include "sim/store/number.h"
#include "sim/store/types/zset.h"

#include <string.h>

static RdbType set_type(const Value *value, uint8_t version)
{
    if (value_is_intset(value)) return RDB_SET_INTSET;
    return value_is_loose(value) || version == RDB_VERSION ? RDB_SET : RDB_SET_LISTPACK;
}

static RdbType hash_type(const Value *value, uint8_t version)
{
    bool is_loose = value_is_loose(value), expires = value_has_expiring_fields(value);
    if (version >= RDB_VERSION_VALKEY && expires) return RDB_HASH_2;
    bool has_times = version < RDB_VERSION_VALKEY && version >= RDB_VERSION_FIELDS;
    if (has_times && is_loose && expires) return RDB_HASH_METADATA;
    if (is_loose) return RDB_HASH;
    bool is_extended = has_times && dict_history(value->u.hash)->expiries;
    return is_extended ? RDB_HASH_LISTPACK_EX : RDB_HASH_LISTPACK;
}

RdbType rdb_type_of(const Value *value, uint8_t version)
{
    switch (value->type) {
    case VALUE_NONE: break;
    case VALUE_STRING: return RDB_STRING;
    case VALUE_LIST: return RDB_LIST_QUICKLIST_2;
    case VALUE_SET: return set_type(value, version);
    case VALUE_ZSET: return value_is_loose(value) ? RDB_ZSET_2 : RDB_ZSET_LISTPACK;
    case VALUE_HASH: return hash_type(value, version);
    case VALUE_STREAM:
        if (version == RDB_VERSION) return RDB_STREAM_LISTPACKS_2;
        return version >= RDB_VERSION_REDIS && version < RDB_VERSION_VALKEY
                   ? RDB_STREAM_LISTPACKS_4
                   : RDB_STREAM_LISTPACKS_3;
    }
    SIM_ASSERT(value->type != VALUE_NONE);
    return RDB_STRING;
}

/* A block that was made in `block` is written as one string. */
static void put_block(ByteWriter *block, ByteWriter *out)
{
    rdb_put_string(out, (Slice){(const char *)block->bytes, (uint32_t)block->size});
    bytes_deinit(block);
}

/* --- sets and hashes --- */

static void put_dict(const Dict *dict, bool values, ByteWriter *out)
{
    uint32_t at = 0;
    rdb_put_length(out, dict_count(dict));
    for (const DictEntry *entry; (entry = dict_next(dict, &at));) {
        rdb_put_string(out, blob_slice(entry->field));
        if (values) rdb_put_string(out, blob_slice(entry->value));
    }
}

static void put_dict_listpack(const Dict *dict, bool values, ByteWriter *out)
{
    ByteWriter block = {.mem = out->mem};
    uint32_t at = 0;
    size_t start = listpack_begin(&block);
    for (const DictEntry *entry; (entry = dict_next(dict, &at));) {
        listpack_add(&block, blob_slice(entry->field));
        if (values) listpack_add(&block, blob_slice(entry->value));
    }
    listpack_end(&block, start, (values ? 2 : 1) * dict_count(dict));
    put_block(&block, out);
}

/* Integers in order, all as wide as the widest that was ever among them. */
static void put_intset(const Dict *dict, ByteWriter *out)
{
    ByteWriter block = {.mem = out->mem};
    uint32_t at = 0, count = 0, width = dict_history(dict)->width;
    int64_t *sorted = mem_alloc(out->mem, dict_count(dict) * sizeof(*sorted));
    for (const DictEntry *entry; (entry = dict_next(dict, &at)); count++) {
        int64_t value = 0;
        uint32_t place;
        bool is_integer = slice_integer(blob_slice(entry->field), &value);
        SIM_ASSERT(is_integer);
        array_search(place, 0, count, sorted[place] < value);
        memmove(&sorted[place + 1], &sorted[place], (count - place) * sizeof(*sorted));
        sorted[place] = value;
    }
    bytes_put_u32(&block, width);
    bytes_put_u32(&block, count);
    for (uint32_t i = 0; i < count; i++)
        for (uint32_t byte = 0; byte < width; byte++)
            bytes_put_u8(&block, (uint8_t)((uint64_t)sorted[i] >> (8 * byte)));
    mem_free(out->mem, sorted, dict_count(dict) * sizeof(*sorted));
    put_block(&block, out);
}

/* --- sorted sets --- */

/* The highest score first: then a server that reads it always adds in front. */
static void put_zset(const Zset *zset, ByteWriter *out)
{
    rdb_put_length(out, zset_count(zset));
    for (uint32_t i = zset_count(zset); i-- > 0;) {
        uint64_t bits;
        ZsetItem item = zset_at(zset, i);
        memcpy(&bits, &item.score, sizeof(bits));
        rdb_put_string(out, item.member);
        bytes_put_u64(out, bits);
    }
}

#define INTEGER_MOST 0x1p62

/* As an integer if it is one that is not too large. */
static void add_score(ByteWriter *block, double score, uint8_t version, Text *digits)
{
    if (score >= -INTEGER_MOST && score <= INTEGER_MOST && score == (double)(int64_t)score) {
        listpack_add_integer(block, (int64_t)score);
        return;
    }
    text_clear(digits);
    if (version == RDB_VERSION) number_append_double(digits, score);
    else number_append_shortest(digits, score);
    listpack_add(block, (Slice){text_chars(digits), digits->size});
}

static void put_zset_listpack(const Zset *zset, uint8_t version, ByteWriter *out)
{
    ByteWriter block = {.mem = out->mem};
    Text digits = {.mem = out->mem};
    size_t start = listpack_begin(&block);
    for (uint32_t i = 0; i < zset_count(zset); i++) {
        ZsetItem item = zset_at(zset, i);
        listpack_add(&block, item.member);
        add_score(&block, item.score, version, &digits);
    }
    listpack_end(&block, start, 2 * zset_count(zset));
    text_deinit(&digits);
    put_block(&block, out);
}

/* --- lists --- */

#define NODE_RESERVE 8 /* what an element may need beside its bytes, as quicklist.c reckons */
#define NODE_PACKED  2

/* How many elements from `first` on fit into one node, when they came from that side. */
static uint32_t fitting(const List *list, uint32_t first, ListLimit limit)
{
    uint64_t size = LISTPACK_FRAME;
    uint32_t at = first;
    for (; at < list_count(list) && at - first < limit.count; at++) {
        Slice item = list_at(list, at);
        if (at > first && size + item.size + NODE_RESERVE > limit.bytes) break;
        size += listpack_word_size(item);
    }
    return at - first;
}

static void put_list(const List *list, ListLimit limit, ByteWriter *out)
{
    uint32_t nodes = 0, count = list_count(list);
    for (uint32_t at = 0; at < count; at += fitting(list, at, limit)) nodes++;
    rdb_put_length(out, nodes);
    for (uint32_t at = 0, size; at < count; at += size) {
        ByteWriter block = {.mem = out->mem};
        size_t start = listpack_begin(&block);
        size = fitting(list, at, limit);
        for (uint32_t i = 0; i < size; i++) listpack_add(&block, list_at(list, at + i));
        listpack_end(&block, start, size);
        rdb_put_length(out, NODE_PACKED);
        put_block(&block, out);
    }
}

void rdb_put_value(const Value *value, uint8_t version, ByteWriter *out)
{
    RdbType type = rdb_type_of(value, version);
    switch (value->type) {
    case VALUE_NONE: break;
    case VALUE_STRING: rdb_put_string(out, blob_slice(value->u.string)); break;
    case VALUE_LIST: put_list(value->u.list, value_list_limit(value), out); break;
    case VALUE_SET:
        if (type == RDB_SET) put_dict(value->u.set, false, out);
        else if (type == RDB_SET_LISTPACK) put_dict_listpack(value->u.set, false, out);
        else put_intset(value->u.set, out);
        break;
    case VALUE_ZSET:
        if (type == RDB_ZSET_2) put_zset(value->u.zset, out);
        else put_zset_listpack(value->u.zset, version, out);
        break;
    case VALUE_HASH:
        if (type == RDB_HASH) put_dict(value->u.hash, true, out);
        else if (type == RDB_HASH_LISTPACK) put_dict_listpack(value->u.hash, true, out);
        else rdb_put_expiring_hash(value->u.hash, type, out);
        break;
    case VALUE_STREAM: rdb_put_stream(value->u.stream, type, out); break;
    }
}
