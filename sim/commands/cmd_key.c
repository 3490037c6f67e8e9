/* cmd_key.c -- commands on keys of any type (redis-server 7.0: db.c, expire.c, object.c). */
#include "sim/commands/command.h"
#include "sim/commands/expiry.h"
#include "sim/commands/scan.h"
#include "sim/store/eviction.h"
#include "sim/store/footprint.h"
#include "sim/store/glob.h"
#include "sim/store/keyscan.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/store/journal.h"

#include <inttypes.h>
#include <stdio.h>

static Slice name_of(const Key *key)
{
    return (Slice){key->name, key->size};
}

/* --- existence --- */

void cmd_del(Cmd *cmd)
{
    uint32_t deleted = 0;
    bool aside = cmd->row->name[0] == 'u' || (cmd->cfg && cmd->cfg->lazy_user_del);
    keyspace_free_aside(cmd->keys, aside);
    for (uint32_t i = 1; i < cmd->argc; i++) {
        Key *key = cmd_lookup(cmd, cmd->argv[i]);
        if (!key) continue;
        cmd_delete(cmd, key);
        deleted++;
    }
    reply_integer(cmd->reply, deleted);
}

void cmd_exists(Cmd *cmd)
{
    uint32_t found = 0;
    for (uint32_t i = 1; i < cmd->argc; i++) found += cmd_lookup(cmd, cmd->argv[i]) != NULL;
    reply_integer(cmd->reply, found);
}

void cmd_type(Cmd *cmd)
{
    const Key *key = cmd_lookup(cmd, cmd->argv[1]);
    reply_status(cmd->reply, value_type_word(key ? key->value.type : VALUE_NONE));
}

void cmd_dbsize(Cmd *cmd)
{
    uint32_t expires;
    reply_integer(cmd->reply, keyspace_seen_count(cmd->keys, &expires));
}

void cmd_flushall(Cmd *cmd)
{
    bool option =
        cmd->argc == 2 && (slice_is(cmd->argv[1], "async") || slice_is(cmd->argv[1], "sync"));
    if (cmd->argc > 1 && !option) {
        cmd_reply_syntax(cmd);
        return;
    }
    bool sync = cmd->argc == 2 && slice_is(cmd->argv[1], "sync");
    bool aside = !sync && (cmd->argc == 2 || (cmd->cfg && cmd->cfg->lazy_user_flush));
    keyspace_free_aside(cmd->keys, aside);
    if (command_is(cmd->row, COMMAND_FLUSHALL)) keyspace_clear_all(cmd->keys);
    else keyspace_clear(cmd->keys);
    journal_commit(keyspace_database(cmd->keys, 0), KEY_DROPPED, 0);
    cmd->dirty++; /* also when there was nothing: replicas may have more (flushallCommand) */
    reply_status(cmd->reply, "OK");
}

/* --- walks --- */

static bool scan_takes(Cmd *cmd, const ScanOptions *options, Key *key)
{
    if (keyspace_is_hidden(cmd->keys, key->slot)) return false;
    if (!cmd_unless_expired(cmd, key) || options->type_is_unknown) return false;
    if (options->has_pattern && !glob_matches(options->pattern, name_of(key))) return false;
    return !options->type || slice_is(slice_of(options->type), value_type_word(key->value.type));
}

/* Replies with those of the keys that the options select, and frees the list. */
static void reply_selected(Cmd *cmd, const ScanOptions *options, Slices *names)
{
    uint32_t mark = reply_mark(cmd->reply), count = 0;
    cmd->reads_loose = true;
    for (uint32_t i = 0; i < names->count; i++) {
        work_add_bytes(cmd_work(cmd), names->items[i].size, 1);
        if (!scan_takes(cmd, options, keyspace_find(cmd->keys, names->items[i]))) continue;
        reply_bulk(cmd->reply, names->items[i]);
        count++;
    }
    reply_array_at(cmd->reply, mark, count);
    array_deinit(cmd->mem, names);
}

void cmd_keys(Cmd *cmd)
{
    ScanOptions options = {.has_pattern = true, .pattern = cmd->argv[1]};
    ScanBatch all = {.mem = cmd->mem, .count = SCAN_ALL};
    keyscan(cmd->keys, 0, keyscan_slots_of(options.pattern), &all);
    reply_selected(cmd, &options, &all.names);
}

static Key *next_seen(const Keyspace *keys, Key *key)
{
    do key = keyspace_next(keys, key);
    while (key && keyspace_is_hidden(keys, key->slot));
    return key;
}

void cmd_randomkey(Cmd *cmd)
{
    uint32_t expires;
    for (uint32_t tries = 0; tries < 100 && keyspace_seen_count(cmd->keys, &expires) > 0; tries++) {
        uint32_t number = rng_below(cmd->rng, keyspace_seen_count(cmd->keys, &expires));
        Key *key = next_seen(cmd->keys, NULL);
        for (; number > 0; number--) key = next_seen(cmd->keys, key);
        if (!cmd_unless_expired(cmd, key)) continue;
        reply_bulk(cmd->reply, name_of(key));
        return;
    }
    reply_null(cmd->reply);
}

void cmd_scan(Cmd *cmd)
{
    ScanOptions options;
    if (!scan_read_cursor(cmd, 1, &options) || !scan_read_options(cmd, 1, &options)) return;
    ScanBatch batch = {.mem = cmd->mem, .count = (uint64_t)options.count};
    SlotSpan slots = keyscan_slots_of(options.has_pattern ? options.pattern : slice_of("*"));
    uint64_t cursor = keyscan(cmd->keys, options.cursor, slots, &batch);
    reply_array(cmd->reply, 2);
    reply_bulk_format(cmd->reply, "%" PRIu64, cursor);
    reply_selected(cmd, &options, &batch.names);
}

