/* keycommands.c -- writes the commands that recreate a key on another server, for atomic slot migration. */
#include "sim/server/migration/keycommands.h"

#include "sim/base/resp/resp.h"
#include "sim/rdb/rdb.h"
#include "sim/store/types/dict.h"
#include "sim/store/types/list.h"
#include "sim/store/number.h"
#include "sim/store/types/xgroup.h"
#include "sim/store/types/xstream.h"
#include "sim/store/types/zset.h"

#include <inttypes.h>

#define ITEMS_PER_COMMAND 64 /* most elements in one RPUSH or SADD (AOF_REWRITE_ITEMS_PER_CMD) */

/* --- RESP --- */

static void put(Text *out, Slice word)
{
    text_append(out, "$%" PRIu32 "\r\n", word.size);
    text_append_bytes(out, word.size > 0 ? word.chars : "", word.size);
    text_append_bytes(out, "\r\n", 2);
}

static void put_text(Text *out, const char *word)
{
    put(out, slice_of(word));
}

/* Appends `word` to `out` as a RESP bulk string, and frees `word`. */
static void put_built(Text *out, Text *word)
{
    put(out, (Slice){text_chars(word), word->size});
    text_deinit(word);
}

static void put_number(Text *out, int64_t number)
{
    Text word = {.mem = out->mem};
    text_append(&word, "%" PRId64, number);
    put_built(out, &word);
}

static void put_id(Text *out, StreamId id)
{
    Text word = {.mem = out->mem};
    text_append(&word, "%" PRIu64 "-%" PRIu64, id.ms, id.seq);
    put_built(out, &word);
}

/* Starts the command "name key"; the caller appends `arguments` more arguments. */
static void begin(Text *out, const char *name, const Key *key, uint32_t arguments)
{
    text_append(out, "*%" PRIu32 "\r\n", 2 + arguments);
    put_text(out, name);
    put(out, (Slice){key->name, key->size});
}

/* --- collections --- */

/* Starts a new command if `index` is the first element of a batch of ITEMS_PER_COMMAND, out of `count` elements. */
static void begin_batch(Text *out, const char *name, const Key *key, uint32_t index, uint32_t count)
{
    if (index % ITEMS_PER_COMMAND != 0) return;
    uint32_t items = count - index < ITEMS_PER_COMMAND ? count - index : ITEMS_PER_COMMAND;
    bool has_pairs = key->value.type == VALUE_HASH || key->value.type == VALUE_ZSET;
    begin(out, name, key, has_pairs ? 2 * items : items);
}

static void append_list(const Key *key, Text *out)
{
    uint32_t count = list_count(key->value.u.list);
    for (uint32_t i = 0; i < count; i++) {
        begin_batch(out, "RPUSH", key, i, count);
        put(out, list_at(key->value.u.list, i));
    }
}

static void append_set(const Key *key, Text *out)
{
    uint32_t at = 0, count = dict_count(key->value.u.set);
    for (uint32_t i = 0; i < count; i++) {
        begin_batch(out, "SADD", key, i, count);
        put(out, blob_slice(dict_next(key->value.u.set, &at)->field));
    }
}

static void append_zset(const Key *key, Text *out)
{
    uint32_t count = zset_count(key->value.u.zset);
    for (uint32_t i = 0; i < count; i++) {
        ZsetItem item = zset_at(key->value.u.zset, i);
        Text score = {.mem = out->mem};
        begin_batch(out, "ZADD", key, i, count);
        number_append_double(&score, item.score);
        put_built(out, &score);
        put(out, item.member);
    }
}

static void append_expiring_fields(const Key *key, Text *out)
{
    uint32_t at = 0;
    for (const DictEntry *entry; (entry = dict_next(key->value.u.hash, &at));) {
        if (entry->expire_ms == 0) continue;
        begin(out, "HSETEX", key, 6);
        put_text(out, "PXAT");
        put_number(out, (int64_t)entry->expire_ms);
        put_text(out, "FIELDS");
        put_text(out, "1");
        put(out, blob_slice(entry->field));
        put(out, blob_slice(entry->value));
    }
}

static void append_hash(const Key *key, Text *out)
{
    const Dict *hash = key->value.u.hash;
    uint32_t at = 0, count = dict_count(hash) - dict_expiring_count(hash);
    if (value_has_expiring_fields(&key->value)) append_expiring_fields(key, out);
    for (uint32_t i = 0; i < count;) {
        const DictEntry *entry = dict_next(hash, &at);
        if (entry->expire_ms != 0) continue;
        begin_batch(out, "HMSET", key, i++, count);
        put(out, blob_slice(entry->field));
        put(out, blob_slice(entry->value));
    }
}

/* --- streams --- */

