/* persist.c -- writing: the append-only file, and children that save or rewrite (persist.h). */
#include "sim/server/persistence/persist.h"

#include "sim/base/assert.h"
#include "sim/base/placeholder.h"
#include "sim/cluster/log/serverlog.h"
#include "sim/config/rule.h"
#include "sim/rdb/image.h"
#include "sim/rdb/rdb_version.h"
#include "sim/server/server_internal.h"

#define POSTPONE_S    2               /* a write waits so long for a running fsync */
#define WRITE_BACK_MS UINT64_C(30000) /* Linux: dirty_expire_centisecs */

static uint64_t now_ms_of(const Server *server, const NodeEnv *env)
{
    return server_unix_ms(server->parts.unix_base_ms, env->now);
}

static const NodeConfig *config_of(const Server *server)
{
    return &server->parts.node->cfg;
}

static Text *tail_of(Server *server)
{
    return &server->parts.disk->aof.tail;
}

static Lineage lineage_of(const Server *server)
{
    return keyspace_origin(server->parts.keys)->lineage;
}

static SimSpan fsync_span(const Server *server)
{
    return disk_span(server->parts.disk, server->parts.fsync);
}

/* --- life --- */

void persist_init(Server *server, NodeEnv *env)
{
    Persist *persist = &server->persist;
    uint64_t now_ms = now_ms_of(server, env);
    persist->aof = config_of(server)->appendonly ? AOF_ON : AOF_OFF;
    persist->last_save_ms = now_ms;
    persist->last_fsync_s = now_ms / 1000;
    persist->write_back_ms = now_ms;
    persist->buffer.mem = server->mem;
    persist->first.mem = server->mem;
    persist->last_save_s = persist->last_rewrite_s = -1;
}

void persist_deinit(Server *server)
{
    persist_stop_child(server);
    text_deinit(&server->persist.buffer);
    text_deinit(&server->persist.first);
}

void persist_list_copies(const Server *server, Lineages *copies)
{
    const Persist *persist = &server->persist;
    array_push(NULL, copies, persist->child.snapshot.lineage);
    if (persist->fsync_done > 0) array_push(NULL, copies, persist->fsync_lineage);
    if (persist->write_back_size > 0) array_push(NULL, copies, persist->write_back_lineage);
    if (persist->first.size > 0) array_push(NULL, copies, persist->first_lineage);
}

Slice persist_unwritten(const Server *server)
{
    const Persist *persist = &server->persist;
    return (Slice){text_chars(&persist->buffer), persist->aof == AOF_ON ? persist->buffer.size : 0};
}

uint32_t persist_next_durable(const Server *server, uint32_t size)
{
    const Persist *persist = &server->persist;
    uint32_t next = server->parts.disk->aof.tail.size;
    if (persist->fsync_done > 0 && persist->fsync_target > size && persist->fsync_target < next)
        next = persist->fsync_target;
    if (persist->write_back_size > size && persist->write_back_size < next)
        next = persist->write_back_size;
    return next;
}

/* --- what happens meanwhile --- */

void persist_settle(Server *server, SimTime now)
{
    Persist *persist = &server->persist;
    DiskAof *aof = &server->parts.disk->aof;
    Child *child = &persist->child;
    if (persist->fsync_done > 0 && persist->fsync_done <= now) {
        if (persist->fsync_target > aof->safe) {
            aof->safe = persist->fsync_target;
            aof->safe_lineage = persist->fsync_lineage;
        }
        aof->safe_data = persist->fsync_data;
        persist->safe_offset = persist->fsync_offset;
        persist->fsync_done = 0;
    }
    bool is_written = child->done <= now && !child->fails;
    if (child->kind == CHILD_RDB && is_written && child->snapshot.exists) {
        disk_put_rdb(server->parts.disk, child->snapshot, server->mem);
        child->snapshot = (DiskRdb){0};
    }
}

/* Old pages are written back by the kernel, whoever asks for it: after 30 to 60 s. */
static void write_back(Server *server, uint64_t now_ms)
{
    Persist *persist = &server->persist;
    DiskAof *aof = &server->parts.disk->aof;
    if (clock_since(now_ms, persist->write_back_ms) < WRITE_BACK_MS) return;
    if (persist->write_back_size > aof->safe) {
        aof->safe = persist->write_back_size;
        aof->safe_lineage = persist->write_back_lineage;
    }
    if (aof->safe == aof->tail.size) aof->safe_data = aof->data;
    persist->write_back_size = aof->tail.size;
    persist->write_back_lineage = aof->lineage;
    persist->write_back_ms = now_ms;
}

