/* bars.h -- horizontal bars, for the chart figure and for picture.bars. */
#ifndef CHART_BARS_H
#define CHART_BARS_H

#include "viz/figures/input/input.h"

#define BAR_ROWS_MAX   8u
#define BAR_SERIES_MAX 3u

typedef struct Bar {
    double value;    /* not negative */
    FigureText text; /* beside the bar: its value as it is read */
    double part;     /* of `value`: the second part of a stacked bar */
    double tail;     /* its third part */
    bool is_harm;    /* of a stacked bar: its second part */
} Bar;

typedef struct BarRow {
    FigureText label;
    bool is_node; /* the label names a node, which is drawn in its place */
    NodeLook node;
    uint16_t shard;           /* SHARD_NONE: no hue */
    Bar bars[BAR_SERIES_MAX]; /* one for each series */
} BarRow;

typedef struct Bars {
    BarRow rows[BAR_ROWS_MAX];
    uint32_t row_count;
    FigureText series[BAR_SERIES_MAX]; /* names; each follows the texts of its bars */
    uint32_t series_count;             /* 0: one without a name */
    FigureText
        stack[BAR_SERIES_MAX]; /* the names of the parts; empty unless the bars are stacked */
    double most;               /* the axis reaches at least this value */
    double limit;              /* a line across the bars; 0: none */
    FigureText goal;           /* replaces the label of that line */
    const char *unit;          /* of the axis; may be NULL */
} Bars;

/* The caller draws the heading. */
void bars_draw(Diagram *diagram, const Bars *bars, Rect area);

#endif
