/* repl_sync.c -- full synchronisation, the side that gives the copy (protocol.md §10.2).
 *
 *     WAIT_START --diskless--------------------> SENDING -------\
 *               \-by way of the disk--> SAVING -> SENDING_FILE --+-first ACK-> ONLINE
 *
 * A child process makes the copy, and a server has one child at a time: nothing starts while BGSAVE
 * or a rewrite of the append-only file runs. */
#include "sim/base/placeholder.h"
#include "sim/cluster/log/logevent.h"
#include "sim/rdb/image.h"
#include "sim/rdb/rdb_version.h"
#include "sim/repl/disk.h"
#include "sim/repl/repl_state.h"
#include "sim/repl/stop_points.h"

#define RDB_EMPTY_BYTES 175 /* magic, auxiliary fields, end of file, checksum */
#define RDB_MARK_BYTES  87  /* $EOF:<40> before and <40> after a diskless transfer */
/* Simplified: a piece counts as at most 4 GiB, so a transfer above 256 GiB takes only as long as one of that size. */
#define RDB_PIECES_MAX 64
#define SOCKET_BYTES   65536 /* that the kernel takes although the replica reads nothing */

/* --- sending --- */

/* The RDB in pieces, so that a slow transfer shows as progress. Simplified: it is read at one
 * instant and loaded in one. `data` is the size of what has no contents. */
static void send_rdb(Repl *repl, Attached *attached, Slice image, uint64_t data, Lineage lineage,
                     NodeEnv *env)
{
    uint64_t keys = image_count(image) > 0 ? image_real_size(image) : 0;
    attached->represented = placeholder_sum(image).bytes;
    uint64_t left = RDB_EMPTY_BYTES + RDB_MARK_BYTES + data + keys;
    uint64_t pieces = (left + RDB_PIECE_BYTES - 1) / RDB_PIECE_BYTES;
    if (pieces > RDB_PIECES_MAX) pieces = RDB_PIECES_MAX;
    if (repl->save_delay_us > 0 && attached->phase == ATTACH_SENDING && keys > 0) {
        SlowCopy copy = {.image = blob_copy(env->mem, image),
                         .data = data,
                         .lineage = lineage,
                         .bytes = left,
                         .pieces = (uint32_t)pieces};
        slow_begin(repl, attached, copy, image_real_count(image), env);
        return;
    }
    attached->fits_socket = left <= SOCKET_BYTES;
    for (; pieces > 0; pieces--) {
        uint64_t bytes = left / pieces;
        left -= bytes;
        ReplMsg msg = {.kind = REPLMSG_RDB,
                       .bytes = replmsg_clamp(bytes),
                       .offset = attached->sent,
                       .stream = pieces - 1,
                       .data = data,
                       .lineage = lineage};
        if (pieces == 1) msg.content = blob_copy(env->mem, image);
        repl_send(repl, attached->link, msg, env);
    }
}

/* replicationSetupSlaveForFullResync: from `offset` on the stream is kept for it. */
static void set_up(Repl *repl, Attached *attached, AttachPhase phase, uint64_t offset, NodeEnv *env)
{
    attached->phase = phase;
    attached->sent = offset;
    attached->since_s = repl_now_s(env);
    repl->is_selected = false;
    ReplMsg reply = {.kind = REPLMSG_FULLRESYNC,
                     .history = repl->id,
                     .offset = offset,
                     .database = repl->database,
                     .client = attached->client,
                     .version = rdb_version_for(env->rules, attached->version)};
    repl_send(repl, attached->link, reply, env);
}

/* --- starting --- */

bool repl_has_child(const Repl *repl)
{
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        const Attached *attached = &repl->attached.items[i];
        if (attached->phase == ATTACH_SENDING && !attached->is_child_done) return true;
    }
    return false;
}

/* A real child ends when it has written its last byte. Simplified: that is known from the replica's ACK, or for a
 * small RDB assumed after a full second. */
void sync_end_child_if_due(Repl *repl, const NodeEnv *env)
{
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        Attached *attached = &repl->attached.items[i];
        if (attached->fits_socket && clock_since(repl_now_s(env), attached->since_s) > 1)
            attached->is_child_done = true;
    }
}

void repl_set_child(Repl *repl, bool has_child)
{
    repl->has_child = has_child;
}

/* One child serves either RDB channels or ordinary replicas: the first in line decides. */
static bool is_next(const Attached *attached, bool channels)
{
    return attached->phase == ATTACH_WAIT_START && attached->is_rdb_channel == channels;
}

