/* repl_replica.c -- the side that follows: connect, handshake, PSYNC, full sync, stream
 * (protocol.md §10.2, §10.3).
 *
 *     CONNECT --open--> CONNECTING: PING, REPLCONF, PSYNC --CONTINUE--> CONNECTED
 *                                                        \-FULLRESYNC-> SYNC --RDB--> CONNECTED
 *
 * Whatever fails before CONNECTED leads back to CONNECT, and the next attempt is made by the cron
 * of each second; an established link that breaks is opened again at once. */
#include "sim/cluster/log/logevent.h"
#include "sim/config/rule.h"
#include "sim/rdb/image.h"
#include "sim/rdb/rdb_version.h"
#include "sim/repl/disk.h"
#include "sim/repl/repl_state.h"
#include "sim/store/journal.h"
#include "sim/trace/record.h"

static void open_link(Repl *repl, LogEvent event, NodeEnv *env)
{
    LOG_EVENT(env, event, .addr = repl->primary_addr);
    SIM_ASSERT(repl->state == REPL_CONNECT && repl->link == LINK_NONE);
    repl->state = REPL_CONNECTING;
    repl->step = FOLLOW_CONNECT;
    repl->attempts++;
    repl->attempts_total++;
    repl->last_io_s = repl_now_s(env);
    repl_wish(repl, (ReplWish){.kind = REPL_WISH_OPEN, .addr = repl->primary_addr}, env);
}

void follow_connect(Repl *repl, NodeEnv *env)
{
    open_link(repl, LOG_SYNC_CONNECTING, env);
}

/* replicationCacheMaster: what was processed so far can be continued. */
static void lose_primary(Repl *repl, NodeEnv *env)
{
    LOG_EVENT(env, LOG_PRIMARY_LOST);
    repl->cached = repl->paused_stream.count == 0; /* a blocked client is not cached */
    paused_drop(repl, env->mem);
    repl->cached_id = repl->source_id;
    repl->cached_offset = repl->offset;
    repl->down_since_s = repl_now_s(env);
    repl->attempts = 0;
}

/* A wish to open that nobody has carried out yet is taken back. */
static void forget_open_wish(Repl *repl)
{
    for (uint32_t i = repl->wishes.count; i-- > repl->wish_head;) {
        if (repl->wishes.items[i].kind == REPL_WISH_OPEN) array_remove(&repl->wishes, i);
    }
}

void follow_drop_copy(Repl *repl, Mem *mem)
{
    blob_free(mem, &repl->copy);
    repl->has_copy = repl->is_copy_waiting = false;
    repl->loading = REPL_LOADS_NOTHING;
}

void follow_stop(Repl *repl, NodeEnv *env)
{
    follow_drop_copy(repl, env->mem);
    if (repl->state == REPL_CONNECTED) lose_primary(repl, env);
    channel_stop(repl, env);
    if (repl->link != LINK_NONE) repl_close(repl, repl->link, env);
    forget_open_wish(repl);
    repl->link = LINK_NONE;
}

/* An attempt failed: try again at the next second. */
void follow_give_up(Repl *repl, NodeEnv *env)
{
    follow_stop(repl, env);
    repl->state = REPL_CONNECT;
}

void follow_on_link_up(Repl *repl, NodeEnv *env)
{
    LOG_EVENT(env, LOG_SYNC_CONNECTED);
    repl->step = FOLLOW_PONG;
    repl->last_io_s = repl_now_s(env);
    repl_send(repl, repl->link, (ReplMsg){.kind = REPLMSG_PING, .addr = repl->addr}, env);
}

void follow_on_link_down(Repl *repl, NodeEnv *env)
{
    bool was_connected = repl->state == REPL_CONNECTED;
    repl_log_link_down(repl, env);
    if (was_connected) lose_primary(repl, env);
    follow_drop_copy(repl, env->mem);
    repl->link = LINK_NONE;
    repl->state = REPL_CONNECT;
    if (was_connected) open_link(repl, LOG_SYNC_RECONNECTING, env);
}

