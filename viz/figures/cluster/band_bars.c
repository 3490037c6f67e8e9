/* band_bars.c -- draws the slot bar of a side, which says what its clients get, and those clients; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "viz/figures/cluster/describe.h"

#include <math.h>
#include <string.h>

#define LABELLED_BAR  22.0F  /* least height of a slot bar that has labels */
#define NUMBERED_MAX  8U     /* a bar of more ranges has no slot numbers */
#define NUMBERS_WIDTH 128.0F /* nor has one with less width for each shard */
#define ARROW_LEAST   48.0F  /* from the clients to the tip of an arrow */
#define CLIENT_GAP    22.0F

/* A piece of a slot bar: slots of one shard, or group of shards, for which a request gets the same result. */
typedef struct Segment {
    ServiceRange range; /* spans the segment's first slot to its last, including any gaps */
    uint32_t slots;
    /* The owner's column in the figure; column_count if no owner is drawn; INDEX_NONE if a zoom hides the owner. */
    uint16_t column;

    Rect rect;
} Segment;

typedef ARRAY_OF(Segment) Segments;

/* Whether to sort the slot bar by owner, not by slot: when shards are grouped or zoomed, or ranges are fragmented. */
static bool is_gathered(const Bands *self)
{
    uint32_t most =
        self->diagram->palette.by_position ? self->owning_shards + 2 : 3 * self->owning_shards;
    return self->owning_shards > 0 &&
           (self->is_grouped || self->is_zoomed || self->range_count > most);
}

