/* repl_primary.c -- the side that is followed: attached replicas, PSYNC, backlog and stream
 * (protocol.md §10); full synchronisations are repl_sync.c.
 *
 * A replica can be followed too, by the replicas it had before it was demoted: it passes on what it
 * receives. */
#include "sim/cluster/log/logevent.h"
#include "sim/config/rule.h"
#include "sim/rdb/rdb_version.h"
#include "sim/repl/repl_state.h"

/* The backlog is kept in blocks: 16 KiB, and what the allocator adds to them. */
#define BACKLOG_BLOCK 20440

uint32_t primary_replica_count(const Repl *repl)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        if (repl->attached.items[i].phase != ATTACH_HANDSHAKE) count++;
    }
    return count;
}

uint32_t repl_valkey_replicas(const Repl *repl, uint8_t version_min)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        const Attached *attached = &repl->attached.items[i];
        count += attached->phase == ATTACH_ONLINE && attached->is_valkey &&
                 attached->version >= version_min;
    }
    return count;
}

void repl_assume_version(Repl *repl, const Rules *rules)
{
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        repl->attached.items[i].version = rdb_version_of(rules);
        repl->attached.items[i].is_valkey = rules_family(rules) == FAMILY_VALKEY;
    }
}

static Attached *find(Repl *repl, LinkId link)
{
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        if (repl->attached.items[i].link == link) return &repl->attached.items[i];
    }
    return NULL;
}

/* --- backlog and stream --- */

void primary_create_backlog(Repl *repl)
{
    repl->has_backlog = true;
    repl->backlog_start = repl->offset + 1;
    stream_clear(repl);
}

void primary_begin_history(Repl *repl, NodeEnv *env)
{
    repl->id = repl_draw_id(env);
    repl->id2 = (ReplHistory){{0}};
    repl->id2_end = 0;
    primary_create_backlog(repl);
    LOG_EVENT(env, LOG_BACKLOG_CREATED,
              .texts = {repl_history_text(&repl->id).chars, repl_history_text(&repl->id2).chars});
}

void primary_drop_backlog(Repl *repl)
{
    repl->has_backlog = false;
    repl->backlog_start = 0; /* its pieces go when a backlog is made anew */
}

/* Sends an online replica what it lacks. */
static void serve(Repl *repl, Attached *attached, NodeEnv *env)
{
    uint64_t from = attached->sent, missing = repl->offset - from;
    if (missing == 0) return;
    attached->sent = repl->offset;
    ReplMsg msg = {.kind = REPLMSG_STREAM,
                   .bytes = replmsg_clamp(missing),
                   .offset = repl->offset,
                   .stream = missing,
                   .data = repl->data,
                   .lineage = repl_lineage(repl),
                   .content = stream_pack(repl, from, env)};
    repl_send(repl, attached->link, msg, env);
}

/* incrementalTrimReplicationBacklog: whole blocks go, as long as enough is left without them and no
 * replica still has to get them after its copy.
 * Simplified: commands of more than 16 KB make larger blocks, up to a sixteenth of the backlog. */
static void trim_backlog(Repl *repl)
{
    uint64_t kept = repl->offset + 1 - repl->backlog_start;
    uint64_t size = repl->cfg.repl_backlog_size;
    uint64_t blocks = kept > size + BACKLOG_BLOCK ? (kept - size - 1) / BACKLOG_BLOCK : 0;
    uint64_t unsent = sync_first_unsent(repl);
    if (repl->outside > 0 && repl->outside_sent + 1 < unsent) unsent = repl->outside_sent + 1;
    if (unsent < repl->backlog_start + blocks * BACKLOG_BLOCK)
        blocks = (unsent - repl->backlog_start) / BACKLOG_BLOCK;
    repl->backlog_start += blocks * BACKLOG_BLOCK;
    stream_trim(repl);
}

void repl_send_stream(Repl *repl, NodeEnv *env)
{
    repl->has_unsent = false;
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        Attached *attached = &repl->attached.items[i];
        if (attached->phase >= ATTACH_BUFFERING) serve(repl, attached, env);
    }
    trim_backlog(repl); /* of what was still to be sent */
}

