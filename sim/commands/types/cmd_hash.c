/* cmd_hash.c -- commands on hashes (redis-server 7.0: t_hash.c). */
#include "sim/commands/types/fields.h"
#include "sim/commands/scan.h"
#include "sim/config/rule.h"
#include "sim/store/number.h"

#include <inttypes.h>
#include <stdio.h>

/* Valkey does not delete an expired field that it overwrites, so a replica could not repeat a command that depends on
 * the old value. */
static bool propagates_result(const Fields *fields)
{
    return fields_any_expiring(fields) &&
           !rule_on(fields->cmd->rules, RULE_FIELDS_EXPIRE_ON_ACCESS);
}

/* Propagates the new value of the field in argument 2, with its expiry. */
static void propagate_field(Cmd *cmd, const DictEntry *entry)
{
    char time[24];
    Slice name = cmd->argv[1], field = cmd->argv[2], value = blob_slice(entry->value);
    Slice hsetex = slice_of("HSETEX"), keyword = slice_of("FIELDS"), one = slice_of("1");
    snprintf(time, sizeof(time), "%" PRIu64, entry->expire_ms);
    if (rule_on(cmd->rules, RULE_FIELDS_EXPIRE_ON_ACCESS))
        cmd_propagate(cmd, (Slice[]){hsetex, name, slice_of("KEEPTTL"), keyword, one, field, value},
                      7);
    else if (entry->expire_ms != 0)
        cmd_propagate(
            cmd,
            (Slice[]){hsetex, name, slice_of("PXAT"), slice_of(time), keyword, one, field, value},
            8);
    else cmd_propagate(cmd, (Slice[]){slice_of("HSET"), name, field, value}, 4);
}

/* The field in argument 2. If it was the last one and has expired, the key is gone afterwards. */
static const DictEntry *read_field(Fields *fields)
{
    const DictEntry *entry = fields_read(fields, fields->cmd->argv[2]);
    fields_close(fields);
    return entry;
}

void cmd_hset(Cmd *cmd)
{
    Fields fields;
    int64_t added_count = 0;
    if (cmd->argc % 2 == 1) {
        reply_error(cmd->reply, "ERR wrong number of arguments for '%s' command", cmd->row->name);
        return;
    }
    if (!fields_open(cmd, &fields)) return;
    for (uint32_t i = 2; i < cmd->argc; i += 2) {
        bool added;
        fields_set_expiry(&fields, fields_put(&fields, cmd->argv[i], cmd->argv[i + 1], &added), 0);
        added_count += added;
    }
    fields_notify(&fields, "hset");
    if (slice_is(cmd->argv[0], "hmset")) reply_status(cmd->reply, "OK");
    else reply_integer(cmd->reply, added_count);
}

void cmd_hsetnx(Cmd *cmd)
{
    Fields fields;
    bool added = false;
    if (!fields_open(cmd, &fields)) return;
    if (!read_field(&fields)) {
        bool rewrites = propagates_result(&fields);
        const DictEntry *entry = fields_put(&fields, cmd->argv[2], cmd->argv[3], &added);
        fields_notify(&fields, "hset");
        if (rewrites) propagate_field(cmd, entry);
    }
    reply_integer(cmd->reply, added);
}

void cmd_hget(Cmd *cmd)
{
    Fields fields;
    if (fields_open(cmd, &fields)) fields_reply_value(cmd, read_field(&fields));
}

void cmd_hmget(Cmd *cmd)
{
    Fields fields;
    if (!fields_open(cmd, &fields)) return;
    reply_array(cmd->reply, cmd->argc - 2);
    if (fields.key && !cmd->reads_loose) /* each field is searched for */
        work_add(cmd_work(cmd), WORK_PASSED,
                 (uint64_t)(cmd->argc - 2) * value_count(&fields.key->value) / 4);
    for (uint32_t i = 2; i < cmd->argc; i++)
        fields_reply_value(cmd, fields_read(&fields, cmd->argv[i]));
    fields_close(&fields);
}

void cmd_hdel(Cmd *cmd)
{
    Fields fields;
    uint32_t removed = 0;
    if (!fields_open(cmd, &fields)) return;
    for (uint32_t i = 2; i < cmd->argc; i++) {
        if (!fields_find(&fields, cmd->argv[i])) continue;
        fields_delete(&fields, cmd->argv[i]);
        removed++;
    }
    if (removed > 0) fields_notify(&fields, "hdel");
    fields_close(&fields);
    reply_integer(cmd->reply, removed);
}

void cmd_hlen(Cmd *cmd)
{
    Fields fields;
    if (fields_open(cmd, &fields))
        reply_integer(cmd->reply, fields.key ? value_count(&fields.key->value) : 0);
}

void cmd_hstrlen(Cmd *cmd)
{
    Fields fields;
    if (!fields_open(cmd, &fields)) return;
    const DictEntry *entry = read_field(&fields);
    reply_integer(cmd->reply, entry ? entry->value.size : 0);
}

