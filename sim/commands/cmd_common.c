/* cmd_common.c -- what command functions share: look-up with expiry, replies, propagation. */
#include "sim/commands/command.h"

#include "sim/base/assert.h"
#include "sim/store/eviction.h"

#include <inttypes.h>

Key *cmd_unless_expired(Cmd *cmd, Key *key)
{
    if (cmd->from_primary || !key_is_expired(key, cmd->now_ms)) return key;
    if (!cmd->is_replica && !cmd->is_paused) cmd_expire(cmd, key);
    return NULL;
}

uint64_t cmd_string_max(const Cmd *cmd)
{
    uint64_t size = cmd->cfg ? cmd->cfg->proto_max_bulk_len : RESP_WORD_MAX;
    return size < RESP_WORD_MAX ? size : RESP_WORD_MAX;
}

Work *cmd_work(Cmd *cmd)
{
    return keyspace_work(cmd->keys);
}

void cmd_execute(Cmd *cmd, CommandFunction *function)
{
    uint32_t before = cmd->reply->bulks;
    keyspace_free_aside(cmd->keys, cmd->cfg && cmd->cfg->lazy_server_del);
    function(cmd);
    keyspace_free_aside(cmd->keys, false);
    uint32_t texts = cmd->reply->bulks - before;
    if (texts > 1) work_reply(cmd_work(cmd), texts - 1, cmd->reads_loose); /* one is in the price */
}

Key *cmd_lookup(Cmd *cmd, Slice name)
{
    Key *key = keyspace_find(cmd->keys, name);
    if (key) key = cmd_unless_expired(cmd, key);
    bool reads = cmd->looks_up || !(cmd->row->flags & CF_WRITE);
    if (key) cmd->reads_loose |= value_is_loose(&key->value);
    if (reads && key) cmd->hits++;
    if (reads && !key) {
        cmd->misses++;
        keyspace_tell(cmd->keys, EVENT_MISS, "keymiss", name);
    }
    bool is_use =
        key && !cmd->from_primary && (!cmd->no_touch || command_is(cmd->row, COMMAND_TOUCH));
    if (is_use && !eviction_ignores_reads(cmd->cfg)) key->touched_ms = cmd->now_ms;
    if (is_use && cmd->cfg && eviction_counts_use(cmd->cfg))
        eviction_note_use(key, cmd->cfg, cmd->now_ms, cmd->rng);
    return key;
}

/* The key is gone for everybody: replicas are told before the command itself (deleteExpiredKey). */
void cmd_expire(Cmd *cmd, Key *key)
{
    Slice words[] = {slice_of("DEL"), {key->name, key->size}};
    cmd_add_words(cmd, &cmd->before, words, 2);
    cmd->expired++;
    keyspace_tell(cmd->keys, EVENT_EXPIRED, "expired", words[1]);
    bool before = keyspace_free_aside(cmd->keys, cmd->cfg && cmd->cfg->lazy_expire);
    keyspace_remove_as(cmd->keys, key, KEY_EXPIRED);
    keyspace_free_aside(cmd->keys, before);
}

Key *cmd_lookup_type(Cmd *cmd, Slice name, ValueType type, bool *wrong)
{
    Key *key = cmd_lookup(cmd, name);
    *wrong = key && key->value.type != type;
    if (*wrong) cmd_reply_wrongtype(cmd);
    return *wrong ? NULL : key;
}

Key *cmd_need(Cmd *cmd, Slice name)
{
    Key *key = keyspace_find(cmd->keys, name);
    if (key) return key;
    keyspace_tell(cmd->keys, EVENT_NEW, "new", name);
    return keyspace_add(cmd->keys, name);
}

Key *cmd_need_type(Cmd *cmd, Slice name, ValueType type)
{
    bool wrong;
    Key *key = cmd_lookup_type(cmd, name, type, &wrong);
    if (wrong || key) return key;
    key = cmd_need(cmd, name);
    key->value = value_create(cmd->mem, type);
    return key;
}

void cmd_note_change(Cmd *cmd, Key *key)
{
    bool is_new = key->touched_ms == 0;
    if (is_new || eviction_ignores_reads(cmd->cfg)) key->touched_ms = cmd->now_ms;
    keyspace_touch(cmd->keys, key);
    if (cmd->dirty > 0) work_change(cmd_work(cmd), &key->value); /* the first is in the price */
    cmd->dirty++;
}

void cmd_changed(Cmd *cmd, Key *key)
{
    cmd_note_change(cmd, key);
    cmd_tell_change(cmd, key);
}

void cmd_changed_by(Cmd *cmd, Key *key, const char *event)
{
    cmd_note_change(cmd, key);
    keyspace_tell(cmd->keys, EVENT_GENERIC, event, (Slice){key->name, key->size});
}

void cmd_delete(Cmd *cmd, Key *key)
{
    keyspace_tell(cmd->keys, EVENT_GENERIC, "del", (Slice){key->name, key->size});
    keyspace_remove(cmd->keys, key);
    cmd->dirty++;
}

void cmd_drop_if_empty(Cmd *cmd, Key *key)
{
    if (value_count(&key->value) > 0) return;
    keyspace_tell(cmd->keys, EVENT_GENERIC, "del", (Slice){key->name, key->size});
    keyspace_remove(cmd->keys, key);
}

/* The elements come one by one: their table has grown in steps, which moves each once more, and a
 * sorted set has looked for their places. */
static void count_store(Work *work, const Value *value)
{
    uint64_t count = value_count(value);
    work_build(work, value);
    if (value_is_loose(value)) work_add(work, WORK_CHANGED, count);
    if (value->type == VALUE_ZSET) work_search(work, value, count);
}

