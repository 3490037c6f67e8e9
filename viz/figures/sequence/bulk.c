/* bulk.c -- draws requests and replicated writes that are too many to label, and the periods in which nodes acknowledge
 * writes; see sequence.h. Each host's lane shows one message for every DOT_PITCH px. */
#include "viz/figures/sequence/sequence.h"

#include "viz/figures/diagram/numbers.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define DOT_PITCH   28.0f
#define DOT_RADIUS  10.0f
#define SLANT       10.0f
#define COLUMNS_MAX 64u
#define RESULTS_MAX 6u /* most changes in the results of a client's requests that are described */
#define PAUSE_MIN   SIM_SEC /* writes further apart than this belong to separate periods */

static uint32_t column_of(const Sequence *self, Instant instant)
{
    float column = (sequence_x(self, instant) - self->anchors.items[0].x) / DOT_PITCH;
    return (uint32_t)fminf(fmaxf(column, 0), COLUMNS_MAX - 1);
}

static float column_x(const Sequence *self, uint32_t column)
{
    return self->anchors.items[0].x + ((float)column + 0.3f) * DOT_PITCH;
}

/* Draws a message as a thin line between two hosts' timelines. While a network cut holds it, it ends in a cross. */
static void draw_thread(const Sequence *self, Transfer flight, float x, Color color)
{
    Diagram *diagram = self->diagram;
    const Fault *cut = sequence_cut(self, flight.from, flight.to, flight.sent);
    float side = flight.to > flight.from ? 1 : -1;
    Point from = {x, sequence_port(self, flight.from, flight.to, flight.sent).y};
    Point to = sequence_port(self, flight.to, flight.from, flight.arrived);
    bool has_arrived = sequence_has_passed(self, flight.arrived);
    if (self->tracks[flight.from].is_client) from.y += side * DOT_RADIUS;
    to.x += x - sequence_x(self, flight.sent) + SLANT;
    ArrowStyle style = {.color = color, .width = 2};
    if (!cut) {
        if (has_arrived)
            arrow_draw(&diagram->list,
                       (Point[]){sequence_point(self, from), sequence_point(self, to)}, 2, style,
                       1);
        return;
    }
    Point stop = {x + SLANT / 2, sequence_stop_y(self, cut, flight.from, flight.to)};
    if (has_arrived) {
        to.x = sequence_x(self, flight.arrived);
        sequence_draw_line(self, (Point){stop.x, stop.y + side * WALL_HEIGHT}, to,
                           stroke_solid(color, 2));
    } else {
        stop.y -= side * 8;
    }
    sequence_draw_line(self, from, stop, stroke_solid(color, 2));
    if (!has_arrived) symbol_error(diagram, sequence_point(self, stop), 7);
}

/* --- requests --- */

typedef struct Dot {
    Instant sent;
    ClientEnd end;
    HostId node;
    bool is_set, has_ended;
} Dot;

static bool is_of_workload(const Sequence *self, const ClientEvent *event)
{
    return event->operation.is_workload && sequence_track(self, event->client) != TRACK_NONE &&
           sequence_shows(self, event->seq);
}

bool sequence_has_workload(const Sequence *self)
{
    const RunIndex *index = self->input->index;
    uint32_t end = array_until(&index->clients, self->end.seq);
    for (uint32_t i = array_until(&index->clients, self->start.seq); i < end; i++) {
        if (is_of_workload(self, &index->clients.items[i])) return true;
    }
    return false;
}

static void find_commands(const Sequence *self, HostId client, Dot *dots)
{
    const IndexEntries *calls = &self->input->index->calls;
    uint32_t end = array_until(calls, self->now.order / 2);
    for (uint32_t i = array_until(calls, self->start.seq); i < end; i++) {
        const IndexEntry *sent = &calls->items[i];
        if (sent->host != client || sent->is_end || !sequence_shows(self, sent->seq)) continue;
        Instant at = instant_of(sent->seq, sent->time);
        Dot *dot = &dots[column_of(self, at)];
        if (dot->is_set) continue;
        *dot = (Dot){.is_set = true, .node = sent->to, .sent = at};
        for (uint32_t k = i + 1; k < end && !dot->has_ended; k++) {
            const IndexEntry *ended = &calls->items[k];
            if (!ended->is_end || ended->call != sent->call) continue;
            /* If a request succeeded only later, after retries, show no result at the time of its first attempt. */
            uint32_t column = column_of(self, instant_of(ended->seq, ended->time));
            if (ended->end == CLIENT_OK && column > column_of(self, at) + 1) break;
            dot->has_ended = true;
            dot->end = ended->end;
            if (ended->to != HOST_NONE) dot->node = ended->to;
        }
    }
}

