/* procedure.c -- see procedure.h. */
#include "viz/scene/procedure.h"

#include "sim/base/text/duration.h"
#include "sim/trace/record.h"
#include "viz/scene/markup.h"
#include "viz/scene/panel.h"
#include "viz/scene/shard.h"

#include <string.h>

/* ---- which one ---- */

/* A broken one stays until the lesson goes on, so that somebody can go on with it. */
const ProcedureModel *procedure_now(const Model *model)
{
    const ProcedureModel *procedure = &model->procedure;
    if (procedure->seq == 0 || procedure->steps.count == 0) return NULL;
    if (procedure->ended == 0) return procedure;
    bool stays = procedure->done ? model->time < procedure->ended + PROCEDURE_STAYS
                                 : model->state.step_seq < procedure->ended_seq;
    return stays ? procedure : NULL;
}

const ProcedureModel *procedure_shown(const Model *model, const UiState *ui)
{
    return panel_is_truth(model, ui) ? procedure_now(model) : NULL;
}

uint32_t procedure_shards(const Model *model, uint16_t shards[2])
{
    const ProcedureModel *procedure = procedure_now(model);
    uint32_t count = 0;
    if (!procedure || procedure->now >= procedure->steps.count) return 0;
    const ProcedureStep *step = &procedure->steps.items[procedure->now];
    if (step->shard != SHARD_NONE) shards[count++] = step->shard;
    if (step->kind != STEP_MOVE || step->host >= model->hosts.count) return count;
    uint16_t source = model->hosts.items[step->host].shard;
    if (source != SHARD_NONE && source != step->shard) shards[count++] = source;
    return count;
}

/* ---- sentences ---- */

typedef struct Name { /* what an operation is called; %u: how many of its steps of that kind */
    const char *name, *title;
    StepKind counted;
} Name;

/* ---- words of the trace ---- */

static StepWait last_wait(const Model *model)
{
    TraceRecord record;
    if (model->procedure.waits_seq == 0) return (StepWait){0};
    trace_get(model->trace, model->procedure.waits_seq, &record);
    return steps_read_wait(record.u.OPERATION_STEP.waits);
}

bool procedure_stands(const Model *model)
{
    StepWait wait = last_wait(model);
    return wait.is_paused || wait.then_stops;
}

static uint32_t count_of(const ProcedureModel *procedure, StepKind kind)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < procedure->steps.count; i++)
        count += procedure->steps.items[i].kind == kind;
    return count;
}

ProcedureCount procedure_count(const ProcedureModel *procedure)
{
    ProcedureCount count = {0, count_of(procedure, STEP_RESTART)};
    bool has_restarts = count.all > 0;
    if (!has_restarts) count.all = procedure->steps.count;
    for (uint32_t i = 0; i < procedure->now; i++)
        count.done += !has_restarts || procedure->steps.items[i].kind == STEP_RESTART;
    return count;
}
