/* band_bars.c -- draws the slot bar of a side, which says who owns the slots and what clients get; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "viz/figures/cluster/describe.h"
#include "viz/figures/cluster/figure.h"

#include <math.h>
#include <string.h>

#define SPACED_MAX 48U   /* a bar of more ranges has no gaps between them */
#define DIMMED     0.55F /* how far the slots of a dead owner fade */

/* The bar is sorted by owner when the shards are grouped or zoomed, or the ranges are fragmented. But once slots have
 * moved on the stage, they stay where the user has seen them. */
bool bands_is_gathered(const Bands *self)
{
    uint32_t most =
        self->diagram->palette.by_position ? self->owning_shards + 2 : 3 * self->owning_shards;
    if (self->owning_shards == 0) return false;
    if (self->is_zoomed) return true;
    return self->is_grouped ? !self->shows_migration
                            : !self->has_order && self->ranges.count > most;
}

Rect bands_range_rect(const Bands *self, Rect bar, uint16_t first, uint16_t last)
{
    if (self->ranges.count + self->planned.count <= SPACED_MAX || !self->has_order)
        return range_rect(bar, first, last);
    float left = roundf(bar.w * (float)first / SLOT_COUNT),
          right = roundf(bar.w * (float)(last + 1) / SLOT_COUNT);
    float width = fmaxf(right - left - (right - left > RANGE_WIDTH_MIN ? 1.0F : 0.0F), 1);
    return (Rect){bar.x + fminf(left, bar.w - width), bar.y, width, bar.h};
}

Color bands_range_color(const Bands *self, const Member *owner, bool is_ink)
{
    const Diagram *diagram = self->diagram;
    uint16_t shard = owner ? owner->look.shard : SHARD_NONE;
    if (owner && self->is_grouped && !self->shows_migration)
        return (is_ink ? diagram->colors.shard_ink : diagram->colors.shard)[HUE_PLAIN];
    if (!owner || !owner->look.is_down || self->bands->marks.h <= 0)
        return (is_ink ? diagram_ink : diagram_fill)(diagram, shard);
    return is_ink ? diagram->colors.text
                  : color_mix(diagram_fill(diagram, shard), diagram->background, DIMMED);
}

/* Splits the slot bar, in slot order, by owner and by the result of requests from the clients in `vantage`, if any. */
static Segments find_segments(const Bands *self, const Vantage *vantage)
{
    static const ServiceRange all = {.last = SLOT_COUNT - 1};
    const ServiceRange *range = vantage ? vantage->availability.ranges.items : &all;
    Segments segments = {0};
    for (uint32_t slot = 0, end = 0; slot < SLOT_COUNT; slot = end) {
        if (slot > range->last) range++;
        bool has_moved = bitset_has(self->moved, slot);
        while (end <= range->last && self->holder[end] == self->holder[slot] &&
               (!self->shows_migration || bitset_has(self->moved, end) == has_moved))
            end++;
        uint16_t shard = self->shard_at[slot];
        Segment next = {*range, end - slot,
                        .column = shard != INDEX_NONE ? self->shards.items[shard].column
                                  : self->is_zoomed   ? INDEX_NONE
                                                      : (uint16_t)self->column_count};
        /* A slot that is being migrated is drawn as its owner's, although a request can end at the target. */
        if (!vantage || (range->state == SERVICE_SERVED && range->first == range->last &&
                         self->holder[slot] != HOST_NONE))
            next.range.host = self->holder[slot];
        next.range.first = (uint16_t)slot;
        next.range.last = (uint16_t)(end - 1);
        Segment *last = segments.count > 0 ? &segments.items[segments.count - 1] : NULL;
        if (last && self->holder[slot - 1] == self->holder[slot] &&
            bitset_has(self->moved, slot - 1) == has_moved &&
            last->range.is_partial == range->is_partial && last->range.state == range->state &&
            last->range.host == next.range.host) {
            last->range.last = next.range.last;
            last->slots += next.slots;
        } else {
            array_push(NULL, &segments, next);
        }
    }
    return segments;
}

