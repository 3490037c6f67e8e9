/* traffic.c -- draws all messages between the actors near the present moment, for a tab; see sequence.h.
 *
 * A message takes microseconds, and the pause between two heartbeats takes seconds, so the axis shows only their order.
 * Each message is a label on its sender's lane with an arrow to its receiver. */
#include "viz/figures/sequence/sequence.h"

#include "sim/trace/record.h"
#include "viz/scene/exchange_labels.h"
#include "viz/scene/message.h"
#include "viz/scene/panel.h"
#include "viz/scene/traffic.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define STEP        20.0f /* least distance on the time axis between two events */
#define PAUSE_WIDTH 24.0f /* extra distance between events more than PAUSE apart in time */
#define PAUSE       (10 * SIM_MS)
#define GAP         10.0f /* least distance between two labels or arrows on a host's lane */
#define LABEL_MAX   250.0f
#define CROSS       11.0f
#define TARGET      22.0f /* size of the click targets along an arrow */

typedef struct Event {
    Hop hop;
    Instant at;
    uint32_t from, to; /* indices in Sequence.tracks */
    char label[EXCHANGE_LABEL_SIZE];
    PillKind kind;
    float width;    /* width of the label; 0 if there is none */
    bool is_joined; /* part of a broadcast: shares the label of the previous message */
    float x;
} Event;

typedef struct Window {
    Sequence *self;
    const SequenceTraffic *traffic;
    ARRAY_OF(Event) events;
    uint32_t first, end; /* the range of events that are drawn */
    uint32_t passed;     /* number of events at or before the present moment */
} Window;

/* --- events --- */

static bool is_end(const Event *event)
{
    return event->hop.kind == HOP_ARRIVED || event->hop.kind == HOP_LOST;
}

static const char *change_word(const TraceRecord *record)
{
    if (record->type == TRACE_ROLE_CHANGED)
        return record->u.ROLE_CHANGED.primary == NODE_NONE ? "primary" : "replica";
    if (record->type == TRACE_PROCESS_EXITED) return exit_word(record->u.PROCESS_EXITED.reason);
    if (record->type == TRACE_PROCESS_FROZEN) return "frozen";
    return record->type == TRACE_PROCESS_THAWED ? "thawed" : "started";
}

static void label_reply(const TraceState *state, const TraceRecord *record, Event *event)
{
    static const char *const ends[] = {[CLIENT_OK] = "OK",
                                       [CLIENT_REDIRECT] = "redirected",
                                       [CLIENT_ERROR] = "error",
                                       [CLIENT_LOST] = "no reply"};
    ClientOperation operation;
    Exchange exchange = {0};
    if (!client_operation_ended(&(ClientParts){0}, record, &operation)) {
        event->kind = record->u.REDIRECTED.ask ? PILL_ASK : PILL_REPLY;
        snprintf(event->label, sizeof(event->label), record->u.REDIRECTED.ask ? "ASK" : "MOVED");
        return;
    }
    bool has_failed = operation.end == CLIENT_ERROR || operation.end == CLIENT_LOST;
    event->kind = operation.is_ask ? PILL_ASK : has_failed ? PILL_ERROR : PILL_REPLY;
    if (!operation.is_workload && operation.end != CLIENT_LOST)
        exchange_label_reply(state, record->u.REQUEST_ENDED.reply, &exchange);
    if (operation.is_workload)
        snprintf(event->label, sizeof(event->label), "%s: %s", operation.is_read ? "read" : "write",
                 ends[operation.end]);
    else
        snprintf(event->label, sizeof(event->label), "%s",
                 operation.end == CLIENT_LOST ? ends[CLIENT_LOST] : exchange.reply);
}

static PillLook pill_of(const Event *event)
{
    return (PillLook){.kind = event->kind,
                      .text = event->label,
                      .align = ALIGN_CENTER,
                      .size = TEXT_SIZE_SMALL,
                      .width = LABEL_MAX};
}

