/* parts.c -- what the forms of the queue figure share; see queue.h. */
#include "viz/figures/queue/queue.h"

#include "sim/trace/record.h"
#include "viz/figures/diagram/numbers.h"
#include "viz/figures/diagram/paragraph.h"
#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define CLIENT_WIDTH  120.0f
#define CORES_MAX     8u    /* most cores drawn */
#define CORE_LABELLED 60.0f /* the width of a core with room for a word */
#define NAMES_MAX     8U    /* most nodes that one sentence of the description names */
#define PILL_ROWS     4u

bool queue_shows(const Queue *self, const char *part)
{
    return !figure_lists(self->input, "hide", part);
}

TextStyle queue_centered(float size, TextWeight weight, Color color)
{
    return (TextStyle){.size = size, .weight = weight, .align = ALIGN_CENTER, .color = color};
}

float queue_heading_size(const Queue *self)
{
    return figure_is_narrow(self->input) ? 24 : 28;
}

FigureText queue_rate_text(const Queue *self, double throughput)
{
    FigureText text = {{0}};
    if (queue_shows(self, "throughput"))
        snprintf(text.chars, sizeof(text.chars), "%s a second", rounded_text(throughput).chars);
    return text;
}

static FigureText card_note(const Queue *self, const NodeLoad *node)
{
    return !self->is_side ? queue_rate_text(self, node->throughput) : (FigureText){{0}};
}

static FigureText busy_text(const Queue *self, const NodeLoad *node)
{
    FigureText text = {"idle"};
    if (node->host != HOST_NONE && figure_node_look(self->input->model, node->host).is_down)
        return (FigureText){"down"};
    if (node->throughput > 0 || node->busy >= 0.01)
        snprintf(text.chars, sizeof(text.chars), "%s%.0f%% busy", node->busy < 0.01 ? "<" : "",
                 fmax(100 * node->busy, 1));
    return text;
}

void queue_describe_node(const Queue *self, const NodeLoad *node, bool has_rate)
{
    if (node->host == HOST_NONE) return;
    FigureText busy = busy_text(self, node);
    if (busy.chars[0] == '<') busy = figure_text(trace_text("under 1% busy"));
    Text tail = {0};
    if (has_rate && node->throughput > 0 && queue_shows(self, "throughput"))
        text_append(&tail, " at %s requests a second", rounded_text(node->throughput).chars);
    if (round(node->waiting) > 1)
        text_append(&tail, ", with a queue of about %s", rounded_text(round(node->waiting)).chars);
    else if (node->waiting < 1 && node->throughput > 0) text_append(&tail, ", with no queue");
    description_add(&self->diagram->description,
                    (Statement){TOPIC_EVENTS, describe_host(self->input->model, node->host), "is",
                                "are each", busy.chars,
                                .tail = text_chars(&tail) + (text_chars(&tail)[0] == ' ')});
    text_deinit(&tail);
}

void queue_describe_all(const Queue *self, const char *verb, const char *plural, const char *object)
{
    Description *description = &self->diagram->description;
    const Model *model = self->input->model;
    if (self->load.nodes > NAMES_MAX) {
        description_add_text(description, TOPIC_EVENTS, "The %u nodes %s %s.", self->load.nodes,
                             plural, object);
        return;
    }
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (HostId host = 0; host < model->hosts.count; host++) {
        if (figure_has_node(self->input, host))
            description_add(description, (Statement){TOPIC_EVENTS, describe_host(model, host), verb,
                                                     plural, .object = object});
    }
}

void queue_describe_latency(const Queue *self)
{
    if (queue_shows(self, "latency") && self->load.latency > 0)
        description_add_text(&self->diagram->description, TOPIC_RESULT, "The latency is %s.",
                             rounded_span_text(self->load.latency).chars);
}

