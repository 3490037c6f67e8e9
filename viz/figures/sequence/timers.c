/* timers.c -- the timers that stop a primary and promote its replica; see sequence.h. */
#include "viz/figures/sequence/sequence.h"

#include "sim/trace/record.h"
#include "viz/figures/diagram/numbers.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define TIMER_HEIGHT 34.0f
#define TIMER_WIDTH  10.0f /* width of a timer's bar when time runs downwards */

/* Draws a running timer as a labelled bar along a node's lane, on the side that faces the other lanes. */
static void draw_timer(const Sequence *self, uint32_t index, Instant from, Instant to,
                       const char *text)
{
    Diagram *diagram = self->diagram;
    const Track *track = &self->tracks[index];
    float breadth = self->has_columns ? TIMER_WIDTH : TIMER_HEIGHT;
    float side = index == 0 ? 1 : -1;
    float y = track->y + side * ((track->breadth + breadth) / 2 + 6);
    float left = sequence_x(self, from), right = sequence_x(self, to);
    Rect rect = {left, y - breadth / 2, fmaxf(right - left - 3, 2), breadth};
    TextStyle style = {TEXT_SIZE_SMALL, WEIGHT_BOLD, .align = ALIGN_CENTER,
                       .color = diagram->colors.ink, .on = diagram->colors.text};
    diagram_object(diagram, OBJECT_SHAPE, track->host, "timer");
    draw_rect(&diagram->list, sequence_rect(self, rect), 2, style.on, STROKE_NONE);
    TextStyle outside = {TEXT_SIZE_SMALL, WEIGHT_BOLD, .align = ALIGN_CENTER, .color = style.on};
    if (self->has_columns) sequence_note(self, (Point){left, y}, (Point){right, y}, outside, text);
    else if (diagram_text_width(diagram, style, text) + 8 <= rect.w)
        diagram_text(diagram, rect_center(rect), style, text);
    else sequence_label(self, (Point){rect_center(rect).x, y + side * breadth}, outside, text);
}

/* Draws a bar for the node timeout that led to a SUSPECTED record, and returns the instant at which it expired. */
static Instant draw_timeout(const Sequence *self, uint32_t track, const TraceRecord *suspicion)
{
    char text[OBJECT_TEXT_SIZE];
    Instant end = instant_of(suspicion->seq, suspicion->time);
    snprintf(text, sizeof(text), "%.16s's node timeout",
             self->input->model->state.hosts.items[suspicion->host].name);
    draw_timer(self, track, (Instant){end.time - suspicion->u.SUSPECTED.silence, 0}, end, text);
    sequence_state(self, end, (Statement){TOPIC_EVENTS, text, .verb = "expires"});
    return end;
}

static Records records_until(const Sequence *self, int type, uint64_t seq)
{
    return records_between(&self->input->index->records, type, self->start.seq, seq);
}

/* Draws a bar for the last node timeout that expired at a primary before its cluster state became "fail". */
static void draw_stop(const Sequence *self, uint32_t track)
{
    HostId host = self->tracks[track].host;
    Records states = records_until(self, TRACE_SELF_STATE, self->now.order / 2);
    for (TraceRecord state; records_take_first(&states, &state);) {
        if (state.host != host || state.u.SELF_STATE.state != STATE_FAIL) continue;
        TraceRecord last = records_last_of(records_until(self, TRACE_SUSPECTED, state.seq), host);
        if (last.seq) draw_timeout(self, track, &last);
        return;
    }
}

/* Draws a bar for the last node timeout that expired at a voter before FAIL, and one from there to the promotion. */
static void draw_failover(const Sequence *self, uint32_t track, Instant promotion)
{
    const Model *model = self->input->model;
    Records failures = records_until(self, TRACE_FAILED, promotion.order / 2);
    TraceRecord failed, last = {0};
    if (!records_take_first(&failures, &failed)) return;
    Records suspicions = records_until(self, TRACE_SUSPECTED, failed.seq);
    for (TraceRecord record; records_take_first(&suspicions, &record);) {
        if (record.u.SUSPECTED.peer == failed.u.FAILED.peer &&
            record.host != self->tracks[track].host &&
            model->hosts.items[record.host].slot_count > 0)
            last = record;
    }
    if (last.seq)
        draw_timer(self, track, draw_timeout(self, track, &last), promotion, "FAIL, vote");
}

void sequence_draw_timers(const Sequence *self)
{
    for (uint32_t i = 0; i < self->track_count; i++) {
        Instant promotion = sequence_promotion(self, i);
        if (sequence_has_passed(self, promotion)) draw_failover(self, i, promotion);
        else if (!sequence_role_at(&self->tracks[i], instant_of(self->start.seq, self->start.time))
                      .is_replica)
            draw_stop(self, i);
    }
}

void sequence_draw_ack_age(const Sequence *self)
{
    const IndexEntries *calls = &self->input->index->calls;
    Instant refused = INSTANT_NEVER, acked = INSTANT_NEVER;
    uint32_t first = array_until(calls, self->start.seq);
    for (uint32_t i = array_until(calls, self->now.order / 2); i-- > first;) {
        const IndexEntry *call = &calls->items[i];
        if (call->is_end && call->end == CLIENT_ERROR && call->host == self->tracks[0].host)
            refused = instant_of(call->seq, call->time);
    }
    for (const Signal *ack = self->signals; ack < self->signals + self->signal_count; ack++) {
        if (ack->is_periodic && instant_is_before(ack->flight.arrived, refused))
            acked = ack->flight.arrived;
    }
    if (refused.time == SIM_TIME_NEVER || acked.time == SIM_TIME_NEVER) return;
    char label[80];
    snprintf(label, sizeof(label), "%s from last ACK to first refusal",
             rounded_span_text(refused.time - acked.time).chars);
    description_add_text(&self->diagram->description, TOPIC_RESULT, "It takes %s.", label);
    sequence_draw_period(self, sequence_x(self, acked), sequence_x(self, refused), FLAG_NOTICE,
                         label);
}
