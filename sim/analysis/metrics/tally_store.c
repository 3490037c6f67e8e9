/* tally_store.c -- This file spills the older counts of a Tally in pages, and reads them back (tally_store.h). */
#include "sim/analysis/metrics/tally_store.h"

#include "sim/base/assert.h"

#include <string.h>

#define PAGE_COUNTS 4096u
#define CACHE_PAGES 2u /* spilled pages kept in memory: enough for a query of a short period */

typedef struct CachedPage {
    bool is_loaded;
    uint32_t number;
    uint32_t keys[PAGE_COUNTS];
    uint64_t counts[PAGE_COUNTS];
} CachedPage;

struct TallyCache {
    CachedPage pages[CACHE_PAGES];
};

void tally_store_deinit(TallyStore *store)
{
    array_deinit(NULL, &store->pages);
    array_deinit(NULL, &store->keys);
    array_deinit(NULL, &store->counts);
    mem_free(NULL, store->cache, sizeof(*store->cache));
}

static uint32_t spilled_count(const TallyStore *store)
{
    return store->pages.count * PAGE_COUNTS;
}

/* --- writing --- */

/* Writes a page of keys and counts, from index `at` in memory, to the temporary file. Returns true if it was stored. */
static bool spill_page(TallyStore *store, uint32_t at)
{
    TallyPage page;
    if (!spill_put(store->spill, store->keys.items + at, PAGE_COUNTS * sizeof(uint32_t),
                   &page.keys) ||
        !spill_put(store->spill, store->counts.items + at, PAGE_COUNTS * sizeof(uint64_t),
                   &page.counts))
        return false;
    array_push(NULL, &store->pages, page);
    if (!store->cache) store->cache = mem_alloc(NULL, sizeof(*store->cache));
    return true;
}

/* Spills all complete pages of keys and counts that are still in memory, until one cannot be stored. */
static void spill_pages(TallyStore *store)
{
    uint32_t moved = 0;
    while (store->keys.count - moved >= PAGE_COUNTS && spill_page(store, moved))
        moved += PAGE_COUNTS;
    if (moved == 0) return;
    uint32_t left = store->keys.count - moved;
    memmove(store->keys.items, store->keys.items + moved, left * sizeof(uint32_t));
    memmove(store->counts.items, store->counts.items + moved, left * sizeof(uint64_t));
    store->keys.count = store->counts.count = left;
}

void tally_store_replace(TallyStore *store, uint32_t first, const TallyCounts *counts)
{
    SIM_ASSERT(first >= spilled_count(store));
    SIM_ASSERT(first <= store->count);
    store->keys.count = store->counts.count = first - spilled_count(store);
    spill_pages(store);
    array_reserve(NULL, &store->keys, store->keys.count + counts->count);
    array_reserve(NULL, &store->counts, store->counts.count + counts->count);
    for (uint32_t i = 0; i < counts->count; i++) {
        store->keys.items[store->keys.count++] = counts->items[i].key;
        store->counts.items[store->counts.count++] = counts->items[i].count;
    }
    store->count = first + counts->count;
}

/* --- reading --- */

static const CachedPage *page_of(const TallyStore *store, uint32_t index)
{
    uint32_t number = index / PAGE_COUNTS;
    CachedPage *page = &store->cache->pages[number % CACHE_PAGES];
    if (page->is_loaded && page->number == number) return page;
    spill_get(store->spill, store->pages.items[number].keys, page->keys, sizeof(page->keys));
    spill_get(store->spill, store->pages.items[number].counts, page->counts, sizeof(page->counts));
    page->is_loaded = true;
    page->number = number;
    return page;
}

uint32_t tally_store_key(const TallyStore *store, uint32_t index)
{
    if (index < spilled_count(store)) return page_of(store, index)->keys[index % PAGE_COUNTS];
    return store->keys.items[index - spilled_count(store)];
}

void tally_store_take(const TallyStore *store, uint32_t first, uint32_t end, TallyCounts *out)
{
    uint32_t spilled = spilled_count(store), i = first;
    array_reserve(NULL, out, out->count + (end - first));
    for (; i < end && i < spilled; i++) {
        const CachedPage *page = page_of(store, i);
        out->items[out->count++] =
            (TallyCount){page->keys[i % PAGE_COUNTS], page->counts[i % PAGE_COUNTS]};
    }
    for (; i < end; i++)
        out->items[out->count++] =
            (TallyCount){store->keys.items[i - spilled], store->counts.items[i - spilled]};
}