/* Bytes without commands stand for what was written before (light.h): they are sent at once. */
void primary_append(Repl *repl, uint64_t bytes, Slice commands, NodeEnv *env)
{
    if (!repl->has_backlog) return;
    repl->offset += bytes;
    stream_add(repl, bytes, commands, env);
    trim_backlog(repl);
    if (commands.size == 0) repl_send_stream(repl, env);
    else repl->has_unsent = true;
}

bool repl_has_unsent(const Repl *repl)
{
    return repl->has_unsent;
}

bool repl_has_burst(const Repl *repl)
{
    uint64_t limit = repl->cfg.output[OUTPUT_REPLICA].hard;
    for (uint32_t i = 0; limit > 0 && i < repl->attached.count; i++) {
        const Attached *attached = &repl->attached.items[i];
        if (attached->phase >= ATTACH_BUFFERING && repl->offset - attached->sent >= limit)
            return true;
    }
    return false;
}

/* --- leaving --- */

static void remove_attached(Repl *repl, uint32_t index, NodeEnv *env)
{
    repl_log_lost_replica(&repl->attached.items[index], env);
    slow_drop(&repl->attached.items[index], env->mem);
    bool was_replica = repl->attached.items[index].phase != ATTACH_HANDSHAKE;
    blob_free(env->mem, &repl->attached.items[index].held.content);
    array_remove(&repl->attached, index);
    if (was_replica && primary_replica_count(repl) == 0)
        repl->no_replicas_since_s = repl_now_s(env);
    primary_count_good(repl, env);
}

void primary_on_link_down(Repl *repl, LinkId link, NodeEnv *env)
{
    const Attached *attached = find(repl, link);
    if (!attached) return;
    bool was_channel = attached->is_rdb_channel;
    remove_attached(repl, (uint32_t)(attached - repl->attached.items), env);
    if (was_channel) sync_start_if_due(repl, env); /* its child has ended */
}

void primary_disconnect(Repl *repl, uint32_t index, NodeEnv *env)
{
    repl_close(repl, repl->attached.items[index].link, env);
    remove_attached(repl, index, env);
}

void primary_disconnect_all(Repl *repl, NodeEnv *env)
{
    repl->outside_dropped = repl->outside > 0;
    for (uint32_t i = repl->attached.count; i-- > 0;) {
        if (repl->attached.items[i].phase != ATTACH_HANDSHAKE) primary_disconnect(repl, i, env);
    }
}

void repl_drop_replica(Repl *repl, LinkId link, NodeEnv *env)
{
    const Attached *attached = find(repl, link);
    SIM_ASSERT(attached);
    LOG_EVENT(env, LOG_REPLICA_OVER_LIMIT, .addr = attached->addr);
    primary_disconnect(repl, (uint32_t)(attached - repl->attached.items), env);
}

/* --- client-output-buffer-limit (checkClientOutputBufferLimits) --- */

static Attached *replica_at(Repl *repl, uint32_t index)
{
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        Attached *attached = &repl->attached.items[i];
        if (attached->phase != ATTACH_HANDSHAKE && index-- == 0) return attached;
    }
    return NULL;
}

bool repl_is_over_limit(Repl *repl, const Rules *rules, uint32_t index, uint64_t unread,
                        NodeMs now_ms)
{
    Attached *attached = replica_at(repl, index);
    OutputLimit limit = output_limit_of_replica(&repl->cfg, rules);
    SIM_ASSERT(attached);
    if (attached->phase <= ATTACH_WAIT_START || attached->is_claimed) return false;
    uint64_t waits =
        repl->offset - attached->sent + (attached->phase >= ATTACH_BUFFERING ? unread : 0);
    return output_is_over(&limit, &attached->excess, waits, now_ms / 1000);
}

/* --- PSYNC --- */

bool primary_can_continue(const Repl *repl, const ReplHistory *id, uint64_t offset)
{
    if (repl_no_id(id)) return false;
    bool by_id = repl_same_id(id, &repl->id);
    bool by_id2 = repl_same_id(id, &repl->id2) && offset <= repl->id2_end;
    if (!by_id && !by_id2) return false;
    return repl->has_backlog && offset >= repl->backlog_start && offset <= repl->offset + 1;
}

