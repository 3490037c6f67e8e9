/* measures.c -- draws throughput, errors, redirects and latency over time; see chart.h.
 *
 * All numbers come from sim/analysis/metrics. A column appears once its interval has ended. */
#include "viz/figures/chart/chart.h"

#include "sim/analysis/metrics/metrics.h"
#include "sim/base/assert.h"
#include "sim/trace/record.h"
#include "viz/ui/rect.h"
#include "viz/figures/diagram/numbers.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define COLUMNS_MAX    48u
#define GROUPS_MAX     (SHARD_HUES + 1) /* a colour per shard, and one for all other shards */
#define CHANGES_MAX    8U               /* most rises and falls of one measure that are described */
#define EVENTS_MAX     12u
#define WINDOW_MAX     (120 * SIM_SEC) /* longest period shown without the option `since` */
#define PANEL_HEIGHT   112.0f
#define GLYPH_SIZE     44.0f
#define EVENT_ROW      34.0f /* height of a row of event labels above the chart */
#define EVENT_ROWS_MAX 2u

typedef enum Measure { THROUGHPUT, ERRORS, REDIRECTS, LATENCY, MEASURE_COUNT } Measure;

static const struct {
    const char *name, *heading, *unit, *subject;
} measures[MEASURE_COUNT] = {{"throughput", "Requests a second", NULL, "The throughput"},
                             {"errors", "Errors a second", NULL, "The error rate"},
                             {"redirects", "Redirects a second", NULL, "The redirect rate"},
                             {"latency", "Median latency", "ms", "The median latency"}};

typedef struct Column {
    double groups[GROUPS_MAX];    /* successful requests per second, by shard */
    double values[MEASURE_COUNT]; /* per second, except the latency, which is in ms */
} Column;

typedef struct Events {
    Annotation items[EVENTS_MAX];
    uint32_t count;
} Events;

typedef struct Chart {
    Diagram *diagram;
    const FigureInput *input;
    bool shows[MEASURE_COUNT];
    SimTime from;
    SimSpan span; /* virtual time that one column of the chart covers */
    Axis time;    /* the x axis, in seconds since the start of the chart */
    Column columns[COLUMNS_MAX];
    uint32_t count, past; /* number of columns up to the end of the beat, and up to now */
    uint64_t errors, redirects;
    uint16_t shards[GROUPS_MAX];
    uint32_t group_count;
    uint32_t event_rows;
    Rect legend; /* the row below the chart that names the shards' owners, in portrait only */
} Chart;

bool chart_is_measure(TraceText name)
{
    for (uint32_t i = 0; i < MEASURE_COUNT; i++) {
        if (strcmp(figure_text(name).chars, measures[i].name) == 0) return true;
    }
    return false;
}

/* --- numbers --- */

static void choose_window(Chart *self)
{
    const FigureInput *input = self->input;
    const Metrics *metrics = input->index->measure;
    SimTime to = input->end.time > input->model->time ? input->end.time : input->model->time, last;
    SimSpan tick = metrics_tick(metrics);
    Moment since;
    if (figure_since(input, &since)) self->from = since.time;
    else if (!metrics_active(metrics, &self->from, &last) || self->from > to)
        self->from = input->scene.time;
    else if (to - self->from > WINDOW_MAX) self->from = (to - WINDOW_MAX) / SIM_SEC * SIM_SEC;
    self->from = (self->from + tick - 1) / tick * tick;
    SimSpan whole = clock_since(to, self->from);
    for (self->span = tick; whole / self->span > COLUMNS_MAX;) self->span *= 2;
    self->count = (uint32_t)(whole / self->span);
    self->past = (uint32_t)(clock_since(input->model->time, self->from) / self->span);
    self->time.to = (double)(whole > 4 * tick ? whole : SIM_SEC) / (double)SIM_SEC;
}

static void choose_groups(Chart *self)
{
    Color fill, ink;
    for (uint32_t shard = 0; shard < self->input->model->shards.count; shard++) {
        if (self->group_count < SHARD_HUES &&
            shard_hue(&self->diagram->palette, (uint16_t)shard, &fill, &ink))
            self->shards[self->group_count++] = (uint16_t)shard;
    }
    self->shards[self->group_count++] = SHARD_NONE;
}

