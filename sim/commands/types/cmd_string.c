/* cmd_string.c -- commands on strings (redis-server 7.0: t_string.c). */
#include "sim/commands/command.h"
#include "sim/commands/types/set_options.h"
#include "sim/config/rule.h"
#include "sim/store/number.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* --- GET and SET --- */

static void reply_string(Cmd *cmd, const Key *key)
{
    if (key) reply_bulk(cmd->reply, blob_slice(key->value.u.string));
    else reply_null(cmd->reply);
}

/* The key gets this string, whatever it held before. */
static Key *put_string(Cmd *cmd, Slice name, Slice bytes)
{
    Key *key = cmd_need(cmd, name);
    Value old = key->value;
    key->value = (Value){.type = VALUE_STRING, .u.string = blob_copy(cmd->mem, bytes)};
    keyspace_free_value(cmd->keys, &old);
    cmd_changed(cmd, key);
    return key;
}

/* Replicas get the absolute time, so that they expire the key at the same moment. */
static void propagate_set(Cmd *cmd, Slice name, Slice bytes, uint64_t expire_ms)
{
    char digits[24];
    snprintf(digits, sizeof(digits), "%" PRIu64, expire_ms);
    Slice words[] = {slice_of("SET"), name, bytes, slice_of("PXAT"), slice_of(digits)};
    cmd_propagate(cmd, words, 5);
}

/* Evaluates NX, XX and the comparisons. A key that is given is a string, or there is no comparison. */
static Comparison check_conditions(const SetOptions *options, const Key *key)
{
    uint32_t need_key = SET_XX | SET_IFEQ | SET_IFDEQ;
    if (options->given & (key ? SET_NX : need_key)) return COMPARISON_FAILS;
    return key && options->given & SET_COMPARISONS ? set_options_compare(options, key)
                                                   : COMPARISON_HOLDS;
}

static void put_with_lifetime(Cmd *cmd, Slice name, Slice bytes, const SetOptions *options)
{
    Key *key = put_string(cmd, name, bytes);
    if (!(options->given & SET_KEEPTTL)) keyspace_set_expiry(cmd->keys, key, options->expire_ms);
    if (options->given & SET_TIMES) keyspace_tell(cmd->keys, EVENT_GENERIC, "expire", name);
}

static bool skips_past_time(const Cmd *cmd, const SetOptions *options)
{
    return options->given & SET_TIMES && options->expire_ms <= cmd->now_ms && !cmd->is_replica &&
           !cmd->from_primary && rule_on(cmd->rules, RULE_PAST_TIME_EXPIRES);
}

static void set_generic(Cmd *cmd, Slice name, Slice bytes, const SetOptions *options)
{
    bool gets = options->given & SET_GET;
    cmd->looks_up = gets;
    Key *key = cmd_lookup(cmd, name);
    if (options->given & (SET_GET | SET_COMPARISONS) && key && key->value.type != VALUE_STRING) {
        cmd_reply_wrongtype(cmd);
        return;
    }
    Comparison result = check_conditions(options, key);
    if (gets) reply_string(cmd, key);
    else if (result == COMPARISON_INVALID) set_options_reply_invalid(cmd);
    else if (result == COMPARISON_FAILS) reply_null(cmd->reply);
    else reply_status(cmd->reply, "OK");
    if (result != COMPARISON_HOLDS) return;
    if (skips_past_time(cmd, options)) {
        if (key) expiry_apply(cmd, key, options->expire_ms);
        return;
    }
    put_with_lifetime(cmd, name, bytes, options);
    if (options->given & SET_TIMES) propagate_set(cmd, name, bytes, options->expire_ms);
}

