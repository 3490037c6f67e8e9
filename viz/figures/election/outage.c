/* outage.c -- see outage.h. */
#include "viz/figures/election/outage.h"

#include "sim/trace/record.h"
#include "viz/figures/input/describe.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define TICKS_HEIGHT   30.0f
#define BAR_HEIGHT     42.0f
#define CLIENT_ROW     62.0f
#define HEIGHT_FOR_ROW 390.0f /* least height of the figure for a row of client requests */
#define CAUSE_WIDTH    170.0f /* left of the outage's bar, for a cause such as "n1 is cut off" */
#define GUTTER         84.0f  /* room right of the outage's time bar, for the number of errors */
#define NAME_ROW       26.0f  /* in portrait, room for the name of the outage's last phase */
#define DOTS_MAX       64u
#define PHASE_MIN      4.0f /* least width of a phase in the outage's time bar, in px */
#define PHASES_MAX     6u
#define TIMEOUT_USUAL  ((SimSpan)15 * SIM_SEC)

typedef struct DotScale {
    float step, radius;
    uint32_t before, after; /* number of dots (client requests) before and after the outage */
} DotScale;

static const DotScale landscape_dots = {28, 11, 4, 3}, portrait_dots = {22, 9.5f, 2, 2};

typedef struct TimeAxis {
    DotScale scale;
    SimTime begin, end; /* of the outage; `end` is the present while the outage lasts */
    SimSpan dot_span;   /* the time whose client requests one dot represents */
    float x;            /* x coordinate of the start of the outage */
    uint32_t dots;
} TimeAxis;

static float x_of(const TimeAxis *axis, SimTime time)
{
    return axis->x + (float)(((double)time - (double)axis->begin) / (double)axis->dot_span) *
                         axis->scale.step;
}

static SimTime end_of(const FigureInput *input, const Failover *failover)
{
    const Fault *fault = failover->fault;
    if (failover->is_inside && fault)
        return fault_is_active(fault, input->model->state.seq) ? input->model->time : fault->to;
    return failover->promoted.seq    ? failover->promoted.time
           : failover->recovered.seq ? failover->recovered.time
                                     : input->model->time;
}

/* Returns the time axis of the outage. Its scale follows from the option `span` or the node timeout, so it does not
 * reveal when the outage will end. Only an unusually long outage compresses it. */
static TimeAxis axis_of(const FigureInput *input, const Failover *failover, Rect lane,
                        DotScale scale)
{
    const Model *model = input->model;
    SimSpan timeout = TIMEOUT_USUAL;
    for (uint32_t host = model->state.hosts.count; host-- > 0;) {
        if (state_in_cluster(&model->state.hosts.items[host]))
            timeout = model->state.hosts.items[host].node_timeout_ms * SIM_MS;
    }
    float dots =
        fminf(fmaxf(lane.w / scale.step, (float)(scale.before + scale.after + 1)), DOTS_MAX);
    TimeAxis axis = {scale, .x = lane.x + (float)scale.before * scale.step, .dots = (uint32_t)dots};
    SimSpan span = figure_span(input);
    if (span < SIM_MS) span = 2 * timeout + SIM_SEC / 2;
    if (failover->begin.seq) {
        axis.begin = failover->begin.time;
        axis.end = end_of(input, failover);
        if (axis.end - axis.begin > span) span = axis.end - axis.begin;
    }
    axis.dot_span = span / (axis.dots - scale.before - scale.after);
    if (!failover->begin.seq) { /* no outage: show only the requests up to now */
        SimTime last = (model->time / axis.dot_span + 1) * axis.dot_span;
        SimSpan shown = (axis.dots - scale.before) * axis.dot_span;
        axis.begin = axis.end = last > shown ? last - shown : 0;
    }
    return axis;
}

/* --- phases --- */

typedef struct Phase {
    const char *name, *short_name;
    SimTime from;
    bool is_named; /* the phase's name fits into its part of the outage's time bar */
    int weight;    /* brightness of the phase's fill, 0 to 2; -1: the danger colour */
} Phase;

typedef struct Phases {
    Phase items[PHASES_MAX];
    uint32_t count;
} Phases;

static void add_phase(Phases *phases, Moment from, const char *name, const char *short_name,
                      int weight)
{
    if (from.seq)
        phases->items[phases->count++] = (Phase){name, short_name, from.time, false, weight};
}

