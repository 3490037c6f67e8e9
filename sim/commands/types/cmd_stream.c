/* cmd_stream.c -- commands on the entries of streams (redis-server 7.0: t_stream.c). */
#include "sim/commands/types/cmd_stream.h"

#include "sim/base/assert.h"
#include "sim/base/text/scan.h"
#include "sim/config/rule.h"

#include <inttypes.h>
#include <stdio.h>

/* --- IDs --- */

/* string2ull: like strtoull, which takes blanks, a sign and zeros in front, and turns "-01" around. */
static bool read_number(Slice text, uint64_t *value)
{
    int64_t plain;
    if (slice_integer(text, &plain)) {
        *value = (uint64_t)plain;
        return plain >= 0;
    }
    uint32_t at = 0;
    while (at < text.size &&
           (text.chars[at] == ' ' || (text.chars[at] >= '\t' && text.chars[at] <= '\r')))
        at++;
    bool negative = at < text.size && text.chars[at] == '-';
    if (at < text.size && (negative || text.chars[at] == '+')) at++;
    if (!scan_whole_number(scan_from(text, at), UINT64_MAX, value)) return false;
    if (negative) *value = 0 - *value;
    return true;
}

/* streamParseStrictIDOrReply. `any_seq`, unless NULL: "ms-*" is allowed, and sets it. */
static bool read_id(Slice text, uint64_t missing_seq, StreamId *id, bool *any_seq)
{
    uint32_t dash = 0, end = 0;
    if (any_seq) *any_seq = false;
    if (text.size > 127) return false;
    while (end < text.size && text.chars[end] != '\0') end++;
    while (dash < end && text.chars[dash] != '-') dash++;
    if (!read_number((Slice){text.chars, dash}, &id->ms)) return false;
    id->seq = missing_seq;
    if (dash == end) return true;
    Slice seq = {text.chars + dash + 1, end - dash - 1};
    if (!any_seq || !slice_is(seq, "*")) return read_number(seq, &id->seq);
    id->seq = 0;
    *any_seq = true;
    return true;
}

static bool reply_bad_id(Cmd *cmd)
{
    reply_error(cmd->reply, "ERR Invalid stream ID specified as stream command argument");
    return false;
}

bool cmd_parse_stream_id(Slice text, StreamId *id)
{
    return read_id(text, 0, id, NULL);
}

bool cmd_stream_id(Cmd *cmd, Slice text, StreamId *id)
{
    return cmd_parse_stream_id(text, id) || reply_bad_id(cmd);
}

bool cmd_stream_bound(Cmd *cmd, Slice text, StreamBound which, StreamId *id)
{
    bool open = text.size > 1 && text.chars[0] == '(';
    if (slice_is(text, "-") || slice_is(text, "+")) {
        *id = XSTREAM_ID_MAX;
        if (slice_is(text, "-")) *id = (StreamId){0};
        return true;
    }
    Slice rest = open ? (Slice){text.chars + 1, text.size - 1} : text;
    if (!read_id(rest, which == STREAM_LOW ? 0 : UINT64_MAX, id, NULL)) return reply_bad_id(cmd);
    if (!open || (which == STREAM_LOW ? xstream_id_next(id) : xstream_id_previous(id))) return true;
    reply_error(cmd->reply, "ERR invalid %s ID for the interval",
                which == STREAM_LOW ? "start" : "end");
    return false;
}

Slice cmd_stream_id_text(StreamId id, char text[STREAM_ID_SIZE])
{
    int size = snprintf(text, STREAM_ID_SIZE, "%" PRIu64 "-%" PRIu64, id.ms, id.seq);
    return (Slice){text, (uint32_t)size};
}

void reply_stream_id(Reply *reply, StreamId id)
{
    char text[STREAM_ID_SIZE];
    reply_bulk(reply, cmd_stream_id_text(id, text));
}

