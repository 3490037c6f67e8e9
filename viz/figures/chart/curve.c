/* curve.c -- draws reported results as a curve, whose x values are the numbers in their labels; see chart.h. */
#include "viz/figures/chart/chart.h"

#include "viz/ui/rect.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define DOT_RADIUS   7.0f
#define LABEL_HEIGHT 28.0f

typedef struct Plot {
    Axis x, y;
} Plot;

static double x_of(const BarRow *row)
{
    double x = strtod(row->label.chars, NULL);
    return isfinite(x) ? fmax(x, 0) : 0;
}

static Axis axis_up_to(double most, Rect area, const char *unit)
{
    double to = most > 0 ? most : 1, step = axis_step(to / 5);
    return (Axis){.to = ceil(to / step) * step, .step = step, .area = area, .unit = unit};
}

static Plot plot_of(const Bars *bars, Rect area)
{
    double most = 0;
    for (uint32_t i = 0; i < bars->row_count; i++) most = fmax(most, x_of(&bars->rows[i]));
    Plot plot = {axis_up_to(most, area, strchr(bars->rows[0].label.chars, '%') ? "%" : NULL),
                 axis_up_to(bars->most, area, bars->unit)};
    plot.x.to *= 1.08; /* room for the last label */
    plot.y.is_vertical = true;
    return plot;
}

static Point point_of(const Plot *plot, const BarRow *row)
{
    return (Point){axis_position(&plot->x, x_of(row)), axis_position(&plot->y, row->bars[0].value)};
}

/* Draws the curve from right to left, so that dots cover lines. The last dot of each colour is labelled if it fits. */
static void draw_points(Diagram *diagram, const Bars *bars, const Plot *plot)
{
    float free_from = -INFINITY;
    for (uint32_t i = bars->row_count; i-- > 0;) {
        const BarRow *row = &bars->rows[i];
        if (!row->bars[0].text.chars[0]) continue;
        Point at = point_of(plot, row);
        Color color = row->bars[0].is_harm ? diagram->colors.danger_text : diagram->colors.text;
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "point");
        if (i > 0 && row[-1].bars[0].text.chars[0])
            draw_line(&diagram->list, point_of(plot, row - 1), at, stroke_solid(color, 4));
        draw_disc(&diagram->list, at, DOT_RADIUS, color, STROKE_NONE);
        if (i + 1 < bars->row_count && row[1].bars[0].is_harm == row->bars[0].is_harm) continue;
        if (at.y < free_from || at.x < rect_center(plot->x.area).x) continue;
        TextStyle style = {.weight = WEIGHT_BOLD, .align = ALIGN_RIGHT, .color = color};
        /* If the dot's value is within the chart's limit, draw a dashed line down to the x axis, and label it there. */
        if (bars->limit > 0 && row->bars[0].value <= bars->limit) {
            Point foot = {at.x, rect_bottom(plot->y.area)};
            draw_line(&diagram->list, at, foot, stroke_dashed(color, 2, 5, 5));
            at.y = foot.y + 2;
        }
        diagram_label(diagram, (Point){at.x - 12, at.y - 18}, style, "%s at %s",
                      row->bars[0].text.chars, row->label.chars);
        free_from = at.y + LABEL_HEIGHT;
    }
}

/* States the first and the last point, and those at which the curve turns, changes its colour or leaves the goal. */
static void describe_curve(Description *description, const Bars *bars, const char *x_name)
{
    const Bar *stated = NULL;
    description_add_text(description, TOPIC_OVERVIEW, "This is a curve over \"%s\".", x_name);
    for (uint32_t i = 0; i < bars->row_count; i++) {
        const Bar *bar = bars->rows[i].bars,
                  *next = i + 1 < bars->row_count ? bars->rows[i + 1].bars : NULL;
        if (!bar->text.chars[0]) continue;
        if (stated && next && next->text.chars[0] && next->is_harm == bar->is_harm &&
            (next->value < bar->value) == (bar->value < stated->value) &&
            (next->value > bars->limit) == (bar->value > bars->limit))
            continue;
        description_add_text(description, TOPIC_EVENTS, "It %s %s at %s.",
                             !stated                      ? "starts with"
                             : bar->value > stated->value ? "rises to"
                             : bar->value < stated->value ? "falls to"
                                                          : "stays at",
                             bar->text.chars, bars->rows[i].label.chars);
        stated = bar;
    }
    if (bars->limit > 0)
        description_add_text(description, TOPIC_RESULT, "A line marks the goal: %s.",
                             bars->goal.chars);
}

void chart_draw_curve(Diagram *diagram, const Bars *bars, const char *x_name, Rect area)
{
    rect_take_top(&area, LABEL_HEIGHT);
    rect_take_left(&area, 100);
    diagram_label(diagram, rect_center(rect_take_bottom(&area, LABEL_HEIGHT)),
                  (TextStyle){.align = ALIGN_CENTER}, "%s", x_name);
    rect_take_bottom(&area, 40);
    Plot plot = plot_of(bars, area);
    /* Shrink the grid lines to ticks, since full lines would cross the labels of the dots. */
    plot.x.area = (Rect){area.x, rect_bottom(area), area.w, 6};
    plot.y.area.w = 6;
    chart_draw_axis(diagram, &plot.x);
    chart_draw_axis(diagram, &plot.y);
    Point origin = {area.x, rect_bottom(area)};
    Stroke stroke = stroke_solid(diagram->colors.text3, 2);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "axes");
    draw_line(&diagram->list, origin, (Point){area.x, area.y}, stroke);
    draw_line(&diagram->list, origin, (Point){rect_right(area), origin.y}, stroke);
    if (bars->limit > 0) {
        float y = axis_position(&plot.y, bars->limit);
        draw_line(&diagram->list, (Point){area.x, y}, (Point){rect_right(area), y},
                  stroke_dashed(diagram->colors.text, 2, 5, 5));
        diagram_label(diagram, (Point){area.x + 16, y - 18}, (TextStyle){.weight = WEIGHT_BOLD},
                      "goal: %s", bars->goal.chars);
    }
    draw_points(diagram, bars, &plot);
    describe_curve(&diagram->description, bars, x_name);
}
