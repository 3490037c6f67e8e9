/* spread.c -- see spread.h. The time axis runs from when the first node learned the gossiped fact to the beat's end. */
#include "viz/figures/gossip/spread.h"

#include "viz/figures/gossip/fact.h"
#include "viz/figures/input/describe.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define SAMPLES   240U
#define TICKS_MAX 8U

typedef struct Spread {
    const FigureInput *input;
    Fact fact;
    uint32_t listeners;
    SimSpan span, step; /* length of the axis; distance between its ticks */
    Rect plot;
} Spread;

static uint32_t knowing_at(const Spread *self, SimTime time)
{
    uint32_t count = 0;
    for (uint32_t host = 0; host < self->fact.hosts.count; host++) {
        const Knowledge *knowledge = &self->fact.hosts.items[host];
        count += fact_counts(&self->fact, self->input, (HostId)host) && knowledge->knows &&
                 knowledge->since.time <= time;
    }
    return count;
}

static Point point_at(const Spread *self, SimSpan elapsed, uint32_t count)
{
    return (Point){self->plot.x + self->plot.w * (float)elapsed / (float)self->span,
                   rect_bottom(self->plot) - self->plot.h * (float)count / (float)self->listeners};
}

/* Draws a grid with a circle for each node, filled if gossip has informed the node. */
static void draw_marks(Diagram *diagram, const Spread *self, Rect rect)
{
    uint32_t columns = (uint32_t)ceilf(sqrtf((float)self->listeners * rect.w / rect.h)), index = 0;
    uint32_t rows = (self->listeners + columns - 1) / columns;
    float pitch = fminf(fminf(rect.w / (float)columns, rect.h / (float)rows), 48);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "nodes");
    for (uint32_t host = 0; host < self->fact.hosts.count; host++) {
        if (!fact_counts(&self->fact, self->input, (HostId)host)) continue;
        uint32_t row = index / columns, column = index++ % columns;
        Point at = {rect.x + pitch * ((float)column + 0.5F), rect.y + pitch * ((float)row + 0.5F)};
        if (self->fact.hosts.items[host].knows) symbol_success(diagram, at, pitch * 0.4F);
        else
            draw_disc(&diagram->list, at, pitch * 0.37F, COLOR_NONE,
                      stroke_solid(diagram->colors.text3, 2));
    }
}

static void draw_axes(Diagram *diagram, const Spread *self, bool has_times)
{
    TextStyle style = {TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = diagram->colors.text2};
    for (uint32_t half = self->listeners > 1 ? 0 : 1; half <= 2; half++) {
        uint32_t count = self->listeners * half / 2;
        Point left = point_at(self, 0, count);
        diagram_label(diagram, (Point){left.x - 14, left.y}, style, "%u", count);
        draw_line(&diagram->list, left,
                  half == 0 ? point_at(self, self->span, 0) : (Point){left.x - 8, left.y},
                  stroke_solid(diagram->colors.line2, 1.5F));
    }
    draw_line(&diagram->list, point_at(self, 0, 0), point_at(self, 0, self->listeners),
              stroke_solid(diagram->colors.line2, 1.5F));
    style.align = ALIGN_CENTER;
    float y = rect_bottom(self->plot) + 24;

    if (!has_times) diagram_label(diagram, (Point){rect_center(self->plot).x, y}, style, "time");
    for (SimSpan at = 0; has_times && at <= self->span; at += self->step)
        diagram_label(diagram, (Point){point_at(self, at, 0).x, y}, style, "%u s",
                      (unsigned)(at / SIM_SEC));
}

static void draw_curve_of(Diagram *diagram, const Spread *self)
{
    Point points[SAMPLES + 1];
    SimSpan elapsed = self->input->model->time - self->fact.begin;
    for (uint32_t i = 0; i <= SAMPLES; i++) {
        SimSpan at = elapsed - elapsed / SAMPLES * (SAMPLES - i);
        points[i] = point_at(self, at, knowing_at(self, self->fact.begin + at));
    }
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "curve");
    draw_polyline(&diagram->list, points, SAMPLES + 1, stroke_round(diagram->colors.text, 4));
    for (SimSpan at = self->step; at <= elapsed; at += self->step) {
        uint32_t count = knowing_at(self, self->fact.begin + at);
        Point point = point_at(self, at, count);
        diagram_label(diagram, (Point){point.x - 6, point.y - 22},
                      (TextStyle){26, WEIGHT_BOLD, .align = ALIGN_RIGHT}, "%u", count);
        draw_disc(&diagram->list, point, 7, diagram->colors.text, STROKE_NONE);
        char text[OBJECT_TEXT_SIZE];
        snprintf(text, sizeof(text), "%u after %u s", count, (unsigned)(at / SIM_SEC));
        description_add(&diagram->description, (Statement){TOPIC_RESULT, "A curve of their number",
                                                           "reaches", .object = text});
    }
}

static void draw_spread(Diagram *diagram, Spread *self)
{
    const FigureInput *input = self->input;
    uint32_t knowing = knowing_at(self, input->model->time);
    Rect rest = rect_inset(input->area, 0, 12);
    Rect side = figure_is_portrait(input) ? rect_take_top(&rest, 220)
                                          : rect_take_left(&rest, rest.w * 0.28F);
    Rect heading = rect_take_top(&side, 92);
    diagram_label(diagram, (Point){heading.x, heading.y + 20},
                  (TextStyle){.size = 40, .weight = WEIGHT_BOLD}, "%u of %u", knowing,
                  self->listeners);
    diagram_label(diagram, (Point){heading.x, heading.y + 60},
                  (TextStyle){.color = diagram->colors.text2}, "nodes know");
    draw_marks(diagram, self, side);
    description_add_text(&diagram->description, TOPIC_RESULT, "%u of %u nodes know %s %s.", knowing,
                         self->listeners, fact_words(&self->fact),
                         describe_host(input->model, self->fact.subject));
    self->plot = (Rect){rest.x + 70, rest.y + 36, rest.w - 94, rest.h - 72};
    self->span = SIM_SEC * ((input->end.time - self->fact.begin) / SIM_SEC + 1);
    self->step = SIM_SEC *
                 (self->span / SIM_SEC / (figure_is_narrow(input) ? TICKS_MAX / 2 : TICKS_MAX) + 1);
    draw_axes(diagram, self, knowing > 1);
    if (knowing > 1) draw_curve_of(diagram, self);
}

void spread_draw(Diagram *diagram, const FigureInput *input)
{
    Spread self = {.input = input, .fact = fact_find(input)};
    for (uint32_t host = 0; host < self.fact.hosts.count; host++)
        self.listeners += fact_counts(&self.fact, input, (HostId)host);
    if (self.listeners > 0) draw_spread(diagram, &self);
    fact_deinit(&self.fact);
}
