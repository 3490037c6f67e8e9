/* axis.c -- see axis.h. */
#include "viz/ui/axis.h"

#include "sim/base/array.h"
#include "viz/ui/label.h"

#include <math.h>
#include <stdio.h>

#define LABEL_GAP 6.0f
#define OVERHANG  14.0f /* px by which the last label may reach beyond the area */
#define ROUNDING  1e-6  /* tolerance, in tick intervals, that keeps a tick at the axis's very end */

double axis_step(double least)
{
    double power = pow(10, floor(log10(least))), part = least / power;
    return power * (part <= 1 ? 1 : part <= 2 ? 2 : part <= 5 ? 5 : 10);
}

SimSpan axis_time_step(SimSpan least)
{
    static const SimSpan minutes[] = {1, 2, 5, 10, 15, 30, 60, 120, 300, 600};
    const SimSpan minute = 60 * SIM_SEC, day = 1440 * minute;
    if (least <= 20 * SIM_SEC) return (SimSpan)llround(axis_step(fmax((double)least, SIM_US)));
    for (size_t i = 0; i < ARRAY_LENGTH(minutes); i++) {
        if (minutes[i] * minute >= least) return minutes[i] * minute;
    }
    return (least + day - 1) / day * day;
}

float axis_position(const Axis *axis, double value)
{
    value = fmin(fmax(value, axis->from), axis->to);
    double part = axis->step > 0 ? (value - axis->from) / (axis->to - axis->from)
                                 : log(value / axis->from) / log(axis->to / axis->from);
    return axis->is_vertical ? rect_bottom(axis->area) - axis->area.h * (float)part
                             : axis->area.x + axis->area.w * (float)part;
}

/* Draws a tick's label and stores its rect in *previous, unless it would touch the previous label. */
static void draw_label(const Ui *ui, const Axis *axis, double value, Rect *previous)
{
    char number[40], text[56];
    const char *unit = previous->w == 0 && axis->unit ? axis->unit : "";
    if (axis->format) axis->format(value, axis->step, number, sizeof(number));
    else snprintf(number, sizeof(number), "%.10g", value);
    snprintf(text, sizeof(text), "%s%s", number, unit);

    float at = axis_position(axis, value), width = label_width(ui, TYPE_AXIS, text);
    float x = fminf(at - label_width(ui, TYPE_AXIS, number) / 2,
                    rect_right(axis->area) + OVERHANG - width);
    Point start =
        axis->is_vertical ? (Point){axis->label_at - width, at + 4} : (Point){x, axis->label_at};
    Rect rect = {start.x, start.y - 14, width, 20}, padded = rect_inset(rect, -LABEL_GAP, 0);
    if (rect_meets(padded, *previous)) return;
    label_draw(ui, start, ALIGN_LEFT, TYPE_AXIS, ui->theme->text3, text);
    *previous = rect;
}

void axis_draw(const Ui *ui, const Axis *axis)
{
    bool is_log = axis->step == 0;
    int64_t first =
        llround(ceil((is_log ? log10(axis->from) : axis->from / axis->step) - ROUNDING));
    int64_t last = llround(floor((is_log ? log10(axis->to) : axis->to / axis->step) + ROUNDING));
    Rect area = axis->area, previous = {0};
    for (int64_t i = 0; i <= last - first; i++) {
        double index = (double)(axis->is_vertical ? last - i : first + i);
        double value = is_log ? pow(10, index) : index * axis->step;
        float at = axis_position(axis, value);
        if (axis->is_vertical) ui_divider_h(ui, area.x, at, area.w);
        else ui_divider_v(ui, at, area.y, area.h);
        draw_label(ui, axis, value, &previous);
    }
}
