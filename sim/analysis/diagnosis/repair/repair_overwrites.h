/* repair_overwrites.h -- This module lists the copies of data that a plan replaces with others, or makes useless. */
#ifndef DIAGNOSIS_REPAIR_OVERWRITES_H
#define DIAGNOSIS_REPAIR_OVERWRITES_H

#include "sim/analysis/diagnosis/repair/repair.h"
#include "sim/analysis/diagnosis/repair/shard_copies.h"

typedef struct Overwrite {
    /* The step that causes the overwrite. NULL if the cause is that nodes reconnect, at an unknown step. */
    const Action *action;
    CopyComparison copies; /* the erased and the kept data, compared before the plan */
} Overwrite;
typedef ARRAY_OF(Overwrite) Overwrites;

/* Lists the overwrites of a plan. The result borrows from the plan, and the caller frees the array. */
Overwrites overwrites_of_plan(const Plan *plan, const Survey *survey);
/* Appends one sentence about the data that the overwrite can lose. */
void overwrites_append_loss(const Survey *survey, const Overwrite *overwrite, Text *out);
/* Appends a warning if keys of uncovered slots may be on a node that the repair script cannot search for keys. */
void overwrites_append_unsearched(const Plan *plan, const Survey *survey, Text *out);
/* Returns the node whose ID is the last word of the command, or NODE_NONE. */
NodeId overwrites_operand(const Survey *survey, const Action *action);

#endif