bool persist_has_child(const Server *server)
{
    return server->persist.child.kind != CHILD_NONE || repl_has_child(server->parts.repl) ||
           slotkeys_has_child(server);
}

bool persist_is_saving(const Server *server)
{
    return server->persist.child.kind == CHILD_RDB || repl_has_child(server->parts.repl) ||
           slottask_has_child(server);
}

/* --- the append-only file --- */

void persist_feed(Server *server, Slice commands)
{
    if (server->persist.aof == AOF_OFF || server->persist.is_loading) return;
    text_append_bytes(&server->persist.buffer, commands.chars, commands.size);
}

/* False: the disk is full, and the commands stay in the buffer. */
static bool write_buffer(Server *server)
{
    Persist *persist = &server->persist;
    Slice bytes = {text_chars(&persist->buffer), persist->buffer.size};
    bool is_first = persist->aof == AOF_WAIT_REWRITE;
    uint32_t written = is_first ? persist->first.size : tail_of(server)->size;
    if (!diskerror_on_write(server, written, bytes.size)) return false;
    if (is_first) {
        text_append_bytes(&persist->first, bytes.chars, bytes.size);
        persist->first_lineage = lineage_of(server);
    } else {
        disk_append(server->parts.disk, bytes, repl_data_size(server->parts.repl), server->mem);
        if (bytes.size > 0) server->parts.disk->aof.lineage = lineage_of(server);
    }
    text_clear(&persist->buffer);
    persist->postponed_s = 0;
    return true;
}

static void make_safe(Server *server)
{
    DiskAof *aof = &server->parts.disk->aof;
    aof->safe = aof->tail.size;
    aof->safe_data = aof->data;
    aof->safe_lineage = aof->lineage;
}

static void start_fsync(Server *server, SimTime now)
{
    Persist *persist = &server->persist;
    persist->fsync_done = now + fsync_span(server);
    persist->fsync_target = tail_of(server)->size;
    persist->fsync_data = server->parts.disk->aof.data;
    persist->fsync_lineage = server->parts.disk->aof.lineage;
    persist->fsync_offset = repl_offset(server->parts.repl);
    persist_settle(server, now); /* a disk that needs no time */
}

/* While a background fsync runs a write would wait for the disk, so it is put off, for two seconds
 * at most (flushAppendOnlyFile). */
static bool puts_off(Server *server, uint64_t now_s)
{
    Persist *persist = &server->persist;
    if (config_of(server)->appendfsync != FSYNC_EVERYSEC || persist->fsync_done == 0) return false;
    if (persist->postponed_s == 0) {
        persist->postponed_s = now_s;
        return true;
    }
    if (clock_since(now_s, persist->postponed_s) < POSTPONE_S) return true;
    persist->delayed_fsyncs++;
    return false;
}

/* After a write, or when there was nothing to write. Returns how long the process waits. */
static SimSpan fsync_if_due(Server *server, NodeEnv *env)
{
    Persist *persist = &server->persist;
    uint64_t now_s = now_ms_of(server, env) / 1000;
    uint32_t policy = config_of(server)->appendfsync;
    uint32_t asked = persist->fsync_done ? persist->fsync_target : server->parts.disk->aof.safe;
    if (persist->aof != AOF_ON || asked >= tail_of(server)->size) return 0;
    if (config_of(server)->no_fsync_on_rewrite && persist_has_child(server)) return 0;
    if (policy == FSYNC_ALWAYS) {
        make_safe(server);
        persist->last_fsync_s = now_s;
        return fsync_span(server);
    }
    if (policy != FSYNC_EVERYSEC || now_s <= persist->last_fsync_s) return 0;
    if (persist->fsync_done == 0) start_fsync(server, env->now);
    persist->last_fsync_s = now_s;
    return 0;
}

/* On a slow disk, a write that can be put off no longer blocks until the running fsync ends. */
static SimSpan wait_for_fsync(Server *server, SimTime now)
{
    const Persist *persist = &server->persist;
    if (persist->fsync_done == 0 || server->parts.disk->slow_factor == 0) return 0;
    server_log(server,
               "Asynchronous AOF fsync is taking too long (disk is busy?). Writing the AOF buffer "
               "without waiting for fsync to complete, this may slow down %s.",
               server->parts.node->cfg.version == FAMILY_VALKEY ? "the server" : "Redis");
    return persist->fsync_done - now;
}

