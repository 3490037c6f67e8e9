/* band_states.c -- writes on the slot bar what a request for a range gets; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include <math.h>
#include <string.h>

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
