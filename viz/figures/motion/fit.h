/* fit.h -- places a still in a panel of the dashboard, so that its text stays legible. */
#ifndef MOTION_FIT_H
#define MOTION_FIT_H

#include "viz/draw/transform.h"
#include "viz/figures/diagram/diagram.h"

typedef struct FigureFit {
    Rect area;           /* for FigureInput.area */
    Transform transform; /* from the still to the screen */
} FigureFit;

/* Fills `room`, margins included. A small room gives the figure a smaller area, not smaller text
 * than the dashboard's own. `is_projector` is Ui.projector. */
FigureFit figure_fit(Rect room, bool is_projector);
FigureFit figure_fit_dense(Rect room, bool is_projector); /* for text down to TEXT_SIZE_DENSE */
/* Appends the still, scaled into its room. */
void figure_fit_draw(DrawList *list, const Diagram *still, FigureFit fit);

#endif
