/* chart.h -- the inside of the chart figure.
 *
 *   figure.c       which kind it is; the results of `report` as bars
 *   bars.c         bars (bars.h)
 *   curve.c        the same results as a curve
 *   measures.c     measures over time
 *   percentiles.c  the distribution of the latency
 *   grid.c         what all draw */
#ifndef CHART_CHART_H
#define CHART_CHART_H

#include "viz/figures/chart/bars.h"
#include "viz/figures/input/input.h"
#include "viz/ui/axis.h"

/* Grid lines and labels of a linear axis from 0, in the type of figures. `unit` follows each label. */
void chart_draw_axis(Diagram *diagram, const Axis *axis);
void chart_draw_harm(Diagram *diagram, Rect rect); /* hatched; a part of the present object */

bool chart_is_measure(TraceText name);
void chart_draw_measures(Diagram *diagram, const FigureInput *input);
void chart_draw_percentiles(Diagram *diagram, const FigureInput *input);
void chart_draw_curve(Diagram *diagram, const Bars *bars, const char *x_name, Rect area);

#endif