/* Measured, as pieces of WORK_PASSED: a word written behind the others, and an entry searched for and taken out. */
#define WORD_WORK   6
#define DELETE_WORK 130

/* --- replies --- */

void reply_stream_entry(Cmd *cmd, const StreamEntry *entry)
{
    Reply *reply = cmd->reply;
    work_add(cmd_work(cmd), WORK_ENTRY, 1);
    uint32_t at = 0;
    reply_array(reply, 2);
    reply_stream_id(reply, entry->id);
    reply_array(reply, entry->words);
    for (uint32_t i = 0; i < entry->words; i++) reply_bulk(reply, xstream_word(entry, &at));
}

void reply_stream_range(Cmd *cmd, const Stream *stream, StreamId low, StreamId high, uint64_t count)
{
    uint32_t mark = reply_mark(cmd->reply), found = 0;
    StreamPlace place = xstream_seek(stream, low);
    for (const StreamEntry *entry;
         (count == 0 || found < count) && (entry = xstream_next(stream, &place));) {
        if (xstream_id_compare(entry->id, high) > 0) break;
        reply_stream_entry(cmd, entry);
        found++;
    }
    reply_array_at(cmd->reply, mark, found);
}

static void reply_backwards(Cmd *cmd, const Stream *stream, StreamId low, StreamId high,
                            uint64_t count)
{
    uint32_t mark = reply_mark(cmd->reply), found = 0;
    bool to_end = !xstream_id_next(&high);
    StreamPlace place = xstream_seek(stream, high);
    if (to_end) /* no ID is above the highest */
        while (xstream_next(stream, &place)) continue;
    for (const StreamEntry *entry;
         (count == 0 || found < count) && (entry = xstream_previous(stream, &place));) {
        if (xstream_id_compare(entry->id, low) < 0) break;
        reply_stream_entry(cmd, entry);
        found++;
    }
    reply_array_at(cmd->reply, mark, found);
}

/* XRANGE key start end [COUNT n], XREVRANGE key end start [COUNT n] */
void cmd_xrange(Cmd *cmd)
{
    bool wrong, backwards = slice_is(cmd->argv[0], "xrevrange");
    StreamId low, high;
    int64_t count = -1;
    if (!cmd_stream_bound(cmd, cmd->argv[backwards ? 3 : 2], STREAM_LOW, &low)) return;
    if (!cmd_stream_bound(cmd, cmd->argv[backwards ? 2 : 3], STREAM_HIGH, &high)) return;
    for (uint32_t i = 4; i < cmd->argc; i += 2) {
        if (!slice_is(cmd->argv[i], "count") || i + 1 == cmd->argc) {
            cmd_reply_syntax(cmd);
            return;
        }
        if (!cmd_integer(cmd, i + 1, &count)) return;
        if (count < 0) count = 0;
    }
    const Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STREAM, &wrong);
    if (wrong) return;
    if (!key) reply_array(cmd->reply, 0);
    else if (count == 0) reply_null_array(cmd->reply);
    else if (backwards)
        reply_backwards(cmd, key->value.u.stream, low, high, count < 0 ? 0 : (uint64_t)count);
    else reply_stream_range(cmd, key->value.u.stream, low, high, count < 0 ? 0 : (uint64_t)count);
}

void cmd_xlen(Cmd *cmd)
{
    bool wrong;
    const Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STREAM, &wrong);
    if (!wrong) reply_integer(cmd->reply, key ? xstream_count(key->value.u.stream) : 0);
}

/* --- XADD and XTRIM --- */

typedef struct AddOptions {
    StreamTrim trim;
    uint32_t trim_at; /* argument with the count or ID to trim by; 0: no trimming */
    uint32_t id_at;   /* of XADD; argc: none */
    StreamId id;
    bool any_id, any_seq; /* "*", "ms-*" */
    bool no_mkstream;
} AddOptions;

