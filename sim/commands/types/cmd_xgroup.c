/* cmd_xgroup.c -- XGROUP, XACK and XPENDING, and what commands on consumer groups share (redis-server 7.0:
 * t_stream.c). */
#include "sim/commands/types/cmd_stream.h"

#include "sim/config/rule.h"

#include <inttypes.h>
#include <stdio.h>

/* --- shared --- */

XGroup *cmd_group(Cmd *cmd, Stream **stream)
{
    bool wrong;
    cmd->looks_up = true; /* lookupKeyRead, also where a command writes */
    const Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STREAM, &wrong);
    if (wrong) return NULL;
    *stream = key ? key->value.u.stream : NULL;
    XGroup *group = key ? xgroup_find(xstream_groups(*stream), cmd->argv[2]) : NULL;
    if (!group) {
        reply_error(cmd->reply, "NOGROUP No such key '%.*s' or consumer group '%.*s'",
                    (int)cmd->argv[1].size, cmd->argv[1].chars, (int)cmd->argv[2].size,
                    cmd->argv[2].chars);
    }
    return group;
}

XConsumer *cmd_consumer(Cmd *cmd, XGroup *group, Slice name, bool *added)
{
    XConsumer *consumer = xgroup_consumer(group, name);
    *added = !consumer;
    if (!consumer) {
        consumer = xgroup_add_consumer(group, name, cmd->mem);
        if (rule_on(cmd->rules, RULE_NEWER_STREAMS)) consumer->active_ms = -1;
        cmd->dirty++;
    }
    consumer->seen_ms = cmd->now_ms;
    return consumer;
}

void cmd_give_pending(Cmd *cmd, XGroup *group, XPending *pending, XConsumer *consumer)
{
    xgroup_give(group, pending, consumer);
    if (rule_on(cmd->rules, RULE_NEWER_STREAMS)) consumer->active_ms = (int64_t)cmd->now_ms;
}

void propagate_pending(Cmd *cmd, Slice key, const XGroup *group, const XPending *pending)
{
    char id[STREAM_ID_SIZE], last[STREAM_ID_SIZE], given[24], times[24];
    snprintf(given, sizeof(given), "%" PRIu64, pending->given_ms);
    snprintf(times, sizeof(times), "%" PRIu64, pending->times);
    Slice words[] = {slice_of("XCLAIM"),      key,
                     blob_slice(group->name), blob_slice(xgroup_owner(group, pending)->name),
                     slice_of("0"),           cmd_stream_id_text(pending->id, id),
                     slice_of("TIME"),        slice_of(given),
                     slice_of("RETRYCOUNT"),  slice_of(times),
                     slice_of("FORCE"),       slice_of("JUSTID"),
                     slice_of("LASTID"),      cmd_stream_id_text(group->last, last)};
    cmd_propagate(cmd, words, ARRAY_LENGTH(words));
    work_add(cmd_work(cmd), WORK_PENDING, 1);
}

void propagate_last(Cmd *cmd, Slice key, const XGroup *group)
{
    char last[STREAM_ID_SIZE], read[24];
    snprintf(read, sizeof(read), "%" PRId64, group->read);
    Slice words[] = {slice_of("XGROUP"),
                     slice_of("SETID"),
                     key,
                     blob_slice(group->name),
                     cmd_stream_id_text(group->last, last),
                     slice_of("ENTRIESREAD"),
                     slice_of(read)};
    cmd_propagate(cmd, words, ARRAY_LENGTH(words));
}

void reply_bad_subcommand(Cmd *cmd, const char *container)
{
    Slice name = cmd->argv[1];
    reply_error(cmd->reply,
                "ERR unknown subcommand or wrong number of arguments for '%.*s'. Try %s HELP.",
                (int)(name.size < 128 ? name.size : 128), name.chars, container);
}

/* --- XGROUP --- */

typedef struct GroupCall {
    Key *key; /* NULL only with MKSTREAM */
    XGroup *group;
    bool makes_stream;
    int64_t read;
} GroupCall;

/* [MKSTREAM] [ENTRIESREAD n] */
static bool read_group_options(Cmd *cmd, bool creates, GroupCall *call)
{
    *call = (GroupCall){.read = XGROUP_READ_UNKNOWN};
    for (uint32_t i = 5; i < cmd->argc; i++) {
        if (creates && slice_is(cmd->argv[i], "mkstream")) {
            call->makes_stream = true;
        } else if (i + 1 < cmd->argc && slice_is(cmd->argv[i], "entriesread")) {
            if (!cmd_integer(cmd, ++i, &call->read)) return false;
            if (call->read < 0 && call->read != XGROUP_READ_UNKNOWN) {
                reply_error(cmd->reply, "ERR value for ENTRIESREAD must be positive or -1");
                return false;
            }
        } else {
            reply_bad_subcommand(cmd, "XGROUP");
            return false;
        }
    }
    return true;
}

