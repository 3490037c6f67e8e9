/* cmd_stream_read.c -- XREAD and XREADGROUP, and clients that wait with them (redis-server 7.0: xreadCommand in
 * t_stream.c). */
#include "sim/commands/types/cmd_stream.h"

#include "sim/base/assert.h"
#include "sim/config/rule.h"
#include "sim/commands/types/stream_lag.h"

/* When a client waits without COUNT: XREAD_BLOCKED_DEFAULT_COUNT. */
#define WAITING_COUNT "1000"

typedef struct ReadOptions {
    uint64_t count; /* 0: all */
    uint32_t first; /* the first key; 0: no STREAMS */
    uint32_t keys;  /* as many IDs follow them */
    bool blocks;
    uint64_t until_ms; /* 0: for ever */
    bool for_group;    /* XREADGROUP */
    uint32_t group;    /* argument; 0: not given. The consumer follows it */
    bool noack;        /* nothing becomes pending */
} ReadOptions;

/* '>': what the group has given to nobody yet. */
#define NEW_ENTRIES XSTREAM_ID_MAX

/* getTimeoutFromObjectOrReply in milliseconds */
static bool read_timeout(Cmd *cmd, uint32_t at, uint64_t *until_ms)
{
    int64_t span;
    const char *problem = NULL;
    if (!slice_integer(cmd->argv[at], &span)) problem = "not an integer or out of range";
    else if (span < 0) problem = "negative";
    else if (span > INT64_MAX - (int64_t)cmd->now_ms) problem = "out of range";
    else *until_ms = span > 0 ? cmd->now_ms + (uint64_t)span : 0;
    if (problem) reply_error(cmd->reply, "ERR timeout is %s", problem);
    return !problem;
}

static bool read_streams(Cmd *cmd, uint32_t first, ReadOptions *options)
{
    options->first = first;
    options->keys = (cmd->argc - first) / 2;
    bool is_balanced = (cmd->argc - first) % 2 == 0;
    if (is_balanced && (!options->for_group || options->group)) return true;
    if (is_balanced) reply_error(cmd->reply, "ERR Missing GROUP option for XREADGROUP");
    else if (rule_on(cmd->rules, RULE_NEWER_STREAMS))
        reply_error(
            cmd->reply,
            "ERR Unbalanced '%s' list of streams: for each stream key an ID%s must be specified.",
            cmd->row->name,
            options->for_group                           ? " or '>'"
            : rule_on(cmd->rules, RULE_STREAMS_OF_REDIS) ? ", '+', or '$'"
                                                         : " or '$'");
    else
        reply_error(
            cmd->reply,
            "ERR Unbalanced XREAD list of streams: for each stream key an ID or '$' must be "
            "specified.");
    return false;
}

static bool read_options(Cmd *cmd, ReadOptions *options)
{
    *options = (ReadOptions){.for_group = command_is(cmd->row, COMMAND_XREADGROUP)};
    for (uint32_t i = 1; i < cmd->argc; i++) {
        Slice word = cmd->argv[i];
        uint32_t more = cmd->argc - 1 - i;
        if (more >= 1 && slice_is(word, "streams")) return read_streams(cmd, i + 1, options);
        if (more >= 1 && slice_is(word, "block")) {
            if (cmd->in_script) {
                reply_error(cmd->reply,
                            "ERR %.*s command is not allowed with BLOCK option from scripts",
                            (int)cmd->argv[0].size, cmd->argv[0].chars);
                return false;
            }
            if (!read_timeout(cmd, ++i, &options->until_ms)) return false;
            options->blocks = true;
        } else if (more >= 1 && slice_is(word, "count")) {
            int64_t count;
            if (!cmd_integer(cmd, ++i, &count)) return false;
            options->count = count > 0 ? (uint64_t)count : 0;
        } else if ((more >= 2 && slice_is(word, "group")) || slice_is(word, "noack")) {
            bool noack = slice_is(word, "noack");
            if (!options->for_group) {
                reply_error(
                    cmd->reply,
                    "ERR The %s option is only supported by XREADGROUP. You called XREAD instead.",
                    noack ? "NOACK" : "GROUP");
                return false;
            }
            options->noack |= noack;
            if (!noack) options->group = i + 1;
            if (!noack) i += 2;
        } else {
            break;
        }
    }
    cmd_reply_syntax(cmd);
    return false;
}

