/* menu.h -- A NodeMenu offers the actions on a node or client of a figure, such as a crash or a failover. The beats of
 * a lesson, the live screen and the walkthrough share it. */
#ifndef LIVE_MENU_H
#define LIVE_MENU_H

#include "viz/screens/live/screen.h"

#define NODE_MENU_ROWS 14u

typedef struct NodeMenuRow {
    LiveAction action;
    HostId argument;
    char key; /* the shortcut key, or 0 */
    char label[OBJECT_TEXT_SIZE];
} NodeMenuRow;

typedef struct NodeMenu {
    bool is_open;
    bool is_of_walkthrough;
    HostId host;
    NodeMenuRow rows[NODE_MENU_ROWS];
    uint32_t count;
    uint32_t row;     /* the row highlighted by pointer or arrow keys, from 1; 0 if none */
    const char *note; /* a message shown instead of the menu's rows, or NULL */
    Rect anchor;      /* the host's bounds when the menu opened; empty if it was not drawn */
    bool has_hovered;
    HostId hovered;
    Diagram page;
} NodeMenu;

/* Opens the context menu beside a host. `still` must be the figure that the lesson screen has drawn last. */
void node_menu_open(NodeMenu *menu, const LessonScreen *lesson, const Diagram *still, HostId host);
/* Fills the menu with the actions that are possible now. With `can_reconfigure`, a node can also be made a replica. */
void node_menu_fill(NodeMenu *menu, const Model *model, bool can_reconfigure);
/* Fills an empty Content with the menu's rows, for the browser, if the menu is open. */
void node_menu_content(const NodeMenu *menu, const Model *model, Content *content);
/* Draws the menu over the lesson's frame, and makes its rows and the hosts of the figure `still` clickable. */
void node_menu_frame(DrawList *list, NodeMenu *menu, LessonScreen *lesson, const Diagram *still,
                     Rect grid, Rect window);

#endif