static uint32_t group_of(const Chart *self, uint32_t host)
{
    uint32_t group = 0;
    uint16_t shard = model_shard_of(self->input->model, host);
    while (group + 1 < self->group_count && self->shards[group] != shard) group++;
    return group;
}

static void read_columns(Chart *self)
{
    const Metrics *metrics = self->input->index->measure;
    double seconds = (double)self->span / (double)SIM_SEC;
    MetricsRows rows = {0};
    for (uint32_t i = 0; i < self->count; i++) {
        Column *column = &self->columns[i];
        SimTime from = self->from + i * self->span;
        metrics_table(metrics, METRIC_NODE, from, from + self->span, &rows);
        for (uint32_t k = 0; k < rows.count; k++) {
            if (!figure_has_actor(self->input, (HostId)rows.items[k].number)) continue;
            double rate = (double)rows.items[k].operations / seconds;
            column->groups[group_of(self, rows.items[k].number)] += rate;
            column->values[THROUGHPUT] += rate;
        }
        MetricsRow all = metrics_row(metrics, METRIC_ALL, 0, from, from + self->span);
        column->values[ERRORS] = self->shows[ERRORS] ? (double)all.failed / seconds : 0;
        column->values[REDIRECTS] = (double)(all.moved + all.asked) / seconds;
        column->values[LATENCY] = (double)all.p50 / (double)SIM_MS;
    }
    array_deinit(NULL, &rows);
    SimTime now = self->input->model->time;
    if (now <= self->from) return;
    MetricsRow total = metrics_row(metrics, METRIC_ALL, 0, self->from, now);
    self->errors = total.failed;
    self->redirects = total.moved + total.asked;
}

/* --- description --- */

static double seconds_at(const Chart *self, SimTime time)
{
    return (double)clock_since(time, self->from) / (double)SIM_SEC;
}

/* Finds the columns at which a measure has come to rest, or turns, more than `least` away from the previous such
 * column. */
static uint32_t find_changes(const Chart *self, Measure measure, double least,
                             uint32_t changes[COLUMNS_MAX])
{
    uint32_t count = 0;
    double level = self->columns[0].values[measure];
    for (uint32_t i = 1; i < self->past; i++) {
        double value = self->columns[i].values[measure];
        double onward = i + 1 < self->past ? self->columns[i + 1].values[measure] - value : 0;
        if (fabs(value - level) <= least || (value > level ? onward : -onward) > least / 4)
            continue;
        changes[count++] = i;
        level = value;
    }
    return count;
}

static void describe_column(const Chart *self, Measure measure, const char *verb, uint32_t column)
{
    description_add_text(
        &self->diagram->description, TOPIC_EVENTS,
        column > 0 ? "%s %s %s %s at %.1f s." : "%s %s %s %s.", measures[measure].subject, verb,
        rounded_text(self->columns[column].values[measure]).chars,
        measure == LATENCY ? "ms" : "a second", seconds_at(self, self->from + column * self->span));
}

/* States how a measure starts, its few large changes, and how it ends; or its range, if it has no or many changes. A
* measure that is always 0 is left out. */
static void describe_measure(const Chart *self, Measure measure)
{
    uint32_t changes[COLUMNS_MAX], stated = 0;
    double lowest = HUGE_VAL, most = 0;
    for (uint32_t i = 0; i < self->past; i++) {
        lowest = fmin(lowest, self->columns[i].values[measure]);
        most = fmax(most, self->columns[i].values[measure]);
    }
    if (most <= 0) return;
    uint32_t count = find_changes(self, measure, most / 6, changes);
    if (count > CHANGES_MAX) count = find_changes(self, measure, most / 3, changes);
    if (count == 0 || count > CHANGES_MAX) {
        CountText low = rounded_text(lowest), high = rounded_text(most);
        bool is_level = strcmp(low.chars, high.chars) == 0;
        description_add_text(&self->diagram->description, TOPIC_EVENTS, "%s %s%s%s%s %s.",
                             measures[measure].subject, is_level ? "stays at " : "varies between ",
                             is_level ? "" : low.chars, is_level ? "" : " and ", high.chars,
                             measure == LATENCY ? "ms" : "a second");
        return;
    }
    describe_column(self, measure, "starts with", 0);
    for (uint32_t i = 0; i < count; stated = changes[i++]) {
        bool rises =
            self->columns[changes[i]].values[measure] > self->columns[stated].values[measure];
        describe_column(self, measure, rises ? "rises to" : "falls to", changes[i]);
    }
    if (stated + 1 < self->past) describe_column(self, measure, "ends with", self->past - 1);
}

