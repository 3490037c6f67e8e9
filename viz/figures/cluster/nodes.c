/* nodes.c -- nodes and replication links; see cluster.h. */
#include "viz/figures/cluster/cluster.h"

#include "viz/figures/cluster/node_notes.h"
#include "viz/figures/cluster/remarks.h"
#include "viz/figures/cluster/describe.h"

#include <math.h>
#include <stdio.h>

/* --- rival claims --- */

static bool claims_same_slots(const Cluster *self, HostId a, HostId b)
{
    const HostModel *one = cluster_host_model(self, a), *other = cluster_host_model(self, b);
    if (a == b || one->slots == SLOTS_EMPTY || other->slots == SLOTS_EMPTY ||
        one->cluster != other->cluster)
        return false;
    if (figure_node_look(self->model, a).is_down || figure_node_look(self->model, b).is_down)
        return false;
    const uint64_t *x = bitpool_words(self->model->state.slots, one->slots);
    const uint64_t *y = bitpool_words(self->model->state.slots, other->slots);
    for (uint32_t i = 0; i < BITSET_WORDS(SLOT_COUNT); i++) {
        if (x[i] & y[i]) return true;
    }
    return false;
}

bool node_has_rival(const Cluster *self, const NodeBox *node)
{
    for (uint32_t i = 0; i < self->node_count; i++) {
        if (claims_same_slots(self, node->look.host, self->nodes[i].look.host)) return true;
    }
    return false;
}

bool cluster_in_focus(const Cluster *self, HostId host)
{
    for (uint32_t i = 0; i < self->node_count && !figure_in_focus(self->input, host); i++) {
        HostId other = self->nodes[i].look.host;
        if (figure_in_focus(self->input, other) && claims_same_slots(self, host, other))
            return true;
    }
    return figure_in_focus(self->input, host);
}

/* --- links --- */

bool cluster_stream_passes(const Model *model, HostId primary, HostId replica)
{
    return model_reachable(model, primary, replica) &&
           !rules_close_port(model->state.rules.items, model->state.rules.count, replica, primary,
                             PORT_CLIENTS);
}

bool cluster_link_is_up(const Cluster *self, HostId replica)
{
    HostId primary = cluster_primary_of(self, replica);
    return primary != HOST_NONE && cluster_process(self, replica)->repl == REPL_CONNECTED &&
           !figure_node_look(self->model, primary).is_down &&
           cluster_stream_passes(self->model, primary, replica);
}

bool cluster_link_ends(const Cluster *self, const NodeBox *replica, Point *from, Point *to)
{
    const NodeBox *primary = cluster_node(self, cluster_primary_of(self, replica->look.host));
    if (!primary || primary->column != replica->column) return false;
    Point a = rect_center(primary->rect), b = rect_center(replica->rect);
    if (primary->row == replica->row) {
        float way = b.x > a.x ? 1.0f : -1.0f;
        *from = (Point){a.x + way * primary->rect.w / 2, a.y};
        *to = (Point){b.x - way * replica->rect.w / 2, b.y};
        return fabsf(to->x - from->x) < 40;
    }
    float reach = primary->is_open ? primary->rect.w / 2 - 30 : primary->rect.w / 4;
    float x = fminf(fmaxf(b.x, a.x - reach), a.x + reach);
    if (b.y < a.y) {
        if (b.x > a.x + primary->rect.w / 2)
            x = a.x + primary->rect.w * 0.42f; /* avoid the link from the slot bar */
        *from = (Point){x, primary->rect.y};
        *to = (Point){b.x, rect_bottom(replica->rect) + node_notes_height(self, replica)};
        return true;
    }
    float notes = node_notes_height(self, primary);
    *from = (Point){x, rect_bottom(primary->rect) + (notes > 0 ? notes + 6 : 0)};
    *to = (Point){b.x, replica->rect.y};
    return to->y - from->y >= 14;
}

static void draw_link(const Cluster *self, const NodeBox *replica)
{
    Point from, to;
    HostId host = replica->look.host;
    if (!cluster_link_ends(self, replica, &from, &to)) return;
    diagram_focus(self->diagram, figure_in_focus(self->input, host));
    diagram_link(self->diagram, host, replica->look.shard, from, to,
                 !cluster_link_is_up(self, host));
    if (!replica->look.is_down && !cluster_link_is_up(self, host))
        description_add(&self->diagram->description,
                        (Statement){TOPIC_RESULT, replica->look.name,
                                    "has no working replication link",
                                    .plural = "have no working replication link"});
}

