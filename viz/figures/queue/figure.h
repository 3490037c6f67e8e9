/* figure.h -- the queue figure (docs/internals/figures.md). */
#ifndef QUEUE_FIGURE_H
#define QUEUE_FIGURE_H

#include "viz/figures/input/input.h"

void queue_figure_draw(Diagram *diagram, const FigureInput *input);
Cue queue_figure_cue(const FigureInput *input, const TraceRecord *record);

#endif
