/* control.c -- the buttons of the chart of odds; see control.h. */
#include "viz/ui/control.h"

#include "viz/ui/label.h"

#include <math.h>
#include <stdio.h>

#define BUTTON_RADIUS 7
#define HOVER_MIX     0.07f /* how far a fill moves towards the text when the mouse is over it */

static Color mix_hover(const Ui *ui, Rect rect, Color fill, bool can_click)
{
    if (!can_click || !ui_is_hovered(ui, rect)) return fill;
    return color_mix(fill, ui->theme->text, HOVER_MIX);
}

/* Fill, edge and hit of anything like a button; returns the colour of its text. */
static Color button_body(const Ui *ui, Rect rect, float radius, ControlState state, Action action)
{
    const Theme *theme = ui->theme;
    bool can_click = state != CONTROL_DISABLED && action.id != HIT_NONE;
    Color fill = state == CONTROL_CHOSEN ? theme->invert : theme->raised;
    bool needs_edge = theme->name == THEME_CONTRAST;
    draw_rect(ui->list, rect, radius, mix_hover(ui, rect, fill, can_click),
              needs_edge ? stroke_solid(theme->line2, 1) : STROKE_NONE);
    if (can_click) ui_hit(ui, rect, action);
    if (state == CONTROL_CHOSEN) return theme->ink;
    return state == CONTROL_DISABLED ? theme->text3 : theme->text;
}

void control_choice(const Ui *ui, Rect rect, uint32_t number, const char *title, ControlState state,
                    Action action)
{
    Color ink = button_body(ui, rect, BUTTON_RADIUS, state, action);
    Color faint = state == CONTROL_CHOSEN ? color_alpha(ink, 0.65f) : ui->theme->text3;
    char digits[12];
    snprintf(digits, sizeof(digits), "%u", number);
    label_in(ui, rect, ALIGN_LEFT, 14, TYPE_TABLE, faint, digits);
    /* The words stand in the middle of the button unless they would touch the number. */
    float side = 14 + label_width(ui, TYPE_TABLE, digits) + 4;
    bool fits_middle = label_width(ui, TYPE_TITLE, title) <= rect.w - 2 * side;
    Rect rest = {rect.x + side, rect.y, rect.w - side, rect.h};
    if (fits_middle) label_in(ui, rect, ALIGN_CENTER, side, TYPE_TITLE, ink, title);
    else label_in(ui, rest, ALIGN_CENTER, 4, TYPE_TITLE, ink, title);
}

/* ---- filters ---- */