/* Returns the moment at which the cut-off primary entered the cluster state "fail" and stopped accepting writes. */
static Moment write_stop(const FigureInput *input, const Failover *failover)
{
    TraceRecord record;
    Records records = figure_records(input, TRACE_SELF_STATE, failover->begin.seq);
    while (records_take_first(&records, &record) && record.time <= end_of(input, failover)) {
        if (record.host == failover->subject && record.u.SELF_STATE.state == STATE_FAIL)
            return (Moment){record.seq, record.time};
    }
    return (Moment){0};
}

/* Returns the moment at which the candidate's latest election timed out; its seq is 0 if that has not happened. */
static Moment expiry(const FigureInput *input, const Failover *failover)
{
    TraceRecord record;
    Records records = figure_records(input, TRACE_ELECTION_EXPIRED, failover->asked.seq);
    while (failover->asked.seq && !failover->promoted.seq &&
           records_take_first(&records, &record)) {
        if (record.host == failover->candidate) return (Moment){record.seq, record.time};
    }
    return (Moment){0};
}

/* Whether the candidate has lost an election before its latest one. */
static bool has_lost_election(const FigureInput *input, const Failover *failover)
{
    Records records = records_between(&input->index->records, TRACE_ELECTION_EXPIRED,
                                      failover->failed.seq, failover->asked.seq);
    return records_last_of(records, failover->candidate).seq > 0;
}

/* Returns how long the cut-off primary had waited for a PONG when it last suspected a node before `stop`, or 0. */
static SimSpan own_silence(const FigureInput *input, const Failover *failover, Moment stop)
{
    if (!stop.seq) return 0;
    Records records =
        records_between(&input->index->records, TRACE_SUSPECTED, failover->begin.seq, stop.seq);
    TraceRecord last = records_last_of(records, failover->subject);
    return last.seq > 0 ? last.u.SUSPECTED.silence : 0;
}

static Phases phases_of(const FigureInput *input, const Failover *failover)
{
    Phases phases = {0};
    if (failover->is_inside && failover->fault && failover->fault->rule) {
        Moment silent = failover->begin, stop = write_stop(input, failover);
        SimSpan silence = own_silence(input, failover, stop);
        bool marks = figure_lists(input, "show", "timeout") && silence > 0 &&
                     stop.time > silent.time + silence;
        if (marks) {
            add_phase(&phases, silent, "No PING yet", "No PING", 0);
            silent.time = stop.time - silence;
        }
        add_phase(&phases, silent, marks ? "One node timeout" : "Still accepts writes",
                  marks ? "Timeout" : "Accepts", marks ? 2 : 0);
        const HostState *process = &input->model->state.hosts.items[failover->subject];
        bool serves_reads = process->state != STATE_OK && !observed_rejects(process, ACCESS_READ);
        add_phase(&phases, stop, serves_reads ? "Refuses writes" : "Refuses clients", "Refuses",
                  -1);
    } else if (figure_lists(input, "hide", "phases") ||
               (input->is_question && figure_lists(input, "show", "timeout"))) {
        add_phase(&phases, failover->begin, "Outage", "Outage", -1);
    } else {
        bool marks = figure_lists(input, "show", "timeout");
        bool has_successor = failover->candidate != HOST_NONE && !failover->recovered.seq;
        Moment silent = failover->begin;
        if (marks && failover->suspected.time > silent.time + failover->silence) {
            add_phase(&phases, silent, "No PING yet", "No PING", 0);
            silent.time = failover->suspected.time - failover->silence;
        }
        add_phase(&phases, silent,
                  marks ? "Silence: one node timeout" : "Silence: no primary suspects it yet",
                  "Silence", marks ? 2 : 0);
        add_phase(&phases, failover->suspected, "Suspicion: PFAIL", "PFAIL", marks ? 0 : 1);
        const char *delay = has_lost_election(input, failover) ? "FAIL: delays and lost elections"
                                                               : "FAIL: delay before the election";
        add_phase(&phases, failover->failed, has_successor ? delay : "FAIL", "FAIL", 0);
        add_phase(&phases, failover->asked, "Vote", "Vote", marks ? 1 : 2);
        add_phase(&phases, expiry(input, failover), "Waiting to retry", "Retry", 0);
    }
    return phases;
}

typedef struct SpanText {
    char chars[32];
} SpanText;

static SpanText span_text(SimSpan span, bool is_tick)
{
    SpanText text;
    double ms = (double)span / SIM_MS;
    if (is_tick || ms >= 100) snprintf(text.chars, sizeof(text.chars), "%.1f s", ms / 1000);
    else snprintf(text.chars, sizeof(text.chars), "%.*f ms", ms < 3 ? 1 : 0, ms);
    return text;
}

