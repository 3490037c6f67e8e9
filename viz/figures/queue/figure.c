/* figure.c -- the forms for one node and for one cluster; see figure.h and queue.h. */
#include "viz/figures/queue/figure.h"

#include "sim/base/keyslot.h"
#include "sim/trace/record.h"
#include "viz/figures/diagram/numbers.h"
#include "viz/figures/queue/queue.h"
#include "viz/ui/rect.h"

#include <math.h>

#define FLOW_PERIOD                                                                                \
    (150 * SIM_MS) /* in which a drawn reply returns: it shows the flow, not a time */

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
                  queue_centered(24, WEIGHT_BOLD, COLOR_NONE), "latency of this request: %s",
                  rounded_span_text(passed < took ? passed : took).chars);
}

static void draw_single(const Queue *self)
{
    Diagram *diagram = self->diagram;
    const NodeLoad *node = &self->load.rows[0];
    Rect card = {rect_right(self->area) - CARD_WIDTH, rect_center(self->area).y - 185, CARD_WIDTH,
                 350};
    float y = card.y + 146, back = rect_bottom(card) - 36, left = queue_draw_clients(self, y);
    Rect queue = {left + 130, y - 52, card.x - left - 180, 104};
    float middle = rect_center(queue).x, home = self->area.x + 92;
    queue_draw_pills(self, node, queue);
    TextStyle heading = queue_centered(28, WEIGHT_BOLD, COLOR_NONE);
    if (node->waiting < 1)
        diagram_label(diagram, (Point){middle, queue.y - 64}, heading, "No queue");
    else
        diagram_label(diagram, (Point){middle, queue.y - 64}, heading, "About %s in the queue",
                      rounded_text(round(node->waiting)).chars);
    if (node->waiting >= 1) queue_draw_pill_size(self, (Point){middle, queue.y - 28}, ALIGN_CENTER);
    if (queue_shows(self, "latency") && self->load.latency > 0)
        diagram_label(diagram, (Point){middle, rect_bottom(queue) + 34},
                      queue_centered(24, WEIGHT_BOLD,
                                     node->busy > 0.95 ? diagram->colors.danger_text : COLOR_NONE),
                      "latency: %s", rounded_span_text(self->load.latency).chars);
    queue_draw_machine(self, node, card);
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

/* The first of the option `keys` that a node owns, below the arrow to its queue. */
static void draw_owned_key(const Queue *self, HostId host, Rect place)
{
    const TraceState *state = &self->input->model->state;
    if (host == HOST_NONE || !state_in_cluster(&state->hosts.items[host])) return;
    const Belief *own = state_belief(state, host, state->hosts.items[host].node);
    TraceText key;
    for (uint32_t i = 0; own && figure_option(self->input, "key", i, &key); i++) {
        if (!bitset_has(bitpool_words(state->slots, own->slots), keyslot_of(key.chars, key.size)))
            continue;
        FigureText name = figure_text(key);
        KeyLook look = {HOST_NONE, name.chars, .state = KEY_HIGHLIGHTED, .size = TEXT_SIZE_SMALL};
        diagram_key(self->diagram, look, place);
        return;
    }
}

static void draw_rows(const Queue *self)
{
    Diagram *diagram = self->diagram;
    Rect area = self->area, header = rect_take_top(&area, QUEUE_HEADER);
    float pitch = fminf(area.h / (float)self->load.row_count, 150), middle = rect_center(area).y;
    float left = queue_draw_clients(self, middle), fork = left + 50,
          x = rect_right(area) - CARD_WIDTH;
    queue_draw_total(self, header);
    queue_draw_pill_size(self, (Point){x - 50, header.y + 28}, ALIGN_RIGHT);
    if (queue_shows(self, "latency") && self->load.latency > 0)
        diagram_label(diagram, (Point){area.x + 92, middle + 120},
                      queue_centered(TEXT_SIZE_LABEL, WEIGHT_MEDIUM, diagram->colors.text2),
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
        draw_owned_key(self, node->host, (Rect){fork + 10, y + 12, 140, 30});
        queue_draw_pills(self, node, queue);
        queue_draw_row_card(self, node, (Rect){x, y - (pitch - 14) / 2, CARD_WIDTH, pitch - 14});
    }
}

void queue_figure_draw(Diagram *diagram, const FigureInput *input)
{
    bool has_columns = figure_lists(input, "show", "utilisation");
    Rect area = figure_title(diagram, input, NULL);
    if (!has_columns && queue_draw_sides(diagram, input, area)) return;
    Queue self = {diagram, input, queue_load(input, has_columns ? LOAD_NODES_MAX : QUEUE_ROWS_MAX),
                  area};
    if (has_columns) queue_draw_columns(&self);
    else if (self.load.row_count == 1) draw_single(&self);
    else if (self.load.row_count > 1) draw_rows(&self);
}

/* Load is continuous, so only what happens to the processes gets a step. */
Cue queue_figure_cue(const FigureInput *input, const TraceRecord *record)
{
    bool is_process = record->type == TRACE_PROCESS_EXITED || record->type == TRACE_PROCESS_STARTED;
    return is_process ? figure_usual_cue(input, record) : CUE_NONE;
}