/* startBgsaveForReplication: all replicas that wait get the data set of this instant. */
static void start(Repl *repl, bool channels, NodeEnv *env)
{
    stop_points_reach(repl, STOP_AFTER_FORK, env);
    if (!repl->cfg.repl_diskless && !channels) {
        repl->wants_save = true;
        return;
    }
    LOG_EVENT(env, LOG_SYNC_BGSAVE,
              .texts = {"replicas sockets", channels ? "dual-channel" : "normal sync"});
    ByteWriter image = {.mem = env->mem};
    if (repl->keys) {
        image_save(repl->keys, &image);
        keyspace_work_fork(repl->keys, repl->data);
    }
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        Attached *attached = &repl->attached.items[i];
        if (!is_next(attached, channels)) continue;
        set_up(repl, attached, ATTACH_SENDING, repl->offset, env);
        if (channels) channel_on_fork(repl, attached, env);
        Slice bytes = {(const char *)image.bytes, (uint32_t)image.size};
        send_rdb(repl, attached, bytes, repl->data, repl_lineage(repl), env);
    }
    bytes_deinit(&image);
}

/* The replicas for the next child. */
typedef struct Waiting {
    bool channels;
    uint32_t count, longest_s;
} Waiting;

static Waiting find_waiting(const Repl *repl, const NodeEnv *env)
{
    Waiting waiting = {0};
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        const Attached *attached = &repl->attached.items[i];
        if (waiting.count == 0) waiting.channels = attached->is_rdb_channel;
        if (!is_next(attached, waiting.channels)) continue;
        uint32_t waited_s = (uint32_t)clock_since(repl_now_s(env), attached->since_s);
        if (waited_s > waiting.longest_s) waiting.longest_s = waited_s;
        waiting.count++;
    }
    return waiting;
}

/* shouldStartChildReplication: not before the first in line has waited for the diskless delay, so
 * that others can join, unless enough have come. Whole seconds, looked at once a second. */
bool sync_is_due(const Repl *repl, const NodeEnv *env)
{
    Waiting waiting = find_waiting(repl, env);
    uint32_t enough = repl->cfg.repl_diskless_replicas;
    if (waiting.count == 0 || repl->has_child || repl_has_child(repl)) return false;
    return !repl->cfg.repl_diskless || (enough > 0 && waiting.count >= enough) ||
           waiting.longest_s >= repl->cfg.repl_diskless_delay_s;
}

void sync_start_if_due(Repl *repl, NodeEnv *env)
{
    if (sync_is_due(repl, env)) start(repl, find_waiting(repl, env).channels, env);
}

void sync_need_backlog(Repl *repl, NodeEnv *env)
{
    if (primary_replica_count(repl) == 1 && !repl->has_backlog) primary_begin_history(repl, env);
}

void sync_ask(Repl *repl, Attached *attached, NodeEnv *env)
{
    attached->phase = ATTACH_WAIT_START;
    attached->since_s = repl_now_s(env);
    sync_need_backlog(repl, env);
    /* A file on its way to the disk is for all. */
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        const Attached *other = &repl->attached.items[i];
        if (other->phase != ATTACH_SAVING || attached->is_rdb_channel) continue;
        set_up(repl, attached, ATTACH_SAVING, other->sent, env);
        return;
    }
    if (!repl->cfg.repl_diskless || repl->cfg.repl_diskless_delay_s == 0)
        sync_start_if_due(repl, env);
    else LOG_EVENT(env, LOG_SYNC_DELAYED);
}

/* --- by way of the disk --- */

bool repl_wants_save(const Repl *repl)
{
    return repl->wants_save;
}

void repl_save_began(Repl *repl, NodeEnv *env)
{
    LOG_EVENT(env, LOG_SYNC_BGSAVE, .texts = {"disk", "normal sync"});
    repl->wants_save = false;
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        Attached *attached = &repl->attached.items[i];
        if (is_next(attached, false)) set_up(repl, attached, ATTACH_SAVING, repl->offset, env);
    }
}

/* updateSlavesWaitingBgsave */
void repl_save_done(Repl *repl, const DiskRdb *rdb, NodeEnv *env)
{
    for (uint32_t i = repl->attached.count; i-- > 0;) {
        Attached *attached = &repl->attached.items[i];
        if (attached->phase != ATTACH_SAVING) continue;
        if (!rdb) {
            primary_disconnect(repl, i, env);
            continue;
        }
        attached->phase = ATTACH_SENDING_FILE;
        attached->since_s = repl_now_s(env);
        send_rdb(repl, attached, blob_slice(rdb->image), rdb->data, rdb->lineage, env);
    }
    sync_start_if_due(repl, env);
}

uint64_t sync_first_unsent(const Repl *repl)
{
    uint64_t first = UINT64_MAX;
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        const Attached *attached = &repl->attached.items[i];
        bool follows = attached->phase >= ATTACH_SAVING && !attached->is_claimed;
        if (follows && attached->sent + 1 < first) first = attached->sent + 1;
    }
    return first;
}