/* Starts the command "XGROUP subcommand key group"; the caller appends `arguments` more arguments. */
static void begin_xgroup(Text *out, const char *subcommand, const Key *key, const XGroup *group,
                         uint32_t arguments)
{
    text_append(out, "*%" PRIu32 "\r\n", 4 + arguments);
    put_text(out, "XGROUP");
    put_text(out, subcommand);
    put(out, (Slice){key->name, key->size});
    put(out, blob_slice(group->name));
}

static void append_pending(const Key *key, const XGroup *group, const XPending *pending, Text *out)
{
    begin(out, "XCLAIM", key, 10);
    put(out, blob_slice(group->name));
    put(out, blob_slice(xgroup_owner(group, pending)->name));
    put_text(out, "0");
    put_id(out, pending->id);
    put_text(out, "TIME");
    put_number(out, (int64_t)pending->given_ms);
    put_text(out, "RETRYCOUNT");
    put_number(out, (int64_t)pending->times);
    put_text(out, "JUSTID");
    put_text(out, "FORCE");
}

static void append_group(const Key *key, const XGroup *group, Text *out)
{
    begin_xgroup(out, "CREATE", key, group, 3);
    put_id(out, group->last);
    put_text(out, "ENTRIESREAD");
    put_number(out, group->read);
    for (uint32_t i = 0; i < group->consumers.count; i++) {
        /* A consumer with pending entries is created by the XCLAIM commands below. */
        if (group->consumers.items[i].pending > 0) continue;
        begin_xgroup(out, "CREATECONSUMER", key, group, 1);
        put(out, blob_slice(group->consumers.items[i].name));
    }
    for (uint32_t i = 0; i < group->pending.count; i++)
        append_pending(key, group, xgroup_pending_at(group, i), out);
}

static void append_entries(const Key *key, Text *out)
{
    static const char *const trimmed[] = {"MAXLEN", "0", "0-1", "x", "y"};
    const Stream *stream = key->value.u.stream;
    /* Create the empty stream by adding an entry that is trimmed at once. */
    if (xstream_count(stream) == 0) {
        begin(out, "XADD", key, ARRAY_LENGTH(trimmed));
        for (uint32_t i = 0; i < ARRAY_LENGTH(trimmed); i++) put_text(out, trimmed[i]);
        return;
    }
    StreamPlace place = xstream_seek(stream, (StreamId){0, 0});
    for (uint32_t left = xstream_count(stream); left > 0; left--) {
        const StreamEntry *entry = xstream_next(stream, &place);
        begin(out, "XADD", key, 1 + entry->words);
        put_id(out, entry->id);
        for (uint32_t i = 0, at = 0; i < entry->words; i++) put(out, xstream_word(entry, &at));
    }
}

static void append_stream(const Key *key, Text *out)
{
    const StreamHistory *history = xstream_history(key->value.u.stream);
    const XGroups *groups = xstream_groups(key->value.u.stream);
    append_entries(key, out);
    begin(out, "XSETID", key, 5);
    put_id(out, history->last);
    put_text(out, "ENTRIESADDED");
    put_number(out, (int64_t)history->added);
    put_text(out, "MAXDELETEDID");
    put_id(out, history->max_deleted);
    for (uint32_t i = 0; i < groups->count; i++) append_group(key, &groups->items[i], out);
}

/* --- keys --- */

static void append_restore(const Key *key, Text *out)
{
    ByteWriter payload = {.mem = out->mem};
    /* Use the oldest possible RDB version, because the receiver's replicas may be older. */
    rdb_dump(&key->value, rdb_oldest_version(&key->value), &payload);
    begin(out, "RESTORE", key, 3);
    put_text(out, "0");
    put(out, (Slice){(const char *)payload.bytes, (uint32_t)payload.size});
    put_text(out, "REPLACE");
    bytes_deinit(&payload);
}

static void append_value(const Key *key, Text *out)
{
    switch (key->value.type) {
    case VALUE_STRING:
        begin(out, "SET", key, 1);
        put(out, blob_slice(key->value.u.string));
        break;
    case VALUE_LIST: append_list(key, out); break;
    case VALUE_SET: append_set(key, out); break;
    case VALUE_ZSET: append_zset(key, out); break;
    case VALUE_HASH: append_hash(key, out); break;
    case VALUE_STREAM: append_stream(key, out); break;
    case VALUE_NONE: break;
    }
}

void keycommands_append(const Key *key, uint32_t restore_max, Text *out)
{
    bool restores = restore_max > 0 && key->value.type != VALUE_STRING &&
                    value_count(&key->value) <= restore_max;
    if (restores) append_restore(key, out);
    else append_value(key, out);
    if (key->expire_ms == 0) return;
    begin(out, "PEXPIREAT", key, 1);
    put_number(out, (int64_t)key->expire_ms);
}