void repl_drop_primary(Repl *repl, NodeEnv *env)
{
    if (repl->state != REPL_CONNECTED) return;
    follow_stop(repl, env);
    repl->state = REPL_CONNECT;
    open_link(repl, LOG_SYNC_RECONNECTING, env);
    repl_note_changes(repl, env);
}

/* --- handshake --- */

ReplMsg follow_conf(const Repl *repl, const NodeEnv *env)
{
    return (ReplMsg){.kind = REPLMSG_CONF,
                     .addr = repl->addr,
                     .announced = repl->announced,
                     .channel = channel_kind(repl, env),
                     .version = rdb_version_of(env->rules),
                     .is_valkey = rules_family(env->rules) == FAMILY_VALKEY,
                     .content = blob_copy(env->mem, blob_slice(repl->primary_password))};
}

static void ask_psync(Repl *repl, NodeEnv *env)
{
    ReplMsg msg = {.kind = REPLMSG_PSYNC};
    if (repl->cached) {
        msg.history = repl->cached_id;
        msg.offset = repl->cached_offset + 1;
    }
    LOG_EVENT(env, repl->cached ? LOG_PSYNC_TRIED : LOG_PSYNC_IMPOSSIBLE,
              .texts = {repl_history_text(&msg.history).chars}, .numbers = {(int64_t)msg.offset});
    repl->step = FOLLOW_PSYNC;
    repl_send(repl, repl->link, msg, env);
}

static void note_synced(const Repl *repl, bool full, NodeEnv *env)
{
    TraceRecord *note = effect_note(env, TRACE_REPL_SYNCED);
    note->u.REPL_SYNCED.primary = repl->primary;
    note->u.REPL_SYNCED.full = full;
    note->u.REPL_SYNCED.offset = repl->offset;
}

/* The history goes on. If its ID has changed, the primary was promoted meanwhile: the old ID
 * becomes ID2, and replicas of this replica have to ask again. */
static void on_continue(Repl *repl, const ReplMsg *msg, NodeEnv *env)
{
    SIM_ASSERT(repl->cached);
    LOG_EVENT(env, LOG_PSYNC_SUCCEEDED);
    if (!repl_same_id(&msg->history, &repl->cached_id)) {
        LOG_EVENT(env, LOG_PRIMARY_ID_CHANGED, .texts = {repl_history_text(&msg->history).chars});
        repl->id2 = repl->cached_id;
        repl->id2_end = repl->offset + 1;
        repl->id = msg->history;
        primary_disconnect_all(repl, env);
    }
    repl->source_id = msg->history;
    repl->cached = false;
    repl->offset = repl->cached_offset;
    repl->state = REPL_CONNECTED;
    repl->down_since_s = 0;
    repl->up_since_s = repl_now_s(env);
    if (!repl->has_backlog) primary_create_backlog(repl);
    LOG_EVENT(env, LOG_PSYNC_FINISHED);
    note_synced(repl, false, env);
}

void follow_on_fullresync(Repl *repl, const ReplMsg *msg)
{
    repl->state = REPL_SYNC;
    repl->sync_id = msg->history;
    repl->sync_offset = msg->offset;
    repl->sync_database = msg->database;
    repl->sync_version = msg->version;
}

/* --- full sync and stream --- */

static void send_ack(Repl *repl, uint64_t offset, NodeEnv *env)
{
    ReplMsg ack = {.kind = REPLMSG_ACK, .offset = offset, .fsynced = repl->fsynced};
    repl_send(repl, repl->link, ack, env);
}

/* What came is on the disk before it is loaded (repl-diskless-load disabled), as dump.rdb: a
 * replica has one without ever saving. */
static void keep_rdb(Repl *repl, Slice image, uint64_t data, NodeEnv *env)
{
    DiskRdb rdb = {.exists = true,
                   .version = repl->sync_version,
                   .image = blob_copy(env->mem, image),
                   .data = data,
                   .lineage = repl->copy_lineage,
                   .point = {true, repl->sync_id, repl->sync_offset, repl->sync_database}};
    disk_put_rdb(repl->disk, rdb, env->mem);
}

