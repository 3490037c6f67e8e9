/* scale.c -- computes the x of each moment in the sequence figure; see sequence.h.
 *
 * The time axis is linear, except that short messages and labels get the room that they need, and that long idle gaps
 * and backstage() periods shrink to a *break*. On an axis of fixed length, the following time is compressed to make up
 * for that room, so that each event is as near to its true place as the labels allow. */
#include "viz/figures/sequence/sequence.h"

#include "viz/ui/rect.h"

#include <math.h>

#define FLIGHT_WIDTH  18.0f
#define TURN_WIDTH    8.0f /* least distance between a request's arrival and its reply */
#define BREAK_WIDTH   130.0f
#define LABEL_GAP     12.0f
#define LINK_WIDTH    190.0f
#define HELD_WIDTH    180.0f
#define PAUSE_WIDTH   90.0f
#define SIGNAL_WIDTH  44.0f
#define SPAN_MARGIN   140.0f /* room for the lanes' first labels, on an axis of fixed length */
#define MARK_WIDTH    150.0f
#define MARGIN        24.0f
#define PX_PER_NS_MAX (150.0 / SIM_MS)
/* The time axis omits an idle gap that is more than this many times as long as all the time that is drawn to scale. */
#define IDLE_FACTOR 4u

/* Labels with the same Anchor.row are placed one after another. When time runs downwards, all messages use this row. */
#define COLUMN_ROW    1u
#define COLUMN_FLIGHT 10.0f
#define COLUMN_TURN   14.0f
#define COLUMN_GAP    6.0f
#define COLUMN_PILL   (PILL_HEIGHT + 4)
#define COLUMN_BREAK  44.0f
#define COLUMN_HELD   70.0f
#define COLUMN_TEXT   32.0f

/* Adds an instant that needs its own position on the time axis. The list stays sorted; ties keep their order. */
static void add(Sequence *self, Anchor anchor)
{
    if (anchor.at.time == SIM_TIME_NEVER) return;
    array_push(NULL, &self->anchors, anchor);
    Anchor *items = self->anchors.items;
    uint32_t at = self->anchors.count - 1;
    for (; at > 1 && instant_is_before(anchor.at, items[at - 1].at); at--)
        items[at] = items[at - 1];
    items[at] = anchor;
}

static Anchor plain(Instant at, float gap, int in_transit)
{
    return (Anchor){.at = at, .gap = gap, .row = TRACK_NONE, .in_transit = in_transit};
}

/* Keeps the event at `at` from overlapping the earlier labels in `row`, by moving it along the time axis. */
static void keep_clear(Sequence *self, Instant at, uint32_t row, float left)
{
    add(self, (Anchor){.at = at, .lead = FLIGHT_WIDTH + LABEL_GAP, .row = row, .left = left});
}

static void add_call(Sequence *self, const Call *call)
{
    CallWidths widths = sequence_call_widths(self, call);
    uint32_t row = call->node > call->client ? 2 * call->client + 1 : 2 * call->client - 1;
    Anchor sent = plain(call->sent, LABEL_GAP, 1), ended = plain(call->ended, FLIGHT_WIDTH, -1);
    Anchor arrived = plain(call->arrived, FLIGHT_WIDTH, 0);
    Anchor replied = plain(call->replied, TURN_WIDTH, 0);
    sent.has_tick = true;
    ended.has_tick = call->is_held;
    sent.row = ended.row = row;
    if (call->arrived.time - call->sent.time < SIM_MS && !call->is_held) sent.lead = FLIGHT_WIDTH;
    if (call->is_compact) {
        sent.row = 2 * call->client;
        sent.left = widths.reply / 2 - FLIGHT_WIDTH - TURN_WIDTH / 2;
        sent.right = widths.reply - sent.left;
        if (call > self->calls && call[-1].is_held) keep_clear(self, call->sent, row, 0);
    } else if (call->is_held) {
        sent.right = fmaxf(widths.request + FLIGHT_WIDTH, HELD_WIDTH) + 2 * LABEL_GAP;
        replied.row = row;
        if (call->arrived.time == call->replied.time) arrived.row = row; /* held at a network cut */
    } else {
        sent.left = widths.request + LABEL_GAP;
    }
    if (!call->is_compact) ended.right = widths.reply + LABEL_GAP;
    if (!call->is_compact) keep_clear(self, call->sent, 2 * call->client, 0);
    /* If the request writes the key, or may have done so, leave room for the label of the old value. */
    if (call->arrived.order % 2 == 0 || !call->exchange.has_reply)
        keep_clear(self, call->sent, 2 * call->node, -FLIGHT_WIDTH);
    add(self, sent);
    add(self, arrived);
    if (call->exchange.has_reply) add(self, replied);
    add(self, ended);
    if (!call->is_compact) keep_clear(self, call->ended, 2 * call->client, 0);
    if (call->confirmation.from != TRACK_NONE)
        add(self, plain(call->confirmation.arrived, FLIGHT_WIDTH, 0));
}

