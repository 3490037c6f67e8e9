/* curve_lanes.h -- These functions draw the run below an odds curve: a time axis, and rows of labelled bars. */
#ifndef SCREENS_BRANCH_CURVE_LANES_H
#define SCREENS_BRANCH_CURVE_LANES_H

#include "viz/screens/branch/curve.h"

typedef struct Plot {
    Rect panel;
    float label_left;  /* x of the lanes' labels */
    float left, right; /* x of time 0, and of `to` */
    SimTime to;
    float top, pitch; /* y of the first row, and the distance between rows */
    uint32_t rows;
} Plot;

float plot_x(const Plot *plot, SimTime time); /* clamped to the plot */
/* Draws the axis, the lanes, and a marker at the time of the selected step. */
void curve_draw_lanes(const Ui *ui, const Curve *curve, const Plot *plot);

#endif
