/* columns.c -- a column for each node, as high as its utilisation; see queue.h. */
#include "viz/figures/queue/queue.h"

#include "viz/figures/diagram/numbers.h"
#include "viz/ui/rect.h"

#include <math.h>

#define MARGIN      100.0f /* for the labels of the axis */
#define LINE        34.0f
#define GLYPH       54.0f
#define PITCH_NAMED 76.0f /* narrower columns have neither names nor numbers */
#define PITCH_MAX   200.0f
#define TICKS       5u

static TextStyle margin_style(const Diagram *diagram)
{
    return (TextStyle){
        .size = TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = diagram->colors.text2};
}

static void draw_grid(Diagram *diagram, Rect plot)
{
    for (uint32_t i = 0; i <= TICKS; i++) {
        float y = rect_bottom(plot) - plot.h * (float)i / TICKS;
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "grid");
        draw_line(&diagram->list, (Point){plot.x, y}, (Point){rect_right(plot), y},
                  stroke_solid(diagram->colors.line2, 1));
        diagram_label(diagram, (Point){plot.x - 14, y}, margin_style(diagram), "%u%%",
                      100 * i / TICKS);
    }
}

static void draw_column(const Queue *self, const NodeLoad *node, Rect column)
{
    Diagram *diagram = self->diagram;
    NodeLook look = figure_node_look(self->input->model, node->host);
    Rect bar = rect_inset(column, column.w * 0.18f, 0);
    bar = rect_take_bottom(&bar, fmaxf(bar.h * (float)node->busy, 2));
    diagram_object(diagram, OBJECT_SHAPE, node->host, "utilisation");
    draw_rect(&diagram->list, bar, 0, diagram_stroke(diagram, look.shard), STROKE_NONE);
    if (column.w < PITCH_NAMED) return;
    float x = rect_center(column).x, y = rect_bottom(column) + 10 + GLYPH / 2;
    diagram_node(diagram, look, (Point){x, y}, GLYPH);
    diagram_label(diagram, (Point){x, column.y - LINE / 2},
                  queue_centered(TEXT_SIZE_LABEL, WEIGHT_BOLD, COLOR_NONE), "%.0f%%",
                  100 * node->busy);
    diagram_label(diagram, (Point){x, y + GLYPH / 2 + LINE / 2 + 4},
                  queue_centered(TEXT_SIZE_LABEL, WEIGHT_MEDIUM, diagram->colors.text2), "%s",
                  rounded_text(round(node->waiting)).chars);
}

void queue_draw_columns(const Queue *self)
{
    Diagram *diagram = self->diagram;
    const Load *load = &self->load;
    Rect plot = self->area, header = rect_take_top(&plot, QUEUE_HEADER);
    uint32_t count = load->nodes - load->others;
    if (count == 0) return;
    rect_take_left(&plot, MARGIN);
    float pitch = fminf(plot.w / (float)count, PITCH_MAX);
    Rect above = rect_take_top(&plot, LINE);
    if (pitch >= PITCH_NAMED) {
        Rect below = rect_take_bottom(&plot, 14 + GLYPH + LINE);
        diagram_label(diagram, (Point){plot.x - 14, rect_center(above).y - 6},
                      margin_style(diagram), "Busy");
        diagram_label(diagram, (Point){plot.x - 14, rect_bottom(below) - LINE / 2},
                      margin_style(diagram), "Waiting");
    } else {
        rect_take_bottom(&plot, 14);
    }
    diagram_label(diagram, (Point){header.x, header.y + 26},
                  (TextStyle){.size = 28, .weight = WEIGHT_BOLD}, "%u node%s, %.0f%% busy%s",
                  load->nodes, load->nodes == 1 ? "" : "s", 100 * load->busy,
                  load->nodes == 1 ? "" : " on average");
    queue_draw_total(self, header);
    draw_grid(diagram, plot);
    float left = rect_center(plot).x - pitch * (float)count / 2;
    for (uint32_t i = 0; i < count; i++)
        draw_column(self, &load->rows[i], (Rect){left + pitch * (float)i, plot.y, pitch, plot.h});
}
