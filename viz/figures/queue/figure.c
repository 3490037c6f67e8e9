/* figure.c -- see figure.h. */
#include "viz/figures/queue/figure.h"

#include "sim/trace/record.h"
#include "viz/figures/diagram/numbers.h"
#include "viz/figures/queue/load.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define CARD_WIDTH   400.0f
#define CLIENT_WIDTH 120.0f
#define CORES_MAX    8u /* that are drawn */
#define PILL_ROWS    4u
#define FLOW_PERIOD                                                                                \
    (150 * SIM_MS) /* in which a drawn reply returns: it shows the flow, not a time */

typedef struct Queue {
    Diagram *diagram;
    const FigureInput *input;
    Load load;
    Rect area;
} Queue;

static bool shows(const Queue *self, const char *part)
{
    return !figure_lists(self->input, "hide", part);
}

static TextStyle centered(float size, TextWeight weight, Color color)
{
    return (TextStyle){.size = size, .weight = weight, .align = ALIGN_CENTER, .color = color};
}

static FigureText rate_text(const Queue *self, double throughput)
{
    FigureText text = {{0}};
    if (shows(self, "throughput"))
        snprintf(text.chars, sizeof(text.chars), "%s a second", rounded_text(throughput).chars);
    return text;
}

static FigureText busy_text(const Queue *self, const NodeLoad *node)
{
    FigureText text = {"idle"};
    if (node->host != HOST_NONE && figure_node_look(self->input->model, node->host).is_down)
        return (FigureText){"crashed"};
    if (node->throughput > 0 || node->busy >= 0.01)
        snprintf(text.chars, sizeof(text.chars), "%s%.0f%% busy", node->busy < 0.01 ? "<" : "",
                 fmax(100 * node->busy, 1));
    return text;
}

/* --- the parts --- */

/* Returns the right edge of the laptops. */
static float draw_clients(const Queue *self, float y)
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
                      centered(26, WEIGHT_BOLD, COLOR_NONE), "%s client%s",
                      count_text(self->load.clients).chars, self->load.clients == 1 ? "" : "s");
    return rect_right(screen) + 16;
}

static void draw_request(Diagram *diagram, Point center, float width, float height, Color fill)
{
    draw_rect(&diagram->list, (Rect){center.x - width / 2, center.y - height / 2, width, height},
              height / 2, fill, stroke_solid(diagram->colors.text, 2.2f));
}

/* The head of the queue is at the right. */
static void draw_queue(const Queue *self, const NodeLoad *node, Rect rect)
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

