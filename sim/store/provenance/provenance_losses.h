/* provenance_losses.h -- counts the acknowledged writes of all keys that the copies of the data lack. */
#ifndef STORE_PROVENANCE_LOSSES_H
#define STORE_PROVENANCE_LOSSES_H

#include "sim/store/provenance/provenance.h"

typedef struct DataCopies {
    Lineages current, outdated;     /* sim/world/observe/copies.h defines them */
    ARRAY_OF(Keyspace *) keyspaces; /* of the current copies that are in memory */
    uint64_t now_ms;
} DataCopies;

typedef struct WriterLosses {
    uint64_t at_risk;   /* only an outdated copy has them */
    uint64_t discarded; /* no copy has them, and no earlier call has counted them */
} WriterLosses;

/* Adds to `losses`, which has an entry for each host. A write that is missing counts even if its key has been
 * overwritten since, but not if the key was deleted or had expired before the write went missing. */
void provenance_count_losses(Provenance *provenance, const DataCopies *copies,
                             WriterLosses *losses);

/* Changes when the copies lack other parts of the tree of writes, or drop keys. */
uint64_t provenance_hash_gaps(const Provenance *provenance, const DataCopies *copies);

#endif
