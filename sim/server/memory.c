/* memory.c -- maxmemory: what a server counts as used, and what it does when that is too much
 * (protocol.md §10.6; redis-server 7.0: evict.c, performEvictions). */
#include "sim/server/cost/cost.h"
#include "sim/server/migration/foreign.h"
#include "sim/server/server_internal.h"
#include "sim/store/select.h"

uint64_t memory_data(const Server *server)
{
    return keyspace_memory(server->parts.keys);
}

/* Measured in cluster mode, without a key. */
uint64_t memory_startup(const Server *server)
{
    static const uint64_t bytes[FAMILY_COUNT] = {
        [FAMILY_REDIS_7] = 1600000, [FAMILY_REDIS_8] = 2260000, [FAMILY_VALKEY] = 2500000};
    uint64_t usual = bytes[server->parts.node->cfg.version], real = server->parts.overhead;
    return real > 0 && real < usual ? real : usual;
}

/* A real server's overhead includes its backlog, so the simulated backlog adds nothing until it outgrows that. */
static uint64_t startup_and_backlog(const Server *server)
{
    uint64_t real = server->parts.overhead, own = memory_startup(server);
    own += repl_backlog_used(server->parts.repl);
    return own > real ? own : real;
}

uint64_t memory_used(const Server *server)
{
    return startup_and_backlog(server) + server->link_memory + server->backlogs.of_others +
           memory_data(server);
}

uint64_t server_memory(const Server *server)
{
    return memory_used(server) + forks_copied(server);
}

static void evict(Server *server, uint32_t db, Key *key, Text *stream)
{
    Slice words[] = {slice_of("DEL"), {key->name, key->size}};
    Keyspace *keys = keyspace_database(server->parts.keys, db);
    uint64_t count = 1 + value_represented(&key->value).more_keys;
    select_enter(stream, keys);
    resp_request(stream, words, 2);
    select_leave(stream, keys);
    keyspace_free_aside(keys, server->parts.node->cfg.lazy_eviction);
    keyspace_tell(keys, EVENT_EVICTED, "evicted", words[1]);
    keyspace_remove_as(keys, key, KEY_EXPIRED);
    keyspace_free_aside(keys, false);
    server->evicted += count;
    Tombstones *tombstones = keyspace_origin(keys)->tombstones;
    if (tombstones && !server_is_replica(server)) tombstones->evictions += count;
    server->keys_signalled = true;
    server->extra_cost += COST_COMMAND;
}

bool memory_make_room(Server *server, uint64_t now_ms, NodeEnv *env)
{
    const NodeConfig *cfg = &server->parts.node->cfg;
    Text stream = {.mem = server->mem};
    if (cfg->maxmemory == 0 || memory_used(server) <= cfg->maxmemory) return true;
    if (server_is_replica(server) && cfg->replica_ignore_maxmemory) return true;
    if (pause_now(server, now_ms) != PAUSE_OFF) return true; /* the data set must not change now */
    EvictionRound round = {.cfg = cfg,
                           .keys = server->parts.keys,
                           .now_ms = now_ms,
                           .rng = env->rng,
                           .mem = server->mem};
    uint32_t evicted = 0, db;
    bool fits = false, hid = false;
    while (!fits) {
        Key *key = eviction_choose(&server->eviction, &round, &db);
        if (!key) break;
        if (!hid && foreign_is_hidden(server, key->slot, env)) {
            hid = foreign_hide_keys(server, env); /* only now, because it looks at every slot */
            if (hid) continue;
        }
        evict(server, db, key, &stream);
        evicted++;
        fits = memory_used(server) <= cfg->maxmemory;
    }
    if (hid) slotkeys_hide(server);
    server->extra_cost += cost_of_work(server); /* not the command's own */
    if (evicted > 0) server_propagate(server, &stream, evicted, false, env);
    notify_publish(server, env);
    text_deinit(&stream);
    return fits;
}

/* 1234567 -> "1.18M" (bytesToHuman) */
void memory_append_human(uint64_t bytes, Text *out)
{
    static const char units[] = "BKMGT";
    uint32_t unit = 0;
    while (unit < 4 && bytes >> (10 * (unit + 1)) > 0) unit++;
    uint64_t size = (uint64_t)1 << (10 * unit);
    uint64_t hundredths = bytes % size * 100 / size;
    if (unit == 0) text_append(out, "%uB", (uint32_t)bytes);
    else text_append(out, "%u.%02u%c", (uint32_t)(bytes / size), (uint32_t)hundredths, units[unit]);
}
