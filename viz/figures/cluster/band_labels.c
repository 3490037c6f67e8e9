/* band_labels.c -- writes on the slot bar who owns a range, and what a request for it gets; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "viz/figures/cluster/describe.h"

#include <math.h>
#include <string.h>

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

/* --- states --- */

/* Returns the widest run of adjacent segments in a state. Its host is HOST_NONE unless all in that state share one. */
static Segment widest_run(const Segments *segments, ServiceState state)
{
    Segment best = {0}, run = {0};
    HostId host = HOST_NONE;
    for (uint32_t i = 0; i < segments->count; i++) {
        const Segment *segment = &segments->items[i];
        if (segment->range.state != state) continue;
        host = best.slots == 0 || host == segment->range.host ? segment->range.host : HOST_NONE;
        if (i == 0 || segment[-1].range.state != state) run = *segment;
        else run.column = INDEX_NONE;
        run.rect.w = rect_right(segment->rect) - run.rect.x;
        if (run.rect.w > best.rect.w) best = run;
    }
    best.range.host = host;
    return best;
}

/* Returns the recorded reason of the nodes that reply CLUSTERDOWN to these clients, if they agree on one; else NULL. */
static const char *refusal_reason(const Bands *self, const Availability *availability)
{
    ReasonId common = REASON_NONE;
    for (uint32_t i = 0; i < availability->ranges.count && !self->input->is_question; i++) {
        const ServiceRange *range = &availability->ranges.items[i];
        const Member *member = bands_member(self, range->host);
        if (!member || range->result != RESULT_CLUSTERDOWN) continue;
        ReasonId own = bands_reason(self, member, DECISION_STATE);
        if (own == REASON_NONE || (common != REASON_NONE && own != common)) return NULL;
        common = own;
    }
    switch ((int)common) {
    case REASON_MINORITY: return "no majority";
    case REASON_FAILED_OWNER: return "a primary is marked FAIL";
    case REASON_UNCOVERED: return "a slot has no owner";
    case REASON_STARTING: return "just started";
    case REASON_REJOIN_DELAY: return "just rejoined";
    default: return NULL;
    }
}

static Remark describe_state(const Bands *self, const Band *band, ServiceRange range)
{
    const Vantage *vantage = band->vantages.items;
    uint32_t slots = vantage->availability.slots[range.state];
    bool waits = range.state == SERVICE_WAITING;
    const char *word = waits ? "no reply" : range_word(range_state_of(range.state));
    const Member *host = bands_member(self, range.host);
    FigureText share =
        200 * slots < SLOT_COUNT
            ? bands_count(slots, "slot")
            : bands_text("%u%%", availability_percent(&vantage->availability, range.state));
    Remark label = {.forms = {[2] = bands_text("%s", word)}};
    FigureText *full = &label.forms[1];
    if (self->owning_shards == 0 && !band->has_clients) return (Remark){.forms = {{"no owner"}}};
    if (slots == vantage->availability.partial[range.state])
        *full =
            bands_text("%s: new keys %s", bands_count(slots, "slot").chars, waits ? "wait" : word);
    else if (slots == SLOT_COUNT && !waits) *full = bands_text("all 16,384 slots are %s", word);
    else if (self->is_grouped || 200 * slots < SLOT_COUNT) {
        *full = bands_text("%s%s %s", share.chars,
                           !waits                     ? ""
                           : strchr(share.chars, '%') ? " of slots:"
                                                      : ":",
                           word);
    } else if (host && range.state == SERVICE_AT_RISK)
        *full = bands_text("served by %s, at risk", host->look.name);
    else if (host && !waits && !host->look.is_down && range.state != SERVICE_DEGRADED)
        *full = bands_text("%s by %s", word, host->look.name);
    if (band->vantages.count > 1 && range.state != SERVICE_SERVED)
        *full = bands_text("%s for %s", word, vantage->clients[0].name);
    const char *reason =
        range.state == SERVICE_REFUSED ? refusal_reason(self, &vantage->availability) : NULL;
    if (reason)
        label.forms[0] =
            bands_text("%s: %s",
                       self->is_narrow || !full->chars[0]                 ? word
                       : slots == SLOT_COUNT && band->vantages.count == 1 ? "all slots are refused"
                                                                          : full->chars,
                       reason);
    return label;
}

/* Returns the colours of a label on a run of slots. A label that covers several colours gets a plate of its own. */
static TextStyle style_on(const Bands *self, const Segment *run, bool is_inside)
{
    const Diagram *diagram = self->diagram;
    const Theme *colors = &diagram->colors;
    ServiceState state = run->range.state;
    if (self->owning_shards == 0) return (TextStyle){.on = colors->raised};
    if (is_inside && state == SERVICE_REFUSED)
        return (TextStyle){.color = colors->danger_ink, .on = colors->danger};
    if (is_inside && state <= SERVICE_AT_RISK && self->is_grouped)
        return (TextStyle){.color = colors->shard_ink[HUE_PLAIN], .on = colors->shard[HUE_PLAIN]};
    if (is_inside && state <= SERVICE_AT_RISK && run->column < self->column_count) {
        uint16_t shard = self->columns[run->column].shard->members->look.shard;
        return (TextStyle){.color = diagram_ink(diagram, shard),
                           .on = diagram_fill(diagram, shard)};
    }
    if (range_is_harm(range_state_of(state)))
        return (TextStyle){.color = colors->danger_text, .on = colors->danger_bg};
    return (TextStyle){.on = colors->raised};
}

