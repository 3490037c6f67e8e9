/* branch.c -- see branch.h. */
#include "sim/world/branch.h"

#include "sim/rdb/image.h"
#include "sim/rdb/rdb.h"
#include "sim/rdb/rdb_version.h"
#include "sim/repl/disk.h"
#include "sim/world/world.h"

#include <string.h>

void sim_mark_branch(Sim *sim)
{
    sim->is_branch = true;
    sim->tombstones.lists_creations = true;
}

static void mark_database(const Keyspace *keys, uint32_t most, Mem *mem, KeyMarks *out)
{
    if (keyspace_count(keys) == 0) return;
    array_reserve(mem, out, out->count + keyspace_count(keys));
    for (const Key *key = keyspace_next(keys, NULL); key && most-- > 0;
         key = keyspace_next(keys, key)) {
        uint64_t expire_s = key->expire_ms / 1000;
        if (expire_s == 0 || expire_s > UINT32_MAX) expire_s = UINT32_MAX;
        array_push(mem, out,
                   ((KeyMark){keyspace_key_id(keys, key), (uint32_t)expire_s, key->slot}));
    }
}

void sim_mark_keys(const Sim *sim, HostId number, Mem *mem, KeyMarks *out)
{
    SIM_ASSERT(number < sim->hosts.count);
    const Host *host = &sim->hosts.items[number];
    if (!host->keys) {
        for (uint32_t i = 0; i < host->keys_at_exit.count; i++)
            array_push(mem, out, host->keys_at_exit.items[i]);
        return;
    }
    sim_mark_first_keys(sim, number, UINT32_MAX, mem, out);
}

void sim_mark_first_keys(const Sim *sim, HostId number, uint32_t most, Mem *mem, KeyMarks *out)
{
    uint32_t before = out->count;
    for (const Keyspace *keys = sim->hosts.items[number].keys; keys;
         keys = keyspace_next_database(keys))
        mark_database(keys, most - (out->count - before), mem, out);
}

void sim_mark_saved_keys(const Sim *sim, HostId number, Mem *mem, KeyMarks *out)
{
    SIM_ASSERT(number < sim->hosts.count);
    const Host *host = &sim->hosts.items[number];
    if (!host->data) return;
    if (host->config.appendonly) {
        if (host->data->aof.exists) sim_mark_keys(sim, number, mem, out);
    } else if (host->data->rdb.exists) {
        Keyspace *saved = keyspace_create(NULL);
        bool is_loaded = image_load(saved, blob_slice(host->data->rdb.image), NULL);
        for (const Keyspace *keys = saved; is_loaded && keys; keys = keyspace_next_database(keys))
            mark_database(keys, UINT32_MAX, mem, out);
        keyspace_destroy(saved);
    }
}

static bool have_same_value(const Key *first, const Key *second)
{
    ByteWriter dumps[2] = {0};
    rdb_dump(&first->value, RDB_VERSION_REDIS, &dumps[0]);
    rdb_dump(&second->value, RDB_VERSION_REDIS, &dumps[1]);
    bool is_same = dumps[0].size == dumps[1].size &&
                   memcmp(dumps[0].bytes, dumps[1].bytes, dumps[0].size) == 0;
    bytes_deinit(&dumps[0]);
    bytes_deinit(&dumps[1]);
    return is_same;
}

uint32_t sim_count_differing_keys(const Sim *sim, HostId first, HostId second, uint16_t slot)
{
    const Keyspace *others = sim->hosts.items[second].keys;
    uint32_t count = 0;
    for (const Keyspace *keys = sim->hosts.items[first].keys; keys && others;
         keys = keyspace_next_database(keys)) {
        const Keyspace *database = keyspace_find_database(others, keyspace_number(keys));
        for (const Key *key = keyspace_first_of_slot(keys, slot); key && database;
             key = key->slot_next) {
            const Key *other = keyspace_find(database, (Slice){key->name, key->size});
            count += other && !have_same_value(key, other);
        }
    }
    return count;
}

const char *sim_data_file(const Sim *sim, HostId number)
{
    SIM_ASSERT(number < sim->hosts.count);
    const Host *host = &sim->hosts.items[number];
    if (!host->data) return NULL;
    if (host->config.appendonly) return host->data->aof.exists ? "aof" : NULL;
    return host->data->rdb.exists ? "rdb" : NULL;
}

bool sim_is_key_saved(const Sim *sim, HostId host, Slice name)
{
    Keyspace *keys = keyspace_create(NULL);
    uint64_t id = keyspace_key_id(keys, keyspace_add(keys, name));
    KeyMarks saved = {0};
    bool is_saved = false;
    sim_mark_saved_keys(sim, host, NULL, &saved);
    for (uint32_t i = 0; i < saved.count && !is_saved; i++) is_saved = saved.items[i].hash == id;
    array_deinit(NULL, &saved);
    keyspace_destroy(keys);
    return is_saved;
}

const Tombstones *sim_tombstones(const Sim *sim)
{
    return &sim->tombstones;
}

HostId sim_workload_host(const Sim *sim, uint32_t workload)
{
    SIM_ASSERT(workload > 0 && workload < sim->workloads.count);
    return sim->workloads.items[workload].host;
}
