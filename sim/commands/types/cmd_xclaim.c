/* cmd_xclaim.c -- XCLAIM and XAUTOCLAIM: pending entries go to another consumer (redis-server 7.0: t_stream.c). */
#include "sim/commands/types/cmd_stream.h"

#include "sim/config/rule.h"

#define CLAIM_COUNT    100 /* of XAUTOCLAIM, unless given */
#define CLAIM_ATTEMPTS 10  /* entries looked at for each that may be claimed */
#define CLAIM_MOST     (INT64_MAX / 16)
#define CLAIM_MEMORY (1LL << 40) /* simplified: more do not fit into the memory of a real server */

#define ENTRY_ELEMENTS 5 /* of a listpack, for an entry with one field */

typedef struct Claim {
    int64_t idle_ms; /* pending entries that were given at least so long ago */
    int64_t given_ms;
    int64_t times; /* -1: one more */
    bool force, just_id;
} Claim;

/* A real server passes over what stands before it in its node. */
static const StreamEntry *entry_with(Cmd *cmd, const Stream *stream, StreamId id)
{
    StreamPlace place = xstream_seek(stream, id);
    work_add(cmd_work(cmd), WORK_PASSED, (uint64_t)place.entry * ENTRY_ELEMENTS);
    const StreamEntry *entry = xstream_next(stream, &place);
    return entry && xstream_id_compare(entry->id, id) == 0 ? entry : NULL;
}

/* An entry that is gone cannot be claimed, and is no longer pending. */
static void forget(Cmd *cmd, XGroup *group, XPending *pending)
{
    propagate_pending(cmd, cmd->argv[1], group, pending);
    xgroup_remove_pending(group, pending, cmd->mem);
    cmd->dirty++;
}

/* The entry is given to the consumer of argument 3, and is in the reply. */
static void take(Cmd *cmd, XGroup *group, XPending *pending, const StreamEntry *entry,
                 const Claim *claim)
{
    bool added;
    cmd_give_pending(cmd, group, pending, cmd_consumer(cmd, group, cmd->argv[3], &added));
    pending->given_ms = (uint64_t)claim->given_ms;
    if (claim->times >= 0) pending->times = (uint64_t)claim->times;
    else if (!claim->just_id) pending->times++;
    if (claim->just_id) reply_stream_id(cmd->reply, entry->id);
    else reply_stream_entry(cmd, entry);
    propagate_pending(cmd, cmd->argv[1], group, pending);
    cmd->dirty++;
}

/* Redis 7.0 creates the consumer only when it claims an entry. */
static void see_consumer(Cmd *cmd, XGroup *group)
{
    bool added;
    if (rule_on(cmd->rules, RULE_NEWER_STREAMS)) cmd_consumer(cmd, group, cmd->argv[3], &added);
}

static bool is_idle(const Cmd *cmd, const XPending *pending, const Claim *claim)
{
    return claim->idle_ms <= 0 || (int64_t)(cmd->now_ms - pending->given_ms) >= claim->idle_ms;
}

static bool read_claim_number(Cmd *cmd, uint32_t at, const char *what, int64_t *value)
{
    if (slice_integer(cmd->argv[at], value)) return true;
    reply_error(cmd->reply, "ERR Invalid %s argument for XCLAIM", what);
    return false;
}

/* [IDLE ms] [TIME unix-ms] [RETRYCOUNT n] [FORCE] [JUSTID] [LASTID id], from argument `at` on */
static bool read_claim(Cmd *cmd, uint32_t at, Claim *claim, StreamId *last)
{
    for (; at < cmd->argc; at++) {
        Slice word = cmd->argv[at];
        bool more = at + 1 < cmd->argc;
        if (slice_is(word, "force")) {
            claim->force = true;
        } else if (slice_is(word, "justid")) {
            claim->just_id = true;
        } else if (more && slice_is(word, "idle")) {
            if (!read_claim_number(cmd, ++at, "IDLE option", &claim->given_ms)) return false;
            claim->given_ms = (int64_t)(cmd->now_ms - (uint64_t)claim->given_ms);
        } else if (more && slice_is(word, "time")) {
            if (!read_claim_number(cmd, ++at, "TIME option", &claim->given_ms)) return false;
        } else if (more && slice_is(word, "retrycount")) {
            if (!read_claim_number(cmd, ++at, "RETRYCOUNT option", &claim->times)) return false;
        } else if (more && slice_is(word, "lastid")) {
            if (!cmd_stream_id(cmd, cmd->argv[++at], last)) return false;
        } else {
            reply_error(cmd->reply, "ERR Unrecognized XCLAIM option '%.*s'", (int)word.size,
                        word.chars);
            return false;
        }
    }
    bool is_past = claim->given_ms >= 0 && claim->given_ms <= (int64_t)cmd->now_ms;
    if (!is_past) claim->given_ms = (int64_t)cmd->now_ms;
    return true;
}

