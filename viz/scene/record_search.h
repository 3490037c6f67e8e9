/* record_search.h -- finds the matching records near one place of a trace, a limited number of
 * records per call, so that a long trace never stalls a frame. */
#ifndef SCENE_RECORD_SEARCH_H
#define SCENE_RECORD_SEARCH_H

#include "viz/scene/record_lists.h"

typedef struct RecordQuery {
    const Trace *trace;
    uint64_t around; /* a record number, at most `last` */
    uint64_t last;   /* no later record is examined */
    uint32_t before; /* matches wanted up to `around` */
    uint32_t after;  /* and after it */
    uint32_t budget; /* records to examine in one call */
    bool (*matches)(const TraceRecord *record, void *context);
    void *context;
} RecordQuery;

typedef struct RecordSearch { /* all zero: nothing has been examined */
    uint64_t from, to;        /* the records above `from` and up to `to` have been examined */
    RecordNumbers found;      /* the matches among them, in order */
    bool is_pending;          /* the last query needs another call */
} RecordSearch;

/* Keeps what earlier calls have found, so `matches` must not change without record_search_clear. */
void record_search_continue(RecordSearch *search, const RecordQuery *query);
void record_search_clear(RecordSearch *search); /* also releases its memory */

#endif