/* MAXLEN|MINID [=|~] threshold, at argument *at, which becomes the last of them. */
static bool read_trim(Cmd *cmd, uint32_t *at, AddOptions *options)
{
    int64_t count = 0;
    uint32_t more = cmd->argc - 1 - *at;
    if (options->trim_at != 0) {
        reply_error(
            cmd->reply,
            "ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
        return false;
    }
    options->trim.by_id = slice_is(cmd->argv[*at], "minid");
    options->trim.whole_nodes = more >= 2 && slice_is(cmd->argv[*at + 1], "~");
    *at += more >= 2 && (options->trim.whole_nodes || slice_is(cmd->argv[*at + 1], "=")) ? 2 : 1;
    options->trim_at = *at;
    if (options->trim.by_id) return cmd_stream_id(cmd, cmd->argv[*at], &options->trim.id);
    if (!cmd_integer(cmd, *at, &count)) return false;
    options->trim.count = (uint64_t)count;
    if (count < 0) reply_error(cmd->reply, "ERR The MAXLEN argument must be >= 0.");
    return count >= 0;
}

/* What must fit together, and the limit when none is given: 100 nodes. */
static bool check_limit(Cmd *cmd, AddOptions *options, bool is_given, bool adds)
{
    const char *problem = NULL;
    if (options->trim.limit > 0 && options->trim_at == 0)
        problem = "LIMIT cannot be used without specifying a trimming strategy";
    else if (!adds && options->trim_at == 0)
        problem = "XTRIM must be called with a trimming strategy";
    else if (!cmd->from_primary && is_given && !options->trim.whole_nodes)
        problem = "LIMIT cannot be used without the special ~ option";
    if (problem) reply_error(cmd->reply, "ERR syntax error, %s", problem);
    if (cmd->from_primary) options->trim.limit = 0;
    else if (!is_given && options->trim.whole_nodes)
        options->trim.limit = 100 * XSTREAM_NODE_ENTRIES;
    return !problem;
}

/* streamParseAddOrTrimArgsOrReply */
static bool read_options(Cmd *cmd, bool adds, AddOptions *options)
{
    bool has_limit = false;
    uint32_t i = 2;
    *options = (AddOptions){0};
    for (; i < cmd->argc; i++) {
        Slice word = cmd->argv[i];
        bool more = i + 1 < cmd->argc;
        if (adds && slice_is(word, "*")) {
            options->any_id = true;
            break;
        } else if (more && (slice_is(word, "maxlen") || slice_is(word, "minid"))) {
            if (!read_trim(cmd, &i, options)) return false;
        } else if (more && slice_is(word, "limit")) {
            int64_t limit;
            if (!cmd_integer(cmd, ++i, &limit)) return false;
            if (limit < 0) {
                reply_error(cmd->reply, "ERR The LIMIT argument must be >= 0.");
                return false;
            }
            options->trim.limit = (uint64_t)limit;
            has_limit = true;
        } else if (adds && slice_is(word, "nomkstream")) {
            options->no_mkstream = true;
        } else if (adds) {
            if (!read_id(word, 0, &options->id, &options->any_seq)) return reply_bad_id(cmd);
            break;
        } else {
            cmd_reply_syntax(cmd);
            return false;
        }
    }
    options->id_at = i;
    return check_limit(cmd, options, has_limit, adds);
}

/* Replicas get what was done: the ID that was made, and a bound that leaves the same entries. */
static void propagate_exactly(Cmd *cmd, const Stream *stream, const AddOptions *options, bool adds)
{
    Slices words = {0};
    char added[STREAM_ID_SIZE], bound[STREAM_ID_SIZE];
    for (uint32_t i = 0; i < cmd->argc; i++) array_push(cmd->mem, &words, cmd->argv[i]);
    if (options->trim.whole_nodes) {
        words.items[options->trim_at - 1] = slice_of("=");
        words.items[options->trim_at] = cmd_stream_id_text(xstream_start(stream), bound);
        if (!options->trim.by_id) {
            snprintf(bound, sizeof(bound), "%" PRIu32, xstream_count(stream));
            words.items[options->trim_at] = slice_of(bound);
        }
    }
    if (adds) words.items[options->id_at] = cmd_stream_id_text(options->id, added);
    cmd_propagate(cmd, words.items, words.count);
    array_deinit(cmd->mem, &words);
}

/* The ID that XADD asked for, in full; false when it is not above the last one. */
static bool choose_id(const Cmd *cmd, StreamId last, AddOptions *options)
{
    if (options->any_id) {
        options->id = (StreamId){.ms = cmd->now_ms};
        if (options->id.ms <= last.ms) options->id = last;
        return options->id.ms > last.ms || xstream_id_next(&options->id);
    }
    if (options->any_seq && options->id.ms == last.ms) {
        if (last.seq == UINT64_MAX) return false;
        options->id.seq = last.seq + 1;
    }
    return xstream_id_compare(options->id, last) > 0;
}

/* XADD key [NOMKSTREAM] [MAXLEN|MINID [=|~] threshold [LIMIT count]] *|id field value ... */
void cmd_xadd(Cmd *cmd)
{
    AddOptions options;
    bool wrong;
    if (!read_options(cmd, true, &options)) return;
    uint32_t first = options.id_at + 1;
    if (first + 2 > cmd->argc || (cmd->argc - first) % 2 == 1) {
        reply_error(cmd->reply, "ERR wrong number of arguments for 'xadd' command");
        return;
    }
    if (!options.any_id && !options.any_seq && options.id.ms == 0 && options.id.seq == 0) {
        reply_error(cmd->reply, "ERR The ID specified in XADD must be greater than 0-0");
        return;
    }
    Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STREAM, &wrong);
    if (wrong) return;
    if (!key && options.no_mkstream) {
        reply_null(cmd->reply);
        return;
    }
    StreamId last = key ? xstream_history(key->value.u.stream)->last : (StreamId){0};
    if (xstream_id_compare(last, XSTREAM_ID_MAX) == 0) {
        reply_error(cmd->reply,
                    "ERR The stream has exhausted the last possible ID, unable to add more items");
        return;
    }
    if (!choose_id(cmd, last, &options)) {
        reply_error(
            cmd->reply,
            "ERR The ID specified in XADD is equal or smaller than the target stream top item");
        return;
    }
    if (!key) key = cmd_need_type(cmd, cmd->argv[1], VALUE_STREAM);
    Stream *stream = key->value.u.stream;
    xstream_add(stream, options.id, cmd->argv + first, cmd->argc - first, cmd->mem);
    work_add(cmd_work(cmd), WORK_PASSED, (uint64_t)WORD_WORK * (cmd->argc - first));
    reply_stream_id(cmd->reply, options.id);
    cmd_changed(cmd, key);
    if (options.trim_at != 0) {
        uint32_t gone = xstream_trim(stream, &options.trim, cmd->mem);
        work_add(cmd_work(cmd), WORK_PASSED, gone / 3); /* whole nodes go */
    }
    if (options.any_id || options.any_seq || options.trim.whole_nodes)
        propagate_exactly(cmd, stream, &options, true);
}

