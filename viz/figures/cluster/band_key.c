/* band_key.c -- draws the legend of the shapes and badges; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include <string.h>

void bands_draw_flag(Diagram *diagram, uint16_t flag, Point center)
{
    const Theme *colors = &diagram->colors;
    draw_disc(&diagram->list, center, 10, colors->text, stroke_solid(diagram->background, 2));
    diagram_text(diagram, center,
                 (TextStyle){TEXT_SIZE_DENSE, WEIGHT_BOLD, .align = ALIGN_CENTER,
                             .color = colors->ink, .on = colors->text},
                 flag == FLAG_FAIL ? "F" : "?");
}

static bool has_room(const Bands *self, Rect line)
{
    const Band *band = self->bands;
    if (self->band_count > 1 || self->detail == DETAIL_GROUPED || self->is_overview ||
        self->steps.h > 0)
        return false;
    if (self->rows == ROWS_ZONES && rect_bottom(band->rows[BAND_ROWS_MAX - 1]) > line.y)
        return false;
    return !bands_is_taken(self, line);
}

/* Sets *line to the room beside the last line of the list of faults. Returns false if there is none. */
static bool find_room_in_list(const Bands *self, Rect *line)
{
    if (self->list_height <= 0 || self->is_narrow || self->detail == DETAIL_GROUPED) return false;
    Rect last = self->faults.items[self->faults.count - 1].rect;
    *line = (Rect){self->frame.x, rect_bottom(self->frame) - last.h, self->frame.w, last.h};
    rect_take_left(line, rect_right(last) + 16);
    return last.w > 0;
}

/* Draws the words of a legend entry, and sets *symbol to the centre for its symbol. Returns false if `line` is full. */
static bool add_entry(Diagram *diagram, Rect *line, const char *text, Point *symbol)
{
    TextStyle style = {TEXT_SIZE_DENSE, .color = diagram->colors.text2};
    float width = 24 + diagram_text_width(diagram, style, text);
    if (width > line->w) return false;
    *symbol = (Point){line->x + 8, rect_center(*line).y};
    diagram_text(diagram, (Point){line->x + 23, symbol->y}, style, text);
    rect_take_left(line, width + 20);
    return true;
}

static FigureText restart_text(const Bands *self)
{
    FigureText version = {""};
    for (const Member *member = self->members.items;
         member < self->members.items + self->members.count; member++) {
        if (!member->is_rolled) continue;
        FigureText own = bands_version(self, member);
        if (!own.chars[0] || (version.chars[0] && strcmp(own.chars, version.chars) != 0))
            return bands_text("restarted");
        version = own;
    }
    return bands_text("restarted with %s", version.chars);
}

static const char *meaning_of(Badge badge)
{
    switch (badge) {
    case BADGE_NONE: break;
    case BADGE_DOWN: return "down";
    case BADGE_REFUSING: return "refusing";
    case BADGE_FROZEN: return "frozen";
    case BADGE_IMPAIRED: return "impaired";
    case BADGE_LINK: return "faulty link";
    case BADGE_LOSS: return "lost data";
    case BADGE_SUSPECTED: return "suspected";
    case BADGE_PAUSED: return "paused";
    case BADGE_STOPPED: return "stopped by plan";
    case BADGE_PROMOTED: return "promoted";
    }
    return "";
}

