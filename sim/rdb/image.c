/* image.c -- see image.h. */
#include "sim/rdb/image.h"

#include "sim/base/bitset.h"
#include "sim/base/assert.h"
#include "sim/base/hash/hash.h"
#include "sim/base/keyslot.h"
#include "sim/store/types/dict.h"
#include "sim/store/types/list.h"
#include "sim/store/types/xstream.h"
#include "sim/store/types/zset.h"

#include <math.h>
#include <string.h>

/* --- values --- */

#define HAS_EXPIRIES 0x80 /* in the type of a hash: the times of its fields follow it */

static uint64_t bits_of(double score)
{
    uint64_t bits;
    memcpy(&bits, &score, sizeof(bits));
    return bits;
}

static void put_dict(const Dict *dict, bool values, ByteWriter *out)
{
    uint32_t at = 0;
    bytes_put_varint(out, dict_count(dict));
    for (const DictEntry *entry; (entry = dict_next(dict, &at));) {
        bytes_put_text(out, entry->field.chars, entry->field.size);
        if (values) bytes_put_text(out, entry->value.chars, entry->value.size);
    }
}

static void put_expiries(const Dict *hash, ByteWriter *out)
{
    uint32_t at = 0;
    for (const DictEntry *entry; (entry = dict_next(hash, &at));)
        bytes_put_varint(out, entry->expire_ms);
}

static void put_value(const Value *value, ByteWriter *out)
{
    bool has_expiries = value_has_expiring_fields(value);
    bytes_put_u8(out, (uint8_t)(value->type | (has_expiries ? HAS_EXPIRIES : 0)));
    switch (value->type) {
    case VALUE_NONE: SIM_ASSERT(value->type != VALUE_NONE); break;
    case VALUE_STRING: bytes_put_text(out, value->u.string.chars, value->u.string.size); break;
    case VALUE_SET: put_dict(value->u.set, false, out); break;
    case VALUE_HASH:
        put_dict(value->u.hash, true, out);
        if (has_expiries) put_expiries(value->u.hash, out);
        break;
    case VALUE_STREAM: xstream_write(value->u.stream, out); break;
    case VALUE_LIST:
        bytes_put_varint(out, list_count(value->u.list));
        for (uint32_t i = 0; i < list_count(value->u.list); i++) {
            Slice item = list_at(value->u.list, i);
            bytes_put_text(out, item.chars, item.size);
        }
        break;
    case VALUE_ZSET:
        bytes_put_varint(out, zset_count(value->u.zset));
        for (uint32_t i = 0; i < zset_count(value->u.zset); i++) {
            ZsetItem item = zset_at(value->u.zset, i);
            bytes_put_text(out, item.member.chars, item.member.size);
            bytes_put_u64(out, bits_of(item.score));
        }
        break;
    }
}

static Slice get_slice(ByteReader *in)
{
    uint32_t size = 0;
    const char *chars = bytes_get_text(in, &size);
    return (Slice){chars, size};
}

/* Every element takes a byte at least, so a count cannot promise more than there are bytes. */
static uint64_t get_count(ByteReader *in)
{
    uint64_t count = bytes_get_varint(in);
    if (count == 0 || count > in->size - in->at) in->failed = true;
    return in->failed ? 0 : count;
}

static void get_dict(ByteReader *in, Dict *dict, bool values, Mem *mem)
{
    bool added;
    for (uint64_t count = get_count(in); count > 0 && !in->failed; count--) {
        Slice field = get_slice(in), value = values ? get_slice(in) : (Slice){0};
        if (in->failed) return;
        DictEntry *entry = dict_need(dict, field, &added, mem);
        if (!added) in->failed = true; /* a field twice */
        else if (values) dict_set_value(dict, entry, value, mem);
    }
}

static void get_expiries(ByteReader *in, Dict *hash)
{
    uint32_t at = 0;
    for (const DictEntry *entry; (entry = dict_next(hash, &at));)
        dict_set_expiry(hash, dict_find(hash, blob_slice(entry->field)), bytes_get_varint(in));
}

static void get_zset(ByteReader *in, Zset *zset, Mem *mem)
{
    for (uint64_t count = get_count(in); count > 0 && !in->failed; count--) {
        double score;
        Slice member = get_slice(in);
        uint64_t bits = bytes_get_u64(in);
        memcpy(&score, &bits, sizeof(score));
        if (in->failed || isnan(score) || !zset_put(zset, member, score, mem)) in->failed = true;
    }
}

/* Fills *value whatever comes; the caller looks at in->failed and frees it. */
static void get_value(ByteReader *in, Value *value, Mem *mem)
{
    uint8_t type = bytes_get_u8(in);
    bool has_expiries = type == (VALUE_HASH | HAS_EXPIRIES);
    if (has_expiries) type = VALUE_HASH;
    *value = (Value){0};
    if (in->failed || type <= VALUE_NONE || type > VALUE_STREAM) {
        in->failed = true;
        return;
    }
    value->type = (ValueType)type;
    switch (value->type) {
    case VALUE_NONE: break;
    case VALUE_STRING: value->u.string = blob_copy(mem, get_slice(in)); break;
    case VALUE_SET: get_dict(in, value->u.set = dict_create(mem), false, mem); break;
    case VALUE_HASH:
        get_dict(in, value->u.hash = dict_create(mem), true, mem);
        if (has_expiries) get_expiries(in, value->u.hash);
        break;
    case VALUE_ZSET: get_zset(in, value->u.zset = zset_create(mem), mem); break;
    case VALUE_STREAM: value->u.stream = xstream_read(in, mem); break;
    case VALUE_LIST:
        value->u.list = list_create(mem);
        for (uint64_t count = get_count(in); count > 0 && !in->failed; count--) {
            Slice item = get_slice(in);
            if (!in->failed) list_push(value->u.list, LIST_TAIL, item, mem);
        }
        break;
    }
}

