/* report_notes.h -- These functions record changes of failure reports in the trace (docs/reference/trace.md §4).
 *
 * To keep the trace small, consecutive changes of the same kind that share the reporter or the peer become one
 * REPORTS_CHANGED. Small clusters keep one record for each report, because their lessons show each of them. */
#ifndef CLUSTER_REPORT_NOTES_H
#define CLUSTER_REPORT_NOTES_H

#include "sim/cluster/node.h"

/* A node that knows at most this many nodes writes a separate trace record for each change of a failure report. */
#define SINGLE_REPORTS_MAX 24

/* Starts a trace record for an added or removed failure report, into which later such changes can be merged. */
void report_notes_begin(const Node *self, bool added, Report report, NodeEnv *env);
/* Completes the trace record into which failure reports are being merged. Call it before effects are carried out. */
void report_notes_end(NodeEnv *env);

/* Returns true if a change of a failure report may be merged into the latest trace record: that record is still
 * collecting reports, and they too were added (if `added`) or removed (if not). */
static inline bool report_notes_continue(const EffectList *out, bool added)
{
    return out->reports.end != 0 && out->reports.end == out->records.count &&
           out->reports.added == added;
}

static inline void report_notes_add(const Node *self, bool added, Report report, NodeEnv *env)
{
    OpenReports *open = &env->out->reports;
    bool continues = report_notes_continue(env->out, added);
    if (continues && report.reporter == open->first.reporter && open->shared != SHARED_PEER) {
        open->shared = SHARED_REPORTER;
        bitset_add(open->others, report.peer);
    } else if (continues && report.peer == open->first.peer && open->shared != SHARED_REPORTER) {
        open->shared = SHARED_PEER;
        bitset_add(open->others, report.reporter);
    } else {
        report_notes_begin(self, added, report, env);
    }
}

#endif
