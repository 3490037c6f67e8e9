/* control.h -- These functions draw the small widgets that the panels share: buttons, segmented controls, tabs, chips,
 * pills and badges. Corner radii are 7 for buttons, half the height for pills, 3 for chips. */
#ifndef UI_CONTROL_H
#define UI_CONTROL_H

#include "viz/ui/icon.h"
#include "viz/ui/ui.h"

typedef enum ControlState {
    CONTROL_NORMAL,
    CONTROL_CHOSEN,  /* drawn in inverted colours */
    CONTROL_DISABLED /* dimmed, and cannot be clicked */
} ControlState;

/* Draws a button with a centred title. */
void control_button(const Ui *ui, Rect rect, const char *title, ControlState state, Action action);
/* Draws the button of an answer: its number at the left, and its title in the centre. */
void control_choice(const Ui *ui, Rect rect, uint32_t number, const char *title, ControlState state,
                    Action action);

/* The height of a segmented control: a row of adjacent buttons, of which one is selected. control_segments draws it and
 * returns its width. A click on a button triggers `action` with the button's index as its argument. */
#define CONTROL_SEGMENTS_HEIGHT 28.0f
float control_segments(const Ui *ui, Point top_left, const char *const *titles, uint32_t count,
                       uint32_t chosen, uint32_t action);
float control_segments_width(const Ui *ui, const char *const *titles, uint32_t count);

/* Draws the small square in a shard's colour that precedes the shard's name: 20 px in lists, 12 px in pills. */
void control_chip(const Ui *ui, Rect rect, Color hue);

/* Draws a filter button, 28 px high: a title followed by a count, bright if it is chosen. Returns its width. */
float control_filter(const Ui *ui, Point left_middle, const char *title, const char *count,
                     ControlState state, Action action);

/* Draws a status text after a check mark if `holds`, or else in the danger colour after a warning triangle. `at` is on
 * the baseline. Returns the width. */
float control_lamp(const Ui *ui, Point at, bool holds, const char *words);

/* Draws a tooltip of one or two lines near a point, inside `bounds`. `second` may be NULL. */
void control_hover(const Ui *ui, Point near, Rect bounds, const char *first, const char *second);

#endif
