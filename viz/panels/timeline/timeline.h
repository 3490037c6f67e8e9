/* timeline.h -- The timeline is the panel that shows the run's events in lanes along a time axis. This header declares
 * its entry points, and the Plot that timeline.c and timeline_lanes.c share. */
#ifndef PANELS_TIMELINE_TIMELINE_H
#define PANELS_TIMELINE_TIMELINE_H

#include "viz/scene/panel.h"

typedef struct Plot {
    Ui ui;
    const Model *model;
    const UiState *state;
    Rect panel;
    float label_left;  /* x of the lanes' labels */
    float left, right; /* x of `from` and of `to` */
    SimTime from, to;
    float top, pitch; /* y of the first row, and the distance between rows */
    uint32_t rows;    /* number of rows, including that of the event density */
    uint32_t bins;    /* number of columns of the density and of the lanes' curves */
    bool has_density; /* row 0 is the density */
    float now_x;      /* x of the playback handle, inside the plot */
    SimTime told;     /* events are shown up to this time (scene_told_to) */
    float told_x;
} Plot;

/* The action of a click on a label. Its argument is the label's virtual time. */
#define ACTION_MOMENT 1u
void plot_label(const Plot *plot, Rect rect, SimTime moment);

/* x of a time, clamped to the plot. */
float plot_x(const Plot *plot, SimTime time);
/* Returns the rect of a row, across the whole plot. */
Rect plot_row(const Plot *plot, uint32_t row);

/* plot_handle returns the rect of the playback handle at now_x. plot_draw_axis omits the labels that it would cover. */
Rect plot_handle(const Plot *plot);
void plot_draw_axis(const Plot *plot, Rect handle);
void plot_draw_handle(const Plot *plot, Rect handle);

/* Draws the bars and ticks of one lane with their labels, without overlaps. */
void plot_lane(const Plot *plot, const Lane *lane, uint32_t row);
/* Draws a lane's running timers and planned steps in the hidden future. They follow from the current state, so they
 * reveal no later event. */
void plot_lane_expected(const Plot *plot, const Lane *lane, uint32_t row);
/* Returns true if plot_lane_expected would draw nothing for this lane. */
bool plot_lane_is_clear(const Plot *plot, const Lane *lane);

void scene_timeline(DrawList *list, const Model *model, const Lanes *lanes, const UiState *ui,
                    const Layout *layout, const TextMetrics *metrics);
/* Gets the x of view_from and of view_to, for converting mouse positions to times. */
void scene_timeline_span(const Layout *layout, const UiState *ui, float *left, float *right);
/* Returns the time up to which the timeline shows events: the latest time seen so far, or only the current time while a
 * question is open. */
SimTime scene_told_to(const Model *model, const UiState *ui);
/* The moment that the label under a point of the timeline stands for; SIM_TIME_NEVER: no label. */
SimTime scene_timeline_moment_at(const Model *model, const Lanes *lanes, const UiState *ui,
                                 const Layout *layout, const TextMetrics *metrics, Point at);

#endif