/* Whether a label at `plate` leaves most of the run of slots behind it visible. */
static bool hides_little(const Segments *segments, Rect plate)
{
    for (ServiceState state = SERVICE_SERVED; state < SERVICE_STATE_COUNT; state++) {
        Rect run = widest_run(segments, state).rect;
        if (plate.x + 3 >= run.x && rect_right(plate) - 3 <= rect_right(run))
            return run.w > 2.5F * plate.w;
    }
    return false;
}

/* Whether a label at `plate`, in the row of the failure marks, stays within the bar and covers no mark. */
static bool is_clear(const Band *band, const Segments *segments, Rect plate)
{
    for (uint32_t i = 0; i < segments->count; i++) {
        const Segment *segment = &segments->items[i];
        if (segment->range.state != SERVICE_SERVED && segment->rect.x < rect_right(plate) - 1 &&
            rect_right(segment->rect) > plate.x + 1)
            return false;
    }
    return plate.x >= band->bar.x && rect_right(plate) <= rect_right(band->bar);
}

/* Returns the part of the bar from the first to the last segment in a state. */
static Rect extent_of(const Segments *segments, Segment run)
{
    Rect all = run.rect;
    for (uint32_t i = 0; i < segments->count; i++) {
        Rect rect = segments->items[i].rect;
        if (segments->items[i].range.state != run.range.state) continue;
        all.w = fmaxf(rect_right(all), rect_right(rect)) - fminf(all.x, rect.x);
        all.x = fminf(all.x, rect.x);
    }
    return all;
}

/* Labels a state on its widest run of slots, or beside a run that is too narrow. */
static void draw_state(Bands *self, const Band *band, const Segments *segments, Segment run)
{
    Diagram *diagram = self->diagram;
    bool is_mark = band->marks.h > 0 && run.range.state != SERVICE_SERVED;
    Rect row = is_mark ? rect_inset(band->marks, 0, 1) : rect_inset(run.rect, 0, 4);
    if ((is_mark ? band->marks : band->bar).h < LABELLED_BAR) return;
    Remark label = describe_state(self, band, run.range);
    Rect all = extent_of(segments, run);
    for (uint32_t i = 0; i < (run.range.state == SERVICE_SERVED ? 3U : is_mark ? 15U : 9U); i++) {
        const char *text = label.forms[i % 3].chars;
        TextStyle style =
            style_on(self, &run, i < 3 && (!is_mark || run.range.state == SERVICE_REFUSED));
        if (is_mark && i >= 3) style.on = diagram->background;
        style.size = self->is_narrow || self->is_tight || run.rect.w < 240 ? BAND_TEXT
                     : is_mark                                             ? 20
                                                                           : 22;
        style.weight = WEIGHT_BOLD;
        style.align = ALIGN_CENTER;
        float width = diagram_text_width(diagram, style, text) + (self->is_narrow ? 6.0F : 16.0F);
        const float lefts[] = {rect_center(run.rect).x - width / 2, rect_right(run.rect),
                               run.rect.x - width, rect_right(all) + 2, all.x - width};
        Rect plate = {lefts[i / 3], row.y, width, row.h};
        bool fits = i < 3     ? width <= run.rect.w
                    : is_mark ? is_clear(band, segments, plate)
                              : hides_little(segments, plate);
        if (!fits || bands_is_taken(self, plate) || !bands_reserve_words(self, text)) continue;
        diagram_object(diagram, OBJECT_LABEL, HOST_NONE, "service")->id += run.range.state;
        draw_rect(&diagram->list, plate, 3, style.on, STROKE_NONE);
        diagram_text(diagram, rect_center(plate), style, text);
        array_push(NULL, &self->taken, plate);
        return;
    }
}

void bands_label_states(Bands *self, const Band *band, const Segments *segments)
{
    for (uint32_t state = SERVICE_STATE_COUNT; band->vantages.count > 0 && state-- > 0;) {
        Segment run = widest_run(segments, (ServiceState)state);
        if (run.slots > 0 && (state != SERVICE_SERVED || !bands_has_owner_labels(self)))
            draw_state(self, band, segments, run);
    }
}

/* --- owners --- */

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
        if (owner && self->members.count <= DESCRIBED_NODES)
            description_add(
                &diagram->description,
                (Statement){
                    TOPIC_SLOTS, owner->look.name, "owns",
                    .object =
                        bands_text("slots %u to %u", range.first_slot, range.last_slot).chars});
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
    if (has_slot_numbers(self)) draw_slot_numbers(self);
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
