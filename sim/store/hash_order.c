/* hash_order.c -- a chained hash table of key or field names, which reproduces the iteration order of a real server. */
#include "sim/store/hash_order.h"

#include "sim/base/assert.h"
#include "sim/base/hash/hash.h"

#define REDIS_BUCKETS_MIN  4
#define VALKEY_BUCKET_SIZE 7 /* entries per hash bucket in Valkey; Redis has one per bucket */
#define SHRINK_RATIO 8 /* a table shrinks when less than 1/SHRINK_RATIO of its capacity is used */
#define BUCKETS_PER_NAME 10

typedef struct OrderEntry {
    struct OrderEntry *next;
    const char *chars;
    uint32_t size, hash;
} OrderEntry;

struct HashOrder {
    Mem *mem;
    uint64_t seed;
    OrderEntry **buckets;
    uint32_t bucket_count; /* a power of two */
    uint32_t bucket_size;  /* the mean number of entries per bucket at which the table grows */
    uint32_t count;
};

static uint32_t buckets_for(const HashOrder *order, uint32_t count)
{
    uint32_t buckets = order->bucket_size == 1 ? REDIS_BUCKETS_MIN : 1;
    while ((uint64_t)buckets * order->bucket_size < count) buckets *= 2;
    return buckets;
}

static OrderEntry **bucket_of(const HashOrder *order, uint32_t hash)
{
    return &order->buckets[hash & (order->bucket_count - 1)];
}

static void insert(HashOrder *order, OrderEntry *entry)
{
    OrderEntry **bucket = bucket_of(order, entry->hash);
    entry->next = *bucket;
    *bucket = entry;
}

static void resize(HashOrder *order, uint32_t count)
{
    OrderEntry **old = order->buckets;
    uint32_t old_count = order->bucket_count, new_count = buckets_for(order, count);
    if (new_count == old_count) return;
    order->bucket_count = new_count;
    order->buckets = mem_alloc(order->mem, new_count * sizeof(OrderEntry *));
    for (uint32_t i = 0; i < old_count; i++) {
        for (OrderEntry *entry = old[i], *next; entry; entry = next) {
            next = entry->next;
            insert(order, entry);
        }
    }
    mem_free(order->mem, old, old_count * sizeof(OrderEntry *));
}

HashOrder *hashorder_create(const ValueLimits *limits, uint32_t count, Mem *mem)
{
    HashOrder *order = mem_alloc(mem, sizeof(*order));
    order->mem = mem;
    order->seed = hash_u64(HASH_START, limits->hash_seed);
    order->bucket_size = limits->version == FAMILY_VALKEY ? VALKEY_BUCKET_SIZE : 1;
    resize(order, count);
    return order;
}

void hashorder_destroy(HashOrder *order)
{
    if (!order) return;
    for (uint32_t i = 0; i < order->bucket_count; i++) {
        for (OrderEntry *entry = order->buckets[i], *next; entry; entry = next) {
            next = entry->next;
            mem_free(order->mem, entry, sizeof(*entry));
        }
    }
    mem_free(order->mem, order->buckets, order->bucket_count * sizeof(OrderEntry *));
    mem_free(order->mem, order, sizeof(*order));
}

static uint32_t hash_of(const HashOrder *order, Slice name)
{
    return (uint32_t)hash_bytes(order->seed, name.size > 0 ? name.chars : "", name.size);
}

static Slice name_of(const OrderEntry *entry)
{
    return (Slice){entry->chars, entry->size};
}

static uint64_t capacity(const HashOrder *order)
{
    return (uint64_t)order->bucket_count * order->bucket_size;
}

void hashorder_add(HashOrder *order, Slice name)
{
    if (++order->count > capacity(order)) resize(order, order->count);
    OrderEntry *entry = mem_alloc(order->mem, sizeof(*entry));
    *entry = (OrderEntry){.chars = name.chars, .size = name.size, .hash = hash_of(order, name)};
    insert(order, entry);
}

void hashorder_remove(HashOrder *order, Slice name)
{
    OrderEntry **link = bucket_of(order, hash_of(order, name));
    while (*link && !slice_equal(name_of(*link), name)) link = &(*link)->next;
    OrderEntry *entry = *link;
    SIM_ASSERT(entry);
    *link = entry->next;
    mem_free(order->mem, entry, sizeof(*entry));
    if (--order->count < capacity(order) / SHRINK_RATIO) resize(order, order->count);
}

/* Increments a bucket number in reverse bit order: adds 1 at the highest bit, and carries towards the lowest. */
static uint32_t next_bucket(uint32_t bucket, uint32_t bucket_count)
{
    uint32_t bit = bucket_count / 2;
    for (; bucket & bit; bit /= 2) bucket ^= bit;
    return bucket | bit;
}

bool scanbatch_is_full(const ScanBatch *batch)
{
    return batch->names.count >= batch->count || batch->buckets / BUCKETS_PER_NAME >= batch->count;
}

uint32_t hashorder_scan(const HashOrder *order, uint32_t cursor, ScanBatch *batch)
{
    uint32_t bucket = cursor & (order->bucket_count - 1);
    do {
        for (const OrderEntry *entry = order->buckets[bucket]; entry; entry = entry->next)
            array_push(batch->mem, &batch->names, name_of(entry));
        batch->buckets++;
        bucket = next_bucket(bucket, order->bucket_count);
    } while (bucket != 0 && !scanbatch_is_full(batch));
    return bucket;
}
