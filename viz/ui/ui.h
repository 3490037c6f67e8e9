/* ui.h -- A Ui bundles what every widget needs: the draw list, the hit list, text metrics and the theme.
 *
 * Widgets keep no state: they only append to the two lists. The caller creates a Ui on its stack for each frame.
 * Hovering follows from `mouse`; whether a widget is selected or enabled is passed as an argument. */
#ifndef UI_UI_H
#define UI_UI_H

#include "viz/draw/draw.h"
#include "viz/draw/theme.h"
#include "viz/ui/hit.h"
#include "viz/ui/rect.h"
#include "viz/ui/type.h"

typedef struct Ui {
    DrawList *list;
    HitList *hits; /* NULL if nothing can be clicked, as in exported pictures */
    const TextMetrics *metrics;
    const Theme *theme;
    bool projector; /* use the text sizes for a projector */
    Point mouse;    /* logical px; far outside the window if there is no pointer */

} Ui;

/* What a click on a widget does. It is stored with the widget's rect in the HitList; ACTION_NONE does nothing. */
typedef struct Action {
    uint32_t id;
    int64_t argument;

} Action;

#define ACTION_NONE ((Action){0})

/* Returns true if the mouse is over the rect. Always false if nothing can be clicked, as in an exported picture. */
bool ui_is_hovered(const Ui *ui, Rect rect);
/* Makes a rect clickable with this action. Does nothing for ACTION_NONE, or if ui->hits is NULL. */
void ui_hit(const Ui *ui, Rect rect, Action action);

/* Starts a frame: empties the draw list and the list of clickable areas, and fills the window with the background. */
void ui_begin_frame(const Ui *ui, float width, float height);

/* Each draws a hairline in the colour Theme.line. */
void ui_divider_h(const Ui *ui, float x, float y, float w);
void ui_divider_v(const Ui *ui, float x, float y, float h);
/* ui_panel draws the background of a panel, with an outline only in the high-contrast theme. ui_card always draws an
 * outline. */
void ui_panel(const Ui *ui, Rect rect);
void ui_card(const Ui *ui, Rect rect);

#endif
