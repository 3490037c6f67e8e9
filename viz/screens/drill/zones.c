/* zones.c -- draws the map of a drill: a band for each zone, a column for each shard, and the matrix of node pairs. */
#include "viz/screens/drill/screen.h"

#include "viz/ui/rect.h"

#include <math.h>
#include <string.h>

#define INFERRED_FADE 0.3f
#define NAMED_RADIUS  12.0f /* the least that has room for any two digits */

/* The digits at the end of "n36", or the whole name. */
static const char *short_name(const char *name)
{
    size_t size = strlen(name), at = size;
    while (at > 0 && name[at - 1] >= '0' && name[at - 1] <= '9') at--;
    return at < size ? name + at : name;
}

static void draw_number(Diagram *figure, Point center, uint32_t place)
{
    const Theme *colors = &figure->colors;
    draw_disc(&figure->list, center, 13, colors->danger, stroke_solid(colors->stage, 2));
    diagram_label(figure, center,
                  (TextStyle){TEXT_SIZE_DENSE, WEIGHT_BOLD, .align = ALIGN_CENTER,
                              .color = colors->danger_ink, .on = colors->danger},
                  "%u", place + 1);
}

/* --- zones --- */

/* Returns the weak place of a zone that has too many primaries, or DRILL_NONE. */
static uint32_t place_of_zone(const DrillScreen *board, const DrillScreenZone *zone)
{
    for (uint32_t i = 0; i < board->drill.weak; i++) {
        const WeakPlace *place = &board->drill.places.items[i];
        if (place->kind == PLACE_MAJORITY && place->fault == zone->fault) return i;
    }
    return DRILL_NONE;
}

static void draw_zone(const DrillScreen *board, ResultsPage *page, const DrillScreenZone *zone)
{
    Diagram *figure = &page->figure;
    const Theme *colors = &figure->colors;
    Rect band = zone->band;
    Point at = {band.x + 12, rect_center(band).y};
    uint32_t weak = place_of_zone(board, zone);
    bool is_chosen = drill_screen_selects(board, DRILL_SCREEN_FAULT, zone->fault);
    diagram_object(figure, OBJECT_SHAPE, HOST_NONE, zone->name);
    draw_rect(&figure->list, band, 10, colors->panel,
              weak != DRILL_NONE ? stroke_solid(colors->danger_text, 1.75f)
              : is_chosen        ? stroke_solid(colors->text2, 1.5f)
                                 : STROKE_NONE);
    if (weak != DRILL_NONE) draw_number(figure, (Point){rect_right(band) - 18, band.y + 18}, weak);
    if (zone->fault != DRILL_NONE)
        hit_add(&page->surface.hits, band, DRILL_SCREEN_FAULT, zone->fault);
    if (zone->name[0] == '\0' || band.h < 20) return;
    bool has_room = band.h > 76;
    TextStyle style = {TEXT_SIZE_DENSE, WEIGHT_SEMIBOLD, .width = DRILL_ZONE_NAMES - 14};
    diagram_label(figure, (Point){at.x, at.y - (has_room ? 12.0f : 0)}, style, "%s%s",
                  strncmp(zone->name, "zone", 4) == 0 ? "" : "zone ", zone->name);
    if (!has_room || zone->fault == DRILL_NONE) return;
    bool is_survived = fault_is_survived(&board->drill.faults.items[zone->fault]);
    (is_survived ? symbol_success : symbol_error)(figure, (Point){at.x + 10, at.y + 16}, 10);
}

/* --- shards --- */

/* Returns the weak place that a node belongs to, or DRILL_NONE. A finding during an operation belongs to none: it names
 * the node that crashes in one of its runs, and not the one that is harmed. */
static uint32_t place_of(const DrillScreen *board, uint32_t node)
{
    for (uint32_t i = 0; i < board->drill.weak && !board->cluster.is_during; i++) {
        const WeakPlace *place = &board->drill.places.items[i];
        if (place->nodes[0] == node || (place->nodes[1] == node && place->kind != PLACE_OPEN))
            return i;
    }
    return DRILL_NONE;
}

static Rect capsule_of(const DrillScreen *board, uint32_t shard)
{
    Rect rect = {0};
    float top = INFINITY, bottom = -INFINITY, x = 0,
          pad = board->radius + fminf(7, board->pitch * 0.08f);
    for (uint32_t i = 0; i < board->cluster.nodes.count; i++) {
        if (board->cluster.nodes.items[i].shard != shard) continue;
        Point at = board->nodes.items[i];
        top = fminf(top, at.y);
        bottom = fmaxf(bottom, at.y);
        x = at.x;
    }
    if (bottom >= top) rect = (Rect){x - pad, top - pad, 2 * pad, bottom - top + 2 * pad};
    return rect;
}

