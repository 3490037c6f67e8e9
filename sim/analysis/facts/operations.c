/* operations.c -- see operations.h. */
#include "sim/analysis/facts/operations.h"

#include "sim/base/text/utf8.h"
#include "sim/trace/narration/steps.h"
#include "sim/trace/record.h"

#include <string.h>

static void add_operation(RunOperations *operations, const TraceRecord *record)
{
    RunOperation operation = {.seq = record->seq, .begin = record->time, .progress = record->time};
    Slice name = {record->u.OPERATION_BEGUN.name.chars, record->u.OPERATION_BEGUN.name.size};
    memcpy(operation.name, name.chars, utf8_prefix(name, sizeof(operation.name) - 1));
    array_push(nullptr, operations, operation);
}

/* Returns the operation that began with record `seq`. A damaged file may name one that does not exist. */
static RunOperation *find_operation(const RunOperations *operations, uint64_t seq)
{
    uint32_t count = array_until(operations, seq);
    if (count == 0 || operations->items[count - 1].seq != seq) return nullptr;
    return &operations->items[count - 1];
}

static RunOperation *note_progress(const RunOperations *operations, uint64_t seq, SimTime time)
{
    RunOperation *operation = find_operation(operations, seq);
    if (operation) operation->progress = time;
    return operation;
}

static void take_steps(const RunOperations *operations, const TraceOPERATION_STEPS *list)
{
    RunOperation *operation = find_operation(operations, list->operation);
    OperationStep step;
    if (!operation || operation->has_steps) return;
    operation->has_steps = true;
    for (uint32_t number = 1; steps_at(list->steps, number, &step); number++)
        operation->has_late_steps = step.kind != STEP_MOVE;
}

void operations_take(RunOperations *operations, const TraceRecord *record)
{
    if (record->type == TRACE_OPERATION_BEGUN) {
        add_operation(operations, record);
    } else if (record->type == TRACE_OPERATION_STEPS) {
        take_steps(operations, &record->u.OPERATION_STEPS);
    } else if (record->type == TRACE_OPERATION_MOVED) {
        note_progress(operations, record->u.OPERATION_MOVED.operation, record->time);
    } else if (record->type == TRACE_OPERATION_STEP) {
        note_progress(operations, record->u.OPERATION_STEP.operation, record->time);
    } else if (record->type == TRACE_OPERATION_ENDED) {
        RunOperation *operation =
            note_progress(operations, record->u.OPERATION_ENDED.operation, record->time);
        if (!operation) return;
        operation->end = (Moment){record->seq, record->time};
        operation->has_failed = !record->u.OPERATION_ENDED.done;
    }
}

bool operations_any_running(const RunOperations *operations, uint64_t seq)
{
    for (uint32_t i = array_until(operations, seq); i-- > 0;)
        if (operations->items[i].end.seq == 0 || operations->items[i].end.seq > seq) return true;
    return false;
}
