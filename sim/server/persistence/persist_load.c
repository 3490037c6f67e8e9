/* persist_load.c -- reading at the start what the disk has, and whether the keys fit the slots
 * (persist.h; redis-server 7.0: loadDataFromDisk; protocol.md §2.7, §2.8). */
#include "sim/base/assert.h"
#include "sim/base/placeholder.h"
#include "sim/cluster/log/logevent.h"
#include "sim/cluster/nodesconf/verify.h"
#include "sim/commands/expiry.h"
#include "sim/config/rule.h"
#include "sim/rdb/image.h"
#include "sim/rdb/rdb_version.h"
#include "sim/server/cost/cost.h"
#include "sim/server/persistence/persist.h"
#include "sim/server/server_internal.h"
#include "sim/server/migration/slotstates.h"
#include "sim/store/journal.h"

#include <stdio.h>

SimSpan persist_image_span(const Server *server, Slice image, uint64_t data)
{
    uint64_t keys = image_real_count(image),
             delay_us = configure_number(server, "key-load-delay", 0);
    if (keys + data == 0) return 0;
    return disk_span(server->parts.disk, PERSIST_BYTE * (image_real_size(image) + data)) +
           (PERSIST_KEY + delay_us * SIM_US) * keys;
}

SimSpan persist_rdb_span(const Server *server)
{
    const DiskRdb *rdb = &server->parts.disk->rdb;
    return rdb->exists ? persist_image_span(server, blob_slice(rdb->image), rdb->data) : 0;
}

static uint64_t real_tail_size(const DiskAof *aof)
{
    return aof->tail.size + placeholder_sum((Slice){aof->tail.chars, aof->tail.size}).bytes;
}

SimSpan persist_aof_span(const Server *server)
{
    const DiskAof *aof = &server->parts.disk->aof;
    if (!aof->exists) return 0;
    uint64_t tail = real_tail_size(aof);
    return persist_image_span(server, blob_slice(aof->base), aof->data) +
           disk_span(server->parts.disk, PERSIST_BYTE * tail) +
           (PERSIST_TAIL_BYTE - PERSIST_BYTE) * tail;
}

/* With appendonly the RDB is not looked at, whether there is an append-only file or not. */
SimSpan persist_load_span(const Server *server)
{
    bool from_aof = server->parts.node->cfg.appendonly;
    return from_aof ? persist_aof_span(server) : persist_rdb_span(server);
}

uint64_t persist_load_bytes(const Server *server)
{
    const DataDisk *disk = server->parts.disk;
    if (server->parts.node->cfg.appendonly)
        return image_real_size(blob_slice(disk->aof.base)) + real_tail_size(&disk->aof) +
               disk->aof.data;
    return image_real_size(blob_slice(disk->rdb.image)) + disk->rdb.data;
}

/* A primary drops what has expired while it was away, and appends the DELs to *stream; a replica
 * waits for its primary's. */
static void drop_expired(Server *server, Keyspace *keys, uint64_t now_ms, Text *stream)
{
    Key *next;
    if (keyspace_expires_count(keys) == 0) return;
    for (Key *key = keyspace_next(keys, NULL); key; key = next) {
        next = keyspace_next(keys, key);
        if (!key_is_expired(key, now_ms)) continue;
        expiry_remove(keys, key, stream);
        server->persist.keys_expired++;
    }
}

static void read_image(Server *server, Blob image)
{
    bool loaded = image_load(server->parts.keys, blob_slice(image), server->mem);
    SIM_ASSERT(loaded); /* written by image_save, whole */
    journal_commit(server->parts.keys, KEY_LOADED, 0);
    server->persist.keys_loaded = keyspace_total_count(server->parts.keys);
    server->persist.keys_expired = 0;
}

static void read_rdb(Server *server, Text *stream, NodeEnv *env)
{
    read_image(server, server->parts.disk->rdb.image);
    keyspace_origin(server->parts.keys)->lineage = server->parts.disk->rdb.lineage;
    slotstates_after_file(server, env);
    if (server_is_replica(server)) return;
    for (Keyspace *keys = server->parts.keys; keys; keys = keyspace_next_database(keys))
        drop_expired(server, keys, server_unix_ms(server->parts.unix_base_ms, env->now), stream);
}

void persist_read_rdb(Server *server, NodeEnv *env)
{
    Text untold = {.mem = server->mem};
    read_rdb(server, &untold, env);
    text_deinit(&untold);
}

void persist_read_aof(Server *server, NodeEnv *env)
{
    const DiskAof *aof = &server->parts.disk->aof;
    bool was_loading = server->persist.is_loading;
    server->persist.is_loading = true; /* nothing is propagated */
    keyspace_set_open_slots(server->parts.keys, (Slice){0});
    if (aof->base.size > 0) read_image(server, aof->base);
    else keyspace_clear_all(server->parts.keys);
    slotstates_after_file(server, env);
    server_replay(server, (Slice){text_chars(&aof->tail), aof->tail.size}, env);
    keyspace_origin(server->parts.keys)->lineage = aof->lineage;
    cost_of_work(server); /* it is in persist_aof_span */
    server->persist.is_loading = was_loading;
}