static bool find_stream(Cmd *cmd, GroupCall *call)
{
    bool wrong;
    call->key = cmd_lookup_type(cmd, cmd->argv[2], VALUE_STREAM, &wrong);
    if (wrong) return false;
    if (call->key)
        call->group = xgroup_find(xstream_groups(call->key->value.u.stream), cmd->argv[3]);
    if (call->key || call->makes_stream) return true;
    reply_error(
        cmd->reply,
        "ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to "
        "use the MKSTREAM option to create an empty stream automatically.");
    return false;
}

static bool find_group(Cmd *cmd, GroupCall *call)
{
    if (!find_stream(cmd, call)) return false;
    if (call->group) return true;
    reply_error(cmd->reply, "NOGROUP No such consumer group '%.*s' for key name '%.*s'",
                (int)cmd->argv[3].size, cmd->argv[3].chars, (int)cmd->argv[2].size,
                cmd->argv[2].chars);
    return false;
}

/* Redis 8 limits ENTRIESREAD to the number of entries that were ever added. */
static int64_t entries_read(const Cmd *cmd, const GroupCall *call)
{
    int64_t added = (int64_t)xstream_history(call->key->value.u.stream)->added;
    return rule_on(cmd->rules, RULE_STREAMS_OF_REDIS) && call->read > added ? added : call->read;
}

/* XGROUP CREATE key group id|$ [MKSTREAM] [ENTRIESREAD n] */
void cmd_xgroup_create(Cmd *cmd)
{
    GroupCall call;
    StreamId last = {0};
    if (!read_group_options(cmd, true, &call) || !find_stream(cmd, &call)) return;
    if (cmd->argc > 8) {
        reply_bad_subcommand(cmd, "XGROUP");
        return;
    }
    if (!slice_is(cmd->argv[4], "$")) {
        if (!cmd_stream_id(cmd, cmd->argv[4], &last)) return;
    } else if (call.key) {
        last = xstream_history(call.key->value.u.stream)->last;
    }
    if (call.group) {
        reply_error(cmd->reply, "BUSYGROUP Consumer Group name already exists");
        return;
    }
    if (!call.key) {
        call.key = cmd_need_type(cmd, cmd->argv[2], VALUE_STREAM);
        keyspace_touch(cmd->keys, call.key);
    }
    XGroup *group = xgroup_add(xstream_groups(call.key->value.u.stream), cmd->argv[3], cmd->mem);
    group->last = last;
    group->read = entries_read(cmd, &call);
    cmd->dirty++;
    cmd_tell_change(cmd, call.key);
    reply_status(cmd->reply, "OK");
}

/* XGROUP SETID key group id|$ [ENTRIESREAD n] */
void cmd_xgroup_setid(Cmd *cmd)
{
    GroupCall call;
    StreamId last;
    if (!read_group_options(cmd, false, &call) || !find_group(cmd, &call)) return;
    if (cmd->argc != 5 && cmd->argc != 7) {
        reply_bad_subcommand(cmd, "XGROUP");
        return;
    }
    if (slice_is(cmd->argv[4], "$")) last = xstream_history(call.key->value.u.stream)->last;
    else if (slice_is(cmd->argv[4], "-")) last = (StreamId){0};
    else if (slice_is(cmd->argv[4], "+")) last = XSTREAM_ID_MAX;
    else if (!cmd_stream_id(cmd, cmd->argv[4], &last)) return;
    call.group->last = last;
    call.group->read = entries_read(cmd, &call);
    cmd->dirty++;
    cmd_tell_change(cmd, call.key);
    reply_status(cmd->reply, "OK");
}

void cmd_xgroup_destroy(Cmd *cmd)
{
    GroupCall call = {0};
    if (!find_stream(cmd, &call)) return;
    reply_integer(cmd->reply, call.group != NULL);
    if (!call.group) return;
    xgroup_remove(xstream_groups(call.key->value.u.stream), call.group, cmd->mem);
    cmd->dirty++;
    cmd_tell_change(cmd, call.key);
}

void cmd_xgroup_createconsumer(Cmd *cmd)
{
    GroupCall call = {0};
    if (!find_group(cmd, &call)) return;
    bool added = !xgroup_consumer(call.group, cmd->argv[4]);
    if (added) cmd_consumer(cmd, call.group, cmd->argv[4], &added);
    if (added) cmd_tell_change(cmd, call.key);
    reply_integer(cmd->reply, added);
}

void cmd_xgroup_delconsumer(Cmd *cmd)
{
    GroupCall call = {0};
    if (!find_group(cmd, &call)) return;
    XConsumer *consumer = xgroup_consumer(call.group, cmd->argv[4]);
    reply_integer(cmd->reply, consumer ? consumer->pending : 0);
    if (!consumer) return;
    xgroup_remove_consumer(call.group, consumer, cmd->mem);
    cmd->dirty++;
    cmd_tell_change(cmd, call.key);
}

/* --- XACK --- */