/* Fills `dots`, one for each interval of the time axis, with the results of a workload's requests that ended in that
 * interval. A failure takes precedence over a success. */
static void find_operations(const Sequence *self, HostId client, Dot *dots)
{
    const RunIndex *index = self->input->index;
    uint32_t first = array_until(&index->clients, self->start.seq);
    uint32_t end = array_until(&index->clients, self->now.order / 2);
    for (uint32_t i = first; i < end; i += 1 + (end - first) / 4000) {
        const ClientEvent *event = &index->clients.items[i];
        if (event->client != client || !is_of_workload(self, event)) continue;
        Instant at = instant_of(event->seq, event->time);
        Dot *dot = &dots[column_of(self, at)];
        if (!dot->is_set || (dot->end == CLIENT_OK && event->operation.end != CLIENT_OK))
            *dot = (Dot){at, event->operation.end, event->operation.to, true, true};
    }
}

/* Returns the lane of the node that a request went to. If that is not recorded, assumes a node behind a network cut. */
static uint32_t target_of(const Sequence *self, uint32_t client, const Dot *dot)
{
    for (uint32_t i = 0; dot->node == HOST_NONE && i < self->track_count; i++) {
        if (!self->tracks[i].is_client && sequence_cut(self, client, i, dot->sent)) return i;
    }
    return sequence_track(self, dot->node);
}

static bool is_stale(const Sequence *self, const Dot *dot)
{
    for (const Call *call = self->calls; call < self->calls + self->call_count; call++)
        if (call->sent.order == dot->sent.order) return sequence_shows_stale(self, call);
    return false;
}

/* States each change in the results of a client's requests, or in the node that answers them. */
static void describe_requests(const Sequence *self, uint32_t client, const Dot *dots)
{
    static const char *const results[] = {[CLIENT_OK] = "succeed",
                                          [CLIENT_REDIRECT] = "are redirected",
                                          [CLIENT_ERROR] = "get errors",
                                          [CLIENT_LOST] = "get no reply"};
    const Dot *stated = NULL;
    for (uint32_t i = 0, count = 0; i < COLUMNS_MAX && count < RESULTS_MAX; i++) {
        const Dot *dot = &dots[i];
        uint32_t node = sequence_track(self, dot->node);
        if (!dot->has_ended || (stated && stated->end == dot->end &&
                                (node == TRACK_NONE || stated->node == dot->node)))
            continue;
        sequence_state_event(self, &self->tracks[client], dot->sent, "sends requests%s%s, which %s",
                             node == TRACK_NONE ? "" : " to ",
                             node == TRACK_NONE ? "" : sequence_name(self, node),
                             results[dot->end]);
        stated = dot;
        count++;
    }
}

static void draw_requests(const Sequence *self, uint32_t client)
{
    Diagram *diagram = self->diagram;
    const Track *track = &self->tracks[client];
    Dot dots[COLUMNS_MAX] = {0};
    find_commands(self, track->host, dots);
    find_operations(self, track->host, dots);
    describe_requests(self, client, dots);
    for (uint32_t i = 0; i < COLUMNS_MAX; i++) {
        const Dot *dot = &dots[i];
        if (!dot->is_set) continue;
        Point center = sequence_point(self, (Point){column_x(self, i), track->y});
        uint32_t node = target_of(self, client, dot);
        diagram_object(diagram, OBJECT_SHAPE, track->host, "request")->state = dot->end;
        if (node != TRACK_NONE && !figure_lists(self->input, "show", "writes")) {
            bool is_cut = sequence_cut(self, client, node, dot->sent);
            Transfer flight = {client, node, dot->sent, is_cut ? INSTANT_NEVER : dot->sent,
                               {0},    false};
            draw_thread(self, flight, column_x(self, i), diagram->colors.text3);
        }
        if (!dot->has_ended || dot->end == CLIENT_REDIRECT)
            draw_disc(&diagram->list, center, DOT_RADIUS - 1, diagram->background,
                      stroke_solid(diagram->colors.text, 2.5f));
        else if (dot->end == CLIENT_OK && !is_stale(self, dot))
            symbol_success(diagram, center, DOT_RADIUS);
        else symbol_error(diagram, center, DOT_RADIUS);
    }
}

