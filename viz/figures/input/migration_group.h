/* migration_group.h -- A MigrationGroup is what the figures of a run show as one migration: the last one, together with
 * those that ran beside it, directly before it, or that it repairs or resumes. It also decides the colours of the
 * shards, so that all these figures agree. */
#ifndef INPUT_MIGRATION_GROUP_H
#define INPUT_MIGRATION_GROUP_H

#include "viz/figures/input/input.h"

/* A zero-initialized MigrationGroup is empty. */
typedef struct MigrationGroup {
    const SlotMigration *first, *last; /* the group has these two, and all between them */
    /* The sum of the group's migrations; a pair of nodes may repeat. `planned` is 0 if no plan is known. */
    MigrationProgress progress;
} MigrationGroup;

/* Reads the group at the model's moment. It is empty if no slot has begun to move. */
MigrationGroup migration_group_read(const Model *model, const RunIndex *index);
void migration_group_deinit(MigrationGroup *group);

/* Chooses the colours of the shards, if slots have begun to move. Up to six shards keep their own. With more, a shard
 * is blue until it first is a target, and then keeps its hue for the rest of the run. */
void figure_color_migration(Diagram *diagram, const Model *model, const RunIndex *index);

#endif
