/* figure.h -- The chart figure shows the results that a script reports, or the metrics of the run over time.
 * motion/figures.c calls these two functions. */
#ifndef CHART_FIGURE_H
#define CHART_FIGURE_H

#include "viz/figures/input/input.h"

void chart_figure_draw(Diagram *diagram, const FigureInput *input);
Cue chart_figure_cue(const FigureInput *input, const TraceRecord *record);

#endif
