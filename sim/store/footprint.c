/* footprint.c -- estimates of the memory that keys and values would take in a real server. */
#include "sim/store/footprint.h"

#include "sim/base/assert.h"
#include "sim/store/types/dict.h"
#include "sim/store/types/list.h"
#include "sim/store/types/listpack.h"
#include "sim/store/types/xstream.h"
#include "sim/store/types/zset.h"

#include <string.h>

#define OBJECT_SIZE         16
#define EXPIRY_SIZE         8
#define EMBEDDED_ENTRY_MAX  128 /* the largest hash field plus value that share one allocation */
#define QUICKLIST_SIZE      48
#define QUICKLIST_NODE_SIZE 40
#define INTSET_HEADER       8
#define PACKED_TIME_SIZE    10 /* bytes of a field's expiry in a listpack; 2 if it has none */
#define PACKED_SCORE_SIZE   3  /* the mean bytes of a score in a listpack (range: 2 to 26) */
#define HISTOGRAMS_SIZE     2500
#define STREAM_SIZE         180
#define STREAM_NODE_SIZE    60 /* radix tree bytes for each listpack of a stream */

/* The memory overheads of one server version, in bytes. */
typedef struct Layout {
    uint32_t key;  /* bytes per key in the table of keys, and again in the table of expiries */
    uint32_t slot; /* bytes per non-empty slot, for its table of keys */
    uint32_t slot_expiry; /* bytes of one slot's table of expiry times */
    uint32_t table;       /* bytes of a hash table without its buckets */
    uint32_t chain;       /* bytes per element of a hash table for handling collisions */
    uint32_t member;      /* bytes of a skiplist node, without its member string */
    uint32_t skiplist;    /* bytes of the header of a skiplist */
    uint32_t time, timer; /* bytes of a hash field's expiry: in the field, and in an index */
    uint32_t timers;      /* the fixed bytes of a hash's index of field expiry times */
} Layout;

static const Layout layouts[FAMILY_COUNT] = {
    [FAMILY_REDIS_8] = {15, 100, 120, 96, 6, 39, 560, 18, 6, 24},
    [FAMILY_VALKEY] = {16, 150, 150, 96, 2, 41, 560, 8, 10, 40},
};

/* Selects how memory is estimated. The "nominal" way is that of Redis's MEMORY USAGE: most allocations are not rounded
 * up to a size class of jemalloc, and each element of a hash table counts an entry of 24 bytes. */
typedef struct Meter {
    const Layout *layout;
    bool is_valkey, is_nominal;
} Meter;

#define NOMINAL_ENTRY 24

/* --- blocks --- */

/* Rounds a size up to what jemalloc allocates: a multiple of 8 up to 64 bytes, then one of four sizes per doubling. */
static uint64_t allocated(uint64_t size)
{
    uint64_t step = 8;
    while (size > 8 * step) step *= 2;
    return (size + step - 1) / step * step;
}

static uint64_t block(const Meter *meter, uint64_t size)
{
    return meter->is_nominal ? size : allocated(size);
}

/* Returns the size of an SDS string, including its header and terminator. */
static uint64_t sds_size(uint64_t length)
{
    return length + (length < 32 ? 2 : length < 256 ? 4 : length < 65536 ? 6 : 10);
}

static uint64_t sds_block(const Meter *meter, uint64_t length)
{
    return length < 32 ? block(meter, sds_size(length)) : allocated(sds_size(length));
}

/* Returns the size of a hash table. A bucket is one pointer in Redis, and a cache line with seven entries in Valkey. */
static uint64_t table_size(const Meter *meter, uint64_t count)
{
    uint64_t buckets = meter->is_valkey ? 1 : 4;
    while (buckets * (meter->is_valkey ? 7 : 1) < count) buckets *= 2;
    uint64_t chains = count * (meter->is_nominal ? NOMINAL_ENTRY : meter->layout->chain);
    return meter->layout->table + buckets * (meter->is_valkey ? 64 : 8) + chains;
}

