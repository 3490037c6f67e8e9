/* eviction.h -- which key goes when memory is full (maxmemory-policy; redis-server 7.0: evict.c).
 *
 * As there, a few keys are drawn at random, and the best of them stay in a small pool until the
 * next time: an approximation of "least recently used" that needs no order of all keys. */
#ifndef STORE_EVICTION_H
#define STORE_EVICTION_H

#include "sim/base/rng.h"
#include "sim/config/config.h"
#include "sim/store/keyspace.h"

#define EVICTION_POOL 16

typedef struct EvictionCandidate {
    uint64_t score; /* the larger, the sooner it goes */
    Blob name;
    uint32_t db;
} EvictionCandidate;

/* Sorted by score, the best last. */
typedef struct EvictionPool {
    EvictionCandidate items[EVICTION_POOL];
    uint32_t count;
} EvictionPool;

typedef struct EvictionRound {
    const NodeConfig *cfg;
    Keyspace *keys; /* database 0 */
    uint64_t now_ms;
    Rng *rng;
    Mem *mem;
} EvictionRound;

/* The key that goes next, and its database; NULL when the policy leaves none. */
Key *eviction_choose(EvictionPool *pool, const EvictionRound *round, uint32_t *db);
void eviction_deinit(EvictionPool *pool, Mem *mem);

/* How often a key is used, 0 to 255, on a logarithmic scale that fades with time (LFU). */
void eviction_note_use(Key *key, const NodeConfig *cfg, uint64_t now_ms, Rng *rng);
/* How long ago it was used. */
uint64_t eviction_idle_s(const Key *key, uint64_t now_ms);
uint8_t eviction_frequency(const Key *key, const NodeConfig *cfg, uint64_t now_ms);
bool eviction_counts_use(const NodeConfig *cfg); /* the policy is one of LFU */
/* Only a change resets the idle time of a key. `cfg` may be NULL. */
bool eviction_ignores_reads(const NodeConfig *cfg);
bool eviction_is_volatile(const NodeConfig *cfg); /* only keys with a TTL are evicted */

#endif
