/* operation.c -- what redis-cli --cluster is about, for pictures: its plan, each slot that has moved, and its end.
 * Nothing of it changes the run; the commands that it sends are calls (calls.c). */
#include "sim/trace/record.h"
#include "sim/world/carry.h"

static bool is_operation(const Sim *sim, uint32_t number)
{
    TraceRecord record = {0};
    if (number == 0 || number > trace_count(sim->trace)) return false;
    if (number == sim->last_operation) return true;
    trace_get(sim->trace, number, &record);
    return record.type == TRACE_OPERATION_BEGUN;
}

bool allow_operation(Sim *sim, const Command *command, Error *err)
{
    bool begins = command->u.operation.news == OPERATION_BEGINS;
    if (!begins && !is_operation(sim, command->u.operation.number))
        return error_set(err, "record %u is not the beginning of an operation",
                         command->u.operation.number);
    if (command->u.operation.news != OPERATION_MOVES) return true;
    return (command->u.operation.from < sim->hosts.count &&
            command->u.operation.to < sim->hosts.count) ||
           error_set(err, "the source or the target of the slot does not exist");
}

/* Gives the number of the record: that of the first is the operation's. */
uint32_t command_operation(Sim *sim, const Command *command)
{
    TraceText text = {command->text.chars, command->text.size};
    TraceRecord record = {.type = TRACE_OPERATION_BEGUN};
    uint32_t number = command->u.operation.number;
    switch (command->u.operation.news) {
    case OPERATION_BEGINS: record.u.OPERATION_BEGUN.name = text; break;
    case OPERATION_PLANS:
        record.type = TRACE_OPERATION_PLAN;
        record.u.OPERATION_PLAN.operation = number;
        record.u.OPERATION_PLAN.slots = text;
        break;
    case OPERATION_MOVES:
        record.type = TRACE_OPERATION_MOVED;
        record.u.OPERATION_MOVED.operation = number;
        record.u.OPERATION_MOVED.slot = command->u.operation.slot;
        record.u.OPERATION_MOVED.from = command->u.operation.from;
        record.u.OPERATION_MOVED.to = command->u.operation.to;
        record.u.OPERATION_MOVED.keys = command->u.operation.keys;
        break;
    case OPERATION_LISTS:
        record.type = TRACE_OPERATION_STEPS;
        record.u.OPERATION_STEPS.operation = number;
        record.u.OPERATION_STEPS.steps = text;
        break;
    case OPERATION_STEPS:
        record.type = TRACE_OPERATION_STEP;
        record.u.OPERATION_STEP.operation = number;
        record.u.OPERATION_STEP.step = command->u.operation.slot;
        record.u.OPERATION_STEP.waits = text;
        break;
    case OPERATION_ENDS:
    case OPERATION_NEWS_COUNT:
        record.type = TRACE_OPERATION_ENDED;
        record.u.OPERATION_ENDED.operation = number;
        record.u.OPERATION_ENDED.done = command->u.operation.done;
        record.u.OPERATION_ENDED.why = text;
        break;
    }
    uint64_t before = trace_count(sim->trace);
    world_note(sim, HOST_NONE, &record);
    if (record.type == TRACE_OPERATION_BEGUN && trace_count(sim->trace) > before)
        sim->last_operation = trace_count(sim->trace);
    return (uint32_t)trace_count(sim->trace);
}