float queue_draw_clients(const Queue *self, float y)
{
    Diagram *diagram = self->diagram;
    if (self->load.client == HOST_NONE) return self->area.x + CLIENT_WIDTH;
    ClientLook look = figure_client_look(self->input->model, self->load.client);
    float width = fminf(fmaxf(CLIENT_WIDTH, diagram_client_width(diagram, look)), 170);
    Rect screen = {self->area.x + 28, y - 30, width, 70};
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "clients");
    for (int i = self->load.clients > 1 ? 2 : 0; i > 0; i--)
        draw_rect(&diagram->list,
                  (Rect){screen.x + 8 * (float)i, screen.y - 8 * (float)i, screen.w, screen.h}, 8,
                  diagram->background,
                  stroke_solid(i == 2 ? diagram->colors.ghost : diagram->colors.text3, 3));
    diagram_client(diagram, look, screen);
    Point at = {screen.x + width / 2 + 4, y + 84};
    TextStyle style = queue_centered(26, WEIGHT_BOLD, COLOR_NONE);
    if (figure_is_portrait(self->input)) {
        at = (Point){rect_right(screen) + 32, y + 10};
        style.align = ALIGN_LEFT;
    }
    if (self->load.clients > 0)
        diagram_label(diagram, at, style, "%s client%s", count_text(self->load.clients).chars,
                      self->load.clients == 1 ? "" : "s");
    if (self->load.clients > 1)
        description_add_text(&diagram->description, TOPIC_NODES, "%s stands for %s clients.",
                             look.name, count_text(self->load.clients).chars);
    return rect_right(screen) + 16;
}

static void draw_request(Diagram *diagram, Point center, float width, float height)
{
    draw_rect(&diagram->list, (Rect){center.x - width / 2, center.y - height / 2, width, height},
              height / 2, COLOR_NONE, stroke_solid(diagram->colors.text, 2.2f));
}

void queue_draw_pills(const Queue *self, const NodeLoad *node, Rect rect, QueueHead head)
{
    Diagram *diagram = self->diagram;
    uint32_t pills = (uint32_t)fmin(round(node->waiting / self->load.pill_size), QUEUE_PILLS);
    bool is_upright = head == HEAD_AT_BOTTOM;
    float along = (is_upright ? rect.h : rect.w) / (float)QUEUE_PILLS * PILL_ROWS;
    float across = ((is_upright ? rect.w : rect.h) - 14) / PILL_ROWS;
    float width = is_upright ? across : along, height = is_upright ? along : across;
    Point corner = {rect_right(rect), rect_bottom(rect)};
    Point lower = {rect.x, corner.y}, right = {corner.x, rect.y};
    Stroke side = stroke_round(diagram->colors.text3, 3);
    DiagramObject *object = diagram_object(diagram, OBJECT_SHAPE, node->host, "queue");
    object->state = pills;
    queue_describe_node(self, node, !self->is_side);
    object->bounds = rect;
    draw_line(&diagram->list, (Point){rect.x, rect.y}, is_upright ? lower : right, side);
    draw_line(&diagram->list, is_upright ? right : lower, corner, side);
    width -= figure_is_narrow(self->input) ? fminf(9, 0.3f * width) : 9;
    for (uint32_t i = 0; i < pills; i++) {
        uint32_t rank = i / PILL_ROWS, row = i % PILL_ROWS;
        float behind = ((float)rank + 0.5f) * along, beside = 7 + ((float)row + 0.5f) * across;
        Point center = is_upright ? (Point){rect.x + beside, corner.y - behind}
                                  : (Point){corner.x - behind, rect.y + beside};
        draw_request(diagram, center, width, fminf(height * 0.7f, 1.2f * width));
    }
}

static void draw_chip(Diagram *diagram, Point center, float size, Color color)
{
    Stroke stroke = stroke_solid(color, 3);
    for (int i = -3; i <= 3; i += 2) {
        float along = (float)i * size * 0.105f, reach = size * 0.64f;
        draw_line(&diagram->list, (Point){center.x + along, center.y - reach},
                  (Point){center.x + along, center.y + reach}, stroke);
        draw_line(&diagram->list, (Point){center.x - reach, center.y + along},
                  (Point){center.x + reach, center.y + along}, stroke);
    }
    draw_rect(&diagram->list, (Rect){center.x - size / 2, center.y - size / 2, size, size}, 4,
              diagram->colors.well, stroke);
}

static void draw_meter(Diagram *diagram, Rect rect, double part)
{
    draw_rect(&diagram->list, rect, 3, diagram->colors.ghost, STROKE_NONE);
    rect.w *= (float)part;
    draw_rect(&diagram->list, rect, fminf(3, rect.w / 2), diagram->colors.text, STROKE_NONE);
}

