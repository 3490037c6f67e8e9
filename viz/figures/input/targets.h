/* targets.h -- This function chooses the colours of shards during a migration, so that all figures of that migration
 * agree. */
#ifndef INPUT_TARGETS_H
#define INPUT_TARGETS_H

#include "viz/figures/input/input.h"

/* Chooses the shards' colours for a migration. If at most six shards will remain, they already get their final hues.
 * Otherwise only those that receive slots are coloured: each in its own hue if there are up to four, else all alike. */
void figure_color_targets(Diagram *diagram, const Model *model, const MigrationProgress *progress);

#endif
