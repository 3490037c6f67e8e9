/* report_change.h -- the failure reports that a record adds or removes, whichever of the three types it has. */
#ifndef TRACE_REPORT_CHANGE_H
#define TRACE_REPORT_CHANGE_H

#include "sim/trace/state/reports.h"

/* Every pair of the two sets. */
typedef struct ReportChange {
    bool added;
    NodeSet peers, reporters;
} ReportChange;

/* Is it REPORT_ADDED, REPORT_REMOVED or REPORTS_CHANGED? */
bool report_change_is(const TraceRecord *record);
/* False if the record has another type, or a set that is empty, malformed or has a node at or above `node_count`. */
bool report_change_read(const TraceRecord *record, uint32_t node_count, ReportChange *change);
uint32_t report_change_count(const ReportChange *change);

/* Moves *report to the next pair, by reporter and then by peer; false at the end. Begin with REPORT_START. */
bool report_change_next(const ReportChange *change, Report *report);
/* One pair as a REPORT_ADDED or REPORT_REMOVED, with the number, time, cause and host of `record`. */
TraceRecord report_change_single(const TraceRecord *record, bool added, Report report);

#endif