/* Simplified: all elements of a collection count as having their average size. */
static uint64_t average(uint64_t bytes, uint64_t count)
{
    return count > 0 ? (bytes + count / 2) / count : 0;
}

/* --- values --- */

static uint64_t list_size(const Meter *meter, const List *list, ListLimit limit)
{
    uint64_t bytes = list_packed_bytes(list), count = list_count(list);
    if (!list_is_large(list)) return block(meter, LISTPACK_FRAME + bytes);
    uint64_t each = average(bytes, count), room = limit.bytes - LISTPACK_FRAME;
    uint64_t per_node = each > 0 && each < room ? room / each : 1;
    SIM_ASSERT(limit.count > 0);
    if (per_node > limit.count) per_node = limit.count;
    uint64_t full = QUICKLIST_NODE_SIZE + block(meter, LISTPACK_FRAME + per_node * each);
    uint64_t rest = count % per_node;
    return QUICKLIST_SIZE + count / per_node * full +
           (rest > 0 ? QUICKLIST_NODE_SIZE + block(meter, LISTPACK_FRAME + rest * each) : 0);
}

static uint64_t set_size(const Meter *meter, const Value *value)
{
    const Dict *set = value->u.set;
    uint64_t count = dict_count(set);
    if (value_is_intset(value))
        return block(meter, INTSET_HEADER + count * dict_history(set)->width);
    if (!value_is_loose(value)) return block(meter, LISTPACK_FRAME + dict_packed_bytes(set));
    return table_size(meter, count) + count * sds_block(meter, average(dict_bytes(set), count));
}

/* Returns the bytes of a hash field and its value, given their lengths. `time` is the bytes reserved for an expiry. */
static uint64_t hash_entry_size(const Meter *meter, uint64_t field, uint64_t value, uint64_t time)
{
    uint64_t embedded = time + sds_size(field) + value + 4;
    if (embedded <= EMBEDDED_ENTRY_MAX) return block(meter, embedded);
    return block(meter, time + sizeof(uint64_t) + field + 4) + sds_block(meter, value);
}

static uint64_t hash_size(const Meter *meter, const Value *value)
{
    const Dict *hash = value->u.hash;
    const Layout *layout = meter->layout;
    uint64_t count = dict_count(hash), expiring = dict_expiring_count(hash);
    uint64_t timers = dict_history(hash)->expiries ? layout->timers : 0;
    if (!value_is_loose(value)) {
        uint64_t times = timers > 0 ? expiring * PACKED_TIME_SIZE + (count - expiring) * 2 : 0;
        return timers + block(meter, LISTPACK_FRAME + dict_packed_bytes(hash) + times);
    }
    uint64_t field = average(dict_field_bytes(hash), count),
             text = average(dict_bytes(hash) - dict_field_bytes(hash), count);
    uint64_t timer = meter->is_nominal ? 0 : layout->timer;
    return table_size(meter, count) + timers +
           (count - expiring) * hash_entry_size(meter, field, text, 0) +
           expiring * (hash_entry_size(meter, field, text, layout->time) + timer);
}

static uint64_t zset_size(const Meter *meter, const Value *value)
{
    const Dict *members = zset_members(value->u.zset);
    uint64_t count = dict_count(members);
    if (!value_is_loose(value))
        return block(meter,
                     LISTPACK_FRAME + dict_packed_bytes(members) + count * PACKED_SCORE_SIZE);
    uint64_t node = meter->layout->member + sds_size(average(dict_bytes(members), count));
    return meter->layout->skiplist + table_size(meter, count) + count * node;
}

/* Returns the bytes of a stream. Its last listpack counts at the maximum size, because it is preallocated. */
static uint64_t stream_size(const Meter *meter, const Stream *stream)
{
    uint64_t nodes = xstream_nodes(stream), bytes = xstream_bytes(stream);
    uint64_t size = STREAM_SIZE + nodes * STREAM_NODE_SIZE + (xstream_memory(stream) - bytes);
    if (nodes == 0 || meter->is_nominal) return size + bytes;
    uint64_t node = allocated(average(bytes, nodes));
    return size + (nodes - 1) * node + (node > XSTREAM_NODE_BYTES ? node : XSTREAM_NODE_BYTES);
}

