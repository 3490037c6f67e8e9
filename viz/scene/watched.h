/* watched.h -- A WatchedIndex gives the value of a watched key on any host at any record, from the trace's KEY_CHANGED
 * records. The figures use it to draw keys.
 *
 * The index is RunIndex.watched. A query costs a few binary searches and decodes one or two records. To go through all
 * changes in a range, use records_between (record_lists.h). */
#ifndef SCENE_WATCHED_H
#define SCENE_WATCHED_H

#include "sim/base/array.h"
#include "sim/trace/trace.h"

typedef struct KeyHistory KeyHistory;

typedef struct WatchedIndex {
    const Trace *trace;
    ARRAY_OF(KeyHistory) keys; /* in the order of their first records */
} WatchedIndex;

void watched_add(WatchedIndex *index, const Trace *trace, const TraceRecord *record);
void watched_deinit(WatchedIndex *index); /* leaves it empty and usable */

/* The value of a key on one host, and the last change that was made to it there. */
typedef struct KeyState {
    uint64_t seq; /* the record of the last change; 0 if the host has never had the key */
    SimTime time;
    TraceText value; /* points into the trace; empty if the key does not exist */
    KeyChange change;
    HostId host, from;
    bool exists;
} KeyState;

/* Returns the state of a key on one host, as of record `seq`. */
KeyState watched_state(const WatchedIndex *index, TraceText key, HostId host, uint64_t seq);

/* Writes the names of up to `most` keys of the slot that have existed by record `seq`, in the order in
 * which they appeared. Returns their number. The names are valid until the index changes. */
uint32_t watched_in_slot(const WatchedIndex *index, uint16_t slot, uint64_t seq, TraceText *keys,
                         uint32_t most);

/* Returns true if the key is lost as of record `seq`: it has existed, no process has it, and it was neither deleted by
 * a client nor expired. *last then gets the change that removed its last copy, with the value that it had until then. A
 * removal that only replicates one on the primary does not count. */
bool watched_is_lost(const WatchedIndex *index, TraceText key, uint64_t seq, KeyState *last);

#endif