void sequence_draw_bulk(const Sequence *self)
{
    uint64_t drawn[TRACKS_MAX] = {0}; /* per receiver, a bit for each time interval already drawn */
    for (uint32_t i = 0; i < self->track_count; i++) {
        if (self->tracks[i].is_client) draw_requests(self, i);
    }
    if (figure_lists(self->input, "show", "writes")) return;
    for (uint32_t i = 0; i < self->copies.count; i++) {
        const Transfer *copy = &self->copies.items[i];
        uint32_t column = column_of(self, copy->sent);
        if (!sequence_has_passed(self, copy->sent) || bitset_has(&drawn[copy->to], column))
            continue;
        bitset_add(&drawn[copy->to], column);
        description_add(&self->diagram->description,
                        (Statement){TOPIC_NODES, sequence_name(self, copy->from),
                                    "sends copies of its writes to",
                                    .object = sequence_name(self, copy->to)});
        uint16_t shard = model_shard_of(self->input->model, self->tracks[copy->from].host);
        diagram_object(self->diagram, OBJECT_SHAPE, self->tracks[copy->to].host, "copy")->state =
            sequence_has_passed(self, copy->arrived);
        draw_thread(self, *copy, column_x(self, column) + SLANT,
                    diagram_stroke(self->diagram, shard));
    }
}

/* --- what a partition costs --- */

static void draw_refusal(const Sequence *self, const Track *track, float left, float right)
{
    Diagram *diagram = self->diagram;
    Rect rect = {left, track->y - track->breadth / 2, right - left, track->breadth};
    TextStyle style = {.weight = WEIGHT_SEMIBOLD,
                       .align = ALIGN_CENTER,
                       .color = diagram->colors.danger_text,
                       .on = diagram->background};
    const char *text = "refuses writes";
    diagram_object(diagram, OBJECT_SHAPE, track->host, "refusal");
    draw_rect(&diagram->list, sequence_rect(self, rect), 2, style.on,
              stroke_solid(style.color, 2.5f));
    if (self->has_columns) sequence_label_column(self, rect, style, "refuses");
    else if (diagram_text_width(diagram, style, text) + 16 <= rect.w)
        diagram_text(diagram, rect_center(rect), style, text);
}

/* Finds the x range in which the first actor's commands to the node of `track` had the result `end`; false if none. */
static bool find_ends(const Sequence *self, const Track *track, ClientEnd end, float *left,
                      float *right)
{
    Dot dots[COLUMNS_MAX] = {0};
    bool is_found = false;
    find_commands(self, self->tracks[0].host, dots);
    for (uint32_t i = 0; i < COLUMNS_MAX; i++) {
        if (!dots[i].has_ended || dots[i].end != end || dots[i].node != track->host) continue;
        if (!is_found) *left = column_x(self, i) - DOT_RADIUS;
        *right = column_x(self, i) + DOT_RADIUS;
        is_found = true;
    }
    return is_found;
}

void sequence_draw_cap(const Sequence *self)
{
    for (uint32_t i = 0; i < self->track_count; i++) {
        const Transfer *lost = sequence_lost_copy(self, i, self->now);
        float left, right;
        if (lost && find_ends(self, &self->tracks[lost->from], CLIENT_OK, &left, &right)) {
            sequence_draw_period(self, left, right, FLAG_HARM, "not consistent");
            description_add_text(&self->diagram->description, TOPIC_RESULT,
                                 "The cluster is not consistent while %s acknowledges writes that "
                                 "%s has not received.",
                                 sequence_name(self, lost->from), sequence_name(self, i));
        }
        if (find_ends(self, &self->tracks[i], CLIENT_ERROR, &left, &right)) {
            sequence_draw_period(self, left, right, FLAG_HARM, "not available");
            description_add_text(&self->diagram->description, TOPIC_RESULT,
                                 "The cluster is not available while %s refuses writes.",
                                 sequence_name(self, i));
        }
    }
}

