/* record_search.h -- A RecordSearch finds the matching records near one position in a trace. It reads a limited number
 * of records per call, so that a long trace never stalls a frame. */
#ifndef SCENE_RECORD_SEARCH_H
#define SCENE_RECORD_SEARCH_H

#include "viz/scene/record_lists.h"

typedef struct RecordQuery {
    const Trace *trace;
    uint64_t around; /* a record number, at most `last` */
    uint64_t last;   /* no later record is examined */
    uint32_t before; /* matches wanted up to `around` */
    uint32_t after;  /* matches wanted after `around` */
    uint32_t budget; /* records to examine in one call */
    bool (*matches)(const TraceRecord *record, void *context);
    void *context;
} RecordQuery;

typedef struct RecordSearch { /* a zeroed struct is a new search */
    uint64_t from, to;        /* the records above `from` and up to `to` have been examined */
    RecordNumbers found;      /* the matches among them, in order */
    bool is_pending;          /* the last query needs another call */
} RecordSearch;

/* Continues the search. Earlier results are kept, so call record_search_clear before changing `matches`. */
void record_search_continue(RecordSearch *search, const RecordQuery *query);
void record_search_clear(RecordSearch *search); /* also releases its memory */

#endif
