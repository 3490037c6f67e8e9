/* reshard.h -- This module shows a migration of many slots in the cluster figure: as a layout of its own, or, when that
 * cannot be used, as a strip above the slot bar (docs/internals/figures.md). */
#ifndef CLUSTER_RESHARD_H
#define CLUSTER_RESHARD_H

#include "viz/figures/input/input.h"

/* DiagramObject.name of everything that stands for migrating slots. An arrow's `value` holds its counts, as "12/40". */
#define RESHARD_MOVING "moving slots"

/* Draws the migration that the option `migration` names, together with concurrent and later ones. Returns false and
 * draws nothing without that option, during a fault, or if the area is too low. The option `crash` is a record from
 * which on a crash of a source or a target is shown in this layout too. */
bool reshard_draw(Diagram *diagram, const FigureInput *input);
/* Returns the slot of the migrating range or the arrow at a point of a picture from reshard_draw, or -1. */
int reshard_slot_at(const Diagram *still, Point at);

/* Returns the height of the progress strip above the slot bar, or 0 if no migration is running or interrupted. */
float reshard_strip_height(const FigureInput *input);
/* Returns the node that receives all planned slots of the migration shown above the slot bar, or else HOST_NONE. */
HostId reshard_strip_target(const FigureInput *input);
/* If that migration has several targets, gives them the hues that they have in the picture of reshard_draw. */
void reshard_strip_color_targets(ShardPalette *palette, const FigureInput *input);
/* Draws a migration's progress strip into `room`, as wide as the slot bar and directly above it, and returns the filled
 * part. If `bar_height` is 0, the slot bar is not in slot order, and the strip is a plain progress bar. */
Rect reshard_strip_draw(Diagram *diagram, const FigureInput *input, Rect room, float bar_height);
/* Draws an arrow from the filled part of a migration's progress strip, `taken`, to the target's slot range at `x`, if
 * there is room. The arrow is dashed once the migration has stopped. */
void reshard_strip_draw_arrow(Diagram *diagram, const FigureInput *input, Rect taken, float x);

#endif
