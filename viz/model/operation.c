/* operation.c -- redis-cli --cluster at work: what it will move, what has gone, how long it will
 * take (docs/reference/trace.md, OPERATION_*; protocol.md §9.9). */
#include "sim/trace/record.h"
#include "viz/model/internal.h"

#include <string.h>

/* --- reading --- */

static OperationTrack *track_of(const History *history, uint64_t operation)
{
    for (uint32_t i = history->operations.count; i > 0; i--) {
        if (history->operations.items[i - 1].seq == operation)
            return &history->operations.items[i - 1];
    }
    return NULL;
}

/* All that will take part are known from now on; it begins with the first range. */
static void begin_plan(History *history, OperationTrack *track, const TraceRecord *record)
{
    const SlotMigration *migration = migrations_last(&history->migrations, record->seq);
    if (!migration || migration->begin.seq != record->seq || track->has_plan) return;
    const PlannedRange *ranges = migration->plan.items;
    track->has_plan = true;
    for (uint32_t i = 0; i < migration->plan.count; i++)
        history_pair(history, ranges[i].from, ranges[i].to, record);
    history_pair(history, ranges[0].from, ranges[0].to, record);
    history_open_marks(history, 1, record);
}

void history_operation(History *history, const TraceRecord *record)
{
    if (record->type == TRACE_OPERATION_BEGUN) {
        OperationTrack begun = {.seq = record->seq, .begun = record->time};
        TraceText name = record->u.OPERATION_BEGUN.name;
        uint32_t size = name.size < sizeof(begun.name) ? name.size : sizeof(begun.name) - 1;
        if (size > 0) memcpy(begun.name, name.chars, size);
        array_push(NULL, &history->operations, begun);
        return;
    }
    /* `operation` comes first in all others */
    OperationTrack *track = track_of(history, record->u.OPERATION_ENDED.operation);
    if (!track) return;
    if (record->type == TRACE_OPERATION_PLAN) {
        begin_plan(history, track, record);
    } else if (record->type != TRACE_OPERATION_ENDED) {
        track_steps(track, record);
    } else {
        if (track->has_plan && !track->ended_seq) history_open_marks(history, -1, record);
        track->ended = record->time;
        track->ended_seq = record->seq;
        track->done = record->u.OPERATION_ENDED.done;
    }
}

void operations_deinit(History *history)
{
    for (uint32_t i = 0; i < history->operations.count; i++) {
        track_steps_deinit(&history->operations.items[i]);
    }
    array_deinit(NULL, &history->operations);
}

/* --- deriving --- */

OperationTrack history_command(const History *history, const SlotMigration *migration)
{
    const OperationTrack *track = track_of(history, migration->operation);
    if (track) return *track;
    return (OperationTrack){.seq = migration->planned > 0 ? migration->begin.seq : 0,
                            .begun = migration->begin.time,
                            .ended_seq = migration->end.seq,
                            .ended = migration->end.time,
                            .done = migration->status == MIGRATION_FINISHED};
}

/* The last migration of a command that had something to move at the model's moment. */
static const SlotMigration *current(const Model *model)
{
    const Migrations *migrations = &model->cache->history.migrations;
    for (uint32_t i = array_until(&migrations->list, model->state.seq); i-- > 0;) {
        const SlotMigration *migration = &migrations->list.items[i];
        bool has_moved = array_until(&migration->moves, model->state.seq) > 0;
        if (migration->planned > 0 || (migration->operation > 0 && has_moved)) return migration;
    }
    return NULL;
}

static OperationPart *need_part(OperationModel *operation, HostId from, HostId to)
{
    for (uint32_t i = 0; i < operation->parts.count; i++) {
        OperationPart *part = &operation->parts.items[i];
        if (part->from == from && part->to == to) return part;
    }
    array_push(NULL, &operation->parts, ((OperationPart){.from = from, .to = to}));
    return &operation->parts.items[operation->parts.count - 1];
}

static void add_plan(Model *model, const SlotMigration *migration)
{
    OperationModel *operation = &model->operation;
    for (uint32_t i = 0; i < migration->plan.count; i++) {
        const PlannedRange *range = &migration->plan.items[i];
        uint32_t slots = (uint32_t)range->last - range->first + 1;
        for (uint32_t slot = range->first; slot <= range->last; slot++)
            bitset_add(operation->planned_slots, slot);
        need_part(operation, range->from, range->to)->planned += slots;
        array_push(NULL, &operation->plan, *range);
        operation->planned += slots;
    }
}

/* A target that dies before it can tell anybody has taken its slots in vain. */
static bool is_in_vain(const Model *model, const SlotMigration *migration, const MovedSlot *move)
{
    return migration->atomic.count > 0 && move->to < model->hosts.count &&
           model->owner_shard[move->slot] != model->hosts.items[move->to].shard;
}

static void add_move(Model *model, const MovedSlot *move)
{
    OperationModel *operation = &model->operation;
    OperationPart *part = need_part(operation, move->from, move->to);
    part->moved++;
    operation->moved++;
    operation->keys += moved_slot_keys(move, model->state.seq);
    operation->last_moved = move->time;
    bitset_add(operation->moved_slots, move->slot);
    if (move->time + SIM_SEC <= model->time) return;
    bitset_add(operation->recent_slots, move->slot);
    operation->recent++;
    operation->recent_keys += moved_slot_keys(move, model->state.seq);
}

/* Are slots open that it was about to move? Then its traces are still there. */
static bool has_left_something(const Model *model)
{
    for (uint32_t i = 0; i < model->open_slots.count; i++) {
        uint16_t slot = model->open_slots.items[i].slot;
        if (bitset_has(model->operation.planned_slots, slot)) return true;
    }
    return false;
}

void model_derive_operation(Model *model)
{
    OperationModel *operation = &model->operation;
    const SlotMigration *migration = current(model);
    array_clear(&operation->parts);
    array_clear(&operation->plan);
    *operation = (OperationModel){.parts = operation->parts, .plan = operation->plan};
    if (!migration) return;
    OperationTrack command = history_command(&model->cache->history, migration);
    operation->seq = command.seq;
    operation->begun = command.begun;
    memcpy(operation->name, migration->name, sizeof(operation->name));
    operation->atomic = model_atomic_move(model, migration, SLOT_COUNT);
    add_plan(model, migration);
    for (uint32_t i = 0; i < migration->moves.count; i++) {
        const MovedSlot *move = &migration->moves.items[i];
        if (move->seq > model->state.seq) break;
        if (!is_in_vain(model, migration, move)) add_move(model, move);
        else if (move->to == operation->atomic.target) operation->atomic.is_lost = true;
    }
    if (operation->atomic.is_lost) operation->atomic.taken = SIM_TIME_NEVER;
    if (command.ended_seq && command.ended_seq <= model->state.seq) {
        operation->ended = command.ended;
        operation->done = command.done;
    }
    bool works = operation->ended == 0;
    operation->is_broken = !works && !operation->done && has_left_something(model);
    if (!works || operation->moved == 0 || operation->planned <= operation->moved) return;
    uint64_t took = model->time - operation->begun;
    operation->left = took / operation->moved * (operation->planned - operation->moved);
}