/* Draws one phase of the outage as a part of its time bar. Returns whether the phase's name fits into it. */
static bool draw_phase(Diagram *diagram, Phase phase, uint32_t index, Rect rect)
{
    const Theme *colors = &diagram->colors;
    Color fills[] = {colors->danger, colors->line, colors->ghost, colors->text};
    TextStyle style = {.align = ALIGN_CENTER, .on = fills[phase.weight + 1]};
    style.color = phase.weight < 0    ? colors->danger_ink
                  : phase.weight == 2 ? colors->ink
                                      : COLOR_NONE;
    style.weight = phase.weight < 0 || phase.weight == 2 ? WEIGHT_BOLD : WEIGHT_MEDIUM;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "phase")->id += index;
    draw_rect(&diagram->list, rect, 0, style.on, STROKE_NONE);
    const char *name = phase.name;
    if (diagram_text_width(diagram, style, name) > rect.w - 12) name = phase.short_name;
    if (diagram_text_width(diagram, style, name) > rect.w - 12) style.size = TEXT_SIZE_SMALL;
    if (diagram_text_width(diagram, style, name) > rect.w - 4) return false;
    diagram_label(diagram, rect_center(rect), style, "%s", name);
    return true;
}

static const char *cause_of(const Model *model, const Failover *failover)
{
    const Fault *fault = failover->fault;
    if (fault && fault->kind == FAULT_EXIT) return "crashes";
    if (fault && fault->kind == FAULT_FREEZE) return "freezes";
    if (!fault || !fault_is_cut(fault)) return "falls silent";
    bool is_partial = fault_is_active(fault, model->state.seq) && model->islands.count <= 1 &&
                      !failover->failed.seq;
    return is_partial ? "loses a link" : "is cut off";
}

/* Labels the outage's time bar with the start of each phase and the total duration. Where labels would overlap, the
 * total has priority, then the later phases. */
static void draw_ticks(Diagram *diagram, const FigureInput *input, const Failover *failover,
                       const TimeAxis *axis, const Phases *phases, float y)
{
    TextStyle style = {
        .size = TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = diagram->colors.text2};
    style.width = axis->x - input->area.x;
    diagram_label(diagram, (Point){axis->x - 4, y}, style, "%s %s",
                  input->model->state.hosts.items[failover->subject].name,
                  cause_of(input->model, failover));
    SpanText total = span_text(axis->end - axis->begin, true);
    TextStyle bold = {.size = TEXT_SIZE_SMALL, .weight = WEIGHT_BOLD};
    float half = diagram_text_width(diagram, bold, total.chars) / 2;
    float limit = fmaxf(x_of(axis, axis->end) - half, axis->x + 12);
    if (figure_is_portrait(input)) /* the last phases are narrow: leave room for their times */
        limit =
            fminf(fmaxf(limit, x_of(axis, axis->end) - 8), rect_right(input->area) + 8 - 2 * half);
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, "elapsed");
    diagram_text(diagram, (Point){limit, y}, bold, total.chars);
    style = (TextStyle){.size = TEXT_SIZE_SMALL, .color = diagram->colors.text2};
    for (uint32_t i = phases->count; i-- > 1;) {
        const Phase *phase = &phases->items[i];
        bool needs_name = !phase->is_named && i + 1 < phases->count;
        char text[64];
        snprintf(text, sizeof(text), "%s%s%s", needs_name ? phase->short_name : "",
                 needs_name ? " at " : "", span_text(phase->from - axis->begin, true).chars);
        float width = diagram_text_width(diagram, style, text);
        float at = x_of(axis, phases->items[i].from),
              left = fminf(at - width / 2, limit - 12 - width);
        /* Omit the start time of this phase of the outage if the previous phase needs the room for its name. */
        bool is_hidden = i + 1 < phases->count && i > 1 && phase->is_named && !phase[-1].is_named;
        if (is_hidden || left + width < at - 2 || left < axis->x + 12) continue;
        diagram_label(diagram, (Point){left, y}, style, "%s", text);
        limit = left;
    }
}

