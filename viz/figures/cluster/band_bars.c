/* band_bars.c -- draws the slot bars of the cluster figure's layout for many nodes; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "viz/figures/cluster/reshard.h"

#include <math.h>

#define LABELLED_BAR 22.0F  /* least height of a slot bar that has labels */
#define BRIEF_RANGE  160.0F /* a narrower range has shorter labels */
#define LINE_HEIGHT  11.0F
#define DASH         "\xE2\x80\x93"

/* A piece of a slot bar: slots of one shard, or group of shards, for which a request gets the same result. */
typedef struct Segment {
    ServiceRange range; /* spans the segment's first slot to its last, including any gaps */
    uint32_t slots;
    /* The owner's column in the figure; column_count if no owner is drawn; INDEX_NONE if a zoom hides the owner. */
    uint16_t column;

    Rect rect;
} Segment;

typedef ARRAY_OF(Segment) Segments;

Color bands_column_hue(const Bands *self, uint32_t column)
{
    const BandShard *shard = column < self->column_count ? self->columns[column].shard : NULL;
    return diagram_fill(self->diagram, shard ? shard->members->look.shard : SHARD_NONE);
}

/* Splits the slot bar, in slot order, by owner and by the result of requests from the clients in `vantage`, if any. */
static Segments find_segments(const Bands *self, const Vantage *vantage)
{
    static const ServiceRange all = {.last = SLOT_COUNT - 1};
    const ServiceRange *range = vantage ? vantage->availability.ranges.items : &all;
    Segments segments = {0};
    for (uint32_t slot = 0, end = 0; slot < SLOT_COUNT; slot = end) {
        if (slot > range->last) range++;
        while (end <= range->last && self->holder[end] == self->holder[slot]) end++;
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

/* --- segments --- */

static bool is_contiguous(const Segment *segment)
{
    return segment->range.last + 1U - segment->range.first == segment->slots;
}

/* Whether this piece of the slot bar can get a funnel (a tapering link) to its owner: if it lies in the owner's largest
 * range, or the bar is sorted by owner. */
static bool is_main(const Bands *self, const Segment *segment)
{
    if (segment->column >= self->column_count) return false;
    const BandShard *shard = self->columns[segment->column].shard;
    return bands_is_gathered(self) ||
           (segment->range.first >= shard->first_slot && segment->range.last <= shard->last_slot);
}

static bool has_room_for_names(const Bands *self)
{
    return self->detail != DETAIL_MIXED || self->columns[0].width >= 36;
}

/* Writes four wordings of the segment's label, from the longest to the shortest. */
static void find_labels(const Bands *self, const Segment *segment, FigureText labels[4])
{
    static const char *const phrases[] = {"served by", "at risk on",  "slow on",
                                          "paused by", "waiting for", "refused by"};
    _Static_assert(ARRAY_LENGTH(phrases) == SERVICE_STATE_COUNT, "a phrase for each state");
    ServiceRange range = segment->range;
    const char *word =
        self->model->is_belief ? "assigned" : range_word(range_state_of(range.state));
    const char *name = range.host < self->model->hosts.count
                           ? self->model->state.hosts.items[range.host].name
                           : "";
    FigureText slots =
        bands_text("%s slot%s", count_text(segment->slots).chars, plural_s(segment->slots));
    FigureText numbers =
        is_contiguous(segment) ? bands_text("%u" DASH "%u", range.first, range.last) : slots;
    labels[2] = bands_text("%s", word);
    if (self->holder[range.first] == HOST_NONE && self->sides.items[0].observer != HOST_NONE &&
        (range.result != RESULT_REFUSED && range.state != SERVICE_WAITING)) {
        labels[0] = bands_text("%s: no owner", numbers.chars);
        labels[2] = bands_text("no owner");
    } else if (self->detail == DETAIL_GROUPED ||
               (!name[0] && (range.state != SERVICE_SERVED || self->is_zoomed))) {
        labels[1] = bands_text("%s: %s", slots.chars, word);
        const BandColumn *group = self->columns + segment->column;
        if (segment->column < self->column_count && group->slots == segment->slots)
            labels[0] = bands_text("%s shard%s, %s", count_text(group->shards).chars,
                                   plural_s(group->shards), labels[1].chars);
    } else if (range.state != SERVICE_SERVED) {
        labels[1] = bands_text("%s %s", phrases[range.state], name);
        if (range.result == RESULT_REFUSED) labels[1] = bands_text("%s is down", name);
        else if (range.state >= SERVICE_WAITING && segment->rect.w < BRIEF_RANGE)
            labels[1] = range.state == SERVICE_WAITING ? bands_text("waits for %s", name)
                                                       : bands_text("%s refuses", name);
        /* The header explains each hatching, so the owner's name says more than the state. */
        if (range.host == self->holder[range.first] &&
            (!is_main(self, segment) || range.state >= SERVICE_WAITING))
            labels[2] = bands_text("%s", name);
        if (self->detail == DETAIL_FULL)
            labels[0] = bands_text("%s: %s", numbers.chars, labels[1].chars);
    } else if (!is_main(self, segment) || self->is_zoomed || self->model->is_belief) {
        labels[1] = bands_text("%s: %s", name, numbers.chars);
        labels[2] = bands_text("%s", name);
    } else if (bands_is_gathered(self)) {
        labels[1] = slots;
        labels[2] = bands_text("%s", has_room_for_names(self) ? name : "");
    } else {
        if (segment->rect.w >= 130) labels[1] = numbers;
        if (self->range_count > self->owning_shards || self->rows == ROWS_ZONES ||
            self->column_count > 12)
            labels[2] = (FigureText){""};
        if (has_room_for_names(self) && (self->detail == DETAIL_MIXED || !labels[2].chars[0]))
            labels[3] = bands_text("%s", name);
    }
}

/* Labels a narrow slot range with only its owner's name, on a small background that leaves its hatching visible. */
static void draw_plate(const Bands *self, const Segment *segment, TextStyle style)
{
    const Member *member = bands_member(self, segment->range.host);
    Rect rect = segment->rect;
    if (!member || self->detail == DETAIL_GROUPED ||
        (member->look.host != self->holder[segment->range.first] &&
         (member->side == 0 || !rect_meets(self->bands[member->band].rect, rect))))
        return;
    style.size = TEXT_SIZE_DENSE;
    float spare = rect.w - diagram_text_width(self->diagram, style, member->look.name);
    if (spare < (rect.h < 30 ? 14.0F : 2.0F)) return;
    draw_rect(&self->diagram->list, rect_inset(rect, fmaxf(spare / 2 - 3, 0), rect.h / 2 - 10), 3,
              style.on, STROKE_NONE);
    diagram_text(self->diagram, rect_center(rect), style, member->look.name);
}

static void draw_label(const Bands *self, const Segment *segment, TextStyle style)
{
    Diagram *diagram = self->diagram;
    Rect rect = segment->rect;
    FigureText labels[4] = {0};
    bool has_texture = segment->range.state >= SERVICE_PAUSED;
    if (segment->range.state == SERVICE_DEGRADED && rect.h >= LABELLED_BAR && rect.w >= 16) {
        Rect room = rect_take_left(&rect, rect.w < 100 ? rect.w : 34);
        symbol_waiting(diagram, rect_center(room), fminf(room.w / 2, 11));
    }
    float texture = is_main(self, segment) ? 26 : 16;
    if (rect.h < LABELLED_BAR || rect.w < 30) return;
    find_labels(self, segment, labels);
    style.size = self->is_narrow || self->column_count > 8    ? TEXT_SIZE_DENSE
                 : self->detail == DETAIL_FULL && rect.h > 30 ? 20
                                                              : 18;
    style.weight = WEIGHT_SEMIBOLD;
    style.align = ALIGN_CENTER;
    const char *label = bands_fitting(self->diagram, style,
                                      rect.w - (has_texture   ? texture
                                                : rect.w < 50 ? 2.0F
                                                              : 10.0F),
                                      labels, ARRAY_LENGTH(labels));
    if (has_texture && (label[0] == '\0' || rect.w < 2 * texture + 4)) {
        draw_plate(self, segment, style);
        return;
    }
    if (has_texture) {
        float spare = rect.w - diagram_text_width(diagram, style, label);
        draw_rect(&diagram->list, rect_inset(rect, spare / 2 - 6, 0), 0, style.on, STROKE_NONE);
        if (segment->range.state != SERVICE_REFUSED)
            draw_rect(&diagram->list, rect_inset(rect, 0.75F, 0.75F), 0, COLOR_NONE,
                      stroke_solid(style.color, 1.5F));
    }
    diagram_text(diagram, (Point){rect_center(rect).x, rect_center(rect).y - 1}, style, label);
}

/* Draws a piece of the slot bar. For scattered slots, the object's first_slot and last_slot only encode the count. */
static void draw_segment(const Bands *self, const Segment *segment, bool is_dim)
{
    Diagram *diagram = self->diagram;
    ServiceRange range = segment->range;
    const BandShard *shard =
        segment->column < self->column_count ? self->columns[segment->column].shard : NULL;
    bool is_range = is_contiguous(segment) && self->detail != DETAIL_GROUPED;
    DiagramObject *object =
        diagram_object(diagram, is_range ? OBJECT_RANGE : OBJECT_SHAPE, HOST_NONE, "slots");
    object->id += is_range ? range.first : segment->column;
    object->host = range.host;
    object->state = self->model->is_belief ? RANGE_COPY : range_state_of(range.state);
    object->first_slot = range.first;
    object->last_slot = (uint16_t)(range.first + segment->slots - 1);
    object->bounds = segment->rect;
    object->zoom = shard ? bands_zoom_of(self, shard) : 0;
    if (self->owning_shards == 0 && is_dim) { /* no owners yet: an outline, not an outage */
        draw_rect(&diagram->list, segment->rect, 0, COLOR_NONE,
                  stroke_dashed(diagram->colors.text3, 1.5F, 5, 4));
        draw_label(self, segment, (TextStyle){0});
        return;
    }
    Color hue = bands_column_hue(self, segment->column);
    TextStyle style = symbol_availability(diagram, segment->rect, range_state_of(range.state), hue);
    if (range.is_partial) { /* the lower half stands for the keys that the owner still serves */
        Rect rect = segment->rect;
        symbol_availability(diagram, rect_take_bottom(&rect, rect.h / 2), RANGE_SERVED, hue);
        return;
    }
    if (!style.color)
        style.color = diagram_ink(diagram, shard ? shard->members->look.shard : SHARD_NONE);
    draw_label(self, segment, style);
    if (is_dim && segment->rect.h < LABELLED_BAR && range.state == SERVICE_WAITING)
        draw_rect(&diagram->list, segment->rect, 0, color_alpha(diagram->background, 0.65F),
                  STROKE_NONE);
}

/* Draws a slot bar. Its narrowest segments overlap their neighbours, so they are drawn last. */
static void draw_bar(const Bands *self, Segments *segments, Rect bar, bool is_dim)
{
    bool is_gathered = bands_is_gathered(self);
    if (is_gathered) gather(self, segments, bar);
    for (uint32_t turn = 0; turn < 2; turn++) {
        for (uint32_t i = 0; i < segments->count; i++) {
            Segment *segment = &segments->items[i];
            if (!is_gathered)
                segment->rect = range_rect(bar, segment->range.first, segment->range.last);
            if ((segment->rect.w > RANGE_WIDTH_MIN) == (turn == 0))
                draw_segment(self, segment, is_dim);
        }
    }
}

/* --- around the bar --- */

static void draw_gutter(const Bands *self, const Band *band, Rect beside, const char *text)
{
    TextStyle style = {TEXT_SIZE_DENSE, .color = self->diagram->colors.text2};
    if (!self->is_narrow)
        diagram_label(self->diagram, (Point){band->header.x, rect_center(beside).y}, style, "%s",
                      text);
}

/* Draws a thin extra bar in slot order, above a bar that is sorted by owner. Failing slots get at least a pixel. */
static void draw_slot_order(const Bands *self, const Band *band, const Segments *segments)
{
    Diagram *diagram = self->diagram;
    Rect line = {band->bar.x, band->line.y + 1, band->bar.w, LINE_HEIGHT};
    Color plain = diagram->colors.shard[HUE_PLAIN];
    float gap = (float)segments->count * 6 < line.w ? 1 : 0;
    draw_gutter(self, band, line, "by slot");
    DiagramObject *object = diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, BAND_LINE_NAME);
    object->bounds = rect_inset(line, 0, -4);
    object->zoom = self->is_zoomed || self->detail >= DETAIL_MIXED;
    for (uint32_t turn = 0; turn < 2; turn++) {
        float drawn = 0;
        for (const Segment *segment = segments->items; segment < segments->items + segments->count;
             segment++) {
            ServiceRange range = segment->range;
            float left = floorf(line.w * (float)range.first / SLOT_COUNT);
            float right =
                fmaxf(floorf(line.w * (float)(range.last + 1) / SLOT_COUNT) - gap, left + 1);
            if (range_is_harm(range_state_of(range.state)) != (turn == 1) || right <= drawn)
                continue;
            Color color =
                turn == 1
                    ? diagram->colors.danger_text
                    : diagram_fill(diagram, model_shard_of(self->model, self->holder[range.first]));
            if (color == plain && diagram->palette.by_position)
                color = color_mix(plain, diagram->background, 0.3F);
            draw_rect(&diagram->list, (Rect){line.x + left, line.y, right - left, line.h}, 0, color,
                      STROKE_NONE);
            if (self->is_zoomed && segment->column != INDEX_NONE)
                draw_rect(&diagram->list,
                          (Rect){line.x + left, rect_bottom(line) + 2, right - left + gap, 4}, 0,
                          diagram->colors.text, STROKE_NONE);
            drawn = right;
        }
    }
}

static void draw_axis(const Bands *self, const Band *band, const Segments *segments)
{
    Diagram *diagram = self->diagram;
    TextStyle style = {TEXT_SIZE_DENSE, .is_mono = true, .color = diagram->colors.text3};
    bool by_segment = self->is_zoomed || band->bar.w / (float)segments->count >= 72;
    float taken = 0, y = band->axis.y + 9, end = rect_right(band->bar);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "axis");
    for (uint32_t i = 0; i < (by_segment ? segments->count : 4); i++) {
        uint16_t slot =
            by_segment ? segments->items[i].range.first : (uint16_t)(i * SLOT_COUNT / 4);
        float x = by_segment ? segments->items[i].rect.x : roundf(range_slot_x(band->bar, slot));
        FigureText text = bands_text("%s%u", slot == 0 ? "slot " : "", slot);
        float right = x + 5 + diagram_text_width(diagram, style, text.chars);
        if (x < taken || right > end || (by_segment && !is_contiguous(&segments->items[i])))
            continue;
        draw_rect(&diagram->list, (Rect){x, y - 6, 1, 17}, 0, diagram->colors.ghost, STROKE_NONE);
        diagram_text(diagram, (Point){x + 5, y}, style, text.chars);
        taken = right + 6;
    }
    style.align = ALIGN_RIGHT;
    if (!self->is_zoomed && taken + 64 < end)
        diagram_text(diagram, (Point){end, y}, style, "16383");
}

