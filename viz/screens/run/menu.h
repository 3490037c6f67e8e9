/* menu.h -- A Menu offers a list of actions over a lesson or the run screen: those on one host, those on the cluster,
 * the speeds, the tabs of Details, or the setup of free play. Its rows are a Content, for the window and the
 * browser. */
#ifndef RUN_MENU_H
#define RUN_MENU_H

#include "viz/screens/surface/surface.h"

typedef enum MenuKind {
    MENU_NODE,
    MENU_NODE_MORE,
    MENU_MOVE,
    MENU_CLUSTER,
    MENU_ZONES,
    MENU_SPEED,
    MENU_SETUP
} MenuKind;

/* The most slots that a row of the menu moves at once, until the user chooses another amount. */
#define MENU_MOVE_SLOTS 1000U

typedef struct Menu {
    MenuKind kind;
    Content content;
    uint32_t row;     /* the item highlighted by the pointer or the arrow keys, from 1; 0 if none */
    const char *note; /* a message shown instead of the rows, or NULL */
    Rect anchor;      /* the host or the button that the menu belongs to, in the layout's px */
    bool lists_add_node; /* the header may have no room for that button */
    Surface surface;
} Menu;

/* Replaces the rows by those that are possible now. The setup's rows are added by the caller. */
void menu_fill(Menu *menu, const Model *model, const UiState *ui);
uint32_t menu_move_amount(const UiState *ui);
/* Returns the speed after or before this one, in permille. */
int64_t menu_next_speed(int64_t permille, int direction);
/* Highlights the next or previous row that has an action. */
void menu_step(Menu *menu, int direction);
/* Draws the menu over a screen that is laid out in `grid`, and fills menu->surface.hits. */
void menu_frame(DrawList *list, Menu *menu, const Surface *surface, Rect grid, Rect window);
void menu_deinit(Menu *menu);

#endif