/* Reserves room for a request and its reply on a downward time axis: one label above the arrows, the other below. */
static void add_column_call(Sequence *self, const Call *call)
{
    Anchor sent = plain(call->sent, COLUMN_GAP, 1), ended = plain(call->ended, COLUMN_FLIGHT, -1);
    Anchor arrived = plain(call->arrived, COLUMN_FLIGHT, 0);
    Anchor replied = plain(call->replied, COLUMN_TURN, 0);
    sent.has_tick = true;
    ended.has_tick = call->is_held;
    if (call->is_compact) {
        arrived.row = COLUMN_ROW;
        arrived.left = (PILL_HEIGHT - COLUMN_TURN) / 2;
        ended.row = COLUMN_ROW;
        ended.left = -COLUMN_GAP;
        ended.right = PILL_HEIGHT / 2 - COLUMN_FLIGHT - COLUMN_TURN / 2;
    } else {
        sent.row = ended.row = COLUMN_ROW;
        sent.left = ended.right = COLUMN_PILL;
    }
    if (call->is_held) {
        sent.right = COLUMN_HELD;
        replied.row = COLUMN_ROW;
        if (call->arrived.time == call->replied.time) arrived.row = COLUMN_ROW; /* held at a cut */
    }
    add(self, sent);
    add(self, arrived);
    if (call->exchange.has_reply) add(self, replied);
    add(self, ended);
    if (call->confirmation.from != TRACK_NONE)
        add(self, plain(call->confirmation.arrived, FLIGHT_WIDTH, 0));
}

/* Whether a key's value changes just before its node's pause ends, so that its label needs room after the pause. */
static bool ends_with_change(const Track *track, const Pause *pause)
{
    for (uint32_t i = 1; i < track->values.count; i++) {
        Instant at = track->values.items[i].at;
        if (instant_is_before(at, pause->to) && pause->to.time - at.time < SIM_MS) return true;
    }
    return false;
}

static void add_track(Sequence *self, uint32_t index)
{
    const Track *track = &self->tracks[index];
    uint32_t above = index > 0 && !self->has_columns ? 2 * index - 1 : TRACK_NONE;
    Anchor promotion = {.at = sequence_promotion(self, index), .row = above};
    if (sequence_marks_below(self, index)) {
        promotion.row = 2 * index + 1;
        promotion.right = MARK_WIDTH;
    }
    add(self, promotion);
    add(self, (Anchor){.at = sequence_timeout(self, index),
                       .row = above,
                       .right = self->has_columns ? 0 : MARK_WIDTH});
    for (uint32_t i = 1; i < track->values.count; i++) {
        const ValueChange *value = &track->values.items[i];
        if (!sequence_shows(self, value->at.order / 2)) continue;
        Anchor anchor = plain(value->at, 0, 0);
        anchor.row = 2 * index;
        anchor.right =
            self->has_columns
                ? COLUMN_TEXT
                : sequence_band_width(self, i + 1 == track->values.count ? track : NULL, value);
        anchor.has_tick = value->change != KEY_STORED;
        add(self, anchor);
    }
    for (uint32_t i = 0; i < track->pauses.count; i++) {
        const Pause *pause = &track->pauses.items[i];
        add(self, (Anchor){.at = pause->from,
                           .row = 2 * index,
                           .right = self->has_columns ? COLUMN_TEXT : PAUSE_WIDTH,
                           .in_transit = 1});
        add(self, (Anchor){.at = pause->to,
                           .row = ends_with_change(track, pause) ? TRACK_NONE : 2 * index,
                           .in_transit = -1,
                           .has_tick = true});
    }
    for (uint32_t i = 0; i < track->roles.count && track->key.size == 0; i++) {
        Anchor anchor = plain(track->roles.items[i].at, 0, 0);
        anchor.has_tick = true;
        if (self->has_columns) { /* leave room for the label of the node's previous role */
            const RoleChange *role = &track->roles.items[i];
            bool is_new = i == 0 || role->is_down != role[-1].is_down ||
                          role->is_replica != role[-1].is_replica;
            anchor.row = is_new ? 2 * index : TRACK_NONE;
            anchor.right = is_new ? COLUMN_TEXT : 0;
        }
        if (anchor.at.order > 2 * self->start.seq) add(self, anchor);
    }
}