/* The core that executes commands; with `node` NULL, one that does not. */
static void draw_core(const Queue *self, const NodeLoad *node, Rect rect)
{
    Diagram *diagram = self->diagram;
    const Theme *colors = &diagram->colors;
    bool is_large = rect.h > 200;
    float size = fminf(is_large ? 96 : 58, rect.w * 0.55f);
    Point center = {rect.x + rect.w / 2, rect.y + (is_large ? 96 : rect.h * 0.4f)};
    diagram_object(diagram, OBJECT_SHAPE, node ? node->host : HOST_NONE, "core");
    draw_rect(&diagram->list, rect, 8, colors->well, STROKE_NONE);
    draw_chip(diagram, center, size, node ? colors->text : colors->ghost);
    if (node && node->throughput > 0 && self->load.pill_size == 1) /* it executes one at a time */
        draw_request(diagram, center, size * 0.6f, size * 0.26f, COLOR_NONE);
    if (!node) return;
    TextStyle style = centered(is_large ? 26 : TEXT_SIZE_SMALL, WEIGHT_BOLD, COLOR_NONE);
    style.on = colors->well;
    style.width = rect.w - 6;
    diagram_text(diagram, (Point){center.x, rect_bottom(rect) - (is_large ? 70.0f : 20.0f)}, style,
                 busy_text(self, node).chars);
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

static void draw_machine(const Queue *self, const NodeLoad *node, Rect card)
{
    char role[24] = "";
    uint32_t cores = cores_of(self->input, node->host);
    if (cores > 1) snprintf(role, sizeof(role), "%u cores", cores);
    diagram_card(self->diagram, figure_node_look(self->input->model, node->host), card, role,
                 rate_text(self, node->throughput).chars);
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
        draw_core(self, i == 0 ? node : NULL,
                  i < above ? rect_column(upper, i, above, 12)
                            : rect_column(lower, i - above, drawn - above, drawn > 5 ? 6 : 12));
}

static void draw_pill_size(const Queue *self, Point at, TextAlign align)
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

/* --- one node --- */

static Point point_on(const Point *path, uint32_t count, float part)
{
    float length = 0;
    for (uint32_t i = 1; i < count; i++)
        length += hypotf(path[i].x - path[i - 1].x, path[i].y - path[i - 1].y);
    length *= part;
    for (uint32_t i = 1; i < count; i++) {
        Point from = path[i - 1], to = path[i];
        float step = hypotf(to.x - from.x, to.y - from.y);
        if (step > 0 && length <= step)
            return (Point){from.x + (to.x - from.x) * length / step,
                           from.y + (to.y - from.y) * length / step};
        length -= step;
    }
    return path[count - 1];
}

/* Up to three replies, by how busy the node is. They come to rest at the end of the beat. */
static void draw_replies(const Queue *self, const NodeLoad *node, Point from, Point to)
{
    uint32_t count = node->throughput > 0 ? (uint32_t)fmax(round(3 * node->busy), 1) : 0;
    SimSpan left = clock_since(self->input->end.time, self->input->model->time) % FLOW_PERIOD;
    for (uint32_t i = 0; i < count; i++) {
        float part = fmodf(((float)i + 0.5f) / (float)count + 1 - (float)left / FLOW_PERIOD, 1);
        PillLook look = {.kind = PILL_REPLY,
                         .text = "OK",
                         .align = ALIGN_CENTER,
                         .color = self->diagram->colors.text2,
                         .size = TEXT_SIZE_SMALL};
        diagram_pill(self->diagram, look, point_on((Point[]){from, to}, 2, part));
    }
}

/* Time passes evenly in the queue. The flights, which are much shorter, get a tenth of it each. */
static void draw_followed(const Queue *self, const ClientEvent *event, const Point *way)
{
    SimSpan took = event->operation.took;
    SimSpan passed = clock_since(self->input->model->time, clock_since(event->time, took));
    float part = fminf((float)passed / (float)took, 1);
    Point at = part < 0.1f   ? point_on(way, 2, part / 0.1f)
               : part < 0.9f ? point_on(way + 1, 2, (part - 0.1f) / 0.8f)
                             : point_on(way + 3, 2, (part - 0.9f) / 0.1f);
    PillLook look = {
        .kind = PILL_REPLY, .text = part < 0.9f ? "request" : "reply", .align = ALIGN_CENTER};
    diagram_pill(self->diagram, look, at);
    diagram_label(self->diagram, (Point){(way[3].x + way[4].x) / 2, way[3].y + 46},
                  centered(24, WEIGHT_BOLD, COLOR_NONE), "latency of this request: %s",
                  rounded_span_text(passed < took ? passed : took).chars);
}

static void draw_single(const Queue *self)
{
    Diagram *diagram = self->diagram;
    const NodeLoad *node = &self->load.rows[0];
    Rect card = {rect_right(self->area) - CARD_WIDTH, rect_center(self->area).y - 185, CARD_WIDTH,
                 350};
    float y = card.y + 146, back = rect_bottom(card) - 36, left = draw_clients(self, y);
    Rect queue = {left + 130, y - 52, card.x - left - 180, 104};
    float middle = rect_center(queue).x, home = self->area.x + 92;
    draw_queue(self, node, queue);
    TextStyle heading = centered(28, WEIGHT_BOLD, COLOR_NONE);
    if (node->waiting < 1)
        diagram_label(diagram, (Point){middle, queue.y - 64}, heading, "No queue");
    else
        diagram_label(diagram, (Point){middle, queue.y - 64}, heading, "About %s in the queue",
                      rounded_text(round(node->waiting)).chars);
    if (node->waiting >= 1) draw_pill_size(self, (Point){middle, queue.y - 28}, ALIGN_CENTER);
    if (shows(self, "latency") && self->load.latency > 0)
        diagram_label(
            diagram, (Point){middle, rect_bottom(queue) + 34},
            centered(24, WEIGHT_BOLD, node->busy > 0.95 ? diagram->colors.danger_text : COLOR_NONE),
            "latency: %s", rounded_span_text(self->load.latency).chars);
    draw_machine(self, node, card);
    diagram_arrow(diagram, 0, (Point[]){{left + 14, y}, {queue.x - 10, y}}, 2, (ArrowStyle){0});
    diagram_arrow(diagram, 0, (Point[]){{rect_right(queue) + 6, y}, {card.x - 3, y}}, 2,
                  (ArrowStyle){0});
    diagram_arrow(diagram, 0, (Point[]){{card.x - 2, back}, {home, back}, {home, y + 106}}, 3,
                  (ArrowStyle){.color = diagram->colors.text2});
    const ClientEvent *followed =
        figure_lists(self->input, "show", "request") ? queue_followed_request(self->input) : NULL;
    Point way[] = {{left + 76, y},
                   {queue.x + 40, y},
                   {card.x - 40, y},
                   {card.x - 56, back},
                   {home + 90, back}};
    if (followed) draw_followed(self, followed, way);
    else draw_replies(self, node, way[3], way[4]);
}

/* --- several nodes --- */

static void draw_row_card(const Queue *self, const NodeLoad *node, Rect card)
{
    Diagram *diagram = self->diagram;
    FigureText rate = rate_text(self, node->throughput), busy = busy_text(self, node);
    if (node->host == HOST_NONE) {
        diagram_label(diagram, (Point){card.x + 18, rect_center(card).y},
                      (TextStyle){.color = diagram->colors.text2, .width = card.w - 18},
                      "%u others%s%s", self->load.others, rate.chars[0] ? ": " : "", rate.chars);
        return;
    }
    bool is_tall = card.h >= 104;
    diagram_card(diagram, figure_node_look(self->input->model, node->host), card,
                 is_tall ? "" : busy.chars, rate.chars);
    if (!is_tall) return;
    Rect well = {card.x + 18, card.y + CARD_HEADER, card.w - 36, card.h - CARD_HEADER - 14};
    float y = rect_center(well).y;
    diagram_object(diagram, OBJECT_SHAPE, node->host, "core");
    draw_rect(&diagram->list, well, 8, diagram->colors.well, STROKE_NONE);
    draw_meter(diagram, (Rect){well.x + 16, y - 7, well.w - 166, 14}, node->busy);
    diagram_text(
        diagram, (Point){rect_right(well) - 14, y},
        (TextStyle){.weight = WEIGHT_BOLD, .align = ALIGN_RIGHT, .on = diagram->colors.well},
        busy.chars);
}

static void draw_rows(const Queue *self)
{
    Diagram *diagram = self->diagram;
    Rect area = self->area, header = rect_take_top(&area, 52);
    float pitch = fminf(area.h / (float)self->load.row_count, 150), middle = rect_center(area).y;
    float left = draw_clients(self, middle), fork = left + 50, x = rect_right(area) - CARD_WIDTH;
    if (shows(self, "throughput"))
        diagram_label(diagram, (Point){rect_right(area), header.y + 26},
                      (TextStyle){.size = 28, .weight = WEIGHT_BOLD, .align = ALIGN_RIGHT},
                      "Together: %s", rate_text(self, self->load.throughput).chars);
    draw_pill_size(self, (Point){x - 50, header.y + 28}, ALIGN_RIGHT);
    if (shows(self, "latency") && self->load.latency > 0)
        diagram_label(diagram, (Point){area.x + 92, middle + 120},
                      centered(TEXT_SIZE_LABEL, WEIGHT_MEDIUM, diagram->colors.text2),
                      "latency: %s", rounded_span_text(self->load.latency).chars);
    for (uint32_t i = 0; i < self->load.row_count; i++) {
        const NodeLoad *node = &self->load.rows[i];
        float y = middle + ((float)i + 0.5f - (float)self->load.row_count / 2) * pitch;
        float height = fminf(pitch - 18, 96);
        Rect queue = {fork + 160, y - height / 2, x - fork - 210, height};
        Point path[] = {{left + 14, middle}, {fork, middle}, {fork, y}, {queue.x - 10, y}};
        if (fabsf(y - middle) < 1) path[1] = path[3];
        diagram_arrow(diagram, 0, path, fabsf(y - middle) < 1 ? 2 : 4, (ArrowStyle){0});
        diagram_arrow(diagram, 0, (Point[]){{rect_right(queue) + 6, y}, {x - 3, y}}, 2,
                      (ArrowStyle){0});
        if (node->waiting >= 1)
            diagram_label(diagram, (Point){queue.x - 16, y - 22},
                          (TextStyle){.size = TEXT_SIZE_SMALL,
                                      .align = ALIGN_RIGHT,
                                      .color = diagram->colors.text2},
                          "%s waiting", rounded_text(round(node->waiting)).chars);
        draw_queue(self, node, queue);
        draw_row_card(self, node, (Rect){x, y - (pitch - 14) / 2, CARD_WIDTH, pitch - 14});
    }
}

void queue_figure_draw(Diagram *diagram, const FigureInput *input)
{
    Queue self = {diagram, input, queue_load(input), figure_title(diagram, input, NULL)};
    if (self.load.row_count == 1) draw_single(&self);
    else if (self.load.row_count > 1) draw_rows(&self);
}

/* Load is continuous, so only what happens to the processes gets a step. */
Cue queue_figure_cue(const FigureInput *input, const TraceRecord *record)
{
    bool is_process = record->type == TRACE_PROCESS_EXITED || record->type == TRACE_PROCESS_STARTED;
    return is_process ? figure_usual_cue(input, record) : CUE_NONE;
}
