/* band_slot_counts.c -- writes beside each primary how many slots it owns during a migration; see bands.h. */
#include "viz/figures/cluster/bands.h"

#define COUNTED_SHARDS 8U /* with more shards, the primaries do not show their numbers of slots */
#define COUNT_GAP      16.0F

static void draw_count(Bands *self, const BandShard *shard)
{
    Diagram *diagram = self->diagram;
    const Member *owner = shard->members;
    CountText count = count_text(shard->slots);
    const char *unit = shard->slots == 1 ? "slot" : "slots";
    TextStyle style = {owner->rect.h > 60 ? 20 : BAND_TEXT, WEIGHT_SEMIBOLD,
                       .on = diagram_tinted(diagram)};
    Rect rect = {rect_right(owner->rect) + 8, rect_center(owner->rect).y - 20,
                 diagram_text_width(diagram, style, "0,000"), 40};
    /* The arrow of the moving keys can pass on the right. On the left, a gap separates the count from other nodes. */
    Rect left = {owner->rect.x - 12 - rect.w - COUNT_GAP, rect.y, rect.w + COUNT_GAP, rect.h};
    if (bands_is_taken(self, rect) && left.x >= self->left && !bands_is_taken(self, left))
        rect.x = left.x + COUNT_GAP;
    if (rect_right(rect) > self->right + 12 || bands_is_taken(self, rect) ||
        !bands_reserve_words(self, count.chars))
        return;
    bool has_unit = bands_reserve_words(self, unit);
    diagram_object(diagram, OBJECT_LABEL, owner->look.host, "slot count")->state = shard->slots;
    diagram_text(diagram, (Point){rect.x, rect.y + (has_unit ? 9.0F : 20.0F)}, style, count.chars);
    style = (TextStyle){BAND_TEXT, .color = diagram->colors.text2, .on = style.on};
    if (has_unit) diagram_text(diagram, (Point){rect.x, rect.y + 31}, style, unit);
    array_push(NULL, &self->taken, rect);
}

void bands_draw_slot_counts(Bands *self)
{
    if (!self->shows_migration || self->owning_shards > COUNTED_SHARDS) return;
    for (const BandShard *shard = self->shards.items;
         shard < self->shards.items + self->owning_shards; shard++)
        if (shard->members->has_name && !shard->members->is_drained) draw_count(self, shard);
}
