/* network.c -- draws the sides of a partition, zones and faulty links; see cluster.h. */
#include "viz/figures/cluster/cluster.h"

#include "viz/figures/cluster/node_notes.h"
#include "viz/figures/cluster/remarks.h"
#include "viz/figures/cluster/zone_label.h"
#include "viz/figures/cluster/describe.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define ZONE_LABEL_WIDTH 132.0f
#define ZONE_LABEL_LEAST 96.0f
#define RADIUS           16.0f
#define CLOCK_RADIUS     12.0F
#define CUTS_MAX         3u /* most cut links drawn, other than between primary and replica */

/* --- islands --- */

static bool has_nodes(const Cluster *self, uint32_t side)
{
    for (uint32_t i = 0; i < self->column_count; i++) {
        if (self->columns[i].side == side) return true;
    }
    return false;
}

/* Writes the longest caption of a partition side that fits, from "Minority: reaches 1 of 3 primaries" to "Minority".
 * Each side counts by its own node table, so the numbers of two sides need not add up. */
static void quorum_text(const Cluster *self, const Side *side, TextStyle style,
                        char text[OBJECT_TEXT_SIZE])
{
    const Island *island = &self->model->islands.items[side->island];
    const char *word = island->has_majority                 ? "Majority"
                       : 2 * island->voters == island->size ? "Half"
                                                            : "Minority";
    for (int form = 0; form < 3; form++) {
        if (form == 2) snprintf(text, OBJECT_TEXT_SIZE, "%s", word);
        else
            snprintf(text, OBJECT_TEXT_SIZE, "%s: reaches %u of %u%s", word, island->voters,
                     island->size, form == 0 ? " primaries" : "");
        if (diagram_text_width(self->diagram, style, text) <= side->bar.w) return;
    }
    text[0] = '\0';
}

static Point caption_place(const Cluster *self, const Side *side)
{
    return (Point){side->bar.x,
                   rect_bottom(side->rect) - (cluster_is_vertical(self) ? 17.0f : 20.0f)};
}

/* Returns the zone that all nodes of a partition side are in, or "". */
static const char *common_zone(const Cluster *self, const Side *side)
{
    const char *zone = NULL;
    for (const NodeBox *node = self->nodes; node < self->nodes + self->node_count; node++) {
        if (cluster_side(self, node) != side) continue;
        const char *own = cluster_process(self, node->look.host)->zone;
        if (zone && strcmp(zone, own) != 0) return "";
        zone = own;
    }
    return zone ? zone : "";
}

static void describe_zone(const Cluster *self, const NodeBox *node)
{
    const char *zone = cluster_process(self, node->look.host)->zone;
    if (zone[0])
        description_add(
            &self->diagram->description,
            (Statement){TOPIC_NODES, node->look.name, "is in zone", "are in zone", .object = zone});
}

static void draw_caption(const Cluster *self, const Side *side)
{
    Diagram *diagram = self->diagram;
    const Model *model = self->model;
    const Island *island = &model->islands.items[side->island];
    TextStyle style = {.weight = WEIGHT_SEMIBOLD, .color = diagram->colors.text2};
    Point at = caption_place(self, side);
    char text[OBJECT_TEXT_SIZE] = "", name[ISLAND_NAME_SIZE];
    bool is_observed =
        island->observer != HOST_NONE && self->group_of[island->observer] == side->group;
    bool has_groups = false;
    for (uint32_t i = 0; i < self->side_count; i++)
        has_groups = has_groups || self->sides[i].group > 0;
    if (has_groups) {
        snprintf(text, sizeof(text), "Cluster %u", side->group + 1);
    } else if (is_observed && island->size > 0 && !cluster_hides(self, "quorum")) {
        quorum_text(self, side, style, text);
        cluster_describe_quorum(diagram, model, island->observer, island->voters, island->size);
    }
    style.width = side->bar.w;
    diagram_label(diagram, at, style, "%s", text);
    if (has_groups || cluster_hides(self, "zones")) return;
    if (is_observed && cluster_process(self, island->observer)->zone[0])
        model_island_name(model, side->island, name);
    else snprintf(name, sizeof(name), "%s", common_zone(self, side));
    if (!name[0]) return;
    float used = diagram_text_width(diagram, style, text);
    style =
        (TextStyle){.size = TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = diagram->colors.text3};
    if (used + 24 + diagram_text_width(diagram, style, name) > side->bar.w) return;
    diagram_label(diagram, (Point){rect_right(side->bar), at.y}, style, "%s", name);
    for (const NodeBox *node = self->nodes; node < self->nodes + self->node_count; node++)
        if (cluster_side(self, node) == side) describe_zone(self, node);
}

