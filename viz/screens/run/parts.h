/* parts.h -- These functions draw the parts of the run screen: figure, controls, caption, time bar, side panel and end
 * card. They draw into surface->page, in layout px, which are later scaled to the window. */
#ifndef RUN_PARTS_H
#define RUN_PARTS_H

#include "sim/analysis/metrics/requests.h"
#include "viz/screens/run/screen.h"
#include "viz/ui/ui.h"

#include <math.h>
#include <stdio.h>

/* Begins the frame of the protocol layer, after the caption has been read. */
void run_protocol_read(RunScreen *screen);
/* Draws the figure into surface->figure, and returns the area in which it is laid out. That may be larger than
 * `room`. */
Rect run_figure_draw(RunScreen *screen, Rect room);

/* Draws the play button, the clock and the speed at their places in a wide window. */
void run_transport_draw(Surface *surface, const UiState *ui, const char *clock);

/* These functions of controls.c list the buttons of one part of the screen. */
void controls_add_setup(const RunScreen *screen, Content *content);
void controls_add_panels(const RunScreen *screen, Content *content);
void controls_add_views(const RunScreen *screen, Content *content);   /* what the stage shows */
void controls_add_actions(const RunScreen *screen, Content *content); /* on the whole cluster */
void controls_add_speed(const UiState *ui, Content *content);
/* Adds the buttons for the previous and the next step, or that back to a paused lesson. */
void controls_add_steps(const RunScreen *screen, Content *content);
FigureText controls_clock(const RunScreen *screen);
/* Returns the progress of background work, or else the speed of playback if that is not the chosen one. */
FigureText controls_status(const RunScreen *screen);
FigureText controls_step_title(const RunScreen *screen); /* the script's current `step`, or "" */

float details_width(const RunScreen *screen); /* of Details, the script or the terminal */
void details_draw(RunScreen *screen, Rect rect);
void script_panel_draw(RunScreen *screen, Rect rect);
void details_add_node(const RunScreen *screen, Content *content);
void details_add_message(const RunScreen *screen, Content *content);
void details_add_why(const RunScreen *screen, Content *content);
void details_add_agreement(const RunScreen *screen, Content *content);
void details_add_metrics(const RunScreen *screen, Content *content);
void details_add_causes(const RunScreen *screen, Content *content); /* of the latest decision */
/* Draws the map of all slots and its legend, and returns the map's rectangle. */
Rect details_draw_slots(const RunScreen *screen, const Ui *draw, Rect rect);

/* Returns the height of the caption below the figure: that of `room`, or more if the text needs it. */
float run_caption_height(RunScreen *screen, Rect room);
void run_caption_draw(RunScreen *screen, Rect room);
void run_choices_draw(RunScreen *screen, Rect room);
/* For a newcomer, leaves out the counts of requests, which change too fast to read, and the reasons that the meters
 * give more plainly. */
void run_caption_simplify(RunScreen *screen);
void run_caption_content(const RunScreen *screen, Content *content);

/* Draws the time bar: a section for each episode, and the requests below. A narrow bar has no labels and no totals. */
void time_bar_draw(RunScreen *screen, Rect rect);
/* Draws the cursor at `x` over a chart of requests, dims what comes after it, and lets the user drag it. */
void time_bar_draw_cursor(Surface *surface, Rect rect, float x);
void time_bar_content(const RunScreen *screen, Content *content);

/* The most rows in the chart of the clients' requests over time, which a walkthrough shows in its time bar. */
#define STRIP_ROWS_MAX 2U

typedef struct StripRow {
    uint32_t client;
    bool is_rest; /* the row covers all clients except the one that has a row of its own */
    char name[OBJECT_TEXT_SIZE];
} StripRow;

/* Sets up the rows of the chart of requests, and returns their number. With more than two clients, one row shows the
 * client with the most failed or delayed requests, and the second all others. */
uint32_t strip_rows(const Metrics *metrics, StripRow rows[STRIP_ROWS_MAX]);
void strip_draw(Diagram *diagram, const MotionSource *source, const StripRow *row, Stretch span,
                Rect rect);
void strip_draw_bins(Diagram *diagram, const RequestBin *bins, uint32_t count, Rect rect);
Color strip_served_color(const Diagram *diagram);

void run_end_draw(Diagram *diagram, const RunScreen *screen, Rect frame);
/* Outlines the rows of the changes that the figure has, and makes them clickable. */
void run_end_mark(DrawList *list, RunScreen *screen, Transform to_window);
void run_end_content(const RunScreen *screen, Content *content);

/* Draws the results of planned operations, such as migrations, at the top of *frame, and removes that part from it. */
void end_draw_operation(Diagram *diagram, const RunScreen *screen, Rect *frame, bool is_wide);
void end_operation_content(const RunScreen *screen, Content *content);

/* Draws the slots' owners before and after the run. */
void end_draw_owners(Diagram *diagram, const RunScreen *screen, Rect room);

#endif
