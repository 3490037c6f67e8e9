/* messages.c -- draws single requests, replies and replicated writes in the sequence figure; see sequence.h. */
#include "viz/figures/sequence/sequence.h"

#include "sim/base/text/duration.h"
#include "viz/figures/diagram/numbers.h"
#include "viz/scene/request.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define PILL_WIDTH_MAX 330.0f
#define PILL_GAP       10.0f
#define STOP_WIDTH     46.0f /* length of the arrow of a message that a cut stops */
#define LAG_WIDTH_MIN  60.0f /* a narrower replica lag is not shaded once another is labelled */
#define COMPACT_SIZE   (2 * EXCHANGE_LABEL_SIZE + 8)

static float x_at(Point from, Point to, float y)
{
    return fabsf(to.y - from.y) < 1 ? from.x
                                    : from.x + (to.x - from.x) * (y - from.y) / (to.y - from.y);
}

/* --- arrows --- */

static void draw_arrow(const Sequence *self, uint64_t message, Point *path, uint32_t count,
                       ArrowStyle style)
{
    for (uint32_t i = 0; i < count; i++) path[i] = sequence_point(self, path[i]);
    diagram_arrow(self->diagram, message, path, count, style);
}

/* Returns until when a network cut holds a message: until the cut heals, or until the sender goes down. */
static Instant end_of_hold(const Sequence *self, Transfer flight, const Fault *cut)
{
    const Track *sender = &self->tracks[flight.from];
    Instant end = cut->end_seq <= self->end.seq ? instant_of(cut->end_seq, cut->to) : INSTANT_NEVER;
    for (uint32_t i = 0; i < sender->roles.count; i++) {
        RoleChange role = sender->roles.items[i];
        if (role.is_down && instant_is_before(flight.sent, role.at) &&
            instant_is_before(role.at, end))
            return role.at;
    }
    return end;
}

/* Draws a network cut that separates only some hosts as a brick wall, unless an earlier message has drawn it. If the
 * timelines of sender and receiver are not adjacent, the wall covers only the message's path, and names them. */
static void draw_partial_cut(const Sequence *self, Transfer flight, Point left, Instant end)
{
    Diagram *diagram = self->diagram;
    uint32_t upper = flight.from < flight.to ? flight.from : flight.to;
    uint32_t lower = flight.from + flight.to - upper;
    bool are_adjacent = lower == upper + 1;
    if (!are_adjacent && !self->has_columns) left.x += STOP_WIDTH / 3;
    float until = sequence_has_passed(self, end) ? sequence_x(self, end) : rect_right(self->plot);
    Point right = {fmaxf(left.x + STOP_WIDTH, are_adjacent ? until : 0), left.y};
    Rect rect = sequence_rect(
        self, (Rect){left.x, left.y - WALL_HEIGHT / 2, right.x - left.x, WALL_HEIGHT});
    for (uint32_t i = 0; i < diagram->objects.count; i++) {
        const DiagramObject *other = &diagram->objects.items[i];
        if (other->kind == OBJECT_PARTITION && rect_meets(other->bounds, rect)) return;
    }
    diagram_partition(diagram, rect);
    if (are_adjacent) return;
    char text[OBJECT_TEXT_SIZE];
    const Model *model = self->input->model;
    snprintf(text, sizeof(text), "%.16s\xE2\x80\x93%.16s cut",
             model->state.hosts.items[self->tracks[upper].host].name,
             model->state.hosts.items[self->tracks[lower].host].name);
    for (uint32_t i = 0; i < self->notes->count; i++) {
        if (strcmp(self->notes->items[i].text, text) == 0) return;
    }
    TextStyle style = {.color = diagram->colors.text2};
    if (self->has_columns) sequence_note(self, left, right, style, text);
    else sequence_label(self, (Point){right.x + 10, right.y}, style, text);
    self->notes->items[self->notes->count - 1].is_of_link = true;
}