static void describe_bar(Diagram *diagram, const FigureInput *input, const Failover *failover,
                         const TimeAxis *axis, const Phases *phases)
{
    bool is_undivided = strcmp(phases->items[0].name, "Outage") == 0;
    description_add_text(
        &diagram->description, TOPIC_VERDICT, "%s begins when %s %s, and is %s long.",
        is_undivided ? "A bar for the outage" : "A time bar",
        describe_host(input->model, failover->subject), cause_of(input->model, failover),
        span_text(axis->end - axis->begin, true).chars);
    if (is_undivided) return;
    for (const Phase *phase = phases->items; phase < phases->items + phases->count; phase++) {
        char text[OBJECT_TEXT_SIZE];
        snprintf(text, sizeof(text), "\"%s\" from %s", phase->name,
                 span_text(phase->from - axis->begin, true).chars);
        description_add(&diagram->description,
                        (Statement){TOPIC_VERDICT, "It", "shows", .object = text});
    }
}

static void draw_bar(Diagram *diagram, const FigureInput *input, const Failover *failover,
                     const TimeAxis *axis, Rect rect)
{
    Phases phases = phases_of(input, failover);
    float y = rect.y + TICKS_HEIGHT, left = axis->x;

    for (uint32_t i = 0; i < phases.count; i++) {
        SimTime to = i + 1 < phases.count ? phases.items[i + 1].from : axis->end;
        float width = fmaxf(x_of(axis, to) - left - 2, PHASE_MIN);
        phases.items[i].is_named =
            draw_phase(diagram, phases.items[i], i, (Rect){left, y, width, BAR_HEIGHT});
        left += width + 2;
    }
    Phase last = phases.items[phases.count - 1];
    bool has_ended =
        failover->promoted.seq && failover->asked.seq && last.from == failover->asked.time;
    TextStyle style = {.weight = WEIGHT_BOLD,
                       .color = last.weight < 0 ? diagram->colors.danger_text : COLOR_NONE};
    char text[64];
    snprintf(text, sizeof(text), "%s%s%s", last.name, has_ended ? ": " : "",
             has_ended ? span_text(axis->end - last.from, false).chars : "");
    Point at = {left + 8, y + BAR_HEIGHT / 2};
    float width = diagram_text_width(diagram, style, text);
    if (at.x + width > rect_right(rect) && figure_is_portrait(input))
        at = (Point){fmaxf(fminf(left - width / 2, rect_right(rect) - width), rect.x),
                     rect.y - NAME_ROW / 2};
    else if (at.x + width > rect_right(rect)) snprintf(text, sizeof(text), "%s", last.short_name);
    if (!last.is_named) diagram_label(diagram, at, style, "%s", text);
    draw_ticks(diagram, input, failover, axis, &phases, rect.y + 11);
    describe_bar(diagram, input, failover, axis, &phases);
}

/* --- requests --- */

typedef enum DotKind { DOT_NONE, DOT_SUCCESS, DOT_WAITING, DOT_ERROR } DotKind;

static void mark_waiting(const FigureInput *input, HostId client, const TimeAxis *axis,
                         DotKind *dots)
{
    TraceRecord record;
    Records records = figure_records(input, TRACE_REQUESTS_WAITING, 0);
    SimSpan lead = axis->scale.before * axis->dot_span;
    SimTime until = input->model->time;
    while (until + lead > axis->begin && records_take_last(&records, &record)) {
        if (record.host != client) continue;
        uint64_t first =
            clock_since(record.time + lead, axis->begin + WAITING_MIN) / axis->dot_span;
        uint64_t last = (until + lead - axis->begin) / axis->dot_span;
        for (uint64_t i = first; record.u.REQUESTS_WAITING.count > 0 && i <= last && i < axis->dots;
             i++)
            if (dots[i] != DOT_ERROR) dots[i] = DOT_WAITING;
        until = record.time;
    }
}

/* Draws the client's requests as a row of dots, each for an equal period: an error symbol if a request failed in it,
 * else a clock if one was waiting. */