/* --- drawing --- */

static float x_of(const Chart *self, SimTime time)
{
    return axis_position(&self->time, seconds_at(self, time));
}

static Rect column_rect(const Chart *self, const Axis *axis, uint32_t index, double low,
                        double high)
{
    float left = x_of(self, self->from + index * self->span), top = axis_position(axis, high);
    float right = x_of(self, self->from + (index + 1) * self->span);
    float gap = figure_is_portrait(self->input) ? 2 : 3;
    return (Rect){left + gap / 2, top, right - left - gap,
                  fmaxf(axis_position(axis, low) - top - 1.5f, 2)};
}

static Axis value_axis(const Chart *self, Measure measure, Rect area)
{
    double most = 0;
    for (uint32_t i = 0; i < self->count; i++) {
        const double *values = self->columns[i].values;
        most = fmax(most, values[measure] + (measure == THROUGHPUT ? values[ERRORS] : 0));
    }
    if (measure != LATENCY || most <= 0) most = fmax(most, 1);
    double step = axis_step(most / fmax(floor((double)area.h / 56), 1));
    return (Axis){.to = fmax(most * 1.05, step),
                  .step = step,
                  .area = area,
                  .is_vertical = true,
                  .unit = measures[measure].unit};
}

static float owners_width(const Chart *self)
{
    const Model *model = self->input->model;
    float width = GLYPH_SIZE;
    for (uint32_t group = 0; group + 1 < self->group_count; group++) {
        HostId owner = model->shards.items[self->shards[group]].owner;
        if (owner != HOST_NONE)
            width = fmaxf(width, diagram_node_width(self->diagram, figure_node_look(model, owner),
                                                    GLYPH_SIZE));
    }
    return width;
}

/* Draws the legend, which shows each shard's owner: to the right of the chart or, in portrait, below it. */
static void draw_owners(const Chart *self, const Axis *axis)
{
    const Model *model = self->input->model;
    uint32_t shown[GROUPS_MAX] = {0}, count = 0;
    for (uint32_t group = self->group_count; group-- > 0;) {
        bool has_requests = false;
        for (uint32_t i = 0; i < self->past; i++)
            has_requests = has_requests || self->columns[i].groups[group] > 0;
        if (has_requests) shown[count++] = group;
    }
    float pitch = fminf(GLYPH_SIZE + 8, axis->area.h / fmaxf((float)count, 1));
    for (uint32_t i = 0; i < count; i++) {
        uint16_t shard = self->shards[shown[i]];
        Point at = {rect_right(axis->area) + 46,
                    rect_bottom(axis->area) - ((float)i + 0.5f) * pitch};
        if (self->legend.h > 0) {
            float step = fminf(owners_width(self) + 24, self->legend.w / (float)count);
            at = (Point){rect_right(self->legend) - ((float)i + 0.5f) * step,
                         rect_center(self->legend).y};
        }
        HostId owner = shard == SHARD_NONE ? HOST_NONE : model->shards.items[shard].owner;
        if (shard == SHARD_NONE && count > 1)
            diagram_label(self->diagram, at,
                          (TextStyle){.size = TEXT_SIZE_SMALL, .align = ALIGN_CENTER}, "others");
        if (owner == HOST_NONE) continue;
        NodeLook look = figure_node_look(model, owner);
        if (self->legend.h == 0)
            at.x += (diagram_node_width(self->diagram, look, GLYPH_SIZE) - GLYPH_SIZE) / 2;
        diagram_node(self->diagram, look, at, pitch - 6);
        static const char *const times[2][2] = {
            {"only in between", "at the end, but not at the start"},
            {"at the start, but not at the end", "at the start and at the end"}};
        bool starts = self->columns[0].groups[shown[i]] > 0,
             ends = self->columns[self->past - 1].groups[shown[i]] > 0;
        description_add(&self->diagram->description,
                        (Statement){TOPIC_RESULT, look.name, "serves requests", "serve requests",
                                    .tail = times[starts][ends]});
    }
}

