/* grid.c -- draws the axes of charts, and the hatching for errors and losses; see chart.h. */
#include "viz/figures/chart/chart.h"

#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define TICKS_MAX 40u

static void format_tick(const Axis *axis, double value, char *out, size_t size)
{
    const char *unit = axis->unit ? axis->unit : "";
    const char *space = unit[0] && unit[0] != '%' ? " " : "";
    if (axis->step >= 1 && value < 1e15)
        snprintf(out, size, "%s%s%s", count_text((uint64_t)llround(value)).chars, space, unit);
    else snprintf(out, size, "%g%s%s", value, space, unit);
}

void chart_draw_axis(Diagram *diagram, const Axis *axis)
{
    const Theme *colors = &diagram->colors;
    Rect area = axis->area;
    TextStyle style = {.size = TEXT_SIZE_SMALL,
                       .align = axis->is_vertical ? ALIGN_RIGHT : ALIGN_CENTER,
                       .color = colors->text3};
    float free_from = -INFINITY;
    for (uint32_t i = 0; i < TICKS_MAX && i * axis->step <= axis->to * (1 + 1e-9); i++) {
        char text[64];
        float at = axis_position(axis, i * axis->step);
        Stroke stroke = i == 0 ? stroke_solid(colors->text3, 2) : stroke_solid(colors->line, 1);
        format_tick(axis, i * axis->step, text, sizeof(text));
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, text);
        if (axis->is_vertical) {
            draw_line(&diagram->list, (Point){area.x, at}, (Point){rect_right(area), at}, stroke);
            diagram_text(diagram, (Point){area.x - 14, at}, style, text);
            continue;
        }
        if (area.h > 0)
            draw_line(&diagram->list, (Point){at, area.y}, (Point){at, rect_bottom(area)}, stroke);
        float half = diagram_text_width(diagram, style, text) / 2;
        if (at - half < free_from || at + half > rect_right(area) + FIGURE_BLEED) continue;
        diagram_text(diagram, (Point){at, rect_bottom(area) + 22}, style, text);
        free_from = at + half + 12;
    }
}

void chart_draw_harm(Diagram *diagram, Rect rect)
{
    const Theme *colors = &diagram->colors;
    draw_rect(&diagram->list, rect, 0, colors->danger_bg, stroke_solid(colors->danger_text, 1.5f));
    draw_pattern(&diagram->list, rect, 0, PATTERN_HATCH, colors->danger_text, 9, 2);
}