Point sequence_draw_flight(const Sequence *self, Transfer flight, Point from, Point to,
                           ArrowStyle style)
{
    Diagram *diagram = self->diagram;
    const Fault *cut = sequence_cut(self, flight.from, flight.to, flight.sent);
    uint64_t message = sequence_message(flight.sent, flight.to);
    bool has_arrived = sequence_has_passed(self, flight.arrived);
    if (self->tracks[flight.to].is_unknown) {
        to = point_between(from, to, 0.6f);
    } else if (cut) {
        float delay = self->has_columns ? STOP_WIDTH / 2 : STOP_WIDTH;
        Instant end = end_of_hold(self, flight, cut);
        Point stop = {from.x + delay, sequence_stop_y(self, cut, flight.from, flight.to)};
        float side = flight.to > flight.from ? 1 : -1;
        if (sequence_wall_below(self, cut) == TRACK_NONE)
            draw_partial_cut(self, flight, (Point){from.x + 6, stop.y + side * WALL_HEIGHT / 2},
                             end);
        stop.y -= 11 * side;
        style.has_no_head = !has_arrived;
        Point path[] = {from, stop, {fmaxf(stop.x, to.x - delay), stop.y}, to};
        draw_arrow(self, message, path, has_arrived ? 4 : 2, style);
        if (has_arrived) return to;
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "stopped");
        if (sequence_has_passed(self, end) && flight.arrived.time == SIM_TIME_NEVER)
            symbol_error(diagram, sequence_point(self, stop), 11);
        else symbol_waiting(diagram, sequence_point(self, stop), 11);
        return stop;
    } else if (flight.arrived.time == SIM_TIME_NEVER &&
               sequence_role_at(&self->tracks[flight.to], flight.sent).is_down) {
        to.x = from.x + STOP_WIDTH / 2;
    } else if (!has_arrived) {
        float now = sequence_x(self, self->now);
        if (flight.arrived.time == SIM_TIME_NEVER) to.x = from.x + 2 * fmaxf(now - from.x, 30);
        float part = fminf(fmaxf((now - from.x) / fmaxf(to.x - from.x, 1), 0.05f), 1);
        to = (Point){from.x + (to.x - from.x) * part, from.y + (to.y - from.y) * part};
    }
    draw_arrow(self, message, (Point[]){from, to}, 2, style);
    return to;
}

static void draw_transfer(const Sequence *self, Transfer flight, bool is_dashed, const char *label)
{
    Diagram *diagram = self->diagram;
    if (!sequence_has_passed(self, flight.sent) || self->tracks[flight.from].is_unknown) return;
    if (self->tracks[flight.to].is_unknown && sequence_has_passed(self, flight.arrived))
        return; /* the arrow would reveal the answer to the open question */
    uint16_t shard = model_shard_of(self->input->model, self->tracks[flight.from].host);
    Point from = sequence_port(self, flight.from, flight.to, flight.sent);
    Point to = sequence_port(self, flight.to, flight.from, flight.arrived);
    if (!is_dashed) from.x += 8;
    Color color = diagram_stroke(diagram, shard);
    Point tip = sequence_draw_flight(
        self, flight, from, to, (ArrowStyle){.color = color, .width = 4, .is_dashed = is_dashed});
    sequence_state_flight(self, flight,
                          is_dashed        ? "a confirmation"
                          : flight.is_full ? "a full copy"
                                           : "a copy of the write",
                          false);
    if (flight.is_full && sequence_has_passed(self, flight.arrived))
        sequence_note(self, from, to, (TextStyle){.color = diagram->colors.text}, "full copy");
    if (label && !flight.is_full && self->signal_count > 0) {
        sequence_note(self, point_between(from, tip, 0.6f), tip,
                      (TextStyle){.color = diagram->colors.text2}, label);
        return;
    }
    if (!label || flight.is_full || !sequence_has_passed(self, flight.arrived) ||
        to.x - from.x < (self->has_columns ? 60.0f : 200.0f) ||
        sequence_cut(self, flight.from, flight.to, flight.sent))
        return;
    if (self->has_columns) {
        sequence_note(self, from, to, (TextStyle){.color = diagram->colors.text2}, label);
        return;
    }
    bool is_crowded = false; /* a waiting request is drawn where the label would go */
    for (uint32_t i = 0; i < self->call_count && !is_dashed && flight.to > flight.from + 1; i++)
        is_crowded = is_crowded || self->calls[i].is_held;
    if (is_crowded) {
        sequence_label(self, (Point){x_at(from, to, to.y - 50) - 16, to.y - 38},
                       (TextStyle){.align = ALIGN_RIGHT, .color = diagram->colors.text2}, label);
        return;
    }
    /* Put the label to the right of the arrow, near the upper of its two lanes, where there is room. */
    float y = fminf(from.y, to.y) + (is_dashed ? 0.62f * fabsf(to.y - from.y) : 20);
    sequence_label(self, (Point){x_at(from, to, y + (is_dashed ? -12.0f : 12.0f)) + 16, y},
                   (TextStyle){.color = diagram->colors.text2}, label);
}

