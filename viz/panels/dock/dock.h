/* dock.h -- This header declares the tabs of the run screen's side panel that are drawn with the widgets of viz/ui. A
 * tab draws into `rect`, and reads only the model and the UiState. */
#ifndef PANELS_DOCK_DOCK_H
#define PANELS_DOCK_DOCK_H

#include "viz/panels/dock/tabs.h"
#include "viz/scene/panel.h"
#include "viz/ui/control.h"
#include "viz/ui/table.h"

void dock_draw(const Scene *scene, Rect rect); /* draws the open tab */

/* Converts a time of a node's own clock to seconds since the start of the run. */
double dock_clock_seconds(const HostState *host, uint64_t node_ms);
void dock_inspector(const Scene *scene, Rect rect); /* the selected node's CLUSTER NODES */
/* Draws the details of the selected message, in place of the node inspector. */
void dock_client(const Scene *scene, Rect rect, HostId client); /* details of a simulated client */
void dock_program(const Scene *scene, Rect rect, HostId program); /* details of a real client */
void dock_commands(const Scene *scene, Rect rect); /* what scripts and operators have sent */
void dock_sequence(const Scene *scene, Rect rect); /* the messages of the selected hosts */
void dock_events(const Scene *scene, Rect rect);   /* the trace's records, with a filter */
void dock_log(const Scene *scene, Rect rect);      /* the selected node's server log */

/* Removes a bar for buttons from the bottom of *rect, and returns the bar's inside. */
Rect dock_take_bottom_bar(Rect *rect);
Rect dock_take_toolbar(Rect *rect);
/* Draws a button at the right end of *bar, and removes its space from *bar. */
void dock_button(const Scene *scene, Rect *bar, const char *title, ControlState state,
                 Action action);
void dock_routine_button(const Scene *scene, Rect *bar, bool is_hidden);
/* Takes a line and a bar from the bottom of *rect, and returns the bar's free part. The line describes the selected
 * message, and the bar has its buttons. If no message is selected, the line shows the progress of `search` (may be
 * NULL), or else the hint. */
Rect dock_message_bar(const Scene *scene, Rect *rect, const RecordSearch *search, const char *hint);

/* Draws a sentence in the middle of a tab that has nothing to show. */
void dock_sentence(const Scene *scene, Rect rect, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Draws a table that fills a tab. */
void dock_table(const Scene *scene, Rect rect, const TableColumn *columns, const TableTexts *texts);
/* Appends the caption of the open tab, such as "n5 10.0.0.5:6379". */
void dock_caption(const Scene *scene, Text *out);

#endif
