/* fit.h -- This module scales a figure into a panel, which can have any size, so that its text stays
 * legible. */
#ifndef MOTION_FIT_H
#define MOTION_FIT_H

#include "viz/draw/transform.h"
#include "viz/figures/diagram/diagram.h"

typedef struct FigureFit {
    Rect area;           /* the area in which the figure lays itself out (FigureInput.area) */
    Transform transform; /* from the figure's coordinates to the screen */
} FigureFit;

/* Fits a figure and its margins into `room`. In a small room the figure gets a smaller area, so that its text stays
 * readable. */
FigureFit figure_fit(Rect room);
/* Appends the figure's picture to the draw list, scaled and moved as `fit` says. */
void figure_fit_draw(DrawList *list, const Diagram *still, FigureFit fit);

#endif