/* --- keys: name and expiry lie in the block of the object, and so does a short string --- */

static bool is_integer(const Value *value)
{
    return strcmp(value_encoding(value), "int") == 0;
}

/* Returns the size of a key with an embedded string. Valkey stores the string in place of the pointer to it. */
static uint64_t embedded_size(const Key *key, bool is_valkey)
{
    return OBJECT_SIZE - (is_valkey ? sizeof(uint64_t) : 0) + 1 + sds_size(key->size) +
           key->value.u.string.size + 4;
}

static bool is_embedded(const Key *key, bool is_valkey)
{
    if (key->value.type != VALUE_STRING || key->value.form == STRING_GROWN ||
        is_integer(&key->value))
        return false;
    if (!is_valkey) return key->size + (uint64_t)key->value.u.string.size <= 41;
    return embedded_size(key, true) + (key->expire_ms != 0 ? EXPIRY_SIZE : 0) <= 128;
}

static uint64_t value_size(const Meter *meter, const Value *value)
{
    switch (value->type) {
    case VALUE_NONE: break;
    case VALUE_STRING: return is_integer(value) ? 0 : sds_block(meter, value->u.string.size);
    case VALUE_LIST: return list_size(meter, value->u.list, value_list_limit(value));
    case VALUE_SET: return set_size(meter, value);
    case VALUE_HASH: return hash_size(meter, value);
    case VALUE_ZSET: return zset_size(meter, value);
    case VALUE_STREAM: return stream_size(meter, value->u.stream);
    }
    return 0;
}

static uint64_t key_size(const Meter *meter, const Key *key, uint64_t expiry)
{
    if (is_embedded(key, meter->is_valkey))
        return allocated(embedded_size(key, meter->is_valkey) + expiry);
    return allocated(OBJECT_SIZE + 1 + sds_size(key->size) + expiry) +
           value_size(meter, &key->value);
}

uint64_t footprint_of_key(const Key *key)
{
    Represented real = value_represented(&key->value);
    if (real.keys > 0) return real.memory;
    Family version = value_version(&key->value);
    if (version == FAMILY_REDIS_7) return 64 + key->size + value_memory(&key->value);
    Meter meter = {&layouts[version], version == FAMILY_VALKEY, false};
    return meter.layout->key + key_size(&meter, key, 0);
}

uint64_t footprint_of_tables(Family version, TableUse use)
{
    if (version == FAMILY_REDIS_7) return 0;
    const Layout *layout = &layouts[version];
    uint64_t expiring_slots = use.expires < use.slots ? use.expires : use.slots;
    uint64_t slot = layout->slot + (use.has_histograms ? HISTOGRAMS_SIZE : 0);
    return use.slots * slot + expiring_slots * layout->slot_expiry +
           (uint64_t)use.expires * (EXPIRY_SIZE + layout->key);
}

uint64_t footprint_reported(const Key *key)
{
    Represented real = value_represented(&key->value);
    if (real.keys > 0) return real.memory;
    Family version = value_version(&key->value);
    if (version == FAMILY_REDIS_7) return 48 + key->size + value_bytes(&key->value);
    Meter meter = {&layouts[version], version == FAMILY_VALKEY, version == FAMILY_REDIS_8};
    return key_size(&meter, key, key->expire_ms != 0 ? EXPIRY_SIZE : 0);
}

const char *footprint_encoding(const Key *key)
{
    Family version = value_version(&key->value);
    if (version == FAMILY_REDIS_7 || key->value.type != VALUE_STRING || is_integer(&key->value))
        return value_encoding(&key->value);
    return is_embedded(key, version == FAMILY_VALKEY) ? "embstr" : "raw";
}