/* The history of the primary becomes that of this replica, whose data is now the same. */
static void take_history(Repl *repl, NodeEnv *env)
{
    repl->cached = false;
    repl->id = repl->source_id = repl->sync_id;
    repl->id2 = (ReplHistory){{0}};
    repl->id2_end = 0;
    repl->offset = repl->sync_offset;
    repl->database = repl->sync_database;
    primary_create_backlog(repl);
    repl_new_primary_client(repl, env);
    repl->state = REPL_CONNECTED;
    repl->down_since_s = 0;
    repl->up_since_s = repl_now_s(env);
}

static void log_line(const char *text, NodeEnv *env)
{
    SERVER_LOG(env, LL_WARNING, "%s", text);
    effect_note(env, TRACE_LOGGED)->u.LOGGED.text = trace_text(text);
}

/* The copy is written to the disk as it comes (readSyncBulkPayload). On a full one that fails with the
 * first bytes, and the replica asks again at once. */
static bool can_write(Repl *repl, NodeEnv *env)
{
    bool fits = !repl->disk || !repl->disk->is_full;
    if (!fits && !repl->write_failed)
        log_line("Write error or short write writing to the DB dump file needed for MASTER "
                 "<-> REPLICA synchronization: No space left on device",
                 env);
    repl->write_failed = !fits;
    if (fits) return true;
    follow_give_up(repl, env);
    follow_connect(repl, env);
    return false;
}

/* The old data is given up, and with it what could be continued: until the copy is loaded, this replica has
 * offset 0. */
void follow_attach_anew(Repl *repl, NodeEnv *env)
{
    if (repl->cached) LOG_EVENT(env, LOG_CACHED_DISCARDED);
    repl->cached = false;
    primary_disconnect_all(repl, env);
}

static const char *load_failure(const Rules *rules)
{
    static const char *const lines[FAMILY_COUNT] = {
        [FAMILY_REDIS_7] =
            "Failed trying to load the MASTER synchronization DB from disk: Invalid argument",
        [FAMILY_REDIS_8] =
            "Failed trying to load the MASTER synchronization DB from disk, check server logs.",
        [FAMILY_VALKEY] =
            "Failed trying to load the PRIMARY synchronization DB from disk, check server logs."};
    return lines[rules_family(rules)];
}

/* A copy of a later version (protocol.md §13.7). Redis has deleted its keys before it finds that out; Valkey 9
 * looks first. The replica asks for the next copy in its next tick: as often as a real primary can make one. */
static void refuse_copy(Repl *repl, NodeEnv *env)
{
    bool is_valkey = rdb_version_of(env->rules) >= RDB_VERSION_VALKEY;
    bool is_emptied = !is_valkey && repl->load != REPL_LOAD_ASIDE;
    if (is_emptied) {
        repl_flush(repl);
        primary_drop_backlog(repl);
        repl->is_replaced |= !repl->was_copy_refused;
    }
    if (!repl->was_copy_refused) {
        log_line(rdb_version_complaint(env->rules, repl->sync_version), env);
        log_line(load_failure(env->rules), env);
        effect_note(env, TRACE_COPY_REFUSED)->u.COPY_REFUSED = (TraceCOPY_REFUSED){
            .primary = repl->primary, .version = repl->sync_version, .emptied = is_emptied};
    }
    repl->was_copy_refused = true;
    follow_give_up(repl, env);
}

/* All of the copy is there. */
static void open_copy(Repl *repl, NodeEnv *env)
{
    repl->is_copy_waiting = false;
    follow_attach_anew(repl, env);
    if (repl->disk && repl->loading == REPL_LOADS_NOTHING)
        keep_rdb(repl, blob_slice(repl->copy), repl->copy_data, env);
    LOG_EVENT(env, LOG_SYNC_LOADING);
    if (!rdb_version_reads(rdb_version_of(env->rules), repl->sync_version)) {
        refuse_copy(repl, env);
        return;
    }
    repl->was_copy_refused = false;
    repl->has_copy = true;
    if (!repl->keys) repl_load_copy(repl, env);
}

