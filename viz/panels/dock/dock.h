/* dock.h -- This header declares the tabs of the run screen's side panel that are drawn on a canvas, because they are
 * tables or figures. A tab draws into `rect`, and reads only the model and the UiState. */
#ifndef PANELS_DOCK_DOCK_H
#define PANELS_DOCK_DOCK_H

#include "viz/panels/dock/tabs.h"
#include "viz/scene/panel.h"
#include "viz/screens/surface/surface.h"
#include "viz/ui/rect.h"

#define DOCK_LINE 23.5F /* the height of a row of a table */

typedef struct Scene { /* what every tab needs */
    Surface *surface;
    const Model *model;
    const UiState *ui;
} Scene;

void dock_draw(const Scene *scene, Rect rect); /* draws the open tab */

/* Converts a time of a node's own clock to seconds since the start of the run. */
double dock_clock_seconds(const HostState *host, uint64_t node_ms);
void dock_inspector(const Scene *scene, Rect rect); /* the selected node's CLUSTER NODES */
void dock_client(const Scene *scene, Rect rect, HostId client); /* details of a simulated client */
void dock_program(const Scene *scene, Rect rect, HostId program); /* details of a real client */
void dock_commands(const Scene *scene, Rect rect); /* what scripts and operators have sent */
void dock_sequence(const Scene *scene, Rect rect); /* the messages of the selected hosts */
void dock_events(const Scene *scene, Rect rect);   /* the trace's records, with a filter */
void dock_log(const Scene *scene, Rect rect);      /* the selected node's server log */

/* Removes a bar for buttons from the bottom of *rect, and returns the bar's inside. */
Rect dock_take_bottom_bar(Rect *rect);
Rect dock_take_toolbar(Rect *rect);
/* Draws a button at the right end of *bar, and removes its space from *bar. Without an action, it is dimmed. */
void dock_button(const Scene *scene, Rect *bar, const char *title, bool is_on, int action,
                 int64_t argument);
void dock_routine_button(const Scene *scene, Rect *bar, bool is_hidden);
/* Takes a line and a bar from the bottom of *rect, and returns the bar's free part. The line describes the selected
 * message, and the bar has its buttons. If no message is selected, the line shows the progress of `search` (may be
 * NULL), or else the hint. */
Rect dock_message_bar(const Scene *scene, Rect *rect, const RecordSearch *search, const char *hint);

/* Draws a sentence in the middle of a tab that has nothing to show. */
void dock_sentence(const Scene *scene, Rect rect, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* --- tables, in monospaced type --- */

typedef struct DockColumn {
    const char *title;
    float width;    /* with the gap after it; 0 hides the column, and the last one has the rest */
    bool is_strong; /* its text is not dimmed */
} DockColumn;

typedef struct DockRow {
    const Scene *scene;
    const DockColumn *column; /* of the next cell */
    Rect rest;
} DockRow;

#define DOCK_REST 10000.0F /* the width of the last column */

/* Takes a row from the top of *room. */
DockRow dock_row(const Scene *scene, Rect *room, const DockColumn *columns);
/* Takes a row from the top of *room, and draws the titles of the columns in it. */
void dock_titles(const Scene *scene, Rect *room, const DockColumn *columns);
/* Draws the next cell of a row. With COLOR_NONE, it has the colour of its column. */
void dock_cell(DockRow *row, Color color, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void dock_highlight(const Scene *scene, Rect row);
/* Draws as much of a text as fits into a rect. */
void dock_write(const Scene *scene, Rect rect, Color color, const char *text);
float dock_text_width(const Scene *scene, const char *text);

static inline const Theme *dock_colors(const Scene *scene)
{
    return &scene->surface->page.colors;
}

/* Appends the caption of the open tab, such as "n5 10.0.0.5:6379". */
void dock_caption(const Scene *scene, Text *out);

#endif
