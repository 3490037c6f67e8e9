/* compact_nodes.c -- nodes with their labels and links; see compact.h. */
#include "viz/figures/cluster/compact.h"

#include "viz/figures/cluster/describe.h"

#include <math.h>

#define LABEL_GAP  4.0F
#define PORT_WIDTH 48.0F

/* --- labels --- */

static const TextStyle note_style = {TEXT_SIZE_DENSE, .weight = WEIGHT_SEMIBOLD};

float compact_label_x(const Compact *self, HostId host, Rect room, float width)
{
    if (self->style.is_flat) return room.x;
    return fmaxf(rect_center(cluster_node(self->cluster, host)->rect).x - width / 2, room.x);
}

static void draw_note(const Compact *self, HostId host, const Remark *note, Rect line)
{
    Diagram *diagram = self->cluster->diagram;
    const Theme *colors = &diagram->colors;
    const char *text = remark_fitting(diagram, note, note_style, line.w);
    TextStyle style = note_style;
    style.color = note->tone == TONE_HARM ? colors->danger_text : colors->text2;
    if (note->tone >= TONE_NOTICE) {
        style.color = note->tone == TONE_ALARM ? colors->danger_ink : colors->ink;
        style.on = note->tone == TONE_ALARM ? colors->danger : colors->text;
    }
    if (!text[0]) return;
    cluster_describe_note(diagram, describe_host(self->cluster->model, host), note->forms[0].chars);
    float x = compact_label_x(self, host, line, diagram_text_width(diagram, style, text));
    figure_draw_plate(diagram, host,
                      (Point){x + (self->style.is_flat ? 3.0F : 0), line.y + COMPACT_LINE / 2},
                      style, text);
}

static uint32_t note_count(const Compact *self, uint32_t index)
{
    uint32_t count = self->labels[index].notes.count;
    return count < self->style.notes ? count : self->style.notes;
}

/* Returns the position and width of a node's labels; the height is 0. */
static Rect label_room(const Compact *self, uint32_t index)
{
    Rect node = self->cluster->nodes[index].rect, cell = self->cells[index];
    if (self->style.is_flat)
        return (Rect){rect_right(node) + LABEL_GAP, node.y - 2, cell.w - node.w - LABEL_GAP - 3, 0};
    float margin = self->has_side_ports[0] ? 14 : 3; /* leave room for arrows between the nodes */
    return (Rect){cell.x + margin, rect_bottom(node) + LABEL_GAP, cell.w - margin - 3, 0};
}

/* Whether a node that is down has its short note on the same line as its port. */
static bool shares_line(const Compact *self, uint32_t index)
{
    const char *form = remark_fitting(self->cluster->diagram, self->labels[index].notes.items,
                                      note_style, label_room(self, index).w - PORT_WIDTH);
    return self->style.is_flat && form[0] && self->cluster->nodes[index].look.is_down;
}

float compact_node_height(const Compact *self, uint32_t index)
{
    const Cluster *cluster = self->cluster;
    uint32_t lines = note_count(self, index) + !self->has_side_ports[cluster->nodes[index].row] -
                     shares_line(self, index);
    float height = COMPACT_LINE * (float)lines +
                   COMPACT_CARD * (float)compact_card_rows(self, index, label_room(self, index).w);
    return self->style.is_flat ? fmaxf(cluster->node_size, height - 2)
                               : cluster->node_size + LABEL_GAP + height;
}

/* --- nodes --- */

DiagramObject *compact_draw_node(const Cluster *cluster, HostId host, Point center, float size)
{
    Diagram *diagram = cluster->diagram;
    const RevealedNode *revealed = compact_revealed(cluster, host);
    NodeLook look = figure_node_look(cluster->model, host);
    bool is_unknown = revealed && !revealed->are_slots_known && !(revealed->flags & FLAG_REPLICA);
    bool is_dashed = is_unknown || compact_is_outside(cluster, host);
    if (is_dashed) look.shard = SHARD_NONE;
    if (is_unknown) look.role = NODE_WITHOUT_SLOTS;
    if (is_unknown && !look.is_down) look.badge = BADGE_SUSPECTED;
    diagram_focus(diagram, figure_in_focus(cluster->input, host));
    DiagramObject *node = diagram_node(diagram, look, center, size);
    if (is_dashed) diagram->list.items.items[node->first].stroke.dash = (Dash){7, 5, 0};
    if (is_unknown) node->state |= NODE_STATE_UNKNOWN;
    return node;
}

/* Draws a node with its labels, and returns the y at which its replication links begin. */
static float draw_labelled(const Compact *self, uint32_t index)
{
    const Cluster *cluster = self->cluster;
    const NodeBox *node = &cluster->nodes[index];
    HostId host = node->look.host;
    Point center = rect_center(node->rect);
    Rect room = label_room(self, index);
    compact_draw_node(cluster, host, center, cluster->node_size);
    if (self->has_side_ports[node->row]) {
        figure_draw_address(cluster->diagram, cluster->input, host,
                            (Point){rect_right(node->rect) + 8, center.y},
                            (TextStyle){18, .is_mono = true});
    } else {
        figure_draw_address(
            cluster->diagram, cluster->input, host,
            (Point){self->style.is_flat ? room.x + 3 : center.x, room.y + COMPACT_LINE / 2},
            (TextStyle){TEXT_SIZE_DENSE, .align = self->style.is_flat ? ALIGN_LEFT : ALIGN_CENTER,
                        .width = room.w});
        if (!shares_line(self, index)) room.y += COMPACT_LINE;
    }
    for (uint32_t i = 0; i < note_count(self, index); i++) {
        Rect line = room;
        if (i == 0 && shares_line(self, index)) rect_take_left(&line, PORT_WIDTH);
        draw_note(self, host, &self->labels[index].notes.items[i], line);
        room.y += COMPACT_LINE;
    }
    float bottom = compact_draw_keys(self, index, room);
    return self->style.is_flat ? rect_bottom(node->rect) : bottom;
}

static void draw_link(const Cluster *cluster, const NodeBox *replica, Point from)
{
    HostId host = replica->look.host;
    const RevealedNode *revealed = compact_revealed(cluster, host);
    bool is_unknown = revealed && revealed->link == REVEALED_NOTHING;
    Point center = rect_center(replica->rect);
    from.x += (center.x - from.x) / 3;
    Point to =
        point_between(center, from, (replica->rect.h / 2 + 1) / point_distance(center, from));
    diagram_focus(cluster->diagram, !is_unknown && figure_in_focus(cluster->input, host));
    diagram_link(cluster->diagram, host, is_unknown ? SHARD_NONE : replica->look.shard, from, to,
                 revealed ? revealed->link == REVEALED_DOWN
                          : replica->look.is_down || !cluster_link_is_up(cluster, host));
}

void compact_draw_nodes(const Compact *self)
{
    const Cluster *cluster = self->cluster;
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        const NodeBox *node = &cluster->nodes[i];
        Point below = {rect_center(node->rect).x, draw_labelled(self, i) + 2};
        for (const NodeBox *other = cluster->nodes; other < cluster->nodes + cluster->node_count;
             other++) {
            if (other->column == node->column && other->row > node->row &&
                cluster_primary_of(cluster, other->look.host) == node->look.host)
                draw_link(cluster, other, below);
        }
    }
}
