/* rdb_read.c -- a value in any encoding that Redis and Valkey have written (rdb.c). */
#include "sim/rdb/packed.h"
#include "sim/rdb/rdb_value.h"
#include "sim/store/types/dict.h"
#include "sim/store/types/list.h"
#include "sim/store/number.h"
#include "sim/store/types/xstream.h"
#include "sim/store/types/zset.h"

#include <math.h>
#include <string.h>

#define NODE_PLAIN  1 /* of a quicklist: one large element */
#define NODE_PACKED 2

typedef struct Reading {
    ByteReader *in;
    Text words[2]; /* what does not lie among the bytes as it is */
    Mem *mem;
} Reading;

/* --- putting elements in; a thing twice is refused --- */

static void add_field(Reading *reading, Dict *dict, Slice field, const Slice *value)
{
    bool added;
    if (reading->in->failed) return;
    DictEntry *entry = dict_need(dict, field, &added, reading->mem);
    if (!added) reading->in->failed = true;
    else if (value) dict_set_value(dict, entry, *value, reading->mem);
}

static void add_member(Reading *reading, Zset *zset, Slice member, double score)
{
    if (reading->in->failed) return;
    if (isnan(score) || !zset_put(zset, member, score, reading->mem)) reading->in->failed = true;
}

/* --- element by element --- */

static void get_list(Reading *reading, List *list)
{
    for (uint64_t count = rdb_get_count(reading->in); count > 0 && !reading->in->failed; count--) {
        Slice item = rdb_get_string(reading->in, &reading->words[0]);
        if (!reading->in->failed) list_push(list, LIST_TAIL, item, reading->mem);
    }
}

static void get_dict(Reading *reading, Dict *dict, bool has_values)
{
    for (uint64_t count = rdb_get_count(reading->in); count > 0 && !reading->in->failed; count--) {
        Slice field = rdb_get_string(reading->in, &reading->words[0]), value = {0};
        if (has_values) value = rdb_get_string(reading->in, &reading->words[1]);
        add_field(reading, dict, field, has_values ? &value : NULL);
    }
}

/* As text: one byte with its size, or with what no number is. */
static double get_old_score(ByteReader *in)
{
    double score, none = (double)NAN;
    uint8_t size = bytes_get_u8(in);
    if (size == 253) return none;
    if (size == 254) return (double)INFINITY;
    if (size == 255) return -(double)INFINITY;
    return number_read_double(rdb_get_raw(in, size), &score) ? score : none;
}

static double get_score(ByteReader *in, RdbType type)
{
    double score;
    if (type == RDB_ZSET) return get_old_score(in);
    uint64_t bits = bytes_get_u64(in);
    memcpy(&score, &bits, sizeof(score));
    return score;
}

/* The highest score comes first in newer files, and members are cheap to add behind the others only. So it looks
 * first where each begins, and then reads them from the last to the first. */
static void get_zset(Reading *reading, RdbType type, Zset *zset)
{
    ByteReader *in = reading->in;
    ARRAY_OF(size_t) places = {0};
    for (uint64_t count = rdb_get_count(in); count > 0 && !in->failed; count--) {
        array_push(reading->mem, &places, in->at);
        rdb_get_string(in, &reading->words[0]);
        get_score(in, type);
    }
    size_t end = in->at;
    for (uint32_t i = places.count; i-- > 0 && !in->failed;) {
        in->at = places.items[i];
        Slice member = rdb_get_string(in, &reading->words[0]);
        add_member(reading, zset, member, get_score(in, type));
    }
    in->at = end;
    array_deinit(reading->mem, &places);
}

/* --- blocks --- */

static void unpack_list(Reading *reading, PackedForm form, List *list)
{
    Packed packed = packed_open(form, rdb_get_string(reading->in, &reading->words[0]));
    Slice item;
    while (packed_next(&packed, &item)) list_push(list, LIST_TAIL, item, reading->mem);
    if (packed.in.failed) reading->in->failed = true;
}

