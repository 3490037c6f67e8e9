/* sides.c -- two clusters side by side (stacked in portrait), with queues of the same scale; see queue.h. */
#include "viz/figures/queue/queue.h"

#include "viz/ui/rect.h"

#include <math.h>
#include <stdlib.h>

#define GAP            64.0f
#define SIDE_CARD      300.0f
#define MACHINE_HEIGHT 350.0f
#define STACKED_ROWS   4u

/* Returns the node that identifies cluster number `index` in the options, or HOST_NONE if there are fewer clusters. */
static HostId first_node(const FigureInput *input, uint32_t index)
{
    TraceText text;
    if (!figure_option(input, "cluster", index, &text)) return HOST_NONE;
    unsigned long host = strtoul(figure_text(text).chars, NULL, 10);
    return host < input->model->hosts.count ? (HostId)host : HOST_NONE;
}

/* Divides the actors between two compared clusters, and makes a copy of the input for each. Actors listed before the
 * second cluster's first node go to the first cluster, since the model cannot tell the cluster of a crashed node that
 * no other node knows. The rest go to the second, unless the model has them in the first (nodes that joined later). */
static bool split(const FigureInput *input, FigureInput sides[2])
{
    const HostModel *hosts = input->model->hosts.items;
    HostId left = first_node(input, 0), right = first_node(input, 1), actors[HOSTS_MAX];
    if (left == HOST_NONE || right == HOST_NONE || first_node(input, 2) != HOST_NONE) return false;
    uint32_t count = figure_actors(input, actors, HOSTS_MAX);
    bool has_passed = false;
    sides[0] = sides[1] = *input;
    for (uint32_t i = 0; i < count; i++) {
        uint16_t cluster = hosts[actors[i]].cluster;
        has_passed = has_passed || actors[i] == right;
        bool is_left =
            !has_passed || (cluster == hosts[left].cluster && cluster != hosts[right].cluster);
        bitset_remove(sides[is_left ? 1 : 0].actors, actors[i]);
    }
    return left != right;
}

static void draw_side(const Queue *self, const char *name)
{
    Diagram *diagram = self->diagram;
    const Load *load = &self->load;
    Rect area = self->area, header = rect_take_top(&area, QUEUE_HEADER);
    if (load->row_count == 0) return;
    bool is_narrow = figure_is_narrow(self->input);
    float width = is_narrow ? CARD_COMPACT : SIDE_CARD;
    float pitch = fminf(area.h / (float)load->row_count, load->nodes > 1 ? 150 : MACHINE_HEIGHT);
    diagram_label(diagram, (Point){header.x, header.y + 26},
                  (TextStyle){.size = 24, .color = diagram->colors.text2}, "%u node%s", load->nodes,
                  load->nodes == 1 ? "" : "s");
    queue_describe_all(self, "is", "form", name);
    queue_draw_total(self, header);
    for (uint32_t i = 0; i < load->row_count; i++) {
        const NodeLoad *node = &load->rows[i];
        float y = rect_center(area).y + ((float)i + 0.5f - (float)load->row_count / 2) * pitch;
        float gap = pitch < 80 ? 8 : 14, height = fminf(pitch - gap - 4, 90);
        Rect card = {rect_right(area) - width, y - (pitch - gap) / 2, width, pitch - gap};
        Rect queue = {area.x, y - height / 2, area.w - width - (is_narrow ? 30.0f : 40.0f), height};
        queue_draw_pills(self, node, queue, HEAD_AT_RIGHT);
        diagram_arrow(diagram, 0, (Point[]){{rect_right(queue) + 6, y}, {card.x - 3, y}}, 2,
                      (ArrowStyle){0});
        if (load->nodes == 1) queue_draw_machine(self, node, card);
        else queue_draw_row_card(self, node, card);
    }
}

bool queue_draw_sides(Diagram *diagram, const FigureInput *input, Rect area)
{
    FigureInput inputs[2];
    Queue sides[2];
    if (!split(input, inputs)) return false;
    bool is_portrait = figure_is_portrait(input);
    for (uint32_t i = 0; i < 2; i++) {
        Rect half = rect_column(area, i, 2, figure_is_narrow(input) ? GAP / 2 : GAP);
        if (is_portrait)
            half = (Rect){area.x, area.y + (float)i * (area.h / 2 + 3), area.w, area.h / 2 - 3};
        sides[i] = (Queue){diagram, &inputs[i],
                           queue_load(&inputs[i], is_portrait ? STACKED_ROWS : QUEUE_ROWS_MAX),
                           half, true};
    }
    if (sides[0].load.pill_size < sides[1].load.pill_size)
        sides[0].load.pill_size = sides[1].load.pill_size;
    sides[1].load.pill_size = sides[0].load.pill_size;
    Point middle = rect_center(area), from = {middle.x, area.y + 8},
          to = {middle.x, rect_bottom(area)};
    if (is_portrait) {
        from = (Point){area.x, middle.y + 4};
        to = (Point){rect_right(area), from.y};
    }
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "divider");
    draw_line(&diagram->list, from, to, stroke_solid(diagram->colors.line2, 2));
    for (uint32_t i = 0; i < 2; i++)
        draw_side(&sides[i], i == 0 ? "the first cluster" : "the second cluster");
    return true;
}
