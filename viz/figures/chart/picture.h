/* picture.h -- This function draws the bar chart that a script requests with picture.bars. It reuses the bars of the
 * chart figure, so that both look the same. */
#ifndef CHART_PICTURE_H
#define CHART_PICTURE_H

#include "viz/figures/input/input.h"

/* Draws a script's bar chart from `rows`, the data in its PICTURE record (sim/trace/narration/picture.h). */
void chart_picture_bars(Diagram *diagram, const FigureInput *input, TraceText rows);

#endif