/* Whether any node on partition side `from` can send to a node on side `to`. */
static bool can_send(const Cluster *self, uint32_t from, uint32_t to)
{
    for (uint32_t a = 0; a < self->node_count; a++) {
        for (uint32_t b = 0; b < self->node_count; b++) {
            if (cluster_side_of(self, &self->nodes[a]) == from &&
                cluster_side_of(self, &self->nodes[b]) == to &&
                state_reachable(&self->model->state, self->nodes[a].look.host,
                                self->nodes[b].look.host))
                return true;
        }
    }
    return false;
}

void cluster_describe_sides(const Cluster *self)
{
    FigureText names[CLUSTER_SIDES_MAX];
    bool is_split = false;
    for (uint32_t i = 1; i < self->side_count; i++)
        is_split = is_split || self->sides[i].island != self->sides[0].island;
    for (uint32_t i = 0; i < self->side_count && self->side_count > 1; i++) {
        uint64_t hosts[BITSET_WORDS_HOSTS] = {0};
        for (const NodeBox *node = self->nodes; node < self->nodes + self->node_count; node++)
            if (cluster_side_of(self, node) == i) bitset_add(hosts, node->look.host);
        names[i] = cluster_names(self->model, hosts);
        for (uint32_t k = 0; k < self->client_count && is_split; k++) {
            if (self->clients[k].side == i && self->clients[k].look.host < HOSTS_MAX)
                bitset_add(hosts, self->clients[k].look.host);
        }
        cluster_describe_side(self->diagram, self->model, hosts,
                              is_split ? i : self->sides[i].group, !is_split);
        bool is_open = i > 0 && can_send(self, i - 1, i);
        if (i > 0 && is_open != can_send(self, i, i - 1))
            cluster_describe_link(self->diagram, names[i - !is_open].chars,
                                  names[i - is_open].chars, true, NULL);
    }
}

bool cluster_client_crosses(const Cluster *self)
{
    for (uint32_t i = 0; i < self->client_count; i++) {
        const ClientBox *client = &self->clients[i];
        for (uint32_t k = 0; k < self->node_count && client->look.host != HOST_NONE; k++) {
            const NodeBox *node = &self->nodes[k];
            if (cluster_side_of(self, node) != client->side &&
                model_reachable(self->model, client->look.host, node->look.host))
                return true;
        }
    }
    return false;
}

/* Draws a brick wall to the right of a partition side. It leaves a gap at the top for clients that reach both sides,
 * and at the bottom for an arrow in the direction that a one-way cut leaves open. */
static void draw_partition(const Cluster *self, uint32_t left)
{
    Diagram *diagram = self->diagram;
    Rect side = self->sides[left].rect;
    float middle = (rect_right(side) + self->sides[left + 1].rect.x) / 2;
    Rect rect = {middle - self->partition_width / 2, side.y, self->partition_width, side.h};
    if (cluster_client_crosses(self)) rect_take_top(&rect, self->sides[left].bar.y - side.y - 8);
    bool rightwards = can_send(self, left, left + 1), leftwards = can_send(self, left + 1, left);
    if (rightwards == leftwards) {
        diagram_partition(diagram, rect);
        return;
    }
    float y = rect_center(rect_take_bottom(&rect, 44)).y + 2,
          reach = (rightwards ? 1.0f : -1.0f) * (rect.w / 2 + 14);
    diagram_partition(diagram, rect);
    Point open[] = {{middle - reach, y}, {middle + reach, y}};
    diagram_arrow(diagram, 0, open, 2, (ArrowStyle){.width = 4});
}

/* Draws a brick wall below a partition side in portrait, with gaps for crossing clients and for a one-way arrow. */
static void draw_level_partition(const Cluster *self, uint32_t upper)
{
    Rect side = self->sides[upper].rect;
    float middle = (rect_bottom(side) + self->sides[upper + 1].rect.y) / 2;
    Rect rect = {side.x, middle - self->partition_width / 2, side.w, self->partition_width};
    if (cluster_client_crosses(self)) rect_take_right(&rect, 2 * FIGURE_BLEED);
    bool downwards = can_send(self, upper, upper + 1), upwards = can_send(self, upper + 1, upper);
    if (downwards == upwards) {
        diagram_partition(self->diagram, rect);
        return;
    }
    float x = rect_take_left(&rect, 2 * FIGURE_BLEED).x + 10,
          reach = (downwards ? 1.0f : -1.0f) * (rect.h / 2 + 8);
    diagram_partition(self->diagram, rect);
    Point open[] = {{x, middle - reach}, {x, middle + reach}};
    diagram_arrow(self->diagram, 0, open, 2, (ArrowStyle){.width = 4});
}

