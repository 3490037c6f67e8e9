/* stream_lag.c -- see stream_lag.h. */
#include "sim/commands/types/stream_lag.h"

#include "sim/config/rule.h"

static bool is_before(StreamId a, StreamId b)
{
    return xstream_id_compare(a, b) < 0;
}

/* Returns true if XDEL may have removed an entry at or after `from`. Redis 7.0 ignores any before the first entry. */
static bool has_gap(Stream *stream, StreamId from, const Rules *rules)
{
    if (!rule_on(rules, RULE_NEWER_STREAMS)) return xstream_has_gap(stream, from);
    StreamId deleted = xstream_history(stream)->max_deleted;
    return xstream_count(stream) > 0 && is_before((StreamId){0}, deleted) &&
           !is_before(deleted, from);
}

static int64_t ordinal(Stream *stream, StreamId id, const Rules *rules)
{
    const StreamHistory *history = xstream_history(stream);
    bool is_hidden = rule_on(rules, RULE_NEWER_STREAMS) && history->added > 0 &&
                     xstream_count(stream) > 0 && is_before((StreamId){0}, id) &&
                     is_before(id, history->max_deleted);
    return is_hidden ? XGROUP_READ_UNKNOWN : xstream_ordinal(stream, id);
}

void stream_lag_advance(XGroup *group, Stream *stream, StreamId id, const Rules *rules)
{
    bool is_next = rule_on(rules, RULE_NEWER_STREAMS)
                       ? !is_before(group->last, xstream_first(stream)->id) &&
                             !has_gap(stream, group->last, rules)
                       : !has_gap(stream, id, rules);
    if (group->read != XGROUP_READ_UNKNOWN && is_next) group->read++;
    else group->read = ordinal(stream, id, rules);
    group->last = id;
}

static bool is_behind_first(const XGroup *group, Stream *stream)
{
    const StreamEntry *first = xstream_first(stream);
    return !first || is_before(group->last, first->id);
}

/* True if the group has read none of the entries in the stream, and no entry after the first one was deleted. */
static bool is_all_unread(const XGroup *group, Stream *stream)
{
    const StreamEntry *first = xstream_first(stream);
    return !first || (is_before(group->last, first->id) &&
                      is_before(xstream_history(stream)->max_deleted, first->id));
}

bool stream_lag(const XGroup *group, Stream *stream, const Rules *rules, int64_t *lag)
{
    int64_t added = (int64_t)xstream_history(stream)->added, read = group->read;
    if (added == 0 || (rule_on(rules, RULE_STREAMS_OF_REDIS) && is_all_unread(group, stream))) {
        *lag = added == 0 ? 0 : xstream_count(stream);
        return true;
    }
    if (read == XGROUP_READ_UNKNOWN || has_gap(stream, group->last, rules))
        read = ordinal(stream, group->last, rules);
    else if (rule_on(rules, RULE_COMMANDS_OF_VALKEY_9_2) && is_behind_first(group, stream))
        read = added - xstream_count(stream);
    *lag = added - read;
    return read != XGROUP_READ_UNKNOWN;
}
