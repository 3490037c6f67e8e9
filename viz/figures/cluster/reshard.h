/* reshard.h -- This module shows a migration of many slots in the cluster figure: as a layout of its own, or, when that
 * cannot be used, as a strip above the slot bar (docs/internals/figures.md). */
#ifndef CLUSTER_RESHARD_H
#define CLUSTER_RESHARD_H

#include "viz/figures/input/input.h"

/* The `name` of the objects that stand for moving slots. The `value` of an arrow is "MOVED/PLANNED". */
#define RESHARD_MOVING "moving slots"

/* Draws the migration that the option `migration` names, together with concurrent and later ones. Returns false and
 * draws nothing without that option, during a fault, or if the area is too low. */
bool reshard_draw(Diagram *diagram, const FigureInput *input);
/* Returns the slot of the moving range or arrow at a point of a still from reshard_draw, or -1. */
int reshard_slot_at(const Diagram *still, Point at);

/* Returns the height of the strip for a running or interrupted migration, or 0 if there is no such migration. */
float reshard_strip_height(const FigureInput *input);
/* Returns the node that receives all planned slots of the strip's migration, or HOST_NONE if there is no single one. */
HostId reshard_strip_target(const FigureInput *input);
/* Draws the strip, and returns the part that it has filled. `room` is as wide as the slot bar and directly above it.
 * `bar_height` is 0 unless the bar is in slot order. */
Rect reshard_strip_draw(Diagram *diagram, const FigureInput *input, Rect room, float bar_height);
/* Draws an arrow from the strip's filled part, `taken`, to the target's range at `x`, if there is room. The arrow is
 * dashed once the migration has stopped. */
void reshard_strip_draw_arrow(Diagram *diagram, const FigureInput *input, Rect taken, float x);

#endif