static XGroup *group_of(const Cmd *cmd, const ReadOptions *options, const Key *key)
{
    return key ? xgroup_find(xstream_groups(key->value.u.stream), cmd->argv[options->group]) : NULL;
}

static bool reply_no_group(Cmd *cmd, Slice key, Slice group)
{
    reply_error(
        cmd->reply,
        "NOGROUP No such key '%.*s' or consumer group '%.*s' in XREADGROUP with GROUP option",
        (int)key.size, key.chars, (int)group.size, group.chars);
    return false;
}

/* For "+". Valkey goes by the last ID that was added, even if that entry has been deleted. */
static StreamId before_latest(const Cmd *cmd, const Key *key)
{
    const StreamEntry *last = key ? xstream_last(key->value.u.stream) : NULL;
    if (!last) return (StreamId){0};
    StreamId id = rule_on(cmd->rules, RULE_STREAMS_OF_REDIS)
                      ? last->id
                      : xstream_history(key->value.u.stream)->last;
    xstream_id_previous(&id);
    return id;
}

/* The ID after which a client wants the entries of stream `i`. */
static bool read_after(Cmd *cmd, const ReadOptions *options, uint32_t i, StreamId *after)
{
    bool wrong;
    Slice word = cmd->argv[options->first + options->keys + i],
          name = cmd->argv[options->first + i];
    const Key *key = cmd_lookup_type(cmd, name, VALUE_STREAM, &wrong);
    if (wrong) return false;
    if (options->for_group && !group_of(cmd, options, key))
        return reply_no_group(cmd, name, cmd->argv[options->group]);
    bool is_last = slice_is(word, "$"), is_new = slice_is(word, ">");
    bool is_latest = slice_is(word, "+") && rules_have_option(cmd->rules, "7.4", "8.0");
    if (is_latest && !options->for_group) {
        *after = before_latest(cmd, key);
    } else if (is_last && !options->for_group) {
        *after = key ? xstream_history(key->value.u.stream)->last : (StreamId){0};
    } else if (is_new && options->for_group) {
        *after = NEW_ENTRIES;
    } else if (is_last || is_latest) {
        reply_error(
            cmd->reply,
            "ERR The %c ID is meaningless in the context of XREADGROUP: you want to read the "
            "history of this consumer by specifying a proper ID, or use the > ID to get new "
            "messages. The %c ID would just return an empty result set.",
            word.chars[0], word.chars[0]);
        return false;
    } else if (is_new) {
        reply_error(
            cmd->reply,
            "ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group> "
            "<consumer> option.");
        return false;
    } else {
        return cmd_stream_id(cmd, word, after);
    }
    return true;
}

static bool has_after(const Stream *stream, StreamId after)
{
    const StreamEntry *last = xstream_last(stream);
    return last && xstream_id_compare(last->id, after) > 0;
}

/* --- XREADGROUP --- */

/* What a consumer got before and has not acknowledged; of entries that are gone, the ID alone. */
static void reply_history(Cmd *cmd, const Stream *stream, XGroup *group, uint32_t consumer,
                          StreamId start, uint64_t count)
{
    uint32_t mark = reply_mark(cmd->reply), found = 0;
    for (uint32_t i = xgroup_seek(group, start);
         i < group->pending.count && (count == 0 || found < count); i++) {
        XPending *pending = xgroup_pending_at(group, i);
        if (pending->consumer != consumer) continue;
        found++;
        StreamPlace place = xstream_seek(stream, pending->id);
        const StreamEntry *entry = xstream_next(stream, &place);
        if (entry && xstream_id_compare(entry->id, pending->id) == 0) {
            reply_stream_entry(cmd, entry);
            pending->given_ms = cmd->now_ms;
            pending->times++;
        } else {
            reply_array(cmd->reply, 2);
            reply_stream_id(cmd->reply, pending->id);
            reply_null_array(cmd->reply);
        }
    }
    reply_array_at(cmd->reply, mark, found);
}