void cmd_set(Cmd *cmd)
{
    SetOptions options = {0};
    uint32_t allowed = SET_NX | SET_XX | SET_GET | SET_KEEPTTL | SET_TIMES;
    if (rule_on(cmd->rules, RULE_SET_IFEQ)) allowed |= SET_IFEQ;
    if (rule_on(cmd->rules, RULE_SET_BY_DIGEST)) allowed |= SET_IFNE | SET_IFDEQ | SET_IFDNE;
    if (rules_have_option(cmd->rules, nullptr, "9.2")) allowed |= SET_IFNE;
    if (!set_options_read(cmd, 3, cmd->argc, allowed, &options)) return;
    if (!set_options_read_time(cmd, EXPIRY_POSITIVE, &options)) return;
    set_generic(cmd, cmd->argv[1], cmd->argv[2], &options);
}

void cmd_setex(Cmd *cmd)
{
    SetOptions options = {.given = slice_is(cmd->argv[0], "psetex") ? SET_PX : SET_EX,
                          .time_at = 2};
    if (!set_options_read_time(cmd, EXPIRY_POSITIVE, &options)) return;
    set_generic(cmd, cmd->argv[1], cmd->argv[3], &options);
}

void cmd_setnx(Cmd *cmd)
{
    bool exists = cmd_lookup(cmd, cmd->argv[1]) != NULL;
    if (!exists) put_string(cmd, cmd->argv[1], cmd->argv[2]);
    reply_integer(cmd->reply, !exists);
}

void cmd_get(Cmd *cmd)
{
    bool wrong;
    const Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STRING, &wrong);
    if (!wrong) reply_string(cmd, key);
}

void cmd_getset(Cmd *cmd)
{
    bool wrong;
    cmd->looks_up = true;
    Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STRING, &wrong);
    if (wrong) return;
    reply_string(cmd, key);
    key = put_string(cmd, cmd->argv[1], cmd->argv[2]);
    keyspace_set_expiry(cmd->keys, key, 0);
    Slice words[] = {slice_of("SET"), cmd->argv[1], cmd->argv[2]};
    cmd_propagate(cmd, words, 3);
}

void cmd_getdel(Cmd *cmd)
{
    bool wrong;
    cmd->looks_up = true;
    Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STRING, &wrong);
    if (wrong) return;
    reply_string(cmd, key);
    if (!key) return;
    Slice words[] = {slice_of("DEL"), cmd->argv[1]};
    cmd_propagate(cmd, words, 2);
    cmd_delete(cmd, key);
}

void cmd_getex(Cmd *cmd)
{
    bool wrong;
    SetOptions options = {0};
    if (!set_options_read(cmd, 2, cmd->argc, SET_TIMES | SET_PERSIST, &options)) return;
    bool time_first = rule_on(cmd->rules, RULE_ARGUMENTS_OF_VALKEY);
    if (time_first && !set_options_read_time(cmd, EXPIRY_POSITIVE, &options)) return;
    cmd->looks_up = true;
    Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STRING, &wrong);
    if (wrong) return;
    if (key && !time_first && !set_options_read_time(cmd, EXPIRY_POSITIVE, &options)) return;
    reply_string(cmd, key);
    if (!key) return;
    if (options.given & SET_TIMES) expiry_apply(cmd, key, options.expire_ms);
    else if (options.given & SET_PERSIST && key->expire_ms != 0) {
        keyspace_set_expiry(cmd->keys, key, 0);
        cmd_changed_by(cmd, key, "persist");
        Slice words[] = {slice_of("PERSIST"), cmd->argv[1]};
        cmd_propagate(cmd, words, 2);
    }
}

/* --- several at once --- */

void cmd_mget(Cmd *cmd)
{
    reply_array(cmd->reply, cmd->argc - 1);
    for (uint32_t i = 1; i < cmd->argc; i++) {
        const Key *key = cmd_lookup(cmd, cmd->argv[i]);
        reply_string(cmd, key && key->value.type == VALUE_STRING ? key : NULL);
    }
}

static void mset_all(Cmd *cmd)
{
    for (uint32_t i = 1; i < cmd->argc; i += 2) {
        Key *key = put_string(cmd, cmd->argv[i], cmd->argv[i + 1]);
        keyspace_set_expiry(cmd->keys, key, 0);
    }
}

static bool mset_is_even(Cmd *cmd, const char *name)
{
    if (cmd->argc % 2 == 1) return true;
    reply_error(cmd->reply, "ERR wrong number of arguments for '%s' command", name);
    return false;
}