/* Shortens the slot bar to end before the columns of nodes without slots, which get a heading instead. */
static void leave_room_for_spares(const Bands *self, Band *band)
{
    Diagram *diagram = self->diagram;
    uint32_t first = self->owning_shards;
    if (self->detail == DETAIL_GROUPED || self->is_zoomed || first == 0 ||
        first == self->column_count)
        return;
    float left = self->right;
    for (uint32_t i = 0; i < self->places.count; i++) {
        if (self->places.items[i].column >= first)
            left = fminf(left, self->places.items[i].rect.x - 8);
    }
    left = fminf(left, self->columns[first].x - self->columns[first].width / 4);
    left = fmaxf(left, self->left + band->bar.w / 3);
    TextStyle style = {self->is_narrow ? TEXT_SIZE_DENSE : 18, WEIGHT_SEMIBOLD,
                       .align = ALIGN_CENTER, .color = diagram->colors.text2};
    const char *word = bands_spare_word(self);
    Rect rect = rect_take_right(
        &band->bar,
        ceilf(fmaxf(self->right - left, diagram_text_width(diagram, style, word) + 18)));
    rect_take_left(&rect, 8);
    if (band != self->bands || rect.h < LABELLED_BAR) return;
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, word);
    draw_rect(&diagram->list, (Rect){rect.x, rect_bottom(rect) - 1, rect.w, 1}, 0,
              diagram->colors.text3, STROKE_NONE);
    diagram_text(diagram, rect_center(rect), style, word);
}