static uint32_t place_of_shard(const DrillScreen *board, uint32_t shard)
{
    uint32_t place = DRILL_NONE;
    for (uint32_t i = 0; i < board->cluster.nodes.count && place == DRILL_NONE; i++)
        if (board->cluster.nodes.items[i].shard == shard) place = place_of(board, i);
    return place;
}

static void draw_capsules(const DrillScreen *board, ResultsPage *page, bool weak)
{
    const Theme *colors = &page->figure.colors;
    for (uint32_t shard = 0; shard < board->cluster.shards; shard++) {
        uint32_t place = place_of_shard(board, shard);
        if ((place != DRILL_NONE) != weak) continue;
        Rect rect = capsule_of(board, shard);
        bool chosen = drill_screen_selects(board, DRILL_SCREEN_PLACE, place);
        Stroke edge = weak ? stroke_solid(colors->danger_text, chosen ? 3.5f : 1.75f)
                           : stroke_solid(colors->line2, 1.25f);
        draw_rect(&page->figure.list, rect, fminf(rect.w, rect.h) / 2, colors->panel, edge);
        if (weak) hit_add(&page->surface.hits, rect, DRILL_SCREEN_PLACE, place);
    }
}

/* Puts the number of each weak place below its shard. Those of one shard stand in a row. */
static void draw_numbers(const DrillScreen *board, Diagram *figure)
{
    for (uint32_t shard = 0; shard < board->cluster.shards && !board->cluster.is_during; shard++) {
        Rect capsule = capsule_of(board, shard);
        Point at = {rect_center(capsule).x, rect_bottom(capsule) + 10};
        for (uint32_t i = 0; i < board->drill.weak; i++) {
            uint32_t node = board->drill.places.items[i].nodes[0];
            if (node == DRILL_NONE || board->cluster.nodes.items[node].shard != shard) continue;
            /* In a dense map, the numbers of many weak places would cover each other. */
            if (board->pitch < 26 && i >= 5 && !drill_screen_selects(board, DRILL_SCREEN_PLACE, i))
                continue;
            draw_number(figure, at, i);
            at.x += 24;
        }
    }
}

/* --- nodes --- */

static void draw_node(const DrillScreen *board, Diagram *figure, uint32_t index)
{
    const DrillNode *node = &board->cluster.nodes.items[index];
    const Theme *colors = &figure->colors;
    DrawList *list = &figure->list;
    Point at = board->nodes.items[index];
    float radius = board->radius;
    TextStyle style = {TEXT_SIZE_DENSE, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER};
    if (!node->runs) {
        draw_disc(list, at, radius, COLOR_NONE, stroke_dashed(colors->danger_text, 1.75f, 3, 3));
        style.color = colors->danger_text;
    } else if (node->is_primary && node->slots > 0) {
        style.on = colors->neutral[index % 2 + 1];
        draw_rect(list, diagram_box(at, at, radius), radius * 0.35f, style.on, STROKE_NONE);
    } else {
        draw_disc(list, at, radius, colors->stage,
                  stroke_solid(colors->neutral[3], fminf(2.5f, radius * 0.15f)));
    }
    if (drill_screen_is_marked(board, index))
        draw_disc(list, at, radius + 4, COLOR_NONE, stroke_solid(colors->text, 2));
    const char *name = node->runs ? node->name : "?";
    if (radius < 20 || diagram_text_width(figure, style, name) > 2 * radius - 2)
        name = short_name(name);
    if (radius >= NAMED_RADIUS && diagram_text_width(figure, style, name) <= 2 * radius - 2)
        diagram_text(figure, at, style, name);
}

/* The two nodes of a half-moved slot have a dashed ring; a line joins them when the weak place is chosen. */
static void draw_moves(const DrillScreen *board, Diagram *figure)
{
    for (uint32_t i = 0; i < board->drill.weak; i++) {
        const WeakPlace *place = &board->drill.places.items[i];
        if (place->kind != PLACE_OPEN || place->nodes[0] == DRILL_NONE ||
            place->nodes[1] == DRILL_NONE)
            continue;
        Point a = board->nodes.items[place->nodes[0]], b = board->nodes.items[place->nodes[1]];
        Stroke dashes = stroke_dashed(figure->colors.danger_text, 2, 3, 3);
        if (drill_screen_selects(board, DRILL_SCREEN_PLACE, i))
            draw_line(&figure->list, a, b, dashes);
        draw_disc(&figure->list, a, board->radius + 4, COLOR_NONE, dashes);
        draw_disc(&figure->list, b, board->radius + 4, COLOR_NONE, dashes);
    }
}

