/* beat_scan.c -- finds the records at which the beats of a lesson begin and end. */
#include "sim/trace/narration/beat_scan.h"

#include "sim/trace/record.h"

/* Does this record reveal the answer to a prediction that an earlier beat asked for? It then begins a new beat. */
static bool is_late_outcome(const BeatScan *scan, const Trace *trace, const TraceRecord *record)
{
    if (record->type != TRACE_OUTCOME || !record->u.OUTCOME.known) return false;
    uint64_t seq = record->u.OUTCOME.question;
    if (seq == 0 || seq >= record->seq || seq == scan->open) return false;
    TraceRecord question;
    trace_get(trace, seq, &question);
    return question.type == TRACE_PREDICT;
}

bool beat_scan_take(BeatScan *scan, const Trace *trace, const TraceRecord *record)
{
    uint32_t type = record->type;
    if (type == TRACE_SCENE || type == TRACE_VERDICT) scan->is_in_try = type == TRACE_SCENE;
    if (scan->is_in_try) return false;
    bool begins = type == TRACE_SAY || type == TRACE_PREDICT || type == TRACE_TURN ||
                  is_late_outcome(scan, trace, record);
    if (!begins && type != TRACE_BEAT && type != TRACE_FIGURE && type != TRACE_BACKSTAGE)
        return false;
    scan->open = begins ? record->seq : 0;
    scan->count += begins;
    return true;
}
