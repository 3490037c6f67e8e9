/* screen.h -- the screen of one run: the panels, with the header above and the overlays on top. */
#ifndef RUN_SCREEN_H
#define RUN_SCREEN_H

#include "viz/panels/stage/plan.h"

void scene_header(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                  const TextMetrics *metrics);
/* Buttons of the header whose key has no character. */
typedef enum HeaderKey {
    HEADER_KEY_HELP = 1, /* F1 */
    HEADER_KEY_SIZE,     /* F9 */
    HEADER_KEY_THEME     /* F10 */
} HeaderKey;
/* The key that the button under a point of the header stands for (a character or a HeaderKey), 0.
 */
uint32_t scene_header_key_at(const Model *model, const UiState *ui, const Layout *layout,
                             const TextMetrics *metrics, Point at);
/* Hover label, key overlay, menu, message line. */
void scene_overlay(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                   const TextMetrics *metrics);

/* The menu of a node: each row is a key (viz/app/keys.c) with its words. */
#define MENU_ROWS_MAX 10
typedef struct MenuRow {
    char title[40];
    char key_name[8];
    uint32_t key;
    bool enabled;
} MenuRow;
uint32_t scene_menu_rows(const Model *model, const UiState *ui, MenuRow *rows);
/* The row of the open menu under a point, -1. */
int scene_menu_at(const Model *model, const UiState *ui, Point at);
/* The whole frame: all panels. `plan` and `lanes` are made anew for it and stay with the
 * caller: the plan for the mouse, the lanes because making them again is cheap when little has
 * changed. All zero at first; what is drawn does not depend on what they held. */
void scene_frame(DrawList *list, const Model *model, const UiState *ui, StagePlan *plan,
                 Lanes *lanes, const TextMetrics *metrics);

#endif
