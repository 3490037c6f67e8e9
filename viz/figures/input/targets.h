/* targets.h -- These functions choose the colours of shards during a migration, so that all figures of that migration
 * agree. */
#ifndef INPUT_TARGETS_H
#define INPUT_TARGETS_H

#include "viz/figures/input/input.h"

/* Highlights the targets in a palette without highlights. Their hues follow the order of the hosts, so that a node
 * keeps its hue when a stopped migration is started again with another plan. */
void figure_list_targets(ShardPalette *palette, const Model *model,
                         const MigrationProgress *progress);
/* Chooses the shards' colours for a migration. If at most six shards will remain, they already get their final hues.
 * Otherwise only those that receive slots are coloured: each in its own hue if there are up to four, else all alike. */
void figure_color_targets(Diagram *diagram, const Model *model, const MigrationProgress *progress);
/* The same, for the progress of `migration` at the model's moment. Does nothing if `migration` is NULL. */
void figure_color_migration(Diagram *diagram, const Model *model, const SlotMigration *migration);

#endif