/* --- periods of writes --- */

typedef struct Period {
    Instant first, last;
} Period;

/* Reads the next period in which a lane's node stores writes, from track->values[*next] on. Returns false if none. */
static bool take_period(const Sequence *self, const Track *track, uint32_t *next, Period *period)
{
    bool has_begun = false;
    for (; *next < track->values.count; ++*next) {
        const ValueChange *value = &track->values.items[*next];
        if (value->change != KEY_STORED || !sequence_has_passed(self, value->at)) continue;
        if (has_begun && value->at.time - period->last.time > PAUSE_MIN) break;
        if (!has_begun) period->first = value->at;
        period->last = value->at;
        has_begun = true;
    }
    return has_begun;
}

void sequence_draw_writes(const Sequence *self, const Track *track)
{
    Diagram *diagram = self->diagram;
    uint16_t shard = model_shard_of(self->input->model, track->host);
    TextStyle style = {.weight = WEIGHT_SEMIBOLD,
                       .align = ALIGN_CENTER,
                       .color = diagram_ink(diagram, shard),
                       .on = diagram_fill(diagram, shard)};
    Period period;
    float from, to;
    if (figure_lists(self->input, "show", "cap") &&
        find_ends(self, track, CLIENT_ERROR, &from, &to))
        draw_refusal(self, track, from, to);
    for (uint32_t next = 0; take_period(self, track, &next, &period);) {
        float left = sequence_x(self, period.first), right = sequence_x(self, period.last);
        Rect rect = {left, track->y - track->breadth / 2, fmaxf(right - left, 4), track->breadth};
        const char *text = "acknowledges writes";
        sequence_state_event(self, track, period.first, "%s for %s", text,
                             rounded_span_text(period.last.time - period.first.time).chars);
        diagram_object(diagram, OBJECT_SHAPE, track->host, "writes");
        draw_rect(&diagram->list, sequence_rect(self, rect), 2, style.on, STROKE_NONE);
        if (self->has_columns) {
            if (!sequence_label_column(self, rect, style, text))
                sequence_label_column(self, rect, style, "writes");
            continue;
        }
        if (diagram_text_width(diagram, style, text) + 16 > rect.w) text = "writes";
        if (diagram_text_width(diagram, style, text) + 16 <= rect.w)
            diagram_text(diagram, rect_center(rect), style, text);
    }
}

/* Shades the gap or the overlap between one node's acknowledged writes and its successor's, as in a failover. */
void sequence_draw_handover(const Sequence *self)
{
    Period old = {INSTANT_NEVER, INSTANT_NEVER}, new = old, period;
    const Track *first = NULL;
    for (uint32_t i = 0; i < self->track_count; i++) {
        uint32_t next = 0;
        if (!take_period(self, &self->tracks[i], &next, &period)) continue;
        if (instant_is_before(period.first, old.first)) {
            new = old;
            old = period;
            first = &self->tracks[i];
        } else if (instant_is_before(period.first, new.first)) {
            new = period;
        }
    }
    if (!first || new.first.time == SIM_TIME_NEVER) return;
    for (uint32_t next = 0;
         take_period(self, first, &next, &period) && instant_is_before(period.first, new.last);)
        old = period;
    bool overlap = instant_is_before(new.first, old.last);
    Instant from = overlap ? new.first : old.last;
    Instant to = !overlap ? new.first : instant_is_before(old.last, new.last) ? old.last : new.last;
    char label[80];
    CountText span = rounded_span_text(to.time - from.time);
    const char *who = overlap ? "both acknowledge" : "neither acknowledges";
    snprintf(label, sizeof(label), "%s: %s writes", span.chars, who);
    description_add_text(&self->diagram->description, TOPIC_RESULT, "For %s, %s writes.",
                         span.chars, who);
    sequence_draw_period(self, sequence_x(self, from), sequence_x(self, to),
                         overlap ? FLAG_HARM : FLAG_NOTICE, label);
}