static void draw_core(const Queue *self, const NodeLoad *node, Rect rect)
{
    Diagram *diagram = self->diagram;
    const Theme *colors = &diagram->colors;
    bool is_large = rect.h > 200;
    float above = rect.h - (is_large ? 80.0f : 30.0f); /* the height above the text */
    float size = fminf(fminf(is_large ? 96 : 58, rect.w * 0.55f),
                       (above - (is_large ? 30.0f : 12.0f)) / 1.3f);
    Point center = {rect.x + rect.w / 2, rect.y + fminf(is_large ? 96 : rect.h * 0.4f,
                                                        above / 2 + (is_large ? 7.0f : 6.0f))};
    diagram_object(diagram, OBJECT_SHAPE, node->host, "core");
    draw_rect(&diagram->list, rect, 8, colors->well, STROKE_NONE);
    draw_chip(diagram, center, size, node->throughput > 0 ? colors->text : colors->text3);
    if (node->throughput > 0) /* a filled chip shows that the core is executing commands */
        draw_rect(&diagram->list,
                  (Rect){center.x - size / 4, center.y - size / 4, size / 2, size / 2}, 2,
                  colors->text, STROKE_NONE);
    if (rect.w < CORE_LABELLED) return;
    FigureText text = busy_text(self, node);
    TextStyle style = queue_centered(is_large ? 26 : TEXT_SIZE_SMALL, WEIGHT_BOLD,
                                     node->throughput > 0 ? COLOR_NONE : colors->text2);
    style.on = colors->well;
    if (diagram_text_width(diagram, style, text.chars) > rect.w - 5)
        text.chars[strcspn(text.chars, " ")] = '\0'; /* keep only the percentage */
    style.width = rect.w - 6;
    diagram_text(diagram, (Point){center.x, rect_bottom(rect) - (is_large ? 70.0f : 20.0f)}, style,
                 text.chars);
    if (is_large)
        draw_meter(diagram, (Rect){rect.x + 30, rect_bottom(rect) - 42, rect.w - 60, 16},
                   node->busy);
}

static uint32_t cores_of(const FigureInput *input, HostId host)
{
    TraceRecord last = records_last_of(figure_records(input, TRACE_MACHINE, 0), host);
    return last.seq > 0 && last.u.MACHINE.cores > 0 ? last.u.MACHINE.cores : 1;
}

void queue_draw_machine(const Queue *self, const NodeLoad *node, Rect card)
{
    char role[24] = "";
    uint32_t cores = cores_of(self->input, node->host);
    if (cores > 1) snprintf(role, sizeof(role), "%u cores", cores);
    diagram_card(self->diagram, figure_node_look(self->input->model, node->host), card, role,
                 card_note(self, node).chars);
    Rect inside = rect_inset(card, 18, 18);
    rect_take_top(&inside, CARD_HEADER - 14);
    if (cores == 1) {
        draw_core(self, node, inside);
        return;
    }
    description_add_text(&self->diagram->description, TOPIC_EVENTS,
                         "%s has %u cores, and executes commands on only one.",
                         describe_host(self->input->model, node->host), cores);
    float height = (inside.h - 10) / 2;
    Rect upper = rect_take_top(&inside, height), lower = rect_take_bottom(&inside, height);
    uint32_t drawn = cores < CORES_MAX ? cores : CORES_MAX, above = drawn > 2 ? 2 : 1;
    for (uint32_t i = 0; i < drawn; i++)
        draw_core(self, i == 0 ? node : &(NodeLoad){.host = node->host},
                  i < above ? rect_column(upper, i, above, 12)
                            : rect_column(lower, i - above, drawn - above, drawn > 5 ? 6 : 12));
}

void queue_draw_pill_size(const Queue *self, Point at, TextAlign align)
{
    TextStyle style = {
        .size = TEXT_SIZE_SMALL, .align = align, .color = self->diagram->colors.text3};
    if (self->load.pill_size <= 1) return;
    char text[48];
    snprintf(text, sizeof(text), "= %s requests", count_text(self->load.pill_size).chars);
    float width = diagram_text_width(self->diagram, style, text);
    if (align == ALIGN_CENTER) at.x += 22;
    diagram_label(self->diagram, at, style, "%s", text);
    at.x -= width * (align == ALIGN_CENTER ? 0.5f : 1) + 26;
    draw_request(self->diagram, at, 36, 15);
}