/* If groups of clients get different results, draws a thin slot bar for each group except the worst served, which has
 * the main bar. Below each thin bar goes the caption of the next bar. */
static void draw_other_bars(const Bands *self, const Band *band)
{
    Rect room = band->other_bars;
    for (uint32_t i = (uint32_t)(room.h / BAND_OTHER_BAR); i > 0; i--) {
        Rect row = rect_take_top(&room, BAND_OTHER_BAR), bar = rect_take_top(&row, 10);
        Segments segments = find_segments(self, &band->vantages.items[i]);
        bar.w = band->bar.w;
        draw_bar(self, &segments, bar, false);
        array_deinit(NULL, &segments);
        vantage_draw(self->diagram, self->input, &band->vantages.items[i - 1], 0,
                     (Rect){band->header.x, row.y + 2, band->header.w, row.h - 2});
    }
}

static void find_funnel_tops(const Bands *self, Band *band, const Segments *segments)
{
    uint32_t most[BAND_COLUMNS_MAX] = {0};
    for (const Segment *segment = segments->items; segment < segments->items + segments->count;
         segment++) {
        if (!is_main(self, segment)) continue;
        Rect *top = &band->ranges[segment->column];
        if (top->w <= 0) *top = segment->rect;
        top->w = rect_right(segment->rect) - top->x;
        if (segment->slots < most[segment->column]) continue;
        most[segment->column] = segment->slots;
        band->states[segment->column] = segment->range.state;
    }
}

