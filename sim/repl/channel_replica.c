/* channel_replica.c -- a full synchronization over two connections, at the replica (protocol.md §13.3, §13.5).
 *
 * The RDB file arrives on a second connection, the RDB channel. The main connection carries the stream from the
 * offset of that file, and the replica buffers it until it has loaded the file.
 *
 *     main:     PSYNC -> USE_CHANNEL                      Valkey: PSYNC -> CONTINUE      stream ...
 *     channel:           connect, CONF -> CONF_OK, PSYNC -> FULLRESYNC, RDB ...          close
 *
 * Simplified: the replica starts to load only when the main connection has its CONTINUE, too. */
#include "sim/cluster/log/logevent.h"
#include "sim/config/rule.h"
#include "sim/repl/repl_state.h"
#include "sim/repl/stop_points.h"

/* The block size in which a replica buffers the replication stream while it receives an RDB on a second connection. */
#define BLOCK_OF_VALKEY 20464
#define BLOCK_OF_REDIS  1048560

void repl_set_channel(Repl *repl, bool is_enabled, uint64_t buffer_limit)
{
    repl->is_channel_enabled = is_enabled;
    repl->buffer_limit = buffer_limit;
}

ReplChannel channel_kind(const Repl *repl, const NodeEnv *env)
{
    if (!repl->is_channel_enabled) return CHANNEL_NONE;
    if (rule_on(env->rules, RULE_DUAL_CHANNEL)) return CHANNEL_VALKEY;
    return rule_on(env->rules, RULE_RDB_CHANNEL) ? CHANNEL_REDIS : CHANNEL_NONE;
}

static void close_channel(Repl *repl, NodeEnv *env)
{
    if (repl->channel.link != LINK_NONE) repl_close(repl, repl->channel.link, env);
    repl->channel.link = LINK_NONE;
}

/* --- the buffer --- */

static uint64_t block_size(const Repl *repl)
{
    return repl->channel.kind == CHANNEL_VALKEY ? BLOCK_OF_VALKEY : BLOCK_OF_REDIS;
}

static uint64_t limit_of(const Repl *repl)
{
    return repl->buffer_limit > 0 ? repl->buffer_limit : repl->cfg.output[OUTPUT_REPLICA].hard;
}

/* Returns how many stream bytes a replica buffers in a full sync: it stops after the first block above its limit. */
static uint64_t capacity(const Repl *repl)
{
    if (limit_of(repl) == 0) return UINT64_MAX;
    return (limit_of(repl) / block_size(repl) + 1) * block_size(repl);
}

static uint64_t unread(const Repl *repl)
{
    return repl->channel.bytes > capacity(repl) ? repl->channel.bytes - capacity(repl) : 0;
}

uint64_t repl_buffer_size(const Repl *repl)
{
    uint64_t block = block_size(repl), read = repl->channel.bytes - unread(repl);
    return (read + block - 1) / block * block;
}

bool repl_buffers_link(const Repl *repl, LinkId link)
{
    return repl->channel.kind != CHANNEL_NONE && link == repl->link;
}

uint64_t repl_unread(const Repl *repl, LinkId link)
{
    return repl_buffers_link(repl, link) ? unread(repl) : 0;
}

static void buffer_stream(Repl *repl, const ReplMsg *msg, NodeEnv *env)
{
    ReplMsg copy = *msg;
    copy.content = blob_copy(env->mem, blob_slice(msg->content));
    array_push(env->mem, &repl->channel.buffer, copy);
    bool was_full = unread(repl) > 0;
    repl->channel.bytes += msg->stream;
    if (!was_full && unread(repl) > 0)
        LOG_EVENT(env, LOG_CHANNEL_BUFFER_FULL, .numbers = {(int64_t)limit_of(repl)});
    if (repl_buffer_size(repl) > repl->buffer_peak) repl->buffer_peak = repl_buffer_size(repl);
}

static void drop_last(RdbChannel *channel, Mem *mem)
{
    ReplMsg *last = &channel->buffer.items[--channel->buffer.count];
    channel->bytes -= last->stream;
    blob_free(mem, &last->content);
}

void channel_free(Repl *repl, Mem *mem)
{
    while (repl->channel.buffer.count > 0) drop_last(&repl->channel, mem);
    array_deinit(mem, &repl->channel.buffer);
    repl->channel = (RdbChannel){.link = LINK_NONE};
}

bool channel_finish(Repl *repl, NodeEnv *env)
{
    if (repl->channel.kind == CHANNEL_NONE) return true;
    LOG_EVENT(env, LOG_CHANNEL_BUFFER_APPLIED);
    bool is_connected = !repl->channel.is_main_closed;
    close_channel(repl, env);
    for (uint32_t i = 0; i < repl->channel.buffer.count; i++)
        follow_on_stream(repl, &repl->channel.buffer.items[i], env);
    if (repl->channel.buffer.count > 0) stop_points_reach(repl, STOP_ON_STREAMING, env);
    channel_free(repl, env->mem);
    return is_connected;
}

/* --- the connections --- */