/* Nodes without elements are passed over. */
static void get_quicklist(Reading *reading, RdbType type, List *list)
{
    for (uint64_t count = rdb_get_count(reading->in); count > 0 && !reading->in->failed; count--) {
        uint64_t container =
            type == RDB_LIST_QUICKLIST_2 ? rdb_get_length(reading->in) : NODE_PACKED;
        if (container == NODE_PLAIN) {
            Slice item = rdb_get_string(reading->in, &reading->words[0]);
            if (!reading->in->failed) list_push(list, LIST_TAIL, item, reading->mem);
        } else if (container == NODE_PACKED) {
            unpack_list(reading, type == RDB_LIST_QUICKLIST ? PACKED_ZIPLIST : PACKED_LISTPACK,
                        list);
        } else {
            reading->in->failed = true;
        }
    }
}

static void unpack_dict(Reading *reading, PackedForm form, Dict *dict, bool has_values)
{
    Packed packed = packed_open(form, rdb_get_string(reading->in, &reading->words[0]));
    Slice field, value = {0};
    while (packed_next(&packed, &field)) {
        if (has_values && !packed_next(&packed, &value)) reading->in->failed = true;
        add_field(reading, dict, field, has_values ? &value : NULL);
        if (reading->in->failed) break;
    }
    if (packed.in.failed) reading->in->failed = true;
}

static void unpack_zset(Reading *reading, PackedForm form, Zset *zset)
{
    Packed packed = packed_open(form, rdb_get_string(reading->in, &reading->words[0]));
    Slice member, text;
    while (packed_next(&packed, &member)) {
        double score = (double)NAN;
        if (!packed_next(&packed, &text) || !number_read_double(text, &score))
            reading->in->failed = true;
        add_member(reading, zset, member, score);
        if (reading->in->failed) break;
    }
    if (packed.in.failed) reading->in->failed = true;
}

/* --- the whole --- */

RdbType rdb_type_named(uint8_t byte, uint32_t version)
{
    return (RdbType)(version >= RDB_VERSION_VALKEY && byte > RDB_STREAM_LISTPACKS_3
                         ? RDB_VALKEY + byte
                         : byte);
}

uint8_t rdb_type_since(RdbType type)
{
    if (type <= RDB_STREAM_LISTPACKS_2) return RDB_VERSION;
    if (type <= RDB_STREAM_LISTPACKS_3) return RDB_VERSION_COMMON;
    if (type <= RDB_HASH_LISTPACK_EX) return RDB_VERSION_FIELDS;
    if (type == RDB_STREAM_LISTPACKS_4) return RDB_VERSION_REDIS;
    return type < RDB_VALKEY ? RDB_VERSION_ARRAYS : RDB_VERSION_VALKEY;
}

static ValueType type_of(int type)
{
    switch (type) {
    case RDB_STRING: return VALUE_STRING;
    case RDB_LIST:
    case RDB_LIST_ZIPLIST:
    case RDB_LIST_QUICKLIST:
    case RDB_LIST_QUICKLIST_2: return VALUE_LIST;
    case RDB_SET:
    case RDB_SET_LISTPACK:
    case RDB_SET_INTSET: return VALUE_SET;
    case RDB_ZSET:
    case RDB_ZSET_2:
    case RDB_ZSET_ZIPLIST:
    case RDB_ZSET_LISTPACK: return VALUE_ZSET;
    case RDB_HASH:
    case RDB_HASH_ZIPMAP:
    case RDB_HASH_ZIPLIST:
    case RDB_HASH_METADATA_RC:
    case RDB_HASH_LISTPACK_EX_RC:
    case RDB_HASH_METADATA:
    case RDB_HASH_LISTPACK_EX:
    case RDB_HASH_2:
    case RDB_HASH_LISTPACK: return VALUE_HASH;
    case RDB_STREAM_LISTPACKS:
    case RDB_STREAM_LISTPACKS_2:
    case RDB_STREAM_LISTPACKS_3:
    case RDB_STREAM_LISTPACKS_4:
    case RDB_STREAM_LISTPACKS_5: return VALUE_STREAM;
    default: return VALUE_NONE;
    }
}

