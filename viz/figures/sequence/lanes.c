/* lanes.c -- the actors of a sequence, their values or roles, and the time axis; see sequence.h. */
#include "viz/figures/sequence/sequence.h"

#include "sim/base/hash.h"
#include "viz/figures/diagram/numbers.h"
#include "viz/ui/axis.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define PADDING     14.0f
#define VALUE_WIDTH 200.0f /* at most */
#define NAME_WIDTH  220.0f
#define RUN_WIDTH   70.0f /* in bulk traffic, narrower values are joined */
#define THIN_BAND   9.0f
#define TICK_WIDTH  130.0f

static const TextStyle name_style = {.is_mono = true, .width = NAME_WIDTH};
static const TextStyle value_style = {.is_mono = true, .weight = WEIGHT_BOLD, .width = VALUE_WIDTH};

/* --- geometry --- */

Point sequence_port(const Sequence *self, uint32_t track, uint32_t other, Instant instant)
{
    float edge = self->tracks[track].is_client ? 2 : BAND_HEIGHT / 2 + 3;
    return (Point){sequence_x(self, instant),
                   self->tracks[track].y + (other > track ? edge : -edge)};
}

float sequence_stop_y(const Sequence *self, const Fault *cut, uint32_t from, uint32_t to)
{
    uint32_t above = sequence_wall_below(self, cut);
    if (above == TRACK_NONE) above = to > from ? to - 1 : to;
    return self->tracks[above].y + self->pitch / 2 + (to > from ? -1.0f : 1.0f) * WALL_HEIGHT / 2;
}

/* Without a track, the name of the key is left out. */
float sequence_band_width(const Sequence *self, const Track *track, const ValueChange *value)
{
    float width = diagram_text_width(self->diagram, value_style, figure_text(value->value).chars);
    if (track)
        width +=
            diagram_text_width(self->diagram, name_style, figure_text(track->key).chars) + PADDING;
    return fmaxf(width, value->exists ? 0 : 90) + 2 * PADDING + 6;
}

/* --- bands --- */

static Rect band_rect(const Track *track, float left, float right)
{
    return (Rect){left, track->y - BAND_HEIGHT / 2, fmaxf(right - left - 4, 2), BAND_HEIGHT};
}

/* `first` is the oldest of the values that the band stands for. */
static void draw_value(const Sequence *self, const Track *track, const ValueChange *first,
                       const ValueChange *last, Rect rect)
{
    Diagram *diagram = self->diagram;
    const ValueChange *after = track->values.items + track->values.count;
    bool is_newest = last + 1 == after || !sequence_has_passed(self, last[1].at);
    bool is_new = is_newest && last->change != KEY_INITIAL;
    FigureText name = figure_text(track->key), value = figure_text(last->value);
    KeyLook look = {.host = track->host,
                    .name = name.chars,
                    .label = last->change == KEY_CRASHED && rect.w > 110 ? "crashed" : "",
                    .state = !last->exists ? KEY_ABSENT
                             : is_new      ? KEY_HIGHLIGHTED
                                           : KEY_SHOWN};
    DiagramObject *object = diagram_key(diagram, look, rect);
    snprintf(object->value, sizeof(object->value), "%s", value.chars);
    object->id = hash_bytes(object->id, first->value.chars, first->value.size);
    if (!is_newest) object->kind = OBJECT_SHAPE; /* the node no longer has this value */
    if (!last->exists) return;

    char text[2 * OBJECT_TEXT_SIZE + 8];
    TextStyle bold = value_style, plain = name_style;
    bold.on = plain.on = is_new ? diagram->colors.text : diagram->colors.well;
    bold.color = is_new ? diagram->colors.ink : diagram->colors.text;
    plain.color = is_new ? diagram->colors.ink : diagram->colors.text2;
    Point at = {rect.x + PADDING, track->y};
    float room = rect.w - 2 * PADDING + 1;
    snprintf(text, sizeof(text), "%s \xE2\x80\xA6 %s", figure_text(first->value).chars,
             value.chars);
    if (first == last || diagram_text_width(diagram, bold, text) > room)
        snprintf(text, sizeof(text), "%s", value.chars);
    float width = diagram_text_width(diagram, bold, text);
    float name_width = diagram_text_width(diagram, plain, name.chars) + PADDING;
    if (name_width + width <= room) {
        diagram_text(diagram, at, plain, name.chars);
        at.x += name_width;
    }
    if (width <= room) diagram_text(diagram, at, bold, text);
}

