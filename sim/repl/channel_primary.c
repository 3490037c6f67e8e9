/* channel_primary.c -- a full synchronization over two connections, at the primary (protocol.md §13.3, §13.5).
 *
 * The RDB channel, which carries only the RDB, goes through the phases of an ordinary full synchronization, and
 * ends instead of going online. The main connection is in ATTACH_BUFFERING from the fork until its first ACK.
 *
 * In Redis the main connection is a replica from the start, and the channel names it. In Valkey the main connection
 * remains a plain client, and later sends a second PSYNC that names the channel. */
#include "sim/cluster/log/logevent.h"
#include "sim/repl/repl_state.h"

static Attached *find_client(Repl *repl, uint32_t client)
{
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        if (repl->attached.items[i].client == client) return &repl->attached.items[i];
    }
    return NULL;
}

bool channel_is_agreed(const Repl *repl, const Attached *attached, const NodeEnv *env)
{
    return attached->channel != CHANNEL_NONE && attached->channel == channel_kind(repl, env) &&
           repl->cfg.repl_diskless;
}

void channel_offer(Repl *repl, Attached *attached, NodeEnv *env)
{
    LOG_EVENT(env, LOG_CHANNEL_OFFERED, .addr = attached->addr);
    attached->since_s = repl_now_s(env);
    if (attached->channel == CHANNEL_REDIS) {
        repl->stats.full++;
        attached->phase = ATTACH_WAIT_CHANNEL;
        sync_need_backlog(repl, env);
    }
    ReplMsg reply = {
        .kind = REPLMSG_USE_CHANNEL, .channel = attached->channel, .client = attached->client};
    repl_send(repl, attached->link, reply, env);
}

void channel_on_request(Repl *repl, Attached *channel, const ReplMsg *msg, NodeEnv *env)
{
    const Attached *main_link = find_client(repl, msg->client);
    channel->main_client = msg->client;
    if (channel->channel == CHANNEL_VALKEY) {
        repl->stats.full++;
    } else if (!main_link || main_link->phase != ATTACH_WAIT_CHANNEL) {
        repl_send(repl, channel->link, (ReplMsg){.kind = REPLMSG_NOLINK}, env);
        return;
    }
    sync_ask(repl, channel, env);
}

void channel_on_fork(Repl *repl, Attached *channel, NodeEnv *env)
{
    LOG_EVENT(env, LOG_CHANNEL_OFFSET_SENT, .addr = channel->addr,
              .numbers = {(int64_t)channel->sent, channel->client});
    if (channel->channel != CHANNEL_REDIS) return;
    Attached *main_link = find_client(repl, channel->main_client);
    channel->is_claimed = true;
    if (!main_link) return;
    main_link->phase = ATTACH_BUFFERING;
    main_link->sent = channel->sent;
    main_link->since_s = repl_now_s(env);
}

bool channel_claim(Repl *repl, uint32_t client)
{
    Attached *channel = client != 0 ? find_client(repl, client) : NULL;
    if (!channel || !channel->is_rdb_channel) return false;
    channel->is_claimed = true;
    return true;
}

bool channel_is_open_for(const Repl *repl, const Attached *main_link)
{
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        const Attached *other = &repl->attached.items[i];
        if (other->is_rdb_channel && other->main_client == main_link->client) return true;
    }
    return false;
}

uint32_t channel_unclaimed_count(const Repl *repl)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        const Attached *attached = &repl->attached.items[i];
        count +=
            attached->is_rdb_channel && attached->phase == ATTACH_SENDING && !attached->is_claimed;
    }
    return count;
}
