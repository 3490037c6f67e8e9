/* figure.h -- The queue figure shows load: clients, the requests that wait at each node, and how busy its cores are.
 * motion/figures.c calls these two functions. */
#ifndef QUEUE_FIGURE_H
#define QUEUE_FIGURE_H

#include "viz/figures/input/input.h"

void queue_figure_draw(Diagram *diagram, const FigureInput *input);
Cue queue_figure_cue(const FigureInput *input, const TraceRecord *record);

#endif
