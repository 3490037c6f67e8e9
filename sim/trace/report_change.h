/* report_change.h -- Three record types add or remove failure reports. This module reads all of them into one form, so
 * that readers need not distinguish them. */
#ifndef TRACE_REPORT_CHANGE_H
#define TRACE_REPORT_CHANGE_H

#include "sim/trace/state/reports.h"

/* One report is added or removed for each combination of a peer and a reporter. */
typedef struct ReportChange {
    bool added;
    NodeSet peers, reporters;
} ReportChange;

/* Returns whether the record is a REPORT_ADDED, REPORT_REMOVED or REPORTS_CHANGED. */
bool report_change_is(const TraceRecord *record);
/* False if the record has another type, or a set that is empty, malformed or has a node at or above `node_count`. */
bool report_change_read(const TraceRecord *record, uint32_t node_count, ReportChange *change);
uint32_t report_change_count(const ReportChange *change);

/* Moves *report to the next pair, by reporter and then by peer; false at the end. Begin with REPORT_START. */
bool report_change_next(const ReportChange *change, Report *report);
/* Returns a REPORT_ADDED or REPORT_REMOVED record for one report, with the seq, time, cause and host of `record`. */
TraceRecord report_change_single(const TraceRecord *record, bool added, Report report);

#endif