/* --- zones --- */

static TextStyle zone_style(const Cluster *self)
{
    return (TextStyle){.size = self->is_portrait ? TEXT_SIZE_LABEL : 24, .weight = WEIGHT_BOLD};
}

static FigureText zone_name(const Cluster *self, uint32_t row)
{
    TextStyle style = zone_style(self);
    style.width = ZONE_LABEL_WIDTH - 8;
    return zone_label(self->diagram, style, self->zones, self->zone_count, row);
}

float cluster_zone_label_width(const Cluster *self)
{
    float width = 0;
    for (uint32_t row = 0; row < self->zone_count; row++) {
        float own =
            diagram_text_width(self->diagram, zone_style(self), zone_name(self, row).chars) + 8;
        width = fmaxf(width, self->is_portrait ? fmaxf(own, ZONE_LABEL_LEAST) : ZONE_LABEL_WIDTH);
    }
    return fminf(width, ZONE_LABEL_WIDTH);
}

static bool is_zone_down(const Cluster *self, uint32_t row)
{
    for (uint32_t i = 0; i < self->node_count; i++) {
        if (self->nodes[i].row == row && !self->nodes[i].look.is_down) return false;
    }
    return true;
}

static void draw_zone(const Cluster *self, uint32_t row)
{
    Diagram *diagram = self->diagram;
    const Theme *colors = &diagram->colors;
    const Rows *rows = &self->sides[0].rows;
    float padding = (rows->y[1] - rows->y[0] - rows->height[0]) / 2 - 3;
    Rect rect = {self->sides[0].rect.x, rows->y[row] - padding, self->sides[0].rect.w,
                 rows->height[row] + 2 * padding};
    bool is_down = is_zone_down(self, row);
    FigureText name = zone_name(self, row);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, name.chars);
    draw_rect(&diagram->list, rect, RADIUS, is_down ? COLOR_NONE : colors->hull1,
              stroke_solid(is_down ? colors->danger_text : colors->line, is_down ? 2 : 1));
    TextStyle style = zone_style(self);
    style.color = is_down ? colors->danger_text : colors->text;
    style.width = cluster_zone_label_width(self) - 8;
    Point at = {rect.x + 20, rect_center(rect).y - (is_down ? 13.0f : 0.0f)};
    if (self->is_portrait && cluster_ballots_height(self) > 0) at.y -= is_down ? 20 : 12;
    diagram_label(diagram, at, style, "%s", name.chars);
    if (is_down)
        diagram_label(diagram, (Point){at.x, at.y + 28}, (TextStyle){.color = colors->danger_text},
                      "down");
}

void cluster_draw_backgrounds(const Cluster *self)
{
    Diagram *diagram = self->diagram;
    for (uint32_t row = 0; row < self->zone_count; row++) draw_zone(self, row);
    for (uint32_t i = 0; i < self->node_count && self->zone_count > 0; i++)
        describe_zone(self, &self->nodes[i]);
    cluster_describe_sides(self);
    for (uint32_t i = 0; i < self->side_count && self->side_count > 1; i++) {
        const Side *side = &self->sides[i];
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "side");
        diagram->background = diagram->colors.hull1;
        draw_rect(&diagram->list, side->rect, RADIUS, diagram->background,
                  stroke_solid(diagram->colors.line, 1));
        if (!self->is_overview && side->has_caption && has_nodes(self, i)) draw_caption(self, side);
        if (i + 1 == self->side_count || side->island == side[1].island) continue;
        if (cluster_is_vertical(self)) draw_level_partition(self, i);
        else draw_partition(self, i);
    }
}

/* --- faulty links --- */

/* Beside the terminal, a cut link is drawn this far above the replicas, to clear the labels below the primaries. */
#define LOW_CUT       14.0F
#define BRICKS_HEIGHT 36.0F
#define THIN_WALL     10.0F

static void draw_bricks(const Cluster *self, Point at, Point size)
{
    Rect rect = {at.x - size.x / 2, at.y - size.y / 2, size.x, size.y};
    diagram_object(self->diagram, OBJECT_SHAPE, HOST_NONE, "cut");
    draw_rect(&self->diagram->list, rect_inset(rect, -3, -3), 3, self->diagram->background,
              STROKE_NONE);
    diagram_partition(self->diagram, rect);
}