void cmd_hexists(Cmd *cmd)
{
    Fields fields;
    if (fields_open(cmd, &fields)) reply_integer(cmd->reply, read_field(&fields) != NULL);
}

/* HGETALL, HKEYS, HVALS */
void cmd_hgetall(Cmd *cmd)
{
    Fields fields;
    Value copy = {0};
    bool names = !slice_is(cmd->argv[0], "hvals"), values = !slice_is(cmd->argv[0], "hkeys");
    if (!fields_open(cmd, &fields)) return;
    const Value *hash = fields_visible(&fields, &copy);
    ScanBatch all = {.mem = cmd->mem, .count = SCAN_ALL};
    if (hash) scan_names(cmd, hash, 0, &all);
    if (names && values) reply_map(cmd->reply, all.names.count);
    else reply_array(cmd->reply, all.names.count);
    for (uint32_t i = 0; hash && i < all.names.count; i++) {
        Slice field = all.names.items[i];
        if (names) reply_bulk(cmd->reply, field);
        if (values) reply_bulk(cmd->reply, blob_slice(dict_find(hash->u.hash, field)->value));
    }
    array_deinit(cmd->mem, &all.names);
    value_free(cmd->mem, &copy);
}

void cmd_hincrby(Cmd *cmd)
{
    Fields fields;
    int64_t by, value = 0;
    bool added;
    char digits[24];
    if (!cmd_integer(cmd, 3, &by) || !fields_open(cmd, &fields)) return;
    const DictEntry *old = read_field(&fields);
    if (old && !slice_integer(blob_slice(old->value), &value)) {
        reply_error(cmd->reply, "ERR hash value is not an integer");
        return;
    }
    if ((by < 0 && value < INT64_MIN - by) || (by > 0 && value > INT64_MAX - by)) {
        reply_error(cmd->reply, "ERR increment or decrement would overflow");
        return;
    }
    snprintf(digits, sizeof(digits), "%" PRId64, value + by);
    bool rewrites = propagates_result(&fields);
    const DictEntry *entry = fields_put(&fields, cmd->argv[2], slice_of(digits), &added);
    fields_notify(&fields, "hincrby");
    if (rewrites) propagate_field(cmd, entry);
    reply_integer(cmd->reply, value + by);
}

/* Adds argument 3 to the field. Returns the text of an error, or NULL. */
static const char *add_float(Fields *fields, Text *sum)
{
    Slice increment = fields->cmd->argv[3];
    if (number_is_infinite(increment)) return "value is NaN or Infinity";
    const char *problem = number_add_decimal(slice_of("0"), increment, sum);
    if (problem) return problem;
    const DictEntry *old = read_field(fields);
    if (!old) return NULL;
    text_clear(sum);
    work_add_bytes(cmd_work(fields->cmd), old->value.size, 1);
    problem = number_add_decimal(blob_slice(old->value), increment, sum);
    return problem && problem[0] == 'v' ? "hash value is not a float" : problem;
}

void cmd_hincrbyfloat(Cmd *cmd)
{
    Fields fields;
    bool added;
    Text sum = {.mem = cmd->mem};
    if (!fields_open(cmd, &fields)) return;
    const char *problem = add_float(&fields, &sum);
    if (problem) {
        reply_error(cmd->reply, "ERR %s", problem);
    } else {
        Slice result = {text_chars(&sum), sum.size};
        propagate_field(cmd, fields_put(&fields, cmd->argv[2], result, &added));
        fields_notify(&fields, "hincrbyfloat");
        reply_bulk(cmd->reply, result);
    }
    text_deinit(&sum);
}

/* HRANDFIELD key [count [WITHVALUES]] */
void cmd_hrandfield(Cmd *cmd)
{
    Fields fields;
    Value copy = {0};
    int64_t count = 0;
    if (cmd->argc > 2 && !cmd_integer(cmd, 2, &count)) return;
    bool with_values = cmd->argc == 4 && slice_is(cmd->argv[3], "withvalues");
    if (cmd->argc > 3 && !with_values) {
        cmd_reply_syntax(cmd);
        return;
    }
    if (!random_count_ok(cmd, count, with_values) || !fields_open(cmd, &fields)) return;
    fields_purge(&fields);
    const Value *value = fields_visible(&fields, &copy);
    const Dict *hash = value && value_count(value) > 0 ? value->u.hash : NULL;
    if (cmd->argc > 2) random_elements(cmd, hash, count, with_values);
    else if (!hash) reply_null(cmd->reply);
    else
        reply_bulk(cmd->reply,
                   blob_slice(dict_at(hash, rng_below(cmd->rng, dict_count(hash)))->field));
    value_free(cmd->mem, &copy);
}

void cmd_hscan(Cmd *cmd)
{
    Fields fields;
    Value copy = {0};
    ScanOptions options;
    if (!scan_read_cursor(cmd, 2, &options) || !fields_open(cmd, &fields)) return;
    if (fields.key && !scan_read_options(cmd, 2, &options)) return;
    scan_value(cmd, fields_visible(&fields, &copy), &options);
    value_free(cmd->mem, &copy);
}
