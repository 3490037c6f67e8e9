/* chart.h -- This internal header connects the forms of the chart figure (bars, a curve, measures over time and
 * percentiles) with figure.c, which chooses among them. */
#ifndef CHART_CHART_H
#define CHART_CHART_H

#include "viz/figures/chart/bars.h"
#include "viz/figures/input/input.h"
#include "viz/ui/axis.h"

/* Draws the grid lines and labels of a linear axis from 0, in the figures' font. Each label ends in axis->unit. */
void chart_draw_axis(Diagram *diagram, const Axis *axis);
/* Adds a hatched rectangle in the danger colour to the current object. */
void chart_draw_harm(Diagram *diagram, Rect rect);

bool chart_is_measure(TraceText name);
void chart_draw_measures(Diagram *diagram, const FigureInput *input);
void chart_draw_percentiles(Diagram *diagram, const FigureInput *input);
void chart_draw_curve(Diagram *diagram, const Bars *bars, const char *x_name, Rect area);

#endif
