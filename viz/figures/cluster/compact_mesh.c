/* compact_mesh.c -- the links of the cluster bus; see compact.h. */
#include "viz/figures/cluster/compact.h"

#include "viz/figures/cluster/describe.h"

#include <math.h>

#define MESH_NODE  28.0F
#define MESH_WIDTH 230.0F
#define MESH_NODES 8U /* most nodes for which the bus links are drawn */
#define FULL_TURN  6.2831853F

static Point place_of(Rect ring, uint32_t index, uint32_t count)
{
    float angle = FULL_TURN * (float)index / (float)count;
    return (Point){rect_center(ring).x - ring.w / 2 * cosf(angle),
                   rect_center(ring).y - ring.h / 2 * sinf(angle)};
}

static bool has_link(const Cluster *cluster, uint32_t from, uint32_t to)
{
    NodeId peer = cluster_process(cluster, cluster->nodes[to].look.host)->node;
    return peer != NODE_NONE &&
           state_belief(&cluster->model->state, cluster->nodes[from].look.host, peer)->up;
}

bool compact_draw_mesh(const Compact *self)
{
    const Cluster *cluster = self->cluster;
    const FigureTerminal *terminal = cluster->input->terminal;
    const FigureSubject *subject = &terminal->subject;
    Diagram *diagram = cluster->diagram;
    uint32_t count = cluster->node_count;
    if (!subject->is_met || !subject->shows_members || subject->node_count > 0 ||
        terminal->command.count > 0 || self->shows_workload || count > MESH_NODES ||
        self->command.h < COMMAND_LANES)
        return false;
    Rect room = self->command,
         ring = rect_inset(rect_take_left(&room, MESH_WIDTH), MESH_NODE, MESH_NODE / 2);
    ring.y -= 4;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "bus");
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t k = 0; k < i; k++) {
            if (has_link(cluster, i, k) || has_link(cluster, k, i))
                draw_line(&diagram->list, place_of(ring, i, count), place_of(ring, k, count),
                          stroke_solid(diagram->colors.text2, 1.5F));
        }
    }
    for (uint32_t i = 0; i < count; i++) {
        DiagramObject *node = compact_draw_node(cluster, cluster->nodes[i].look.host,
                                                place_of(ring, i, count), MESH_NODE);
        node->kind = OBJECT_SHAPE;
        node->id += 1;
    }
    diagram_focus(diagram, true);
    diagram_label(diagram, (Point){room.x, rect_center(ring).y - 12},
                  (TextStyle){18, .weight = WEIGHT_BOLD}, "The cluster bus");
    diagram_label(diagram, (Point){room.x, rect_center(ring).y + 12},
                  (TextStyle){TEXT_SIZE_DENSE, .color = diagram->colors.text2},
                  "heartbeats on every link");
    description_add_text(&diagram->description, TOPIC_NETWORK,
                         "The cluster bus links the nodes, with heartbeats on every link.");
    return true;
}
