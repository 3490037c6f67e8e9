/* record_search.h -- A RecordSearch finds the matching records near one position in a trace. It reads a limited number
 * of records per call, so that a long trace never stalls a frame. */
#ifndef SCENE_RECORD_SEARCH_H
#define SCENE_RECORD_SEARCH_H

#include "viz/scene/record_lists.h"

typedef struct RecordQuery {
    const Trace *trace;
    uint64_t around; /* the search spreads out from this record, which is at most `last` */
    uint64_t last;   /* the search does not go beyond this record */
    uint32_t before; /* how many matches are wanted at or before record `around` */
    uint32_t after;  /* how many matches are wanted after record `around` */
    uint32_t budget; /* records to examine in one call */
    bool (*matches)(const TraceRecord *record, void *context);
    void *context;
} RecordQuery;

typedef struct RecordSearch { /* a zeroed struct is a new search */
    uint64_t from, to;        /* the records above `from` and up to `to` have been examined */
    RecordNumbers found;      /* the matching records found so far, in trace order */
    bool is_pending;          /* the search is incomplete; call record_search_continue again */
} RecordSearch;

/* Continues the search. Earlier results are kept, so call record_search_clear if the query's predicate changes. */
void record_search_continue(RecordSearch *search, const RecordQuery *query);
void record_search_clear(RecordSearch *search); /* also releases its memory */

#endif
