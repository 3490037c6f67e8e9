/* tombstones.h -- Tombstones remember the keys of a run that were deleted by clients, expired or were evicted. An
 * outdated copy of the data still has such keys, and tombstones distinguish them from keys that the cluster has lost.
 * No server reads them. The table has a fixed size, and forgets the oldest entries. */
#ifndef STORE_TOMBSTONES_H
#define STORE_TOMBSTONES_H

#include "sim/base/array.h"
#include "sim/base/ids.h"

/* Records that a client has created a key that is not known to have been deleted before. */
typedef struct KeyCreation {
    uint64_t key;
    HostId host; /* where the key was created; HOST_NONE if RESTORE created it */
} KeyCreation;

/* The recently deleted keys of a run, each identified by a hash of its name and database. */
typedef struct Tombstones {
    Mem *mem;
    uint64_t *table;    /* NULL before the first deletion */
    uint64_t evictions; /* how many keys the primaries have evicted in the whole run */
    bool lists_creations;
    ARRAY_OF(KeyCreation) creations;
} Tombstones;

void tombstones_on_delete(Tombstones *tombstones, uint64_t key);
void tombstones_on_create(Tombstones *tombstones, uint64_t key, HostId host);
bool tombstones_have(const Tombstones *tombstones, uint64_t key);

#endif
