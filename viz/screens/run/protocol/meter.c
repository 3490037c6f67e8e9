/* meter.c -- draws the meter, or else the key of the heartbeats, in a corner of the stage; see protocol.h. */
#include "viz/screens/run/protocol/protocol.h"

#include "viz/figures/input/areas.h"
#include "viz/scene/markup.h"
#include "viz/scene/panel.h"
#include "viz/ui/rect.h"

#include <math.h>

#define GAP       12.0F
#define BAR_WIDTH 130.0F
#define TICK_ROOM 22.0F
#define BOX_ROOM  17.0F /* the padding of a voter's name, and the gap to the next */

static TextStyle style_of(TextWeight weight, float size)
{
    return (TextStyle){size, weight, .align = ALIGN_RIGHT};
}

/* Draws a text at the right end of *row, and removes it and a gap from the row. */
static void take_text(Diagram *diagram, Rect *row, TextStyle style, const char *text)
{
    style.width = fmaxf(row->w, 1);
    diagram_text(diagram, (Point){rect_right(*row), rect_center(*row).y}, style, text);
    rect_take_right(row, diagram_text_width(diagram, style, text) + GAP);
}

/* Draws a gauge in the same way, if that leaves `reserved` px of the row. */
static void take_bar(Diagram *diagram, Rect *row, float reserved, uint32_t count, uint32_t total)
{
    float width = fminf(row->w - reserved - GAP - 1, BAR_WIDTH);
    if (width < 2 * GAP) return;
    Rect bar = rect_inset(rect_take_right(row, width), 0, row->h / 2 - 7);
    draw_rect(&diagram->list, bar, 7, diagram->colors.line2, STROKE_NONE);
    bar.w *= fminf((float)count / fmaxf((float)total, 1), 1);
    if (count > 0)
        draw_rect(&diagram->list, bar, fminf(bar.w / 2, 7), diagram->colors.text, STROKE_NONE);
    rect_take_right(row, GAP);
}

static void draw_gauge(Diagram *diagram, const ProtocolMeter *meter, Rect row, float size)
{
    TextStyle title = style_of(WEIGHT_SEMIBOLD, size);
    take_text(diagram, &row, style_of(WEIGHT_BOLD, size), meter->value.chars);
    take_bar(diagram, &row, diagram_text_width(diagram, title, meter->title.chars), meter->count,
             meter->total);
    take_text(diagram, &row, title, meter->title.chars);
}

/* Each of the two candidates has a row. */
static void draw_tallies(ProtocolLayer *layer, Rect rect)
{
    Diagram *diagram = &layer->diagram;
    const ProtocolMeter *meter = &layer->meter;
    TextStyle bold = style_of(WEIGHT_BOLD, PROTOCOL_TEXT_SIZE),
              title = style_of(WEIGHT_SEMIBOLD, PROTOCOL_TEXT_SIZE);
    float digits = diagram_text_width(diagram, bold, count_text(meter->total).chars) + GAP,
          names = 0;
    for (int i = 0; i < 2; i++)
        names = fmaxf(
            names, diagram_text_width(diagram, bold, panel_host(layer->model, meter->rivals[i])) +
                       2 * GAP);
    for (int i = 0; i < 2; i++) {
        uint32_t votes = layer->model->state.hosts.items[meter->rivals[i]].votes;
        Rect row = {rect.x, rect.y + (float)i * rect.h / 2, rect.w, rect.h / 2},
             cell = rect_take_right(&row, digits);
        take_text(diagram, &cell, bold, count_text(votes).chars);
        take_bar(diagram, &row, names + diagram_text_width(diagram, title, meter->title.chars),
                 votes, meter->total);
        cell = rect_take_right(&row, names);
        take_text(diagram, &cell, bold, panel_host(layer->model, meter->rivals[i]));
        take_text(diagram, &row, title, i == 0 ? meter->title.chars : meter->value.chars);
    }
}

/* Draws a box for each voter, which has `tick` px for a check mark. Returns false if they do not fit. */
static bool draw_voters(ProtocolLayer *layer, Rect row, float size, float tick)
{
    Diagram *diagram = &layer->diagram;
    const Theme *colors = &diagram->colors;
    const ProtocolMeter *meter = &layer->meter;
    TextStyle name = {size, WEIGHT_BOLD, .align = ALIGN_CENTER},
              title = style_of(WEIGHT_SEMIBOLD, size);
    float widths[METER_VOTERS_MAX],
        sum = diagram_text_width(diagram, title, meter->question.chars) + GAP / 2;
    for (uint32_t i = 0; i < meter->voter_count; i++) {
        widths[i] =
            diagram_text_width(diagram, name, panel_host(layer->model, meter->voters[i].host)) +
            BOX_ROOM + 1.5F * tick;
        sum += widths[i];
    }
    if (meter->voter_count == 0 || sum >= row.w) return false;
    for (uint32_t i = meter->voter_count; i-- > 0;) {
        bool is_counted = meter->voters[i].state == VOTER_COUNTED;
        Rect box = rect_inset(rect_take_right(&row, widths[i]), 3, 4);
        Point at = rect_center(box);
        name.on = is_counted ? colors->text : COLOR_NONE;
        name.color = is_counted ? colors->ink : colors->text2;
        draw_rect(&diagram->list, box, 6, name.on,
                  is_counted ? STROKE_NONE : stroke_dashed(colors->text2, 2, 5, 4));
        if (is_counted && tick > 0)
            symbol_tick(diagram, (Point){box.x + 17, at.y}, 6, colors->ink, 3);
        if (is_counted) at.x += tick / 2;
        diagram_text(diagram, at, name, panel_host(layer->model, meter->voters[i].host));
    }
    rect_take_right(&row, GAP / 2);
    take_text(diagram, &row, title, meter->question.chars);
    return true;
}