void channel_begin(Repl *repl, const ReplMsg *msg, NodeEnv *env)
{
    LOG_EVENT(env, LOG_CHANNEL_BEGUN);
    repl->step = FOLLOW_CHANNEL;
    repl->channel = (RdbChannel){.kind = msg->channel,
                                 .link = LINK_NONE,
                                 .main_client = msg->client,
                                 .has_stream = msg->channel == CHANNEL_REDIS};
    repl_wish(repl, (ReplWish){.kind = REPL_WISH_OPEN, .addr = repl->primary_addr}, env);
}

void channel_on_link_up(Repl *repl, NodeEnv *env)
{
    ReplMsg conf = follow_conf(repl, env);
    conf.is_rdb_channel = true;
    conf.channel = repl->channel.kind;
    repl_send(repl, repl->channel.link, conf, env);
    stop_points_reach(repl, STOP_BEFORE_RDB_CHANNEL, env); /* stops here if DEBUG REPL-PAUSE asks */
}

void channel_stop(Repl *repl, NodeEnv *env)
{
    if (repl->channel.kind == CHANNEL_NONE) return;
    LOG_EVENT(env, LOG_CHANNEL_ABORTED);
    close_channel(repl, env);
    channel_free(repl, env->mem);
}

static void retry(Repl *repl, NodeEnv *env)
{
    bool was_transferring = repl->state == REPL_SYNC;
    if (was_transferring) LOG_EVENT(env, LOG_TRANSFER_FAILED);
    follow_give_up(repl, env);
    if (was_transferring) follow_connect(repl, env);
}

void channel_on_link_down(Repl *repl, NodeEnv *env)
{
    repl->channel.link = LINK_NONE;
    if (!repl->is_copy_waiting && !repl->has_copy) retry(repl, env);
}

/* Handles the loss of the main connection in a dual-channel sync. A replica that is loading, or whose buffer is full,
 * notices it only after the load. It keeps what its socket has received; the rest of the stream is lost. */
void channel_on_main_down(Repl *repl, NodeEnv *env)
{
    repl->link = LINK_NONE;
    if (unread(repl) == 0 && !repl->has_copy) {
        retry(repl, env);
        return;
    }
    while (unread(repl) > REPL_SOCKET_BYTES) drop_last(&repl->channel, env->mem);
    repl->channel.is_main_closed = true;
}

bool channel_awaits_stream(const Repl *repl)
{
    return repl->channel.kind != CHANNEL_NONE && !repl->channel.has_stream;
}

/* Handles FULLRESYNC on the RDB channel. Valkey then sends PSYNC with the RDB's offset on the main connection. */
static void on_fullresync(Repl *repl, const ReplMsg *msg, NodeEnv *env)
{
    follow_on_fullresync(repl, msg);
    if (repl->channel.kind != CHANNEL_VALKEY) return;
    LOG_EVENT(env, LOG_CHANNEL_PSYNC_TRIED, .texts = {repl_history_text(&msg->history).chars},
              .numbers = {(int64_t)msg->offset + 1});
    ReplMsg psync = {.kind = REPLMSG_PSYNC,
                     .history = msg->history,
                     .offset = msg->offset + 1,
                     .client = msg->client};
    repl_send(repl, repl->link, psync, env);
}

/* Closes the RDB channel once the RDB has arrived and the stream has begun. That ends the primary's child process. */
static void close_if_complete(Repl *repl, NodeEnv *env)
{
    bool has_file = repl->is_copy_waiting || repl->has_copy;
    if (has_file && repl->channel.has_stream) close_channel(repl, env);
}

void channel_on_message(Repl *repl, const ReplMsg *msg, NodeEnv *env)
{
    repl->last_io_s = repl_now_s(env);
    if (msg->kind == REPLMSG_CONF_OK) {
        ReplMsg psync = {.kind = REPLMSG_PSYNC, .client = repl->channel.main_client};
        repl_send(repl, repl->channel.link, psync, env);
    } else if (msg->kind == REPLMSG_FULLRESYNC) {
        on_fullresync(repl, msg, env);
    } else if (msg->kind == REPLMSG_RDB) {
        repl->stats.received += msg->bytes;
        follow_on_rdb(repl, msg, env);
        close_if_complete(repl, env);
    } else if (msg->kind == REPLMSG_NOAUTH || msg->kind == REPLMSG_NOLINK) {
        retry(repl, env);
    }
}

/* Handles the main connection during a dual-channel sync. Its messages do not restart the timer of repl-timeout. */
void channel_on_main_message(Repl *repl, const ReplMsg *msg, NodeEnv *env)
{
    if (msg->kind == REPLMSG_STREAM) {
        repl->stats.received += msg->bytes;
        buffer_stream(repl, msg, env);
    } else if (msg->kind == REPLMSG_CONTINUE) {
        LOG_EVENT(env, LOG_CHANNEL_CONTINUED);
        repl->channel.has_stream = true;
        close_if_complete(repl, env);
        follow_open_if_due(repl, env);
    } else if (msg->kind != REPLMSG_NEWLINE) {
        retry(repl, env); /* the primary has refused to stream from the offset of the RDB */
    }
}
