/* provenance_losses.h -- These functions count, over all keys, the acknowledged writes that the copies of the data
 * lack. The trace reports them as writes at risk and as discarded writes. */
#ifndef STORE_PROVENANCE_LOSSES_H
#define STORE_PROVENANCE_LOSSES_H

#include "sim/store/provenance/provenance.h"

typedef struct DataCopies {
    /* Data copies that clients see (now, or after failover or restart), and stale ones (sim/world/observe/copies.h). */
    Lineages current, outdated;
    ARRAY_OF(Keyspace *) keyspaces; /* the in-memory data that clients see or will see */
    ARRAY_OF(Keyspace *) memories;  /* the data of all running servers */
    uint64_t now_ms;
} DataCopies;

typedef struct WriterLosses {
    uint64_t at_risk;   /* writes that exist only in stale data, which a resync would overwrite */
    uint64_t discarded; /* writes that no copy of the data has, and that were not counted before */
} WriterLosses;

/* Adds to `losses`, which has an entry for each host. A write that is missing counts even if its key has been
 * overwritten since, but not if the key was deleted or had expired before the write went missing. While writes are at
 * risk, a count visits only the keys that are not settled (Provenance.settled_count). */
void provenance_count_losses(Provenance *provenance, const DataCopies *copies,
                             WriterLosses *losses);

/* Returns a hash of which writes the data copies lack and which keys they dropped, to tell when to recount losses. */
uint64_t provenance_hash_gaps(const Provenance *provenance, const DataCopies *copies);

#endif
