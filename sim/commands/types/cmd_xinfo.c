/* cmd_xinfo.c -- XINFO (redis-server 7.0: t_stream.c). */
#include "sim/commands/types/cmd_stream.h"

#include "sim/config/rule.h"
#include "sim/commands/types/stream_lag.h"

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
static void reply_read_and_lag(Cmd *cmd, Stream *stream, const XGroup *group)
{
    int64_t lag;
    bool is_known = stream_lag(group, stream, cmd->rules, &lag);
    reply_known(cmd->reply, "entries-read", group->read != XGROUP_READ_UNKNOWN, group->read);
    reply_known(cmd->reply, "lag", is_known, lag);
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
        reply_read_and_lag(cmd, key->value.u.stream, group);
    }
}

static int64_t time_since(const Cmd *cmd, uint64_t then_ms)
{
    return cmd->now_ms > then_ms ? (int64_t)(cmd->now_ms - then_ms) : 0;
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
    bool has_active = rule_on(cmd->rules, RULE_NEWER_STREAMS);
    reply_array(cmd->reply, group->consumers.count);
    for (uint32_t i = 0; i < group->consumers.count; i++) {
        const XConsumer *consumer = &group->consumers.items[i];
        reply_map(cmd->reply, 3 + has_active);
        reply_bulk_text(cmd->reply, "name");
        reply_bulk(cmd->reply, blob_slice(consumer->name));
        reply_field(cmd->reply, "pending", consumer->pending);
        int64_t active_ms = xconsumer_active_ms(consumer);
        reply_field(cmd->reply, "idle", time_since(cmd, consumer->seen_ms));
        if (has_active)
            reply_field(cmd->reply, "inactive",
                        active_ms < 0 ? -1 : time_since(cmd, (uint64_t)active_ms));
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
        const XPending *pending = xgroup_pending_at(group, i);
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

static void reply_whole_group(Cmd *cmd, Stream *stream, const XGroup *group, uint64_t most)
{
    Reply *reply = cmd->reply;
    bool has_active = rule_on(cmd->rules, RULE_NEWER_STREAMS);
    reply_map(reply, 7);
    reply_bulk_text(reply, "name");
    reply_bulk(reply, blob_slice(group->name));
    reply_id_field(reply, "last-delivered-id", group->last);
    reply_read_and_lag(cmd, stream, group);
    reply_field(reply, "pel-count", group->pending.count);
    reply_pending(reply, group, NULL, most);
    reply_bulk_text(reply, "consumers");
    reply_array(reply, group->consumers.count);
    for (uint32_t i = 0; i < group->consumers.count; i++) {
        const XConsumer *consumer = &group->consumers.items[i];
        reply_map(reply, 4 + has_active);
        reply_bulk_text(reply, "name");
        reply_bulk(reply, blob_slice(consumer->name));
        reply_field(reply, "seen-time", (int64_t)consumer->seen_ms);
        if (has_active) reply_field(reply, "active-time", xconsumer_active_ms(consumer));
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

/* Idempotent producers are not simulated, so every stream has the defaults and has seen none. */
static const struct {
    const char *name;
    int64_t value;
} producer_fields[] = {{"idmp-duration", 100}, {"idmp-maxsize", 100}, {"pids-tracked", 0},
                       {"iids-tracked", 0},    {"iids-added", 0},     {"iids-duplicates", 0}};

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
    uint32_t producers =
        rule_on(cmd->rules, RULE_STREAMS_OF_REDIS) ? ARRAY_LENGTH(producer_fields) : 0;
    reply_map(reply, (full ? 9 : 10) + producers);
    reply_field(reply, "length", xstream_count(stream));
    reply_field(reply, "radix-tree-keys", xstream_nodes(stream));
    /* Redis 8.12 stores the leaves of the tree in their parents. */
    uint32_t leaves = rule_on(cmd->rules, RULE_COMMANDS_OF_REDIS_8_12) ? xstream_nodes(stream) : 0;
    reply_field(reply, "radix-tree-nodes", xstream_tree_nodes(stream) - leaves);
    reply_id_field(reply, "last-generated-id", history->last);
    reply_id_field(reply, "max-deleted-entry-id", history->max_deleted);
    reply_field(reply, "entries-added", (int64_t)history->added);
    reply_id_field(reply, "recorded-first-entry-id", first ? first->id : (StreamId){0});
    for (uint32_t i = 0; i < producers; i++)
        reply_field(reply, producer_fields[i].name, producer_fields[i].value);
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
        reply_whole_group(cmd, stream, &groups->items[i], (uint64_t)most);
}
