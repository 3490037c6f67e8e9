/* figure.c -- chooses the form of the queue figure, and draws the form with a row for each node; see figure.h. */
#include "viz/figures/queue/figure.h"

#include "sim/base/keyslot.h"
#include "sim/trace/record.h"
#include "viz/figures/diagram/numbers.h"
#include "viz/figures/queue/queue.h"
#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"

#include <math.h>

#define KEY_WIDTH    140.0f
#define KEYED_ROWS   4u /* most nodes drawn if each node's row also shows a key */
#define FRAME_MARGIN 18.0f

/* Draws the first key in the option `keys` whose slot the node owns. */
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
        description_add_text(&self->diagram->description, TOPIC_KEYS, "%s is in a slot of %s.",
                             name.chars, describe_host(self->input->model, host));
        return;
    }
}

static void draw_waiting(const Queue *self, const NodeLoad *node, Point right)
{
    TextStyle style = {TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = self->diagram->colors.text2};
    if (node->waiting >= 1)
        diagram_label(self->diagram, right, style, "%s waiting",
                      rounded_text(round(node->waiting)).chars);
}

/* Draws a node and its queue of requests as one row. Returns the queue's left end, where the clients' arrow ends. */
static Point draw_row(const Queue *self, const NodeLoad *node, Rect row)
{
    bool is_narrow = figure_is_narrow(self->input);
    Rect card = rect_inset(rect_take_right(&row, is_narrow ? CARD_COMPACT : CARD_WIDTH), 0, 7);
    float y = rect_center(row).y, height = fminf(row.h - 18, 96);
    Rect queue = {row.x + 160, y - height / 2, row.w - 210, height};
    Rect key = {row.x + 10, y + 12, KEY_WIDTH, 30};
    Point waiting = {queue.x - 16, y - 22};
    if (is_narrow) { /* labels go above the queue; the key's name goes below if it does not fit */
        TraceText name;
        queue = (Rect){row.x + 36, row.y + 36, row.w - 66, row.h - 46};
        key = (Rect){queue.x, row.y + 1, KEY_WIDTH, 30};
        waiting = (Point){rect_right(queue), row.y + 19};
        if (queue.w < KEY_WIDTH + 145 && figure_option(self->input, "key", 0, &name))
            key.y = rect_take_bottom(&queue, 26).y + 5;
        y = rect_center(queue).y;
    }
    diagram_arrow(self->diagram, 0, (Point[]){{rect_right(queue) + 6, y}, {card.x - 3, y}}, 2,
                  (ArrowStyle){0});
    draw_waiting(self, node, waiting);
    draw_owned_key(self, node->host, key);
    queue_draw_pills(self, node, queue, HEAD_AT_RIGHT);
    queue_draw_row_card(self, node, card);
    return (Point){queue.x, y};
}

/* Draws a frame around the nodes at the right of `rows`, to show that they share a machine. */
static void draw_machine(const Queue *self, HostId host, Rect rows)
{
    float width = figure_is_narrow(self->input) ? CARD_COMPACT : CARD_WIDTH;
    Rect frame = rect_inset(rect_take_right(&rows, width), -FRAME_MARGIN + 2, 0);
    diagram_object(self->diagram, OBJECT_SHAPE, host, "machine");
    draw_rect(&self->diagram->list, frame, 16, self->diagram->colors.raised,
              stroke_solid(self->diagram->colors.text, 3));
}

