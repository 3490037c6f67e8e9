/* parts.h -- These functions draw the parts of the walkthrough screen: figure, caption, time bar and end card. They
 * draw into lesson->page, in px of the grid. */
#ifndef WALKTHROUGH_PARTS_H
#define WALKTHROUGH_PARTS_H

#include "sim/analysis/metrics/requests.h"
#include "viz/screens/live/parts.h"
#include "viz/screens/walkthrough/screen.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

/* figure.c: fills lesson->figure, and returns the area in which it is laid out. */
Rect walk_figure_draw(WalkScreen *screen, Rect area);

/* caption.c. A text that is too long for its room grows upwards. */
float walk_caption_height(WalkScreen *screen, Rect room);
void walk_caption_draw(WalkScreen *screen, Rect room);
void walk_choices_draw(WalkScreen *screen, Rect room);
void walk_caption_content(const WalkScreen *screen, Content *content);

/* time_bar.c: a narrow bar has no labels and no totals. */
void time_bar_draw(WalkScreen *screen, Rect rect);
void time_bar_content(const WalkScreen *screen, Content *content);

/* strip.c */
#define STRIP_ROWS_MAX 2U

typedef struct StripRow {
    uint32_t client;
    bool is_rest; /* the row shows all clients except `client` */
    char name[OBJECT_TEXT_SIZE];
} StripRow;

/* Fills in one row for the most affected client and one for the others. Returns the number of rows. */
uint32_t strip_rows(const Metrics *metrics, StripRow rows[STRIP_ROWS_MAX]);
void strip_draw(Diagram *diagram, const MotionSource *source, const StripRow *row, Stretch span,
                Rect rect);
Color strip_served_color(const Diagram *diagram);

/* end_card.c */
void walk_end_draw(Diagram *diagram, const WalkScreen *screen, Rect frame);
void walk_end_content(const WalkScreen *screen, Content *content);

/* end_operation.c: takes its room from the top of *frame. */
void end_draw_operation(Diagram *diagram, const WalkScreen *screen, Rect *frame, bool is_wide);
void end_operation_content(const WalkScreen *screen, Content *content);

/* end_details.c */
void end_draw_clients(Diagram *diagram, const WalkScreen *screen, Rect room);
void end_draw_losses(Diagram *diagram, const WalkScreen *screen, Rect room);
void end_draw_owners(Diagram *diagram, const WalkScreen *screen, Rect room);

#endif
