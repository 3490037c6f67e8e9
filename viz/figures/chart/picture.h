/* picture.h -- This function draws the Lua function picture.bars with the bars of the chart figure, so that both look
 * the same. */
#ifndef CHART_PICTURE_H
#define CHART_PICTURE_H

#include "viz/figures/input/input.h"

/* `rows` are those of the PICTURE record (sim/trace/narration/picture.h). */
void chart_picture_bars(Diagram *diagram, const FigureInput *input, TraceText rows);

#endif
