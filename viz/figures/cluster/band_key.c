/* band_key.c -- what the shapes and badges mean; see bands.h. */
#include "viz/figures/cluster/bands.h"

static bool has_room(const Bands *self, Rect line)
{
    const Band *band = self->bands;
    if (self->band_count > 1 || self->detail == DETAIL_GROUPED || self->is_overview ||
        self->steps.h > 0)
        return false;
    if (self->rows == ROWS_ZONES && rect_bottom(band->rows[BAND_ROWS_MAX - 1]) > line.y)
        return false;
    for (uint32_t i = 0; i < self->taken.count; i++) {
        if (rect_meets(self->taken.items[i], line)) return false;
    }
    return true;
}

/* Draws the words of an entry and sets the centre of its symbol; false if the line is full. */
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

void bands_draw_key(const Bands *self)
{
    static const char *const meanings[] = {
        [BADGE_DOWN] = "down",           [BADGE_REFUSING] = "refusing",
        [BADGE_IMPAIRED] = "impaired",   [BADGE_LINK] = "faulty link",
        [BADGE_SUSPECTED] = "suspected", [BADGE_PAUSED] = "paused or stopped",
        [BADGE_PROMOTED] = "promoted"};
    Diagram *diagram = self->diagram;
    Rect header = self->bands[0].header;
    Rect line = {header.x, rect_bottom(self->bands[0].body) - BAND_KEY_HEIGHT - 2, header.w,
                 BAND_KEY_HEIGHT};
    uint32_t badges = 0, roles = 0;
    Point at;
    if (!has_room(self, line)) return;
    for (uint32_t i = 0; i < self->places.count; i++) {
        const NodePlace *place = &self->places.items[i];
        if (place->is_named) badges |= 1U << place->member->look.badge;
        roles |= 1U << place->member->look.role;
    }
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "key");
    if (roles & 1U << NODE_OWNS_SLOTS && add_entry(diagram, &line, "primary", &at))
        draw_rect(&diagram->list, (Rect){at.x - 7, at.y - 7, 14, 14}, 2, diagram->colors.text3,
                  STROKE_NONE);
    if (roles & 1U << NODE_REPLICATES && add_entry(diagram, &line, "replica", &at))
        draw_disc(&diagram->list, at, 6.5F, COLOR_NONE, stroke_solid(diagram->colors.text3, 2));
    for (Badge badge = BADGE_DOWN; badge <= BADGE_PROMOTED; badge++) {
        if (badges & 1U << badge && add_entry(diagram, &line, meanings[badge], &at))
            symbol_badge(diagram, badge, at, 8);
    }
}