static float lane_end(const Sequence *self)
{
    return self->detail == DETAIL_BULK ? sequence_x(self, self->now) + 4
                                       : rect_right(self->plot) + 4;
}

static void draw_values(const Sequence *self, const Track *track)
{
    const ValueChange *values = track->values.items;
    uint32_t count = 1, first = 0;
    while (count < track->values.count && sequence_has_passed(self, values[count].at)) count++;
    float left = self->plot.x, x = left;
    for (uint32_t i = 0; i < count; i++) {
        float right = i + 1 < count ? sequence_x(self, values[i + 1].at) : lane_end(self);
        float next = i + 2 < count ? sequence_x(self, values[i + 2].at) : lane_end(self);
        bool is_brief = right - x < (self->detail == DETAIL_BULK ? RUN_WIDTH : 1);
        bool is_joined =
            i + 1 < count && is_brief && (next - right < RUN_WIDTH || right - left < 8);
        x = right;
        if (is_joined) continue;
        draw_value(self, track, &values[first], &values[i], band_rect(track, left, right));
        left = right;
        first = i + 1;
    }
}

static void draw_role(const Sequence *self, const Track *track, RoleChange role, Rect rect)
{
    Diagram *diagram = self->diagram;
    const char *word = role.is_down ? "crashed" : role.is_replica ? "replica" : "primary";
    NodeLook look = figure_node_look(self->input->model, track->host);
    look.role = role.is_replica ? NODE_REPLICATES : NODE_OWNS_SLOTS;
    look.is_down = role.is_down;
    TextStyle style = diagram_card_text(diagram, look);
    Color edge = role.is_down ? diagram->colors.ghost : diagram_stroke(diagram, look.shard);
    diagram_object(diagram, OBJECT_SHAPE, track->host, word);
    if (self->detail == DETAIL_TRAFFIC) { /* the labels of messages stand on the lane */
        rect = rect_inset(rect, 0, (BAND_HEIGHT - THIN_BAND) / 2);
        draw_rect(&diagram->list, rect, 2, style.on,
                  role.is_down ? stroke_dashed(edge, 2, 6, 6) : stroke_solid(edge, 2));
        return;
    }
    draw_rect(&diagram->list, rect, fminf(role.is_replica ? BAND_HEIGHT / 2 : 6, rect.w / 2),
              style.on, stroke_solid(edge, 2.5f));
    if (diagram_text_width(diagram, style, word) + 2 * PADDING <= rect.w)
        diagram_text(diagram, (Point){rect.x + PADDING + 2, track->y}, style, word);
}

static void draw_roles(const Sequence *self, const Track *track)
{
    Instant start = instant_of(self->start.seq, self->start.time);
    RoleChange role = sequence_role_at(track, start);
    float left = self->plot.x;
    for (uint32_t i = 0; i < track->roles.count; i++) {
        RoleChange next = track->roles.items[i];
        if (!instant_is_before(start, next.at) || !sequence_has_passed(self, next.at)) continue;
        if (next.is_down == role.is_down && next.is_replica == role.is_replica) continue;
        float right = sequence_x(self, next.at);
        if (right - left >= 8) {
            draw_role(self, track, role, band_rect(track, left, right));
            left = right;
        }
        role = next;
    }
    draw_role(self, track, role, band_rect(track, left, lane_end(self)));
}

/* --- lanes --- */

