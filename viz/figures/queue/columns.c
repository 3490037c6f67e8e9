/* columns.c -- a column for each node, as high as its utilisation; see queue.h. */
#include "viz/figures/queue/queue.h"

#include "viz/figures/diagram/numbers.h"
#include "viz/ui/rect.h"

#include <math.h>

#define MARGIN       100.0f /* room at the left for the labels of the axis */
#define LINE         34.0f
#define GLYPH        54.0f
#define PITCH_NAMED  76.0f /* least width of a column that shows its node's name and numbers */
#define PITCH_MAX    200.0f
#define PITCH_NARROW 60.0f /* least width of a column that names its node, in a narrow area */

static TextStyle margin_style(const Diagram *diagram)
{
    return (TextStyle){
        .size = TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = diagram->colors.text2};
}

static void draw_grid(Diagram *diagram, Rect plot)
{
    uint32_t ticks = plot.h < 200 ? 2 : 5;
    for (uint32_t i = 0; i <= ticks; i++) {
        float y = rect_bottom(plot) - plot.h * (float)i / (float)ticks;
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "grid");
        draw_line(&diagram->list, (Point){plot.x, y}, (Point){rect_right(plot), y},
                  stroke_solid(diagram->colors.line2, 1));
        diagram_label(diagram, (Point){plot.x - 14, y}, margin_style(diagram), "%u%%",
                      100 * i / ticks);
    }
}

static float least_pitch(const Queue *self)
{
    return figure_is_narrow(self->input) ? PITCH_NARROW : PITCH_NAMED;
}

static float glyph_size(float pitch)
{
    return pitch < PITCH_NAMED ? 40 : GLYPH;
}

static void draw_column(const Queue *self, const NodeLoad *node, Rect column)
{
    Diagram *diagram = self->diagram;
    NodeLook look = figure_node_look(self->input->model, node->host);
    Rect bar = rect_inset(column, column.w * 0.18f, 0);
    bar = rect_take_bottom(&bar, fmaxf(bar.h * (float)node->busy, 2));
    diagram_object(diagram, OBJECT_SHAPE, node->host, "utilisation");
    draw_rect(&diagram->list, bar, 0, diagram_stroke(diagram, look.shard), STROKE_NONE);
    if (column.w < least_pitch(self)) return;
    float glyph = glyph_size(column.w), size = glyph < GLYPH ? TEXT_SIZE_SMALL : TEXT_SIZE_LABEL;
    float x = rect_center(column).x, y = rect_bottom(column) + 10 + glyph / 2;
    diagram_node(diagram, look, (Point){x, y}, glyph);
    diagram_label(diagram, (Point){x, column.y - LINE / 2},
                  queue_centered(size, WEIGHT_BOLD, COLOR_NONE), "%.0f%%", 100 * node->busy);
    diagram_label(diagram, (Point){x, y + glyph / 2 + LINE / 2 + 4},
                  queue_centered(size, WEIGHT_MEDIUM, diagram->colors.text2), "%s",
                  rounded_text(round(node->waiting)).chars);
}

/* Draws one row of a bar chart with its grid lines: a column for each node, as high as its utilisation. */
static void draw_bank(const Queue *self, const NodeLoad *nodes, uint32_t count, Rect plot,
                      float pitch)
{
    Diagram *diagram = self->diagram;
    Rect above = rect_take_top(&plot, LINE);
    if (pitch >= least_pitch(self)) {
        Rect below = rect_take_bottom(&plot, 14 + glyph_size(pitch) + LINE);
        diagram_label(diagram, (Point){plot.x - 14, rect_center(above).y - 6},
                      margin_style(diagram), "Busy");
        diagram_label(diagram, (Point){plot.x - 14, rect_bottom(below) - LINE / 2},
                      margin_style(diagram), "Waiting");
    } else {
        rect_take_bottom(&plot, 14);
    }
    draw_grid(diagram, plot);
    float left = rect_center(plot).x - pitch * (float)count / 2;
    for (uint32_t i = 0; i < count; i++)
        draw_column(self, &nodes[i], (Rect){left + pitch * (float)i, plot.y, pitch, plot.h});
    uint32_t limit;
    if (!figure_number(self->input, "limit", 100, &limit)) return;
    float y = rect_bottom(plot) - plot.h * (float)limit / 100;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "limit");
    draw_line(&diagram->list, (Point){plot.x, y}, (Point){rect_right(plot), y},
              stroke_dashed(diagram->colors.text, 3, 8, 6));
}

/* States the mean, and each column; of many columns, only the highest and the lowest. */
static void describe_columns(const Queue *self, uint32_t count)
{
    Description *description = &self->diagram->description;
    const NodeLoad *nodes = self->load.rows;
    uint32_t highest = 0, lowest = 0, limit;
    for (uint32_t i = 0; i < count; i++) {
        if (nodes[i].busy > nodes[highest].busy) highest = i;
        if (nodes[i].busy < nodes[lowest].busy) lowest = i;
    }
    description_add_text(description, TOPIC_OVERVIEW,
                         "A column shows how busy each node is, %.0f%% on average.",
                         100 * self->load.busy);
    if (count > QUEUE_ROWS_MAX)
        description_add_text(description, TOPIC_EVENTS,
                             "The highest and the lowest column follow.");
    for (uint32_t i = 0; i < count; i++) {
        if (count <= QUEUE_ROWS_MAX || i == highest || i == lowest)
            queue_describe_node(self, &nodes[i], false);
    }
    if (figure_number(self->input, "limit", 100, &limit))
        description_add_text(description, TOPIC_RESULT, "A line marks the limit: %u%%.", limit);
}

/* Draws each node's utilisation as a column. A narrow area gets two rows of them, if that makes room for the names. */
void queue_draw_columns(const Queue *self)
{
    const Load *load = &self->load;
    bool is_narrow = figure_is_narrow(self->input);
    Rect plot = self->area, header = rect_take_top(&plot, QUEUE_HEADER);
    uint32_t count = load->nodes - load->others;
    if (count == 0) return;
    diagram_label(self->diagram, (Point){header.x, header.y + 26},
                  (TextStyle){queue_heading_size(self), .weight = WEIGHT_BOLD},
                  "%u node%s, %.0f%% busy%s", load->nodes, load->nodes == 1 ? "" : "s",
                  100 * load->busy, load->nodes == 1 ? "" : " on average");
    if (figure_is_portrait(self->input)) header = rect_take_bottom(&plot, QUEUE_HEADER - 8);
    queue_draw_total(self, header);
    describe_columns(self, count);
    rect_take_left(&plot, is_narrow ? 0.8f * MARGIN : MARGIN);
    uint32_t named = (uint32_t)(plot.w / least_pitch(self));
    uint32_t first = is_narrow && count > named && count <= 2 * named ? (count + 1) / 2 : count;
    float pitch = fminf(plot.w / (float)first, PITCH_MAX);
    if (first < count)
        draw_bank(self, load->rows + first, count - first, rect_take_bottom(&plot, plot.h / 2 - 6),
                  pitch);
    if (first < count) rect_take_bottom(&plot, 12);
    draw_bank(self, load->rows, first, plot, pitch);
}