static void add_events(Sequence *self)
{
    for (uint32_t i = 0; i < self->call_count; i++) {
        if (self->has_columns) add_column_call(self, &self->calls[i]);
        else add_call(self, &self->calls[i]);
    }
    for (uint32_t i = 0; i < self->copies.count; i++) {
        const Transfer *copy = &self->copies.items[i];
        if (copy->arrived.time == SIM_TIME_NEVER) continue;
        add(self, plain(copy->sent, 0, 1));
        add(self, plain(copy->arrived, FLIGHT_WIDTH, -1));
    }
    for (uint32_t i = 0; i < self->signal_count; i++) {
        const Transfer *flight = &self->signals[i].flight;
        bool arrives = flight->arrived.time <= self->end.time;
        add(self, (Anchor){.at = flight->sent,
                           .gap = TURN_WIDTH,
                           .row = TRACK_NONE,
                           .in_transit = arrives,
                           .has_tick = true});
        if (arrives)
            add(self, plain(flight->arrived,
                            self->has_columns || self->span ? FLIGHT_WIDTH : SIGNAL_WIDTH, -1));
    }
    for (uint32_t i = 0; i < self->track_count; i++) add_track(self, i);
    for (uint32_t i = 0; i < self->links.count; i++) {
        const SlowLink *link = &self->links.items[i];
        Anchor anchor = plain(link->at, LABEL_GAP, 0);
        anchor.row = self->has_columns ? COLUMN_ROW : 2 * link->lower - 1;
        anchor.right = self->has_columns ? COLUMN_PILL : LINK_WIDTH;
        add(self, anchor);
        if (self->has_columns) continue;
        anchor.row = 2 * link->upper + 1;
        anchor.gap = anchor.right = 0;
        if (link->lower > link->upper + 1) add(self, anchor);
    }
}

static void add_backstage(Sequence *self)
{
    const Beats *beats = self->input->beats;
    for (uint32_t i = 1; self->hides_backstage && beats && i < beats->count; i++) {
        Moment from = beats->items[i - 1].end, to = beats->items[i].begin;
        if (from.seq <= self->start.seq || to.seq > self->end.seq || from.time == to.time) continue;
        Anchor after = plain(instant_of(to.seq, to.time), 0, 0);
        after.follows_break = true;
        add(self, plain((Instant){from.time, 2 * from.seq + 1}, 0, 0));
        add(self, after);
    }
}

static SimSpan span_before(const Sequence *self, uint32_t index)
{
    return clock_since(self->anchors.items[index].at.time, self->anchors.items[index - 1].at.time);
}

static void find_breaks(Sequence *self)
{
    SimSpan drawn = 0;
    for (int pass = 0; pass < 2; pass++) {
        int in_transit = 0;
        for (uint32_t i = 1; i < self->anchors.count; i++) {
            Anchor *anchor = &self->anchors.items[i];
            SimSpan span = span_before(self, i);
            bool is_idle = in_transit <= 0 && span >= SIM_SEC;
            if (pass == 0 && !is_idle && !anchor->follows_break) drawn += span;
            if (pass == 1 && is_idle && drawn > 0 && span > IDLE_FACTOR * drawn)
                anchor->follows_break = true;
            in_transit += anchor->in_transit;
        }
    }
}

