/* figure.h -- the chart figure (docs/internals/figures.md). */
#ifndef CHART_FIGURE_H
#define CHART_FIGURE_H

#include "viz/figures/input/input.h"

void chart_figure_draw(Diagram *diagram, const FigureInput *input);
Cue chart_figure_cue(const FigureInput *input, const TraceRecord *record);

#endif
