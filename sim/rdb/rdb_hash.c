/* rdb_hash.c -- hashes whose fields expire, in RDB files and payloads. Redis and Valkey have different formats:
 *
 *   RDB_HASH_METADATA      the earliest time; the count; for each field its time, name and value
 *   RDB_HASH_LISTPACK_EX   the earliest time; a listpack of name, value and time, sorted by time
 *   RDB_HASH_2 (Valkey)    the count; for each field its name, value and time
 *
 * In RDB_HASH_METADATA a time is 1 + its distance from the earliest. "Never" is 0 in Redis and -1 in Valkey.
 * The release candidates of Redis 7.4 wrote no earliest time. */
#include "sim/rdb/packed.h"
#include "sim/rdb/rdb_value.h"
#include "sim/store/types/dict.h"
#include "sim/store/types/listpack.h"

#include <stdlib.h>

#define VALKEY_NEVER UINT64_MAX

/* --- writing --- */

static uint64_t earliest_of(const Dict *hash)
{
    uint64_t earliest_ms = 0;
    uint32_t at = 0;
    for (const DictEntry *entry; (entry = dict_next(hash, &at));)
        if (entry->expire_ms != 0 && (earliest_ms == 0 || entry->expire_ms < earliest_ms))
            earliest_ms = entry->expire_ms;
    return earliest_ms;
}

typedef struct Ranked {
    const DictEntry *entry;
    uint32_t position;
} Ranked;

/* Orders hash fields by expiry time, then by position, so that any qsort agrees. Fields without expiry come last. */
static int compare_times(const void *left, const void *right)
{
    const Ranked *a = left, *b = right;
    if (a->entry->expire_ms == b->entry->expire_ms)
        return (a->position > b->position) - (a->position < b->position);
    return a->entry->expire_ms - 1 < b->entry->expire_ms - 1 ? -1 : 1;
}

static void put_listpack(const Dict *hash, ByteWriter *out)
{
    ByteWriter block = {.mem = out->mem};
    uint32_t at = 0, count = dict_count(hash);
    Ranked *sorted = mem_alloc(out->mem, count * sizeof(*sorted));
    for (uint32_t i = 0; i < count; i++) sorted[i] = (Ranked){dict_next(hash, &at), i};
    qsort(sorted, count, sizeof(*sorted), compare_times);
    size_t start = listpack_begin(&block);
    for (uint32_t i = 0; i < count; i++) {
        listpack_add(&block, blob_slice(sorted[i].entry->field));
        listpack_add(&block, blob_slice(sorted[i].entry->value));
        listpack_add_integer(&block, (int64_t)sorted[i].entry->expire_ms);
    }
    listpack_end(&block, start, 3 * count);
    rdb_put_string(out, (Slice){(const char *)block.bytes, (uint32_t)block.size});
    bytes_deinit(&block);
    mem_free(out->mem, sorted, count * sizeof(*sorted));
}

void rdb_put_expiring_hash(const Dict *hash, RdbType type, ByteWriter *out)
{
    uint32_t at = 0;
    uint64_t earliest_ms = earliest_of(hash);
    if (type != RDB_HASH_2) bytes_put_u64(out, earliest_ms);
    if (type == RDB_HASH_LISTPACK_EX) {
        put_listpack(hash, out);
        return;
    }
    rdb_put_length(out, dict_count(hash));
    for (const DictEntry *entry; (entry = dict_next(hash, &at));) {
        uint64_t time = entry->expire_ms;
        if (type == RDB_HASH_METADATA) rdb_put_length(out, time == 0 ? 0 : time - earliest_ms + 1);
        rdb_put_string(out, blob_slice(entry->field));
        rdb_put_string(out, blob_slice(entry->value));
        if (type == RDB_HASH_2) bytes_put_u64(out, time == 0 ? VALKEY_NEVER : time);
    }
}

/* --- reading --- */

typedef struct Reading {
    ByteReader *in;
    Dict *hash;
    Text words[2];
    Mem *mem;
} Reading;

/* Adds a field and returns its entry. Returns NULL for invalid input, such as a duplicate field. */
static DictEntry *add_field(Reading *reading, Slice field, Slice value)
{
    bool added = false;
    DictEntry *entry =
        reading->in->failed ? NULL : dict_need(reading->hash, field, &added, reading->mem);
    if (added) dict_set_value(reading->hash, entry, value, reading->mem);
    else reading->in->failed = true;
    return added ? entry : NULL;
}

static void set_time(Reading *reading, DictEntry *entry, uint64_t expire_ms)
{
    if (entry && expire_ms <= INT64_MAX) dict_set_expiry(reading->hash, entry, expire_ms);
    else reading->in->failed = true;
}

static void get_listpack(Reading *reading)
{
    Packed packed = packed_open(PACKED_LISTPACK, rdb_get_string(reading->in, &reading->words[0]));
    Slice field, value = {0};
    while (!reading->in->failed && packed_next(&packed, &field)) {
        int64_t time = -1;
        if (!packed_next(&packed, &value)) reading->in->failed = true;
        DictEntry *entry = add_field(reading, field, value);
        bool has_time = packed_next_integer(&packed, &time);
        set_time(reading, has_time ? entry : NULL, (uint64_t)time);
    }
    if (packed.in.failed) reading->in->failed = true;
}

static void get_field(Reading *reading, RdbType type, uint64_t earliest_ms)
{
    ByteReader *in = reading->in;
    uint64_t time = type == RDB_HASH_2 ? 0 : rdb_get_length(in);
    Slice field = rdb_get_string(in, &reading->words[0]);
    Slice value = rdb_get_string(in, &reading->words[1]);
    if (type == RDB_HASH_METADATA && time != 0) time += earliest_ms - 1;
    if (type == RDB_HASH_2) {
        time = bytes_get_u64(in);
        time = time == VALKEY_NEVER ? 0 : time + (time == 0);
    }
    set_time(reading, add_field(reading, field, value), time);
}

void rdb_get_expiring_hash(ByteReader *in, RdbType type, Dict *hash, Mem *mem)
{
    Reading reading = {.in = in, .hash = hash, .words = {{.mem = mem}, {.mem = mem}}, .mem = mem};
    uint64_t earliest_ms =
        type == RDB_HASH_METADATA || type == RDB_HASH_LISTPACK_EX ? bytes_get_u64(in) : 0;
    if (type == RDB_HASH_LISTPACK_EX || type == RDB_HASH_LISTPACK_EX_RC) get_listpack(&reading);
    else
        for (uint64_t count = rdb_get_count(in); count > 0 && !in->failed; count--)
            get_field(&reading, type, earliest_ms);
    dict_note_expiries(hash);
    text_deinit(&reading.words[0]);
    text_deinit(&reading.words[1]);
}
