/* provenance_losses.h -- These functions count, over all keys, the acknowledged writes that the copies of the data
 * lack. The trace reports them as writes at risk and as discarded writes. */
#ifndef STORE_PROVENANCE_LOSSES_H
#define STORE_PROVENANCE_LOSSES_H

#include "sim/store/provenance/provenance.h"

typedef struct DataCopies {
    Lineages current, outdated; /* both kinds of copies are defined in sim/world/observe/copies.h */
    ARRAY_OF(Keyspace *) keyspaces; /* the keyspaces of the current copies that are in memory */
    uint64_t now_ms;
} DataCopies;

typedef struct WriterLosses {
    uint64_t at_risk;   /* writes that only an outdated copy has */
    uint64_t discarded; /* writes that no copy has, and that no earlier call has counted */
} WriterLosses;

/* Adds to `losses`, which has an entry for each host. A write that is missing counts even if its key has been
 * overwritten since, but not if the key was deleted or had expired before the write went missing. */
void provenance_count_losses(Provenance *provenance, const DataCopies *copies,
                             WriterLosses *losses);

/* Returns a hash that changes whenever the copies lack different parts of the tree of writes, or drop keys. */
uint64_t provenance_hash_gaps(const Provenance *provenance, const DataCopies *copies);

#endif