static void draw_link(const Sequence *self, const SlowLink *link)
{
    Diagram *diagram = self->diagram;
    Point upper = sequence_port(self, link->upper, link->lower, link->at);
    Point lower = sequence_port(self, link->lower, link->upper, link->at);
    Point middle = {upper.x, (upper.y + lower.y) / 2};
    ArrowStyle style = {.color = diagram->colors.text2, .width = 2, .is_dashed = true};
    char text[OBJECT_TEXT_SIZE];
    TextStyle plain = {.color = diagram->colors.text2};
    snprintf(text, sizeof(text), "%s %s", rounded_span_text(link->latency).chars,
             link->is_one_way ? "one way" : "each way");
    char tail[OBJECT_TEXT_SIZE + 16];
    snprintf(tail, sizeof(tail), "now takes %s", text);
    for (uint32_t i = 0; i < 2; i++) {
        uint64_t id = sequence_message(link->at, i);
        draw_arrow(self, id, (Point[]){middle, i == 0 ? upper : lower}, 2, style);
        sequence_state(self, link->at,
                       (Statement){TOPIC_EVENTS, "The link", "between", NULL,
                                   sequence_name(self, i == 0 ? link->upper : link->lower), tail,
                                   id});
    }
    if (self->has_columns) sequence_note(self, upper, lower, plain, text);
    else
        sequence_label(self, (Point){lower.x + 14, self->tracks[link->lower].y - self->pitch / 2},
                       plain, text);
}

/* --- calls --- */

bool sequence_shows_stale(const Sequence *self, const Call *call)
{
    return call->is_stale && !self->tracks[call->node].is_unknown &&
           sequence_has_passed(self, call->ended) && !figure_lists(self->input, "hide", "stale");
}

/* Whether the client has given up waiting. The bar that shows its wait then says so, and no reply is drawn. */
static bool has_timed_out(const Call *call)
{
    return !call->exchange.has_reply && call->ended.time - call->sent.time >= WAITING_MIN;
}

static float pill_size(const Sequence *self)
{
    return self->has_columns ? TEXT_SIZE_SMALL : TEXT_SIZE_LABEL;
}

static PillLook request_pill(const Sequence *self, const Call *call)
{
    return (PillLook){.message = sequence_message(call->sent, call->node),
                      .text = call->exchange.request,
                      .size = pill_size(self),
                      .width = PILL_WIDTH_MAX};
}