static void draw_actor(const Sequence *self, const Track *track)
{
    const Model *model = self->input->model;
    Point center = {(self->input->area.x + self->plot.x) / 2 - 9, track->y};
    if (!track->is_client) {
        diagram_node(self->diagram, figure_node_look(model, track->host), center,
                     fminf(NODE_SIZE, self->pitch - 22));
        return;
    }
    ClientLook look = figure_client_look(model, track->host);
    float width = diagram_client_width(self->diagram, look) - 12;
    float height = fminf(54, self->pitch - 38);
    diagram_client(self->diagram, look,
                   (Rect){center.x - width / 2, center.y - height / 2 - 6, width, height});
}

static void draw_partitions(const Sequence *self)
{
    const FaultList *faults = &self->input->index->faults;
    for (uint32_t i = 0; i < faults->all.count; i++) {
        const Fault *fault = &faults->all.items[i];
        if (!fault->rule || !fault->rule->cut || 2 * fault->seq > self->now.order ||
            fault->end_seq <= self->start.seq)
            continue;
        uint32_t above = sequence_wall_below(self, fault);
        if (above == TRACK_NONE) continue;
        float left = fault->seq <= self->start.seq
                         ? self->plot.x
                         : sequence_x(self, instant_of(fault->seq, fault->from));
        float right = fault->end_seq <= self->now.order / 2
                          ? sequence_x(self, instant_of(fault->end_seq, fault->to))
                          : lane_end(self) - 4;
        float y = self->tracks[above].y + (self->pitch - WALL_HEIGHT) / 2;
        diagram_partition(self->diagram,
                          (Rect){left, y, fmaxf(right - left, PARTITION_WIDTH), WALL_HEIGHT});
    }
}

void sequence_draw_lanes(const Sequence *self)
{
    Diagram *diagram = self->diagram;
    draw_partitions(self);
    for (uint32_t i = 0; i < self->track_count; i++) {
        const Track *track = &self->tracks[i];
        diagram_object(diagram, OBJECT_SHAPE, track->host, "lane");
        bool has_bands = !track->is_client && !figure_lists(self->input, "show", "writes");
        draw_line(&diagram->list, (Point){has_bands ? lane_end(self) - 4 : self->plot.x, track->y},
                  (Point){rect_right(self->plot), track->y},
                  stroke_solid(track->is_client ? diagram->colors.line2 : diagram->colors.line, 2));
        draw_actor(self, track);
        if (track->is_client) continue;
        if (figure_lists(self->input, "show", "writes")) sequence_draw_writes(self, track);
        else if (track->key.size > 0) draw_values(self, track);
        else draw_roles(self, track);
    }
}

void sequence_draw_period(const Sequence *self, float left, float right, FlagKind kind,
                          const char *label)
{
    Diagram *diagram = self->diagram;
    bool is_harm = kind != FLAG_NOTICE;
    TextStyle style = {.weight = WEIGHT_BOLD,
                       .align = ALIGN_CENTER,
                       .color = is_harm ? diagram->colors.danger_text : diagram->colors.text};
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "period");
    draw_rect(&diagram->list, (Rect){left, self->plot.y, fmaxf(right - left, 3), self->plot.h}, 0,
              is_harm ? diagram->colors.danger_bg : diagram->colors.raised, STROKE_NONE);
    if (!label) return;
    float half = diagram_text_width(diagram, style, label) / 2;
    float x = fminf(fmaxf((left + right) / 2, self->plot.x + half), rect_right(self->plot) - half);
    diagram_label(diagram, (Point){x, self->plot.y - 20}, style, "%s", label);
}

/* --- the axis --- */

typedef struct Ticks {
    const Sequence *self;
    float free_from;
    SimSpan unit;
    CountText last;
} Ticks;

static void draw_tick(Ticks *ticks, float x, const char *text, bool has_mark)
{
    const Sequence *self = ticks->self;
    Diagram *diagram = self->diagram;
    TextStyle style = {
        .size = TEXT_SIZE_SMALL, .align = ALIGN_CENTER, .color = diagram->colors.text3};
    float half = diagram_text_width(diagram, style, text) / 2, y = rect_bottom(self->plot);
    if (x - half < ticks->free_from || x + half > rect_right(self->plot) + FIGURE_BLEED) return;
    ticks->free_from = x + half + 16;
    diagram_label(diagram, (Point){x, y + 19}, style, "%s", text);
    if (has_mark)
        draw_line(&diagram->list, (Point){x, y - 5}, (Point){x, y + 4},
                  stroke_solid(diagram->colors.text3, 2));
}

