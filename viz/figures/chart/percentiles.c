/* percentiles.c -- the latencies of workloads as 100 sorted columns; see chart.h. */
#include "viz/figures/chart/chart.h"

#include "viz/figures/diagram/numbers.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdlib.h>

#define FLAT_RATIO  50U /* a column looks flat if the last one is this many times as high */
#define PERCENTILES 100u

static int compare_spans(const void *left, const void *right)
{
    SimSpan a = *(const SimSpan *)left, b = *(const SimSpan *)right;
    return (a > b) - (a < b);
}

/* Computes the latency percentiles of the drawn clients' successful workload requests, ignoring their weights. The
 * period begins at the time in the option `since`, or else with the figure. Returns false if there are no requests. */
static bool read_percentiles(const FigureInput *input, SimSpan percentiles[PERCENTILES])
{
    const RunIndex *index = input->index;
    ARRAY_OF(SimSpan) spans = {0};
    Moment since;
    if (!figure_since(input, &since)) since = input->scene;
    uint32_t end = array_until(&index->clients, input->model->state.seq);
    for (uint32_t i = array_until(&index->clients, since.seq); i < end; i++) {
        const ClientEvent *event = &index->clients.items[i];
        if (event->operation.is_workload && event->operation.end == CLIENT_OK &&
            figure_has_actor(input, event->client))
            array_push(NULL, &spans, event->operation.took);
    }
    if (spans.count == 0) return false;
    qsort(spans.items, spans.count, sizeof(SimSpan), compare_spans);
    for (uint64_t i = 0; i < PERCENTILES; i++)
        percentiles[i] = spans.items[((i + 1) * spans.count - 1) / PERCENTILES];
    array_deinit(NULL, &spans);
    return true;
}

static void draw_column(Diagram *diagram, const Axis *axis, uint32_t rank, SimSpan latency)
{
    const Theme *colors = &diagram->colors;
    const char *name = rank == 50 ? "median" : rank == 99 ? "p99" : NULL;
    Rect area = axis->area;
    float pitch = area.w / PERCENTILES, x = area.x + ((float)rank - 0.5f) * pitch;
    float top = fminf(axis_position(axis, (double)latency / (double)SIM_MS), rect_bottom(area) - 4);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "percentile");
    draw_rect(&diagram->list, (Rect){x - 0.35f * pitch, top, 0.7f * pitch, rect_bottom(area) - top},
              0, name ? colors->text : colors->text3, STROKE_NONE);
    if (!name) return;
    draw_line(&diagram->list, (Point){x, area.y - 30}, (Point){x, top},
              stroke_dashed(colors->text, 2, 5, 5));
    TextStyle style = {.weight = WEIGHT_BOLD, .align = ALIGN_RIGHT};
    Point at = {x - 10, area.y - 28};
    if (latency < SIM_MS) /* coarser rounding would disagree with the grid lines */
        diagram_label(diagram, at, style, "%s: %.2f ms", name, (double)latency / (double)SIM_MS);
    else diagram_label(diagram, at, style, "%s: %s", name, rounded_span_text(latency).chars);
    style.align = ALIGN_CENTER;
    diagram_label(diagram, (Point){x, rect_bottom(area) + 24}, style, "%uth", rank);
}

void chart_draw_percentiles(Diagram *diagram, const FigureInput *input)
{
    SimSpan percentiles[PERCENTILES];
    Rect area = figure_title(diagram, input, "Latency of 100 typical requests, sorted");
    if (!read_percentiles(input, percentiles)) return;
    rect_take_top(&area, 50);
    rect_take_bottom(&area, 44);
    rect_take_left(&area, 100);
    rect_take_right(&area, 24);
    double most = fmax((double)percentiles[PERCENTILES - 1] / (double)SIM_MS, 0.1);
    Axis axis = {
        .to = most, .step = axis_step(most / 5), .area = area, .is_vertical = true, .unit = "ms"};
    chart_draw_axis(diagram, &axis);
    description_add_text(&diagram->description, TOPIC_RESULT,
                         "Of 100 columns sorted by latency, the first is %.2f ms, the median %.2f "
                         "ms, the 99th %.2f ms and the last %.2f ms.",
                         (double)percentiles[0] / SIM_MS, (double)percentiles[49] / SIM_MS,
                         (double)percentiles[98] / SIM_MS, (double)percentiles[99] / SIM_MS);
    uint32_t flat = 0;
    while (flat < PERCENTILES && percentiles[flat] * FLAT_RATIO < percentiles[PERCENTILES - 1])
        flat++;
    if (flat > 1)
        description_add_text(&diagram->description, TOPIC_RESULT,
                             "The columns stay flat up to number %u, which is %.2f ms.", flat,
                             (double)percentiles[flat - 1] / SIM_MS);
    diagram_label(diagram, (Point){area.x, rect_bottom(area) + 24}, (TextStyle){0}, "fastest");
    for (uint32_t i = 0; i < PERCENTILES; i++) draw_column(diagram, &axis, i + 1, percentiles[i]);
}
