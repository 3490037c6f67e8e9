/* plot_inside.h -- the inside of a plot, shared by the files of viz/screens/plot only.
 *
 *   plot.c    the page: header, axis of time, where everything is
 *   charts.c  quantities by second, as lines
 *   lanes.c   what lasted from one time to another, as bars */
#ifndef SCREENS_PLOT_PLOT_INSIDE_H
#define SCREENS_PLOT_PLOT_INSIDE_H

#include "sim/analysis/metrics/impact.h"
#include "viz/screens/plot/plot.h"
#include "viz/ui/axis.h"
#include "viz/ui/ui.h"

typedef struct Page {
    const Plot *plot;
    const Ui *ui;
    SimTime from, to; /* the axis of time */
    Axis seconds;
    SimSpan span; /* one point of a line */
    MetricsRows rows[PLOT_RUNS_MAX];
    MetricsRow whole[PLOT_RUNS_MAX]; /* over all that is shown */
    float left, right;               /* where the axis of time begins and ends */
} Page;

float page_x(const Page *page, SimTime time);
/* How the line of a run looks. With one run alone all lines are those of run 0. */
Stroke page_stroke(const Page *page, uint32_t run);
/* The same beside its name or number. Returns where the words may begin. */
float page_sample(const Page *page, Point at, uint32_t run);

typedef enum ChartKind { CHART_OPERATIONS, CHART_SLOW, CHART_FAILED, CHART_COUNT } ChartKind;
void charts_draw(const Page *page, ChartKind kind, Rect rect);

/* Lanes need so much room; they are drawn from the top of the rect. */
float lanes_height(const Page *page);
void lanes_draw(const Page *page, Rect rect);

#endif