static void draw_strip(const Bands *self, Band *band)
{
    bool is_gathered = bands_is_gathered(self);
    band->strip.w = band->bar.w;
    Rect taken =
        reshard_strip_draw(self->diagram, self->input, band->strip, is_gathered ? 0 : band->bar.h);
    if (!self->target || is_gathered || self->is_zoomed) return;
    Rect range = band->ranges[self->shards.items[self->target->shard].column];
    if (range.w > 0)
        reshard_strip_draw_arrow(self->diagram, self->input, taken, rect_center(range).x);
}

void bands_draw_bars(const Bands *self, Band *band)
{
    if (band->bar.h <= 0) return;
    bool is_gathered = bands_is_gathered(self);
    leave_room_for_spares(self, band);
    draw_other_bars(self, band);
    Segments segments = find_segments(self, band->vantages.count > 0 ? band->vantages.items : NULL);
    if (band->line.h > 0) draw_slot_order(self, band, &segments);
    if (is_gathered && band == self->bands && band->bar.h > 10)
        draw_gutter(self, band, band->bar,
                    self->is_zoomed                  ? "zoomed"
                    : self->detail == DETAIL_GROUPED ? "grouped"
                                                     : "by owner");
    draw_bar(self, &segments, band->bar, !band_has_client(band));
    if (band->axis.h > 0) draw_axis(self, band, &segments);
    find_funnel_tops(self, band, &segments);
    if (band->strip.h > 0) draw_strip(self, band);
    array_deinit(NULL, &segments);
}
