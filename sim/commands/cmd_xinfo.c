/* cmd_xinfo.c -- XINFO (redis-server 7.0: t_stream.c). */
#include "sim/commands/cmd_stream.h"

static const Key *find_stream(Cmd *cmd)
{
    bool wrong;
    const Key *key = cmd_lookup_type(cmd, cmd->argv[2], VALUE_STREAM, &wrong);
    if (!key && !wrong) reply_error(cmd->reply, "ERR no such key");
    return key;
}

static void reply_field(Reply *reply, const char *name, int64_t value)
{
    reply_bulk_text(reply, name);
    reply_integer(reply, value);
}

static void reply_id_field(Reply *reply, const char *name, StreamId id)
{
    reply_bulk_text(reply, name);
    reply_stream_id(reply, id);
}

static void reply_known(Reply *reply, const char *name, bool known, int64_t value)
{
    reply_bulk_text(reply, name);
    if (known) reply_integer(reply, value);
    else reply_null(reply);
}

/* streamReplyWithCGLag: entries that nobody has got yet, where that can be told. */
static void reply_read_and_lag(Reply *reply, Stream *stream, const XGroup *group)
{
    int64_t added = (int64_t)xstream_history(stream)->added, read = group->read;
    if (read == XGROUP_READ_UNKNOWN || xstream_has_gap(stream, group->last))
        read = xstream_ordinal(stream, group->last);
    reply_known(reply, "entries-read", group->read != XGROUP_READ_UNKNOWN, group->read);
    reply_known(reply, "lag", added == 0 || read != XGROUP_READ_UNKNOWN,
                added == 0 ? 0 : added - read);
}

void cmd_xinfo_groups(Cmd *cmd)
{
    const Key *key = find_stream(cmd);
    if (!key) return;
    const XGroups *groups = xstream_groups(key->value.u.stream);
    reply_array(cmd->reply, groups->count);
    for (uint32_t i = 0; i < groups->count; i++) {
        const XGroup *group = &groups->items[i];
        reply_map(cmd->reply, 6);
        reply_bulk_text(cmd->reply, "name");
        reply_bulk(cmd->reply, blob_slice(group->name));
        reply_field(cmd->reply, "consumers", group->consumers.count);
        reply_field(cmd->reply, "pending", group->pending.count);
        reply_id_field(cmd->reply, "last-delivered-id", group->last);
        reply_read_and_lag(cmd->reply, key->value.u.stream, group);
    }
}

void cmd_xinfo_consumers(Cmd *cmd)
{
    const Key *key = find_stream(cmd);
    if (!key) return;
    const XGroup *group = xgroup_find(xstream_groups(key->value.u.stream), cmd->argv[3]);
    if (!group) {
        reply_error(cmd->reply, "NOGROUP No such consumer group '%.*s' for key name '%.*s'",
                    (int)cmd->argv[3].size, cmd->argv[3].chars, (int)cmd->argv[2].size,
                    cmd->argv[2].chars);
        return;
    }
    reply_array(cmd->reply, group->consumers.count);
    for (uint32_t i = 0; i < group->consumers.count; i++) {
        const XConsumer *consumer = &group->consumers.items[i];
        reply_map(cmd->reply, 3);
        reply_bulk_text(cmd->reply, "name");
        reply_bulk(cmd->reply, blob_slice(consumer->name));
        reply_field(cmd->reply, "pending", consumer->pending);
        reply_field(cmd->reply, "idle",
                    cmd->now_ms > consumer->seen_ms ? (int64_t)(cmd->now_ms - consumer->seen_ms)
                                                    : 0);
    }
}

/* --- XINFO STREAM key [FULL [COUNT n]] --- */