static void draw_stack(const Chart *self, const Axis *axis, uint32_t index)
{
    Diagram *diagram = self->diagram;
    const Column *column = &self->columns[index];
    double low = 0;
    for (uint32_t group = self->group_count; group-- > 0;) {
        if (column->groups[group] <= 0) continue;
        draw_rect(&diagram->list, column_rect(self, axis, index, low, low + column->groups[group]),
                  0, diagram_fill(diagram, self->shards[group]), STROKE_NONE);
        low += column->groups[group];
    }
    if (column->values[ERRORS] > 0)
        chart_draw_harm(diagram, column_rect(self, axis, index, low, low + column->values[ERRORS]));
}

static void draw_panel(const Chart *self, Measure measure, Rect area)
{
    Diagram *diagram = self->diagram;
    Axis axis = value_axis(self, measure, area);
    chart_draw_axis(diagram, &axis);
    for (uint32_t i = 0; i < self->past; i++) {
        double value = self->columns[i].values[measure];
        DiagramObject *object =
            diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, measures[measure].name);
        snprintf(object->value, sizeof(object->value), "%.0f", value);
        Rect rect = column_rect(self, &axis, i, 0, value);
        if (measure == THROUGHPUT) draw_stack(self, &axis, i);
        else if (value > 0 && measure == ERRORS) chart_draw_harm(diagram, rect);
        else if (value > 0) draw_rect(&diagram->list, rect, 0, diagram->colors.text2, STROKE_NONE);
    }
    if (measure == THROUGHPUT) draw_owners(self, &axis);
}

static void draw_total(const Chart *self, Measure measure, Point at)
{
    Diagram *diagram = self->diagram;
    uint64_t total = measure == ERRORS ? self->errors : self->redirects;
    bool is_harm = measure == ERRORS && total > 0;
    TextStyle style = {.size = 24,
                       .weight = WEIGHT_BOLD,
                       .align = ALIGN_RIGHT,
                       .color = is_harm ? diagram->colors.danger_text : diagram->colors.text};
    char text[64];
    snprintf(text, sizeof(text), "%s %s%s", total > 0 ? count_text(total).chars : "no",
             measure == ERRORS ? "error" : "redirect", total == 1 ? "" : "s");
    diagram_label(diagram, at, style, "%s", text);
    description_add_text(&diagram->description, TOPIC_RESULT, "The chart counts %s.", text);
    float x = at.x - diagram_text_width(diagram, style, text) - 24;
    if (is_harm) chart_draw_harm(diagram, (Rect){x - 14, at.y - 12, 26, 24});
    else if (measure == ERRORS) symbol_success(diagram, (Point){x, at.y}, 12);
}

/* Returns an event's label. Where the metrics say "killed", the lessons say "crashes". */
static FigureText event_text(const Chart *self, const Annotation *event)
{
    FigureText text = figure_text(trace_text(event->text));
    const TraceState *state = &self->input->model->state;
    if (event->is_kill && event->host < state->hosts.count)
        snprintf(text.chars, sizeof(text.chars), "%s crashes",
                 state->hosts.items[event->host].name);
    return text;
}

