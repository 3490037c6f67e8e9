/* band_links.c -- the arrows of faulty links; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include <math.h>

#define ARROWS_MAX 3U
#define FAN_HEIGHT 24.0F /* least room above the nodes for one node's link faults */

/* Draws a faulty link along `points`, with an arrowhead for each affected direction. At fraction `part` of the middle
 * segment it adds a wall symbol if the rule cuts the link or applies to one port, and otherwise a clock. */
static void draw_arrow(const Bands *self, const NetRuleState *rule, const Point points[4],
                       float part)
{
    Diagram *diagram = self->diagram;
    Point middle = point_between(points[1], points[2], part);
    ArrowStyle style = {.color = diagram->colors.danger_text, .width = 2.5F};
    diagram_arrow(diagram, 0, (Point[]){middle, points[2], points[3]}, 3, style);
    style.has_no_head = rule->oneway || rule->port != PORT_ANY;
    diagram_arrow(diagram, 0, (Point[]){middle, points[1], points[0]}, 3, style);
    Rect bricks = {middle.x - 10, middle.y - 13, 20, 26};
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "link fault");
    if (link_is_degraded(rule)) {
        symbol_waiting(diagram, middle, 12);
        return;
    }
    draw_rect(&diagram->list, rect_inset(bricks, -2, -1), 2, diagram->background, STROKE_NONE);
    for (uint32_t row = 0; row < 3; row++) {
        Rect course = {bricks.x, bricks.y + 9 * (float)row, bricks.w, 7.5F};
        draw_rect(&diagram->list, rect_take_left(&course, row == 1 ? 6 : 12), 1,
                  diagram->colors.text2, STROKE_NONE);
        draw_rect(&diagram->list, rect_take_right(&course, course.w - 2), 1, diagram->colors.text2,
                  STROKE_NONE);
    }
}

void bands_draw_faulty_link(const Bands *self, const NetRuleState *rule, Point from, Point to)
{
    draw_arrow(self, rule,
               (Point[]){from, point_between(from, to, 0.45F), point_between(from, to, 0.55F), to},
               0.5F);
}

/* Draws the arrow of a faulty link in the gap below the upper node's row. Returns false if it does not fit there. */
static bool draw_between(Bands *self, const NetRuleState *rule, const NodePlace *from,
                         const NodePlace *to, uint32_t number)
{
    const Band *band = &self->bands[from->band];
    const NodePlace *ends[] = {from, to}, *upper = from->row <= to->row ? from : to,
                    *lower = upper == from ? to : from;
    float y = rect_bottom(band->rows[upper->row]), way = to->rect.x > from->rect.x ? 0.3F : -0.3F,
          room = y - rect_bottom(upper->rect);
    if (from->band != to->band || band->rows[lower->row].y > y || room < 18 ||
        y + 14 > rect_bottom(band->body))
        return false;
    y += fminf(room - 18, 12) * (number == 2 ? -1.0F : (float)number);
    Point points[4];
    for (size_t i = 0; i < 2; i++) {
        Rect rect = ends[i]->rect;
        float x = rect_center(rect).x + (from->column == to->column ? 0
                                         : rect.y > y               ? fabsf(way)
                                         : i == 0                   ? way
                                                                    : -way) *
                                            rect.w;
        float gap = ends[i]->member->shows_flag ? 7 : 2; /* clear the PFAIL or FAIL sign */
        points[3 * i] = (Point){x, rect.y < y ? rect_bottom(rect) + gap : rect.y - 2};
        points[1 + i] = (Point){x, y};
        array_push(NULL, &self->taken,
                   (Rect){x - 8, fminf(y, points[3 * i].y), 16, fabsf(y - points[3 * i].y)});
    }
    array_push(NULL, &self->taken,
               (Rect){fminf(points[1].x, points[2].x) - 12, y - 14,
                      fabsf(points[2].x - points[1].x) + 24, 28});
    /* Place the fault's symbol halfway or a quarter along the arrow, to keep it off the replication links. */
    if (from->column == to->column && from->row != to->row)
        bands_draw_faulty_link(self, rule, points[0], points[3]);
    else draw_arrow(self, rule, points, (from->column + to->column) % 2 ? 0.5F : 0.25F);
    return true;
}

/* Returns the node at this end of a link fault, if it is the only one and both ends are in the top row; else NULL. */
static const NodePlace *find_hub(const Bands *self, const FaultEntry *entry, uint32_t end)
{
    const NodePlace *hub = NULL;
    uint32_t peers = 0;
    for (uint32_t i = 0; i < self->places.count; i++) {
        const NodePlace *place = &self->places.items[i];
        if (place->is_gap || place->band > 0 || place->row > 0) continue;
        if (bitset_has(entry->ends[end], place->member->look.host)) hub = place;
        else peers += bitset_has(entry->ends[1 - end], place->member->look.host);
    }
    return fault_end_size(entry, end) == 1 && peers == fault_end_size(entry, 1 - end) ? hub : NULL;
}

