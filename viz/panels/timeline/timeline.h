/* timeline.h -- the plot that timeline.c and timeline_lanes.c draw in. */
#ifndef PANELS_TIMELINE_TIMELINE_H
#define PANELS_TIMELINE_TIMELINE_H

#include "viz/scene/panel.h"

typedef struct Plot {
    Ui ui;
    const Model *model;
    const UiState *state;
    Rect panel;
    float label_left;  /* x of the words before the lanes */
    float left, right; /* x of `from` and of `to` */
    SimTime from, to;
    float top, pitch; /* first row, and from one row to the next */
    uint32_t rows;    /* the density of events included, if it is shown */
    uint32_t bins;    /* columns of that density, and of the curves of lanes */
    bool has_density; /* row 0 is the density */
    float now_x;      /* x of the handle, inside the plot */
    SimTime told;     /* the model's time, or a later one that was seen before */
    float told_x;
} Plot;

/* What is clicked at a label: its argument is the moment that the label stands for. */
#define ACTION_MOMENT 1u
void plot_label(const Plot *plot, Rect rect, SimTime moment);

/* x of a time, clamped to the plot. */
float plot_x(const Plot *plot, SimTime time);
/* The row as a rect over the whole plot. */
Rect plot_row(const Plot *plot, uint32_t row);

/* Its ticks with their times, but for those that the handle covers; and the handle, which stands at now_x. */
Rect plot_handle(const Plot *plot);
void plot_draw_axis(const Plot *plot, Rect handle);
void plot_draw_handle(const Plot *plot, Rect handle);

/* One lane's bars and ticks with their words; nothing overlaps. */
void plot_lane(const Plot *plot, const Lane *lane, uint32_t row);
/* Its timers that are already set, over the veil: state, and no peek at what comes. */
void plot_lane_expected(const Plot *plot, const Lane *lane, uint32_t row);
/* True when no such timer of the lane is seen. */
bool plot_lane_is_clear(const Plot *plot, const Lane *lane);

void scene_timeline(DrawList *list, const Model *model, const Lanes *lanes, const UiState *ui,
                    const Layout *layout, const TextMetrics *metrics);
/* Where the plot of the timeline lies, for the mouse: x of view_from and of view_to. */
void scene_timeline_span(const Layout *layout, const UiState *ui, float *left, float *right);
/* How far the timeline tells: what was seen before stays, unless a question hides it. */
SimTime scene_told_to(const Model *model, const UiState *ui);
/* The moment that the label under a point of the timeline stands for; SIM_TIME_NEVER: no label. */
SimTime scene_timeline_moment_at(const Model *model, const Lanes *lanes, const UiState *ui,
                                 const Layout *layout, const TextMetrics *metrics, Point at);

#endif