void cmd_mset(Cmd *cmd)
{
    if (!mset_is_even(cmd, "mset")) return;
    mset_all(cmd);
    reply_status(cmd->reply, "OK");
}

void cmd_msetnx(Cmd *cmd)
{
    if (!mset_is_even(cmd, "msetnx")) return;
    for (uint32_t i = 1; i < cmd->argc; i += 2) {
        if (!cmd_lookup(cmd, cmd->argv[i])) continue;
        reply_integer(cmd->reply, 0);
        return;
    }
    mset_all(cmd);
    reply_integer(cmd->reply, 1);
}

/* Returns the position after the pairs of MSETEX; 0 after an error reply. */
static uint32_t read_pair_count(Cmd *cmd)
{
    int64_t count;
    bool is_valkey = rule_on(cmd->rules, RULE_REPLIES_OF_VALKEY);
    if (!slice_integer(cmd->argv[1], &count) || count < 1 || count > INT32_MAX)
        reply_error(cmd->reply, "ERR invalid numkeys value%s", is_valkey ? " or out of range" : "");
    else if (count <= (cmd->argc - 2) / 2) return 2 + 2 * (uint32_t)count;
    else if (is_valkey) cmd_reply_syntax(cmd);
    else reply_error(cmd->reply, "ERR wrong number of key-value pairs");
    return 0;
}

/* MSETEX numkeys key value ... [NX | XX] [EX s | PX ms | EXAT s | PXAT ms | KEEPTTL] */
void cmd_msetex(Cmd *cmd)
{
    SetOptions options = {0};
    uint32_t end = read_pair_count(cmd), allowed = SET_NX | SET_XX | SET_KEEPTTL | SET_TIMES;
    if (end == 0 || !set_options_read(cmd, end, cmd->argc, allowed, &options)) return;
    if (!set_options_read_time(cmd, EXPIRY_POSITIVE, &options)) return;
    for (uint32_t i = 2; i < end; i += 2) {
        if (check_conditions(&options, cmd_lookup(cmd, cmd->argv[i])) == COMPARISON_HOLDS) continue;
        reply_integer(cmd->reply, 0);
        return;
    }
    for (uint32_t i = 2; i < end; i += 2)
        put_with_lifetime(cmd, cmd->argv[i], cmd->argv[i + 1], &options);
    set_options_propagate(cmd, &options, 0, 0);
    reply_integer(cmd->reply, 1);
}

/* --- parts of strings --- */

void cmd_strlen(Cmd *cmd)
{
    bool wrong;
    const Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STRING, &wrong);
    if (!wrong) reply_integer(cmd->reply, key ? key->value.u.string.size : 0);
}

/* Makes the string at least `size` bytes long, zeros at the end. */
static void stretch(Cmd *cmd, Blob *blob, uint32_t size)
{
    if (blob->size >= size) return;
    blob->chars = mem_resize(cmd->mem, blob->chars, blob->size, size);
    blob->size = size;
}

static bool fits(Cmd *cmd, uint64_t size)
{
    if (size <= cmd_string_max(cmd)) return true;
    reply_error(cmd->reply, "ERR string exceeds maximum allowed size (proto-max-bulk-len)");
    return false;
}

void cmd_append(Cmd *cmd)
{
    bool wrong;
    Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STRING, &wrong);
    if (wrong) return;
    if (key) {
        Blob *blob = &key->value.u.string;
        uint32_t old = blob->size, more = cmd->argv[2].size;
        if (!fits(cmd, (uint64_t)old + more)) return;
        stretch(cmd, blob, old + more);
        key->value.form = STRING_GROWN;
        if (more > 0) memcpy(blob->chars + old, cmd->argv[2].chars, more);
        cmd_changed(cmd, key);
    } else {
        key = put_string(cmd, cmd->argv[1], cmd->argv[2]);
    }
    reply_integer(cmd->reply, key->value.u.string.size);
}