void cmd_xack(Cmd *cmd)
{
    bool wrong;
    StreamId id;
    int64_t gone = 0;
    cmd->looks_up = true;
    const Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STREAM, &wrong);
    if (wrong) return;
    XGroup *group = key ? xgroup_find(xstream_groups(key->value.u.stream), cmd->argv[2]) : NULL;
    for (uint32_t i = 3; group && i < cmd->argc; i++) /* all are read before the first is done */
        if (!cmd_stream_id(cmd, cmd->argv[i], &id)) return;
    for (uint32_t i = 3; group && i < cmd->argc; i++) {
        XPending *pending =
            cmd_parse_stream_id(cmd->argv[i], &id) ? xgroup_pending(group, id) : NULL;
        if (!pending) continue;
        xgroup_remove_pending(group, pending, cmd->mem);
        gone++;
    }
    cmd->dirty += (uint64_t)gone;
    if (gone > 1) work_add(cmd_work(cmd), WORK_CHANGED, (uint64_t)gone - 1);
    reply_integer(cmd->reply, gone);
}

/* --- XPENDING --- */

static void reply_pending_summary(Cmd *cmd, const XGroup *group)
{
    uint32_t count = group->pending.count, owners = 0;
    reply_array(cmd->reply, 4);
    reply_integer(cmd->reply, count);
    if (count == 0) {
        reply_null(cmd->reply);
        reply_null(cmd->reply);
        reply_null_array(cmd->reply);
        return;
    }
    reply_stream_id(cmd->reply, xgroup_pending_at(group, 0)->id);
    reply_stream_id(cmd->reply, xgroup_pending_at(group, count - 1)->id);
    uint32_t mark = reply_mark(cmd->reply);
    for (uint32_t i = 0; i < group->consumers.count; i++) {
        const XConsumer *consumer = &group->consumers.items[i];
        if (consumer->pending == 0) continue;
        reply_array(cmd->reply, 2);
        reply_bulk(cmd->reply, blob_slice(consumer->name));
        reply_bulk_format(cmd->reply, "%" PRIu32, consumer->pending);
        owners++;
    }
    reply_array_at(cmd->reply, mark, owners);
}

typedef struct PendingRange {
    StreamId low, high;
    int64_t count, idle_ms;
    uint32_t consumer; /* argument; 0: all */
} PendingRange;

/* [IDLE ms] start end count [consumer] */
static bool read_pending_range(Cmd *cmd, PendingRange *range)
{
    uint32_t at = 3;
    *range = (PendingRange){0};
    if (slice_is(cmd->argv[3], "idle")) {
        if (!cmd_integer(cmd, 4, &range->idle_ms)) return false;
        if (cmd->argc < 8) {
            cmd_reply_syntax(cmd);
            return false;
        }
        at += 2;
    }
    if (!cmd_integer(cmd, at + 2, &range->count)) return false;
    if (at + 3 < cmd->argc) range->consumer = at + 3;
    return cmd_stream_bound(cmd, cmd->argv[at], STREAM_LOW, &range->low) &&
           cmd_stream_bound(cmd, cmd->argv[at + 1], STREAM_HIGH, &range->high);
}

static void reply_pending_range(Cmd *cmd, XGroup *group, const PendingRange *range)
{
    uint32_t mark = reply_mark(cmd->reply), found = 0, at = xgroup_seek(group, range->low);
    const XConsumer *only =
        range->consumer ? xgroup_consumer(group, cmd->argv[range->consumer]) : NULL;
    bool nobody = range->consumer && !only;
    for (; !nobody && at < group->pending.count && found < range->count; at++) {
        const XPending *pending = xgroup_pending_at(group, at);
        int64_t idle = (int64_t)(cmd->now_ms - pending->given_ms);
        if (xstream_id_compare(pending->id, range->high) > 0) break;
        if ((only && pending->consumer != only->number) ||
            (range->idle_ms != 0 && idle < range->idle_ms))
            continue;
        reply_array(cmd->reply, 4);
        reply_stream_id(cmd->reply, pending->id);
        reply_bulk(cmd->reply, blob_slice(xgroup_owner(group, pending)->name));
        reply_integer(cmd->reply, idle < 0 ? 0 : idle);
        reply_integer(cmd->reply, (int64_t)pending->times);
        found++;
    }
    reply_array_at(cmd->reply, mark, found);
}

/* XPENDING key group [[IDLE ms] start end count [consumer]] */
void cmd_xpending(Cmd *cmd)
{
    PendingRange range;
    Stream *stream;
    if (cmd->argc != 3 && (cmd->argc < 6 || cmd->argc > 9)) {
        cmd_reply_syntax(cmd);
        return;
    }
    if (cmd->argc > 3 && !read_pending_range(cmd, &range)) return;
    XGroup *group = cmd_group(cmd, &stream);
    if (!group) return;
    if (cmd->argc == 3) reply_pending_summary(cmd, group);
    else reply_pending_range(cmd, group, &range);
}
