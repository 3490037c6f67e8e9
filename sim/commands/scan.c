/* scan.c -- what the scanning and random commands share. */
#include "sim/commands/scan.h"

#include "sim/base/assert.h"
#include "sim/base/text/scan.h"
#include "sim/config/rule.h"
#include "sim/store/glob.h"
#include "sim/store/number.h"
#include "sim/store/types/zset.h"

#include <inttypes.h>

/* Elements in one reply, when they may repeat; simplified: no limit there. */
#define RANDOM_MAX 1000000

static void read_type(Slice word, ScanOptions *options)
{
    static const ValueType types[] = {VALUE_STRING, VALUE_LIST, VALUE_SET,
                                      VALUE_ZSET,   VALUE_HASH, VALUE_STREAM};
    options->type_is_unknown = true;
    for (uint32_t i = 0; i < ARRAY_LENGTH(types); i++) {
        if (!slice_is(word, value_type_word(types[i]))) continue;
        options->type = value_type_word(types[i]);
        options->type_is_unknown = false;
    }
}

/* parseScanCursorOrReply reads with strtoul: it takes a sign and turns "-1" around. */
bool scan_read_cursor(Cmd *cmd, uint32_t at, ScanOptions *options)
{
    Slice text = cmd->argv[at];
    uint64_t cursor = 0;
    bool negative = text.size > 0 && text.chars[0] == '-';
    uint32_t start = text.size > 0 && (negative || text.chars[0] == '+') ? 1 : 0;
    /* An empty cursor is 0. */
    bool valid = text.size == 0 || scan_whole_number(scan_from(text, start), UINT64_MAX, &cursor);
    if (rule_on(cmd->rules, RULE_ARGUMENTS_FIRST) && (negative || text.size == 0)) valid = false;
    *options = (ScanOptions){.count = 10, .cursor = negative ? 0 - cursor : cursor};
    if (!valid) reply_error(cmd->reply, "ERR invalid cursor");
    return valid;
}

/* The command that has this word as an option without a value, or NULL. */
static const char *owner_of_flag(const Cmd *cmd, Slice word)
{
    if (slice_is(word, "novalues") && rule_on(cmd->rules, RULE_HSCAN_NOVALUES)) return "HSCAN";
    return slice_is(word, "noscores") && rule_on(cmd->rules, RULE_ZSCAN_NOSCORES) ? "ZSCAN" : NULL;
}

static bool read_flag(Cmd *cmd, const char *owner, ScanOptions *options)
{
    options->names_only = command_is(cmd->row, owner[0] == 'H' ? COMMAND_HSCAN : COMMAND_ZSCAN);
    if (!options->names_only)
        reply_error(cmd->reply, "ERR %s option can only be used in %s",
                    owner[0] == 'H' ? "NOVALUES" : "NOSCORES", owner);
    return options->names_only;
}

bool scan_read_options(Cmd *cmd, uint32_t at, ScanOptions *options)
{
    for (uint32_t i = at + 1; i < cmd->argc; i += 2) {
        bool has_value = i + 1 < cmd->argc;
        const char *owner = owner_of_flag(cmd, cmd->argv[i]);
        if (owner) {
            if (!read_flag(cmd, owner, options)) return false;
            i--;
        } else if (has_value && slice_is(cmd->argv[i], "count")) {
            if (!cmd_integer(cmd, i + 1, &options->count)) return false;
            if (options->count < 1) {
                cmd_reply_syntax(cmd);
                return false;
            }
        } else if (has_value && slice_is(cmd->argv[i], "match")) {
            options->has_pattern = true;
            options->pattern = cmd->argv[i + 1];
        } else if (has_value && slice_is(cmd->argv[i], "type") && slice_is(cmd->argv[0], "scan")) {
            Slice type = cmd->argv[i + 1];
            read_type(type, options);
            if (options->type_is_unknown && rule_on(cmd->rules, RULE_ARGUMENTS_OF_VALKEY)) {
                reply_error(cmd->reply, "ERR unknown type name '%.*s'", (int)type.size, type.chars);
                return false;
            }
        } else {
            cmd_reply_syntax(cmd);
            return false;
        }
    }
    return true;
}

static Dict *dict_of(const Value *value)
{
    if (value->type == VALUE_ZSET) return zset_members(value->u.zset);
    return value->type == VALUE_HASH ? value->u.hash : value->u.set;
}