void follow_open_if_due(Repl *repl, NodeEnv *env)
{
    bool waits_for_cron =
        repl->loading == REPL_LOADS_NOTHING && rule_on(env->rules, RULE_COPY_WAITS);
    if (repl->is_copy_waiting && !waits_for_cron && !channel_awaits_stream(repl))
        open_copy(repl, env);
}

/* It is loaded from the disk when all is there, or as it comes. */
void follow_on_rdb(Repl *repl, const ReplMsg *msg, NodeEnv *env)
{
    aside_begin(repl, env);
    bool has_file = repl->loading == REPL_LOADS_NOTHING;
    if (has_file && !can_write(repl, env)) return;
    if (msg->stream > 0) return; /* more pieces follow */
    repl->copy = blob_copy(env->mem, blob_slice(msg->content));
    repl->copy_data = msg->data;
    repl->copy_lineage = msg->lineage;
    repl->is_copy_waiting = true;
    follow_open_if_due(repl, env);
}

bool repl_copy(const Repl *repl, Slice *image, uint64_t *data)
{
    *image = blob_slice(repl->copy);
    *data = repl->copy_data;
    return repl->has_copy;
}

/* The data set is replaced, and with it the history. The first ACK puts this replica online. */
void repl_load_copy(Repl *repl, NodeEnv *env)
{
    if (!repl->has_copy) return;
    repl->data = repl->copy_data;
    repl_set_lineage(repl, repl->copy_lineage);
    text_clear(&repl->apply);
    if (repl->keys) {
        bool loaded = image_load(repl->keys, blob_slice(repl->copy), env->mem);
        SIM_ASSERT(loaded); /* written by image_save */
        journal_commit(repl->keys, KEY_SYNCED, 0);
    }
    repl->has_loaded_file = repl->loading == REPL_LOADS_NOTHING;
    repl->fsynced = 0; /* the append-only file has the old data */
    follow_drop_copy(repl, env->mem);
    repl->is_replaced = true;
    take_history(repl, env);
    LOG_EVENT(env, LOG_SYNC_FINISHED);
    note_synced(repl, true, env);
    if (channel_finish(repl, env)) send_ack(repl, repl->offset, env);
    else follow_on_link_down(repl, env);
    repl_note_changes(repl, env);
}

void repl_adopt(Repl *primary, LinkId primary_end, Repl *replica, LinkId replica_end,
                NodeId identity, AddrId primary_addr, NodeEnv *env)
{
    SIM_ASSERT(primary->primary == NODE_NONE && replica->primary == NODE_NONE);
    SIM_ASSERT(primary->offset == 0 && primary->data == 0);
    primary_adopt(primary, primary_end, replica, env);

    ByteWriter image = {.mem = env->mem};
    if (replica->keys) image_save(replica->keys, &image);
    replica->primary = identity;
    replica->primary_addr = primary_addr;
    repl_log_role(replica, env);
    replica->link = replica_end;
    replica->last_io_s = repl_now_s(env);
    replica->sync_id = primary->id;
    replica->sync_offset = primary->offset;
    replica->sync_version = rdb_version_of(env->rules);
    if (replica->disk)
        keep_rdb(replica, (Slice){(const char *)image.bytes, (uint32_t)image.size}, 0, env);
    take_history(replica, env);
    bytes_deinit(&image);
    repl_note_changes(replica, env);
}

void follow_on_stream(Repl *repl, const ReplMsg *msg, NodeEnv *env)
{
    SIM_ASSERT(msg->offset == repl->offset + msg->stream);
    repl->data = msg->data;
    repl_set_lineage(repl, msg->lineage);
    stream_unpack(repl, msg->content, env);
    SIM_ASSERT(repl->offset == msg->offset);
}

