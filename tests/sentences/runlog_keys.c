/* runlog_keys.c -- This file finds out which hosts have each key, by reading all memories and files (runlog.h). The
 * workloads of the test seldom write a key twice, so it keeps only the last acknowledged write of each. */
#include "tests/sentences/runlog.h"

#include <stdlib.h>

#include "sim/base/hash/crc64.h"
#include "sim/base/resp/resp.h"
#include "sim/rdb/image.h"
#include "sim/world/world.h"
#include "tests/sentences/cluster_sample.h"

#define INDEX_SIZE (1U << 20)

static CountedKey *need_key(RunLog *log, Slice name)
{
    uint64_t hash = crc64_of(name.chars, name.size);
    if (!log->key_index) log->key_index = calloc(INDEX_SIZE, sizeof(uint32_t));
    SIM_ASSERT(log->key_index != NULL);
    uint32_t at = (uint32_t)hash % INDEX_SIZE;
    for (; log->key_index[at] > 0; at = (at + 1) % INDEX_SIZE)
        if (log->keys.keys.items[log->key_index[at] - 1].hash == hash)
            return &log->keys.keys.items[log->key_index[at] - 1];
    CountedKey key = {.hash = hash, .slot = keyslot_of(name.chars, name.size), .writer = HOST_NONE};
    array_push(NULL, &log->keys.keys, key);
    SIM_ASSERT(log->keys.keys.count < INDEX_SIZE / 2);
    log->key_index[at] = log->keys.keys.count;
    return &log->keys.keys.items[log->keys.keys.count - 1];
}

void runlog_note_write(RunLog *log, Slice name, int64_t value, HostId writer, bool is_repeated)
{
    CountedKey *key = need_key(log, name);
    key->is_repeated = is_repeated;
    key->writer = writer;
    key->value = value;
    key->last_holders |= mask_of(writer);
}

/* A value that is not known counts as the acknowledged one. */
static void add_holder(CountedKey *key, HostId host, Slice value)
{
    int64_t number = key->value;
    key->holders |= mask_of(host);
    key->appliers &= ~mask_of(host);
    if (key->writer != HOST_NONE && (value.size == 0 || slice_integer(value, &number)) &&
        number == key->value)
        key->appliers |= mask_of(host);
}

static void read_keyspace(RunLog *log, const Keyspace *keys, HostId host, bool is_saver)
{
    for (uint32_t i = 0, places = keyspace_places(keys); i < places; i++) {
        for (const Key *key = keyspace_at_place(keys, i); key; key = key->table_next) {
            CountedKey *counted = need_key(log, (Slice){key->name, key->size});
            if (is_saver) counted->savers |= mask_of(host);
            else
                add_holder(counted, host,
                           key->value.type == VALUE_STRING ? blob_slice(key->value.u.string)
                                                           : (Slice){0});
        }
    }
}

/* Applies TRIMSLOTS RANGES count first last ..., with which Redis deletes the keys that it has migrated atomically. */
static void trim_slots(RunLog *log, const Slices *words, HostId host, bool is_saver)
{
    int64_t first, last;
    for (uint32_t i = 3; i + 1 < words->count; i += 2) {
        if (!slice_integer(words->items[i], &first) || !slice_integer(words->items[i + 1], &last))
            return;
        for (uint32_t k = 0; k < log->keys.keys.count; k++) {
            CountedKey *key = &log->keys.keys.items[k];
            if (first <= key->slot && key->slot <= last)
                *(is_saver ? &key->savers : &key->holders) &= ~mask_of(host);
        }
    }
}

