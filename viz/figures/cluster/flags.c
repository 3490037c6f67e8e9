/* flags.c -- the PFAIL and FAIL flags of nodes; see cluster.h. */
#include "viz/figures/cluster/cluster.h"

#include "viz/figures/cluster/describe.h"

#include <math.h>

#define BADGE_SIZE     36.0f /* diameter of a node's largest status badge, with its rim */
#define BADGE_OVERHANG 15.0f /* how far a status badge extends beyond its node's corner */
#define FLAG_PADDING   10.0F /* how far a neighbour may cover a flag without covering its text */

typedef struct NodeFlag {
    FlagKind kind;
    const char *text;
    Rect rect;
} NodeFlag;

/* Returns the PFAIL or FAIL flag to show for a node. A minority suspects everyone else, so its opinion counts only for
 * nodes on its own side. For a running node, the opinion of peers that are themselves flagged FAIL is ignored. */
uint16_t cluster_flag_of(const Cluster *self, HostId host)
{
    const Model *model = self->model;
    const HostModel *host_model = cluster_host_model(self, host);
    NodeId node = cluster_process(self, host)->node;
    uint16_t flag = 0;
    if (host_model->worst_flag == 0 || node == NODE_NONE) return 0;
    for (uint32_t other = 0; other < model->hosts.count; other++) {
        uint16_t island = model->hosts.items[other].island;
        if (!state_runs_node(cluster_process(self, (HostId)other))) continue;
        if (model->hosts.items[other].worst_flag == FLAG_FAIL &&
            cluster_process(self, host)->status == PROCESS_RUNNING)
            continue;
        if (island != host_model->island && !model->islands.items[island].has_majority) continue;
        flag |= state_belief(&model->state, (HostId)other, node)->flags & (FLAG_FAIL | FLAG_PFAIL);
    }
    return flag & FLAG_FAIL ? FLAG_FAIL : flag;
}

static bool is_free_for_flag(const Cluster *self, const NodeBox *node, Rect flag)
{
    const Side *side = cluster_side(self, node);
    for (const NodeBox *other = self->nodes; other < self->nodes + self->node_count; other++) {
        if (other != node && rect_meets(rect_inset(other->rect, -10, 0), flag)) return false;
        if (other->writes.is_expected && rect_meets(other->writes.rect, flag)) return false;
    }
    return rect_right(flag) <= rect_right(side->rect);
}

/* Returns the place of a PFAIL or FAIL label: the node's top right corner or, if it would cover a neighbour there, the
 * top edge, where it avoids the badge of a crashed node if it can. */
static Point flag_place(const Cluster *self, const NodeBox *node, float width)
{
    Rect rect = node->rect;
    if (node->is_open) return (Point){rect_right(rect) - width + 8, rect.y - 4};
    Rect flag = {rect_right(rect) - 12, rect.y - 13, width, FLAG_HEIGHT};
    if (is_free_for_flag(self, node, flag)) return (Point){flag.x, rect.y + 4};
    flag.x = rect.x + 22;
    if (!node->look.is_down || !is_free_for_flag(self, node, rect_inset(flag, -4, 0)))
        flag.x = rect_center(rect).x - width / 2;
    return (Point){flag.x, rect.y - 8};
}

/* Whether flags of this width would overlap, because another node with a flag is near in the same row. */
static bool is_crowded(const Cluster *self, const NodeBox *node, float width)
{
    for (const NodeBox *other = self->nodes; other < self->nodes + self->node_count; other++) {
        if (other != node && fabsf(other->rect.y - node->rect.y) < FLAG_HEIGHT &&
            fabsf(rect_center(other->rect).x - rect_center(node->rect).x) < width - FLAG_PADDING &&
            cluster_flag_of(self, other->look.host) != 0)
            return true;
    }
    return false;
}

static bool find_flag(const Cluster *self, const NodeBox *node, NodeFlag *found)
{
    uint16_t flag = cluster_flag_of(self, node->look.host);
    if (flag == 0 || cluster_hides(self, "flags")) return false;
    found->kind = flag == FLAG_FAIL ? FLAG_HARM : FLAG_NOTICE;
    found->text = flag == FLAG_FAIL ? "FAIL" : "PFAIL";
    if (is_crowded(self, node, diagram_flag_width(self->diagram, found->kind, found->text)))
        found->text = flag == FLAG_FAIL ? "F" : "?";
    float width = diagram_flag_width(self->diagram, found->kind, found->text);
    Point at = flag_place(self, node, width);
    found->rect = (Rect){at.x, at.y - FLAG_HEIGHT / 2, width, FLAG_HEIGHT};
    return true;
}

bool cluster_mark_covers(const Cluster *self, Rect rect)
{
    for (const NodeBox *node = self->nodes; node < self->nodes + self->node_count; node++) {
        NodeFlag flag;
        if (find_flag(self, node, &flag) && rect_meets(flag.rect, rect)) return true;
        Rect badge = {node->rect.x - BADGE_OVERHANG, node->rect.y - BADGE_OVERHANG, BADGE_SIZE,
                      BADGE_SIZE};
        if ((node->look.is_down || node->look.is_frozen) && rect_meets(badge, rect)) return true;
    }
    return false;
}

void cluster_draw_flags(const Cluster *self)
{
    for (const NodeBox *node = self->nodes; node < self->nodes + self->node_count; node++) {
        NodeFlag flag;
        if (!find_flag(self, node, &flag)) continue;
        diagram_focus(self->diagram, true);
        diagram_flag(self->diagram, node->look.host, flag.kind, flag.text,
                     (Point){flag.rect.x, rect_center(flag.rect).y}, ALIGN_LEFT);
        cluster_describe_note(self->diagram, node->look.name,
                              flag.kind == FLAG_HARM ? "FAIL" : "PFAIL");
    }
}