/* Draws a node as a small box: its utilisation as a number and as a bar, and its throughput, as far as they fit. */
static void draw_compact_card(const Queue *self, const NodeLoad *node, Rect card)
{
    Diagram *diagram = self->diagram;
    NodeLook look = figure_node_look(self->input->model, node->host);
    diagram_card(diagram, look, card, "", busy_text(self, node).chars);
    if (card.h < CARD_HEADER + 10) return;
    Rect meter = {card.x + 18, card.y + fminf(card.h / 2 - 4, CARD_HEADER), card.w - 36, 14};
    meter.y = fmaxf(meter.y, card.y + 46);
    diagram_object(diagram, OBJECT_SHAPE, node->host, "core");
    draw_rect(&diagram->list, meter, 5, diagram->colors.well, STROKE_NONE);
    draw_meter(diagram, rect_inset(meter, 3, 3), node->busy);
    if (rect_bottom(card) - rect_bottom(meter) < 34) return;
    TextStyle style = diagram_card_text(diagram, look);
    style.size = TEXT_SIZE_SMALL;
    style.weight = WEIGHT_BOLD;
    style.align = ALIGN_RIGHT;
    diagram_text(diagram,
                 (Point){rect_right(meter), (rect_bottom(meter) + rect_bottom(card)) / 2 - 2},
                 style, card_note(self, node).chars);
}

void queue_draw_row_card(const Queue *self, const NodeLoad *node, Rect card)
{
    Diagram *diagram = self->diagram;
    FigureText rate = card_note(self, node), busy = busy_text(self, node);
    if (node->host == HOST_NONE) {
        char text[2 * OBJECT_TEXT_SIZE];
        snprintf(text, sizeof(text), "%u others%s%s", self->load.others, rate.chars[0] ? ": " : "",
                 rate.chars);
        paragraph_label(
            diagram, (Point){card.x + 18, rect_center(card).y},
            (TextStyle){TEXT_SIZE_LABEL, .color = diagram->colors.text2, .width = card.w - 18},
            text);
        return;
    }
    if (card.w <= CARD_COMPACT) {
        draw_compact_card(self, node, card);
        return;
    }
    bool is_tall = card.h >= 92;
    diagram_card(diagram, figure_node_look(self->input->model, node->host), card,
                 is_tall ? "" : busy.chars, rate.chars);
    if (!is_tall) {
        if (card.h < CARD_HEADER + 14) return;
        Rect meter = {card.x + 18, rect_bottom(card) - 24, card.w - 36, 14};
        diagram_object(diagram, OBJECT_SHAPE, node->host, "core");
        draw_rect(&diagram->list, meter, 5, diagram->colors.well, STROKE_NONE);
        draw_meter(diagram, rect_inset(meter, 3, 3), node->busy);
        return;
    }
    Rect well = {card.x + 18, card.y + CARD_HEADER, card.w - 36, card.h - CARD_HEADER - 10};
    float y = rect_center(well).y;
    diagram_object(diagram, OBJECT_SHAPE, node->host, "core");
    draw_rect(&diagram->list, well, 8, diagram->colors.well, STROKE_NONE);
    draw_meter(diagram, (Rect){well.x + 16, y - 7, well.w - 166, 14}, node->busy);
    diagram_text(
        diagram, (Point){rect_right(well) - 14, y},
        (TextStyle){.weight = WEIGHT_BOLD, .align = ALIGN_RIGHT, .on = diagram->colors.well},
        busy.chars);
}

void queue_draw_total(const Queue *self, Rect header)
{
    if (!queue_shows(self, "throughput")) return;
    char rate[64];
    snprintf(rate, sizeof(rate), "%s requests a second", rounded_text(self->load.throughput).chars);
    queue_describe_all(self, "serves", "together serve", rate);
    const char *total = self->load.throughput > 0 ? "Total: about " : "Total: ";
    bool is_shared = self->is_side || figure_lists(self->input, "show", "utilisation");
    bool is_tight = is_shared && figure_is_narrow(self->input);
    diagram_label(self->diagram, (Point){rect_right(header), header.y + 26},
                  (TextStyle){queue_heading_size(self), WEIGHT_BOLD, .align = ALIGN_RIGHT}, "%s%s",
                  self->load.nodes > 1 && !is_tight ? total : "",
                  queue_rate_text(self, self->load.throughput).chars);
}