/* XTRIM key MAXLEN|MINID [=|~] threshold [LIMIT count] */
void cmd_xtrim(Cmd *cmd)
{
    AddOptions options;
    bool wrong;
    if (!read_options(cmd, false, &options)) return;
    Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STREAM, &wrong);
    if (wrong) return;
    uint32_t gone = key ? xstream_trim(key->value.u.stream, &options.trim, cmd->mem) : 0;
    if (gone > 0) {
        cmd_changed(cmd, key);
        cmd->dirty += gone - 1;
        work_add(cmd_work(cmd), WORK_PASSED, gone / 3); /* whole nodes go */
        if (options.trim.whole_nodes) propagate_exactly(cmd, key->value.u.stream, &options, false);
    }
    reply_integer(cmd->reply, gone);
}

/* --- XDEL and XSETID --- */

void cmd_xdel(Cmd *cmd)
{
    bool wrong;
    int64_t gone = 0;
    StreamId id;
    Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STREAM, &wrong);
    if (wrong) return;
    for (uint32_t i = 2; key && i < cmd->argc; i++) /* all are read before the first is taken out */
        if (!cmd_stream_id(cmd, cmd->argv[i], &id)) return;
    for (uint32_t i = 2; key && i < cmd->argc; i++) {
        cmd_parse_stream_id(cmd->argv[i], &id);
        work_add(cmd_work(cmd), WORK_PASSED, DELETE_WORK);
        if (!xstream_remove(key->value.u.stream, id, cmd->mem)) continue;
        StreamHistory *history = xstream_history(key->value.u.stream);
        if (xstream_id_compare(id, history->max_deleted) > 0) history->max_deleted = id;
        cmd_changed(cmd, key);
        gone++;
    }
    reply_integer(cmd->reply, gone);
}