static SimSpan flush(Server *server, NodeEnv *env)
{
    Persist *persist = &server->persist;
    persist_settle(server, env->now);
    if (persist->aof == AOF_OFF) return 0;
    SimSpan waits = 0;
    if (persist->buffer.size > 0) {
        if (puts_off(server, now_ms_of(server, env) / 1000)) return 0;
        if (!write_buffer(server)) return 0;
        waits = wait_for_fsync(server, env->now);
    }
    return waits + fsync_if_due(server, env);
}

void persist_flush_all(Server *server, NodeEnv *env)
{
    persist_settle(server, env->now);
    if (server->persist.aof == AOF_OFF) return;
    write_buffer(server);
    if (server->persist.aof == AOF_ON) make_safe(server);
}

/* stopAppendOnly */
static void stop_aof(Server *server, NodeEnv *env)
{
    Persist *persist = &server->persist;
    if (persist->aof == AOF_OFF) return;
    persist_flush_all(server, env);
    persist->aof = AOF_OFF;
    persist->rewrite_scheduled = false;
    persist->fsync_done = 0;
    if (persist->child.kind == CHILD_AOF) persist_stop_child(server);
    text_clear(&persist->first);
}

/* startAppendOnly: the file exists when its first base is written. */
static void start_aof(Server *server, NodeEnv *env)
{
    Persist *persist = &server->persist;
    SIM_ASSERT(persist->aof == AOF_OFF);
    persist->aof = AOF_WAIT_REWRITE;
    persist->safe_offset = 0;
    persist->last_fsync_s = now_ms_of(server, env) / 1000;
    if (persist_has_child(server)) persist->rewrite_scheduled = true;
    else (void)persist_start_rewrite(server, env);
}

void persist_on_config(Server *server, NodeEnv *env)
{
    bool wanted = config_of(server)->appendonly, is_on = server->persist.aof != AOF_OFF;
    if (wanted && !is_on) start_aof(server, env);
    if (!wanted && is_on) stop_aof(server, env);
}

/* Replicas that get their copy by way of the disk wait for a BGSAVE. */
static void serve_replicas(Server *server, NodeEnv *env)
{
    Repl *repl = server->parts.repl;
    if (repl_wants_save(repl) && !persist_has_child(server)) {
        persist_start_save(server, env);
        repl_save_began(repl, env);
    }
    repl_set_child(repl, server->persist.child.kind != CHILD_NONE || slotkeys_has_child(server));
}

static void take_sync_file(Server *server, NodeEnv *env);

/* restartAOFAfterSYNC: a full synchronisation has replaced the data. */
static void restart_aof(Server *server, NodeEnv *env)
{
    stop_aof(server, env);
    if (rule_on(env->rules, RULE_SYNC_FILE_AS_BASE) && repl_loaded_from_file(server->parts.repl) &&
        configure_has(server, "aof-use-rdb-preamble", "yes") && !persist_has_child(server))
        take_sync_file(server, env);
    else start_aof(server, env);
}

/* When all commands are on the disk, so is the offset, which has also grown by PINGs. With
 * appendfsync no, the server never knows that. */
static void report_fsynced(Server *server)
{
    Persist *persist = &server->persist;
    bool is_on = persist->aof == AOF_ON;
    if (is_on && persist->buffer.size == 0 && config_of(server)->appendfsync != FSYNC_NO &&
        server->parts.disk->aof.safe == tail_of(server)->size)
        persist->safe_offset = repl_offset(server->parts.repl);
    persist->has_new_fsync = repl_set_fsynced(server->parts.repl, persist->aof != AOF_OFF,
                                              is_on ? persist->safe_offset : 0);
}

SimSpan persist_before_sleep(Server *server, NodeEnv *env)
{
    serve_replicas(server, env);
    if (repl_take_replaced(server->parts.repl) && config_of(server)->appendonly)
        restart_aof(server, env);
    SimSpan waits = server->persist.waits + flush(server, env);
    server->persist.waits = 0;
    if (server->persist.waited_at != env->now) server->persist.waited = 0;
    server->persist.waited += waits;
    server->persist.waited_at = env->now;
    if (rule_on(env->rules, RULE_FSYNC_ACKS)) report_fsynced(server);
    return waits;
}

/* --- snapshots --- */