/* The line of a faulty link, which runs between the rows of nodes. */
typedef struct LinkLine {
    Point points[4], symbol;
    bool is_low;
} LinkLine;

static LinkLine line_between(const Cluster *self, const NodeBox *from, const NodeBox *to,
                             uint32_t number)
{
    const NodeBox *ends[] = {from, to};
    uint32_t row = from->row < to->row ? from->row : to->row;
    const Rows *rows = &cluster_side(self, from)->rows;
    bool has_gap = self->row_count > 1 && rows->height[0] > 0 && rows->height[1] > 0;
    if (!has_gap) row = 0;
    else if (row + 1 == self->row_count) row--;
    float below = rows->y[row] + rows->height[row];
    float room = has_gap ? rows->y[row + 1] - below : fminf(rows->bottom - below, 100);
    float part = from->row != to->row ? 0.5f : from->row == row ? 0.3f : 0.7f;
    if (!has_gap) part = 0.6f; /* pass below the texts under the nodes */
    float y = below + room * part + 6 * (float)number,
          way = to->rect.x > from->rect.x ? 1.0f : -1.0f;
    LinkLine line = {.is_low = has_gap && self->input->terminal};
    if (line.is_low) y = below + room - LOW_CUT - 3 * (float)number;
    Point *points = line.points;
    for (size_t i = 0; i < 2; i++) {
        Rect rect = ends[i]->rect;
        float x = rect_center(rect).x + (i == 0 ? way : -way) * rect.w * 0.32f;
        points[3 * i] = (Point){x, rect.y < y ? rect_bottom(rect) + 2 : rect.y - 2};
        points[1 + i] = (Point){x, y};
    }
    float length = fabsf(points[2].x - points[1].x);
    line.symbol = (Point){points[2].x - way * fminf(length / 2, 70 + 40 * (float)number), y};
    return line;
}

/* Moves the line between two nodes of the first row below their notes, as far as the second row allows. Returns
 * false if it still runs through them. */
static bool avoid_notes(const Cluster *self, const NodeBox *from, const NodeBox *to, LinkLine *line)
{
    const Rows *rows = &cluster_side(self, from)->rows;
    float notes[] = {node_notes_height(self, from), node_notes_height(self, to)};
    if (self->row_count < 2 || rows->height[1] <= 0 || from->row > 0 || to->row > 0 ||
        notes[0] + notes[1] <= 0)
        return true;
    float below = rows->y[0] + rows->height[0] + fmaxf(notes[0], notes[1]);
    float y = fmaxf(line->symbol.y, fminf(below + BRICKS_HEIGHT / 2 + 6, rows->y[1] - LOW_CUT));
    line->symbol.y = line->points[1].y = line->points[2].y = y;
    for (size_t i = 0; i < 2; i++)
        line->points[3 * i].y = fminf(line->points[3 * i].y + notes[i], y);
    return y >= below;
}

/* Draws a cut link as a dashed line, with an arrowhead if only that direction is cut. */
static void draw_cut(const Cluster *self, const NodeBox *from, const NodeBox *to, uint32_t number)
{
    LinkLine line = line_between(self, from, to, number);
    float left = fminf(rect_right(from->rect), rect_right(to->rect)),
          gap = fmaxf(from->rect.x, to->rect.x) - left;
    bool is_one_way = state_reachable(&self->model->state, to->look.host, from->look.host);
    /* Without room for the line, neighbours get a thin wall between them. A wall cannot show a direction. */
    if (!avoid_notes(self, from, to, &line) && !is_one_way && gap > THIN_WALL &&
        gap < from->rect.w) {
        draw_bricks(self, (Point){left + gap / 2, rect_center(from->rect).y},
                    (Point){THIN_WALL, BRICKS_HEIGHT});
        return;
    }
    ArrowStyle style = {.color = self->diagram->colors.text3,
                        .width = 2.5f,
                        .is_dashed = true,
                        .has_no_head = !is_one_way};
    diagram_arrow(self->diagram, 0, line.points, 4, style);
    draw_bricks(self, line.symbol, line.is_low ? (Point){48, 20} : (Point){24, BRICKS_HEIGHT});
}

/* Sets *part to the part of the replication link between two nodes that can take a symbol. False without a link. */
static bool find_replication_link(const Cluster *self, const NodeBox *a, const NodeBox *b,
                                  Rect *part)
{
    const NodeBox *replica = cluster_primary_of(self, a->look.host) == b->look.host ? a : b;
    const NodeBox *other = replica == a ? b : a;
    Point from, to;
    if (cluster_primary_of(self, replica->look.host) != other->look.host ||
        !cluster_link_ends(self, replica, &from, &to))
        return false;
    if (self->input->terminal && to.y - from.y > 2 * LOW_CUT)
        from = point_between(to, from, 2 * LOW_CUT / (to.y - from.y));
    *part = diagram_box(from, to, 0);
    return true;
}

