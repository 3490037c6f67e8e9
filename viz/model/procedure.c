/* procedure.c -- an operation that has told its steps (docs/reference/trace.md, OPERATION_STEPS): where it is,
 * and how long it will take by the steps that are done. */
#include "sim/trace/record.h"
#include "viz/model/internal.h"

#include <string.h>

/* --- reading --- */

/* Line by line: steps_at would look for each step from the first line on. */
static void read_list(OperationTrack *track, const TraceRecord *record)
{
    StepList list = {.seq = record->seq};
    TraceText rest = record->u.OPERATION_STEPS.steps;
    while (rest.size > 0) {
        const char *end = memchr(rest.chars, '\n', rest.size);
        uint32_t size = end ? (uint32_t)(end - rest.chars) : rest.size;
        OperationStep step;
        if (steps_at((TraceText){rest.chars, size}, 1, &step)) {
            step.words = (TraceText){"", 0}; /* good only until the trace grows */
            array_push(NULL, &list.steps, step);
        }
        if (end) size++;
        rest = (TraceText){rest.chars + size, rest.size - size};
    }
    array_push(NULL, &track->lists, list);
}

void track_steps(OperationTrack *track, const TraceRecord *record)
{
    if (record->type == TRACE_OPERATION_STEPS) {
        read_list(track, record);
        return;
    }
    StepNews news = {record->seq, record->time, record->u.OPERATION_STEP.step};
    array_push(NULL, &track->news, news);
}

void track_steps_deinit(OperationTrack *track)
{
    for (uint32_t i = 0; i < track->lists.count; i++)
        array_deinit(NULL, &track->lists.items[i].steps);
    array_deinit(NULL, &track->lists);
    array_deinit(NULL, &track->news);
}

const OperationTrack *history_procedure(const History *history, uint64_t seq)
{
    const OperationTrack *last = NULL;
    for (uint32_t i = history->operations.count; i > 0; i--) {
        const OperationTrack *track = &history->operations.items[i - 1];
        if (track->lists.count == 0 || track->lists.items[0].seq > seq) continue;
        bool is_over = track->ended_seq && track->ended_seq <= seq;
        if (!is_over) return track;
        if (!last) last = track;
    }
    return last;
}

/* --- deriving --- */

/* A model's moment, or a later one that was seen before somebody went back. */
typedef struct Until {
    const Model *model;
    uint64_t seq;
} Until;

static void add_steps(const Model *model, const StepList *list, ProcedureModel *procedure)
{
    for (uint32_t i = 0; i < list->steps.count; i++) {
        const OperationStep *told = &list->steps.items[i];
        ProcedureStep step = {.kind = told->kind,
                              .host = told->host,
                              .other = told->other,
                              .slots = told->slots,
                              .begun = SIM_TIME_NEVER,
                              .ended = SIM_TIME_NEVER};
        /* Slots are of interest to whoever gets them; a newcomer belongs to whom it follows. */
        step.shard = model_shard_of(model, told->kind == STEP_MOVE ? told->other : told->host);
        if (step.shard == SHARD_NONE) step.shard = model_shard_of(model, told->other);
        array_push(NULL, &procedure->steps, step);
    }
}

/* Adds the steps of one operation, and how far it has come with them. A step that it has passed over has
 * begun and ended at that moment. */
static void add_track(const Until *until, const OperationTrack *track, ProcedureModel *procedure)
{
    uint32_t before = procedure->steps.count, known = array_until(&track->news, until->seq);
    const StepList *list = &track->lists.items[array_until(&track->lists, until->seq) - 1];
    add_steps(until->model, list, procedure);
    procedure->steps_seq = list->seq;
    procedure->waits_seq = 0;
    procedure->now = before;
    for (uint32_t i = 0; i < known; i++) {
        const StepNews *news = &track->news.items[i];
        uint32_t at = before + (news->step > 0 ? news->step - 1u : 0);
        procedure->waits_seq = news->seq;
        for (; procedure->now < at && procedure->now < procedure->steps.count; procedure->now++) {
            ProcedureStep *step = &procedure->steps.items[procedure->now];
            if (step->begun == SIM_TIME_NEVER) step->begun = news->time;
            step->ended = news->time;
        }
        if (at < procedure->steps.count && procedure->steps.items[at].begun == SIM_TIME_NEVER)
            procedure->steps.items[at].begun = news->time;
    }
}

/* What those before it have done that were broken off and had its name: it goes on from there. */
static void add_before(const Until *until, const OperationTrack *track, ProcedureModel *procedure)
{
    const History *history = &until->model->cache->history;
    const OperationTrack *first = history->operations.items, *from = track;
    for (const OperationTrack *one = track; one-- > first;) {
        if (one->lists.count == 0 || strcmp(one->name, track->name) != 0) continue;
        if (one->done || one->ended_seq == 0 || one->ended_seq > track->seq) break;
        from = one;
    }
    for (; from < track; from++) {
        if (from->lists.count == 0 || strcmp(from->name, track->name) != 0) continue;
        add_track(until, from, procedure);
        procedure->steps.count = procedure->now; /* the rest is planned anew */
    }
    procedure->before = procedure->steps.count;
}

void model_derive_procedure(Model *model)
{
    ProcedureModel *procedure = &model->procedure;
    uint64_t seq = model->state.seq;
    const OperationTrack *track = history_procedure(&model->cache->history, seq);
    Until until = {model, seq};
    array_clear(&procedure->steps);
    *procedure = (ProcedureModel){.steps = procedure->steps};
    if (!track) return;
    procedure->seq = track->seq;
    procedure->is_first = !history_procedure(&model->cache->history, track->seq);
    procedure->begun = track->begun;
    memcpy(procedure->name, track->name, sizeof(procedure->name));
    if (track->ended_seq && track->ended_seq <= seq) {
        procedure->ended = track->ended;
        procedure->ended_seq = track->ended_seq;
        procedure->done = track->done;
    }
    add_before(&until, track, procedure);
    add_track(&until, track, procedure);
    for (uint32_t i = 0; i < procedure->now; i++) {
        const ProcedureStep *step = &procedure->steps.items[i];
        if (step->kind == STEP_RESTART && step->host < HOSTS_MAX)
            bitset_add(procedure->restarted, step->host);
    }
}
