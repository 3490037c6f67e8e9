/* band_plan.c -- draws the slots that a migration has yet to move; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "viz/figures/cluster/describe.h"
#include "viz/figures/cluster/figure.h"

#include <math.h>
#include <string.h>

#define CURSOR_LEAST 160U /* the cursor would hide a migration of fewer slots */

/* In a dark theme, the darker hues are too close to each other for a thin strip. */
static Color strip_color(const Diagram *diagram, const BandShard *target)
{
    uint16_t shard = target->members->look.shard;
    return diagram->colors.name == THEME_LIGHT ? diagram_fill(diagram, shard)
                                               : diagram_stroke(diagram, shard);
}

static Rect strip_of(const Bands *self, const Band *band, ShardRange range)
{
    Rect rect = bands_range_rect(self, band->bar, range.first, range.last);
    return rect_take_bottom(&rect, rect.h >= LABELLED_BAR ? 8 : rect.h / 2 - 1);
}

/* Marks the slot that is moving with a line across the bar, or else the first open slot with a diamond. */
static void draw_cursor(const Bands *self, const Band *band)
{
    Diagram *diagram = self->diagram;
    const MigrationProgress *progress = &self->migration.progress;
    bool has_line = self->shows_migration && !bands_is_gathered(self) &&
                    (progress->planned >= CURSOR_LEAST || progress->moved >= CURSOR_LEAST) &&
                    bands_current_slot(self) < SLOT_COUNT;
    if (!has_line && (!self->is_shown_cluster || self->model->open_slots.count == 0)) return;
    uint16_t slot =
        has_line ? (uint16_t)bands_current_slot(self) : self->model->open_slots.items->slot;
    uint16_t shard = self->shard_at[slot];
    uint16_t column = shard == INDEX_NONE ? INDEX_NONE : self->shards.items[shard].column;
    if (column == INDEX_NONE) return;
    float x = bands_is_gathered(self) ? rect_center(band->ranges[column]).x
                                      : range_slot_x(band->bar, slot);
    DiagramObject *cursor = diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "cursor");
    cursor->first_slot = cursor->last_slot = slot;
    if (has_line)
        draw_rect(&diagram->list, (Rect){x - 2, band->bar.y - 3, 5, band->bar.h + 7}, 1,
                  diagram->colors.text, stroke_solid(diagram->colors.stage, 1));
    else
        symbol_diamond(diagram, (Point){x, rect_bottom(band->bar)}, 6, diagram->colors.text,
                       STROKE_NONE);
}

void bands_draw_plan(const Bands *self, const Band *band)
{
    Diagram *diagram = self->diagram;
    float painted = -1; /* in a scattered plan, several ranges share a pixel */
    for (uint32_t i = 0; i < self->planned.count && !bands_is_gathered(self); i++) {
        ShardRange range = self->planned.items[i];
        const BandShard *target = &self->shards.items[range.shard];
        Rect strip = strip_of(self, band, range);
        if (strip.w <= 1 && fabsf(strip.x - painted) < 1) continue;
        painted = strip.x;
        DiagramObject *object = diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "strip");
        object->id += range.last;
        object->host = target->members->look.host;
        object->state = RANGE_PLANNED;
        object->first_slot = range.first;
        object->last_slot = range.last;
        draw_rect(&diagram->list, (Rect){strip.x, strip.y - 2, strip.w, 2}, 0, diagram->background,
                  STROKE_NONE);
        draw_rect(&diagram->list, strip, 0, strip_color(diagram, target), STROKE_NONE);
    }
    if (band == self->bands) draw_cursor(self, band);
}

static void describe_plan(const Bands *self)
{
    uint64_t targets[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = 0; i < self->planned.count; i++)
        bitset_add(targets, self->shards.items[self->planned.items[i].shard].members->look.host);
    description_add_text(&self->diagram->description, TOPIC_SLOTS,
                         "Further slots are planned for %s.",
                         cluster_names(self->model, targets).chars);
}

void bands_label_plan(Bands *self)
{
    Diagram *diagram = self->diagram;
    if (self->planned.count == 0 || bands_is_gathered(self)) return;
    describe_plan(self);
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, "key");
    Rect symbol = bands_add_key_entry(self, "planned");
    if (symbol.w > 0)
        draw_rect(&diagram->list, rect_inset(symbol, 0, 4), 0,
                  strip_color(diagram, &self->shards.items[self->planned.items->shard]),
                  STROKE_NONE);
    for (uint32_t i = 0; i < self->planned.count && self->bands->marks.h > 0; i++) {
        ShardRange range = self->planned.items[i];
        const Member *owner = bands_member(self, self->holder[range.first]);
        FigureText text = bands_text("to %s", self->shards.items[range.shard].members->look.name);
        TextStyle style = {BAND_TEXT, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER,
                           .color = bands_range_color(self, owner, true),
                           .on = bands_range_color(self, owner, false)};
        Rect room = bands_range_rect(self, self->bands->bar, range.first, range.last);
        rect_take_bottom(&room, 10);
        float width = diagram_text_width(diagram, style, text.chars) + 8;
        Rect box = {rect_center(room).x - width / 2, room.y + 2, width, room.h - 4};
        if (width > room.w || room.h < LABELLED_BAR ||
            bands_is_taken(self, rect_inset(box, -12, 0)) || !bands_reserve_words(self, text.chars))
            continue;
        diagram_object(diagram, OBJECT_LABEL, HOST_NONE, "plan")->id += range.last;
        diagram_text(diagram, rect_center(room), style, text.chars);
    }
}