static void draw_time(Ticks *ticks, float x, SimSpan time)
{
    CountText text;
    SimSpan unit = ticks->unit, rounded = (time + unit / 2) / unit * unit;
    bool is_long = rounded >= SIM_SEC || unit >= 100 * SIM_MS;
    snprintf(text.chars, sizeof(text.chars), "%g %s",
             (double)rounded / (double)(is_long ? SIM_SEC : SIM_MS), is_long ? "s" : "ms");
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
        float middle = x + 5 * (float)side, y = rect_bottom(self->plot);
        draw_line(&diagram->list, (Point){middle - 4, y + 6}, (Point){middle + 4, y - 10},
                  stroke_round(diagram->colors.text2, 2.5f));
    }
    for (uint32_t i = 0; i + 1 < self->track_count; i++)
        draw_line(&diagram->list, (Point){x, self->tracks[i].y + BAND_HEIGHT / 2 + 4},
                  (Point){x, self->tracks[i + 1].y - BAND_HEIGHT / 2 - 4},
                  stroke_dashed(diagram->colors.ghost, 2, 3, 7));
    snprintf(text, sizeof(text), "%s later", rounded_span_text(span).chars);
    draw_tick(ticks, x, text, false);
}

void sequence_draw_time_arrow(const Sequence *self)
{
    Diagram *diagram = self->diagram;
    float y = rect_bottom(self->plot);
    Point line[] = {{self->plot.x, y}, {rect_right(self->plot), y}};
    diagram_arrow(diagram, 0, line, 2, (ArrowStyle){.color = diagram->colors.text3, .width = 2});
    diagram_label(
        diagram, (Point){self->plot.x - 24, y + 19},
        (TextStyle){.size = TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = diagram->colors.text3},
        "time");
}

/* Bulk traffic has round times, and single messages have their own. Each break begins a new count. */
void sequence_draw_axis(const Sequence *self)
{
    const Anchor *anchors = self->anchors.items;
    SimSpan whole = 0;
    for (uint32_t i = 1; i < self->anchors.count; i++)
        whole += anchors[i].follows_break ? 0 : anchors[i].at.time - anchors[i - 1].at.time;
    SimSpan step = axis_time_step((SimSpan)((double)whole * (double)(TICK_WIDTH / self->plot.w)));
    bool is_bulk = self->detail == DETAIL_BULK;
    Ticks ticks = {self, self->plot.x, is_bulk ? step : axis_time_step(whole / 60), {{0}}};
    if (!is_bulk && ticks.unit < 100 * SIM_US) ticks.unit = 100 * SIM_US;

    sequence_draw_time_arrow(self);
    SimTime zero = SIM_TIME_NEVER;
    for (uint32_t i = 0; i < self->anchors.count && sequence_has_passed(self, anchors[i].at); i++) {
        const Anchor *anchor = &anchors[i];
        if (anchor->follows_break) {
            draw_break(&ticks, anchor->x - 80, anchor->at.time - anchor[-1].at.time);
            zero = SIM_TIME_NEVER;
            ticks.last.chars[0] = 0;
        }
        if (zero == SIM_TIME_NEVER && (is_bulk || anchor->has_tick)) zero = anchor->at.time;
        if (anchor->has_tick) draw_time(&ticks, anchor->x, anchor->at.time - zero);
        if (!is_bulk || i + 1 == self->anchors.count || anchor[1].follows_break) continue;
        for (SimTime at = zero; at <= anchor[1].at.time && at <= self->now.time; at += step)
            draw_time(&ticks, sequence_x(self, (Instant){at, anchor->at.order}), at - zero);
    }
}
