/* stage.c -- the stage of a drill: a band for each zone, a column for each shard, and its nodes (screen.h). */
#include "viz/screens/drill/screen.h"

#include "viz/ui/icon.h"
#include "viz/ui/label.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define NAME_LEAST 9.0f /* radius of a node that has room for its number */

/* The digits at the end of "n36", or the whole name. */
static const char *short_name(const char *name)
{
    size_t size = strlen(name), at = size;
    while (at > 0 && name[at - 1] >= '0' && name[at - 1] <= '9') at--;
    return at < size ? name + at : name;
}

/* --- zones --- */

/* What happens when it is lost, in a few words. */
static void tell_zone(const DrillScreen *board, const Ui *ui, const DrillScreenZone *zone, Point at,
                      float width)
{
    char words[80];
    if (zone->fault == DRILL_NONE) return;
    const DrillFault *fault = &board->drill.faults.items[zone->fault];
    label_draw(ui, at, ALIGN_LEFT, TYPE_LABEL, ui->theme->text3, "if it fails:");
    at.y += 22;
    if (fault_is_survived(fault)) {
        snprintf(words, sizeof(words), "recovers in %.1f s", fault->longest);
        icon_draw(ui->list, ICON_CHECK, (Point){at.x + 6, at.y - 4}, 13, ui->theme->text2);
        label_cut(ui, (Point){at.x + 20, at.y}, width - 20, TYPE_BODY_STRONG, ui->theme->text2,
                  words);
        return;
    }
    if (fault->failed == 0) snprintf(words, sizeof(words), "no result");
    else if (fault->slots > 0) snprintf(words, sizeof(words), "%u slots unserved", fault->slots);
    else snprintf(words, sizeof(words), "%s", fault->is_back ? "data loss" : "no service");
    icon_draw(ui->list, ICON_WARNING, (Point){at.x + 6, at.y - 4}, 13, ui->theme->danger_text);
    label_cut(ui, (Point){at.x + 20, at.y}, width - 20, TYPE_BODY_STRONG, ui->theme->danger_text,
              words);
}

/* The weak place that a whole zone is: too many primaries. DRILL_NONE */
static uint32_t place_of_zone(const DrillScreen *board, const DrillScreenZone *zone)
{
    for (uint32_t i = 0; i < board->drill.weak; i++) {
        const WeakPlace *place = &board->drill.places.items[i];
        if (place->kind == PLACE_MAJORITY && place->fault == zone->fault) return i;
    }
    return DRILL_NONE;
}

static void draw_zone(const DrillScreen *board, const Ui *ui, uint32_t index)
{
    const DrillScreenZone *zone = &board->zones.items[index];
    char words[40];
    Rect band = zone->band;
    uint32_t weak = place_of_zone(board, zone);
    draw_rect(ui->list, band, 10, ui->theme->panel,
              weak == DRILL_NONE ? STROKE_NONE : stroke_solid(ui->theme->danger_text, 1.75f));
    if (weak != DRILL_NONE)
        drill_screen_number(ui, (Point){band.x + band.w - 22, band.y + 22}, 11, weak);
    if (zone->fault != DRILL_NONE) ui_hit(ui, band, (Action){DRILL_SCREEN_ZONE, index});
    if (zone->name[0] == '\0') return;
    bool has_word = strncmp(zone->name, "zone", 4) == 0;
    snprintf(words, sizeof(words), "%s%s", has_word ? "" : "zone ", zone->name);
    float left = band.x + 20, width = (board->projector ? 100 : 164);
    float top = band.y + band.h / 2 - (band.h > 76 && !board->projector ? 18 : -5);
    label_cut(ui, (Point){left, top}, width, TYPE_VALUE, ui->theme->text, words);
    if (band.h > 76 && !board->projector)
        tell_zone(board, ui, zone, (Point){left, top + 20}, width);
}

/* --- shards --- */

