/* report_change.h -- Three record types add or remove failure reports. This module reads all of them into one form, so
 * that readers need not distinguish them. */
#ifndef TRACE_REPORT_CHANGE_H
#define TRACE_REPORT_CHANGE_H

#include "sim/trace/state/reports.h"

/* A change of failure reports: for each of the `reporters`, its report on each of the `peers` is added or removed. */
typedef struct ReportChange {
    bool added;
    NodeSet peers, reporters;
} ReportChange;

/* Returns whether the record is a REPORT_ADDED, REPORT_REMOVED or REPORTS_CHANGED. */
bool report_change_is(const TraceRecord *record);
/* Reads the failure reports that a record adds or removes. Returns false for a record of another type, or if one of its
 * node sets is empty, malformed or has a node at or above `node_count`. */
bool report_change_read(const TraceRecord *record, uint32_t node_count, ReportChange *change);
uint32_t report_change_count(const ReportChange *change);

/* Advances *report from REPORT_START through the change's reports, by reporter and then peer; false at the end. */
bool report_change_next(const ReportChange *change, Report *report);
/* Returns a REPORT_ADDED or REPORT_REMOVED record for one report, with the seq, time, cause and host of `record`. */
TraceRecord report_change_single(const TraceRecord *record, bool added, Report report);

#endif