static void draw_legend(const DrillScreen *board, Diagram *figure)
{
    const Theme *colors = &figure->colors;
    TextStyle style = {TEXT_SIZE_DENSE, .color = colors->text2};
    Point at = {rect_right(board->map) - 290, board->map.y + 12};
    const DiagramObject *size =
        diagram_label(figure, (Point){board->map.x, at.y}, style, "%u shards, %u nodes",
                      board->cluster.shards, board->cluster.nodes.count);
    description_add_text(&figure->description, TOPIC_OVERVIEW, "A map of %s, by zone", size->name);
    draw_rect(&figure->list, diagram_box(at, at, 7), 3, colors->neutral[2], STROKE_NONE);
    diagram_label(figure, (Point){at.x + 14, at.y}, style, "primary");
    draw_disc(&figure->list, (Point){at.x + 100, at.y}, 7, colors->stage,
              stroke_solid(colors->neutral[3], 2));
    diagram_label(figure, (Point){at.x + 114, at.y}, style, "replica");
    draw_rect(&figure->list, (Rect){at.x + 188, at.y - 7, 26, 14}, 7, COLOR_NONE,
              stroke_solid(colors->line2, 1.5f));
    diagram_label(figure, (Point){at.x + 222, at.y}, style, "shard");
}

/* --- pairs of nodes --- */

/* An inferred result is fainter than one that was simulated. */
static Color color_of(const DrillScreen *board, const Theme *colors, uint32_t number)
{
    if (number == DRILL_NONE) return colors->raised;
    const DrillFault *fault = &board->drill.faults.items[number];
    if (fault->failed == 0 && !fault_is_survived(fault)) return colors->raised;
    Color color = fault->failed == 0                          ? colors->line2
                  : drill_screen_has_weak_place(board, fault) ? colors->danger_text
                                                              : colors->text2;
    return fault->is_inferred ? color_mix(color, colors->stage, INFERRED_FADE) : color;
}

/* Draws the matrix of node pairs: one node gives a cell its column, and the other its row. */
static void draw_pairs(const DrillScreen *board, ResultsPage *page)
{
    Diagram *figure = &page->figure;
    const Theme *theme = &figure->colors;
    uint32_t count = board->cluster.nodes.count, side = count - 1;
    Color *colors = mem_alloc(NULL, (size_t)side * side * sizeof(*colors));
    for (uint32_t row = 1; row < count; row++) {
        for (uint32_t column = 0; column < side; column++)
            colors[(row - 1) * side + column] =
                column < row ? color_of(board, theme, drill_screen_find_pair(board, column, row))
                             : theme->stage;
    }
    draw_cells(&figure->list, (Point){board->cells.x, board->cells.y}, (uint16_t)side,
               (uint16_t)side, board->cell, colors, board->cell >= 4 ? 1 : 0, theme->stage);
    mem_free(NULL, colors, (size_t)side * side * sizeof(*colors));
    hit_add(&page->surface.hits, board->cells, DRILL_SCREEN_PAIRS, 0);
}

static void draw_pair_labels(const DrillScreen *board, Diagram *figure)
{
    Point at = {rect_right(board->cells) + 24, board->cells.y + 12};
    TextStyle style = {18, WEIGHT_SEMIBOLD, .width = rect_right(board->map) - at.x};
    diagram_label(figure, at, style, "Each cell is a crash of two nodes");
    style = (TextStyle){TEXT_SIZE_DENSE, .color = figure->colors.text2, .width = style.width};
    if (board->drill.rows[DRILL_PAIRS].inferred > 0)
        diagram_label(figure, (Point){at.x, at.y + 28}, style, "Fainter cells are inferred.");
    if (board->selection.action != DRILL_SCREEN_FAULT) return;
    const DrillFault *fault = &board->drill.faults.items[board->selection.index];
    if (fault->kind != DRILL_PAIRS) return;
    Text name = {0};
    drill_fault_text(&board->drill, fault, &name);
    style.color = COLOR_NONE;
    diagram_label(figure, (Point){at.x, at.y + 56}, style, "%s: %s%s", text_chars(&name),
                  drill_screen_outcome(fault).chars, fault->is_inferred ? " (inferred)" : "");
    text_deinit(&name);
}

void drill_screen_draw_map(const DrillScreen *board, ResultsPage *page)
{
    Diagram *figure = &page->figure;
    draw_legend(board, figure);
    for (uint32_t i = 0; i < board->zones.count; i++)
        draw_zone(board, page, &board->zones.items[i]);
    draw_capsules(board, page, false);
    draw_capsules(board, page, true);
    draw_moves(board, figure);
    for (uint32_t i = 0; i < board->cluster.nodes.count; i++) draw_node(board, figure, i);
    draw_numbers(board, figure);
    if (board->cell > 0) {
        draw_pairs(board, page);
        draw_pair_labels(board, figure);
    }
    diagram_finish(figure);
}