/* Inserts an event in order of time, if it lies within the chart and is among the first EVENTS_MAX. */
static void add_event(const Chart *self, Events *events, Annotation event)
{
    SimTime last = event.kind == ANNOTATION_OPERATION ? event.to : event.from;
    uint32_t at = events->count;
    if (event.from >= self->input->model->time || last < clock_since(self->from, self->span))
        return;
    while (at > 0 && events->items[at - 1].from > event.from) at--;
    if (at == EVENTS_MAX) return;
    if (events->count < EVENTS_MAX) events->count++;
    memmove(&events->items[at + 1], &events->items[at], (events->count - 1 - at) * sizeof(event));
    events->items[at] = event;
}

/* Collects the events to mark on the chart: faults, failovers, operations, and the results in the option `marks`. */
static void find_events(const Chart *self, Events *events)
{
    uint32_t count;
    TraceRecord record;
    const Annotation *all = metrics_annotations(self->input->index->measure, &count);
    for (uint32_t i = 0; i < count; i++) add_event(self, events, all[i]);
    Records reports = figure_records(self->input, TRACE_REPORT, 0);
    while (records_take_last(&reports, &record)) {
        FigureText name = figure_text(record.u.REPORT.name);
        Annotation mark = {.from = record.time, .to = record.time, .kind = ANNOTATION_FAILOVER};
        snprintf(mark.text, sizeof(mark.text), "%.*s", (int)sizeof(mark.text) - 1, name.chars);
        if (figure_lists(self->input, "marks", name.chars)) add_event(self, events, mark);
    }
}

/* Returns the highest row with room for an event's label, or event_rows if none has. The label begins at *left, which
 * moves right of the event's vertical line at `x` if it is taken. That line must cross no label of a lower row. */
static uint32_t place_label(const Chart *self, const float *free_from, float x, float width,
                            float *left)
{
    for (uint32_t row = 0; row < self->event_rows; row++) {
        float at = *left < free_from[row] ? x + 10 : *left;
        bool fits = at + width <= rect_right(self->input->area);
        for (uint32_t lower = row; lower < self->event_rows; lower++)
            fits = fits && x + 10 >= free_from[lower];
        if (!fits) continue;
        *left = at;
        return row;
    }
    return self->event_rows;
}

/* Marks the chart with a dashed line at each fault, failover and chosen result, and a bracket over each operation. */
static void draw_events(const Chart *self, Rect area)
{
    Diagram *diagram = self->diagram;
    SimTime now = self->input->model->time;
    Events events = {.count = 0};
    find_events(self, &events);
    TextStyle style = {.weight = WEIGHT_SEMIBOLD, .width = 300};
    Stroke stroke = stroke_dashed(diagram->colors.text, 2, 5, 5);
    float free_from[EVENT_ROWS_MAX] = {area.x, area.x};
    uint32_t last = self->event_rows - 1;
    SIM_ASSERT(last < EVENT_ROWS_MAX);
    for (uint32_t i = 0; i < events.count; i++) {
        const Annotation *event = &events.items[i];
        FigureText text = event_text(self, event);
        bool lasts = event->kind == ANNOTATION_OPERATION;
        float x = x_of(self, event->from), width = diagram_text_width(diagram, style, text.chars);
        float end = lasts ? x_of(self, event->to < now ? event->to : now) : x;
        float left = lasts ? fmaxf((x + end - width) / 2, x) : x - 10 - width;
        uint32_t row = place_label(self, free_from, x, width, &left);
        bool has_label = row <= last;
        if (!has_label || (lasts && left >= free_from[last])) row = last;
        float y = area.y - 22 - (float)(last - row) * EVENT_ROW;
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, text.chars);
        description_add_text(&diagram->description, TOPIC_KEYS,
                             lasts ? "\"%s\" is marked from %.1f s to %.1f s."
                                   : "\"%s\" is marked at %.1f s.",
                             text.chars, seconds_at(self, event->from),
                             seconds_at(self, event->to < now ? event->to : now));
        if (lasts) {
            float base = area.y + 2;
            Point bracket[] = {{x, base}, {x, base - 8}, {end, base - 8}, {end, base}};
            draw_polyline(&diagram->list, bracket, 4, stroke_solid(diagram->colors.text2, 2));
        } else {
            draw_line(&diagram->list, (Point){x, y + (x < free_from[row] ? 14.0f : -10.0f)},
                      (Point){x, rect_bottom(area)}, stroke);
        }
        if (!has_label) continue;
        diagram_text(diagram, (Point){left, y - (lasts ? 4.0f : 0.0f)}, style, text.chars);
        free_from[row] = fmaxf(left + width, x) + 12;
        for (uint32_t lower = row + 1; lower <= last; lower++)
            free_from[lower] = fmaxf(free_from[lower], x + 12);
    }
}