/* Returns the label of a request's reply. Its text is written to `text`, which must hold COMPACT_SIZE bytes. */
static PillLook reply_pill(const Sequence *self, const Call *call, char *text)
{
    const Exchange *exchange = &call->exchange;
    TraceText command = request_word(exchange->command, 0);
    const char *reply = exchange->has_reply ? exchange->reply : "no reply";
    if (exchange->has_reply && self->tracks[call->node].is_unknown) reply = "?";
    bool has_key = exchange->key.size > 0 && figure_lists(self->input, "show", "keys");
    if (call->is_compact)
        snprintf(text, COMPACT_SIZE, "%.20s%s%.20s \xE2\x86\x92 %s", figure_text(command).chars,
                 has_key ? " " : "", has_key ? figure_text(exchange->key).chars : "", reply);
    else snprintf(text, COMPACT_SIZE, "%s", reply);
    bool has_failed = exchange->end == CLIENT_ERROR || exchange->end == CLIENT_LOST ||
                      call->has_inner_error ||
                      (request_is_word(command, "get") &&
                       trace_text_equal(exchange->key, self->tracks[call->node].key) &&
                       sequence_lost_copy(self, call->node, call->sent));
    return (PillLook){.message = sequence_message(call->ended, call->client),
                      .kind = exchange->is_ask ? PILL_ASK
                              : has_failed     ? PILL_ERROR
                                               : PILL_REPLY,
                      .text = text,
                      .size = pill_size(self),
                      .width = has_key ? 1.5f * PILL_WIDTH_MAX : PILL_WIDTH_MAX};
}

CallWidths sequence_call_widths(const Sequence *self, const Call *call)
{
    char text[COMPACT_SIZE];
    return (CallWidths){
        diagram_pill_width(self->diagram, request_pill(self, call)),
        has_timed_out(call) ? 0 : diagram_pill_width(self->diagram, reply_pill(self, call, text))};
}

typedef struct CallPath {
    Point sent, arrived, replied, ended;
    float label_y;
} CallPath;

/* Returns the single label that shows a request and, once answered, its reply. `text` must hold COMPACT_SIZE bytes. */
static PillLook compact_pill(const Sequence *self, const Call *call, char *text)
{
    PillLook look = reply_pill(self, call, text);
    if (sequence_shows_stale(self, call)) look.kind = PILL_ERROR;
    if (!sequence_has_passed(self, call->ended)) {
        look = request_pill(self, call);
        snprintf(text, COMPACT_SIZE, "%s",
                 figure_text(request_word(call->exchange.command, 0)).chars);
        look.text = text;
    }
    look.align = ALIGN_CENTER;
    if (!self->has_columns) return look;
    float room = sequence_pill_room(self, call);
    const char *arrow = strstr(text, "\xE2\x86\x92 ");
    if (arrow && diagram_pill_width(self->diagram, look) > room)
        look.text = strchr(arrow, ' ') + 1; /* only the reply */
    look.width = room;
    return look;
}

static CallPath path_of(const Sequence *self, const Call *call)
{
    float side = call->node > call->client ? 1 : -1;
    CallPath path = {sequence_port(self, call->client, call->node, call->sent),
                     sequence_port(self, call->node, call->client, call->arrived),
                     sequence_port(self, call->node, call->client, call->replied),
                     sequence_port(self, call->client, call->node, call->ended),
                     self->tracks[call->client].y + side * fminf(56, self->pitch / 2 - 7)};
    if (call->is_compact && self->has_columns) { /* both arrows end at the label's edge */
        char text[COMPACT_SIZE];
        float width = diagram_pill_width(self->diagram, compact_pill(self, call, text));
        float x =
            (path.arrived.x + (call->exchange.has_reply ? path.replied.x : path.arrived.x)) / 2;
        path.label_y = sequence_pill_y(self, call, width);
        path.sent = (Point){x - 10, path.label_y + side * (width / 2 - 2)};
        path.ended = (Point){x + 10, path.sent.y};
    } else if (call->is_compact) {
        path.sent.y = path.ended.y += side * PILL_HEIGHT / 2;
    } else if (sequence_cut(self, call->node, call->client, call->sent) ||
               (call > self->calls && has_timed_out(call - 1))) { /* keep the label off the wall */
        path.label_y = path.sent.y + side * fminf(54, fmaxf(self->pitch / 2 - 40, 26));
    }
    return path;
}

