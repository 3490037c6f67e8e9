/* arrivals.c -- draws the requests to two nodes over time, each below the queue that it found on arrival; see queue.h.
 *
 * Simplified: the trace does not record waiting times. A request's wait is taken to be its latency minus the node's
 * lowest latency, which is exact for equal commands on a network without jitter. */
#include "viz/figures/queue/queue.h"

#include "viz/scene/exchanges.h"
#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"

#include <math.h>

#define LANES        2U
#define ARRIVALS_MAX 128U
#define WAIT_MIN     SIM_US
#define PILE_MIN     6U /* the vertical scale has room for at least this many waiting requests */

typedef struct Arrival {
    SimSpan at, wait; /* when the request arrived, counted from the first; how long it waited */
    uint32_t waiting; /* requests in the queue, including this one */
} Arrival;

typedef struct Arrivals {
    Arrival items[ARRIVALS_MAX];
    uint32_t count, most_waiting;
} Arrivals;

static bool is_answered_by(const Exchange *exchange, const void *context)
{
    return exchange->has_reply && exchange->node == *(const HostId *)context;
}

static Arrivals read_arrivals(const FigureInput *input, HostId node)
{
    Exchange all[ARRIVALS_MAX];
    ExchangeQuery query = {input->scene.seq, input->model->state.seq, true, is_answered_by, &node};
    Arrivals found = {
        .count = exchanges_last(input->index, &input->model->state, &query, all, ARRIVALS_MAX),
        .most_waiting = PILE_MIN};
    SimSpan fastest = UINT64_MAX;
    for (uint32_t i = 0; i < found.count; i++) {
        if (all[i].ended_at - all[i].sent_at < fastest) fastest = all[i].ended_at - all[i].sent_at;
    }
    for (uint32_t i = 0; i < found.count; i++) {
        Arrival *next = &found.items[i];
        next->at = all[i].sent_at - all[0].sent_at;
        next->wait = all[i].ended_at - all[i].sent_at - fastest;
        for (uint32_t k = 0; k <= i; k++)
            next->waiting += found.items[k].at + found.items[k].wait >= next->at + WAIT_MIN;
        if (next->waiting > found.most_waiting) found.most_waiting = next->waiting;
    }
    return found;
}

static void draw_piles(Diagram *diagram, const Arrivals *arrivals, HostId node, Rect plot,
                       SimSpan span)
{
    const Theme *colors = &diagram->colors;
    float base = rect_bottom(plot) - 20, width = plot.w / 95;
    float pitch = (base - plot.y) / (float)arrivals->most_waiting;
    diagram_object(diagram, OBJECT_SHAPE, node, "arrivals");
    draw_line(&diagram->list, (Point){plot.x, base}, (Point){rect_right(plot), base},
              stroke_solid(colors->text3, 2));
    for (uint32_t i = 0; i < arrivals->count && arrivals->items[i].at <= span; i++) {
        const Arrival *arrival = &arrivals->items[i];
        if (i + 1 < arrivals->count && arrival[1].at == arrival->at) continue;
        float x = plot.x + (plot.w - width) * (float)arrival->at / (float)span;
        draw_disc(&diagram->list, (Point){x + width / 2, base + 12}, width / 2.5F, colors->text,
                  STROKE_NONE);
        bool is_burst = i > 0 && arrival[-1].at == arrival->at;
        for (uint32_t k = 1; k <= arrival->waiting; k++)
            draw_rect(&diagram->list, (Rect){x, base - (float)k * pitch, width, 0.8F * pitch}, 2,
                      is_burst ? colors->text : colors->danger_text, STROKE_NONE);
    }
}

/* Returns the time from the first request that waits to the next that does not, or 0 if that has not arrived yet. */
static SimSpan queue_duration(const Arrivals *arrivals)
{
    const Arrival *first = NULL;
    for (const Arrival *each = arrivals->items; each < arrivals->items + arrivals->count; each++) {
        if (!first && each->waiting > 0) first = each;
        if (first && each->waiting == 0) return each->at - first->at;
    }
    return 0;
}

void queue_draw_arrivals(Diagram *diagram, const FigureInput *input, Rect area)
{
    HostId nodes[LANES];
    uint32_t count = figure_actors(input, nodes, LANES);
    TextStyle small = {TEXT_SIZE_SMALL, .align = ALIGN_CENTER, .color = diagram->colors.text2};
    diagram_label(diagram, rect_center(rect_take_bottom(&area, 30)), small,
                  "Dot: an arrival. Box: a waiting request.");
    SimSpan span = figure_span(input) > 0 ? figure_span(input) : SIM_MS;
    float height = area.h / LANES;
    description_add_text(
        &diagram->description, TOPIC_OVERVIEW,
        "A timeline for each node shows the arrivals of requests, and how many of them wait.");
    for (uint32_t i = 0; i < count; i++) {
        Rect lane = rect_inset(rect_take_top(&area, height), 0, 6);
        Rect header = rect_take_top(&lane, 56);
        float y = header.y + 24;
        diagram_node(diagram, figure_node_look(input->model, nodes[i]), (Point){header.x + 26, y},
                     48);
        TraceText label;
        const char *name = describe_host(input->model, nodes[i]);
        if (figure_option(input, "labels", i, &label)) {
            diagram_label(diagram, (Point){header.x + 66, y}, (TextStyle){.weight = WEIGHT_BOLD},
                          "%s", figure_text(label).chars);
            description_add_text(&diagram->description, TOPIC_EVENTS, "%s is labelled \"%s\".",
                                 name, figure_text(label).chars);
        }
        Arrivals arrivals = read_arrivals(input, nodes[i]);
        Rect end = rect_take_right(&lane, 56);
        diagram_label(diagram, (Point){rect_center(end).x, rect_bottom(end) - 20}, small, "time");
        draw_piles(diagram, &arrivals, nodes[i], lane, span);
        SimSpan lasts = queue_duration(&arrivals);
        if (lasts > 0)
            description_add_text(&diagram->description, TOPIC_EVENTS,
                                 "The queue at %s lasts %.2f ms.", name,
                                 (double)lasts / (double)SIM_MS);
        if (lasts > 0)
            diagram_label(diagram, (Point){header.x + 200, y},
                          (TextStyle){.color = diagram->colors.danger_text}, "a queue for %.2f ms",
                          (double)lasts / (double)SIM_MS);
    }
}
