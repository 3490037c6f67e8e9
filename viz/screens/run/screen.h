/* screen.h -- These functions draw the dashboard of one run: they combine the panels with the header above and the
 * overlays on top, and find what lies under the pointer. */
#ifndef RUN_SCREEN_H
#define RUN_SCREEN_H

#include "viz/panels/stage/plan.h"

void scene_header(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                  const TextMetrics *metrics);
/* Codes for those buttons of the header whose shortcut is a function key, which has no character code. */
typedef enum HeaderKey {
    HEADER_KEY_HELP = 1, /* F1 */
    HEADER_KEY_SIZE,     /* F9 */
    HEADER_KEY_THEME     /* F10 */
} HeaderKey;
/* Returns the key (a character or a HeaderKey) of the header's button under a point, or 0 if there is none. */
uint32_t scene_header_key_at(const Model *model, const UiState *ui, const Layout *layout,
                             const TextMetrics *metrics, Point at);
/* Draws the overlays: the hover label, the list of keys, the menu and the message line. */
void scene_overlay(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                   const TextMetrics *metrics);

/* The most rows of a context menu. Each row is a shortcut key (viz/app/keys.c) with its label. */
#define MENU_ROWS_MAX 10
typedef struct MenuRow {
    char title[40];
    char key_name[8];
    uint32_t key;
    bool enabled;
} MenuRow;
uint32_t scene_menu_rows(const Model *model, const UiState *ui, MenuRow *rows);
/* Returns the row of the open menu under a point, or -1. */
int scene_menu_at(const Model *model, const UiState *ui, Point at);
/* Draws the whole dashboard. Updates the caller's `plan` (the positions of the nodes, for mouse input) and `lanes` (a
 * cache of the timeline). Both must be zeroed at first; the picture does not depend on their old contents. */
void scene_frame(DrawList *list, const Model *model, const UiState *ui, StagePlan *plan,
                 Lanes *lanes, const TextMetrics *metrics);

#endif