#define WAIT_LABEL_MIN 160.0f /* least width at which a client's wait shows its duration */

/* Draws a bar on the client's lane for the time that it waits. */
static void draw_waiting(const Sequence *self, const Call *call, CallPath path)
{
    Diagram *diagram = self->diagram;
    bool has_ended = sequence_has_passed(self, call->ended);
    Instant until = has_ended ? call->ended : self->now;
    float y = self->tracks[call->client].y, right = fmaxf(sequence_x(self, until), path.sent.x + 8);
    float shift = self->tracks[call->client].has_map ? path.sent.y - y : 0;
    diagram_object(diagram, OBJECT_SHAPE, self->tracks[call->client].host, "waiting");
    draw_rect(&diagram->list,
              sequence_rect(self, (Rect){path.sent.x, y + shift - 4, right - path.sent.x, 8}), 4,
              diagram->colors.text2, STROKE_NONE);
    if (!has_ended) return;
    char text[OBJECT_TEXT_SIZE];
    snprintf(text, sizeof(text), has_timed_out(call) ? "%s: no reply" : "waits %s",
             rounded_span_text(until.time - call->sent.time).chars);
    TextStyle style = {.weight = WEIGHT_BOLD, .align = ALIGN_CENTER};
    if (has_timed_out(call)) style.color = diagram->colors.danger_text;
    Point at = {(path.sent.x + right) / 2,
                y - shift + (call->node > call->client ? -24.0f : 24.0f)};
    if (self->has_columns)
        sequence_note(self, (Point){path.sent.x, y}, (Point){right, y}, style, text);
    else if (right - path.sent.x >= WAIT_LABEL_MIN) sequence_label(self, at, style, text);
}

static void describe_reply(const Sequence *self, const Call *call)
{
    const Exchange *exchange = &call->exchange;
    const char *client = sequence_name(self, call->client), *node = sequence_name(self, call->node);
    if (!sequence_has_passed(self, call->ended)) {
        if (call->is_held)
            sequence_state(self, self->now,
                           (Statement){TOPIC_EVENTS, client, "still waits for", .object = node});
        return;
    }
    char verb[COMPACT_SIZE], tail[OBJECT_TEXT_SIZE] = "";
    snprintf(verb, sizeof(verb), "replies \"%s\" to", exchange->reply);
    if (sequence_shows_stale(self, call)) snprintf(tail, sizeof(tail), ", which is stale");
    else if (call->is_held)
        snprintf(tail, sizeof(tail), "after %s",
                 rounded_span_text(call->ended.time - call->sent.time).chars);
    Statement reply = {
        TOPIC_EVENTS, node, verb, NULL, client, tail, sequence_message(call->ended, call->client)};
    if (!exchange->has_reply) /* the node may have replied, so only the client's side is stated */
        reply =
            (Statement){TOPIC_EVENTS, client, "has no reply from", NULL, node, tail, reply.message};
    else if (self->tracks[call->node].is_unknown) reply.verb = "gives a hidden reply to";
    else if (exchange->is_refused) reply.verb = "refuses the connection of";
    /* A redirect shares its record with the request that follows it, and is stated first. */
    sequence_state(self, call->ended, reply);
}

