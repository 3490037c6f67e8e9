/* timeline.h -- The timeline is the panel that shows the run's events in lanes along a time axis. This header declares
 * its entry points, and the Plot that timeline.c and timeline_lanes.c share. */
#ifndef PANELS_TIMELINE_TIMELINE_H
#define PANELS_TIMELINE_TIMELINE_H

#include "viz/scene/actions.h"
#include "viz/scene/panel.h"

typedef struct Plot {
    Ui ui;
    const Model *model;
    const UiState *state;
    Rect panel;
    float label_left;  /* x of the lanes' labels */
    float left, right; /* the x coordinates at which the time axis begins and ends */
    SimTime from, to;
    float top, pitch; /* y of the first row, and the distance between rows */
    uint32_t rows;    /* number of timeline rows, including the histogram of events */
    uint32_t bins;    /* number of equal intervals into which the charts divide the time axis */
    bool has_density; /* the top row shows a histogram of events over time */
    float now_x;      /* x of the marker for the current moment of playback */
    SimTime told;     /* the timeline hides events that are later than this time */
    float told_x;
} Plot;

/* Makes a label clickable, so that it leads to the exact time of its event. */
void plot_label(const Plot *plot, Rect rect, SimTime moment);

/* x of a time, clamped to the plot. */
float plot_x(const Plot *plot, SimTime time);
/* Returns the rect of a row, across the whole plot. */
Rect plot_row(const Plot *plot, uint32_t row);

/* Returns the rect of the timeline's marker for the current time. plot_draw_axis omits the labels that it covers. */
Rect plot_handle(const Plot *plot);
void plot_draw_axis(const Plot *plot, Rect handle);
void plot_draw_handle(const Plot *plot, Rect handle);

/* Draws one row of the timeline: a bar for each period and a tick for each instant, with non-overlapping labels. */
void plot_lane(const Plot *plot, const Lane *lane, uint32_t row);
/* Draws the expected future in one row of the timeline: when running timers expire, and the planned steps of an
 * operation. These follow from the current state, so they give away no later event of the trace. */
void plot_lane_expected(const Plot *plot, const Lane *lane, uint32_t row);
/* Returns true if this row of the timeline has no expected event (a timeout or a planned step) to draw. */
bool plot_lane_is_clear(const Plot *plot, const Lane *lane);

/* Draws the tab. `lanes` is a cache, which must be zeroed at first. */
void timeline_draw(const Scene *scene, Lanes *lanes, Rect rect);
/* Returns the time up to which the timeline shows events: the latest time seen so far, or only the current time while a
 * question is open. */
SimTime scene_told_to(const Model *model, const UiState *ui);

#endif
