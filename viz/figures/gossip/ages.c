/* ages.c -- see ages.h. The axis covers the first ten seconds of the figure. */
#include "viz/figures/gossip/ages.h"

#include "sim/trace/record.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define ROWS_MAX    5U
#define SECONDS     10U
#define LINE_HEIGHT 30.0F

typedef enum Renewal { RENEWAL_ROUTINE, RENEWAL_OVERDUE, RENEWAL_GOSSIP, RENEWAL_COUNT } Renewal;

/* Times are in seconds since the figure began. */
typedef struct Ages {
    Diagram *diagram;
    const FigureInput *input;
    HostId subject;
    TraceRecord ping;              /* it relates the subject's clock to that of the run */
    float limit;                   /* half the node timeout */
    ARRAY_OF(TraceRecord) records; /* the subject's PEER_PING and PEER_PONG */
} Ages;

static float seconds_at(const Ages *self, SimTime time)
{
    return (float)(((double)time - (double)self->input->scene.time) / SIM_SEC);
}

/* The index lists no records of level 2. One node timeout before the figure has news of every peer. */
static void read_records(Ages *self)
{
    const Model *model = self->input->model;
    TraceRecord record;
    uint64_t seq = self->input->scene.seq;
    for (; seq > 1; seq--) {
        trace_get(model->trace, seq, &record);
        if (seconds_at(self, record.time) < -2 * self->limit) break;
    }
    while (++seq <= model->state.seq) {
        trace_get(model->trace, seq, &record);
        if (seconds_at(self, record.time) > SECONDS) break;
        bool is_ping = record.type == TRACE_PEER_PING;
        if (record.host != self->subject || (!is_ping && record.type != TRACE_PEER_PONG)) continue;
        array_push(NULL, &self->records, record);
        if (is_ping && record.u.PEER_PING.ping_ms > 0 && !self->ping.seq) self->ping = record;
    }
}

static float news_time(const Ages *self, const TraceRecord *pong)
{
    double ms = (double)pong->u.PEER_PONG.pong_ms - (double)self->ping.u.PEER_PING.ping_ms;
    return seconds_at(self, self->ping.time) + (float)(ms / 1000);
}

static Point point_at(const Ages *self, Rect row, float time, float news)
{
    float part = fminf(fmaxf((time - news) / self->limit, 0), 1.1F);
    return (Point){row.x + row.w * time / SECONDS, rect_bottom(row) - row.h * part};
}

static void draw_mark(Diagram *diagram, Renewal kind, Point at)
{
    const Theme *colors = &diagram->colors;
    Point triangle[] = {{at.x - 7, at.y - 6}, {at.x + 7, at.y - 6}, {at.x, at.y + 7}};
    if (kind == RENEWAL_GOSSIP)
        draw_polygon(&diagram->list, triangle, 3, colors->text2, STROKE_NONE);
    else
        draw_disc(&diagram->list, at, 9, kind == RENEWAL_OVERDUE ? colors->text : colors->stage,
                  stroke_solid(colors->text, 3));
}

/* The age rises between two times, and stays just above the limit. */
static void draw_rise(const Ages *self, Rect row, float from, float to, float news)
{
    float knee = fmaxf(from, fminf(to, news + 1.1F * self->limit));
    Point line[] = {point_at(self, row, from, news), point_at(self, row, knee, news),
                    point_at(self, row, to, news)};
    draw_polyline(&self->diagram->list, line, knee < to ? 3 : 2,
                  stroke_round(self->diagram->colors.text2, 2));
}

/* A PONG ends the wait for a PING in the same step; gossip does not. */
static bool ends_ping(const Ages *self, const TraceRecord *pong)
{
    for (uint32_t i = 0; i < self->records.count; i++) {
        const TraceRecord *record = &self->records.items[i];
        if (record->type == TRACE_PEER_PING && record->time == pong->time &&
            record->u.PEER_PING.peer == pong->u.PEER_PONG.peer)
            return true;
    }
    return false;
}

