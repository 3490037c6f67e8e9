/* keyscan.h -- This module iterates over the keys of a database in the hash order of this process, for SCAN, KEYS and
 * CLUSTERSCAN.
 *
 * Redis 7.0, and every server without cluster mode, has one table of keys; a cursor taken to another process can then
 * miss or repeat any key. Later versions have a table for each slot, and keep the slot in the low 14 bits of the
 * cursor; there, only the keys of that slot are affected. */
#ifndef STORE_KEYSCAN_H
#define STORE_KEYSCAN_H

#include "sim/store/hash_order.h"
#include "sim/store/keyspace.h"

typedef struct SlotSpan {
    uint32_t first, last;
} SlotSpan;

/* The slots in which a glob pattern can match keys. */
SlotSpan keyscan_slots_of(Slice pattern);

/* Appends the names of keys, expired ones included, until the batch is full, and charges the CPU time. Returns the next
 * cursor, or 0 at the end. Only a server with a hash table for each slot confines itself to `slots`. */
uint64_t keyscan(Keyspace *keys, uint64_t cursor, SlotSpan slots, ScanBatch *batch);

#endif
