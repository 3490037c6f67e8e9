/* parts.h -- These functions draw the parts of the walkthrough screen: figure, caption, time bar and end card. They
 * draw into lesson->page, in layout px, which are later scaled to the window. */
#ifndef WALKTHROUGH_PARTS_H
#define WALKTHROUGH_PARTS_H

#include "sim/analysis/metrics/requests.h"
#include "viz/screens/live/parts.h"
#include "viz/screens/walkthrough/screen.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

/* Draws the figure of the current step into lesson->figure, and returns the area in which it is laid out. */
Rect walk_figure_draw(WalkScreen *screen, Rect area);

/* Returns the height of the caption below the figure: that of `room`, or more if the text needs it. */
float walk_caption_height(WalkScreen *screen, Rect room);
void walk_caption_draw(WalkScreen *screen, Rect room);
void walk_choices_draw(WalkScreen *screen, Rect room);
void walk_caption_content(const WalkScreen *screen, Content *content);

/* Draws the time bar: a section for each episode, and the requests below. A narrow bar has no labels and no totals. */
void time_bar_draw(WalkScreen *screen, Rect rect);
void time_bar_content(const WalkScreen *screen, Content *content);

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
Color strip_served_color(const Diagram *diagram);

void walk_end_draw(Diagram *diagram, const WalkScreen *screen, Rect frame);
void walk_end_content(const WalkScreen *screen, Content *content);

/* Draws the results of planned operations, such as migrations, at the top of *frame, and removes that part from it. */
void end_draw_operation(Diagram *diagram, const WalkScreen *screen, Rect *frame, bool is_wide);
void end_operation_content(const WalkScreen *screen, Content *content);

/* These draw the charts of the end card: the clients' requests, the lost data, and the slots' old and new owners. */
void end_draw_clients(Diagram *diagram, const WalkScreen *screen, Rect room);
void end_draw_losses(Diagram *diagram, const WalkScreen *screen, Rect room);
void end_draw_owners(Diagram *diagram, const WalkScreen *screen, Rect room);

#endif