/* What nobody got yet. Replicas get an XCLAIM for each entry, or with NOACK the last ID. */
static void reply_new(Cmd *cmd, Slice key, Stream *stream, XGroup *group, XConsumer *consumer,
                      const ReadOptions *options)
{
    uint32_t mark = reply_mark(cmd->reply), found = 0;
    StreamId start = group->last;
    xstream_id_next(&start);
    StreamPlace place = xstream_seek(stream, start);
    for (const StreamEntry *entry; (options->count == 0 || found < options->count) &&
                                   (entry = xstream_next(stream, &place));) {
        stream_lag_advance(group, stream, entry->id, cmd->rules);
        reply_stream_entry(cmd, entry);
        found++;
        if (options->noack) continue;
        XPending *pending = xgroup_need_pending(group, entry->id, cmd->mem);
        cmd_give_pending(cmd, group, pending, consumer);
        pending->given_ms = cmd->now_ms;
        pending->times = 1;
        propagate_pending(cmd, key, group, pending);
    }
    reply_array_at(cmd->reply, mark, found);
    if (options->noack || rule_on(cmd->rules, RULE_NEWER_STREAMS)) propagate_last(cmd, key, group);
}

static XConsumer *see_consumer(Cmd *cmd, const Key *key, const ReadOptions *options)
{
    bool added;
    Slice name = {key->name, key->size}, who = cmd->argv[options->group + 1];
    XGroup *group = group_of(cmd, options, key);
    XConsumer *consumer = cmd_consumer(cmd, group, who, &added);
    Slice words[] = {slice_of("XGROUP"), slice_of("CREATECONSUMER"), name, blob_slice(group->name),
                     who};
    if (added && options->noack) cmd_propagate(cmd, words, ARRAY_LENGTH(words));
    return consumer;
}

static void reply_to_consumer(Cmd *cmd, const Key *key, const ReadOptions *options, StreamId after)
{
    Slice name = {key->name, key->size};
    XGroup *group = group_of(cmd, options, key);
    XConsumer *consumer = see_consumer(cmd, key, options);
    cmd->dirty++;
    if (xstream_id_compare(after, NEW_ENTRIES) == 0) {
        reply_new(cmd, name, key->value.u.stream, group, consumer, options);
        return;
    }
    xstream_id_next(&after);
    reply_history(cmd, key->value.u.stream, group, consumer->number, after, options->count);
}

/* --- both --- */

/* There is something to reply now. History is told even when it is empty. */
static bool is_served(const Cmd *cmd, const Key *key, const ReadOptions *options, StreamId after)
{
    if (!key) return false;
    if (!options->for_group) return has_after(key->value.u.stream, after);
    if (xstream_id_compare(after, NEW_ENTRIES) != 0) return true;
    return has_after(key->value.u.stream, group_of(cmd, options, key)->last);
}

/* How many streams are in the reply. */
static uint32_t serve(Cmd *cmd, const ReadOptions *options, const StreamId *after)
{
    uint32_t served = 0;
    for (uint32_t i = 0; i < options->keys; i++) {
        const Key *key = cmd_lookup(cmd, cmd->argv[options->first + i]);
        StreamId start = after[i];
        if (key && options->for_group && rule_on(cmd->rules, RULE_NEWER_STREAMS))
            see_consumer(cmd, key, options);
        if (!is_served(cmd, key, options, start)) continue;
        served++;
        if (cmd->reply->protocol == 2) reply_array(cmd->reply, 2);
        reply_bulk(cmd->reply, cmd->argv[options->first + i]);
        if (options->for_group) {
            reply_to_consumer(cmd, key, options, start);
            continue;
        }
        xstream_id_next(&start);
        reply_stream_range(cmd, key->value.u.stream, start, XSTREAM_ID_MAX, options->count);
    }
    return served;
}

/* XREAD [COUNT n] [BLOCK ms] STREAMS key ... id ...
 * XREADGROUP GROUP group consumer [COUNT n] [BLOCK ms] [NOACK] STREAMS key ... id ... */
