/* rounds.c -- see forms.h. */
#include "viz/figures/election/forms.h"

#include "sim/config/rule.h"
#include "sim/trace/record.h"
#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

#define LANES_MAX   7u
#define TIMEOUTS    4u /* length of the axis, in node timeouts */
#define TEXT_HEIGHT 36.0f

typedef struct WaitLane {
    TraceRecord record; /* the host's last vote request (as a candidate) or vote (as a voter) */
    SimTime end;        /* end of the host's wait before it asks or votes again; at most now */
} WaitLane;

typedef struct Round {
    WaitLane lanes[LANES_MAX];
    uint32_t count;
    SimTime begin;
    SimSpan timeout;
    Rect plot;
} Round;

/* Whether the host waits before a second vote about the same primary (protocol.md §6.6). Valkey does not. */
static bool spaces_votes(const FigureInput *input, HostId host)
{
    TraceText latest = trace_text(trace_header(input->model->trace)->profile);
    Records records = figure_records(input, TRACE_RULES_SET, 0);
    for (TraceRecord record; records_take_first(&records, &record);) {
        if (record.host == host || record.host == HOST_NONE) latest = record.u.RULES_SET.rules;
    }
    Rules rules;
    return rules_of_slice(latest, &rules) && rule_on(&rules, RULE_VOTE_SPACING);
}

static bool add_lanes(Round *self, const FigureInput *input, const Failover *failover, int type)
{
    const Model *model = input->model;
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        HostId host = (HostId)i;
        TraceRecord record =
            records_last_of(figure_records(input, type, failover->begin.seq), host);
        if (!record.seq || !figure_has_actor(input, host)) continue;
        if (self->count == LANES_MAX) return false;
        self->timeout = SIM_MS * model->state.hosts.items[host].node_timeout_ms;
        SimTime end = record.time;
        if (type == TRACE_ELECTION_STARTED) {
            TraceRecord retry =
                records_last_of(figure_records(input, TRACE_ELECTION_DELAYED, record.seq), host);
            end = retry.seq ? retry.time : model->time;
        } else if (spaces_votes(input, host)) {
            end += 2 * self->timeout;
        }
        if (record.time < self->begin) self->begin = record.time;
        self->lanes[self->count++] = (WaitLane){record, end < model->time ? end : model->time};
    }
    return self->timeout > 0;
}

static float x_of(const Round *self, SimTime time)
{
    return self->plot.x +
           self->plot.w * fminf((float)(time - self->begin) / (float)(TIMEOUTS * self->timeout), 1);
}

/* Draws a host's waiting time as a bar. The text is left out until the bar is long enough for it. */
static void draw_bar(Diagram *diagram, HostId host, Rect bar, bool is_bright, const char *text)
{
    const Theme *colors = &diagram->colors;
    TextStyle style = {TEXT_SIZE_SMALL, .align = ALIGN_CENTER,
                       .on = is_bright ? colors->text : colors->line,
                       .color = is_bright ? colors->ink : COLOR_NONE};
    diagram_object(diagram, OBJECT_SHAPE, host, "wait")->bounds = bar;
    draw_rect(&diagram->list, bar, 4, style.on, STROKE_NONE);
    if (diagram_text_width(diagram, style, text) < bar.w - 8)
        diagram_label(diagram, rect_center(bar), style, "%s", text)->host = host;
}

static void draw_lane(Diagram *diagram, const FigureInput *input, const Round *self, uint32_t index)
{
    const WaitLane *lane = &self->lanes[index];
    HostId host = lane->record.host;
    bool is_voter = lane->record.type == TRACE_VOTE_GRANTED, is_narrow = figure_is_narrow(input);
    float pitch = self->plot.h / (float)self->count,
          y = self->plot.y + ((float)index + 0.5f) * pitch;
    float from = x_of(self, lane->record.time), to = x_of(self, lane->end);
    form_node(diagram, input, host, (Point){input->area.x + 32, y}, fminf(pitch - 6, 56));
    uint64_t epoch =
        is_voter ? lane->record.u.VOTE_GRANTED.epoch : lane->record.u.ELECTION_STARTED.epoch;
    const char *verb = is_voter ? "voted" : "asked";
    relation_state_with(diagram, input,
                        (Relation){TOPIC_RESULT, host, verb, verb, .object = HOST_NONE},
                        "in epoch %" PRIu64 ", followed by %.1f s %s", epoch,
                        (double)(lane->end - lane->record.time) / SIM_SEC,
                        is_voter ? "without a vote for this shard" : "of waiting to ask again");
    if (!is_narrow)
        diagram_label(diagram, (Point){input->area.x + 74, y}, (TextStyle){0},
                      "%s in epoch %" PRIu64, verb, epoch)
            ->host = host;
    char pause[OBJECT_TEXT_SIZE] = "gives no vote";
    if (is_voter && !is_narrow)
        snprintf(pause, sizeof(pause), "no vote for this shard, even in epoch %" PRIu64,
                 lane->record.u.VOTE_GRANTED.epoch + 1);
    draw_bar(diagram, host, (Rect){from, y - 19, fmaxf(to - from, 4), 38}, is_voter,
             is_voter ? pause : "waits to ask again");
    if (!is_voter || x_of(self, input->model->time) - to <= 170) return;
    diagram_label(diagram, (Point){to + 14, y}, (TextStyle){.size = TEXT_SIZE_SMALL},
                  "may vote again")
        ->host = host;
    relation_state(
        diagram, input,
        (Relation){TOPIC_VERDICT, host, "may vote again", "may vote again", .object = HOST_NONE});
}

bool rounds_draw(Diagram *diagram, const FigureInput *input, const Failover *failover)
{
    Round self = {.begin = input->model->time};
    if (failover->promoted.seq || !add_lanes(&self, input, failover, TRACE_ELECTION_STARTED) ||
        !add_lanes(&self, input, failover, TRACE_VOTE_GRANTED))
        return false;
    self.plot = rect_inset(input->area, 0, fmaxf(input->area.h - 460, 8) / 2);
    rect_take_left(&self.plot, figure_is_narrow(input) ? 76 : 280);
    rect_take_right(&self.plot, 32);
    Rect axis = rect_take_bottom(&self.plot, TEXT_HEIGHT);
    TextStyle style = {TEXT_SIZE_SMALL, .align = ALIGN_CENTER, .color = diagram->colors.text2};
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "axis");
    draw_rect(&diagram->list, (Rect){axis.x, axis.y, axis.w, 2}, 0, style.color, STROKE_NONE);
    for (uint32_t i = 0; i <= TIMEOUTS; i++)
        draw_rect(&diagram->list,
                  (Rect){x_of(&self, self.begin + i * self.timeout) - 1, axis.y, 2, 8}, 0,
                  style.color, STROKE_NONE);
    for (uint32_t i = 0; i <= TIMEOUTS; i++)
        diagram_label(diagram, (Point){x_of(&self, self.begin + i * self.timeout), axis.y + 24},
                      style, "%g s", (double)(i * self.timeout) / SIM_SEC);
    for (uint32_t i = 0; i < self.count; i++) draw_lane(diagram, input, &self, i);
    return true;
}
