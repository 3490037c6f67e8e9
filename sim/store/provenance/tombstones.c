/* tombstones.c -- a fixed-size hash table of deleted keys. A bucket has its newest key first, and zeros at its end. */
#include "sim/store/provenance/tombstones.h"

#include <string.h>

#define BUCKET_COUNT 4093u /* a prime, so that all bits of a key's ID affect its bucket */
#define BUCKET_KEYS  8u

static uint64_t *bucket_of(const Tombstones *tombstones, uint64_t key)
{
    return tombstones->table + key % BUCKET_COUNT * BUCKET_KEYS;
}

/* Returns the index of `key` in the bucket or, if it is absent, the bucket's last index, which holds the oldest key. */
static uint32_t index_in(const uint64_t *bucket, uint64_t key)
{
    uint32_t index = 0;
    while (index < BUCKET_KEYS - 1 && bucket[index] != key) index++;
    return index;
}

bool tombstones_have(const Tombstones *tombstones, uint64_t key)
{
    if (!tombstones->table) return false;
    const uint64_t *bucket = bucket_of(tombstones, key);
    return bucket[index_in(bucket, key)] == key;
}

void tombstones_on_delete(Tombstones *tombstones, uint64_t key)
{
    if (!tombstones->table)
        tombstones->table = mem_alloc(tombstones->mem, sizeof(key) * BUCKET_COUNT * BUCKET_KEYS);
    uint64_t *bucket = bucket_of(tombstones, key);
    memmove(bucket + 1, bucket, index_in(bucket, key) * sizeof(key));
    bucket[0] = key;
}

void tombstones_on_create(Tombstones *tombstones, uint64_t key, HostId host)
{
    if (tombstones_have(tombstones, key)) {
        uint64_t *bucket = bucket_of(tombstones, key);
        uint32_t index = index_in(bucket, key);
        memmove(bucket + index, bucket + index + 1, (BUCKET_KEYS - 1 - index) * sizeof(key));
        bucket[BUCKET_KEYS - 1] = 0;
    } else if (tombstones->lists_creations) {
        array_push(tombstones->mem, &tombstones->creations, ((KeyCreation){key, host}));
    }
}