static bool is_free(const ProtocolLayer *layer, const Diagram *still, Rect rect)
{
    rect = rect_inset(rect, 4, 6);
    return protocol_is_free(layer, rect) &&
           !diagram_covers(still, 1U << OBJECT_NODE | 1U << OBJECT_RANGE | 1U << OBJECT_PARTITION,
                           rect);
}

void protocol_draw_meter(ProtocolLayer *layer, const Diagram *still, const Travel *travel)
{
    Rect rect = figure_meter_rect(layer->frame);
    float size = rect.w < FIGURE_METER_WIDTH ? PROTOCOL_TEXT_SIZE : TEXT_SIZE_SMALL;
    /* While no fault is active, the progress of a migration is the one meter. */
    const DiagramObject *progress = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "progress");
    if (progress && progress->bounds.y < rect_bottom(rect)) layer->meter.kind = METER_NONE;
    if (layer->meter.kind == METER_NONE) return;
    /* The figure of a paused lesson, and that beside the terminal, may need the upper corner themselves. */
    if (!is_free(layer, still, rect)) rect.y = rect_bottom(layer->frame) - rect.h;
    if (!is_free(layer, still, rect) || travel_crosses(travel, rect_inset(rect, 0, 2))) return;
    diagram_object(&layer->diagram, OBJECT_LABEL, HOST_NONE, "meter");
    if (layer->meter.kind == METER_TALLIES) draw_tallies(layer, rect);
    else if (!draw_voters(layer, rect, size, TICK_ROOM) &&
             !draw_voters(layer, rect, PROTOCOL_TEXT_SIZE, 0))
        draw_gauge(&layer->diagram, &layer->meter, rect, size);
    array_push(NULL, &layer->obstacles, rect);
    array_push(NULL, &layer->texts, rect);
}

void protocol_draw_key(ProtocolLayer *layer, const Diagram *still)
{
    Diagram *diagram = &layer->diagram;
    TextStyle style = {PROTOCOL_TEXT_SIZE, .align = ALIGN_RIGHT, .color = diagram->colors.text3};
    Rect row = figure_meter_rect(layer->frame);
    bool has_heartbeats = layer->model->running > 1 && !layer->is_resharding &&
                          (layer->ui->bus || trace_header(layer->model->trace)->level == 2);
    if (layer->meter.kind != METER_NONE || !has_heartbeats || !is_free(layer, still, row)) return;
    array_push(NULL, &layer->obstacles, row);
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, "key");
    for (int i = 0; i < 2; i++) {
        MsgKind kind = i == 0 ? MSG_PONG : MSG_PING;
        take_text(diagram, &row, style, msg_word(kind));
        Point at = rect_center(rect_take_right(&row, 28));
        protocol_draw_disc(diagram, (Point){at.x + 4, at.y}, (Point){at.x + GAP, at.y}, kind,
                           style.color);
    }
}

/* Lists the voters that are marked as suspecting, who can be more than the reports that have arrived. */
static void describe_suspicions(const ProtocolLayer *layer, Text *out)
{
    const ProtocolMeter *meter = &layer->meter;
    uint32_t named = 0;
    for (uint32_t i = 0; i < meter->voter_count; i++) {
        if (meter->voters[i].state == VOTER_COUNTED)
            text_append(out, "%s %s", named++ > 0 ? "," : meter->question.chars,
                        panel_host(layer->model, meter->voters[i].host));
    }
    if (named > 0) text_append(out, ". ");
}

void protocol_content(const ProtocolLayer *layer, Content *content)
{
    const ProtocolMeter *meter = &layer->meter;
    Text text = {0};
    if (layer->mode == PROTOCOL_OFF) return;
    if (meter->kind == METER_REPORTS) describe_suspicions(layer, &text);
    if (meter->kind != METER_NONE) text_append(&text, "%s: ", meter->title.chars);
    for (int i = 0; i < 2 && meter->kind == METER_TALLIES; i++)
        text_append(&text, "%u for %s, ", layer->model->state.hosts.items[meter->rivals[i]].votes,
                    panel_host(layer->model, meter->rivals[i]));
    if (meter->kind != METER_NONE) text_append(&text, "%s. ", meter->value.chars);
    protocol_describe_decisive(layer, &text);
    if (text.size > 0)
        markup_escape(text_chars(&text),
                      &content_add(content, CONTENT_ALTERNATIVE, trace_text(""))->text);
    text_deinit(&text);
}
