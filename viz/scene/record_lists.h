/* record_lists.h -- RecordLists index the records of a trace by type, so that a figure reads only the records that it
 * draws.
 *
 * The most numerous records are not listed: heartbeats, replication traffic and the times and offsets that they change,
 * beliefs about flags, epochs and primaries, and the operations of workloads (see RunIndex.clients). A REPORTS_CHANGED
 * is listed as a REPORT_ADDED or a REPORT_REMOVED. The index also skips the long peer tables of time 0
 * (sim/trace/state/peer_runs.h). */
#ifndef SCENE_RECORD_LISTS_H
#define SCENE_RECORD_LISTS_H

#include "sim/base/pager.h"
#include "sim/trace/trace.h"

typedef PAGED_ARRAY_OF(uint64_t) RecordNumbers;

typedef struct RecordLists {
    const Trace *trace;
    ARRAY_OF(RecordNumbers) by_type;
} RecordLists;

void record_lists_add(RecordLists *lists, const Trace *trace, const TraceRecord *record);
void record_lists_deinit(RecordLists *lists); /* leaves the lists empty and usable */

/* Records of one type, in trace order. Valid until the lists change. */
typedef struct Records {
    const Trace *trace;
    const uint64_t *seqs;
    uint32_t count;
} Records;

/* The records of a TraceType whose number is above `after` and at most `until`. */
Records records_between(const RecordLists *lists, int type, uint64_t after, uint64_t until);
/* records_take_first and records_take_last remove and decode one record. They return false if none is left. */
bool records_take_first(Records *records, TraceRecord *record);
bool records_take_last(Records *records, TraceRecord *record);
/* The last record of a host in the range; zeroed if there is none. */
TraceRecord records_last_of(Records records, HostId host);

#endif