/* The weak place that a node belongs to; DRILL_NONE. */
static uint32_t place_of(const DrillScreen *board, uint32_t node)
{
    for (uint32_t i = 0; i < board->drill.weak; i++) {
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
          pad = board->radius + fminf(7, board->pitch * 0.13f);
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

static void draw_capsules(const DrillScreen *board, const Ui *ui, bool weak)
{
    for (uint32_t shard = 0; shard < board->cluster.shards; shard++) {
        uint32_t place = DRILL_NONE;
        for (uint32_t i = 0; i < board->cluster.nodes.count && place == DRILL_NONE; i++)
            if (board->cluster.nodes.items[i].shard == shard) place = place_of(board, i);
        if ((place != DRILL_NONE) != weak) continue;
        Rect rect = capsule_of(board, shard);
        bool chosen = weak && place == board->place && board->kind < 0;
        Stroke edge = weak ? stroke_solid(ui->theme->danger_text, chosen ? 3 : 1.75f)
                           : stroke_solid(ui->theme->line2, 1.25f);
        draw_rect(ui->list, rect, fminf(rect.w, rect.h) / 2, ui->theme->panel, edge);
        if (weak) ui_hit(ui, rect, (Action){DRILL_SCREEN_PLACE, place});
    }
}

/* --- nodes --- */

static void draw_node(const DrillScreen *board, const Ui *ui, uint32_t index)
{
    const DrillNode *node = &board->cluster.nodes.items[index];
    const Theme *theme = ui->theme;
    Point at = board->nodes.items[index];
    float radius = board->radius;
    bool marked = drill_screen_is_marked(board, index), numbered = radius >= NAME_LEAST;
    Color ink = theme->text;
    if (!node->runs) {
        draw_disc(ui->list, at, radius, COLOR_NONE, stroke_dashed(theme->danger_text, 1.75f, 3, 3));
        ink = theme->danger_text;
    } else if (node->is_primary && node->slots > 0) {
        Rect square = {at.x - radius, at.y - radius, 2 * radius, 2 * radius};
        draw_rect(ui->list, square, radius * 0.35f, theme->neutral[index % 2 + 1], STROKE_NONE);
    } else {
        Stroke edge = stroke_solid(theme->neutral[3], fminf(2.5f, radius * 0.3f));
        draw_disc(ui->list, at, radius, theme->stage, edge);
    }
    if (marked) draw_disc(ui->list, at, radius + 4, COLOR_NONE, stroke_solid(theme->text, 2));
    if (!numbered) return;
    TypeStyle style = type_style(TYPE_TOKEN, board->projector);
    float size = fminf(style.size, radius * 0.95f);
    if (size < type_least(board->projector)) size = type_least(board->projector);
    const char *name = node->runs ? short_name(node->name) : "?";
    if (text_width(ui->metrics, style.face, size, name) > 2 * radius - 2) return;
    draw_text(ui->list, (Point){at.x, at.y + type_cap_middle(size)}, ALIGN_CENTER, style.face, size,
              ink, name);
}

/* The two nodes of a half-moved slot have a dashed ring; a line joins them when the weak place is chosen. */
static void draw_moves(const DrillScreen *board, const Ui *ui)
{
    for (uint32_t i = 0; i < board->drill.weak; i++) {
        const WeakPlace *place = &board->drill.places.items[i];
        if (place->kind != PLACE_OPEN || place->nodes[0] == DRILL_NONE ||
            place->nodes[1] == DRILL_NONE)
            continue;
        Point a = board->nodes.items[place->nodes[0]], b = board->nodes.items[place->nodes[1]];
        Stroke dashes = stroke_dashed(ui->theme->danger_text, 2, 3, 3);
        if (i == board->place) draw_line(ui->list, a, b, dashes);
        draw_disc(ui->list, a, board->radius + 4, COLOR_NONE, dashes);
        draw_disc(ui->list, b, board->radius + 4, COLOR_NONE, dashes);
    }
}

/* --- from the weak places to their cards --- */

void drill_screen_number(const Ui *ui, Point center, float radius, uint32_t place)
{
    char digits[12];
    snprintf(digits, sizeof(digits), "%u", place + 1);
    TypeStyle style = type_style(TYPE_BODY_STRONG, ui->projector);
    draw_disc(ui->list, center, radius, ui->theme->danger, stroke_solid(ui->theme->stage, 2));
    draw_text(ui->list, (Point){center.x, center.y + type_cap_middle(style.size)}, ALIGN_CENTER,
              style.face, style.size, ui->theme->danger_ink, digits);
}

static void draw_leads(const DrillScreen *board, const Ui *ui)
{
    uint32_t cards = drill_screen_card_count(board);
    for (uint32_t i = 0; i < cards; i++) {
        uint32_t node = board->drill.places.items[i].nodes[0];
        if (node == DRILL_NONE) continue;
        uint32_t shard = board->cluster.nodes.items[node].shard;
        Rect capsule = shard == DRILL_NONE ? (Rect){0} : capsule_of(board, shard);
        if (capsule.w <= 0) continue;
        Rect card = rect_column(board->cards, i, cards, 12);
        Point from = {capsule.x + capsule.w / 2, capsule.y + capsule.h};
        float turn = board->cards.y - 10 - 7 * (float)(cards - i), to = card.x + 36;
        Point bend[] = {from, {from.x, turn}, {to, turn}, {to, card.y}};
        draw_polyline(ui->list, bend, ARRAY_LENGTH(bend),
                      stroke_solid(ui->theme->danger_text, i == board->place ? 2.5f : 1.25f));
        drill_screen_number(ui, from, 11, i);
    }
}

static void draw_title(const DrillScreen *board, const Ui *ui)
{
    char words[160];
    uint32_t weak = board->drill.weak;
    float y = board->stage.y + 28;
    if (weak == 0 && board->drill.total.tried == 0)
        snprintf(words, sizeof(words), "No test has finished yet");
    else if (weak == 0 && board->drill.broken > 0)
        snprintf(words, sizeof(words), "%u runs have no result", board->drill.broken);
    else if (weak == 0)
        snprintf(words, sizeof(words), "No weak place found%s",
                 board->drill.is_finished ? "" : " yet");
    else snprintf(words, sizeof(words), "%u weak place%s", weak, weak == 1 ? "" : "s");
    float wide = label_draw(ui, (Point){board->stage.x, y}, ALIGN_LEFT, TYPE_STAGE_TITLE,
                            ui->theme->text, words);
    snprintf(words, sizeof(words), "%u shards, %u nodes", board->cluster.shards,
             board->cluster.nodes.count);
    label_draw(ui, (Point){board->stage.x + wide + 18, y}, ALIGN_LEFT, TYPE_BODY, ui->theme->text3,
               words);
    if (board->projector) return;
    float x = board->stage.x + board->stage.w - 400;
    Point at = {x, y - 5};
    draw_rect(ui->list, (Rect){at.x - 7, at.y - 7, 14, 14}, 3, ui->theme->neutral[2], STROKE_NONE);
    label_draw(ui, (Point){x + 14, y}, ALIGN_LEFT, TYPE_BODY, ui->theme->text2, "primary");
    draw_disc(ui->list, (Point){x + 92, at.y}, 7, ui->theme->stage,
              stroke_solid(ui->theme->neutral[3], 2));
    label_draw(ui, (Point){x + 106, y}, ALIGN_LEFT, TYPE_BODY, ui->theme->text2, "replica");
    draw_rect(ui->list, (Rect){x + 172, at.y - 7, 26, 14}, 7, COLOR_NONE,
              stroke_solid(ui->theme->line2, 1.5f));
    label_draw(ui, (Point){x + 206, y}, ALIGN_LEFT, TYPE_BODY, ui->theme->text2, "one shard");
    draw_rect(ui->list, (Rect){x + 290, at.y - 7, 26, 14}, 7, COLOR_NONE,
              stroke_solid(ui->theme->danger_text, 2));
    label_draw(ui, (Point){x + 324, y}, ALIGN_LEFT, TYPE_BODY_STRONG, ui->theme->danger_text,
               "weak place");
}

void drill_screen_draw_stage(const DrillScreen *board, const Ui *ui)
{
    draw_title(board, ui);
    for (uint32_t i = 0; i < board->zones.count; i++) draw_zone(board, ui, i);
    draw_capsules(board, ui, false);
    draw_capsules(board, ui, true);
    draw_moves(board, ui);
    for (uint32_t i = 0; i < board->cluster.nodes.count; i++) draw_node(board, ui, i);
    draw_leads(board, ui);
}