/* XCLAIM key group consumer min-idle-time id ... [options] */
void cmd_xclaim(Cmd *cmd)
{
    Claim claim = {.times = -1, .given_ms = -1};
    StreamId id, last = {0};
    Stream *stream;
    uint32_t end = 5, found = 0;
    XGroup *group = cmd_group(cmd, &stream);
    if (!group || !read_claim_number(cmd, 4, "min-idle-time", &claim.idle_ms)) return;
    while (end < cmd->argc && cmd_parse_stream_id(cmd->argv[end], &id)) end++;
    if (!read_claim(cmd, end, &claim, &last)) return;
    bool moves = xstream_id_compare(last, group->last) > 0;
    if (moves) group->last = last;
    see_consumer(cmd, group);
    cmd_propagate_nothing(cmd);
    uint32_t mark = reply_mark(cmd->reply);
    uint64_t before = cmd->dirty;
    for (uint32_t i = 5; i < end && cmd_parse_stream_id(cmd->argv[i], &id); i++) {
        const StreamEntry *entry = entry_with(cmd, stream, id);
        XPending *pending = xgroup_pending(group, id);
        if (!entry && pending) forget(cmd, group, pending);
        if (!entry || (!pending && !claim.force)) continue;
        if (pending && !is_idle(cmd, pending, &claim)) continue;
        take(cmd, group, pending ? pending : xgroup_need_pending(group, id, cmd->mem), entry,
             &claim);
        found++;
    }
    reply_array_at(cmd->reply, mark, found);
    if (!moves || cmd->dirty != before) return; /* each XCLAIM tells the last ID, too */
    propagate_last(cmd, cmd->argv[1], group);
    cmd->dirty++;
}

/* [COUNT n] [JUSTID] */
static bool read_auto_options(Cmd *cmd, Claim *claim, int64_t *count)
{
    for (uint32_t i = 6; i < cmd->argc; i++) {
        if (i + 1 < cmd->argc && slice_is(cmd->argv[i], "count")) {
            if (!slice_integer(cmd->argv[++i], count) || *count < 1 || *count > CLAIM_MOST) {
                reply_error(cmd->reply, "ERR COUNT must be > 0");
                return false;
            }
        } else if (slice_is(cmd->argv[i], "justid")) {
            claim->just_id = true;
        } else {
            cmd_reply_syntax(cmd);
            return false;
        }
    }
    return true;
}

/* The reply's second part; the IDs of entries that are gone become `gone`. Returns where it ended. */
static uint32_t claim_from(Cmd *cmd, XGroup *group, const Stream *stream, uint32_t at,
                           int64_t count, const Claim *claim, Reply *gone, uint32_t *gone_count)
{
    uint32_t mark = reply_mark(cmd->reply), found = 0;
    for (int64_t tries = count * CLAIM_ATTEMPTS;
         tries > 0 && count > 0 && at < group->pending.count; tries--) {
        XPending *pending = xgroup_pending_at(group, at);
        const StreamEntry *entry = entry_with(cmd, stream, pending->id);
        if (!entry) {
            reply_stream_id(gone, pending->id);
            ++*gone_count;
            forget(cmd, group, pending); /* the next one is at this place now */
            count--;
            continue;
        }
        at++;
        if (!is_idle(cmd, pending, claim)) continue;
        take(cmd, group, pending, entry, claim);
        found++;
        count--;
    }
    reply_array_at(cmd->reply, mark, found);
    return at;
}

/* XAUTOCLAIM key group consumer min-idle-time start [COUNT n] [JUSTID] */
void cmd_xautoclaim(Cmd *cmd)
{
    Claim claim = {.times = -1, .given_ms = (int64_t)cmd->now_ms};
    int64_t count = CLAIM_COUNT;
    uint32_t gone_count = 0;
    StreamId start;
    Stream *stream;
    if (!slice_integer(cmd->argv[4], &claim.idle_ms)) {
        reply_error(cmd->reply, "ERR Invalid min-idle-time argument for XAUTOCLAIM");
        return;
    }
    if (!cmd_stream_bound(cmd, cmd->argv[5], STREAM_LOW, &start)) return;
    if (!read_auto_options(cmd, &claim, &count)) return;
    XGroup *group = cmd_group(cmd, &stream);
    if (!group) return;
    if (count > CLAIM_MEMORY) {
        reply_error(cmd->reply,
                    "ERR Insufficient memory, failed allocating transient memory, COUNT too high.");
        return;
    }
    see_consumer(cmd, group);
    cmd_propagate_nothing(cmd);
    Reply claimed = *cmd->reply,
          gone = {.out = {.mem = cmd->mem}, .protocol = cmd->reply->protocol};
    Reply *reply = cmd->reply;
    claimed.out = (Text){.mem = cmd->mem};
    cmd->reply = &claimed;
    uint32_t end = claim_from(cmd, group, stream, xgroup_seek(group, start), count, &claim, &gone,
                              &gone_count);
    cmd->reply = reply;
    reply->bulks = claimed.bulks;
    reply_array(reply, 3);
    reply_stream_id(reply,
                    end < group->pending.count ? xgroup_pending_at(group, end)->id : (StreamId){0});
    reply_raw(reply, (Slice){text_chars(&claimed.out), claimed.out.size});
    reply_array(reply, gone_count);
    reply_raw(reply, (Slice){text_chars(&gone.out), gone.out.size});
    text_deinit(&claimed.out);
    reply_deinit(&gone);
}
