/* tally_store.h -- A TallyStore keeps the counts of a Tally as a growing array. Its older pages can move to a Spill
 * (sim/base/spill.h), so that a long run does not fill the memory. */
#ifndef ANALYSIS_METRICS_TALLY_STORE_H
#define ANALYSIS_METRICS_TALLY_STORE_H

#include "sim/base/array.h"
#include "sim/base/spill.h"

typedef struct TallyCount {
    uint32_t key;
    uint64_t count;
} TallyCount;
typedef ARRAY_OF(TallyCount) TallyCounts;

typedef struct TallyPage { /* file offsets of the keys and counts of one spilled page */
    uint64_t keys, counts;
} TallyPage;

typedef struct TallyCache TallyCache;

/* A zero-initialized TallyStore is empty and has no spill. */
typedef struct TallyStore {
    Spill *spill; /* borrowed; may be NULL */
    uint32_t count;
    ARRAY_OF(TallyPage) pages;
    /* Entries not yet spilled. Keys and counts are separate arrays, since a count is as large as two keys. */
    ARRAY_OF(uint32_t) keys;
    ARRAY_OF(uint64_t) counts;
    /* The pages last read back from the temporary file. A pointer, so that reading a const store can update them. */
    TallyCache *cache;
} TallyStore;

void tally_store_deinit(TallyStore *store);
/* Replaces all entries from index `first` on by `counts`. Entries before `first` become final, and can be spilled. */
void tally_store_replace(TallyStore *store, uint32_t first, const TallyCounts *counts);
uint32_t tally_store_key(const TallyStore *store, uint32_t index);
/* Appends to *out the entries with indexes in [first, end). */
void tally_store_take(const TallyStore *store, uint32_t first, uint32_t end, TallyCounts *out);

#endif