/* Draws the faulty links of one node as arrows that branch from a common line above the top row, clear of the
 * replication links. Returns false if that is not possible. */
static bool draw_fan(Bands *self, const FaultEntry *entry)
{
    uint32_t end = fault_end_size(entry, 0) > 1;
    const NodePlace *hub = find_hub(self, entry, end);
    Rect body = self->bands[0].body;
    if (!hub || hub->rect.y - body.y < FAN_HEIGHT) return false;
    float x = rect_center(hub->rect).x, y = fmaxf(body.y + 10, hub->rect.y - 32);
    Rect lane = {body.x, y - 14, body.w, 26};
    if (bands_is_taken(self, lane)) return false;
    array_push(NULL, &self->taken, lane);
    for (uint32_t i = 0; i < self->places.count; i++) {
        const NodePlace *peer = &self->places.items[i];
        if (peer == hub || !bitset_has(entry->ends[1 - end], peer->member->look.host)) continue;
        float far = rect_center(peer->rect).x,
              part = fminf(self->columns[0].width / 2 / fabsf(far - x), 0.5F);
        Point out[] = {{x, hub->rect.y - 2}, {x, y}, {far, y}, {far, peer->rect.y - 2}};
        Point in[] = {out[3], out[2], out[1], out[0]};
        draw_arrow(self, entry->rule, end == 0 ? out : in, end == 0 ? part : 1 - part);
    }
    return true;
}

static void draw_in_bands(Bands *self, const FaultEntry *entry, uint32_t *count)
{
    const Member *from = bands_whole_zone(self, entry->ends[0]),
                 *to = bands_whole_zone(self, entry->ends[1]);
    const Rect *rows = self->bands[0].rows;
    if (self->rows == ROWS_ZONES && !self->is_narrow && from && to && from != to) {
        float shift = 8 * (float)(*count)++, x = self->right + 28 + shift,
              a = rect_center(rows[from->zone]).y + shift,
              b = rect_center(rows[to->zone]).y + shift;
        draw_arrow(self, entry->rule,
                   (Point[]){{self->right + 2, a}, {x, a}, {x, b}, {self->right + 2, b}}, 0.5F);
        return;
    }
    if (self->detail == DETAIL_GROUPED || draw_fan(self, entry) ||
        *count + fault_end_size(entry, 0) * fault_end_size(entry, 1) > ARROWS_MAX)
        return;
    const NodePlace *places = self->places.items;
    for (uint32_t i = 0; i < self->places.count; i++) {
        if (places[i].is_gap || !bitset_has(entry->ends[0], places[i].member->look.host)) continue;
        for (uint32_t k = 0; k < self->places.count; k++) {
            if (k != i && !places[k].is_gap &&
                bitset_has(entry->ends[1], places[k].member->look.host))
                *count += draw_between(self, entry->rule, &places[i], &places[k], *count);
        }
    }
}

uint32_t bands_zone_below_cut(const Bands *self)
{
    const FaultEntry *entry = self->faults.items;
    if (self->rows != ROWS_ZONES || self->zone_count != 3 || self->band_count > 1 ||
        self->is_narrow || self->detail == DETAIL_GROUPED || self->faults.count == 0 ||
        !entry->rule || (self->faults.count > 1 && entry[1].rule) || !rule_cuts(entry->rule) ||
        entry->rule->oneway || entry->rule->port != PORT_ANY)
        return 0;
    const Member *from = bands_whole_zone(self, entry->ends[0]),
                 *to = bands_whole_zone(self, entry->ends[1]);
    if (!from || !to || (from->zone != 1) == (to->zone != 1)) return 0;
    return from->zone > to->zone ? from->zone : to->zone;
}

/* Draws a wall between two of three zones, and an arrow around it, since the outer zones still reach each other. */
static void draw_zone_cut(const Bands *self, uint32_t below)
{
    Diagram *diagram = self->diagram;
    const Band *band = self->bands;
    float x = self->right + 30, middle = band->rows[below].y - BAND_ZONE_CUT / 2;
    diagram_partition(diagram, (Rect){band->header.x, middle - BAND_ZONE_CUT / 2,
                                      self->right - band->header.x, BAND_ZONE_CUT});
    for (uint32_t zone = 0; zone < 3; zone += 2) {
        float y = rect_center(band->rows[zone]).y;
        diagram_arrow(diagram, 0, (Point[]){{x, middle}, {x, y}, {self->right + 2, y}}, 3,
                      (ArrowStyle){.width = 2.5F});
    }
    symbol_success(diagram, (Point){x, middle}, 11);
}

void bands_draw_faulty_links(Bands *self)
{
    uint32_t below = bands_zone_below_cut(self);
    if (below > 0) {
        draw_zone_cut(self, below);
        return;
    }
    for (uint32_t i = 0, arrows = 0; i < self->faults.count && arrows < ARROWS_MAX; i++) {
        if (self->faults.items[i].rule) draw_in_bands(self, &self->faults.items[i], &arrows);
    }
}