static DiskRdb snapshot(const Server *server, const NodeEnv *env)
{
    ByteWriter image = {.mem = server->mem};
    image_save(server->parts.keys, &image);
    DiskRdb rdb = {
        .exists = true,
        .version = rdb_version_of(env->rules),
        .image = blob_copy(server->mem, (Slice){(const char *)image.bytes, (uint32_t)image.size}),
        .data = repl_data_size(server->parts.repl),
        .point = repl_point(server->parts.repl),
        .lineage = lineage_of(server)};
    bytes_deinit(&image);
    return rdb;
}

/* Simplified: INFO does not report these keys as changes (docs/reference/fidelity.md). */
void persist_take_initial_keys(Server *server, NodeEnv *env)
{
    Persist *persist = &server->persist;
    persist->initial_keys = keyspace_total_count(server->parts.keys);
    if (persist->initial_keys == 0 || persist->aof != AOF_ON) return;
    disk_put_base(server->parts.disk, snapshot(server, env), 0, server->mem);
    persist->base_size = disk_aof_size(&server->parts.disk->aof);
}

static SimSpan snapshot_span(const Server *server, const DiskRdb *rdb)
{
    uint64_t delay_us = configure_number(server, "rdb-key-save-delay", 0);
    Represented real = placeholder_sum(blob_slice(rdb->image));
    uint64_t keys = keyspace_total_count(server->parts.keys) + real.more_keys;
    return disk_span(server->parts.disk,
                     PERSIST_BYTE * (rdb->image.size + real.bytes + rdb->data)) +
           (PERSIST_KEY + delay_us * SIM_US) * keys + fsync_span(server);
}

static SavedKeys count_saved(const Server *server)
{
    uint32_t skipped = keyspace_trimmed_count(server->parts.keys);
    return (SavedKeys){keyspace_total_count(server->parts.keys) - skipped, skipped};
}

static void log_skipped(const Server *server, ChildKind kind, SavedKeys keys, const NodeEnv *env)
{
    if (keys.skipped == 0) return;
    bool is_rdb = kind == CHILD_RDB || configure_has(server, "aof-use-rdb-preamble", "yes");
    SERVER_LOG(env, LL_NOTICE, "%s done, %u keys saved, %u keys skipped",
               is_rdb ? "BGSAVE" : "AOF rewrite", keys.saved, keys.skipped);
}

static void start_child(Server *server, ChildKind kind, NodeEnv *env)
{
    Persist *persist = &server->persist;
    SIM_ASSERT(persist->child.kind == CHILD_NONE);
    DiskRdb rdb = snapshot(server, env);
    keyspace_work_fork(server->parts.keys, rdb.data);
    bool fails = server->parts.disk->is_full; /* its first write tells */
    persist->child = (Child){.kind = kind,
                             .done = fails ? env->now : env->now + snapshot_span(server, &rdb),
                             .fails = fails,
                             .started_ms = now_ms_of(server, env),
                             .snapshot = rdb,
                             .keys = count_saved(server),
                             .dirty = persist->dirty,
                             .tail = tail_of(server)->size};
}

void persist_start_save(Server *server, NodeEnv *env)
{
    server->persist.saves++;
    server->persist.save_scheduled = false;
    server->persist.last_try_s = now_ms_of(server, env) / 1000;
    start_child(server, CHILD_RDB, env);
}

/* What is written meanwhile goes into a new file, which the process itself makes first. */
bool persist_start_rewrite(Server *server, NodeEnv *env)
{
    Persist *persist = &server->persist;
    if (persist->aof == AOF_ON && server->parts.disk->is_full) {
        persist->rewrite_failed = true;
        return false;
    }
    persist->rewrites++;
    persist->rewrite_scheduled = false;
    if (persist->aof == AOF_ON) (void)write_buffer(server);
    text_clear(&persist->first);
    if (persist->aof == AOF_WAIT_REWRITE) persist->fsync_offset = repl_offset(server->parts.repl);
    start_child(server, CHILD_AOF, env);
    return true;
}

void persist_stop_child(Server *server)
{
    blob_free(server->mem, &server->persist.child.snapshot.image);
    server->persist.child = (Child){0};
}

void server_on_full_disk(Server *server, SimTime now)
{
    Child *child = &server->persist.child;
    persist_settle(server, now);
    if (child->kind == CHILD_NONE || child->done <= now) return;
    child->fails = true;
    child->done = now;
}

/* The new end of work that would end at `done`, if all of it takes `after` instead of `before`. */
static SimTime rescaled(SimTime done, SimTime now, SimSpan before, SimSpan after)
{
    if (done <= now || before == 0) return done;
    uint64_t left_permille = done - now < before ? (done - now) * 1000 / before : 1000;
    return now + after * left_permille / 1000;
}