/* The request's arrival is only estimated, so the reply is stated after the write that the request has caused. */
static void describe_lost_reply(const Sequence *self, const Call *call)
{
    const Track *node = &self->tracks[call->node];
    if (call->node + 1 < self->track_count && node[1].is_second &&
        trace_text_equal(call->exchange.key, node[1].key))
        node++;
    Instant at = call->arrived;
    for (uint32_t i = 1; i < node->values.count; i++) {
        const ValueChange *value = &node->values.items[i];
        if (value->change != KEY_STORED || instant_is_before(value->at, call->arrived)) continue;
        if (trace_text_equal(call->exchange.key, node->key) &&
            instant_is_before(value->at, call->ended))
            at = value->at;
        break;
    }
    sequence_state(self, at,
                   (Statement){TOPIC_EVENTS, sequence_name(self, call->node), "sends a reply to",
                               NULL, sequence_name(self, call->client),
                               ", but a network cut stops it",
                               sequence_message(call->arrived, call->client)});
}

static void draw_call_arrows(const Sequence *self, const Call *call)
{
    const Theme *colors = &self->diagram->colors;
    CallPath path = path_of(self, call);
    ArrowStyle style = {.color =
                            sequence_shows_stale(self, call) ? colors->danger_text : colors->text};
    Transfer request = {call->client, call->node, call->sent, call->sent, {0}, false};
    if (sequence_cut(self, call->client, call->node, call->sent))
        request.arrived = call->is_stuck ? INSTANT_NEVER : call->arrived;
    if (call->is_held) draw_waiting(self, call, path);
    sequence_state_flight(self, request, call->exchange.request, true);
    describe_reply(self, call);
    if (self->tracks[call->node].is_unknown && call->exchange.has_reply &&
        sequence_has_passed(self, call->ended)) { /* the reply proves that the request arrived */
        draw_arrow(self, sequence_message(call->sent, call->node),
                   (Point[]){path.sent, path.arrived}, 2, style);
    } else {
        sequence_draw_flight(self, request, path.sent, path.arrived, style);
    }
    if (!call->exchange.has_reply && !call->is_stuck && !self->tracks[call->node].is_unknown &&
        sequence_has_passed(self, call->arrived) &&
        sequence_cut(self, call->node, call->client, call->arrived)) {
        Transfer reply = {call->node, call->client, call->arrived, INSTANT_NEVER, {0}, false};
        sequence_draw_flight(self, reply, (Point){path.arrived.x + 16, path.arrived.y}, path.ended,
                             style);
        describe_lost_reply(self, call);
    }
    if (call->confirmation.from != TRACK_NONE)
        draw_transfer(self, call->confirmation, true, "confirmation");
    if (!call->exchange.has_reply || !sequence_has_passed(self, call->ended)) return;
    style.is_dashed = call->exchange.is_ask;
    draw_arrow(self, sequence_message(call->ended, call->client),
               (Point[]){path.replied, path.ended}, 2, style);
}

/* A dot where the node executes the request. */
static void draw_instant(const Sequence *self, const Call *call)
{
    Diagram *diagram = self->diagram;
    if (!call->exchange.has_reply || self->tracks[call->node].is_unknown ||
        !sequence_has_passed(self, call->replied))
        return;
    Point at = path_of(self, call).replied;
    at.x -= 4;
    diagram_object(diagram, OBJECT_SHAPE, self->tracks[call->node].host, "instant");
    draw_disc(
        &diagram->list, sequence_point(self, at), 9,
        diagram_fill(diagram, model_shard_of(self->input->model, self->tracks[call->node].host)),
        stroke_solid(diagram->colors.text, 2.5f));
}

