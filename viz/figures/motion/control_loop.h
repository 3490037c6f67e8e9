/* control_loop.h -- This module draws the option `loop`: three boxes for what a controlling program observes, decides
 * and does. It works with any kind of figure. */
#ifndef MOTION_CONTROL_LOOP_H
#define MOTION_CONTROL_LOOP_H

#include "viz/figures/input/input.h"

/* Draws the boxes "Observe", "Decide" and "Act" if the option `loop` is set. Returns the area left for the figure. */
Rect control_loop_draw(Diagram *diagram, const FigureInput *input);

#endif