/* Sorts the slot bar by owner: merges the pieces with the same column and request result, and places them in `bar`. */
static void gather(const Bands *self, Segments *segments, Rect bar)
{
    Segment sums[BAND_COLUMNS_MAX + 1][SERVICE_STATE_COUNT] = {0};
    uint32_t total = 0;
    for (uint32_t i = 0; i < segments->count; i++) {
        const Segment *segment = &segments->items[i];
        if (segment->column == INDEX_NONE) continue;
        Segment *sum = &sums[segment->column][segment->range.state];
        if (sum->slots == 0) *sum = *segment;
        else sum->slots += segment->slots;
        if (sum->range.host != segment->range.host) sum->range.host = HOST_NONE;
        sum->range.is_partial &= segment->range.is_partial;
        sum->range.last = segment->range.last;
        total += segment->slots;
    }
    array_clear(segments);
    for (uint32_t column = 0; column <= self->column_count; column++) {
        for (uint32_t state = SERVICE_STATE_COUNT; state-- > 0;) {
            if (sums[column][state].slots > 0) array_push(NULL, segments, sums[column][state]);
        }
    }
    float x = bar.x, least = fminf(RANGE_WIDTH_MIN + 2, bar.w / (float)segments->count);
    for (uint32_t i = 0; i < segments->count; i++) {
        float width = least + (bar.w + 2 - least * (float)segments->count) *
                                  (float)segments->items[i].slots / (float)total;
        segments->items[i].rect =
            (Rect){roundf(x), bar.y, fmaxf(roundf(x + width) - roundf(x) - 2, 1), bar.h};
        x += width;
    }
}

/* Places the pieces in slot order, and merges those that share a pixel and a request result. */
static void place_in_order(const Bands *self, Segments *segments, Rect bar)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < segments->count; i++) {
        Segment next = segments->items[i], *last = &segments->items[count - (count > 0)];
        next.rect = bands_range_rect(self, bar, next.range.first, next.range.last);
        if (count == 0 || next.rect.w > 1 || last->rect.w > 1 || next.rect.x > last->rect.x ||
            next.range.state != last->range.state) {
            segments->items[count++] = next;
            continue;
        }
        last->range.last = next.range.last;
        last->range.host = HOST_NONE;
        last->slots += next.slots;
    }
    segments->count = count;
}

/* --- segments --- */

/* Fills `rect` with the pattern of what a request gets. The lower half of a partial range stands for the keys that the
 * owner still serves. */
static void draw_result_pattern(const Bands *self, ServiceRange range, Rect rect, Color hue)
{
    Diagram *diagram = self->diagram;
    if (range.state == SERVICE_REFUSED && (rect.h >= LABELLED_BAR || self->bands->marks.h > 0))
        draw_rect(&diagram->list, rect, 0, diagram->colors.danger, STROKE_NONE);
    else symbol_availability(diagram, rect, range_state_of(range.state), hue);
    if (rect.h < LABELLED_BAR && range.state >= SERVICE_WAITING && self->bands->marks.h <= 0)
        draw_rect(&diagram->list, rect, 0, color_alpha(diagram->background, 0.5F), STROKE_NONE);
    if (range.is_partial)
        draw_rect(&diagram->list, rect_take_bottom(&rect, rect.h / 2), 0, hue, STROKE_NONE);
}

/* Begins the object of a piece of the bar. For scattered slots, its first_slot and last_slot only encode the count. */
static void add_segment(const Bands *self, Band *band, const Segment *segment,
                        const BandShard *shard)
{
    ServiceRange range = segment->range;
    Rect rect = segment->rect;
    bool is_gathered = bands_is_gathered(self);
    bool is_range =
        range.last + 1U - range.first == segment->slots && !(self->is_grouped && is_gathered);
    DiagramObject *object =
        diagram_object(self->diagram, is_range ? OBJECT_RANGE : OBJECT_SHAPE, HOST_NONE, "slots");
    object->id += is_range ? range.first : segment->column;
    object->host = range.host;
    object->state = self->model->is_belief ? RANGE_COPY : range_state_of(range.state);
    object->first_slot = range.first;
    object->last_slot = (uint16_t)(range.first + segment->slots - 1);
    object->bounds = rect;
    object->zoom = shard ? bands_zoom_of(self, shard) : 0;
    if (shard &&
        (is_gathered || (range.first >= shard->first_slot && range.last <= shard->last_slot))) {
        Rect *top = &band->ranges[segment->column];
        if (top->w <= 0) *top = rect;
        *top =
            diagram_box((Point){fminf(top->x, rect.x), rect.y},
                        (Point){fmaxf(rect_right(*top), rect_right(rect)), rect_bottom(rect)}, 0);
    }
}

