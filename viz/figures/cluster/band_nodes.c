/* band_nodes.c -- draws each shard's nodes, their replication links and the link to their slots; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "viz/figures/cluster/cluster.h"

#include "viz/figures/cluster/figure.h"

#include <math.h>

#define ARROW_LEAST 14.0F /* a shorter replication link has no arrowhead */

/* Draws the tapering link from a slot range to its owner. If the rows are zones, it runs straight down through them. */
static void draw_funnel(const Bands *self, const NodePlace *place)
{
    Diagram *diagram = self->diagram;
    const Band *band = &self->bands[place->band];
    Rect range = band->ranges[place->column], node = place->rect;
    if (range.w <= 0) return;
    Rect mouth = {node.x + node.w * 0.08F, node.y + 2, node.w * 0.84F, 0};
    if (self->rows == ROWS_ZONES) {
        float margin = fminf(fmaxf((self->columns[place->column].width - node.w) / 2 - 3, 1), 7);
        mouth = (Rect){node.x - margin, band->rows[0].y, node.w + 2 * margin,
                       rect_bottom(node) + 4 - band->rows[0].y};
    }
    bool is_harm = band->states[place->column] >= SERVICE_WAITING &&
                   (place->is_gap || place->member->is_silent ||
                    (diagram->palette.by_position &&
                     bands_is_cause(self, band, self->columns[place->column].shard)));
    DiagramObject *object = diagram_object(diagram, OBJECT_FUNNEL, HOST_NONE, "");
    object->host = place->member->look.host;
    object->id += place->member->look.shard;
    object->zoom = bands_zoom_of(self, self->columns[place->column].shard);
    Color hue = is_harm ? diagram->colors.danger_text : bands_column_hue(self, place->column);
    symbol_funnel(diagram, range, mouth,
                  color_alpha(hue, mouth.h > 0 || !place->is_named ? 0.2F : 0.3F));
}

static bool is_replicating(const Bands *self, const Member *replica)
{
    const Model *model = self->model;
    const Member *primary =
        bands_member(self, figure_host_of(model, model->hosts.items[replica->look.host].primary));
    return primary && !primary->look.is_down && !primary->is_silent && !replica->is_silent &&
           bands_process(self, replica)->repl == REPL_CONNECTED &&
           cluster_stream_passes(model, primary->look.host, replica->look.host);
}

/* Draws a replication link. Only one straight from the primary has an arrowhead, lest replicas look like a chain. */
static void draw_link(Bands *self, const NodePlace *upper, const NodePlace *lower,
                      const NodePlace *leader)
{
    Diagram *diagram = self->diagram;
    bool points_up =
        leader ? lower->row <= leader->row : lower->member->look.role != NODE_REPLICATES;
    const NodePlace *replica = points_up ? upper : lower;
    NodeLook look = replica->member->look;
    Point from = {rect_center(upper->rect).x, rect_bottom(upper->rect) + 3},
          to = {rect_center(lower->rect).x, lower->rect.y - 3};
    from.x += fminf(fmaxf((to.x - from.x) / 3, -upper->rect.w / 3), upper->rect.w / 3);
    if (replica->is_gap || to.y - from.y < 6 || look.role != NODE_REPLICATES ||
        (bands_is_in_handover(self, upper) && bands_is_in_handover(self, lower)))
        return;
    bool is_broken = !is_replicating(self, replica->member);
    if (self->rows == ROWS_ZONES && look.is_down) return;
    if (self->rows == ROWS_ZONES && leader && !is_broken && self->detail != DETAIL_FULL) return;
    array_push(NULL, &self->taken,
               (Rect){fminf(from.x, to.x) - 8, from.y, fabsf(to.x - from.x) + 16, to.y - from.y});
    if (is_broken || (self->rows == ROWS_ROLES && lower->row == 1 && lower->is_named &&
                      to.y - from.y >= ARROW_LEAST)) {
        diagram_link(diagram, look.host, look.shard, from, to, is_broken);
    } else {
        diagram_object(diagram, OBJECT_LINK, look.host, "");
        draw_line(&diagram->list, from, to,
                  stroke_solid(diagram_stroke(diagram, look.shard), lower->is_named ? 2 : 1));
    }
}