static bool has_slot_numbers(const Bands *self)
{
    return !is_gathered(self) && self->range_count <= NUMBERED_MAX &&
           self->columns[0].width >= NUMBERS_WIDTH;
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

/* Draws a piece of the slot bar. For scattered slots, the object's first_slot and last_slot only encode the count. */
static void draw_segment(const Bands *self, Band *band, const Segment *segment, bool joins_next)
{
    Diagram *diagram = self->diagram;
    ServiceRange range = segment->range;
    Rect rect = segment->rect;
    const BandShard *shard =
        segment->column < self->column_count ? self->columns[segment->column].shard : NULL;
    bool is_range = range.last + 1U - range.first == segment->slots && !self->is_grouped;
    DiagramObject *object =
        diagram_object(diagram, is_range ? OBJECT_RANGE : OBJECT_SHAPE, HOST_NONE, "slots");
    object->id += is_range ? range.first : segment->column;
    object->host = range.host;
    object->state = self->model->is_belief ? RANGE_COPY : range_state_of(range.state);
    object->first_slot = range.first;
    object->last_slot = (uint16_t)(range.first + segment->slots - 1);
    object->bounds = rect;
    object->zoom = shard ? bands_zoom_of(self, shard) : 0;
    if (shard && (is_gathered(self) ||
                  (range.first >= shard->first_slot && range.last <= shard->last_slot))) {
        Rect *top = &band->ranges[segment->column];
        if (top->w <= 0) *top = rect;
        *top =
            diagram_box((Point){fminf(top->x, rect.x), rect.y},
                        (Point){fmaxf(rect_right(*top), rect_right(rect)), rect_bottom(rect)}, 0);
    }
    if (rect.h < LABELLED_BAR && range.state == SERVICE_AT_RISK) range.state = SERVICE_SERVED;
    if (joins_next) rect.w += 3;
    Color hue = self->is_grouped && shard
                    ? diagram->colors.shard[HUE_PLAIN]
                    : diagram_fill(diagram, shard ? shard->members->look.shard : SHARD_NONE);
    if (self->owning_shards == 0 && !band->has_clients) /* no owners yet, which is no outage */
        draw_rect(&diagram->list, rect, 0, COLOR_NONE,
                  stroke_dashed(diagram->colors.text3, 1.5F, 5, 4));
    else if (range.state == SERVICE_SERVED ||
             (range.state == SERVICE_REFUSED && rect.h >= LABELLED_BAR))
        draw_rect(&diagram->list, rect, 0,
                  range.state == SERVICE_SERVED ? hue : diagram->colors.danger, STROKE_NONE);
    else symbol_availability(diagram, rect, range_state_of(range.state), hue);
    if (rect.h < LABELLED_BAR && range.state >= SERVICE_WAITING)
        draw_rect(&diagram->list, rect, 0, color_alpha(diagram->background, 0.5F), STROKE_NONE);
    if (range.is_partial) /* the lower half stands for the keys that the owner still serves */
        draw_rect(&diagram->list, rect_take_bottom(&rect, rect.h / 2), 0, hue, STROKE_NONE);
}

/* Marks the first open slot on the lower edge of the bar. */
static void draw_open_slot(const Bands *self, const Band *band)
{
    uint16_t slot = self->model->open_slots.items->slot, shard = self->shard_at[slot];
    uint16_t column = shard == INDEX_NONE ? INDEX_NONE : self->shards.items[shard].column;
    if (column == INDEX_NONE) return;
    float x =
        is_gathered(self) ? rect_center(band->ranges[column]).x : range_slot_x(band->bar, slot);
    DiagramObject *cursor = diagram_object(self->diagram, OBJECT_SHAPE, HOST_NONE, "cursor");
    cursor->first_slot = cursor->last_slot = slot;
    symbol_diamond(self->diagram, (Point){x, rect_bottom(band->bar)}, 6, self->diagram->colors.text,
                   STROKE_NONE);
}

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

/* --- labels --- */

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

/* Labels a state on its widest run of slots, or beside a run that is too narrow. */
static void draw_state(Bands *self, const Band *band, const Segments *segments, Segment run)
{
    Diagram *diagram = self->diagram;
    Remark label = describe_state(self, band, run.range);
    for (uint32_t i = 0; i < (run.range.state == SERVICE_SERVED ? 3U : 9U); i++) {
        const char *text = label.forms[i % 3].chars;
        TextStyle style = style_on(self, &run, i < 3);
        style.size = self->is_narrow || self->is_tight || run.rect.w < 240 ? BAND_TEXT : 22;
        style.weight = WEIGHT_BOLD;
        style.align = ALIGN_CENTER;
        float width = diagram_text_width(diagram, style, text) + (self->is_narrow ? 6.0F : 16.0F);
        const float lefts[] = {rect_center(run.rect).x - width / 2, rect_right(run.rect),
                               run.rect.x - width};
        Rect plate = {lefts[i / 3], run.rect.y + 4, width, run.rect.h - 8};
        if ((i < 3 ? width > run.rect.w : !hides_little(segments, plate)) ||
            bands_is_taken(self, plate) || !bands_reserve_words(self, text))
            continue;
        diagram_object(diagram, OBJECT_LABEL, HOST_NONE, "service")->id += run.range.state;
        draw_rect(&diagram->list, plate, 3, style.on, STROKE_NONE);
        diagram_text(diagram, rect_center(plate), style, text);
        array_push(NULL, &self->taken, plate);
        return;
    }
}

static bool takes_numbers(const Bands *self, const DiagramObject *range)
{
    return range->kind == OBJECT_RANGE && range->state <= RANGE_SERVED &&
           range->bounds.h >= LABELLED_BAR && rect_meets(range->bounds, self->frame) &&
           !bands_is_taken(self, range->bounds);
}

void bands_draw_slot_numbers(Bands *self)
{
    Diagram *diagram = self->diagram;
    uint32_t needed = 0;
    if (!has_slot_numbers(self)) return;
    for (uint32_t i = 0; i < diagram->objects.count; i++)
        needed += takes_numbers(self, &diagram->objects.items[i]);
    if (needed > self->words) return;
    for (uint32_t i = 0, count = diagram->objects.count; i < count; i++) {
        DiagramObject range = diagram->objects.items[i];
        if (!takes_numbers(self, &range)) continue;
        const Member *owner = bands_member(self, self->holder[range.first_slot]);
        uint16_t shard = owner ? owner->look.shard : SHARD_NONE;
        TextStyle style = {range.bounds.w < 240 ? BAND_TEXT : 22, WEIGHT_SEMIBOLD,
                           .align = ALIGN_CENTER, .color = diagram_ink(diagram, shard),
                           .on = diagram_fill(diagram, shard)};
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

/* --- clients --- */

static void draw_result(Diagram *diagram, Point at, ServiceState state)
{
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "result")->state = range_state_of(state);
    if (state >= SERVICE_WAITING) symbol_error(diagram, at, 10);
    else if (state != SERVICE_PAUSED) symbol_success(diagram, at, 10);
}

static ServiceState worst_state(const Vantage *vantage)
{
    ServiceState state = SERVICE_REFUSED;
    while (state > SERVICE_SERVED && vantage->availability.slots[state] == 0) state--;
    return state;
}

/* Draws an arrow from the clients to the worst slots on their left (`way` -1) or right (1). It prefers another state
 * than the one that is `shown` at the other side. Returns the state at its tip. */
static ServiceState draw_request(const Bands *self, const Band *band, const Segments *segments,
                                 Rect clients, float way, ServiceState shown)
{
    Diagram *diagram = self->diagram;
    float from = rect_center(clients).x + way * (clients.w / 2 + 10), y = band->bar.y - 18;
    float left = way < 0 ? band->bar.x : from + ARROW_LEAST,
          right = way < 0 ? from - ARROW_LEAST : rect_right(band->bar);
    float x = 0, best = 0;
    ServiceState state = SERVICE_STATE_COUNT;
    for (const Segment *segment = segments->items; segment < segments->items + segments->count;
         segment++) {
        float middle = fminf(fmaxf(rect_center(segment->rect).x, left), right);
        if (segment->rect.w > band->bar.w / 2)
            middle = (fmaxf(segment->rect.x, left) + fminf(rect_right(segment->rect), right)) / 2;
        float rank = (segment->range.state == shown ? 1.0F : 2.0F + (float)segment->range.state) -
                     fabsf(middle - (left + right) / 2) / self->frame.w;
        if (middle < fmaxf(left, segment->rect.x) ||
            middle > fminf(right, rect_right(segment->rect)) || rank <= best)
            continue;
        best = rank;
        x = middle;
        state = segment->range.state;
    }
    if (best <= 0) return state;
    for (uint32_t i = 0;
         i < segments->count && way > 0 && x > self->meter.x && y < rect_bottom(self->meter) + 8;
         i++) {
        Point before_meter = {fmaxf(self->meter.x - 16, left), band->bar.y};
        if (segments->items[i].range.state == state &&
            rect_contains(segments->items[i].rect, before_meter))
            x = before_meter.x;
    }
    diagram_arrow(
        diagram, 0, (Point[]){{from, y}, {x, y}, {x, band->bar.y}}, 3,
        (ArrowStyle){state >= SERVICE_WAITING ? diagram->colors.danger_text : diagram->colors.text2,
                     .width = 2.5F});
    draw_result(diagram, (Point){from + way * 20, y}, state);
    return state;
}

/* Draws as many clients as fit, the worst served first. The bar is about those; the others are out of focus. */
static void draw_clients(Bands *self, Band *band, const Segments *segments)
{
    Diagram *diagram = self->diagram;
    ClientLook looks[VANTAGE_NAMES];
    const Vantage *vantages[VANTAGE_NAMES];
    uint32_t count = 0, total = 0;
    float width = -CLIENT_GAP, reach = self->is_tight ? 8 : 44, room = band->title.w - 2 * reach;
    for (uint32_t i = 0; i < band->vantages.count; i++)
        total += band->vantages.items[i].client_count;
    if (total == 0) return;
    FigureText single = bands_text("client %s", band->vantages.items->clients[0].name);
    for (const Vantage *vantage = band->vantages.items;
         vantage < band->vantages.items + band->vantages.count; vantage++) {
        for (uint32_t i = 0;
             i < vantage->client_count && i < VANTAGE_NAMES && count < VANTAGE_NAMES; i++) {
            ClientLook look = vantage->clients[i];
            if (total == 1 && !self->is_narrow && strlen(look.name) < 14 &&
                !strstr(look.name, "client"))
                look.name = single.chars;
            float own = diagram_client_width(diagram, look) + CLIENT_GAP;
            if (width + own > (count > 0 ? room : band->title.w) ||
                !bands_reserve_words(self, look.name))
                continue;
            width += own;
            vantages[count] = vantage;
            looks[count++] = look;
        }
    }
    if (count == 0) return;
    float x = fminf(fmaxf(rect_center(band->bar).x - width / 2 -
                              (band == self->bands && self->band_count > 1 ? 60.0F : 0.0F),
                          band->title.x + reach),
                    rect_right(band->title) - width - fminf(reach, band->title.w - width));
    Rect all = {x, band->bar.y - (self->is_tight ? 33.0F : 42.0F), width, self->is_tight ? 24 : 30};
    bool has_arrows = !self->is_tight && band->vantages.count == 1 && width <= room;
    band->title.w = x - reach - band->title.x;
    for (uint32_t i = 0; i < count; i++) {
        Rect screen = {x, all.y, diagram_client_width(diagram, looks[i]), all.h};
        diagram_focus(diagram, vantages[i] == band->vantages.items);
        diagram_client(diagram, looks[i], screen);
        diagram_focus(diagram, true);
        if (!has_arrows)
            draw_result(diagram, (Point){rect_right(screen) + 3, screen.y + 7},
                        worst_state(vantages[i]));
        x += screen.w + CLIENT_GAP;
    }
    if (has_arrows)
        draw_request(self, band, segments, all, 1,
                     draw_request(self, band, segments, all, -1,
                                  segments->items[segments->count - 1].range.state));
    if (count < total)
        bands_put(self, "clients", &self->footer, (TextStyle){.size = BAND_TEXT},
                  &(Remark){TONE_MINOR, {bands_count(total - count, "more client")}});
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
    if (is_gathered(self)) gather(self, &segments, band->bar);
    /* The narrowest segments overlap their neighbours, so they are drawn last. */
    for (uint32_t i = 0; i < 2 * segments.count; i++) {
        Segment *segment = &segments.items[i < segments.count ? i : i - segments.count];
        ServiceState state = segment->range.state;
        if (!is_gathered(self))
            segment->rect = range_rect(band->bar, segment->range.first, segment->range.last);
        if ((segment->rect.w > RANGE_WIDTH_MIN) == (i < segments.count))
            draw_segment(self, band, segment,
                         (state >= SERVICE_PAUSED || self->is_grouped) && i + 1 < segments.count &&
                             segment[1].range.state == state);
    }
    if (band->vantages.count > 0 && self->owning_shards > 0 && !self->is_zoomed)
        describe_service(self, band);
    draw_clients(self, band, &segments);
    for (uint32_t state = SERVICE_STATE_COUNT;
         band->bar.h >= LABELLED_BAR && band->vantages.count > 0 && state-- > 0;) {
        Segment run = widest_run(&segments, (ServiceState)state);
        if (run.slots > 0 && (state != SERVICE_SERVED || !has_slot_numbers(self)))
            draw_state(self, band, &segments, run);
    }
    if (band == self->bands && self->is_shown_cluster && self->model->open_slots.count > 0)
        draw_open_slot(self, band);
    array_deinit(NULL, &segments);
}