/* Draws a clock on the link between two nodes, and sets *clock. Returns false if its line would cross something. */
static bool mark_link(const Cluster *self, const NetRuleState *rule, const NodeBox *from,
                      const NodeBox *to, Rect *clock)
{
    const unsigned kinds = ~(1U << OBJECT_LINK | 1U << OBJECT_FUNNEL | 1U << OBJECT_SHAPE);
    Diagram *diagram = self->diagram;
    LinkLine line = line_between(self, from, to, 0);
    Rect link;
    bool is_replication = find_replication_link(self, from, to, &link);
    Point at = is_replication ? rect_center(link) : line.symbol;
    for (size_t i = 0; i < 3 && !is_replication; i++) {
        if (diagram_covers(
                diagram, kinds,
                diagram_box(line.points[i], line.points[i + 1], i == 1 ? CLOCK_RADIUS : 1)))
            return false;
    }
    if (!is_replication)
        diagram_arrow(
            diagram, 0, line.points, 4,
            (ArrowStyle){diagram->colors.danger_text, .width = 2.5F, .has_no_head = !rule->oneway});
    *clock = diagram_box(
        at, at, is_replication ? fminf(CLOCK_RADIUS, fmaxf(link.w, link.h) / 2) : CLOCK_RADIUS);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "link fault");
    symbol_waiting(diagram, at, clock->w / 2);
    return true;
}

/* Only a link between two single nodes has a line or a clock. The words for any other name its ends. */
void cluster_draw_degraded_links(const Cluster *self)
{
    DegradedLinks links = callout_find_links(self->input);
    diagram_focus(self->diagram, true);
    for (DegradedLink *link = links.items; link < links.items + links.count; link++) {
        const NetRuleState *rule = &link->rule;
        const NodeBox *from = cluster_node(self, (HostId)bitset_next(rule->from, HOSTS_MAX, 0)),
                      *to = cluster_node(self, (HostId)bitset_next(rule->to, HOSTS_MAX, 0));
        if (from || to) link->anchor = (from ? from : to)->rect;
        if (from && to && from != to && cluster_side(self, from) == cluster_side(self, to) &&
            bitset_count(rule->from, BITSET_WORDS_HOSTS) +
                    bitset_count(rule->to, BITSET_WORDS_HOSTS) ==
                2)
            link->is_marked = mark_link(self, rule, from, to, &link->anchor) && !rule->oneway;
    }
    callout_on_links(self->diagram, self->input, &links);
}

void cluster_draw_cuts(const Cluster *self)
{
    const TraceState *state = &self->model->state;
    uint32_t count = 0;
    diagram_focus(self->diagram, true);
    for (uint32_t i = 0; i < self->node_count && state->rules.count > 0; i++) {
        for (uint32_t k = 0; k < i; k++) {
            const NodeBox *a = &self->nodes[k], *b = &self->nodes[i];
            if (cluster_side_of(self, a) != cluster_side_of(self, b) || a->look.is_down ||
                b->look.is_down)
                continue;
            Rect link;
            if (model_reachable(self->model, a->look.host, b->look.host)) continue;
            bool is_open = state_reachable(state, a->look.host, b->look.host);
            if (count < CUTS_MAX)
                cluster_describe_link(
                    self->diagram, (is_open ? b : a)->look.name, (is_open ? a : b)->look.name,
                    is_open || state_reachable(state, b->look.host, a->look.host), NULL);
            if (find_replication_link(self, a, b, &link)) {
                draw_bricks(self, rect_center(link), (Point){48, link.h > 56 ? 40 : 20});
                continue;
            }
            if (count < CUTS_MAX) draw_cut(self, is_open ? b : a, is_open ? a : b, count);
            count++;
        }
    }
    if (count <= CUTS_MAX || self->is_overview) return;
    TextStyle style = {
        .size = TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = self->diagram->colors.text2};
    const Rows *rows = &self->sides[self->side_count - 1].rows;
    Point at = {rect_right(self->area), rows->bottom - 10};
    if (rows->y[self->row_count - 1] + rows->height[self->row_count - 1] > at.y - 12)
        at.y = self->area.y + 10;
    diagram_label(self->diagram, at, style, "%u more cut link%s", count - CUTS_MAX,
                  count == CUTS_MAX + 1 ? "" : "s");
}
