/* operation.c -- redis-cli --cluster at work: what it will move, what has gone, how long it will
 * take (docs/reference/trace.md, OPERATION_*; protocol.md §9.9). */
#include "sim/trace/record.h"
#include "viz/model/inside.h"

#include <stdlib.h>
#include <string.h>

/* --- reading --- */

/* "0-99=0>3 5462=1>3" */
static void read_plan(OperationTrack *track, TraceText text)
{
    char *words = mem_alloc(NULL, (size_t)text.size + 1); /* all zero */
    if (text.size > 0) memcpy(words, text.chars, text.size);
    for (char *at = words, *end; *at; at = end + strspn(end, " ")) {
        unsigned long first = strtoul(at, &end, 10), last = first;
        if (*end == '-') last = strtoul(end + 1, &end, 10);
        unsigned long from = *end == '=' ? strtoul(end + 1, &end, 10) : HOST_NONE;
        unsigned long to = *end == '>' ? strtoul(end + 1, &end, 10) : HOST_NONE;
        bool fits = first <= last && last < SLOT_COUNT && from < HOSTS_MAX && to < HOSTS_MAX;
        if (!fits) break;
        array_push(NULL, &track->plan,
                   ((OperationRange){(uint16_t)first, (uint16_t)last, (HostId)from, (HostId)to}));
    }
    mem_free(NULL, words, (size_t)text.size + 1);
}

static OperationTrack *track_of(History *history, uint32_t operation)
{
    for (uint32_t i = history->operations.count; i > 0; i--) {
        if (history->operations.items[i - 1].seq == operation)
            return &history->operations.items[i - 1];
    }
    return NULL;
}

/* All that will take part are known from now on; it begins with the first range. */
static void begin_plan(History *history, const OperationTrack *track, const TraceRecord *record)
{
    const OperationRange *ranges = track->plan.items;
    if (track->plan.count == 0) return;
    for (uint32_t i = 0; i < track->plan.count; i++)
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
        read_plan(track, record->u.OPERATION_PLAN.slots);
        track->planned_seq = record->seq;
        begin_plan(history, track, record);
    } else if (record->type == TRACE_OPERATION_MOVED) {
        const TraceOPERATION_MOVED *moved = &record->u.OPERATION_MOVED;
        OperationMove move = {record->seq, record->time, moved->slot,
                              moved->from, moved->to,    moved->keys};
        bool is_known =
            moved->slot >= SLOT_COUNT || atomic_has_taken(track, history, moved->slot, moved->to);
        if (!is_known) array_push(NULL, &track->moves, move);
    } else if (record->type != TRACE_OPERATION_ENDED) {
        track_steps(track, record);
    } else {
        if (track->plan.count > 0 && !track->ended_seq) history_open_marks(history, -1, record);
        track->ended = record->time;
        track->ended_seq = record->seq;
        track->done = record->u.OPERATION_ENDED.done;
    }
}

void operations_deinit(History *history)
{
    for (uint32_t i = 0; i < history->operations.count; i++) {
        array_deinit(NULL, &history->operations.items[i].plan);
        array_deinit(NULL, &history->operations.items[i].moves);
        array_deinit(NULL, &history->operations.items[i].atomic);
        track_steps_deinit(&history->operations.items[i]);
    }
    array_deinit(NULL, &history->operations);
}

/* --- deriving --- */

/* The last one that had something to move at the model's moment. */
static const OperationTrack *current(const Model *model)
{
    const History *history = &model->cache->history;
    uint64_t seq = model->state.seq;
    for (uint32_t i = history->operations.count; i > 0; i--) {
        const OperationTrack *track = &history->operations.items[i - 1];
        bool moves = track->moves.count > 0 && track->moves.items[0].seq <= seq;
        bool plans = track->plan.count > 0 && track->planned_seq <= seq;
        if (track->seq <= seq && (moves || plans)) return track;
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

static void add_plan(Model *model, const OperationTrack *track)
{
    OperationModel *operation = &model->operation;
    for (uint32_t i = 0; i < track->plan.count; i++) {
        const OperationRange *range = &track->plan.items[i];
        uint32_t hosts = model->state.hosts.count;
        if (range->from >= hosts || range->to >= hosts) continue; /* a file may say anything */
        uint32_t slots = (uint32_t)range->last - range->first + 1;
        for (uint32_t slot = range->first; slot <= range->last; slot++)
            bitset_add(operation->planned_slots, slot);
        need_part(operation, range->from, range->to)->planned += slots;
        array_push(NULL, &operation->plan, *range);
        operation->planned += slots;
    }
}

/* A target that dies before it can tell anybody has taken its slots in vain. */
static bool is_in_vain(const Model *model, const OperationTrack *track, const OperationMove *move)
{
    return track->atomic.count > 0 && move->to < model->hosts.count &&
           model->owner_shard[move->slot] != model->hosts.items[move->to].shard;
}

static void add_move(Model *model, const OperationMove *move)
{
    OperationModel *operation = &model->operation;
    OperationPart *part = need_part(operation, move->from, move->to);
    part->moved++;
    operation->moved++;
    operation->keys += move->keys;
    operation->last_moved = move->time;
    bitset_add(operation->moved_slots, move->slot);
    if (move->time + SIM_SEC <= model->time) return;
    bitset_add(operation->recent_slots, move->slot);
    operation->recent++;
    operation->recent_keys += move->keys;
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
    const OperationTrack *track = current(model);
    array_clear(&operation->parts);
    array_clear(&operation->plan);
    *operation = (OperationModel){.parts = operation->parts, .plan = operation->plan};
    if (!track) return;
    operation->seq = track->seq;
    operation->begun = track->begun;
    memcpy(operation->name, track->name, sizeof(operation->name));
    atomic_at(track, model->state.seq, &operation->atomic);
    bool has_plan = track->plan.count > 0 && track->planned_seq <= model->state.seq;
    if (has_plan) add_plan(model, track);
    for (uint32_t i = 0; i < track->moves.count; i++) {
        const OperationMove *move = &track->moves.items[i];
        if (move->seq > model->state.seq) break;
        if (!is_in_vain(model, track, move)) add_move(model, move);
        else if (move->to == operation->atomic.target) operation->atomic.is_lost = true;
    }
    if (operation->atomic.is_lost) operation->atomic.taken = SIM_TIME_NEVER;
    if (track->ended_seq && track->ended_seq <= model->state.seq) {
        operation->ended = track->ended;
        operation->done = track->done;
    }
    bool works = operation->ended == 0;
    operation->is_broken = !works && !operation->done && has_left_something(model);
    if (!works || operation->moved == 0 || operation->planned <= operation->moved) return;
    uint64_t took = model->time - operation->begun;
    operation->left = took / operation->moved * (operation->planned - operation->moved);
}
