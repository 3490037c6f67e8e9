/* plot_inside.h -- A Page is the layout and the data that the charts and lanes of one plot share. Only the files of
 * viz/screens/plot include this header. */
#ifndef SCREENS_PLOT_PLOT_INSIDE_H
#define SCREENS_PLOT_PLOT_INSIDE_H

#include "sim/analysis/metrics/impact.h"
#include "viz/screens/plot/plot.h"
#include "viz/ui/axis.h"
#include "viz/ui/ui.h"

typedef struct Page {
    const Plot *plot;
    const Ui *ui;
    SimTime from, to; /* the range of the time axis */
    Axis seconds;
    SimSpan span; /* the interval that one point of a line covers */
    MetricsRows rows[PLOT_RUNS_MAX];
    MetricsRow whole[PLOT_RUNS_MAX]; /* the totals over the whole time axis */
    float left, right;               /* the x at which the time axis begins and ends */
} Page;

float page_x(const Page *page, SimTime time);
/* Returns the colour and dash pattern of a run's lines in the charts. */
Stroke page_stroke(const Page *page, uint32_t run);
/* Draws a sample of a run's line for the legend. Returns the x at which its label may begin. */
float page_sample(const Page *page, Point at, uint32_t run);

typedef enum ChartKind { CHART_OPERATIONS, CHART_SLOW, CHART_FAILED, CHART_COUNT } ChartKind;
void charts_draw(const Page *page, ChartKind kind, Rect rect);

/* Returns the height of the rows below the charts, which show outages, faults, failovers and operations. */
float lanes_height(const Page *page);
void lanes_draw(const Page *page, Rect rect);

#endif
