/* single.c -- one node with its queue and its clients; see queue.h. Requests move to the right, or
 * downwards in portrait. */
#include "viz/figures/queue/queue.h"

#include "viz/figures/diagram/numbers.h"
#include "viz/figures/diagram/paragraph.h"
#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"

#include <math.h>
#include <stdio.h>

/* The time that a drawn reply takes to return. It only illustrates the flow, and is not a real latency. */
#define FLOW_PERIOD (150 * SIM_MS)

typedef struct Places {
    Rect queue, card;
    Point entry[2], exit[2], back[3]; /* arrows: client to queue, queue to node, node to client */
    Point way[5]; /* a request's path: two points to the queue, one in it, two for the reply */
    Point heading, pill_size, latency, followed; /* centres of labels */
    float label_width;
} Places;

static Places place_across(const Queue *self)
{
    bool is_narrow = figure_is_narrow(self->input);
    float width = is_narrow ? 330 : CARD_WIDTH;
    Rect card = {rect_right(self->area) - width, rect_center(self->area).y - 185, width, 350};
    float y = card.y + 146, back = rect_bottom(card) - 36, left = queue_draw_clients(self, y);
    float before = is_narrow ? 44 : 130, after = is_narrow ? 32 : 50, home = self->area.x + 92;
    Rect queue = {left + before, y - 52, card.x - left - before - after, 104};
    float middle = rect_center(queue).x, above = fminf(middle, card.x - 180);
    return (Places){.queue = queue,
                    .card = card,
                    .entry = {{left + (is_narrow ? 6.0f : 14.0f), y}, {queue.x - 10, y}},
                    .exit = {{rect_right(queue) + 6, y}, {card.x - 3, y}},
                    .back = {{card.x - 2, back}, {home, back}, {home, y + 106}},
                    .way = {{left + 76, y},
                            {queue.x + 40, y},
                            {card.x - (is_narrow ? 66.0f : 40.0f), y},
                            {card.x - 56, back},
                            {home + 90, back}},
                    .heading = {above, queue.y - 64},
                    .pill_size = {above, queue.y - 28},
                    .latency = {middle, rect_bottom(queue) + 34},
                    .followed = {fminf((card.x + home + 34) / 2, card.x - 200), back + 46},
                    .label_width = card.x - self->area.x};
}

static Places place_downwards(const Queue *self)
{
    Rect area = self->area, card = rect_take_bottom(&area, area.h * 0.44f);
    float y = area.y + 48, left = queue_draw_clients(self, y), back = rect_right(area) - 42;
    Rect queue = {area.x + 10, y + 92, 156, card.y - y - 92 - 34};
    float x = rect_center(queue).x, labels = (rect_right(queue) + back - 34) / 2;
    return (Places){.queue = queue,
                    .card = card,
                    .entry = {{x, y + 58}, {x, queue.y - 2}},
                    .exit = {{x, rect_bottom(queue) + 4}, {x, card.y - 3}},
                    .back = {{back, card.y - 2}, {back, y - 22}, {left + 12, y - 22}},
                    .way = {{x, y + 76},
                            {x, queue.y + 20},
                            {x, card.y - 30},
                            {back, card.y - 28},
                            {back, y + 22}},
                    .heading = {labels, queue.y + 22},
                    .pill_size = {labels, queue.y + 76},
                    .latency = {labels, queue.y + 116},
                    .followed = {labels, card.y - 50},
                    .label_width = back - 50 - rect_right(queue)};
}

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

/* Draws up to three moving replies, more on a busier node. They stop moving at the end of the beat. */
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
        description_add(&self->diagram->description,
                        (Statement){TOPIC_RESULT, describe_host(self->input->model, node->host),
                                    "keeps replying OK to", .object = "its clients"});
    }
}

/* Animates one example request from the client through the queue and back. The drawing gives 80% of its latency to
 * the queue, and 10% to each way through the network, although the real ways are much shorter. */
static void draw_followed(const Queue *self, const ClientEvent *event, const Places *places)
{
    const Point *way = places->way;
    SimSpan took = event->operation.took;
    SimSpan passed = clock_since(self->input->model->time, clock_since(event->time, took));
    float part = fminf((float)passed / (float)took, 1);
    Point at = part < 0.1f   ? point_on(way, 2, part / 0.1f)
               : part < 0.9f ? point_on(way + 1, 2, (part - 0.1f) / 0.8f)
                             : point_on(way + 3, 2, (part - 0.9f) / 0.1f);
    PillLook look = {
        .kind = PILL_REPLY, .text = part < 0.9f ? "request" : "reply", .align = ALIGN_CENTER};
    diagram_pill(self->diagram, look, at);
    const char *node = describe_host(self->input->model, event->operation.to);
    description_add(
        &self->diagram->description,
        part < 0.9F
            ? (Statement){TOPIC_RESULT, "A client", "sends one marked request to", .object = node}
            : (Statement){TOPIC_RESULT, node, "sends the reply to one marked request back to",
                          .object = "its client"});
    if (passed >= took)
        description_add_text(&self->diagram->description, TOPIC_RESULT,
                             "That request has taken %s.", rounded_span_text(took).chars);
    char text[OBJECT_TEXT_SIZE];
    snprintf(text, sizeof(text), "latency of this request: %s",
             rounded_span_text(passed < took ? passed : took).chars);
    TextStyle style = queue_centered(24, WEIGHT_BOLD, COLOR_NONE);
    style.width = places->label_width;
    paragraph_label(self->diagram, places->followed, style, text);
}

void queue_draw_single(const Queue *self)
{
    Diagram *diagram = self->diagram;
    const NodeLoad *node = &self->load.rows[0];
    bool is_portrait = figure_is_portrait(self->input);
    Places places = is_portrait ? place_downwards(self) : place_across(self);
    const ClientEvent *followed =
        figure_lists(self->input, "show", "request") ? queue_followed_request(self->input) : NULL;
    char text[OBJECT_TEXT_SIZE] = "No queue";
    TextStyle heading = queue_centered(28, WEIGHT_BOLD, COLOR_NONE);
    heading.width = places.label_width;
    queue_draw_pills(self, node, places.queue, is_portrait ? HEAD_AT_BOTTOM : HEAD_AT_RIGHT);
    if (node->waiting >= 1)
        snprintf(text, sizeof(text), "About %s in the queue",
                 rounded_text(round(node->waiting)).chars);
    paragraph_label(diagram, places.heading, heading, text);
    if (node->waiting >= 1) queue_draw_pill_size(self, places.pill_size, ALIGN_CENTER);
    if (queue_shows(self, "latency") && self->load.latency > 0)
        diagram_label(diagram, places.latency,
                      queue_centered(24, WEIGHT_BOLD,
                                     node->busy > 0.95 ? diagram->colors.danger_text : COLOR_NONE),
                      "latency: %s", rounded_span_text(self->load.latency).chars);
    queue_draw_machine(self, node, places.card);
    queue_describe_latency(self);
    diagram_arrow(diagram, 0, places.entry, 2, (ArrowStyle){0});
    diagram_arrow(diagram, 0, places.exit, 2, (ArrowStyle){0});
    diagram_arrow(diagram, 0, places.back, 3, (ArrowStyle){.color = diagram->colors.text2});
    if (followed) draw_followed(self, followed, &places);
    else draw_replies(self, node, places.way[3], places.way[4]);
}
