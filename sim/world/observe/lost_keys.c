/* lost_keys.c -- This file finds another copy of each tracked key that a host no longer has, and records the keys
 * without one as lost (lost_keys.h). */
#include "sim/world/observe/lost_keys.h"

#include "sim/repl/disk.h"
#include "sim/trace/record.h"
#include "sim/world/observe/copies.h"
#include "sim/world/world.h"

#define PREFETCHED_KEYS 16u

/* The search for the keys that one host has lost. Each step removes from `keys` those that it has dealt with. */
typedef struct KeySearch {
    Sim *sim;
    HostId host;
    RemovedKeys keys;
    uint64_t slots[SLOT_WORDS_ALL]; /* at least the slots of `keys` */
    WordSpan span;                  /* the words of `slots` that are not zero */
    uint64_t read_count;
} KeySearch;

void lost_keys_attach(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    if (!host->tracker) host->tracker = mem_alloc(sim->mem, sizeof(*host->tracker));
    keyspace_origin(host->keys)->tracker = host->tracker;
}

/* --- sets of keys --- */

bool key_ids_add(KeyIds *ids, uint64_t id)
{
    if (ids->count >= ids->places / 2) {
        KeyIds old = *ids;
        *ids = (KeyIds){.places = old.places > 0 ? 4 * old.places : 64};
        ids->table = mem_alloc(NULL, ids->places * sizeof(id));
        for (uint32_t i = 0; i < old.places; i++)
            if (old.table[i] != 0) key_ids_add(ids, old.table[i]);
        key_ids_deinit(&old);
    }
    uint32_t place = (uint32_t)(id ^ id >> 32) & (ids->places - 1);
    while (ids->table[place] != 0 && ids->table[place] != id)
        place = (place + 1) & (ids->places - 1);
    bool is_new = ids->table[place] == 0;
    ids->table[place] = id;
    ids->count += is_new;
    return is_new;
}

void key_ids_deinit(KeyIds *ids)
{
    mem_free(NULL, ids->table, ids->places * sizeof(*ids->table));
}

/* --- one key --- */

typedef enum KeyStatus { STATUS_EXPECTED, STATUS_UNACKNOWLEDGED, STATUS_DELETED } KeyStatus;

uint64_t lost_keys_now_ms(const Sim *sim, HostId host)
{
    return server_unix_ms(clock_unix_base_ms(sim, &sim->hosts.items[host]), sim->now);
}

/* Judges a key by its writes, from the latest back to its last deletion. A server's own removal of a key with an expiry
 * is ignored, because that server can have had an older expiry. */
static KeyStatus status_by_history(const KeyHistory *history, const RemovedKey *key)
{
    bool is_latest = true, is_created = false;
    for (uint32_t i = history->count; i-- > 0;) {
        const WriteRun *run = &history->runs[i];
        bool has_reply = run->acked + run->unacked > 0, removes = run->flags & WRITE_REMOVES;
        if (run->flags & (WRITE_DROPS | WRITE_IMPORTS) ||
            (removes && !has_reply && key->expire_ms != 0))
            continue;
        if (removes || lineage_write(run->last) < history->replaced)
            return is_latest ? STATUS_DELETED : STATUS_UNACKNOWLEDGED;
        is_latest = false;
        is_created = run->flags & WRITE_CREATES;
        bool is_known = run->acked > 0 || (is_created && !has_reply);
        if (key->tracking == TRACKING_PRELOADED || (is_known && run->first <= key->last_write))
            return STATUS_EXPECTED;
    }
    return is_created ? STATUS_UNACKNOWLEDGED : STATUS_EXPECTED;
}

static KeyStatus status_of(const Sim *sim, HostId host, const RemovedKey *key)
{
    if (key->expire_ms != 0 && key->expire_ms <= lost_keys_now_ms(sim, host)) return STATUS_DELETED;
    HostId server = sim->hosts.items[host].config.cluster_enabled ? HOST_NONE : host;
    const KeyHistory *history = provenance_find_name(sim->observer.provenance, server,
                                                     key->database, blob_slice(key->name));
    if (history && history->count > 0) return status_by_history(history, key);
    return tombstones_have(&sim->tombstones, key->id) ? STATUS_DELETED : STATUS_EXPECTED;
}

