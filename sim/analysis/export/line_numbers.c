/* line_numbers.c -- see line_numbers.h. */
#include "sim/analysis/export/line_numbers.h"

#include "sim/trace/record.h"
#include "sim/trace/report_change.h"

void line_numbers_read(LineNumbers *numbers, const Trace *trace)
{
    uint64_t added = 0;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        ReportChange change;
        trace_get(trace, seq, &record);
        if (record.type != TRACE_REPORTS_CHANGED) continue;
        if (!report_change_read(&record, NODES_MAX, &change)) continue;
        added += report_change_count(&change) - 1;
        array_push(NULL, numbers, (Expansion){seq, added});
    }
}

uint64_t line_numbers_first(const LineNumbers *numbers, uint64_t seq)
{
    uint32_t before = seq > 0 ? array_until(numbers, seq - 1) : 0;
    return before > 0 ? seq + numbers->items[before - 1].added : seq;
}

/* Returns the record's field that refers to an earlier question or operation by its record number, or NULL. */
static uint32_t *reference_of(TraceRecord *record)
{
    switch ((int)record->type) {
    case TRACE_OUTCOME: return &record->u.OUTCOME.question;
    case TRACE_REASONS: return &record->u.REASONS.question;
    case TRACE_OPERATION_PLAN: return &record->u.OPERATION_PLAN.operation;
    case TRACE_OPERATION_MOVED: return &record->u.OPERATION_MOVED.operation;
    case TRACE_OPERATION_ENDED: return &record->u.OPERATION_ENDED.operation;
    case TRACE_OPERATION_STEPS: return &record->u.OPERATION_STEPS.operation;
    case TRACE_OPERATION_STEP: return &record->u.OPERATION_STEP.operation;
    default: return NULL;
    }
}

void line_numbers_apply(const LineNumbers *numbers, TraceRecord *record)
{
    uint32_t *reference = reference_of(record);
    if (reference) *reference = (uint32_t)line_numbers_first(numbers, *reference);
    record->seq = line_numbers_first(numbers, record->seq);
    record->cause = line_numbers_first(numbers, record->cause);
}