static void begin_full_sync(Repl *repl, Attached *attached, NodeEnv *env)
{
    if (channel_is_agreed(repl, attached, env)) {
        channel_offer(repl, attached, env);
        return;
    }
    repl->stats.full++;
    sync_ask(repl, attached, env);
}

static void on_psync(Repl *repl, Attached *attached, const ReplMsg *msg, NodeEnv *env)
{
    if (attached->phase != ATTACH_HANDSHAKE) return;
    if (repl->primary != NODE_NONE && repl->state != REPL_CONNECTED) {
        repl_send(repl, attached->link, (ReplMsg){.kind = REPLMSG_NOLINK}, env);
        return;
    }
    LOG_EVENT(env, LOG_SYNC_ASKED, .addr = attached->addr);
    if (attached->is_rdb_channel) {
        channel_on_request(repl, attached, msg, env);
        return;
    }
    if (!primary_can_continue(repl, &msg->history, msg->offset)) {
        repl_log_refusal(repl, attached, msg, env);
        repl->stats.partial_err += !repl_no_id(&msg->history);
        begin_full_sync(repl, attached, env);
        return;
    }
    repl->stats.partial_ok++;
    LOG_EVENT(env, LOG_PSYNC_ACCEPTED, .addr = attached->addr,
              .numbers = {(int64_t)(repl->offset + 1 - msg->offset), (int64_t)msg->offset});
    attached->phase = channel_claim(repl, msg->client) ? ATTACH_BUFFERING : ATTACH_ONLINE;
    attached->since_s = repl_now_s(env);
    attached->sent = msg->offset - 1;
    if (attached->phase == ATTACH_ONLINE) attached->acked = msg->offset - 1;
    ReplMsg reply = {.kind = REPLMSG_CONTINUE, .history = repl->id, .data = repl->data};
    repl_send(repl, attached->link, reply, env);
    serve(repl, attached, env);
    primary_count_good(repl, env);
}

/* The first ACK after a full sync puts the replica online: now the stream since the RDB may leave.
 */
static void on_ack(Repl *repl, Attached *attached, const ReplMsg *msg, NodeEnv *env)
{
    AttachPhase before = attached->phase;
    if (before < ATTACH_SENDING) return;
    attached->phase = ATTACH_ONLINE;
    attached->since_s = repl_now_s(env);
    if (msg->offset > attached->acked) attached->acked = msg->offset;
    if (msg->fsynced > attached->fsynced) attached->fsynced = msg->fsynced;
    if (before == ATTACH_ONLINE) return;
    LOG_EVENT(env, LOG_REPLICA_ONLINE, .addr = attached->addr);
    bool pings = before != ATTACH_BUFFERING && repl->offset == 0 && repl->primary == NODE_NONE;
    if (pings && rule_on(env->rules, RULE_FIRST_ACK_PINGS))
        primary_append(repl, REPL_PING_BYTES, (Slice){0}, env);
    serve(repl, attached, env);
    primary_count_good(repl, env);
    sync_start_if_due(repl, env);
}

static void add_attached(Repl *repl, Attached attached, NodeEnv *env)
{
    attached.client = repl_next_client_id(repl);
    attached.opened_s = attached.since_s = repl_now_s(env);
    array_push(env->mem, &repl->attached, attached);
}

/* The content is the reply to AUTH, for the replica's log. */
static ReplMsg password_refusal(const Repl *repl, NodeEnv *env)
{
    const char *reply = repl->own_password.size > 0
                            ? "WRONGPASS invalid username-password pair or user is disabled."
                            : "ERR AUTH <password> called without any password configured for the "
                              "default user. Are you sure your configuration is correct?";
    return (ReplMsg){.kind = REPLMSG_NOAUTH, .content = blob_copy(env->mem, slice_of(reply))};
}