/* Labels an outdated reply "stale", on the side that no replication arrow crosses. */
static void draw_stale(const Sequence *self, const Call *call, CallPath path)
{
    Diagram *diagram = self->diagram;
    TextStyle style = {.weight = WEIGHT_BOLD, .color = diagram->colors.danger_text};
    if (self->has_columns) {
        sequence_note(self, path.replied, path.ended, style, "stale");
        return;
    }
    float y = call->is_compact ? (path.ended.y + path.replied.y) / 2
                               : 2 * self->tracks[call->client].y - path.label_y;
    y = fminf(y, rect_bottom(self->plot) - 20);
    bool is_left = false;
    for (uint32_t i = 0; i < self->copies.count; i++) {
        const Transfer *copy = &self->copies.items[i];
        float x = x_at(sequence_port(self, copy->from, copy->to, copy->sent),
                       sequence_port(self, copy->to, copy->from, copy->arrived), y);
        is_left = is_left || (x > path.arrived.x && x < path.ended.x + 110);
    }
    bool is_crowded = call > self->calls && call[-1].is_stale &&
                      path.sent.x - sequence_x(self, call[-1].ended) < 150;
    if (is_left && is_crowded) y += 28;
    style.align = is_left ? ALIGN_RIGHT : ALIGN_LEFT;
    sequence_label(self, (Point){is_left ? path.sent.x - 6 : path.ended.x + 6, y}, style, "stale");
}

static void draw_column_pill(const Sequence *self, const Call *call, PillLook look, float x)
{
    look.align = ALIGN_CENTER;
    char text[COMPACT_SIZE], *space;
    float room = sequence_pill_room(self, call);
    snprintf(text, sizeof(text), "%s", look.text);
    look.text = text;
    /* A request or a redirect that is too wide loses its last words. */
    bool may_shorten = look.kind == PILL_REQUEST || strncmp(text, "MOVED ", 6) == 0;
    while (may_shorten && diagram_pill_width(self->diagram, look) > room &&
           (space = strrchr(text, ' ')) != NULL)
        *space = '\0';
    look.width = room;
    float y = sequence_pill_y(self, call, diagram_pill_width(self->diagram, look));
    diagram_pill(self->diagram, look, sequence_point(self, (Point){x, y}));
}

static void draw_call_labels(const Sequence *self, const Call *call)
{
    char text[COMPACT_SIZE];
    CallPath path = path_of(self, call);
    PillLook request = request_pill(self, call), reply = reply_pill(self, call, text);
    bool has_ended = sequence_has_passed(self, call->ended) && !has_timed_out(call);
    if (sequence_shows_stale(self, call)) {
        reply.kind = PILL_ERROR;
        draw_stale(self, call, path);
    }
    if (call->is_compact) {
        Point at = {path.arrived.x + 4, self->tracks[call->client].y};
        if (self->has_columns) at = (Point){(path.sent.x + path.ended.x) / 2, path.label_y};
        diagram_pill(self->diagram, compact_pill(self, call, text), sequence_point(self, at));
        return;
    }
    if (self->has_columns) {
        draw_column_pill(self, call, request, path.sent.x - PILL_HEIGHT / 2 - 4);
        if (has_ended) draw_column_pill(self, call, reply, path.ended.x + PILL_HEIGHT / 2 + 6);
        return;
    }
    float half = (path.arrived.y > path.sent.y ? 1.0f : -1.0f) * PILL_HEIGHT / 2;
    float x = x_at(path.sent, path.arrived, path.label_y - half) - PILL_GAP;
    if (sequence_cut(self, call->client, call->node, call->sent)) x = path.sent.x + STOP_WIDTH + 16;
    else if (call->is_held) x = x_at(path.sent, path.arrived, path.label_y + half) + PILL_GAP;
    request.align = call->is_held ? ALIGN_LEFT : ALIGN_RIGHT;
    diagram_pill(self->diagram, request, (Point){x, path.label_y});
    if (has_ended)
        diagram_pill(
            self->diagram, reply,
            (Point){x_at(path.replied, path.ended, path.label_y - half) + PILL_GAP, path.label_y});
}

/* --- all of them --- */