/* Whether a measure has its own panel. Errors are stacked on the throughput instead, if that is shown. */
static bool has_panel(const Chart *self, Measure measure)
{
    return self->shows[measure] && (measure != ERRORS || !self->shows[THROUGHPUT]);
}

static void draw_panels(Chart *self)
{
    Diagram *diagram = self->diagram;
    const FigureInput *input = self->input;
    Measure first = THROUGHPUT;
    while (!has_panel(self, first)) first++;
    Rect area = figure_title(diagram, input, measures[first].heading);
    float right = rect_right(area);
    bool is_portrait = figure_is_portrait(input);
    if (first == REDIRECTS || self->shows[ERRORS])
        draw_total(
            self, first == REDIRECTS ? first : ERRORS,
            (Point){right, is_portrait ? rect_take_top(&area, 24).y + 2 : input->area.y + 28});
    self->event_rows = is_portrait && !figure_lists(input, "hide", "events") ? EVENT_ROWS_MAX : 1;
    rect_take_top(&area, EVENT_ROW * (float)self->event_rows);
    if (is_portrait && first == THROUGHPUT) self->legend = rect_take_bottom(&area, GLYPH_SIZE + 12);
    rect_take_bottom(&area, 36);
    rect_take_left(&area,
                   value_axis(self, first, area).to < 5000 && !self->shows[LATENCY] ? 70 : 110);
    rect_take_right(&area, is_portrait ? 4 : 36 + owners_width(self));
    self->time.area = (Rect){area.x, rect_bottom(area), area.w, 0};
    self->time.unit = "s";
    self->time.step =
        (double)axis_time_step((SimSpan)(self->time.to * 1e9 / (is_portrait ? 5 : 10))) / 1e9;
    chart_draw_axis(diagram, &self->time);
    float height = fminf(is_portrait ? 1.5f * PANEL_HEIGHT : PANEL_HEIGHT, area.h * 0.33f);
    for (Measure measure = LATENCY; measure > first; measure--) {
        if (!has_panel(self, measure)) continue;
        Rect panel = rect_take_bottom(&area, height);
        float y = rect_take_top(&panel, 60).y + 34;
        diagram_label(diagram, (Point){input->area.x, y},
                      (TextStyle){.size = 24, .weight = WEIGHT_BOLD}, "%s",
                      measures[measure].heading);
        if (measure == REDIRECTS) draw_total(self, measure, (Point){right, y});
        draw_panel(self, measure, panel);
    }
    draw_panel(self, first, area);
    if (!figure_lists(input, "hide", "events")) draw_events(self, area);
}

void chart_draw_measures(Diagram *diagram, const FigureInput *input)
{
    Chart self = {.diagram = diagram, .input = input};
    bool shows_any = false;
    if (!input->index->measure) return;
    for (uint32_t i = 0; i < MEASURE_COUNT; i++) {
        self.shows[i] = figure_lists(input, "show", measures[i].name);
        shows_any = shows_any || self.shows[i];
    }
    if (!shows_any) self.shows[THROUGHPUT] = self.shows[ERRORS] = true;
    choose_window(&self);
    choose_groups(&self);
    read_columns(&self);
    draw_panels(&self);
    description_add_text(&diagram->description, TOPIC_OVERVIEW, "This is a chart over time.");
    for (Measure measure = THROUGHPUT; measure < MEASURE_COUNT; measure++) {
        if (self.shows[measure]) describe_measure(&self, measure);
    }
}
