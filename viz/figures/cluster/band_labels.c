/* band_labels.c -- writes on the slot bar who owns a range; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "viz/figures/cluster/describe.h"

#include <math.h>

#define NUMBERED_MAX  8U     /* a bar of more ranges has no slot numbers */
#define NUMBERS_WIDTH 128.0F /* nor has one with less width for each shard */

static bool has_slot_numbers(const Bands *self)
{
    return !bands_is_gathered(self) && self->ranges.count <= NUMBERED_MAX &&
           self->columns[0].width >= NUMBERS_WIDTH && !self->has_order;
}

static bool has_names(const Bands *self)
{
    return self->is_stage && !bands_is_gathered(self) && !has_slot_numbers(self);
}

bool bands_has_owner_labels(const Bands *self)
{
    return has_slot_numbers(self) || has_names(self);
}

static bool takes_numbers(const Bands *self, const DiagramObject *range)
{
    return range->kind == OBJECT_RANGE &&
           (range->state <= RANGE_SERVED || self->bands->marks.h > 0) &&
           range->bounds.h >= LABELLED_BAR && rect_meets(range->bounds, self->frame) &&
           !bands_is_taken(self, range->bounds);
}

static void draw_slot_numbers(Bands *self)
{
    Diagram *diagram = self->diagram;
    uint32_t needed = 0;
    for (uint32_t i = 0; i < diagram->objects.count; i++)
        needed += takes_numbers(self, &diagram->objects.items[i]);
    if (needed > self->words) return;
    for (uint32_t i = 0, count = diagram->objects.count; i < count; i++) {
        DiagramObject range = diagram->objects.items[i];
        if (!takes_numbers(self, &range)) continue;
        const Member *owner = bands_member(self, self->holder[range.first_slot]);
        TextStyle style = {range.bounds.w < 240 ? BAND_TEXT : 22, WEIGHT_SEMIBOLD,
                           .align = ALIGN_CENTER, .color = bands_range_color(self, owner, true),
                           .on = bands_range_color(self, owner, false)};
        FigureText text =
            owner ? bands_text("%u–%u", range.first_slot, range.last_slot) : bands_text("no owner");
        if (!bands_reserve_words(self, bands_fitting(diagram, style, range.bounds.w - 6, &text, 1)))
            continue;
        diagram_object(diagram, OBJECT_LABEL, HOST_NONE, "slot numbers")->id += range.first_slot;
        diagram_text(diagram, rect_center(range.bounds), style, text.chars);
    }
}

/* Returns the part of a range that is free for its name: left of the slots that are planned to leave it, or right of
 * them. If neither part is wide enough, the name stands above their strip. */
static Rect name_room(const Bands *self, Rect bar, ShardRange range, float width)
{
    Rect all = bands_range_rect(self, bar, range.first, range.last);
    float left = rect_right(all), right = all.x;
    for (uint32_t i = 0; i < self->planned.count; i++) {
        ShardRange planned = self->planned.items[i];
        if (planned.last < range.first || planned.first > range.last) continue;
        Rect strip = bands_range_rect(self, bar, planned.first, planned.last);
        left = fminf(left, strip.x);
        right = fmaxf(right, rect_right(strip));
    }
    if (left - all.x >= width) return (Rect){all.x, all.y, left - all.x, all.h};
    if (rect_right(all) - right >= width)
        return (Rect){right, all.y, rect_right(all) - right, all.h};
    return (Rect){all.x, all.y, all.w, all.h - 10};
}

static void draw_name(Bands *self, const Band *band, ShardRange range)
{
    Diagram *diagram = self->diagram;
    const Member *owner = bands_member(self, self->holder[range.first]);
    if (!owner || bands_range_rect(self, band->bar, range.first, range.last).w < BAND_TEXT) return;
    TextStyle style = {self->is_narrow || self->owning_shards > NUMBERED_MAX ? BAND_TEXT : 20,
                       WEIGHT_SEMIBOLD, .align = ALIGN_CENTER,
                       .color = bands_range_color(self, owner, true),
                       .on = bands_range_color(self, owner, false)};
    float width = diagram_text_width(diagram, style, owner->look.name) + 8;
    Rect room = name_room(self, band->bar, range, width);
    Rect box = {rect_center(room).x - width / 2, room.y + 2, width, room.h - 4};
    if (width > room.w || room.h < LABELLED_BAR || bands_is_taken(self, box) ||
        !bands_reserve_words(self, owner->look.name))
        return;
    DiagramObject *object = diagram_object(diagram, OBJECT_LABEL, HOST_NONE, "owner");
    object->id += range.last;
    object->first_slot = range.first;
    object->last_slot = range.last;
    diagram_text(diagram, rect_center(room), style, owner->look.name);
    array_push(NULL, &self->taken, box);
}

/* States the owner of each range, even where a failure is drawn in place of its numbers. */
static void describe_range_owners(const Bands *self)
{
    if (self->bands->bar.h <= 0 || self->members.count > DESCRIBED_NODES) return;
    for (uint32_t i = 0; i < self->ranges.count; i++) {
        ShardRange range = self->ranges.items[i];
        const Member *owner = bands_member(self, self->holder[range.first]);
        FigureText slots = range.first == range.last
                               ? bands_text("slot %u", range.first)
                               : bands_text("slots %u to %u", range.first, range.last);
        if (owner)
            description_add(
                &self->diagram->description,
                (Statement){TOPIC_SLOTS, owner->look.name, "owns", .object = slots.chars});
    }
}

/* States the number of slots of each owner or, in a large cluster, of the first few targets. */
static void describe_owners(const Bands *self)
{
    uint32_t count = 0;
    for (const BandShard *shard = self->shards.items;
         shard < self->shards.items + self->owning_shards; shard++) {
        if (self->owning_shards > NUMBERED_MAX && (!shard->is_target || count++ >= BAND_FEW))
            continue;
        if (shard->slots > 0)
            description_add(&self->diagram->description,
                            (Statement){TOPIC_SLOTS, shard->members->look.name, "owns", "each own",
                                        .object = bands_count(shard->slots, "slot").chars});
    }
}

void bands_label_ranges(Bands *self)
{
    if (has_slot_numbers(self)) {
        describe_range_owners(self);
        draw_slot_numbers(self);
    }
    if (!has_names(self)) return;
    describe_owners(self);
    /* A funnel already leads from a shard's largest range to its name, so those ranges are named last, all or none. */
    for (uint32_t turn = 0; turn < 2 && (turn == 0 || self->words >= self->owning_shards); turn++) {
        for (uint32_t i = 0; i < self->ranges.count && self->bands->marks.h > 0; i++) {
            ShardRange range = self->ranges.items[i];
            if ((range.first == self->shards.items[range.shard].first_slot) == (turn == 1))
                draw_name(self, self->bands, range);
        }
    }
}
