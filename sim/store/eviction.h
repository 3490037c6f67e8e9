/* eviction.h -- This module chooses the key to evict when memory is full (maxmemory-policy; redis-server 7.0: evict.c).
 * Like Redis, it samples a few random keys and keeps the best candidates in a small pool. That approximates LRU or LFU
 * without ordering all keys. */
#ifndef STORE_EVICTION_H
#define STORE_EVICTION_H

#include "sim/base/rng.h"
#include "sim/config/config.h"
#include "sim/store/keyspace.h"

#define EVICTION_POOL 16

typedef struct EvictionCandidate {
    uint64_t score; /* a key with a higher score is evicted sooner */
    Blob name;
    uint32_t db;
} EvictionCandidate;

/* The candidates for eviction, sorted by score with the best one last. */
typedef struct EvictionPool {
    EvictionCandidate items[EVICTION_POOL];
    uint32_t count;
} EvictionPool;

typedef struct EvictionRound {
    const NodeConfig *cfg;
    Keyspace *keys; /* database 0, through which the other databases are reached */
    uint64_t now_ms;
    Rng *rng;
    Mem *mem;
} EvictionRound;

/* Returns the next key to evict and sets *db to its database, or returns NULL if the policy allows no key. */
Key *eviction_choose(EvictionPool *pool, const EvictionRound *round, uint32_t *db);
void eviction_deinit(EvictionPool *pool, Mem *mem);

/* Counts an access in the key's LFU counter, which runs from 0 to 255 on a logarithmic scale and decays with time. */
void eviction_note_use(Key *key, const NodeConfig *cfg, uint64_t now_ms, Rng *rng);
/* Returns the seconds since the key was last accessed. */
uint64_t eviction_idle_s(const Key *key, uint64_t now_ms);
uint8_t eviction_frequency(const Key *key, const NodeConfig *cfg, uint64_t now_ms);
bool eviction_counts_use(const NodeConfig *cfg); /* is the policy an LFU policy? */
/* Is the policy LRM (least recently modified), under which only writes reset a key's idle time? `cfg` may be NULL. */
bool eviction_ignores_reads(const NodeConfig *cfg);
bool eviction_is_volatile(const NodeConfig *cfg); /* only keys with a TTL are evicted */

#endif