static void log_refused_password(const Repl *repl, Slice reply, NodeEnv *env)
{
    if (repl->primary_password.size == 0) return; /* it has sent no AUTH */
    SERVER_LOG(env, LL_WARNING, "Unable to AUTH to %s: -%.*s",
               rules_family(env->rules) == FAMILY_VALKEY ? "PRIMARY" : "MASTER", (int)reply.size,
               reply.chars);
}

void follow_on_message(Repl *repl, const ReplMsg *msg, NodeEnv *env)
{
    bool connecting = repl->state == REPL_CONNECTING;
    repl->last_io_s = repl_now_s(env);
    if (msg->kind == REPLMSG_RDB || msg->kind == REPLMSG_STREAM) repl->stats.received += msg->bytes;
    switch (msg->kind) {
    case REPLMSG_PONG:
        if (!connecting || repl->step != FOLLOW_PONG) return;
        LOG_EVENT(env, LOG_SYNC_PONG);
        repl->step = FOLLOW_CONF;
        repl_send(repl, repl->link, follow_conf(repl, env), env);
        return;
    case REPLMSG_CONF_OK:
        if (connecting && repl->step == FOLLOW_CONF) ask_psync(repl, env);
        return;
    case REPLMSG_CONTINUE:
        if (connecting && repl->step == FOLLOW_PSYNC) on_continue(repl, msg, env);
        return;
    case REPLMSG_FULLRESYNC:
        if (!connecting || repl->step != FOLLOW_PSYNC) return;
        LOG_EVENT(env, LOG_FULL_SYNC_BEGUN, .texts = {repl_history_text(&msg->history).chars},
                  .numbers = {(int64_t)msg->offset});
        follow_on_fullresync(repl, msg);
        return;
    case REPLMSG_USE_CHANNEL:
        if (connecting && repl->step == FOLLOW_PSYNC) channel_begin(repl, msg, env);
        return;
    case REPLMSG_NOLINK:
    case REPLMSG_NOAUTH:
        if (connecting && msg->kind == REPLMSG_NOLINK) LOG_EVENT(env, LOG_PSYNC_LATER);
        else if (connecting) log_refused_password(repl, blob_slice(msg->content), env);
        if (connecting) follow_give_up(repl, env);
        return;
    case REPLMSG_RDB:
        if (repl->state == REPL_SYNC) follow_on_rdb(repl, msg, env);
        return;
    case REPLMSG_STREAM:
        if (repl->state == REPL_CONNECTED) paused_on_stream(repl, msg, env);
        return;
    case REPLMSG_NEWLINE:
    case REPLMSG_PING:
    case REPLMSG_CONF:
    case REPLMSG_PSYNC:
    case REPLMSG_ACK:
    case REPLMSG_KIND_COUNT: return;
    }
}

/* --- once a second --- */

void repl_ack_now(Repl *repl, uint64_t left, NodeEnv *env)
{
    if (repl->state != REPL_CONNECTED) return;
    SIM_ASSERT(left <= repl->offset);
    send_ack(repl, repl->offset - left, env);
}

bool follow_asks_again(const Repl *repl)
{
    return repl->was_copy_refused && repl->state == REPL_CONNECT;
}

/* replicationCron, the replica's half: time-outs, the next attempt, the ACK. */
void follow_cron(Repl *repl, NodeEnv *env)
{
    if (repl->primary == NODE_NONE) return;
    if (repl->is_copy_waiting && !channel_awaits_stream(repl)) {
        open_copy(repl, env);
        return;
    }
    bool silent = clock_since(repl_now_s(env), repl->last_io_s) > repl->cfg.repl_timeout_s;
    if (silent) repl_log_timeout(repl, env);
    if (silent && repl->state == REPL_CONNECTED) {
        follow_stop(repl, env);
        repl->state = REPL_CONNECT;
        open_link(repl, LOG_SYNC_RECONNECTING, env);
    } else if (silent && repl->state != REPL_CONNECT) {
        follow_give_up(repl, env);
    }
    if (repl->state == REPL_CONNECT) follow_connect(repl, env);
    if (repl->state == REPL_CONNECTED) send_ack(repl, repl->offset, env);
}