bool rdb_type_is_simulated(RdbType type)
{
    return type_of((int)type) != VALUE_NONE;
}

static void read_value(Reading *reading, RdbType type, Value *value)
{
    switch (type) {
    case RDB_STRING: {
        Slice string = rdb_get_string(reading->in, &reading->words[0]);
        if (!reading->in->failed) value->u.string = blob_copy(reading->mem, string);
        break;
    }
    case RDB_LIST: get_list(reading, value->u.list); break;
    case RDB_LIST_ZIPLIST: unpack_list(reading, PACKED_ZIPLIST, value->u.list); break;
    case RDB_LIST_QUICKLIST:
    case RDB_LIST_QUICKLIST_2: get_quicklist(reading, type, value->u.list); break;
    case RDB_SET: get_dict(reading, value->u.set, false); break;
    case RDB_SET_INTSET: unpack_dict(reading, PACKED_INTSET, value->u.set, false); break;
    case RDB_SET_LISTPACK: unpack_dict(reading, PACKED_LISTPACK, value->u.set, false); break;
    case RDB_ZSET:
    case RDB_ZSET_2: get_zset(reading, type, value->u.zset); break;
    case RDB_ZSET_ZIPLIST: unpack_zset(reading, PACKED_ZIPLIST, value->u.zset); break;
    case RDB_ZSET_LISTPACK: unpack_zset(reading, PACKED_LISTPACK, value->u.zset); break;
    case RDB_HASH: get_dict(reading, value->u.hash, true); break;
    case RDB_HASH_ZIPMAP: unpack_dict(reading, PACKED_ZIPMAP, value->u.hash, true); break;
    case RDB_HASH_ZIPLIST: unpack_dict(reading, PACKED_ZIPLIST, value->u.hash, true); break;
    case RDB_HASH_LISTPACK: unpack_dict(reading, PACKED_LISTPACK, value->u.hash, true); break;
    case RDB_STREAM_LISTPACKS:
    case RDB_STREAM_LISTPACKS_2:
    case RDB_STREAM_LISTPACKS_3:
    case RDB_STREAM_LISTPACKS_4:
    case RDB_STREAM_LISTPACKS_5:
        rdb_get_stream(reading->in, type, value->u.stream, reading->mem);
        break;
    case RDB_HASH_METADATA_RC:
    case RDB_HASH_LISTPACK_EX_RC:
    case RDB_HASH_METADATA:
    case RDB_HASH_LISTPACK_EX:
    case RDB_HASH_2: rdb_get_expiring_hash(reading->in, type, value->u.hash, reading->mem); break;
    case RDB_VALKEY:
    case RDB_ARRAY:
    case RDB_HASH_TEMPLATE_LISTPACK:
    case RDB_HASH_TEMPLATE_ARRAY:
    case RDB_BITMAP:
    case RDB_SET_LISTPACK_EX:
    case RDB_SET_METADATA:
    case RDB_PATH_HASH:
    case RDB_MODULE:
    case RDB_MODULE_2: reading->in->failed = true; break;
    }
}

void rdb_get_value(ByteReader *in, RdbType type, Value *value, Mem *mem)
{
    Reading reading = {.in = in, .words = {{.mem = mem}, {.mem = mem}}, .mem = mem};
    ValueType kind = type_of((int)type);
    *value = (Value){0};
    if (in->failed || kind == VALUE_NONE) {
        in->failed = true;
        return;
    }
    if (kind == VALUE_STRING) value->type = kind;
    else *value = value_create(mem, kind);
    read_value(&reading, type, value);
    if (kind != VALUE_STREAM && value_count(value) == 0) in->failed = true; /* no key is empty */
    text_deinit(&reading.words[0]);
    text_deinit(&reading.words[1]);
}