bool lost_keys_is_expected(const Sim *sim, HostId host, const RemovedKey *key)
{
    return status_of(sim, host, key) == STATUS_EXPECTED;
}

bool lost_keys_stays_expected(const Sim *sim, const RemovedKey *key)
{
    const KeyHistory *history = provenance_find_name(sim->observer.provenance, HOST_NONE,
                                                     key->database, blob_slice(key->name));
    if (!history || history->count == 0) return true;
    const WriteRun *last = &history->runs[history->count - 1];
    return last->acked > 0 && !(last->flags & WRITE_REMOVES);
}

static Key *find_in(const Keyspace *keys, const RemovedKey *key)
{
    if (keyspace_slot_counts(keys)[key->slot] == 0) return NULL;
    const Keyspace *database = keyspace_find_database(keys, key->database);
    return database ? keyspace_find(database, blob_slice(key->name)) : NULL;
}

Key *lost_keys_track_on(Sim *sim, HostId host, const RemovedKey *key)
{
    Keyspace *keys = world_host(sim, host)->keys;
    Key *copy = find_in(keys, key);
    if (copy) keyspace_track(keys, copy, (KeyTracking)key->tracking);
    return copy;
}

/* --- the search --- */

/* CLUSTER RESET removes a replica's peers together with its keys, whose other copies are still among those peers. */
static bool is_related(const KeySearch *search, HostId other)
{
    const Sim *sim = search->sim;
    const Host *host = &sim->hosts.items[search->host];
    return copies_are_related(sim, search->host, other) ||
           (sim->now > 0 && host->removed_at == sim->now && host->removed_peer != HOST_NONE &&
            copies_are_related(sim, host->removed_peer, other));
}

static void list_slots(KeySearch *search)
{
    for (uint32_t i = search->span.first; i < search->span.end; i++) search->slots[i] = 0;
    for (uint32_t i = 0; i < search->keys.count; i++)
        bitset_add(search->slots, search->keys.items[i].slot);
    search->span = bitset_span(search->slots, SLOT_WORDS_ALL);
}

static bool has_used_slots(const KeySearch *search, const Host *host)
{
    for (uint32_t i = search->span.first; host && host->tracker && i < search->span.end; i++)
        if (search->slots[i] & host->tracker->used_slots[i]) return true;
    return false;
}

static void prefetch_keys(const KeySearch *search, const Keyspace *keys, uint32_t first)
{
    Slice names[PREFETCHED_KEYS];
    uint32_t count = 0;
    for (; count < PREFETCHED_KEYS && first + count < search->keys.count; count++)
        names[count] = blob_slice(search->keys.items[first + count].name);
    keyspace_prefetch_several(keys, names, count);
}

/* Searches the memories of the primaries, or those of the replicas. MIGRATE can also take a key to another cluster. */
static void search_memories(KeySearch *search, bool of_primaries, bool has_migrated)
{
    Sim *sim = search->sim;
    for (uint32_t number = 0; number < sim->hosts.count && search->keys.count > 0; number++) {
        const Host *host = &sim->hosts.items[number];
        if (!copies_has_memory(host) || !has_used_slots(search, host) ||
            of_primaries != !copies_primary_of(sim, host))
            continue;
        if (!(of_primaries && has_migrated) && !is_related(search, (HostId)number)) continue;
        uint32_t kept = 0;
        for (uint32_t i = 0; i < search->keys.count; i++) {
            RemovedKey *key = &search->keys.items[i];
            if (i % PREFETCHED_KEYS == 0) prefetch_keys(search, host->keys, i);
            if (lost_keys_track_on(sim, (HostId)number, key)) blob_free(sim->mem, &key->name);
            else search->keys.items[kept++] = *key;
        }
        search->keys.count = kept;
    }
}

/* Forgets the keys that were deleted, and sets aside those whose acknowledgement can still arrive. */
static void remove_unexpected(KeySearch *search)
{
    Sim *sim = search->sim;
    KeyTracker *tracker = world_host(sim, search->host)->tracker;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < search->keys.count; i++) {
        RemovedKey *key = &search->keys.items[i];
        switch (status_of(sim, search->host, key)) {
        case STATUS_EXPECTED: search->keys.items[kept++] = *key; break;
        case STATUS_UNACKNOWLEDGED: array_push(sim->mem, &tracker->pending, *key); break;
        case STATUS_DELETED: blob_free(sim->mem, &key->name); break;
        }
    }
    search->keys.count = kept;
}

