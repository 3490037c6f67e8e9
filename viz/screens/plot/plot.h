/* plot.h -- A Plot shows the metrics of one or several runs over time, as one picture for a talk (`slotscope plot`).
 *
 * A header names the runs. Charts show throughput, 99th-percentile latency and errors, with each run's totals at the
 * left. Lanes show outages, faults, failovers and an operator's operations. All share one time axis. Runs differ by
 * grey and dash, not by hue; only what is dangerous has a colour. */
#ifndef SCREENS_PLOT_PLOT_H
#define SCREENS_PLOT_PLOT_H

#include "sim/analysis/metrics/metrics.h"
#include "viz/draw/theme.h"

#define PLOT_RUNS_MAX 4u /* must equal PLOT_FILES_MAX, the most files that `plot` accepts */

typedef struct PlotRun {
    const Metrics *measure;
    MetricKind kind; /* whose metrics are plotted: all clients', one client's or one node's */
    uint32_t number;
    char name[64]; /* the name of the run's file */
    SimTime end;
} PlotRun;

typedef struct Plot {
    float width, height;
    ThemeName theme;
    bool projector;
    char title[128];    /* such as "A restart that nobody notices" */
    char subtitle[128]; /* such as "all clients; seed 5" */
    char missing[256];  /* a note on data that a trace lacks, or "" */
    PlotRun runs[PLOT_RUNS_MAX];
    uint32_t run_count;
} Plot;

void plot_draw(const Plot *plot, const TextMetrics *metrics, DrawList *list);

#endif