/* --- keyspaces --- */

/* The keys of a database other than 0 follow a record without a name and a value, which has the
 * database's number in place of an expiry. */
static void put_database(const Keyspace *keys, ByteWriter *out)
{
    if (keyspace_count(keys) == 0) return;
    if (keyspace_number(keys) != 0) {
        bytes_put_text(out, "", 0);
        bytes_put_varint(out, keyspace_number(keys));
        bytes_put_u8(out, VALUE_NONE);
    }
    KeysAhead ahead = {0};
    const uint64_t *trimmed = keyspace_trimmed(keys);
    for (const Key *key = keyspace_next(keys, NULL); key; key = keyspace_next(keys, key)) {
        keyspace_prefetch_walk(keys, key, &ahead);
        if (trimmed && bitset_has(trimmed, key->slot)) continue;
        bytes_put_text(out, key->name, key->size);
        bytes_put_varint(out, key->expire_ms);
        put_value(&key->value, out);
    }
}

void image_save(const Keyspace *keys, ByteWriter *out)
{
    size_t start = out->size;
    bytes_put_varint(out, keyspace_total_count(keys) - keyspace_trimmed_count(keys));
    for (const Keyspace *db = keys; db; db = keyspace_next_database(db)) put_database(db, out);
    bytes_put_varint(out, keyspace_library_count(keys));
    for (uint32_t i = 0; i < keyspace_library_count(keys); i++) {
        Slice source = keyspace_library(keys, i);
        bytes_put_text(out, source.size ? source.chars : "", source.size);
    }
    Slice open_slots = keyspace_open_slots(keys);
    if (open_slots.size > 0) bytes_put_text(out, open_slots.chars, open_slots.size);
    bytes_put_u64(out, hash_bytes(HASH_START, out->bytes + start, out->size - start));
}

uint64_t image_count(Slice bytes)
{
    ByteReader in = {.bytes = (const uint8_t *)bytes.chars, .size = bytes.size};
    return bytes.size > 0 ? bytes_get_varint(&in) : 0;
}

/* The database of the next key. */
static Keyspace *get_database(Keyspace *keys, ByteReader *in)
{
    ByteReader ahead = *in;
    Slice name = get_slice(&ahead);
    uint64_t number = bytes_get_varint(&ahead);
    bool selects = name.size == 0 && bytes_get_u8(&ahead) == VALUE_NONE && !ahead.failed;
    if (!selects || number > INT32_MAX) return keys;
    *in = ahead;
    return keyspace_database(keys, (uint32_t)number);
}

static bool load_key(Keyspace *keys, ByteReader *in, Mem *mem)
{
    Value value;
    Slice name = get_slice(in);
    uint64_t expire_ms = bytes_get_varint(in);
    if (in->failed) return false;
    get_value(in, &value, mem);
    if (in->failed || keyspace_find(keys, name)) {
        value_free(mem, &value);
        return false;
    }
    Key *key = keyspace_add(keys, name);
    key->value = value;
    keyspace_set_expiry(keys, key, expire_ms);
    keyspace_touch(keys, key);
    return true;
}

void image_list_keys(Keyspace *names, Slice bytes, const uint64_t *slots)
{
    ByteReader in = {.bytes = (const uint8_t *)bytes.chars, .size = bytes.size};
    for (uint64_t count = bytes.size > 0 ? bytes_get_varint(&in) : 0; count > 0; count--) {
        Value value;
        names = get_database(names, &in);
        Slice name = get_slice(&in);
        uint64_t expire_ms = bytes_get_varint(&in);
        get_value(&in, &value, NULL);
        value_free(NULL, &value);
        SIM_ASSERT(!in.failed);
        if (!bitset_has(slots, keyslot_of(name.size > 0 ? name.chars : "", name.size))) continue;
        Key *key = keyspace_find(names, name);
        if (key) keyspace_set_expiry(names, key, 0); /* the expiries of two copies can differ */
        else keyspace_set_expiry(names, keyspace_add(names, name), expire_ms);
    }
}

static bool load_libraries(Keyspace *keys, ByteReader *in)
{
    for (uint64_t count = bytes_get_varint(in); count > 0 && !in->failed; count--) {
        Slice source = get_slice(in);
        if (!in->failed) keyspace_add_library(keys, source);
    }
    return !in->failed;
}

bool image_load(Keyspace *keys, Slice bytes, Mem *mem)
{
    keyspace_clear_all(keys);
    keyspace_clear_libraries(keys);
    if (bytes.size < 9) return false;
    const uint8_t *start = (const uint8_t *)bytes.chars;
    ByteReader sum = {.bytes = start + bytes.size - 8, .size = 8};
    ByteReader in = {.bytes = start, .size = bytes.size - 8};
    bool fine = bytes_get_u64(&sum) == hash_bytes(HASH_START, start, in.size);
    uint64_t count = fine ? bytes_get_varint(&in) : 0;
    Keyspace *db = keys;
    for (uint64_t i = 0; i < count && fine; i++) {
        db = get_database(db, &in);
        fine = load_key(db, &in, mem);
    }
    fine = fine && load_libraries(keys, &in);
    keyspace_set_open_slots(keys, fine && in.at < in.size ? get_slice(&in) : (Slice){0});
    fine = fine && !in.failed && in.at == in.size;
    if (!fine) {
        keyspace_clear_all(keys);
        keyspace_clear_libraries(keys);
    }
    return fine;
}
