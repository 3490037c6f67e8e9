/* procedure.h -- These functions describe a "procedure": a multi-step operation such as a rolling restart. All panels
 * use them, so that they show the same operation, sentences and highlighted shard.
 *
 * Only the shard of the current step is coloured in the diagram, the slot map and the timeline; the others are grey.
 * viz/panels/stage/steps.c draws the steps on the stage, and viz/panels/card/operation_card.c the whole plan. */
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

/* Appends a title such as "Rolling restart of 30 nodes". */
void procedure_title(const Model *model, Text *out);
/* Appends a subtitle such as "shard D, 4 of 10; a replica takes over before its primary restarts". */
void procedure_facts(const Model *model, Text *out);
/* Describes a step of an operation such as a rolling restart in two parts: "n14 takes over" and "from n4" (or ""). */
void procedure_step_words(const Model *model, uint32_t step, Text *first, Text *second);
/* Describes a step in one sentence, with node names in bold: "*n14* takes over from *n4*". */
void procedure_sentence(const Model *model, uint32_t step, Text *out);
/* For an operation such as a rolling restart, procedure_waits appends the condition that its current step waits for, if
 * any, and procedure_why the reason why it ended. Both put node names in bold. */
StepWait procedure_waits(const Model *model, Text *out);
void procedure_why(const Model *model, Text *out);

bool procedure_restarts(const ProcedureModel *procedure); /* true if any step restarts a node */
/* Returns true if a step counts in the operation's progress. If the operation restarts nodes, only restarts count. */
bool procedure_counts(const ProcedureModel *procedure, uint32_t step);
typedef struct ProcedureCount {
    uint32_t done, all;
} ProcedureCount;
ProcedureCount procedure_count(const ProcedureModel *procedure);

/* Returns true if the multi-step operation is paused, or will pause after the current step. */
bool procedure_stands(const Model *model);

#endif