static void draw_row(const Ages *self, HostId peer, Rect row)
{
    Diagram *diagram = self->diagram;
    const Model *model = self->input->model;
    diagram_node(diagram, figure_node_look(model, peer), (Point){row.x - 40, rect_center(row).y},
                 48);
    DiagramObject *object = diagram_object(diagram, OBJECT_SHAPE, peer, "age");
    draw_rect(&diagram->list, row, 0, diagram->colors.panel, STROKE_NONE);
    draw_line(&diagram->list, (Point){row.x, row.y}, (Point){rect_right(row), row.y},
              stroke_dashed(diagram->colors.text3, 1.5F, 6, 6));
    float drawn = 0, news = 0, end = fminf(seconds_at(self, model->time), SECONDS);
    for (uint32_t i = 0; i < self->records.count; i++) {
        TraceRecord record = self->records.items[i];
        if (record.type != TRACE_PEER_PONG ||
            figure_host_of(model, record.u.PEER_PONG.peer) != peer)
            continue;
        float time = seconds_at(self, record.time), renewed = news_time(self, &record);
        if (time > 0) {
            Renewal kind = time - news > self->limit ? RENEWAL_OVERDUE : RENEWAL_ROUTINE;
            if (!ends_ping(self, &record)) kind = RENEWAL_GOSSIP;
            Point peak = point_at(self, row, time, news);
            draw_rise(self, row, drawn, time, news);
            draw_line(&diagram->list, peak, point_at(self, row, time, renewed),
                      stroke_round(diagram->colors.text2, 2));
            draw_mark(diagram, kind, peak);
            object->state += kind != RENEWAL_GOSSIP;
            drawn = time;
        }
        news = renewed;
    }
    if (end > drawn) draw_rise(self, row, drawn, end, news);
}

static void draw_legend(const Ages *self, Rect *rest)
{
    char overdue[48];
    snprintf(overdue, sizeof(overdue), "PING at the limit of %g s", (double)self->limit);
    const char *texts[] = {"PING, one a second", overdue, "news through another node"};
    bool is_stacked = figure_is_narrow(self->input);
    Rect rect = rect_take_bottom(rest, LINE_HEIGHT * (is_stacked ? RENEWAL_COUNT : 1));
    for (uint32_t i = 0; i < RENEWAL_COUNT; i++) {
        Rect cell =
            is_stacked ? rect_take_top(&rect, LINE_HEIGHT) : rect_column(rect, i, RENEWAL_COUNT, 0);
        float y = rect_center(cell).y;
        diagram_label(self->diagram, (Point){cell.x + 30, y}, (TextStyle){0}, "%s", texts[i]);
        draw_mark(self->diagram, (Renewal)i, (Point){cell.x + 10, y});
    }
}

bool ages_draw(Diagram *diagram, const FigureInput *input)
{
    Ages self = {diagram, input, .subject = figure_node_option(input, "subject")};
    if (self.subject == HOST_NONE) return false;
    self.limit =
        fmaxf((float)input->model->state.hosts.items[self.subject].node_timeout_ms, 1) / 2000;
    read_records(&self);
    if (!self.ping.seq) {
        array_deinit(NULL, &self.records);
        return false;
    }

    Rect rest = rect_inset(input->area, 0, 6);
    Rect heading = rect_take_top(&rest, 56);
    diagram_focus(diagram, true);
    diagram_node(diagram, figure_node_look(input->model, self.subject),
                 (Point){heading.x + 30, heading.y + 24}, 48);
    diagram_label(diagram, (Point){heading.x + 70, heading.y + 24},
                  (TextStyle){.weight = WEIGHT_BOLD}, "Age of its news of each node");
    rect_take_left(&rest, 70);
    rect_take_right(&rest, 24);
    draw_legend(&self, &rest);
    Rect axis = rect_take_bottom(&rest, LINE_HEIGHT + 6);
    for (uint32_t second = 0; second <= SECONDS; second += figure_is_narrow(input) ? 2 : 1)
        diagram_label(
            diagram, (Point){axis.x + axis.w * (float)second / SECONDS, axis.y + 10},
            (TextStyle){TEXT_SIZE_SMALL, .align = ALIGN_CENTER, .color = diagram->colors.text2},
            "%u s", second);
    float pitch = rest.h / ROWS_MAX;
    for (uint32_t host = 0, rows = 0; host < input->model->hosts.count && rows < ROWS_MAX; host++) {
        if (host == self.subject || !figure_has_actor(input, (HostId)host) ||
            figure_is_client(input, (HostId)host))
            continue;
        draw_row(&self, (HostId)host, rect_inset(rect_take_top(&rest, pitch), 0, 10));
        rows++;
    }
    array_deinit(NULL, &self.records);
    return true;
}
