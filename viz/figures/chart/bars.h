/* bars.h -- This module draws a chart of horizontal bars. The chart figure and the Lua function picture.bars both use
 * it. */
#ifndef CHART_BARS_H
#define CHART_BARS_H

#include "viz/figures/input/input.h"

#define BAR_ROWS_MAX   8u
#define BAR_SERIES_MAX 3u

typedef struct Bar {
    double value;    /* the length of the bar in the unit of the axis; not negative */
    FigureText text; /* the value as text, drawn beside the bar */
    double part;     /* stacked bar: the size of its second part, included in `value` */
    double tail;     /* stacked bar: the size of its third part, included in `value` */
    bool is_harm;    /* drawn in the danger colour; if stacked, only its second part */
} Bar;

typedef struct BarRow {
    FigureText label;
    bool is_node; /* the label is a node's name, so `node` is drawn instead */
    NodeLook node;
    uint16_t shard; /* the shard whose colour the bars have; SHARD_NONE for a neutral colour */
    Bar bars[BAR_SERIES_MAX]; /* one for each series */
} BarRow;

typedef struct Bars {
    BarRow rows[BAR_ROWS_MAX];
    uint32_t row_count;
    /* Names of the series, each drawn after the value of a bar. */
    FigureText series[BAR_SERIES_MAX];
    uint32_t series_count; /* the number of bars in each row; 0 for one bar without a series name */
    FigureText stack[BAR_SERIES_MAX]; /* the names of the parts of stacked bars; else empty */
    double most;                      /* the axis reaches at least this value */
    double limit;     /* the value at which a dashed line crosses the bars; 0 for none */
    FigureText goal;  /* if not empty, the `limit` line is labelled "goal: " and this text */
    const char *unit; /* unit of the axis; may be NULL */
} Bars;

/* Draws the bars with their axis, labels and legend into `area`. The caller draws the chart's heading. */
void bars_draw(Diagram *diagram, const Bars *bars, Rect area);

#endif
