/* control.h -- These functions draw buttons and tooltips for the chart of `slotscope odds`. */
#ifndef UI_CONTROL_H
#define UI_CONTROL_H

#include "viz/ui/ui.h"

typedef enum ControlState {
    CONTROL_NORMAL,
    CONTROL_CHOSEN,  /* drawn in inverted colours */
    CONTROL_DISABLED /* dimmed, and cannot be clicked */
} ControlState;

/* Draws the button of an answer: its number at the left, and its title in the centre. */
void control_choice(const Ui *ui, Rect rect, uint32_t number, const char *title, ControlState state,
                    Action action);

/* Draws a tooltip of one or two lines near a point, inside `bounds`. `second` may be NULL. */
void control_hover(const Ui *ui, Point near, Rect bounds, const char *first, const char *second);

#endif
