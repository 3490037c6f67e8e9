/* record_search.c -- searches a trace for matching records, a limited number per call; see record_search.h. */
#include "viz/scene/record_search.h"

#include "sim/trace/record.h"

#include <string.h>

#define BLOCK     512u   /* records read at a time, since a trace can only be decoded forwards */
#define FOUND_MAX 50000u /* with more cached matches than this, the search starts afresh */
/* A search starts afresh if it is moved so far that reading the records in between would take more calls than this. */
#define BRIDGE_RUNS 4u

void record_search_clear(RecordSearch *search)
{
    array_deinit(NULL, &search->found);
    *search = (RecordSearch){0};
}

/* Tests the records in (from, to] against the query, and inserts the matches into search->found at index `at`. */
static void examine(RecordSearch *search, const RecordQuery *query, uint64_t from, uint64_t to,
                    uint32_t at)
{
    uint64_t matches[BLOCK];
    uint32_t count = 0;
    for (uint64_t seq = from + 1; seq <= to; seq++) {
        TraceRecord record;
        trace_get(query->trace, seq, &record);
        if (query->matches(&record, query->context)) matches[count++] = seq;
    }
    if (count == 0) return;
    RecordNumbers *found = &search->found;
    array_reserve(NULL, found, found->count + count);
    memmove(found->items + at + count, found->items + at, (found->count - at) * sizeof(uint64_t));
    memcpy(found->items + at, matches, count * sizeof(uint64_t));
    found->count += count;
}

static bool needs_earlier(const RecordSearch *search, const RecordQuery *query)
{
    return search->from > 0 && (search->from >= query->around ||
                                array_until(&search->found, query->around) < query->before);
}

static bool needs_later(const RecordSearch *search, const RecordQuery *query)
{
    uint32_t later = search->found.count - array_until(&search->found, query->around);
    return search->to < query->last && (search->to < query->around || later < query->after);
}

void record_search_continue(RecordSearch *search, const RecordQuery *query)
{
    uint64_t bridge = (uint64_t)BRIDGE_RUNS * query->budget;
    if (search->from == search->to || search->to > query->last || search->found.count > FOUND_MAX ||
        query->around + bridge < search->from || query->around > search->to + bridge) {
        array_clear(&search->found);
        search->from = search->to = query->around;
    }
    search->is_pending = true;
    for (uint32_t spent = 0; search->is_pending && spent < query->budget;) {
        if (needs_later(search, query)) {
            uint64_t to = query->last - search->to > BLOCK ? search->to + BLOCK : query->last;
            examine(search, query, search->to, to, search->found.count);
            search->to = to;
            spent += BLOCK;
        }
        if (needs_earlier(search, query)) {
            uint64_t from = search->from > BLOCK ? search->from - BLOCK : 0;
            examine(search, query, from, search->from, 0);
            search->from = from;
            spent += BLOCK;
        }
        search->is_pending = needs_later(search, query) || needs_earlier(search, query);
    }
}