/* Reserves room for the first value on each node's lane, which no arrow may cross. Returns the x where time starts. */
static float reserve_first_labels(const Sequence *self, float *free_from)
{
    float widest = 0;
    bool crosses = self->detail == DETAIL_BULK && !figure_lists(self->input, "show", "writes");
    for (uint32_t i = 0; i < 2 * TRACKS_MAX; i++) free_from[i] = self->plot.x - LABEL_GAP;
    for (uint32_t i = 0; i < self->track_count; i++) {
        const Track *track = &self->tracks[i];
        if (track->is_client) continue;
        float width = self->has_columns ? COLUMN_TEXT + LABEL_GAP
                                        : sequence_band_width(self, track, &track->values.items[0]);
        free_from[2 * (size_t)i] += width;
        widest = fmaxf(widest, width);
    }
    for (uint32_t i = 0; i < self->call_count; i++) {
        const Call *call = &self->calls[i];
        crosses = crosses || call->node > call->client + 1 || call->client > call->node + 1;
    }
    crosses = crosses || self->signal_count > 0;
    if (self->span && !self->has_columns) return self->plot.x + SPAN_MARGIN;
    return self->plot.x + (crosses ? widest : self->has_columns ? COLUMN_GAP : MARGIN);
}

/* Sets the x of all instants on the time axis at this scale, and returns the right end of the rightmost label. */
static float place(Sequence *self, double px_per_ns)
{
    float free_from[2 * TRACKS_MAX];
    float x = reserve_first_labels(self, free_from), right = x;
    float spread = (float)(px_per_ns / PX_PER_NS_MAX); /* 0..1: scales the gap between labels */
    float label_gap = self->has_columns ? COLUMN_GAP + (self->span ? 0 : 16 * spread) : LABEL_GAP;
    if (self->has_columns) /* with many lanes, message labels would cover the lanes' first values */
        free_from[COLUMN_ROW] = self->plot.x + (self->track_count > 3 ? COLUMN_TEXT : 0);
    for (uint32_t i = 0; i < self->anchors.count; i++) {
        Anchor *anchor = &self->anchors.items[i];
        if (anchor->follows_break && self->has_columns) {
            anchor->break_x = right + COLUMN_BREAK / 2;
            x = free_from[COLUMN_ROW] = right + COLUMN_BREAK;
        } else if (anchor->follows_break) {
            x = fmaxf(x, right - BREAK_WIDTH / 3) + BREAK_WIDTH;
        } else if (i > 0 && self->span) {
            x = fmaxf(x + anchor->gap,
                      sequence_span_x(self, clock_since(anchor->at.time, self->start.time)) -
                          anchor->lead);
        } else if (i > 0) {
            x += fmaxf(anchor->gap, (float)((double)span_before(self, i) * px_per_ns));
        }
        if (anchor->row != TRACK_NONE) {
            x = fmaxf(x, free_from[anchor->row] + label_gap + anchor->left);
            free_from[anchor->row] = x + anchor->right;
        }
        for (uint32_t k = i;
             k > 1 && !instant_is_before(self->anchors.items[k - 1].at, anchor->at);)
            self->anchors.items[--k].x = x;
        anchor->x = x;
        if (anchor->at.time == self->start.time && (i == 0 || anchor->in_transit > 0)) {
            self->span_x = x + anchor->lead;
            self->span_width = spread * fmaxf(rect_right(self->plot) - MARGIN - self->span_x, 1);
        }
        right = fmaxf(right, x + fmaxf(anchor->right, MARGIN));
    }
    return right;
}

bool sequence_scale(Sequence *self)
{
    array_clear(&self->anchors);
    add(self, plain(instant_of(self->start.seq, self->start.time), 0, 0));
    add(self, plain((Instant){self->end.time, 2 * self->end.seq + 1}, 0, 0));
    if (!self->span) add_backstage(self);
    if (self->detail != DETAIL_BULK) {
        add_events(self);
        if (!self->span) find_breaks(self);
    }
    double low = 0, high = PX_PER_NS_MAX;
    for (int i = 0; i < 40; i++) {
        double middle = (low + high) / 2;
        if (place(self, middle) <= rect_right(self->plot)) low = middle;
        else high = middle;
    }
    self->px_per_ns = low;
    return place(self, low) <= rect_right(self->plot);
}

float sequence_span_x(const Sequence *self, SimSpan elapsed)
{
    return self->span_x + self->span_width * (float)((double)elapsed / (double)self->span);
}

float sequence_x(const Sequence *self, Instant instant)
{
    const Anchor *items = self->anchors.items;
    uint32_t at;
    array_search(at, 1, self->anchors.count, !instant_is_before(instant, items[at].at));
    const Anchor *before = &items[at - 1];
    float x = before->x;
    if (at < self->anchors.count && instant.time > before->at.time)
        x += (items[at].x - x) *
             (float)((double)(instant.time - before->at.time) / (double)span_before(self, at));
    return fminf(x, rect_right(self->plot));
}
