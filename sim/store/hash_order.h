/* hash_order.h -- A HashOrder reproduces the order in which one server process iterates over a hash table, and the
 * cursors of SCAN.
 *
 * Each process of a real server has its own hash seed, so a cursor means different elements to another process. The
 * tables of the store have no such seed. A HashOrder is a second, seeded index of their names. The first command that
 * needs the order creates it, and its owner keeps it up to date from then on.
 *
 * A cursor is a bucket number that is incremented from its highest bit, as in Redis's dictScan. So a scan of one
 * process returns every name that exists throughout the scan, even if the table is resized. */
#ifndef STORE_HASH_ORDER_H
#define STORE_HASH_ORDER_H

#include "sim/base/resp/resp.h"
#include "sim/store/value.h"

typedef struct HashOrder HashOrder;

/* Creates an empty index for `count` names, with the hash seed and bucket size of the server in `limits`. */
HashOrder *hashorder_create(const ValueLimits *limits, uint32_t count, Mem *mem);
void hashorder_destroy(HashOrder *order); /* NULL is allowed */

/* Adds a name without copying it, so its bytes must stay valid until it is removed. */
void hashorder_add(HashOrder *order, Slice name);
void hashorder_remove(HashOrder *order, Slice name);

/* The result of one call of a scan, which may cover several tables. */
typedef struct ScanBatch {
    Slices names;
    Mem *mem;       /* the allocator of the array `names`, which the caller frees */
    uint64_t count; /* the scan's COUNT: it stops after this many names, or 10 times the buckets */
    uint64_t buckets; /* the number of buckets visited so far */
} ScanBatch;

#define SCAN_ALL UINT64_MAX /* as the COUNT of a scan: return all names in one batch */

bool scanbatch_is_full(const ScanBatch *batch);
/* Appends whole buckets, from `cursor` on, until the batch is full. Returns the next cursor, or 0 at the end. */
uint32_t hashorder_scan(const HashOrder *order, uint32_t cursor, ScanBatch *batch);

#endif
