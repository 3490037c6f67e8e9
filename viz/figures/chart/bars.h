/* bars.h -- This module draws a chart of horizontal bars. The chart figure and the Lua function picture.bars both use
 * it. */
#ifndef CHART_BARS_H
#define CHART_BARS_H

#include "viz/figures/input/input.h"

#define BAR_ROWS_MAX   8u
#define BAR_SERIES_MAX 3u

typedef struct Bar {
    double value;    /* not negative */
    FigureText text; /* the value as text, drawn beside the bar */
    double part;     /* stacked bar: the size of its second part, included in `value` */
    double tail;     /* likewise for its third part */
    bool is_harm;    /* drawn in the danger colour; if stacked, only its second part */
} Bar;

typedef struct BarRow {
    FigureText label;
    bool is_node; /* the label is a node's name, so `node` is drawn instead */
    NodeLook node;
    uint16_t shard;           /* SHARD_NONE: no hue */
    Bar bars[BAR_SERIES_MAX]; /* one for each series */
} BarRow;

typedef struct Bars {
    BarRow rows[BAR_ROWS_MAX];
    uint32_t row_count;
    /* Names of the series, each drawn after the value of a bar. */
    FigureText series[BAR_SERIES_MAX];
    uint32_t series_count; /* 0: a single series without a name */
    FigureText
        stack[BAR_SERIES_MAX]; /* the names of the parts; empty unless the bars are stacked */
    double most;               /* the axis reaches at least this value */
    double limit;              /* a line across the bars; 0: none */
    FigureText goal;           /* replaces the label of the `limit` line */
    const char *unit;          /* unit of the axis; may be NULL */
} Bars;

/* The caller draws the heading. */
void bars_draw(Diagram *diagram, const Bars *bars, Rect area);

#endif