void cmd_setrange(Cmd *cmd)
{
    bool wrong;
    int64_t offset;
    Slice part = cmd->argv[3];
    if (!cmd_integer(cmd, 2, &offset)) return;
    if (offset < 0) {
        reply_error(cmd->reply, "ERR offset is out of range");
        return;
    }
    Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STRING, &wrong);
    if (wrong) return;
    if (part.size == 0) {
        reply_integer(cmd->reply, key ? key->value.u.string.size : 0);
        return;
    }
    if (!fits(cmd, (uint64_t)offset + part.size)) return;
    bool is_new = !key;
    if (is_new) key = put_string(cmd, cmd->argv[1], (Slice){0});
    Blob *blob = &key->value.u.string;
    stretch(cmd, blob, (uint32_t)offset + part.size);
    key->value.form = STRING_GROWN;
    memcpy(blob->chars + offset, part.chars, part.size);
    if (is_new) keyspace_touch(cmd->keys, key); /* it has grown since it was counted */
    else cmd_changed(cmd, key);
    reply_integer(cmd->reply, blob->size);
}

void cmd_getrange(Cmd *cmd)
{
    bool wrong;
    int64_t start, end;
    if (!cmd_integer(cmd, 2, &start) || !cmd_integer(cmd, 3, &end)) return;
    const Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STRING, &wrong);
    if (wrong) return;
    int64_t size = key ? key->value.u.string.size : 0;
    if (start < 0 && end < 0 && start > end) size = 0;
    if (start < 0) start += size;
    if (end < 0) end += size;
    if (start < 0) start = 0;
    if (end < 0) end = 0;
    if (end >= size) end = size - 1;
    if (size == 0 || start > end) reply_bulk_text(cmd->reply, "");
    else
        reply_bulk(cmd->reply,
                   (Slice){key->value.u.string.chars + start, (uint32_t)(end - start + 1)});
}

/* --- numbers --- */

static void add_integer(Cmd *cmd, int64_t by)
{
    bool wrong;
    int64_t value = 0;
    char digits[24];
    Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STRING, &wrong);
    if (wrong) return;
    if (key && !slice_integer(blob_slice(key->value.u.string), &value)) {
        reply_error(cmd->reply, "ERR value is not an integer or out of range");
        return;
    }
    if ((by < 0 && value < INT64_MIN - by) || (by > 0 && value > INT64_MAX - by)) {
        reply_error(cmd->reply, "ERR increment or decrement would overflow");
        return;
    }
    snprintf(digits, sizeof(digits), "%" PRId64, value + by);
    put_string(cmd, cmd->argv[1], slice_of(digits));
    reply_integer(cmd->reply, value + by);
}

void cmd_incr(Cmd *cmd)
{
    add_integer(cmd, slice_is(cmd->argv[0], "incr") ? 1 : -1);
}

void cmd_incrby(Cmd *cmd)
{
    int64_t by;
    if (!cmd_integer(cmd, 2, &by)) return;
    if (slice_is(cmd->argv[0], "incrby")) {
        add_integer(cmd, by);
    } else if (by == INT64_MIN) {
        reply_error(cmd->reply, "ERR decrement would overflow");
    } else {
        add_integer(cmd, -by);
    }
}

void cmd_incrbyfloat(Cmd *cmd)
{
    bool wrong;
    Text sum = {.mem = cmd->mem};
    Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STRING, &wrong);
    if (wrong) return;
    Slice old = key ? blob_slice(key->value.u.string) : slice_of("0");
    work_add_bytes(cmd_work(cmd), old.size, 1);
    const char *problem = number_add_decimal(old, cmd->argv[2], &sum);
    if (problem) {
        reply_error(cmd->reply, "ERR %s", problem);
    } else {
        Slice result = {text_chars(&sum), sum.size};
        put_string(cmd, cmd->argv[1], result)->value.form = STRING_TEXT;
        reply_bulk(cmd->reply, result);
        Slice words[] = {slice_of("SET"), cmd->argv[1], result, slice_of("KEEPTTL")};
        cmd_propagate(cmd, words, 4);
    }
    text_deinit(&sum);
}