static void store(Cmd *cmd, Slice name, Value value)
{
    Key *old = keyspace_find(cmd->keys, name);
    if (value_count(&value) == 0) {
        if (old) cmd_delete(cmd, old);
        value_free(cmd->mem, &value);
        return;
    }
    if (old) { /* overwritten: neither deleted nor new for those who are notified */
        keyspace_remove(cmd->keys, old);
        cmd->dirty++;
    }
    Key *key = old ? keyspace_add(cmd->keys, name) : cmd_need(cmd, name);
    key->value = value;
    cmd_changed(cmd, key);
}

void cmd_store(Cmd *cmd, Slice name, Value value)
{
    if (value_count(&value) > 0) count_store(cmd_work(cmd), &value);
    store(cmd, name, value);
}

void cmd_store_ordered(Cmd *cmd, Slice name, Value value)
{
    work_build(cmd_work(cmd), &value);
    store(cmd, name, value);
}

void cmd_remove_members(Cmd *cmd, ValueType type)
{
    bool wrong;
    uint32_t removed = 0;
    Key *key = cmd_lookup_type(cmd, cmd->argv[1], type, &wrong);
    if (wrong) return;
    if (key && type == VALUE_ZSET) work_search(cmd_work(cmd), &key->value, cmd->argc - 3);
    for (uint32_t i = 2; key && i < cmd->argc; i++) {
        if (!value_remove(cmd->mem, &key->value, cmd->argv[i])) continue;
        cmd_changed(cmd, key);
        removed++;
    }
    if (key) cmd_drop_if_empty(cmd, key);
    reply_integer(cmd->reply, removed);
}

void cmd_wait(Cmd *cmd, uint32_t first, uint32_t count, uint64_t until_ms)
{
    cmd->blocked = true;
    cmd->block.first_key = first;
    cmd->block.key_count = count;
    cmd->block.timeout_ms = until_ms;
}

/* --- arguments --- */

bool cmd_read_count(Cmd *cmd, uint32_t arg, int64_t *count)
{
    if (slice_integer(cmd->argv[arg], count) && *count >= 0) return true;
    reply_error(cmd->reply, "ERR value is out of range, must be positive");
    return false;
}

bool cmd_read_multi_pop(Cmd *cmd, uint32_t arg, const char *first, const char *second,
                        MultiPop *pop)
{
    int64_t keys;
    if (!slice_integer(cmd->argv[arg], &keys) || keys <= 0) {
        reply_error(cmd->reply, "ERR numkeys should be greater than 0");
        return false;
    }
    uint32_t at = cmd->argc; /* of the word */
    if (keys < (int64_t)(cmd->argc - arg)) at = arg + 1 + (uint32_t)keys;
    if (at == cmd->argc || (!slice_is(cmd->argv[at], first) && !slice_is(cmd->argv[at], second))) {
        cmd_reply_syntax(cmd);
        return false;
    }
    *pop = (MultiPop){arg + 1, (uint32_t)keys, 1, slice_is(cmd->argv[at], second)};
    if (at + 2 < cmd->argc && slice_is(cmd->argv[at + 1], "count")) {
        at += 2;
        if (!slice_integer(cmd->argv[at], &pop->count) || pop->count < 1) {
            reply_error(cmd->reply, "ERR count should be greater than 0");
            return false;
        }
    }
    if (at + 1 == cmd->argc) return true;
    cmd_reply_syntax(cmd);
    return false;
}

bool cmd_integer(Cmd *cmd, uint32_t arg, int64_t *value)
{
    SIM_ASSERT(arg < cmd->argc);
    return cmd_integer_in_range(cmd->reply, cmd->argv[arg], INT64_MIN, INT64_MAX, value);
}

bool cmd_integer_in_range(Reply *reply, Slice word, int64_t min, int64_t max, int64_t *value)
{
    if (slice_integer(word, value)) return cmd_check_range(reply, *value, min, max);
    reply_error(reply, "ERR value is not an integer or out of range");
    return false;
}

bool cmd_check_range(Reply *reply, int64_t value, int64_t min, int64_t max)
{
    if (value >= min && value <= max) return true;
    reply_error(reply, "ERR value is out of range, value must between %" PRId64 " and %" PRId64,
                min, max);
    return false;
}

void cmd_reply_wrongtype(Cmd *cmd)
{
    reply_error(cmd->reply, "WRONGTYPE Operation against a key holding the wrong kind of value");
}

void cmd_reply_syntax(Cmd *cmd)
{
    reply_error(cmd->reply, "ERR syntax error");
}

/* --- propagation --- */

void cmd_add_words(Cmd *cmd, Text *out, const Slice *words, uint32_t count)
{
    out->mem = cmd->mem;
    resp_request(out, words, count);
}

void cmd_propagate(Cmd *cmd, const Slice *words, uint32_t count)
{
    cmd->rewritten = true;
    cmd->instead_count++;
    cmd_add_words(cmd, &cmd->instead, words, count);
}

void cmd_propagate_nothing(Cmd *cmd)
{
    cmd->rewritten = true;
}

void cmd_stream(Cmd *cmd, Text *out, uint32_t *commands)
{
    *commands = cmd->expired + cmd->fields_expired;
    text_append_bytes(out, text_chars(&cmd->before), cmd->before.size);
    if (cmd->dirty == 0) return;
    if (!cmd->rewritten) {
        resp_request(out, cmd->argv, cmd->argc);
        *commands += 1;
    } else if (cmd->instead.size > 0) {
        text_append_bytes(out, text_chars(&cmd->instead), cmd->instead.size);
        *commands += cmd->instead_count;
    }
}

void cmd_deinit(Cmd *cmd)
{
    text_deinit(&cmd->before);
    text_deinit(&cmd->instead);
}