typedef struct SetId {
    StreamId id, max_deleted;
    int64_t added; /* -1: not given */
} SetId;

static bool read_set_id(Cmd *cmd, SetId *set)
{
    *set = (SetId){.added = -1};
    if (!cmd_stream_id(cmd, cmd->argv[2], &set->id)) return false;
    for (uint32_t i = 3; i < cmd->argc; i += 2) {
        bool more = i + 1 < cmd->argc;
        if (more && slice_is(cmd->argv[i], "entriesadded")) {
            if (!cmd_integer(cmd, i + 1, &set->added)) return false;
            if (set->added < 0) {
                reply_error(cmd->reply, "ERR entries_added must be positive");
                return false;
            }
        } else if (more && slice_is(cmd->argv[i], "maxdeletedid")) {
            if (!cmd_stream_id(cmd, cmd->argv[i + 1], &set->max_deleted)) return false;
            if (xstream_id_compare(set->id, set->max_deleted) < 0) {
                reply_error(cmd->reply,
                            "ERR The ID specified in XSETID is smaller than the provided "
                            "max_deleted_entry_id");
                return false;
            }
        } else {
            cmd_reply_syntax(cmd);
            return false;
        }
    }
    return true;
}

/* XSETID key last-id [ENTRIESADDED n] [MAXDELETEDID id] */
void cmd_xsetid(Cmd *cmd)
{
    bool wrong;
    SetId set;
    const char *problem = NULL;
    if (!read_set_id(cmd, &set)) return;
    Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STREAM, &wrong);
    if (wrong) return;
    if (!key) {
        reply_error(cmd->reply, "ERR no such key");
        return;
    }
    StreamHistory *history = xstream_history(key->value.u.stream);
    const StreamEntry *last = xstream_last(key->value.u.stream);
    if (rule_on(cmd->rules, RULE_NEWER_STREAMS) &&
        xstream_id_compare(set.id, history->max_deleted) < 0)
        problem = "ID specified in XSETID is smaller than current max_deleted_entry_id";
    else if (last && xstream_id_compare(set.id, last->id) < 0)
        problem = "ID specified in XSETID is smaller than the target stream top item";
    else if (last && set.added != -1 && xstream_count(key->value.u.stream) > (uint64_t)set.added)
        problem = "entries_added specified in XSETID is smaller than the target stream length";
    if (problem) {
        reply_error(cmd->reply, "ERR The %s", problem);
        return;
    }
    history->last = set.id;
    if (set.added != -1) history->added = (uint64_t)set.added;
    if (set.max_deleted.ms != 0 || set.max_deleted.seq != 0) history->max_deleted = set.max_deleted;
    cmd_changed(cmd, key);
    reply_status(cmd->reply, "OK");
}
