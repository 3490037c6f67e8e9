/* targets.h -- This function chooses the colours of shards during a migration, so that all figures of that migration
 * agree. */
#ifndef INPUT_TARGETS_H
#define INPUT_TARGETS_H

#include "viz/figures/input/input.h"

/* Sets the diagram's palette. With more than six shards, counting new ones, only the targets get hues: one each for up
 * to four targets, else one for all. If at most six shards will remain, they already get their final hues. */
void figure_color_targets(Diagram *diagram, const Model *model, const MigrationProgress *progress);

#endif
