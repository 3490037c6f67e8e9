/* tally_store.h -- the counts of a tally as a growing array, whose older pages can go to a spill. */
#ifndef ANALYSIS_METRICS_TALLY_STORE_H
#define ANALYSIS_METRICS_TALLY_STORE_H

#include "sim/base/array.h"
#include "sim/base/spill.h"

typedef struct TallyCount {
    uint32_t key;
    uint64_t count;
} TallyCount;
typedef struct TallyCounts {
    TallyCount *items;
    uint32_t count, capacity;
} TallyCounts;

typedef struct TallyPage { /* offsets in the spill */
    uint64_t keys, counts;
} TallyPage;

typedef struct TallyCache TallyCache;

/* All zero is an empty store without a spill. */
typedef struct TallyStore {
    Spill *spill; /* borrowed; may be NULL */
    uint32_t count;
    ARRAY_OF(TallyPage) pages;
    ARRAY_OF(uint32_t)
    keys; /* after the pages; in two arrays, since a count is as large as two keys */
    ARRAY_OF(uint64_t) counts;
    TallyCache *cache; /* of pages; apart, so that reading leaves the store const */
} TallyStore;

void tally_store_deinit(TallyStore *store);
/* Replaces the counts from `first` on. Those before it are final from now on. */
void tally_store_replace(TallyStore *store, uint32_t first, const TallyCounts *counts);
uint32_t tally_store_key(const TallyStore *store, uint32_t index);
/* Appends the counts from `first` to before `end`. */
void tally_store_take(const TallyStore *store, uint32_t first, uint32_t end, TallyCounts *out);

#endif