static void label_event(const Sequence *self, const TraceRecord *record, Event *event)
{
    const TraceState *state = &self->input->model->state;
    if (event->hop.kind == HOP_CHANGE) {
        bool is_harm = record->type == TRACE_PROCESS_EXITED || record->type == TRACE_PROCESS_FROZEN;
        event->kind = is_harm ? PILL_ERROR : PILL_REPLY;
        snprintf(event->label, sizeof(event->label), "%s", change_word(record));
        event->width = diagram_flag_width(self->diagram, FLAG_NOTICE, event->label);
        return;
    }
    if (event->hop.kind == HOP_SENT) {
        MsgKind kind = record->u.MSG_SENT.kind;
        event->kind = kind == MSG_PONG || kind == MSG_AUTH_ACK ? PILL_REPLY : PILL_REQUEST;
        snprintf(event->label, sizeof(event->label), "%s", msg_word(kind));
    } else if (event->hop.kind == HOP_REQUEST) {
        Exchange exchange = {.command = record->u.REQUEST_SENT.command};
        exchange_label_request(state, &exchange);
        snprintf(event->label, sizeof(event->label), "%s", exchange.request);
    } else {
        label_reply(state, record, event);
    }
    event->width = diagram_pill_width(self->diagram, pill_of(event));
}

static void read_events(Window *window)
{
    const Sequence *self = window->self;
    Records records = window->traffic->records;
    TraceRecord record;
    MsgKind previous = MSG_COUNT;
    while (records_take_first(&records, &record)) {
        Event event = {.at = instant_of(record.seq, record.time)};
        if (!traffic_hop(records.trace, &record, &event.hop)) continue;
        event.from = sequence_track(self, event.hop.from);
        event.to = sequence_track(self, event.hop.to);
        if (event.from == TRACK_NONE || event.to == TRACK_NONE) continue;
        if (!is_end(&event)) label_event(self, &record, &event);
        MsgKind kind = event.hop.kind == HOP_SENT ? record.u.MSG_SENT.kind : MSG_COUNT;
        if (kind != MSG_COUNT && kind == previous) {
            const Event *last = &window->events.items[window->events.count - 1];
            event.is_joined =
                last->from == event.from && last->to != event.to && last->at.time == record.time;
        }
        previous = kind;
        array_push(NULL, &window->events, event);
        window->passed += record.seq <= self->input->model->state.seq;
    }
}

/* --- places --- */

/* Lays out events `first` to `end` - 1 from left to right, with `extra` px added to each gap. Returns the right end. */
static float place(Window *window, uint32_t first, uint32_t end, float extra)
{
    const Sequence *self = window->self;
    float free_from[TRACKS_MAX], x = self->plot.x, right = x;
    for (uint32_t i = 0; i < TRACKS_MAX; i++) free_from[i] = x + GAP;
    for (uint32_t i = first; i < end; i++) {
        Event *event = &window->events.items[i];
        event->x = x;
        if (event->is_joined && i > first) continue;
        x += STEP + extra;
        if (i > first && event->at.time - event[-1].at.time > PAUSE) x += PAUSE_WIDTH + 2 * extra;
        uint32_t lane = is_end(event) ? event->to : event->from;
        event->x = x = fmaxf(x, free_from[lane] + event->width / 2);
        free_from[lane] = x + event->width / 2 + GAP;
        if (event->hop.kind == HOP_REQUEST || event->hop.kind == HOP_REPLY) {
            x = fmaxf(x + STEP, free_from[event->to]);
            free_from[event->to] = x + GAP;
        }
        right = fmaxf(right, fmaxf(free_from[lane], x + STEP));
    }
    return right;
}

static bool fits(Window *window, uint32_t first, uint32_t end, float extra)
{
    return place(window, first, end, extra) <= rect_right(window->self->plot);
}

/* Chooses the events that fit around the present moment, adding two earlier messages for each later one. */
static void choose_events(Window *window)
{
    const Event *events = window->events.items;
    uint32_t count = window->events.count;
    window->first = window->end = window->passed;
    for (uint32_t turn = 0, refused = 0; refused < 3; turn++) {
        uint32_t first = window->first, end = window->end;
        if (turn % 3 == 1 && end < count) end++;
        if (turn % 3 != 1 && first > 0) first--;
        while (first > 0 && first < window->first &&
               (is_end(&events[first]) || events[first].is_joined))
            first--;
        while (end < count && (is_end(&events[end]) || events[end].is_joined)) end++;
        refused++;
        if (end - first == window->end - window->first || !fits(window, first, end, 0)) continue;
        window->first = first;
        window->end = end;
        refused = 0;
    }
    float extra = 2 * STEP;
    while (!fits(window, window->first, window->end, extra) && extra > 0) extra -= 2;
}