/* The trace has the line only if the data took some time to load. */
static void log_loaded(Server *server, const char *from, bool is_traced, const NodeEnv *env)
{
    char seconds[32];
    uint64_t ms = (server->persist.load_span + 500 * SIM_US) / SIM_MS;
    snprintf(seconds, sizeof(seconds), "%llu.%03llu", (unsigned long long)(ms / 1000),
             (unsigned long long)(ms % 1000));
    if (is_traced) server_log(server, "DB loaded from %s: %s seconds", from, seconds);
    LOG_EVENT(env, LOG_DB_LOADED, .texts = {from, seconds});
}

static void load_aof(Server *server, NodeEnv *env)
{
    DiskAof *aof = &server->parts.disk->aof;
    if (!aof->exists && server->parts.disk->is_full) {
        server_log(server, SERVER_WARNING
                   "Write error writing append only file on disk: No space left on device");
        server->exit = SERVER_FAILS;
        return;
    }
    if (!aof->exists) aof->version = rdb_version_of(env->rules);
    aof->exists = true; /* the first one is made empty */
    if (aof->base.size + aof->tail.size == 0) return;
    persist_read_aof(server, env);
    repl_restore(server->parts.repl, &(ReplPoint){0}, aof->data, !server_is_replica(server), env);
    /* Simplified: the real offset also counts the history before the last rewrite. */
    if (rule_on(env->rules, RULE_AOF_RESTORES_OFFSET) && !server_is_replica(server))
        repl_count_unreplicated(server->parts.repl, aof->base.size + aof->tail.size, env);
    log_loaded(server, "append only file", true, env);
}

static void load_rdb(Server *server, NodeEnv *env)
{
    const DiskRdb *rdb = &server->parts.disk->rdb;
    Text expired = {.mem = server->mem};
    if (!rdb->exists) return;
    read_rdb(server, &expired, env);
    repl_restore(server->parts.repl, &rdb->point, rdb->data, !server_is_replica(server), env);
    /* A replica that goes on from the history of the RDB needs the DELs (RDBFLAGS_FEED_REPL). */
    if (expired.size > 0)
        repl_append(server->parts.repl, (Slice){text_chars(&expired), expired.size}, env);
    text_deinit(&expired);
    log_loaded(server, "disk", server->persist.load_span > 0, env);
}

static void verify_slots(Server *server, NodeEnv *env)
{
    VerifiedSlots changed = {0};
    if (keyspace_total_count(server->parts.keys) == 0) return;
    node_verify_data(server->parts.node, keyspace_slot_counts(server->parts.keys), &changed, env);
    for (uint32_t i = 0; i < changed.count; i++) {
        const VerifiedSlot *verified = &changed.items[i];
        if (verified->is_taken) {
            server_log(server, "I have keys for unassigned slot %u. Taking responsibility for it.",
                       verified->slot);
            LOG_EVENT(env, LOG_SLOT_ADOPTED, .numbers = {verified->slot});
        } else {
            const char *remedy = rule_on(env->rules, RULE_STRAY_KEYS_DELETED)
                                     ? "Deleting keys in the slot."
                                     : "Setting it to importing state.";
            LOG_EVENT(env, LOG_STRAY_KEYS, .numbers = {verified->slot}, .texts = {remedy});
            server_log(server,
                       "I have keys for slot %u, but the slot is assigned to another node. %s",
                       verified->slot, remedy);
        }
    }
    array_deinit(server->mem, &changed);
}

uint8_t server_unreadable_rdb(const Server *server, const NodeEnv *env)
{
    const DataDisk *disk = server->parts.disk;
    uint8_t version = server->parts.node->cfg.appendonly ? disk->aof.version : disk->rdb.version;
    return rdb_version_reads(rdb_version_of(env->rules), version) ? 0 : version;
}

bool persist_can_load(const Server *server, const NodeEnv *env)
{
    return server_unreadable_rdb(server, env) == 0;
}

Slice persist_startup_image(const Server *server, const NodeEnv *env)
{
    const DataDisk *disk = server->parts.disk;
    if (!persist_can_load(server, env)) return (Slice){0};
    return blob_slice(server->parts.node->cfg.appendonly ? disk->aof.base : disk->rdb.image);
}

/* protocol.md §13.7 */
static void refuse_file(Server *server, const NodeEnv *env)
{
    server_log(server, SERVER_WARNING "%s",
               rdb_version_complaint(env->rules, server_unreadable_rdb(server, env)));
    if (!server->parts.node->cfg.appendonly)
        server_log(server, SERVER_WARNING "Fatal error loading the DB%s. Exiting.",
                   rdb_version_of(env->rules) == RDB_VERSION ? ": Invalid argument"
                                                             : ", check server logs");
    server->exit = SERVER_FAILS;
}

void persist_load(Server *server, NodeEnv *env)
{
    Persist *persist = &server->persist;
    if (!persist_can_load(server, env)) {
        refuse_file(server, env);
        return;
    }
    if (server->parts.node->cfg.appendonly) load_aof(server, env);
    else load_rdb(server, env);
    if (!databases_check_loaded(server, env)) return;
    persist->is_loading = false;
    persist->dirty = 0;
    persist->last_save_ms = server_unix_ms(server->parts.unix_base_ms, env->now);
    persist->base_size = disk_aof_size(&server->parts.disk->aof);
    slotmove_after_loading(server, env);
    verify_slots(server, env);
}