/* --- nodes --- */

static void draw_node(const Cluster *self, const NodeBox *node)
{
    NodeLook look = node->look;
    diagram_focus(self->diagram, cluster_in_focus(self, look.host));
    if (!node->is_open) {
        diagram_node(self->diagram, look, rect_center(node->rect), self->node_size);
        return;
    }
    FigureText role = remark_on_role(self->input, look);
    if (!look.is_down &&
        (cluster_hides(self, "roles") || !state_in_cluster(cluster_process(self, look.host))))
        role.chars[0] = '\0';
    diagram_card(self->diagram, look, node->rect, role.chars, node_notes_epoch(self, node).chars);
    cluster_describe_note(self->diagram, look.name, node_notes_epoch(self, node).chars);
}

/* Places the label "claims A-B" beside a small node, or else above the node. Returns false if neither fits. */
static bool place_claim(const Cluster *self, const NodeBox *node, Rect *rect)
{
    const Column *column = &self->columns[node->column];
    rect->x = rect_right(node->rect) + 10;
    rect->y = rect_bottom(node->rect) - rect->h - 4;
    bool is_free = !node->is_open && rect_right(*rect) <= rect_right(self->sides[column->side].bar);
    for (uint32_t i = 0; i < self->node_count; i++) {
        const NodeBox *other = &self->nodes[i];
        if (rect_meets(other->rect, *rect) || rect_meets(other->writes.rect, *rect))
            is_free = false;
    }
    if (is_free) return true;
    rect->x = node->is_open ? node->rect.x + 12 : rect_center(node->rect).x - rect->w / 2;
    rect->y = node->rect.y - (node->is_open ? 36.0f : 50.0f);
    const NodeBox *above = &self->nodes[column->first + (node == &self->nodes[column->first])];
    return column->count == 2 &&
           rect->w <= column->width + (self->is_portrait ? FIGURE_BLEED : 0) &&
           rect->y >= rect_bottom(above->rect) + node_notes_height(self, above) + 4;
}

/* Draws the claimed slots of a primary that is below another claimant of the same slots, if they form one range. */
static void draw_claim(const Cluster *self, const NodeBox *node)
{
    const HostModel *host_model = cluster_host_model(self, node->look.host);
    if (node->row == 0 || self->zone_count > 0 || !self->has_bar || self->is_overview ||
        !node_has_rival(self, node))
        return;
    const uint64_t *slots = bitpool_words(self->model->state.slots, host_model->slots);
    uint32_t first = bitset_next(slots, SLOT_COUNT, 0),
             end = bitset_next_clear(slots, SLOT_COUNT, first);
    char label[40];
    snprintf(label, sizeof(label), "claims %u\xE2\x80\x93%u", first, end - 1);
    RangeLook look = {node->look.host,
                      (uint16_t)first,
                      (uint16_t)(end - 1),
                      node->look.shard,
                      RANGE_PLANNED,
                      label,
                      true,
                      ALIGN_CENTER};
    Rect rect = {
        0, 0, diagram_text_width(self->diagram, (TextStyle){.size = TEXT_SIZE_SMALL}, label) + 24,
        30};
    if (end - first != host_model->slot_count || !place_claim(self, node, &rect)) return;
    diagram_range(self->diagram, look, rect)->kind = OBJECT_SHAPE;
    description_add_text(&self->diagram->description, TOPIC_KEYS, "%s also claims slots %u to %u.",
                         describe_host(self->model, node->look.host), first, end - 1);
}

void cluster_draw_nodes(const Cluster *self)
{
    for (uint32_t i = 0; i < self->node_count; i++) draw_link(self, &self->nodes[i]);
    for (uint32_t i = 0; i < self->node_count; i++) {
        const NodeBox *node = &self->nodes[i];
        draw_node(self, node);
        if (node->is_open) cluster_draw_keys(self, node);
        node_notes_draw(self, node);
        draw_claim(self, node);
    }

    node_notes_draw_refusal(self);
}
