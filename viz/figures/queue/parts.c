/* parts.c -- what the forms of the queue figure share; see queue.h. */
#include "viz/figures/queue/queue.h"

#include "sim/trace/record.h"
#include "viz/figures/diagram/numbers.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define CLIENT_WIDTH  120.0f
#define CORES_MAX     8u    /* that are drawn */
#define CORE_LABELLED 60.0f /* the width of a core with room for a word */
#define PILL_ROWS     4u

bool queue_shows(const Queue *self, const char *part)
{
    return !figure_lists(self->input, "hide", part);
}

TextStyle queue_centered(float size, TextWeight weight, Color color)
{
    return (TextStyle){.size = size, .weight = weight, .align = ALIGN_CENTER, .color = color};
}

FigureText queue_rate_text(const Queue *self, double throughput)
{
    FigureText text = {{0}};
    if (queue_shows(self, "throughput"))
        snprintf(text.chars, sizeof(text.chars), "%s a second", rounded_text(throughput).chars);
    return text;
}

static FigureText card_note(const Queue *self, const NodeLoad *node, Rect card)
{
    return card.w >= CARD_WIDTH ? queue_rate_text(self, node->throughput) : (FigureText){{0}};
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
    if (self->load.clients > 0)
        diagram_label(diagram, (Point){screen.x + width / 2 + 4, y + 84},
                      queue_centered(26, WEIGHT_BOLD, COLOR_NONE), "%s client%s",
                      count_text(self->load.clients).chars, self->load.clients == 1 ? "" : "s");
    return rect_right(screen) + 16;
}

static void draw_request(Diagram *diagram, Point center, float width, float height, Color fill)
{
    draw_rect(&diagram->list, (Rect){center.x - width / 2, center.y - height / 2, width, height},
              height / 2, fill, stroke_solid(diagram->colors.text, 2.2f));
}

void queue_draw_pills(const Queue *self, const NodeLoad *node, Rect rect)
{
    Diagram *diagram = self->diagram;
    uint32_t pills = (uint32_t)fmin(round(node->waiting / self->load.pill_size), QUEUE_PILLS);
    float width = rect.w / (float)QUEUE_PILLS * PILL_ROWS, height = (rect.h - 14) / PILL_ROWS;
    DiagramObject *object = diagram_object(diagram, OBJECT_SHAPE, node->host, "queue");
    object->state = pills;
    object->bounds = rect;
    for (int side = 0; side < 2; side++) {
        float y = rect.y + (float)side * rect.h;
        draw_line(&diagram->list, (Point){rect.x, y}, (Point){rect_right(rect), y},
                  stroke_round(diagram->colors.text3, 3));
    }
    for (uint32_t i = 0; i < pills; i++) {
        uint32_t column = i / PILL_ROWS, row = i % PILL_ROWS;
        Point center = {rect_right(rect) - ((float)column + 0.5f) * width,
                        rect.y + 7 + ((float)row + 0.5f) * height};
        draw_request(diagram, center, width - 9, height * 0.7f, COLOR_NONE);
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
    float size = fminf(is_large ? 96 : 58, rect.w * 0.55f);
    Point center = {rect.x + rect.w / 2, rect.y + (is_large ? 96 : rect.h * 0.4f)};
    diagram_object(diagram, OBJECT_SHAPE, node->host, "core");
    draw_rect(&diagram->list, rect, 8, colors->well, STROKE_NONE);
    draw_chip(diagram, center, size, node->throughput > 0 ? colors->text : colors->text3);
    if (node->throughput > 0 && self->load.pill_size == 1) /* it executes one at a time */
        draw_request(diagram, center, size * 0.6f, size * 0.26f, COLOR_NONE);
    if (rect.w < CORE_LABELLED) return;
    FigureText text = busy_text(self, node);
    TextStyle style = queue_centered(is_large ? 26 : TEXT_SIZE_SMALL, WEIGHT_BOLD,
                                     node->throughput > 0 ? COLOR_NONE : colors->text2);
    style.on = colors->well;
    style.width = rect.w - 6;
    diagram_text(diagram, (Point){center.x, rect_bottom(rect) - (is_large ? 70.0f : 20.0f)}, style,
                 text.chars);
    if (is_large)
        draw_meter(diagram, (Rect){rect.x + 30, rect_bottom(rect) - 42, rect.w - 60, 16},
                   node->busy);
}

static uint32_t cores_of(const FigureInput *input, HostId host)
{
    TraceRecord record;
    Records records = figure_records(input, TRACE_MACHINE, 0);
    while (records_take_last(&records, &record)) {
        if (record.host == host && record.u.MACHINE.cores > 0) return record.u.MACHINE.cores;
        if (record.host == host) break;
    }
    return 1;
}

void queue_draw_machine(const Queue *self, const NodeLoad *node, Rect card)
{
    char role[24] = "";
    uint32_t cores = cores_of(self->input, node->host);
    if (cores > 1) snprintf(role, sizeof(role), "%u cores", cores);
    diagram_card(self->diagram, figure_node_look(self->input->model, node->host), card, role,
                 card_note(self, node, card).chars);
    Rect inside = rect_inset(card, 18, 18);
    rect_take_top(&inside, CARD_HEADER - 14);
    if (cores == 1) {
        draw_core(self, node, inside);
        return;
    }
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
    draw_request(self->diagram, at, 36, 15, COLOR_NONE);
}

void queue_draw_row_card(const Queue *self, const NodeLoad *node, Rect card)
{
    Diagram *diagram = self->diagram;
    FigureText rate = card_note(self, node, card), busy = busy_text(self, node);
    if (node->host == HOST_NONE) {
        diagram_label(diagram, (Point){card.x + 18, rect_center(card).y},
                      (TextStyle){.color = diagram->colors.text2, .width = card.w - 18},
                      "%u others%s%s", self->load.others, rate.chars[0] ? ": " : "", rate.chars);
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
    diagram_label(self->diagram, (Point){rect_right(header), header.y + 26},
                  (TextStyle){.size = 28, .weight = WEIGHT_BOLD, .align = ALIGN_RIGHT}, "%s%s",
                  self->load.nodes > 1 ? "Together: " : "",
                  queue_rate_text(self, self->load.throughput).chars);
}
