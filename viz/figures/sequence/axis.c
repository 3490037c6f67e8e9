/* axis.c -- the time axis of a sequence, with its ticks and breaks; see sequence.h. */
#include "viz/figures/sequence/sequence.h"

#include "viz/figures/diagram/numbers.h"
#include "viz/ui/axis.h"
#include "viz/ui/rect.h"

#include <stdio.h>
#include <string.h>

#define TICK_WIDTH  130.0f
#define TICK_HEIGHT 70.0f /* least distance between ticks when time runs downwards */
#define STRETCH_MAX 0.1f  /* the axis is dashed if room for labels exceeds this fraction of it */
#define SHIFT_MAX   0.06f /* the axis is off scale if labels shift an event by this part of it */

typedef struct Ticks {
    const Sequence *self;
    float free_from;
    SimSpan unit;
    CountText last;
    /* When time runs downwards, all ticks share one unit: seconds if this is true, else milliseconds. */
    bool has_seconds;
    bool is_relative; /* times count from the last gap that the axis omits */
} Ticks;

static float axis_y(const Sequence *self)
{
    return self->has_columns ? self->plot.y - 7 : rect_bottom(self->plot);
}

static TextStyle axis_style(const Sequence *self, TextAlign align)
{
    return (TextStyle){TEXT_SIZE_SMALL, .align = align, .color = self->diagram->colors.text3};
}

static void draw_tick(Ticks *ticks, float x, const char *text, bool has_mark)
{
    const Sequence *self = ticks->self;
    Diagram *diagram = self->diagram;
    TextStyle style = axis_style(self, self->has_columns ? ALIGN_RIGHT : ALIGN_CENTER);
    float half = self->has_columns ? 5 : diagram_text_width(diagram, style, text) / 2,
          y = axis_y(self);
    float end = rect_right(self->plot) + (self->has_columns ? -10 : FIGURE_BLEED);
    if (x - half < ticks->free_from || x + half > end) return;
    ticks->free_from = x + half + 16;
    diagram_label(diagram,
                  sequence_point(self, (Point){x, y + (self->has_columns ? -8.0f : 19.0f)}), style,
                  "%s", text);
    if (has_mark)
        sequence_draw_line(self, (Point){x, y - 5}, (Point){x, y + 4},
                           stroke_solid(diagram->colors.text3, 2));
}

static void draw_time(Ticks *ticks, float x, SimSpan time)
{
    CountText text;
    SimSpan unit = ticks->unit, rounded = (time + unit / 2) / unit * unit;
    bool has_unit = !ticks->self->has_columns;
    bool is_long = has_unit ? rounded >= SIM_SEC || unit >= 100 * SIM_MS : ticks->has_seconds;
    if (ticks->is_relative && rounded == 0) return;
    snprintf(text.chars, sizeof(text.chars), "%s%g%s", ticks->is_relative && has_unit ? "+" : "",
             (double)rounded / (double)(is_long ? SIM_SEC : SIM_MS),
             !has_unit ? ""
             : is_long ? " s"
                       : " ms");
    if (strcmp(text.chars, ticks->last.chars) != 0) draw_tick(ticks, x, text.chars, true);
    ticks->last = text;
}

static void draw_break(Ticks *ticks, float x, SimSpan span)
{
    const Sequence *self = ticks->self;
    Diagram *diagram = self->diagram;
    char text[48];
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "break");
    for (int side = -1; side <= 1; side += 2) {
        float middle = x + 5 * (float)side, y = axis_y(self);
        sequence_draw_line(self, (Point){middle - 4, y + 6}, (Point){middle + 4, y - 10},
                           stroke_round(diagram->colors.text2, 2.5f));
    }
    for (const Track *track = self->tracks; track + 1 < self->tracks + self->track_count; track++)
        if (!track[1].is_second)
            sequence_draw_line(self, (Point){x, track->y + track->breadth / 2 + 4},
                               (Point){x, track[1].y - track[1].breadth / 2 - 4},
                               stroke_dashed(diagram->colors.ghost, 2, 3, 7));
    snprintf(text, sizeof(text), "%s later", rounded_span_text(span).chars);
    if (self->has_columns)
        sequence_note(self, (Point){x, self->plot.y}, (Point){x, rect_bottom(self->plot)},
                      axis_style(self, ALIGN_CENTER), text);
    else draw_tick(ticks, x, text, false);
}

/* Whether the room for labels has pushed an event far from where a linear time axis would have it. */
static bool is_off_scale(const Sequence *self)
{
    for (uint32_t i = 1; i < self->anchors.count; i++) {
        const Anchor *anchor = &self->anchors.items[i];
        float x = sequence_span_x(self, clock_since(anchor->at.time, self->start.time));
        if (anchor->has_tick && anchor->x - x > SHIFT_MAX * self->plot.w) return true;
    }
    return false;
}

