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

void image_progress_clear(ImageProgress *progress)
{
    bytes_deinit(&progress->out);
    *progress = (ImageProgress){0};
}

/* The keys of a database other than 0 follow a record without a name and a value, which has the
 * database's number in place of an expiry. Returns how much of `most` is left. */
static uint32_t put_database(ImageProgress *save, uint32_t most, ByteWriter *out)
{
    const Keyspace *keys = save->source;
    if (!save->next && keyspace_count(keys) > 0 && keyspace_number(keys) != 0) {
        bytes_put_text(out, "", 0);
        bytes_put_varint(out, keyspace_number(keys));
        bytes_put_u8(out, VALUE_NONE);
    }
    const uint64_t *trimmed = keyspace_trimmed(keys);
    const Key *key = save->next;
    if (!key && keyspace_count(keys) > 0) key = keyspace_next(keys, NULL);
    for (; key && most > 0; key = keyspace_next(keys, key), most--) {
        keyspace_prefetch_walk(keys, key, &save->ahead);
        if (trimmed && bitset_has(trimmed, key->slot)) continue;
        bytes_put_text(out, key->name, key->size);
        bytes_put_varint(out, key->expire_ms);
        put_value(&key->value, out);
    }
    save->next = key;
    if (!key) save->source = keyspace_next_database(keys);
    return most;
}

static bool put_keys(ImageProgress *save, const Keyspace *keys, uint32_t most, ByteWriter *out)
{
    if (!save->keys) {
        save->keys = save->source = keys;
        bytes_put_varint(out, keyspace_total_count(keys) - keyspace_trimmed_count(keys));
    }
    while (save->source && most > 0) most = put_database(save, most, out);
    return !save->source;
}

/* Slots can be trimmed without a visit of their keys, which changes the number of keys to save. */
static bool is_save_current(const ImageProgress *save, const Keyspace *keys)
{
    Slice start = {(const char *)save->out.bytes, (uint32_t)save->out.size};
    return save->keys == keys && start.size > 0 && save->visits == *keyspace_origin(keys)->visits &&
           image_count(start) == keyspace_total_count(keys) - keyspace_trimmed_count(keys);
}

bool image_save_ahead(const Keyspace *keys, Mem *mem, uint32_t most)
{
    ImageProgress *save = keyspace_origin(keys)->progress;
    if (!is_save_current(save, keys)) image_progress_clear(save);
    save->out.mem = mem;
    bool is_complete = put_keys(save, keys, most, &save->out);
    save->visits = *keyspace_origin(keys)->visits;
    return is_complete;
}

void image_save(const Keyspace *keys, ByteWriter *out)
{
    size_t start = out->size;
    ImageProgress save = {0}, *begun = keyspace_origin(keys)->progress;
    if (begun && is_save_current(begun, keys) && !out->bytes && out->mem == begun->out.mem) {
        save = *begun;
        *out = begun->out;
        *begun = (ImageProgress){0};
    }
    put_keys(&save, keys, UINT32_MAX, out);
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

uint64_t image_real_size(Slice bytes)
{
    return bytes.size + placeholder_sum(bytes).bytes;
}

uint64_t image_real_count(Slice bytes)
{
    return image_count(bytes) + placeholder_sum(bytes).more_keys;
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

static void begin_reading(ImageProgress *load, Keyspace *keys, Slice bytes)
{
    load->target = keys;
    load->in.failed = bytes.size < 9;
    if (load->in.failed) return;
    const uint8_t *start = (const uint8_t *)bytes.chars;
    ByteReader sum = {.bytes = start + bytes.size - 8, .size = 8};
    load->in = (ByteReader){.bytes = start, .size = bytes.size - 8};
    load->in.failed = bytes_get_u64(&sum) != hash_bytes(HASH_START, start, load->in.size);
    load->left = bytes_get_varint(&load->in);
}

static bool get_keys(ImageProgress *load, Keyspace *keys, Slice bytes, Mem *mem, uint32_t most)
{
    if (!load->target) {
        most -= keyspace_clear_part(keys, most);
        if (most == 0) return false;
        begin_reading(load, keys, bytes);
    }
    for (; load->left > 0 && !load->in.failed && most > 0; load->left--, most--) {
        load->target = get_database(load->target, &load->in);
        if (!keyspace_grow_ahead(load->target, most)) return false;
        if (!load_key(load->target, &load->in, mem)) load->in.failed = true;
    }
    return load->left == 0 || load->in.failed;
}

bool image_load_ahead(Keyspace *keys, Slice bytes, Mem *mem, uint32_t most)
{
    ImageProgress *load = keyspace_origin(keys)->progress;
    if (load->out.size > 0) image_progress_clear(load);
    load->keys = keys;
    return get_keys(load, keys, bytes, mem, most);
}

bool image_load(Keyspace *keys, Slice bytes, Mem *mem)
{
    ImageProgress load = {0}, *begun = keyspace_origin(keys)->progress;
    if (begun && begun->keys == keys && begun->target) {
        SIM_ASSERT(begun->in.bytes == (const uint8_t *)bytes.chars);
        load = *begun;
        image_progress_clear(begun);
    }
    get_keys(&load, keys, bytes, mem, UINT32_MAX);
    keyspace_clear_libraries(keys);
    if (bytes.size < 9) return false;
    ByteReader in = load.in;
    bool fine = !in.failed && load_libraries(keys, &in);
    keyspace_set_open_slots(keys, fine && in.at < in.size ? get_slice(&in) : (Slice){0});
    fine = fine && !in.failed && in.at == in.size;
    if (!fine) {
        keyspace_clear_all(keys);
        keyspace_clear_libraries(keys);
    }
    return fine;
}