/* Copies the times and x positions of the drawn events to self->anchors, from which sequence_x maps time to x. */
static void set_anchors(const Window *window)
{
    Sequence *self = window->self;
    const Model *model = self->input->model;
    Instant first = {model->time, 2 * model->state.seq}, last = first;
    if (window->end > window->first) {
        first = window->events.items[window->first].at;
        first.order -= 2;
        last = window->events.items[window->end - 1].at;
    }
    self->start = (Moment){first.order / 2, first.time};
    self->now = last;
    array_push(NULL, &self->anchors, ((Anchor){.at = first, .x = self->plot.x}));
    for (uint32_t i = window->first; i < window->end; i++) {
        const Event *event = &window->events.items[i];
        array_push(NULL, &self->anchors, ((Anchor){.at = event->at, .x = event->x}));
    }
}

/* --- drawing --- */

static const Event *other_end(const Window *window, const Event *event)
{
    for (uint32_t i = window->first; i < window->end; i++) {
        const Event *other = &window->events.items[i];
        if (other != event && other->hop.message == event->hop.message) return other;
    }
    return NULL;
}

static void add_targets(const Window *window, Point from, Point to, uint64_t message)
{
    uint32_t count = (uint32_t)(hypotf(to.x - from.x, to.y - from.y) / TARGET * 2) + 1;
    for (uint32_t i = 1; i <= count; i++) {
        float part = (float)i / (float)count;
        Rect square = {from.x + (to.x - from.x) * part - TARGET / 2,
                       from.y + (to.y - from.y) * part - TARGET / 2, TARGET, TARGET};
        hit_add(window->traffic->hits, square, SEQUENCE_HIT_MESSAGE, (int64_t)message);
    }
}

/* Draws a message's arrow: dashed if it arrives after the shown period, and from the left edge if sent before it. */
static void draw_arrow(const Window *window, const Event *event)
{
    const Sequence *self = window->self;
    Diagram *diagram = self->diagram;
    uint64_t message = event->hop.message;
    const Event *other = message ? other_end(window, event) : NULL;
    if (event->from == event->to || (is_end(event) && other)) return;
    const Event *end = is_end(event) ? event : other;
    float side = event->to > event->from ? 1 : -1;
    Point from = {is_end(event) ? self->plot.x : event->x,
                  self->tracks[event->from].y + side * PILL_HEIGHT / 2};
    Point to = {end ? end->x : event->x + STEP, self->tracks[event->to].y - side * 8};
    bool is_lost = end && end->hop.kind == HOP_LOST;
    bool is_chosen = message && message == window->traffic->chosen;
    SimSpan delay;
    ArrowStyle style = {.color = is_chosen ? diagram->colors.text : diagram->colors.text2,
                        .width = is_chosen ? 6 : 2.5f,
                        .is_dashed = message && !end,
                        .has_no_head = is_lost};
    if (is_lost || (message && message_fault(self->input->model->trace, message, &delay)))
        style.color = diagram->colors.danger_text;
    if (is_lost) to.y -= side * CROSS;
    diagram_arrow(diagram, 0, (Point[]){from, to}, 2, style);
    if (is_lost) symbol_error(diagram, to, CROSS);
    if (message) add_targets(window, from, to, message);
}

/* Returns the message that a click on a label selects. Repeated clicks on a broadcast select its messages in turn. */
static uint64_t message_of_pill(const Window *window, uint32_t index, bool *is_chosen)
{
    const Event *events = window->events.items;
    for (uint32_t i = index; i < window->end && (i == index || events[i].is_joined); i++) {
        *is_chosen = events[i].hop.message == window->traffic->chosen;
        if (*is_chosen)
            return events[i + 1 < window->end && events[i + 1].is_joined ? i + 1 : index]
                .hop.message;
    }
    return events[index].hop.message;
}