static void read_commands(RunLog *log, Slice bytes, HostId host, bool is_saver)
{
    Slices words = {0};
    Text scratch = {0};
    uint32_t used = 0;
    while (bytes.size > 0 &&
           resp_take_request(bytes, &words, &scratch, &used, NULL, NULL) == RESP_DONE) {
        bytes = (Slice){bytes.chars + used, bytes.size - used};
        Slice name = words.items[0];
        bool writes =
            slice_is(name, "set") || slice_is(name, "restore") || slice_is(name, "restore-asking");
        if (slice_is(name, "trimslots")) trim_slots(log, &words, host, is_saver);
        if (writes && is_saver) need_key(log, words.items[1])->savers |= mask_of(host);
        else if (writes)
            add_holder(need_key(log, words.items[1]), host,
                       slice_is(name, "set") ? words.items[2] : (Slice){0});
        for (uint32_t i = 1; i < words.count && (slice_is(name, "del") || slice_is(name, "unlink"));
             i++) {
            CountedKey *key = need_key(log, words.items[i]);
            *(is_saver ? &key->savers : &key->holders) &= ~mask_of(host);
        }
    }
    array_deinit(NULL, &words);
    text_deinit(&scratch);
}

/* Reads the file that the host would load at a start. */
static void read_file(RunLog *log, const Host *host, HostId number, bool is_saver)
{
    const DataDisk *disk = host->data;
    bool uses_aof = host->config.appendonly;
    if (!disk || !(uses_aof ? disk->aof.exists : disk->rdb.exists)) return;
    Mem *mem = mem_create();
    Keyspace *keys = keyspace_create(mem);
    if (image_load(keys, blob_slice(uses_aof ? disk->aof.base : disk->rdb.image), mem))
        read_keyspace(log, keys, number, is_saver);
    if (uses_aof)
        read_commands(log, (Slice){text_chars(&disk->aof.tail), disk->aof.tail.size}, number,
                      is_saver);
    mem_destroy(mem);
}

static bool has_dropped_data(const HostSample *now)
{
    if (now->full_syncs > 0) return true;
    for (const HostSample *past = now; past && now->is_primary; past = past->before)
        if (past->slot_count > now->slot_count) return true;
    return false;
}

void runlog_count_keys(RunLog *log, const ClusterSample *cluster, bool is_kept)
{
    KeyCensus *census = &log->keys,
              copy = {{trace_count(sim_trace(log->sim)), sim_now(log->sim)}, {0}};
    HostId owners[SLOT_COUNT];
    HostMask members = ~cluster_removed(cluster);
    for (uint32_t i = 0; i < census->keys.count; i++) {
        CountedKey *key = &census->keys.items[i];
        key->holders = key->savers = key->appliers = 0;
    }
    for (EACH_HOST(number, cluster->nodes)) {
        const Host *host = world_host(log->sim, number);
        bool has_memory = host_has_process(host) && !host->loading;
        if (has_memory) read_keyspace(log, host->keys, number, false);
        /* An append-only file has further keys only if its node has dropped data: at a reset, by a full
         * synchronization, or with lost slots. */
        if (!has_memory || !host->config.appendonly || keyspace_count(host->keys) == 0 ||
            has_dropped_data(cluster->hosts[number]))
            read_file(log, host, number, has_memory);
    }
    if (is_kept) cluster_owners(cluster, owners);
    for (uint32_t i = 0; i < census->keys.count; i++) {
        CountedKey *key = &census->keys.items[i];
        if ((key->holders | key->savers) & members)
            key->last_holders = (key->holders | key->savers) & members;
        if (!is_kept) continue;
        key->owner = owners[key->slot];
        key->appliers &= key->holders & members;
        key->servers = mask_of(key->owner);
        const HostSample *owner = key->owner == HOST_NONE ? NULL : cluster->hosts[key->owner];
        for (EACH_HOST(host, key->holders & ~key->servers))
            if (cluster->hosts[host]->is_primary &&
                sample_open_peer(cluster->hosts[host], key->slot, true) != HOST_NONE &&
                (!owner || !sample_has_process(owner) ||
                 sample_open_peer(owner, key->slot, false) == host))
                key->servers |= mask_of(host);
        array_push(NULL, &copy.keys, *key);
    }
    if (is_kept) array_push(NULL, &log->censuses, copy);
}