void server_slow_disk(Server *server, uint32_t factor, SimTime now)
{
    Persist *persist = &server->persist;
    Child *child = &persist->child;
    persist_settle(server, now);
    SimSpan fsync = fsync_span(server), save = snapshot_span(server, &child->snapshot);
    server->parts.disk->slow_factor = factor;
    persist->fsync_done = rescaled(persist->fsync_done, now, fsync, fsync_span(server));
    child->done = rescaled(child->done, now, save, snapshot_span(server, &child->snapshot));
}

bool persist_save(Server *server, SimSpan *span, NodeEnv *env)
{
    if (server->parts.disk->is_full) return false;
    DiskRdb rdb = snapshot(server, env);
    *span += snapshot_span(server, &rdb);
    log_skipped(server, CHILD_RDB, count_saved(server), env);
    persist_settle(server, env->now);
    disk_put_rdb(server->parts.disk, rdb, server->mem);
    server->persist.dirty = server->persist.initial_keys = 0;
    server->persist.save_failed = false;
    server->persist.last_save_ms = now_ms_of(server, env);
    return true;
}

/* flushAllDataAndResetRDB: with save points the old snapshot must not come back. On a full disk it
 * does, after a restart. */
void persist_on_flushall(Server *server, NodeEnv *env)
{
    uint64_t dirty = server->persist.dirty;
    if (server->persist.is_loading) return;
    if (server->persist.child.kind == CHILD_RDB) {
        persist_stop_child(server);
        repl_save_done(server->parts.repl, NULL, env);
    }
    if (config_of(server)->save.count == 0) return;
    (void)persist_save(server, &server->extra_cost, env);
    server->persist.dirty = dirty;
}

/* --- the tick --- */

static void file_base(Server *server)
{
    Persist *persist = &server->persist;
    DataDisk *disk = server->parts.disk;
    Child *child = &persist->child;
    uint32_t from = child->tail;
    if (persist->aof == AOF_WAIT_REWRITE) {
        disk_drop_aof(disk, server->mem);
        from = persist->fsync_target = persist->write_back_size = 0;
        persist->fsync_done = 0;
    }
    disk_put_base(disk, child->snapshot, from, server->mem);
    child->snapshot = (DiskRdb){0};
    if (persist->aof == AOF_WAIT_REWRITE) {
        Slice first = {text_chars(&persist->first), persist->first.size};
        disk_append(disk, first, repl_data_size(server->parts.repl), server->mem);
        disk->aof.safe_data = disk->aof.data;
        if (first.size > 0) disk->aof.lineage = persist->first_lineage;
        text_deinit(&persist->first);
        persist->first.mem = server->mem;
        persist->aof = AOF_ON;
        persist->safe_offset = persist->fsync_offset;
    }
    persist->fsync_target -= from < persist->fsync_target ? from : persist->fsync_target;
    persist->write_back_size -= from < persist->write_back_size ? from : persist->write_back_size;
    persist->base_size = disk_aof_size(&disk->aof);
}

/* The file that a replica has just loaded becomes the base, so no child has to write one. */
static void take_sync_file(Server *server, NodeEnv *env)
{
    Persist *persist = &server->persist;
    persist->aof = AOF_WAIT_REWRITE;
    persist->fsync_offset = repl_offset(server->parts.repl);
    persist->child.snapshot = snapshot(server, env);
    file_base(server);
    disk_drop_rdb(server->parts.disk, server->mem); /* it was renamed */
}

/* backgroundSaveDoneHandler: the file is there. */
static void note_saved(Persist *persist, uint64_t now_ms)
{
    uint64_t saved = persist->child.dirty;
    persist->dirty -= saved < persist->dirty ? saved : persist->dirty;
    persist->initial_keys = 0;
    persist->last_save_ms = now_ms;
}

/* checkChildrenDone */
static void reap_child(Server *server, NodeEnv *env)
{
    Persist *persist = &server->persist;
    ChildKind kind = persist->child.kind;
    bool failed = persist->child.fails, no_file = failed && kind == CHILD_RDB;
    uint64_t now_ms = now_ms_of(server, env);
    int64_t took_s = (int64_t)(now_ms / 1000 - persist->child.started_ms / 1000);
    if (persist->child.done > env->now) return;
    diskerror_on_child(server, kind, failed);
    if (!failed) log_skipped(server, kind, persist->child.keys, env);
    persist->copied = forks_copied(server);
    if (kind == CHILD_RDB) {
        if (!failed) note_saved(persist, now_ms);
        persist->last_save_s = took_s;
    } else {
        if (!failed) file_base(server);
        else if (persist->aof == AOF_WAIT_REWRITE) persist->rewrite_scheduled = true;
        persist->last_rewrite_s = took_s;
    }
    persist_stop_child(server);
    repl_set_child(server->parts.repl, false);
    repl_save_done(server->parts.repl, no_file ? NULL : &server->parts.disk->rdb, env);
}