/* Draws a piece of the bar in its owner's colour, and a failure above that or over it. `next` may be NULL. */
static void draw_segment(const Bands *self, Band *band, const Segment *segment, const Segment *next)
{
    Diagram *diagram = self->diagram;
    ServiceRange range = segment->range;
    const BandShard *shard =
        segment->column < self->column_count ? self->columns[segment->column].shard : NULL;
    bool is_gathered = bands_is_gathered(self), has_mark = band->marks.h > 0;
    const Member *owner = !is_gathered ? bands_member(self, self->holder[range.first])
                          : shard      ? shard->members
                                       : NULL;
    add_segment(self, band, segment,
                is_gathered || !owner ? shard : &self->shards.items[owner->shard]);
    Rect rect = segment->rect, mark = has_mark ? band->marks : rect;
    bool keeps_state = next && next->range.state == range.state;
    bool keeps_owner =
        next && (is_gathered ? self->is_grouped && keeps_state
                             : self->holder[next->range.first] == self->holder[range.first]);
    mark.x = rect.x;
    mark.w = fmaxf(rect.w, 3) +
             (keeps_state && (range.state >= SERVICE_PAUSED || keeps_owner) ? 3.0F : 0.0F);
    /* A narrow piece is widened only if it is a whole range, because it would hide its neighbour. */
    if (has_mark && !is_gathered && rect.w <= RANGE_WIDTH_MIN &&
        (keeps_owner ||
         (range.first > 0 && self->holder[range.first - 1] == self->holder[range.first]))) {
        rect.x = range_slot_x(band->bar, range.first);
        rect.w = fminf(range_slot_x(band->bar, range.last), rect_right(band->bar) - 1) - rect.x + 1;
    }
    if (keeps_owner && (has_mark || keeps_state)) rect.w += 3;
    if (mark.h < LABELLED_BAR && range.state == SERVICE_AT_RISK) range.state = SERVICE_SERVED;
    Color hue = bands_range_color(self, owner, false);
    if (self->owning_shards == 0 && !band->has_clients) { /* no owners yet, which is no outage */
        draw_rect(&diagram->list, rect, 0, COLOR_NONE,
                  stroke_dashed(diagram->colors.text3, 1.5F, 5, 4));
        return;
    }
    if (has_mark || range.state == SERVICE_SERVED)
        draw_rect(&diagram->list, rect, 0, hue, STROKE_NONE);
    if (range.state != SERVICE_SERVED)
        draw_result_pattern(self, range, mark, has_mark ? diagram->colors.danger_bg : hue);
}

/* Shortens the slot bar to end before the columns of nodes without slots, which get a heading instead. */
static void leave_room_for_spares(Bands *self, Band *band)
{
    uint32_t first = self->is_grouped ? GROUP_SPARE : self->owning_shards;
    if (self->is_zoomed || self->owning_shards == 0 || self->owning_shards == self->shards.count)
        return;
    Rect room = rect_take_right(&band->bar,
                                fminf(self->right - self->columns[first].x, band->bar.w * 2 / 3));
    Remark heading = {TONE_MINOR, {bands_text("%s", bands_spare_word(self))}};
    TextStyle style = {.size = BAND_TEXT};
    rect_take_left(
        &room,
        fmaxf((room.w - diagram_text_width(self->diagram, style, heading.forms[0].chars)) / 2, 4));
    if (room.h >= LABELLED_BAR && band->side_count > 0 && !self->is_grouped)
        bands_put(self, "spares", &room, style, &heading);
}

/* States what the writes of a band's worst-served clients get. */
static void describe_service(const Bands *self, const Band *band)
{
    static const char *const results[SERVICE_STATE_COUNT] = {
        "are served", "are served, but at risk", "are slow", "are paused", "get no reply",
        "are refused"};
    const Vantage *vantage = band->vantages.items;
    FigureText origin = {""};
    if (vantage->client_count > 0) origin = bands_text(" from %s", vantage->clients[0].name);
    else if (band->side_count > 0 && (self->band_count > 1 || self->name.chars[0]))
        origin = bands_text(" near %s",
                            describe_host(self->model, self->sides.items[band->first_side].first));
    for (uint32_t state = 0; state < SERVICE_STATE_COUNT; state++) {
        uint32_t slots = vantage->availability.slots[state];
        if (slots > 0)
            description_add_text(&self->diagram->description, TOPIC_VERDICT, "Writes%s to %s%s %s.",
                                 origin.chars, slots == SLOT_COUNT ? "all " : "",
                                 bands_count(slots, "slot").chars, results[state]);
    }
}

void bands_draw_bar(Bands *self, Band *band)
{
    if (band->bar.h <= 0) return;
    leave_room_for_spares(self, band);
    Segments segments = find_segments(self, band->vantages.count > 0 ? band->vantages.items : NULL);
    if (bands_is_gathered(self)) gather(self, &segments, band->bar);
    else place_in_order(self, &segments, band->bar);
    /* The narrowest segments overlap their neighbours, so they are drawn last. */
    for (uint32_t i = 0; i < 2 * segments.count; i++) {
        uint32_t at = i < segments.count ? i : i - segments.count;
        const Segment *segment = &segments.items[at];
        if ((segment->rect.w > RANGE_WIDTH_MIN) == (i < segments.count))
            draw_segment(self, band, segment, at + 1 < segments.count ? segment + 1 : NULL);
    }
    if (band->vantages.count > 0 && self->owning_shards > 0 && !self->is_zoomed)
        describe_service(self, band);
    bands_draw_clients(self, band, &segments);
    bands_label_states(self, band, &segments);
    bands_draw_plan(self, band);
    array_deinit(NULL, &segments);
}