/* --- moving --- */

static void move_value(Cmd *cmd, Key *from, Slice to_name)
{
    Key *old = keyspace_find(cmd->keys, to_name);
    if (old) keyspace_remove(cmd->keys, old);
    Key *to = cmd_need(cmd, to_name);
    to->value = from->value;
    keyspace_set_expiry(cmd->keys, to, from->expire_ms);
    from->value = (Value){0};
    keyspace_tell(cmd->keys, EVENT_GENERIC, "rename_from", name_of(from));
    keyspace_remove(cmd->keys, from);
    cmd_changed_by(cmd, to, "rename_to");
}

void cmd_rename(Cmd *cmd)
{
    bool only_new = slice_is(cmd->argv[0], "renamenx");
    bool same = slice_equal(cmd->argv[1], cmd->argv[2]);
    Key *from = cmd_lookup(cmd, cmd->argv[1]);
    if (!from) {
        reply_error(cmd->reply, "ERR no such key");
        return;
    }
    bool taken = !same && cmd_lookup(cmd, cmd->argv[2]);
    if (only_new && (same || taken)) {
        reply_integer(cmd->reply, 0);
        return;
    }
    if (!same) move_value(cmd, from, cmd->argv[2]);
    if (only_new) reply_integer(cmd->reply, 1);
    else reply_status(cmd->reply, "OK");
}

/* --- times to live --- */

void cmd_expire_command(Cmd *cmd)
{
    ExpiryFlags flags = {0};
    uint64_t expire_ms;
    const char *name = cmd->row->name;
    bool ms = name[0] == 'p', absolute = name[ms ? 7 : 6] == 'a';
    if (!expiry_read_flags(cmd, cmd->argc, &flags)) return;
    if (!expiry_read(cmd, 2, ms ? EXPIRY_MILLISECONDS : EXPIRY_SECONDS,
                     absolute ? EXPIRY_ABSOLUTE : EXPIRY_RELATIVE, EXPIRY_ANY, &expire_ms)) {
        return;
    }
    Key *key = cmd_lookup(cmd, cmd->argv[1]);
    if (!key || !expiry_flags_allow(&flags, key->expire_ms, expire_ms)) {
        reply_integer(cmd->reply, 0);
        return;
    }
    expiry_apply(cmd, key, expire_ms);
    reply_integer(cmd->reply, 1);
}

void cmd_ttl(Cmd *cmd)
{
    const char *name = cmd->row->name; /* ttl, pttl, expiretime, pexpiretime */
    bool ms = name[0] == 'p', absolute = name[ms] == 'e';
    const Key *key = cmd_lookup(cmd, cmd->argv[1]);
    if (!key || key->expire_ms == 0) {
        reply_integer(cmd->reply, key ? -1 : -2);
        return;
    }
    uint64_t time = absolute ? key->expire_ms : key->expire_ms - cmd->now_ms;
    if (!absolute && key->expire_ms < cmd->now_ms) time = 0;
    if (!ms) time = absolute ? time / 1000 : (time + 500) / 1000;
    reply_integer(cmd->reply, (int64_t)time);
}

void cmd_persist(Cmd *cmd)
{
    Key *key = cmd_lookup(cmd, cmd->argv[1]);
    bool has = key && key->expire_ms != 0;
    if (has) {
        keyspace_set_expiry(cmd->keys, key, 0);
        cmd_changed_by(cmd, key, "persist");
    }
    reply_integer(cmd->reply, has);
}

/* --- OBJECT --- */

#define SHARED_INTEGERS 10000

/* In Redis 7.0, small numbers are objects that all keys share. */
static bool is_shared(const Value *value)
{
    int64_t number;
    return value_version(value) == FAMILY_REDIS_7 && value->type == VALUE_STRING &&
           value->form == STRING_WRITTEN && slice_integer(blob_slice(value->u.string), &number) &&
           number >= 0 && number < SHARED_INTEGERS;
}

void cmd_object(Cmd *cmd)
{
    Slice what = cmd->argv[1];
    const Key *key = keyspace_find(cmd->keys, cmd->argv[2]);
    if (!key || key_is_expired(key, cmd->now_ms)) {
        reply_null(cmd->reply);
    } else if (slice_is(what, "encoding")) {
        reply_bulk_text(cmd->reply, footprint_encoding(key));
    } else if (slice_is(what, "refcount")) {
        reply_integer(cmd->reply, is_shared(&key->value) ? INT32_MAX : 1);
    } else if (cmd->cfg && eviction_counts_use(cmd->cfg)) {
        if (slice_is(what, "freq"))
            reply_integer(cmd->reply, eviction_frequency(key, cmd->cfg, cmd->now_ms));
        else
            reply_error(cmd->reply,
                        "ERR An LFU maxmemory policy is selected, idle time not tracked. Please "
                        "note that when switching between policies at runtime LRU and LFU data "
                        "will take some time to adjust.");
    } else if (slice_is(what, "idletime")) {
        reply_integer(cmd->reply, (int64_t)eviction_idle_s(key, cmd->now_ms));
    } else {
        reply_error(
            cmd->reply,
            "ERR An LFU maxmemory policy is not selected, access frequency not tracked. Please "
            "note that when switching between policies at runtime LRU and LFU data will take "
            "some time to adjust.");
    }
}