/* Moves the keys that `names` has to the list `found`, and destroys `names`. */
static void move_found(KeySearch *search, Keyspace *names, RemovedKeys *found)
{
    uint64_t now_ms = lost_keys_now_ms(search->sim, search->host);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < search->keys.count; i++) {
        const RemovedKey *key = &search->keys.items[i];
        const Key *copy = find_in(names, key);
        if (copy && !key_is_expired(copy, now_ms)) array_push(search->sim->mem, found, *key);
        else search->keys.items[kept++] = *key;
    }
    search->keys.count = kept;
    keyspace_destroy(names);
    list_slots(search);
}

static void search_transit(KeySearch *search)
{
    Sim *sim = search->sim;
    KeyTracker *tracker = world_host(sim, search->host)->tracker;
    uint32_t before = tracker->pending.count;
    uint64_t senders[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = 0; i < sim->hosts.count; i++)
        if (has_used_slots(search, &sim->hosts.items[i]) && is_related(search, (HostId)i))
            bitset_add(senders, i);
    Keyspace *names = keyspace_create(NULL);
    search->read_count += stored_keys_read_transit(sim, senders, search->slots, names);
    move_found(search, names, &tracker->pending);
    tracker->has_transit |= tracker->pending.count > before;
}

static void blame_file(RemovedKey *key)
{
    key->reason = REASON_FILE_LOST;
    key->peer = HOST_NONE;
}

/* A replica can have a file from its primary that it has not loaded. The AOF of a running server follows its memory, so
 * a key that it still has keeps the reason for which it left that memory. */
static void search_files(KeySearch *search, HostId number)
{
    Sim *sim = search->sim;
    const Host *host = world_host(sim, number), *primary = copies_primary_of(sim, host);
    if (!host->tracker || (!host->data->rdb.exists && !host->data->aof.exists) ||
        (!has_used_slots(search, host) && !has_used_slots(search, primary)) ||
        !is_related(search, number))
        return;
    RemovedKeys *saved = &host->tracker->saved;
    uint32_t before = saved->count;
    Keyspace *names = keyspace_create(NULL);
    search->read_count += stored_keys_read_files(sim, number, search->slots, names);
    move_found(search, names, saved);
    if (before == 0) host->tracker->disk_changes = host->data->changes;
    bool follows_memory = host->node && host->node->cfg.appendonly;
    for (uint32_t i = before; i < saved->count; i++) {
        RemovedKey *key = &saved->items[i];
        bool has_synced = primary && key->peer == primary - sim->hosts.items;
        if (!follows_memory || (!has_synced && key->reason != REASON_KEYS_DROPPED)) blame_file(key);
    }
}

/* Writes one record for each reason, and frees the keys. */
static void record_lost(KeySearch *search)
{
    Sim *sim = search->sim;
    KeyIds counted = {0};
    while (search->keys.count > 0) {
        TraceKEYS_LOST lost = {.reason_id = (ReasonId)search->keys.items[0].reason,
                               .peer = search->keys.items[0].peer};
        uint32_t kept = 0;
        for (uint32_t i = 0; i < search->keys.count; i++) {
            RemovedKey *key = &search->keys.items[i];
            if (key->reason != lost.reason_id || key->peer != lost.peer) {
                search->keys.items[kept++] = *key;
                continue;
            }
            if (key_ids_add(&counted, key->id)) lost.count += 1 + (uint64_t)key->more_keys;
            blob_free(sim->mem, &key->name);
        }
        search->keys.count = kept;
        if (lost.count == 0) continue;
        Observed *observed = &world_host(sim, search->host)->observed;
        observed->lost_keys += lost.count;
        sim->observer.keys.is_urgent |= observed->keys_at_risk > 0;
        world_note(sim, search->host, &(TraceRecord){.type = TRACE_KEYS_LOST, .u.KEYS_LOST = lost});
    }
    key_ids_deinit(&counted);
}

