/* reshard.h -- a migration in the cluster figure (docs/internals/figures.md). */
#ifndef CLUSTER_RESHARD_H
#define CLUSTER_RESHARD_H

#include "viz/figures/input/input.h"

/* The `name` of the objects that stand for moving slots. The `value` of an arrow is "MOVED/PLANNED". */
#define RESHARD_MOVING "moving slots"

/* Draws the migration of the option `migration`, with concurrent and later ones. False without that option, during a
 * fault, or if the area is too low; then nothing is drawn. */
bool reshard_draw(Diagram *diagram, const FigureInput *input);
/* The slot of the moving range or arrow under a point of that layout; -1 if there is none. */
int reshard_slot_at(const Diagram *still, Point at);

/* The room that a running or interrupted migration needs above a slot bar; 0 if there is none. */
float reshard_strip_height(const FigureInput *input);
/* The node that receives all slots of that migration's plan; HOST_NONE. */
HostId reshard_strip_target(const FigureInput *input);
/* `room` is as wide as the bar, and directly above it. `bar_height` is 0 unless the bar is in slot order.
 * Returns the part of the strip that is taken. */
Rect reshard_strip_draw(Diagram *diagram, const FigureInput *input, Rect room, float bar_height);
/* From that part to the target's range at `x`, if there is room. It is dashed once the migration has stopped. */
void reshard_strip_draw_arrow(Diagram *diagram, const FigureInput *input, Rect taken, float x);

#endif
