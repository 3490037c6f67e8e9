/* plot.h -- the measures of one or several runs over time, as one picture for a talk.
 *
 *     header      what is shown, and which line is which run
 *     charts      operations a second, the slowest of 100, what failed; the run's own figures at the left
 *     lanes       seconds without service, faults and takeovers, operations of an operator
 *
 * All have one axis of time. Hues say nothing here: runs differ by grey and dash, and only what is
 * dangerous has a colour (view tokens §1). */
#ifndef SCREENS_PLOT_PLOT_H
#define SCREENS_PLOT_PLOT_H

#include "sim/analysis/metrics/metrics.h"
#include "viz/draw/theme.h"

#define PLOT_RUNS_MAX 4u /* PLOT_FILES_MAX of viz/app, too */

typedef struct PlotRun {
    const Metrics *measure;
    MetricKind kind; /* ALL, or the CLIENT or NODE of this number */
    uint32_t number;
    char name[64]; /* of the file */
    SimTime end;
} PlotRun;

typedef struct Plot {
    float width, height;
    ThemeName theme;
    bool projector;
    char title[128];    /* "A restart that nobody notices" */
    char subtitle[128]; /* "all clients; seed 5" */
    char missing[256];  /* what a trace does not tell; "" */
    PlotRun runs[PLOT_RUNS_MAX];
    uint32_t run_count;
} Plot;

void plot_draw(const Plot *plot, const TextMetrics *metrics, DrawList *list);

#endif