static void draw_label(const Window *window, uint32_t index)
{
    Diagram *diagram = window->self->diagram;
    const Event *event = &window->events.items[index];
    Point at = {event->x, window->self->tracks[event->from].y};
    if (is_end(event) || (event->is_joined && index > window->first)) return;
    if (event->hop.kind == HOP_CHANGE) {
        diagram_flag(diagram, event->hop.from, event->kind == PILL_ERROR ? FLAG_HARM : FLAG_NOTICE,
                     event->label, at, ALIGN_CENTER);
        return;
    }
    Rect bounds = diagram_pill(diagram, pill_of(event), at)->bounds;
    if (!event->hop.message) return;
    bool is_chosen = false;
    hit_add(window->traffic->hits, bounds, SEQUENCE_HIT_MESSAGE,
            (int64_t)message_of_pill(window, index, &is_chosen));
    if (is_chosen)
        draw_rect(&diagram->list, rect_inset(bounds, -6, -6), PILL_HEIGHT / 2 + 6, COLOR_NONE,
                  stroke_solid(diagram->colors.text, 3));
}

static void draw_times(const Window *window)
{
    const Sequence *self = window->self;
    Diagram *diagram = self->diagram;
    TextStyle style = {
        .size = TEXT_SIZE_SMALL, .align = ALIGN_CENTER, .color = diagram->colors.text3};
    float y = rect_bottom(self->plot), free_from = self->plot.x - 20;
    SimTime labelled = SIM_TIME_NEVER;
    sequence_draw_time_arrow(self);
    for (uint32_t i = window->first; i < window->end; i++) {
        const Event *event = &window->events.items[i];
        char text[32];
        panel_time(event->at.time, 3, text, sizeof(text));
        float half = diagram_text_width(diagram, style, text) / 2;
        if (event->at.time / SIM_MS == labelled || event->x - half < free_from ||
            event->x + half > rect_right(self->plot) + FIGURE_BLEED)
            continue;
        diagram_label(diagram, (Point){event->x, y + 19}, style, "%s", text);
        draw_line(&diagram->list, (Point){event->x, y - 5}, (Point){event->x, y + 4},
                  stroke_solid(diagram->colors.text3, 2));
        labelled = event->at.time / SIM_MS;
        free_from = event->x + half + 16;
    }
}

static void draw_cursor(const Window *window)
{
    const Sequence *self = window->self;
    Diagram *diagram = self->diagram;
    const Model *model = self->input->model;
    const Event *events = window->events.items;
    float x = self->plot.x;
    if (window->passed > window->first) {
        const Event *last = &events[window->passed - 1];
        float next = window->passed < window->end ? last[1].x : rect_right(self->plot);
        x = last->at.time == model->time ? last->x : (last->x + next) / 2;
    }
    char time[32], text[48];
    panel_time(model->time, 3, time, sizeof(time));
    snprintf(text, sizeof(text), "now: %s s", time);
    TextStyle style = {.size = TEXT_SIZE_SMALL, .weight = WEIGHT_BOLD, .align = ALIGN_CENTER};
    float half = diagram_text_width(diagram, style, text) / 2;
    diagram_label(diagram, (Point){fminf(x, rect_right(self->plot) - half), self->plot.y - 20},
                  style, "%s", text);
    draw_line(&diagram->list, (Point){x, self->plot.y - 4}, (Point){x, rect_bottom(self->plot)},
              stroke_dashed(diagram->colors.text3, 2, 3, 6));
}

void sequence_draw_traffic(Sequence *self, const SequenceTraffic *traffic)
{
    Window window = {.self = self, .traffic = traffic};
    read_events(&window);
    choose_events(&window);
    set_anchors(&window);
    draw_times(&window);
    draw_cursor(&window);
    sequence_draw_lane_lines(self);
    sequence_draw_lanes(self);
    for (uint32_t pass = 0; pass < 2; pass++) {
        for (uint32_t i = window.first; i < window.end; i++) {
            diagram_focus(self->diagram, i < window.passed);
            if (pass == 0) draw_arrow(&window, &window.events.items[i]);
            else draw_label(&window, i);
        }
    }
    diagram_focus(self->diagram, true);
    array_deinit(NULL, &window.events);
}