void bands_draw_key(const Bands *self)
{
    Diagram *diagram = self->diagram;
    Rect header = self->bands[0].header;
    Rect line = {header.x, rect_bottom(self->bands[0].body) - BAND_KEY_HEIGHT - 2, header.w,
                 BAND_KEY_HEIGHT};
    uint32_t badges = 0, flags = 0, roles[NODE_REPLICATES + 1] = {0};
    /* Show the number of nodes of each role only without a partition; only then do they add up to the running nodes. */
    bool has_counts = self->band_count == 1;
    bool has_gaps = false;
    Point at;
    if (self->key.h > 0) line = self->key;
    else if (!has_room(self, line) && !find_room_in_list(self, &line)) return;
    for (uint32_t i = 0; i < self->places.count; i++) {
        const NodePlace *place = &self->places.items[i];
        if (place->is_named && !place->member->look.hides_badge)
            badges |= 1U << place->member->look.badge;
        if (place->is_named && place->member->is_refusing) badges |= 1U << BADGE_REFUSING;
        if (place->is_named && place->member->shows_flag) flags |= place->member->flag;
        has_gaps |= place->is_gap;
        roles[place->member->look.role] += !place->member->is_replaced;
        has_counts &= !place->member->look.is_down && !place->member->is_replaced;
    }
    uint32_t primaries = roles[NODE_OWNS_SLOTS], replicas = roles[NODE_REPLICATES];
    uint32_t targets = diagram->palette.target_count;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "key");
    if (primaries > 0 &&
        add_entry(diagram, &line,
                  !has_counts
                      ? "primary"
                      : bands_text("%u primar%s", primaries, primaries == 1 ? "y" : "ies").chars,
                  &at))
        draw_rect(&diagram->list, (Rect){at.x - 7, at.y - 7, 14, 14}, 2, diagram->colors.text3,
                  STROKE_NONE);
    if (replicas > 0 &&
        add_entry(diagram, &line,
                  !has_counts ? "replica"
                              : bands_text("%u replica%s", replicas, plural_s(replicas)).chars,
                  &at))
        draw_disc(&diagram->list, at, 6.5F, COLOR_NONE, stroke_solid(diagram->colors.text3, 2));
    if (roles[NODE_WITHOUT_SLOTS] > 0 && has_counts && primaries > 0 &&
        add_entry(diagram, &line, bands_text("%u without slots", roles[NODE_WITHOUT_SLOTS]).chars,
                  &at))
        draw_rect(&diagram->list, (Rect){at.x - 6, at.y - 6, 12, 12}, 2, COLOR_NONE,
                  stroke_solid(diagram->colors.text3, 2));
    if (diagram->palette.by_position && self->sides.items[0].rolled == 0 && targets < 2 &&
        bitset_count(diagram->palette.affected, BITSET_WORDS_HOSTS) > 0 &&
        add_entry(diagram, &line, "affected shard", &at))
        draw_rect(&diagram->list, (Rect){at.x - 7, at.y - 7, 14, 14}, 2,
                  diagram->colors.shard[HUE_AFFECTED], STROKE_NONE);
    if (targets > 0 && add_entry(diagram, &line, targets > 1 ? "targets" : "target", &at)) {
        for (uint32_t i = 0; i < targets; i++)
            draw_rect(&diagram->list,
                      rect_column((Rect){at.x - 7, at.y - 7, 14, 14}, i, targets, 0),
                      targets > 1 ? 0 : 2, diagram_fill(diagram, diagram->palette.targets[i]),
                      STROKE_NONE);
    }
    if (self->sides.items[0].rolled > 0 && add_entry(diagram, &line, restart_text(self).chars, &at))
        symbol_success(diagram, at, 8);
    for (Badge badge = BADGE_DOWN; badges >> badge != 0; badge++) {
        if (badges & 1U << badge && add_entry(diagram, &line, meaning_of(badge), &at))
            symbol_badge(diagram, badge, at, 8);
    }
    if (flags & FLAG_PFAIL && add_entry(diagram, &line, "suspected (PFAIL)", &at))
        bands_draw_flag(diagram, FLAG_PFAIL, at);
    if (flags & FLAG_FAIL && add_entry(diagram, &line, "marked FAIL", &at))
        bands_draw_flag(diagram, FLAG_FAIL, at);
    if (has_gaps && add_entry(diagram, &line, "on another side", &at))
        draw_disc(&diagram->list, at, 6.5F, COLOR_NONE,
                  stroke_dashed(diagram->colors.text3, 1.5F, 3, 3));
}
