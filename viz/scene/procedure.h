/* procedure.h -- These functions describe a "procedure": a multi-step operation such as a rolling restart. */
#ifndef SCENE_PROCEDURE_H
#define SCENE_PROCEDURE_H

#include "viz/scene/scene.h"

/* How long a completed multi-step operation stays on screen. An interrupted one stays until the script's next step. */
#define PROCEDURE_STAYS ((SimSpan)10 * SIM_SEC)

/* Returns the multi-step operation, such as a rolling restart, that is running or has recently ended; else NULL. */
const ProcedureModel *procedure_now(const Model *model);
/* Returns the running or recent multi-step operation, but NULL if the view shows only what a node or client knows. */
const ProcedureModel *procedure_shown(const Model *model, const UiState *ui);
/* Writes the shards, at most two, that the operation's current step affects, and returns their number. */
uint32_t procedure_shards(const Model *model, uint16_t shards[2]);

typedef struct ProcedureCount {
    uint32_t done, all;
} ProcedureCount;
/* Counts the steps of the operation. If it restarts nodes, only restarts count. */
ProcedureCount procedure_count(const ProcedureModel *procedure);

/* Returns true if the multi-step operation is paused, or will pause after the current step. */
bool procedure_stands(const Model *model);

#endif