void cmd_xread(Cmd *cmd)
{
    ReadOptions options;
    if (!read_options(cmd, &options)) return;
    ARRAY_OF(StreamId) after = {0};
    bool fine = true;
    cmd->looks_up = true;
    for (uint32_t i = 0; i < options.keys && fine; i++) {
        StreamId id = {0};
        fine = read_after(cmd, &options, i, &id);
        array_push(cmd->mem, &after, id);
    }
    if (options.for_group && fine) cmd_propagate_nothing(cmd);
    uint32_t mark = reply_mark(cmd->reply), served = fine ? serve(cmd, &options, after.items) : 0;
    array_deinit(cmd->mem, &after);
    if (!fine) return;
    if (served > 0 && cmd->reply->protocol == 2) reply_array_at(cmd->reply, mark, served);
    else if (served > 0) reply_map_at(cmd->reply, mark, served);
    else if (options.blocks && !cmd->in_multi)
        cmd_wait(cmd, options.first, options.keys, options.until_ms);
    else reply_null_array(cmd->reply);
}

/* --- waiting --- */

void cmd_stream_wait_words(Cmd *cmd, Slices *words, Text *ids, uint32_t *first)
{
    static const Slice limit[] = {{"COUNT", 5}, {WAITING_COUNT, sizeof(WAITING_COUNT) - 1}};
    ReadOptions options;
    bool is_read = read_options(cmd, &options);
    SIM_ASSERT(is_read);
    char *room = text_room(ids, options.keys * STREAM_ID_SIZE); /* it does not move */
    for (uint32_t i = 0; i < cmd->argc; i++) {
        if (i + 1 == options.first && options.count == 0) {
            array_push(cmd->mem, words, limit[0]);
            array_push(cmd->mem, words, limit[1]);
        }
        Slice word = cmd->argv[i];
        if (i >= options.first + options.keys && slice_is(word, "$")) {
            const Key *key = keyspace_find(cmd->keys, cmd->argv[i - options.keys]);
            StreamId last = key ? xstream_history(key->value.u.stream)->last : (StreamId){0};
            word = cmd_stream_id_text(last, room);
            room += STREAM_ID_SIZE;
        } else if (i >= options.first + options.keys && slice_is(word, "+")) {
            word = cmd_stream_id_text(
                before_latest(cmd, keyspace_find(cmd->keys, cmd->argv[i - options.keys])), room);
            room += STREAM_ID_SIZE;
        }
        array_push(cmd->mem, words, word);
    }
    *first = options.first + words->count - cmd->argc;
}

/* The group that this client waits with; argument `first` is the first key. */
static Slice waiting_group(const Slice *words, uint32_t first)
{
    Slice group = {0};
    for (uint32_t i = 1; i + 2 < first; i++) {
        if (slice_is(words[i], "count") || slice_is(words[i], "block")) i++;
        else if (slice_is(words[i], "group")) {
            group = words[i + 1];
            i += 2;
        }
    }
    return group;
}

bool cmd_stream_has_come(const Keyspace *keys, const CommandRow *row, const Slice *words,
                         uint32_t first, uint32_t count, const char **problem)
{
    bool for_group = command_is(row, COMMAND_XREADGROUP);
    *problem = NULL;
    for (uint32_t i = 0; i < count && !*problem; i++) {
        StreamId after;
        const Key *key = keyspace_find(keys, words[first + i]);
        if (key && key->value.type != VALUE_STREAM) key = NULL;
        if (for_group) {
            const XGroup *group =
                key ? xgroup_find(xstream_groups(key->value.u.stream), waiting_group(words, first))
                    : NULL;
            if (!key) *problem = "UNBLOCKED the stream key no longer exists";
            else if (!group)
                *problem = "NOGROUP the consumer group this client was blocked on no longer exists";
            else if (has_after(key->value.u.stream, group->last)) return true;
        } else if (key && cmd_parse_stream_id(words[first + count + i], &after) &&
                   has_after(key->value.u.stream, after)) {
            return true;
        }
    }
    return *problem != NULL;
}
