/* mark.c -- draws tooltips; see control.h. */
#include "viz/ui/control.h"
#include "viz/ui/label.h"

#include <stddef.h>

#define HOVER_PADDING  12
#define HOVER_DISTANCE 14

/* Moves the rect inside the bounds; a note larger than them keeps its left top corner inside. */
static Rect keep_inside(Rect rect, Rect bounds)
{
    if (rect_right(rect) > rect_right(bounds)) rect.x = rect_right(bounds) - rect.w;
    if (rect_bottom(rect) > rect_bottom(bounds)) rect.y = rect_bottom(bounds) - rect.h;
    if (rect.x < bounds.x) rect.x = bounds.x;
    if (rect.y < bounds.y) rect.y = bounds.y;
    return rect;
}

void control_hover(const Ui *ui, Point near, Rect bounds, const char *first, const char *second)
{
    const Theme *theme = ui->theme;
    bool has_second = second != NULL && second[0] != '\0';
    float line = type_style(TYPE_BODY, ui->projector).line;
    float width = label_width(ui, TYPE_BODY_STRONG, first);
    float below = has_second ? label_width(ui, TYPE_BODY, second) : 0;
    if (below > width) width = below;
    Rect rect = {near.x + HOVER_DISTANCE, near.y + HOVER_DISTANCE, width + 2 * HOVER_PADDING,
                 line * (has_second ? 2 : 1) + 10};
    /* Where it would cover the pointer it goes to the other side of it. */
    if (rect_right(rect) > rect_right(bounds)) rect.x = near.x - HOVER_DISTANCE - rect.w;
    if (rect_bottom(rect) > rect_bottom(bounds)) rect.y = near.y - HOVER_DISTANCE - rect.h;
    rect = keep_inside(rect, bounds);
    draw_rect(ui->list, rect, 7, theme->raised, stroke_solid(theme->line2, 1));
    Rect rest = rect_inset(rect, HOVER_PADDING, 5);
    Rect top = rect_take_top(&rest, line);
    label_in(ui, top, ALIGN_LEFT, 0, TYPE_BODY_STRONG, theme->text, first);
    if (has_second) label_in(ui, rest, ALIGN_LEFT, 0, TYPE_BODY, theme->text2, second);
}