/* Draws the ticks of a time axis of fixed length. Where labels have pushed events aside, the ticks move with them. */
static void draw_span_ticks(Ticks *ticks)
{
    const Sequence *self = ticks->self;
    bool follows_events = is_off_scale(self);
    for (SimSpan at = 0; at <= self->span; at += ticks->unit) {
        Instant instant = {self->start.time + at, 0};
        float x = sequence_span_x(self, at);
        if (follows_events && sequence_x(self, instant) > x) {
            if (instant.time > self->end.time) continue;
            x = sequence_x(self, instant);
        }
        draw_time(ticks, x, at);
    }
}

/* Whether the time axis is noticeably not to scale, because room was added for labels and for very short messages. */
static bool is_stretched(const Sequence *self)
{
    if (self->span) return is_off_scale(self);
    float added = 0, between_ticks = 0;
    bool has_begun = false;
    for (uint32_t i = 1; i < self->anchors.count; i++) {
        const Anchor *anchor = &self->anchors.items[i];
        SimSpan span = clock_since(anchor->at.time, anchor[-1].at.time);
        if (has_begun && !anchor->follows_break)
            added += anchor->x - anchor[-1].x - (float)((double)span * self->px_per_ns);
        if (anchor->has_tick) between_ticks = added;
        has_begun = has_begun || anchor->has_tick;
    }
    return between_ticks > STRETCH_MAX * self->plot.w;
}

void sequence_draw_time_arrow(const Sequence *self)
{
    Diagram *diagram = self->diagram;
    float y = axis_y(self);
    ArrowStyle arrow = {
        .color = diagram->colors.text3, .width = 2, .is_dashed = is_stretched(self)};
    Point line[] = {sequence_point(self, (Point){self->plot.x, y}),
                    sequence_point(self, (Point){rect_right(self->plot), y})};
    diagram_arrow(diagram, 0, line, 2, arrow);
    if (arrow.is_dashed && !self->has_columns) {
        diagram_label(diagram, (Point){self->plot.x - 16, y + 19}, axis_style(self, ALIGN_RIGHT),
                      "not to scale");
        return;
    }
    Point at =
        self->has_columns ? (Point){y + 2, self->heads.y + 26} : (Point){self->plot.x - 24, y + 19};
    diagram_label(diagram, at, axis_style(self, ALIGN_RIGHT), "time");
}

/* Draws the time axis. The ticks are at the times of the messages or, if these are too many to label, at round times.
 * After each idle gap that the axis omits, times count from zero again. */
void sequence_draw_axis(const Sequence *self)
{
    const Anchor *anchors = self->anchors.items;
    SimSpan whole = 0;
    for (uint32_t i = 1; i < self->anchors.count; i++)
        whole += anchors[i].follows_break ? 0 : anchors[i].at.time - anchors[i - 1].at.time;
    if (self->span) whole = self->span;
    float pitch = self->has_columns ? TICK_HEIGHT : TICK_WIDTH;
    SimSpan step = axis_time_step((SimSpan)((double)whole * (double)(pitch / self->plot.w)));
    bool is_bulk = self->detail == DETAIL_BULK;
    Ticks ticks = {self,  self->plot.x,     is_bulk ? step : axis_time_step(whole / 60),
                   {{0}}, whole >= SIM_SEC, false};
    if (!is_bulk && ticks.unit < 100 * SIM_US) ticks.unit = 100 * SIM_US;

    sequence_draw_time_arrow(self);
    if (self->has_columns)
        diagram_label(self->diagram, (Point){axis_y(self) + 2, self->heads.y + 50},
                      axis_style(self, ALIGN_RIGHT), ticks.has_seconds ? "(s)" : "(ms)");
    if (self->span) {
        ticks.unit = step;
        draw_span_ticks(&ticks);
        return;
    }
    SimTime zero = SIM_TIME_NEVER;
    for (uint32_t i = 0; i < self->anchors.count && sequence_has_passed(self, anchors[i].at); i++) {
        const Anchor *anchor = &anchors[i];
        if (anchor->follows_break) {
            draw_break(&ticks, self->has_columns ? anchor->break_x : anchor->x - 80,
                       anchor->at.time - anchor[-1].at.time);
            zero = SIM_TIME_NEVER;
            ticks.last.chars[0] = 0;
            ticks.is_relative = true;
        }
        if (zero == SIM_TIME_NEVER && (is_bulk || anchor->has_tick)) zero = anchor->at.time;
        if (anchor->has_tick) draw_time(&ticks, anchor->x, anchor->at.time - zero);
        if (!is_bulk || i + 1 == self->anchors.count || anchor[1].follows_break) continue;
        for (SimTime at = zero; at <= anchor[1].at.time && at <= self->now.time; at += step)
            draw_time(&ticks, sequence_x(self, (Instant){at, anchor->at.order}), at - zero);
    }
}