static void draw_gap(const Bands *self, const NodePlace *place)
{
    Diagram *diagram = self->diagram;
    bool is_owner = place->row == 0;
    TextStyle style = {place->rect.h >= 60 ? 18 : TEXT_SIZE_DENSE, .align = ALIGN_CENTER,
                       .color = is_owner ? diagram->colors.danger_text : diagram->colors.text3,
                       .width = place->rect.w};
    if (place->member->least_width > 52) style.size = TEXT_SIZE_DENSE;
    diagram_object(diagram, OBJECT_SHAPE, place->member->look.host, "gap");
    draw_rect(&diagram->list, rect_inset(place->rect, 1, 1),
              place->rect.h * (place->member->look.role == NODE_REPLICATES ? 0.48F : 0.17F),
              diagram->background, stroke_dashed(style.color, 1.5F, 4, 3));
    if (place->is_named)
        diagram_text(diagram, rect_center(place->rect), style, place->member->look.name);
}

/* Draws the link from the slot bar and the replication links, for one shard's nodes on one side of a partition. */
static void draw_connections(Bands *self, const NodePlace *first, const NodePlace *end)
{
    const NodePlace *leader = NULL;
    for (const NodePlace *place = first; place < end; place++) {
        if (place->member->look.role != NODE_OWNS_SLOTS) continue;
        if (!leader || (self->rows == ROWS_ZONES && !place->member->is_replaced)) leader = place;
    }
    if (leader && self->detail != DETAIL_GROUPED) draw_funnel(self, leader);
    for (const NodePlace *place = first + 1; place < end; place++) {
        const NodePlace *upper =
            self->rows == ROWS_ROLES && self->detail != DETAIL_GROUPED ? first : place - 1;
        if (leader && leader->row == upper->row) upper = leader; /* and not a replica beside it */
        if (upper->row < place->row) draw_link(self, upper, place, leader);
    }
}

/* Draws lines between shards if neither colours nor links show which primary a replica belongs to. */
static void draw_dividers(const Bands *self)
{
    Diagram *diagram = self->diagram;
    if (self->detail != DETAIL_NAMED || self->sides.count == 1 || !diagram->palette.by_position ||
        (self->rows != ROWS_ZONES && self->rows != ROWS_SINGLE))
        return;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "dividers");
    for (const Band *band = self->bands; band < self->bands + self->band_count; band++) {
        for (uint32_t i = 1; i < self->column_count && band->side_count == 1; i++) {
            float left = self->columns[i - 1].x, right = self->columns[i].x,
                  x = self->left + (float)i * self->columns[i].width;
            if (x < left + BAND_NODE_LEAST / 2 || x > right - BAND_NODE_LEAST / 2)
                x = (left + right) / 2;
            Rect line = {roundf(x), band->body.y, 1, band->body.h - 4};
            draw_rect(&diagram->list, line, 0, color_alpha(diagram->colors.text, 0.2F),
                      STROKE_NONE);
        }
    }
}

static void draw_restarted(Diagram *diagram, const NodePlace *place)
{
    Rect rect = place->rect;
    diagram_object(diagram, OBJECT_SHAPE, place->member->look.host, CLUSTER_RESTARTED);
    if (place->is_named)
        symbol_success(diagram, (Point){rect_right(rect) - 5, rect_bottom(rect) - 4}, 9);
    else symbol_tick(diagram, rect_center(rect), rect.w * 0.3F, diagram->colors.text, 2);
}

void bands_draw_columns(Bands *self)
{
    draw_dividers(self);
    const NodePlace *places = self->places.items;
    for (uint32_t first = 0, end = 0; first < self->places.count; first = end) {
        while (end < self->places.count && places[end].column == places[first].column &&
               places[end].band == places[first].band)
            end++;
        draw_connections(self, &places[first], &places[end]);
    }
    self->link_count = self->taken.count;
    for (uint32_t i = 0; i < self->places.count; i++) {
        if (places[i].is_gap) draw_gap(self, &places[i]);
        else bands_draw_member(self, places[i].member, places[i].rect, places[i].is_named);
        Rect rect = places[i].rect;
        if (places[i].is_named && places[i].is_gap && places[i].member->shows_flag &&
            !self->is_overview)
            bands_draw_flag(self->diagram, places[i].member->flag,
                            (Point){rect_right(rect) - 5, rect_bottom(rect) - 3});
        if (!places[i].is_gap && places[i].member->is_rolled && !places[i].member->flag)
            draw_restarted(self->diagram, &places[i]);
        float badge = places[i].member->look.badge ? rect.h / 6 : 0;
        array_push(NULL, &self->taken,
                   (Rect){rect.x - badge, rect.y - badge, rect.w + badge, rect.h + badge});
    }
    bands_draw_handover_arrow(self);
}
