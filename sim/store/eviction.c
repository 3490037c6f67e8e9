/* eviction.c -- see eviction.h. */
#include "sim/store/eviction.h"

#include "sim/base/assert.h"

#define LRU_CLOCK_MAX ((1 << 24) - 1)
#define LRU_CLOCK_MAX ((1 << 24) - 1)
#define FREQUENCY_NEW 5 /* LFU_INIT_VAL: a new key gets some time to prove itself */
#define SAMPLES_MAX   64

/* --- frequency --- */

bool eviction_counts_use(const NodeConfig *cfg)
{
    return cfg->maxmemory_policy == POLICY_ALLKEYS_LFU ||
           cfg->maxmemory_policy == POLICY_VOLATILE_LFU;
}

bool eviction_ignores_reads(const NodeConfig *cfg)
{
    return cfg && (cfg->maxmemory_policy == POLICY_ALLKEYS_LRM ||
                   cfg->maxmemory_policy == POLICY_VOLATILE_LRM);
}

/* estimateObjectIdleTime: the clock of LRU has whole seconds in 24 bits, and is believed to have gone
 * round when it is behind. */
uint64_t eviction_idle_s(const Key *key, uint64_t now_ms)
{
    uint64_t now_s = now_ms / 1000, touched_s = key->touched_ms / 1000;
    return now_s >= touched_s ? now_s - touched_s : now_s + LRU_CLOCK_MAX - touched_s;
}

/* LFUDecrAndReturn: one less for each lfu-decay-time minutes without use. */
uint8_t eviction_frequency(const Key *key, const NodeConfig *cfg, uint64_t now_ms)
{
    if (key->used_min == 0) return FREQUENCY_NEW;
    uint64_t minutes = now_ms / 60000 - key->used_min;
    uint64_t fades = cfg->lfu_decay_time_min ? minutes / cfg->lfu_decay_time_min : 0;
    return fades > key->frequency ? 0 : (uint8_t)(key->frequency - fades);
}

/* LFULogIncr: the higher the count, the less likely it grows. */
void eviction_note_use(Key *key, const NodeConfig *cfg, uint64_t now_ms, Rng *rng)
{
    uint8_t count = eviction_frequency(key, cfg, now_ms);
    uint64_t base = count > FREQUENCY_NEW ? count - FREQUENCY_NEW : 0;
    uint64_t one_in = base * cfg->lfu_log_factor + 1;
    if (count < UINT8_MAX && rng_below64(rng, one_in) == 0) count++;
    key->frequency = count;
    key->used_min = (uint32_t)(now_ms / 60000);
}

/* --- the pool --- */

bool eviction_is_volatile(const NodeConfig *cfg)
{
    return cfg->maxmemory_policy >= POLICY_VOLATILE_LRU &&
           cfg->maxmemory_policy != POLICY_ALLKEYS_LRM;
}

static uint64_t score_of(const Key *key, const EvictionRound *round)
{
    if (round->cfg->maxmemory_policy == POLICY_VOLATILE_TTL) return UINT64_MAX - key->expire_ms;
    if (eviction_counts_use(round->cfg))
        return 255u - eviction_frequency(key, round->cfg, round->now_ms);
    return eviction_idle_s(key, round->now_ms);
}

static void take_out(EvictionPool *pool, uint32_t index, Mem *mem)
{
    blob_free(mem, &pool->items[index].name);
    for (uint32_t i = index; i + 1 < pool->count; i++) pool->items[i] = pool->items[i + 1];
    pool->items[--pool->count].name = (Blob){0};
}

/* A full pool loses its worst for a better one. */
static void offer(EvictionPool *pool, const Key *key, uint32_t db, const EvictionRound *round)
{
    uint64_t score = score_of(key, round);
    if (pool->count == EVICTION_POOL) {
        if (score <= pool->items[0].score) return;
        take_out(pool, 0, round->mem);
    }
    uint32_t place = pool->count++;
    for (; place > 0 && pool->items[place - 1].score >= score; place--)
        pool->items[place] = pool->items[place - 1];
    Blob name = blob_copy(round->mem, (Slice){key->name, key->size});
    pool->items[place] = (EvictionCandidate){score, name, db};
}

static void fill(EvictionPool *pool, const EvictionRound *round)
{
    Key *samples[SAMPLES_MAX];
    uint32_t wanted = round->cfg->maxmemory_samples;
    if (wanted > SAMPLES_MAX) wanted = SAMPLES_MAX;
    for (const Keyspace *keys = round->keys; keys; keys = keyspace_next_database(keys)) {
        uint32_t count =
            keyspace_sample(keys, eviction_is_volatile(round->cfg), round->rng, samples, wanted);
        for (uint32_t i = 0; i < count; i++) offer(pool, samples[i], keyspace_number(keys), round);
    }
}

/* The best that still exists and may go. */
static Key *take_best(EvictionPool *pool, const EvictionRound *round, uint32_t *db)
{
    while (pool->count > 0) {
        const EvictionCandidate *best = &pool->items[pool->count - 1];
        *db = best->db;
        Keyspace *keys = keyspace_find_database(round->keys, best->db);
        Key *key = keys ? keyspace_find(keys, blob_slice(best->name)) : NULL;
        take_out(pool, pool->count - 1, round->mem);
        if (!key || keyspace_is_hidden(keys, key->slot)) continue;
        if (key->expire_ms != 0 || !eviction_is_volatile(round->cfg)) return key;
    }
    return NULL;
}

static Key *draw(const EvictionRound *round, uint32_t *db)
{
    Key *key;
    for (const Keyspace *keys = round->keys; keys; keys = keyspace_next_database(keys)) {
        *db = keyspace_number(keys);
        if (keyspace_sample(keys, eviction_is_volatile(round->cfg), round->rng, &key, 1))
            return key;
    }
    return NULL;
}

static bool has_any(const EvictionRound *round)
{
    for (const Keyspace *keys = round->keys; keys; keys = keyspace_next_database(keys)) {
        uint32_t expires, count = keyspace_seen_count(keys, &expires);
        if (eviction_is_volatile(round->cfg) ? expires : count) return true;
    }
    return false;
}

Key *eviction_choose(EvictionPool *pool, const EvictionRound *round, uint32_t *db)
{
    uint32_t policy = round->cfg->maxmemory_policy;
    if (policy == POLICY_NOEVICTION || !has_any(round)) return NULL;
    if (policy == POLICY_ALLKEYS_RANDOM || policy == POLICY_VOLATILE_RANDOM) return draw(round, db);
    for (;;) { /* each round of samples has at least one key that may go */
        fill(pool, round);
        Key *key = take_best(pool, round, db);
        if (key) return key;
    }
}

void eviction_deinit(EvictionPool *pool, Mem *mem)
{
    while (pool->count > 0) take_out(pool, pool->count - 1, mem);
}