void sequence_draw_lag(const Sequence *self)
{
    bool is_labelled = false;
    for (uint32_t i = self->copies.count; i-- > 0;) {
        const Transfer *copy = &self->copies.items[i];
        if (!sequence_has_passed(self, copy->sent)) continue;
        bool has_arrived = sequence_has_passed(self, copy->arrived);
        Instant until = has_arrived ? copy->arrived : self->now;
        float left = sequence_x(self, copy->sent), right = sequence_x(self, until);
        if (until.time - copy->sent.time < SIM_MS || (right - left < LAG_WIDTH_MIN && is_labelled))
            continue;
        char label[64];
        snprintf(label, sizeof(label), "%s: the replica is behind",
                 rounded_span_text(until.time - copy->sent.time).chars);
        bool has_label = !is_labelled && (has_arrived || copy->arrived.time == SIM_TIME_NEVER);
        sequence_draw_period(self, left, right, FLAG_HARM, has_label ? label : NULL);
        is_labelled = is_labelled || has_label;
        if (has_label)
            description_add_text(&self->diagram->description, TOPIC_RESULT,
                                 "The replica %s is behind for %s.", sequence_name(self, copy->to),
                                 rounded_span_text(until.time - copy->sent.time).chars);
    }
}

/* A narrow figure can omit the earlier message that a cut between nodes has stopped. It then draws the cut alone. */
static void draw_standing_cut(const Sequence *self)
{
    const Diagram *diagram = self->diagram;
    for (uint32_t i = 0; i < diagram->objects.count; i++) {
        if (diagram->objects.items[i].kind == OBJECT_PARTITION) return;
    }
    Instant start = instant_of(self->start.seq, self->start.time);
    for (uint32_t to = 1; to < self->track_count; to++) {
        for (uint32_t from = 0; from < to; from++) {
            const Fault *cut = sequence_cut(self, from, to, start);
            if (!cut || self->tracks[from].is_client || self->tracks[to].is_client) continue;
            Point left = {sequence_x(self, start),
                          sequence_stop_y(self, cut, from, to) + WALL_HEIGHT / 2};
            Transfer flight = {from, to, start, INSTANT_NEVER, {0}, false};
            draw_partial_cut(self, flight, left, end_of_hold(self, flight, cut));
        }
    }
}

/* Returns how long a message fault has held back a copy, or 0. */
static SimSpan added_delay(const Sequence *self, Transfer copy)
{
    Records faults = figure_records(self->input, TRACE_MSG_FAULT, copy.sent.order / 2);
    TraceRecord record;
    while (records_take_first(&faults, &record) && record.time == copy.sent.time) {
        if (record.u.MSG_FAULT.kind == MSG_REPL && record.host == self->tracks[copy.from].host &&
            record.u.MSG_FAULT.to == self->tracks[copy.to].host)
            return record.u.MSG_FAULT.delay;
    }
    return 0;
}

/* A delayed copy says so, because the latency of its link would not explain its arrow. */
static void draw_copy(const Sequence *self, Transfer copy)
{
    char label[48] = "copy";
    SimSpan delay = added_delay(self, copy);
    if (delay > 0)
        snprintf(label, sizeof(label), "copy, delayed %s",
                 duration_text(delay, DURATION_EXACT).chars);
    draw_transfer(self, copy, false, delay > 0 || self->copies.count == 1 ? label : NULL);
}

void sequence_draw_messages(const Sequence *self)
{
    for (uint32_t i = 0; i < self->links.count; i++) {
        if (sequence_has_passed(self, self->links.items[i].at))
            draw_link(self, &self->links.items[i]);
    }
    for (uint32_t i = 0; i < self->copies.count; i++) draw_copy(self, self->copies.items[i]);
    for (uint32_t i = 0; i < self->call_count; i++) {
        if (sequence_has_passed(self, self->calls[i].sent)) draw_call_arrows(self, &self->calls[i]);
    }
    if (self->has_columns && self->signal_count == 0) draw_standing_cut(self);
    for (uint32_t i = 0; i < self->call_count; i++) {
        if (sequence_has_passed(self, self->calls[i].sent)) draw_call_labels(self, &self->calls[i]);
        if (figure_lists(self->input, "show", "instants")) draw_instant(self, &self->calls[i]);
    }
}