/* Empties `keys`, one of the lists of the host's tracker. Returns the number of keys that it has read. */
static uint64_t search_copies(Sim *sim, HostId host, RemovedKeys *keys)
{
    if (keys->count == 0) return 0;
    KeySearch search = {.sim = sim, .host = host, .keys = *keys, .read_count = keys->count};
    bool has_migrated = true;
    for (uint32_t i = 0; i < keys->count; i++) {
        has_migrated &= keys->items[i].was_migrated;
        keys->items[i].was_migrated = false;
    }
    *keys = (RemovedKeys){0};
    list_slots(&search);
    search_memories(&search, true, has_migrated);
    /* A key that has reached the target of its migration changes no risk. */
    sim->observer.keys.has_changed |= !has_migrated || search.keys.count > 0;
    search_memories(&search, false, false);
    remove_unexpected(&search);
    if (search.keys.count > 0) search_transit(&search);
    for (uint32_t i = 0; i < sim->hosts.count && search.keys.count > 0; i++)
        search_files(&search, (HostId)((host + i) % sim->hosts.count));
    record_lost(&search);
    array_deinit(sim->mem, &search.keys);
    return search.read_count;
}

/* --- the occasions --- */

static void check_removed(Sim *sim, HostId number)
{
    const Host *host = world_host(sim, number), *primary = copies_primary_of(sim, host);
    KeyTracker *tracker = host->tracker;
    ReasonId reason = !host_has_process(host)           ? REASON_PROCESS_EXIT
                      : primary && tracker->was_cleared ? REASON_FULL_SYNC
                                                        : REASON_KEYS_DROPPED;
    for (uint32_t i = 0; i < tracker->removed.count; i++) {
        RemovedKey *key = &tracker->removed.items[i];
        key->reason = (uint8_t)reason;
        key->peer = reason == REASON_FULL_SYNC ? (HostId)(primary - sim->hosts.items) : HOST_NONE;
    }
    search_copies(sim, number, &tracker->removed);
}

/* The exit of a process counts too, because it ends the fsyncs that it has begun. */
static bool have_files_changed(const Host *host)
{
    const KeyTracker *tracker = host->tracker;
    const DiskAof *aof = &host->data->aof;
    return tracker->disk_changes != host->data->changes ||
           (tracker->awaited_write > 0 && aof->tail.size >= tracker->awaited_write) ||
           (tracker->awaited_fsync > 0 && (aof->safe >= tracker->awaited_fsync || !host->server));
}

void lost_keys_check(Sim *sim, HostId number)
{
    const Host *host = world_host(sim, number);
    KeyTracker *tracker = host->tracker;
    if (!tracker) return;
    for (uint32_t i = 0; !host_has_process(host) && i < tracker->saved.count; i++)
        blame_file(&tracker->saved.items[i]);
    if (tracker->saved.count > 0 && have_files_changed(host)) {
        tracker->awaited_write = tracker->awaited_fsync = 0;
        search_copies(sim, number, &tracker->saved);
    }
    if (tracker->removed.count > 0) check_removed(sim, number);
    tracker->was_cleared = false;
}

void lost_keys_search_ahead(Sim *sim, HostId number, uint32_t first)
{
    RemovedKeys *removed = &world_host(sim, number)->tracker->removed;
    if (first == removed->count) return;
    KeySearch search = {.sim = sim,
                        .host = number,
                        .keys = {.items = removed->items + first, .count = removed->count - first}};
    list_slots(&search);
    search_memories(&search, true, false);
    search_memories(&search, false, false);
    sim->observer.keys.has_changed = true;
    removed->count = first + search.keys.count;
    if (removed->count == 0) array_deinit(sim->mem, removed);
}

void lost_keys_check_loaded(Sim *sim, HostId number)
{
    KeyTracker *tracker = world_host(sim, number)->tracker;
    if (!tracker) return;
    search_copies(sim, number, &tracker->saved);
    sim->observer.keys.has_changed = true;
}

uint64_t lost_keys_check_pending(Sim *sim, HostId number)
{
    KeyTracker *tracker = world_host(sim, number)->tracker;
    tracker->has_transit = false;
    return search_copies(sim, number, &tracker->pending);
}
