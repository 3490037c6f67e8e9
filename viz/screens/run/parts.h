/* parts.h -- These functions draw the parts of the run screen: figure, controls, caption, time bar, side panel and end
 * card. They draw into surface->page, in layout px, which are later scaled to the window. */
#ifndef RUN_PARTS_H
#define RUN_PARTS_H

#include "sim/analysis/metrics/requests.h"
#include "viz/screens/run/screen.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

/* Begins the frame of the protocol layer, after the caption has been read. */
void run_protocol_read(RunScreen *screen);
void run_protocol_draw(RunScreen *screen); /* over the figure, and around the buttons on it */
/* Draws the figure into surface->figure, and returns the area in which it is laid out. That may be larger than
 * `room`. */
Rect run_figure_draw(RunScreen *screen, Rect room);

#define RUN_TEXT_MIN 18.0F
#define RUN_BUTTON   34.0F /* the height of a small button */

/* Draws the play button, the clock and the speed in a wide layout that ends at `bottom`. */
void run_transport_draw(Surface *surface, const UiState *ui, const char *clock, const char *speed,
                        float bottom);

/* These functions of controls.c list the buttons of one part of the screen. */
void controls_add_setup(const RunScreen *screen, Content *content);
void controls_add_panels(const RunScreen *screen, Content *content);
void controls_add_actions(const RunScreen *screen, Content *content); /* the same at every moment */
/* Adds the buttons that apply only now, except for those that stand on the stage. */
void controls_add_context(const RunScreen *screen, Content *content);
void controls_add_request(const RunScreen *screen, Content *content);
void controls_add_cut(const RunScreen *screen, Content *content);
void controls_add_speed(const UiState *ui, const char *label, Content *content);
FigureText controls_speed(const RunScreen *screen); /* the label of the speed's button */
/* Adds the buttons for the previous and the next step, or that back to a paused lesson. */
void controls_add_steps(const RunScreen *screen, Content *content);
FigureText controls_clock(const RunScreen *screen);
/* Returns the shards that are zoomed in on, "Lesson paused", the script's current `step`, or "". */
FigureText controls_state(const RunScreen *screen);

/* Adds Heal or Rebalance if the cluster needs it, and if the stage does not have its button. */
void stage_buttons_add(const RunScreen *screen, Content *content);
/* Draws those buttons at the things on which they act, where there is room. */
void stage_buttons_draw(RunScreen *screen);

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
Rect details_draw_slots(const RunScreen *screen, Surface *surface, Rect rect);

uint32_t run_caption_words(const RunScreen *screen);
/* Returns the height of the caption below the figure: that of `room`, or more if the text needs it. */
float run_caption_height(RunScreen *screen, Rect room);
void run_caption_draw(RunScreen *screen, Rect room);
void run_choices_draw(RunScreen *screen, Rect room);
void run_caption_content(const RunScreen *screen, Content *content);

/* Draws the time bar: the requests over time, a tick for each step and, unless it is narrow, the actions' names.
 * Those leave `reserved` px free at the right. */
void time_bar_draw(RunScreen *screen, Rect rect, float reserved);
/* Draws the cursor at `x` over a chart of requests, dims what comes after it, and lets the user drag it. */
void time_bar_draw_cursor(Surface *surface, Rect rect, float x);

/* Draws a chart of all clients' requests during `span`. */
void strip_draw(Diagram *diagram, const MotionSource *source, Stretch span, Rect rect);
void strip_draw_bins(Diagram *diagram, const RequestBin *bins, uint32_t count, Rect rect);
Color strip_served_color(const Diagram *diagram);

void run_end_draw(Diagram *diagram, const RunScreen *screen, Rect frame);
/* Outlines the rows of the changes that the figure has, and makes them clickable. */
void run_end_mark(DrawList *list, RunScreen *screen, Transform to_window);
/* Returns for how many more words the screen has room beside the end card that has been drawn. */
int run_end_spare_words(const RunScreen *screen);
void run_end_content(const RunScreen *screen, Content *content);

/* Draws the results of planned operations, such as migrations, at the top of *frame, and removes that part from it. */
void end_draw_operation(Diagram *diagram, const RunScreen *screen, Rect *frame, bool is_wide,
                        bool only_problems);
void end_operation_content(const RunScreen *screen, Content *content);

/* Draws the slots' owners before and after the run. */
void end_draw_owners(Diagram *diagram, const RunScreen *screen, Rect room);

#endif