static void draw_requests(Diagram *diagram, const FigureInput *input, HostId client,
                          const TimeAxis *axis, Rect row)
{
    DotKind dots[DOTS_MAX] = {DOT_NONE};
    SimSpan lead = axis->scale.before * axis->dot_span;
    uint64_t errors = 0;
    uint32_t end, at = run_index_clients(input->index, input->model->state.seq,
                                         axis->begin > lead ? axis->begin - lead : 0, &end);
    for (; at < end; at++) {
        const ClientEvent *event = &input->index->clients.items[at];
        if (event->client != client || event->operation.end == CLIENT_REDIRECT) continue;
        uint64_t dot = (event->time + lead - axis->begin) / axis->dot_span;
        if (dot >= axis->dots) break;
        bool has_failed = event->operation.end != CLIENT_OK;
        errors += has_failed;
        if (dots[dot] != DOT_ERROR) dots[dot] = has_failed ? DOT_ERROR : DOT_SUCCESS;
    }
    mark_waiting(input, client, axis, dots);
    float y = rect_center(row).y + 2;
    DotKind last = DOT_NONE;
    for (uint32_t i = 0; i < axis->dots; i++) {
        Point center = {axis->x + ((float)i - (float)axis->scale.before + 0.5f) * axis->scale.step,
                        y};
        diagram_object(diagram, OBJECT_SHAPE, client, "request")->id += i;
        if (dots[i] == DOT_SUCCESS) symbol_success(diagram, center, axis->scale.radius);
        if (dots[i] == DOT_WAITING) symbol_waiting(diagram, center, axis->scale.radius);
        if (dots[i] == DOT_ERROR) symbol_error(diagram, center, axis->scale.radius);
        if (dots[i] != DOT_NONE) last = dots[i];
    }
    errors *= figure_client_weight(input, client);
    if (last != DOT_NONE)
        description_add_text(&diagram->description, TOPIC_VERDICT,
                             "%s has had %s error%s, and its latest requests %s.",
                             describe_host(input->model, client), count_text(errors).chars,
                             errors == 1 ? "" : "s",
                             last == DOT_SUCCESS   ? "succeed"
                             : last == DOT_WAITING ? "wait"
                                                   : "fail");
    if (errors == 0) return;
    TextStyle style = {.size = errors < 10000 ? 26 : TEXT_SIZE_SMALL,
                       .weight = WEIGHT_BOLD,
                       .align = ALIGN_RIGHT,
                       .color = diagram->colors.danger_text,
                       .width = GUTTER};
    diagram_object(diagram, OBJECT_LABEL, client, "errors");
    if (figure_is_portrait(input)) { /* put the number of errors left of the time bar */
        style.size = TEXT_SIZE_LABEL;
        style.align = ALIGN_LEFT;
        style.width = axis->x - row.x - 4;
        char text[48];
        snprintf(text, sizeof(text), "%s error%s", count_text(errors).chars,
                 errors == 1 ? "" : "s");
        if (errors >= 1000) style.size = TEXT_SIZE_SMALL;
        diagram_text(diagram, (Point){row.x, row.y - BAR_HEIGHT / 2}, style, text);
        return;
    }
    diagram_text(diagram, (Point){rect_right(row), y - 13}, style, count_text(errors).chars);
    style.size = TEXT_SIZE_SMALL;
    style.weight = WEIGHT_MEDIUM;
    diagram_text(diagram, (Point){rect_right(row), y + 14}, style,
                 errors == 1 ? "error" : "errors");
}

void outage_draw(Diagram *diagram, const FigureInput *input, const Failover *failover, Rect *rect)
{
    HostId client = rect->h >= HEIGHT_FOR_ROW ? figure_first_client(input) : HOST_NONE;
    Rect row = rect_take_bottom(rect, client != HOST_NONE ? CLIENT_ROW : 0), lane = row;
    Rect bar = rect_take_bottom(rect, TICKS_HEIGHT + BAR_HEIGHT);
    bool is_portrait = figure_is_portrait(input);
    DotScale scale = is_portrait ? portrait_dots : landscape_dots;
    if (is_portrait)
        rect_take_bottom(rect, figure_lists(input, "hide", "phases") ? NAME_ROW / 2 : NAME_ROW);
    diagram_focus(diagram, true);
    if (client != HOST_NONE) {
        ClientLook look = figure_client_look(input->model, client);
        float width = diagram_client_width(diagram, look) - 12;
        diagram_client(diagram, look, (Rect){row.x + 12, rect_bottom(row) - 56, width, 44});
        rect_take_left(&lane, width + (is_portrait ? 28.0f : 38.0f));
    } else {
        rect_take_left(&lane, 36); /* for the name of the fault */
    }
    float left = lane.x - row.x + (float)scale.before * scale.step;
    rect_take_left(&lane, fmaxf((is_portrait ? CAUSE_WIDTH - 16 : CAUSE_WIDTH) - left, 0));
    rect_take_right(&lane, is_portrait ? 0 : GUTTER);
    TimeAxis axis = axis_of(input, failover, lane, scale);
    if (failover->begin.seq) draw_bar(diagram, input, failover, &axis, bar);
    if (client != HOST_NONE) draw_requests(diagram, input, client, &axis, row);
}
