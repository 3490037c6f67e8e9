/* targets.h -- the hues of a migration, which its figures share. */
#ifndef INPUT_TARGETS_H
#define INPUT_TARGETS_H

#include "viz/figures/input/input.h"

/* Sets the palette. Above six shards, new ones included, only targets stand out: up to four have a hue each, and more
 * share one. If at most six shards remain, they already have the hues that they will keep. */
void figure_color_targets(Diagram *diagram, const Model *model, const MigrationProgress *progress);

#endif