bool primary_on_message(Repl *repl, LinkId link, const ReplMsg *msg, NodeEnv *env)
{
    Attached *attached = find(repl, link);
    if (!attached) {
        bool is_first = msg->kind == REPLMSG_PING || msg->is_rdb_channel;
        if (!is_first) return false; /* late, on a link that is given up */
        add_attached(repl, (Attached){.link = link, .addr = msg->addr, .listens = msg->addr}, env);
        attached = find(repl, link);
        repl->stats.accepted++;
    }
    attached->last = msg->kind;
    if (repl->holds_handshakes && attached->phase == ATTACH_HANDSHAKE) {
        repl_hold_message(attached, msg, env->mem);
        return true;
    }
    switch (msg->kind) {
    case REPLMSG_PING: repl_send(repl, link, (ReplMsg){.kind = REPLMSG_PONG}, env); return true;
    case REPLMSG_CONF:
        attached->listens = msg->addr;
        attached->addr = msg->announced != ADDR_NONE ? msg->announced : msg->addr;
        attached->version = msg->version;
        attached->is_valkey = msg->is_valkey;
        attached->channel = msg->channel;
        attached->is_rdb_channel = msg->is_rdb_channel;
        if (!slice_equal(blob_slice(msg->content), blob_slice(repl->own_password))) {
            repl_send(repl, link, password_refusal(repl, env), env);
            return true;
        }
        repl_send(repl, link, (ReplMsg){.kind = REPLMSG_CONF_OK}, env);
        return true;
    case REPLMSG_PSYNC: on_psync(repl, attached, msg, env); return true;
    case REPLMSG_ACK: on_ack(repl, attached, msg, env); return true;
    case REPLMSG_PONG:
    case REPLMSG_CONF_OK:
    case REPLMSG_CONTINUE:
    case REPLMSG_FULLRESYNC:
    case REPLMSG_NOLINK:
    case REPLMSG_NOAUTH:
    case REPLMSG_NEWLINE:
    case REPLMSG_USE_CHANNEL:
    case REPLMSG_RDB:
    case REPLMSG_STREAM:
    case REPLMSG_KIND_COUNT: break; /* only a primary says these */
    }
    return false;
}

void primary_adopt(Repl *repl, LinkId link, const Repl *replica, NodeEnv *env)
{
    if (!repl->has_backlog) primary_create_backlog(repl);
    Attached attached = {.link = link,
                         .addr = replica->announced,
                         .listens = replica->addr,
                         .phase = ATTACH_ONLINE,
                         .version = rdb_version_of(env->rules),
                         .is_valkey = rules_family(env->rules) == FAMILY_VALKEY,
                         .sent = repl->offset,
                         .acked = repl->offset,
                         .last = REPLMSG_ACK};
    add_attached(repl, attached, env);
}

/* --- once a second --- */

/* repl-timeout: an online replica that does not acknowledge, a handshake that does not go on.
 * Simplified: how far a transfer got is not known, so it may take the time-out once more for each
 * piece. */
static bool is_silent(const Repl *repl, const Attached *attached, const NodeEnv *env)
{
    uint64_t limit_s = repl->cfg.repl_timeout_s;
    if (attached->phase == ATTACH_WAIT_START || attached->phase == ATTACH_SAVING) return false;
    if (attached->is_held || attached->phase == ATTACH_BUFFERING) return false;
    if (attached->phase <= ATTACH_WAIT_CHANNEL && channel_is_open_for(repl, attached)) return false;
    if (attached->phase == ATTACH_SENDING || attached->phase == ATTACH_SENDING_FILE)
        limit_s *= 2 + (repl->data + attached->represented) / RDB_PIECE_BYTES;
    return clock_since(repl_now_s(env), attached->since_s) > limit_s;
}

/* Suppressed while writes are paused for a manual failover, so that the offset stands still (§7).
 */
static void ping_replicas(Repl *repl, NodeEnv *env)
{
    if (repl->primary != NODE_NONE || primary_replica_count(repl) + repl->outside == 0) return;
    if (repl->cron_loops % repl->cfg.repl_ping_period_s != 0) return;
    if (repl->paused_until_ms > env->now_ms) return;
    primary_append(repl, REPL_PING_BYTES, (Slice){0}, env);
}