uint32_t scan_names(Cmd *cmd, const Value *value, uint64_t cursor, ScanBatch *batch)
{
    Dict *dict = dict_of(value);
    if (value_is_loose(value))
        return hashorder_scan(dict_order(dict, keyspace_limits(cmd->keys), cmd->mem),
                              (uint32_t)cursor, batch);
    for (uint32_t i = 0, at = 0; i < dict_count(dict); i++) {
        Slice name = value->type == VALUE_ZSET ? zset_at(value->u.zset, i).member
                                               : blob_slice(dict_next(dict, &at)->field);
        array_push(batch->mem, &batch->names, name);
    }
    return 0;
}

/* The value of a field, or the score of a member. */
static void reply_value_of(Cmd *cmd, const Value *value, Slice name)
{
    const DictEntry *entry = dict_find(dict_of(value), name);
    if (value->type == VALUE_HASH) {
        reply_bulk(cmd->reply, blob_slice(entry->value));
        return;
    }
    Text digits = {.mem = cmd->mem};
    number_append_score(&digits, entry->score, cmd->rules);
    work_add(cmd_work(cmd), WORK_SCORE, 1);
    reply_bulk_text(cmd->reply, text_chars(&digits));
    text_deinit(&digits);
}

void scan_value(Cmd *cmd, const Value *value, const ScanOptions *options)
{
    ScanBatch batch = {.mem = cmd->mem, .count = (uint64_t)options->count};
    uint32_t cursor = value ? scan_names(cmd, value, options->cursor, &batch) : 0, given = 0;
    bool pairs = value && value->type != VALUE_SET && !options->names_only;
    /* Each element is read, and then copied to a list that MATCH filters. */
    if (value) work_read(cmd_work(cmd), value, 2 * (uint64_t)batch.names.count);
    reply_array(cmd->reply, 2);
    reply_bulk_format(cmd->reply, "%" PRIu32, cursor);
    uint32_t mark = reply_mark(cmd->reply);
    for (uint32_t i = 0; i < batch.names.count; i++) {
        Slice name = batch.names.items[i];
        work_add_bytes(cmd_work(cmd), name.size, 1);
        if (options->has_pattern && !glob_matches(options->pattern, name)) continue;
        reply_bulk(cmd->reply, name);
        if (pairs) reply_value_of(cmd, value, name);
        given += pairs ? 2 : 1;
    }
    reply_array_at(cmd->reply, mark, given);
    array_deinit(cmd->mem, &batch.names);
}

/* --- random elements --- */

void random_picks(Rng *rng, uint32_t bound, uint32_t count, uint32_t *picked)
{
    uint32_t taken = 0;
    SIM_ASSERT(count <= bound);
    for (uint32_t i = 0; taken < count; i++) { /* each is taken with the chance that is right now */
        if (rng_below(rng, bound - i) < count - taken) picked[taken++] = i;
    }
}

static void reply_entry(Cmd *cmd, const DictEntry *entry, bool with_values)
{
    if (with_values && cmd->reply->protocol == 3) reply_array(cmd->reply, 2);
    reply_bulk(cmd->reply, blob_slice(entry->field));
    if (with_values) reply_bulk(cmd->reply, blob_slice(entry->value));
}

static void reply_head(Cmd *cmd, uint32_t count, bool with_values)
{
    reply_array(cmd->reply, with_values && cmd->reply->protocol == 2 ? 2 * count : count);
}

bool random_count_ok(Cmd *cmd, int64_t count, bool doubled)
{
    if (!cmd_check_range(cmd->reply, count, -INT64_MAX, INT64_MAX)) return false;
    bool fits = !doubled || (count >= -INT64_MAX / 2 && count <= INT64_MAX / 2);
    if (fits && count >= -RANDOM_MAX) return true;
    reply_error(cmd->reply, "ERR value is out of range");
    return false;
}

void random_elements(Cmd *cmd, const Dict *dict, int64_t count, bool with_values)
{
    uint32_t size = dict ? dict_count(dict) : 0;
    if (!random_count_ok(cmd, count, with_values)) return;
    if (size == 0 || count == 0) {
        reply_array(cmd->reply, 0);
    } else if (count < 0) {
        reply_head(cmd, (uint32_t)-count, with_values);
        for (int64_t i = count; i < 0; i++)
            reply_entry(cmd, dict_at(dict, rng_below(cmd->rng, size)), with_values);
    } else {
        uint32_t wanted = count < size ? (uint32_t)count : size;
        uint32_t *picked = mem_alloc(cmd->mem, wanted * sizeof(*picked));
        random_picks(cmd->rng, size, wanted, picked);
        reply_head(cmd, wanted, with_values);
        for (uint32_t i = 0; i < wanted; i++)
            reply_entry(cmd, dict_at(dict, picked[i]), with_values);
        mem_free(cmd->mem, picked, wanted * sizeof(*picked));
    }
}