/* The first Unix second at which a save point is due without further changes; UINT64_MAX: none. */
static uint64_t next_save_s(const Server *server)
{
    const Persist *persist = &server->persist;
    const SavePoints *save = &config_of(server)->save;
    uint64_t first_s = UINT64_MAX;
    for (uint32_t i = 0; i < save->count; i++) {
        uint64_t due_s = persist->last_save_ms / 1000 + save->items[i].seconds + 1;
        if (persist->dirty + persist->initial_keys >= save->items[i].changes && due_s < first_s)
            first_s = due_s;
    }
    return first_s;
}

static bool save_is_due(const Server *server, uint64_t now_ms)
{
    return !diskerror_delays_save(server, now_ms / 1000) && now_ms / 1000 >= next_save_s(server);
}

static bool rewrite_is_due(const Server *server)
{
    const Persist *persist = &server->persist;
    uint64_t size = disk_aof_size(&server->parts.disk->aof);
    uint64_t base = persist->base_size ? persist->base_size : 1;
    uint64_t percentage = config_of(server)->aof_rewrite_percentage;
    if (persist->aof != AOF_ON || percentage == 0) return false;
    if (size <= config_of(server)->aof_rewrite_min_size) return false;
    return size * 100 / base >= 100 + percentage;
}

bool persist_tick_will_save(const Server *server, const NodeEnv *env)
{
    const Persist *persist = &server->persist;
    uint64_t now_ms = now_ms_of(server, env);
    if (persist->has_sigterm || shutdown_is_due(server, now_ms))
        return config_of(server)->save.count > 0;
    bool rewrites = persist->rewrite_scheduled || rewrite_is_due(server);
    return !persist_has_child(server) && (persist->save_scheduled || save_is_due(server, now_ms) ||
                                          (rewrites && !persist->rewrite_failed));
}

bool persist_sleep_will_save(const Server *server)
{
    const Repl *repl = server->parts.repl;
    return (repl_wants_save(repl) && !persist_has_child(server)) ||
           (repl_is_replaced(repl) && config_of(server)->appendonly);
}

SimTime persist_quiet_until(const Server *server)
{
    const Persist *persist = &server->persist;
    const SavePoints *save = &config_of(server)->save;
    for (uint32_t i = 0; i < save->count; i++) {
        if (persist->dirty >= save->items[i].changes) return 0;
    }
    if (persist->child.kind != CHILD_NONE || persist->aof != AOF_OFF) return 0;
    if (persist->save_scheduled || persist->rewrite_scheduled || shutdown_is_waiting(server))
        return 0;
    uint64_t start_ms = server_unix_ms(server->parts.unix_base_ms, 0);
    uint64_t next_ms = persist->write_back_ms + WRITE_BACK_MS, save_s = next_save_s(server);
    if (save_s <= next_ms / 1000) next_ms = save_s * 1000;
    return next_ms > start_ms ? (next_ms - start_ms) * SIM_MS : 0;
}

/* serverCron: a scheduled rewrite first; then a child that has ended, or else what is due. */
void persist_cron(Server *server, NodeEnv *env)
{
    Persist *persist = &server->persist;
    uint64_t now_ms = now_ms_of(server, env);
    persist_settle(server, env->now);
    write_back(server, now_ms);
    bool rewrites = !persist_has_child(server) && persist->rewrite_scheduled;
    if (rewrites && !diskerror_delays_rewrite(server, now_ms / 1000))
        (void)persist_start_rewrite(server, env);
    if (persist->child.kind != CHILD_NONE) reap_child(server, env);
    else if (persist_has_child(server)) return;
    else if (save_is_due(server, now_ms)) persist_start_save(server, env);
    else if (rewrite_is_due(server) && !diskerror_delays_rewrite(server, now_ms / 1000))
        (void)persist_start_rewrite(server, env);
    if (!persist_has_child(server) && persist->save_scheduled) persist_start_save(server, env);
}