static void expire_backlog(Repl *repl, NodeEnv *env)
{
    if (!repl->has_backlog || repl->primary != NODE_NONE || repl->cfg.repl_backlog_ttl_s == 0)
        return;
    if (primary_replica_count(repl) + repl->outside > 0) return;
    if (clock_since(repl_now_s(env), repl->no_replicas_since_s) <= repl->cfg.repl_backlog_ttl_s)
        return;
    repl->id = repl_draw_id(env);
    repl->id2 = (ReplHistory){{0}};
    repl->id2_end = 0;
    primary_drop_backlog(repl);
    LOG_EVENT(env, LOG_BACKLOG_FREED, .numbers = {repl->cfg.repl_backlog_ttl_s});
}

void primary_cron(Repl *repl, NodeEnv *env)
{
    ping_replicas(repl, env);
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        const Attached *attached = &repl->attached.items[i];
        if (attached->phase != ATTACH_WAIT_START && attached->phase != ATTACH_SAVING) continue;
        repl_send(repl, attached->link, (ReplMsg){.kind = REPLMSG_NEWLINE}, env);
    }
    for (uint32_t i = repl->attached.count; i-- > 0;) {
        const Attached *attached = &repl->attached.items[i];
        if (!is_silent(repl, attached, env)) continue;
        if (attached->phase != ATTACH_HANDSHAKE)
            LOG_EVENT(env, LOG_REPLICA_TIMEOUT, .addr = attached->addr,
                      .texts = {attached->phase == ATTACH_ONLINE ? "streaming" : "full"});
        primary_disconnect(repl, i, env);
    }
    expire_backlog(repl, env);
    sync_end_child_if_due(repl, env);
    sync_start_if_due(repl, env);
    primary_count_good(repl, env);
}

/* --- looking --- */

uint32_t repl_replica_count(const Repl *repl)
{
    return primary_replica_count(repl);
}

ReplReplica repl_replica(const Repl *repl, uint32_t index)
{
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        const Attached *attached = &repl->attached.items[i];
        if (attached->phase == ATTACH_HANDSHAKE || index-- > 0) continue;
        return (ReplReplica){.addr = attached->addr,
                             .listens = attached->listens,
                             .link = attached->link,
                             .acked = attached->acked,
                             .ack_s = attached->since_s,
                             .online = attached->phase == ATTACH_ONLINE};
    }
    SIM_ASSERT(index < primary_replica_count(repl));
    return (ReplReplica){.link = LINK_NONE};
}

uint32_t repl_acked_by(const Repl *repl, uint64_t offset)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        const Attached *attached = &repl->attached.items[i];
        if (attached->phase == ATTACH_ONLINE && attached->acked >= offset) count++;
    }
    return count;
}

uint32_t repl_fsynced_by(const Repl *repl, uint64_t offset)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        const Attached *attached = &repl->attached.items[i];
        if (attached->phase == ATTACH_ONLINE && attached->fsynced >= offset) count++;
    }
    return count;
}

bool repl_all_acked(const Repl *repl)
{
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        const Attached *attached = &repl->attached.items[i];
        if (attached->phase != ATTACH_HANDSHAKE && attached->acked != repl->offset) return false;
    }
    return true;
}

/* replicationRequestAckFromSlaves: REPLCONF GETACK goes with the stream, so the offset grows by it.
 */
void repl_want_acks(Repl *repl, NodeEnv *env)
{
    if (repl->primary != NODE_NONE || primary_replica_count(repl) == 0) return;
    static const char getack[] = "*3\r\n$8\r\nREPLCONF\r\n$6\r\nGETACK\r\n$1\r\n*\r\n";
    primary_append(repl, sizeof(getack) - 1, slice_of(getack), env);
    repl_note_changes(repl, env);
}

void primary_count_good(Repl *repl, const NodeEnv *env)
{
    repl->good_replicas = 0;
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        const Attached *attached = &repl->attached.items[i];
        bool in_time =
            clock_since(repl_now_s(env), attached->since_s) <= repl->cfg.min_replicas_max_lag_s;
        if (attached->phase == ATTACH_ONLINE && in_time) repl->good_replicas++;
    }
}

uint32_t repl_good_replicas(const Repl *repl)
{
    return repl->good_replicas;
}

/* checkGoodReplicasStatus */
bool repl_lacks_replicas(const Repl *repl)
{
    if (repl->primary != NODE_NONE || repl->cfg.min_replicas_max_lag_s == 0) return false;
    return repl->good_replicas < repl->cfg.min_replicas_to_write;
}
