/* report_change.c -- see report_change.h. */
#include "sim/trace/report_change.h"

#include "sim/trace/record.h"

bool report_change_is(const TraceRecord *record)
{
    return record->type == TRACE_REPORTS_CHANGED || record->type == TRACE_REPORT_ADDED ||
           record->type == TRACE_REPORT_REMOVED;
}

bool report_change_read(const TraceRecord *record, uint32_t node_count, ReportChange *change)
{
    if (!report_change_is(record)) return false;
    if (record->type == TRACE_REPORTS_CHANGED) {
        const TraceREPORTS_CHANGED *sets = &record->u.REPORTS_CHANGED;
        change->added = sets->added;
        return sets->peers.size > 0 && sets->reporters.size > 0 &&
               nodeset_decode(sets->peers, node_count, &change->peers) &&
               nodeset_decode(sets->reporters, node_count, &change->reporters);
    }
    change->added = record->type == TRACE_REPORT_ADDED;
    Report report =
        change->added ? (Report){record->u.REPORT_ADDED.peer, record->u.REPORT_ADDED.reporter}
                      : (Report){record->u.REPORT_REMOVED.peer, record->u.REPORT_REMOVED.reporter};
    if (report.peer >= node_count || report.reporter >= node_count) return false;
    nodeset_of_one(&change->peers, report.peer);
    nodeset_of_one(&change->reporters, report.reporter);
    return true;
}

uint32_t report_change_count(const ReportChange *change)
{
    return bitset_count(change->peers.words, change->peers.word_count) *
           bitset_count(change->reporters.words, change->reporters.word_count);
}

bool report_change_next(const ReportChange *change, Report *report)
{
    bool is_start = report->reporter == NODE_NONE;
    report->peer = is_start ? NODE_NONE : nodeset_next(&change->peers, report->peer + 1u);
    if (report->peer != NODE_NONE) return true;
    report->reporter = nodeset_next(&change->reporters, is_start ? 0 : report->reporter + 1u);
    report->peer = nodeset_next(&change->peers, 0);
    return report->reporter != NODE_NONE;
}

TraceRecord report_change_single(const TraceRecord *record, bool added, Report report)
{
    TraceRecord single = {.time = record->time,
                          .seq = record->seq,
                          .cause = record->cause,
                          .host = record->host,
                          .type = added ? TRACE_REPORT_ADDED : TRACE_REPORT_REMOVED};
    if (added)
        single.u.REPORT_ADDED =
            (TraceREPORT_ADDED){.peer = report.peer, .reporter = report.reporter};
    else
        single.u.REPORT_REMOVED =
            (TraceREPORT_REMOVED){.peer = report.peer, .reporter = report.reporter};
    return single;
}