/* Draws a row for each node and its queue. The clients stand left of the rows, or above them in portrait. */
static void draw_rows(const Queue *self)
{
    Diagram *diagram = self->diagram;
    bool is_portrait = figure_is_portrait(self->input), is_narrow = figure_is_narrow(self->input);
    Rect area = self->area;
    Rect header = is_portrait ? rect_take_bottom(&area, QUEUE_HEADER - 8)
                              : rect_take_top(&area, QUEUE_HEADER);
    bool is_shared = figure_lists(self->input, "show", "machine");
    bool is_separate = !is_shared && figure_lists(self->input, "show", "machines");
    if (is_separate) area.w -= FRAME_MARGIN;
    if (is_shared) area = (Rect){area.x, area.y + 12, area.w - FRAME_MARGIN, area.h - 24};
    float source = is_portrait ? rect_take_top(&area, 106).y + 48 : rect_center(area).y;
    float left = queue_draw_clients(self, source), count = (float)self->load.row_count;
    float pitch = fminf(area.h / count, 150),
          fork = is_portrait ? area.x : left + (is_narrow ? 24.0f : 50.0f);
    Point start = {is_portrait ? area.x + 22 : left + (is_narrow ? 4.0f : 14.0f), source};
    Point pill_size = {rect_right(area) - CARD_WIDTH - (is_narrow ? 0.0f : 50.0f), header.y + 28};
    Point latency = {area.x + 92, source + 120};
    if (is_portrait) {
        pill_size = (Point){rect_right(area), source + 42};
        latency = (Point){left + 110, source - 24};
    }
    if (is_shared)
        draw_machine(self, HOST_NONE,
                     rect_inset(area, 0, (area.h - pitch * count - FRAME_MARGIN) / 2));
    if (is_shared || is_separate)
        description_add_text(&diagram->description, TOPIC_NODES,
                             is_shared ? "All nodes share one machine."
                                       : "Each node has its own machine.");
    queue_describe_latency(self);
    queue_draw_total(self, header);
    queue_draw_pill_size(self, pill_size, ALIGN_RIGHT);
    if (queue_shows(self, "latency") && self->load.latency > 0)
        diagram_label(diagram, latency,
                      queue_centered(TEXT_SIZE_LABEL, WEIGHT_MEDIUM, diagram->colors.text2),
                      "latency: %s", rounded_span_text(self->load.latency).chars);
    for (uint32_t i = 0; i < self->load.row_count; i++) {
        float top = rect_center(area).y + ((float)i - count / 2) * pitch;
        Rect row = {fork, top, rect_right(area) - fork, pitch};
        if (is_separate && self->load.rows[i].host != HOST_NONE) {
            row = rect_inset(row, 0, 4);
            draw_machine(self, self->load.rows[i].host, row);
        }
        Point end = draw_row(self, &self->load.rows[i], row);
        Point path[] = {
            start, {fork, source}, {fork, end.y}, {end.x - (is_narrow ? 4.0f : 10.0f), end.y}};
        bool is_level = fabsf(end.y - source) < 1;
        if (is_level) path[1] = path[3];
        diagram_arrow(diagram, 0, path, is_level ? 2 : 4, (ArrowStyle){0});
    }
}

void queue_figure_draw(Diagram *diagram, const FigureInput *input)
{
    bool has_columns = figure_lists(input, "show", "utilisation");
    Rect area = figure_title(diagram, input, NULL);
    if (figure_lists(input, "show", "arrivals")) {
        queue_draw_arrivals(diagram, input, area);
        return;
    }
    if (!has_columns && queue_draw_sides(diagram, input, area)) return;
    TraceText key;
    uint32_t rows = figure_option(input, "key", 0, &key) ? KEYED_ROWS : QUEUE_ROWS_MAX;
    Queue self = {diagram, input, queue_load(input, has_columns ? LOAD_NODES_MAX : rows), area,
                  false};
    if (has_columns) queue_draw_columns(&self);
    else if (self.load.row_count == 1) queue_draw_single(&self);
    else if (self.load.row_count > 1) draw_rows(&self);
}

/* Load changes continuously, so only starts and exits of processes get their own animation steps. */
Cue queue_figure_cue(const FigureInput *input, const TraceRecord *record)
{
    bool is_process = record->type == TRACE_PROCESS_EXITED || record->type == TRACE_PROCESS_STARTED;
    return is_process ? figure_usual_cue(input, record) : CUE_NONE;
}