/* Pending entries of one consumer, or with their consumers those of all (NULL). */
static void reply_pending(Reply *reply, const XGroup *group, const XConsumer *only, uint64_t most)
{
    uint32_t found = 0;
    reply_bulk_text(reply, "pending");
    uint32_t mark = reply_mark(reply);
    for (uint32_t i = 0; i < group->pending.count && (most == 0 || found < most); i++) {
        const XPending *pending = &group->pending.items[i];
        if (only && pending->consumer != only->number) continue;
        reply_array(reply, only ? 3 : 4);
        reply_stream_id(reply, pending->id);
        if (!only) reply_bulk(reply, blob_slice(xgroup_owner(group, pending)->name));
        reply_integer(reply, (int64_t)pending->given_ms);
        reply_integer(reply, (int64_t)pending->times);
        found++;
    }
    reply_array_at(reply, mark, found);
}

static void reply_whole_group(Reply *reply, Stream *stream, const XGroup *group, uint64_t most)
{
    reply_map(reply, 7);
    reply_bulk_text(reply, "name");
    reply_bulk(reply, blob_slice(group->name));
    reply_id_field(reply, "last-delivered-id", group->last);
    reply_read_and_lag(reply, stream, group);
    reply_field(reply, "pel-count", group->pending.count);
    reply_pending(reply, group, NULL, most);
    reply_bulk_text(reply, "consumers");
    reply_array(reply, group->consumers.count);
    for (uint32_t i = 0; i < group->consumers.count; i++) {
        const XConsumer *consumer = &group->consumers.items[i];
        reply_map(reply, 4);
        reply_bulk_text(reply, "name");
        reply_bulk(reply, blob_slice(consumer->name));
        reply_field(reply, "seen-time", (int64_t)consumer->seen_ms);
        reply_field(reply, "pel-count", consumer->pending);
        reply_pending(reply, group, consumer, most);
    }
}

static void reply_end(Cmd *cmd, const char *name, const StreamEntry *entry)
{
    reply_bulk_text(cmd->reply, name);
    if (entry) reply_stream_entry(cmd, entry);
    else reply_null(cmd->reply);
}

void cmd_xinfo_stream(Cmd *cmd)
{
    int64_t most = 10;
    bool full = cmd->argc > 3, fits = cmd->argc == 3 || cmd->argc == 4 || cmd->argc == 6;
    const Key *key = find_stream(cmd);
    if (!key) return;
    if (!fits || (full && !slice_is(cmd->argv[3], "full")) ||
        (cmd->argc == 6 && !slice_is(cmd->argv[4], "count"))) {
        reply_bad_subcommand(cmd, "XINFO");
        return;
    }
    if (cmd->argc == 6 && !cmd_integer(cmd, 5, &most)) return;
    if (most < 0) most = 10;
    Reply *reply = cmd->reply;
    Stream *stream = key->value.u.stream;
    const StreamHistory *history = xstream_history(stream);
    const StreamEntry *first = xstream_first(stream);
    const XGroups *groups = xstream_groups(stream);
    reply_map(reply, full ? 9 : 10);
    reply_field(reply, "length", xstream_count(stream));
    reply_field(reply, "radix-tree-keys", xstream_nodes(stream));
    reply_field(reply, "radix-tree-nodes", xstream_tree_nodes(stream));
    reply_id_field(reply, "last-generated-id", history->last);
    reply_id_field(reply, "max-deleted-entry-id", history->max_deleted);
    reply_field(reply, "entries-added", (int64_t)history->added);
    reply_id_field(reply, "recorded-first-entry-id", first ? first->id : (StreamId){0});
    if (!full) {
        reply_field(reply, "groups", groups->count);
        reply_end(cmd, "first-entry", first);
        reply_end(cmd, "last-entry", xstream_last(stream));
        return;
    }
    reply_bulk_text(reply, "entries");
    reply_stream_range(cmd, stream, (StreamId){0}, XSTREAM_ID_MAX, (uint64_t)most);
    reply_bulk_text(reply, "groups");
    reply_array(reply, groups->count);
    for (uint32_t i = 0; i < groups->count; i++)
        reply_whole_group(reply, stream, &groups->items[i], (uint64_t)most);
}
