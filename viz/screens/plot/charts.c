/* charts.c -- quantities by second, a line for each run (plot_inside.h). */
#include "viz/screens/plot/plot_inside.h"

#include "viz/ui/label.h"

#include <math.h>
#include <stdio.h>

static const struct {
    const char *name, *short_name;
    const char *unit, *axis_unit; /* of the figure for the whole run, and of the chart */
} charts[CHART_COUNT] = {
    [CHART_OPERATIONS] = {"Throughput", "Throughput", "/s", " /s"},
    [CHART_SLOW] = {"p99 latency", "p99 latency", "ms", " ms"},
    [CHART_FAILED] = {"Failed operations", "Failed", "", " /s"},
};

/* Less than 0: there is none. */
static double value_of(const Page *page, ChartKind kind, const MetricsRow *row)
{
    double seconds = (double)page->span / 1e9;
    if (kind == CHART_OPERATIONS) return (double)row->operations / seconds;
    if (kind == CHART_FAILED) return (double)row->failed / seconds;
    return row->operations > 0 ? (double)row->p99 / 1e6 : -1;
}

/* --- scale --- */

/* The range and step of the vertical axis. */
static Axis scale_of(const Page *page, ChartKind kind)
{
    double low = (double)INFINITY, high = 0;
    for (uint32_t run = 0; run < page->plot->run_count; run++) {
        for (uint32_t i = 0; i < page->rows[run].count; i++) {
            double value = value_of(page, kind, &page->rows[run].items[i]);
            if (value < 0) continue;
            high = fmax(high, value);
            low = fmin(low, value);
        }
    }
    if (kind != CHART_SLOW) {
        if (high <= 0) return (Axis){.to = 1, .step = 1};
        high = fmax(high, 1) * 1.06; /* the line stays below the edge */
        double step = axis_step(high / (page->plot->projector ? 2 : 4));
        return (Axis){.to = step * ceil(high / step), .step = step};
    }
    if (high <= 0) return (Axis){.from = 0.1, .to = 1};
    low = pow(10, floor(log10(fmax(low, 1e-3))));
    high = pow(10, ceil(log10(high * 1.0001)));
    return (Axis){.from = low, .to = high};
}

static void number_text(double value, double step, char *out, size_t size)
{
    (void)step;
    if (value >= 999500) snprintf(out, size, "%.3g M", value / 1e6);
    else if (value >= 9999.5) snprintf(out, size, "%.3g k", value / 1e3);
    else if (value >= 100 || value == floor(value)) snprintf(out, size, "%.0f", value);
    else snprintf(out, size, "%.2g", value);
}

/* --- lines --- */

/* What lies under the only line. */
static void fill_below(const Page *page, const Point *points, uint32_t count, Rect rect,
                       Color color)
{
    if (count < 2) return;
    Point *shape = mem_alloc(NULL, (count + 2) * sizeof(*shape));
    for (uint32_t i = 0; i < count; i++) shape[i] = points[i];
    shape[count] = (Point){points[count - 1].x, rect_bottom(rect)};
    shape[count + 1] = (Point){points[0].x, rect_bottom(rect)};
    draw_polygon(page->ui->list, shape, count + 2, color, STROKE_NONE);
    mem_free(NULL, shape, (count + 2) * sizeof(*shape));
}

static void draw_stretch(const Page *page, ChartKind kind, uint32_t run, const Point *points,
                         uint32_t count, Rect rect)
{
    const Theme *theme = page->ui->theme;
    Stroke stroke = page_stroke(page, run);
    bool is_alone = page->plot->run_count == 1;
    if (is_alone && kind == CHART_OPERATIONS) fill_below(page, points, count, rect, theme->raised);
    if (is_alone && kind == CHART_FAILED) {
        fill_below(page, points, count, rect, theme->danger);
        stroke.color = theme->danger_text;
    }
    if (count == 1) draw_disc(page->ui->list, points[0], 2.5f, stroke.color, STROKE_NONE);
    else draw_polyline(page->ui->list, points, count, stroke);
}

/* Each span of time is a step, so that nobody sees a slope where there was a jump. */
static void draw_run(const Page *page, ChartKind kind, const Axis *scale, uint32_t run)
{
    const MetricsRows *rows = &page->rows[run];
    Point *points = mem_alloc(NULL, 2 * (rows->count + 1) * sizeof(*points));
    uint32_t count = 0;
    for (uint32_t i = 0; i <= rows->count; i++) {
        double value = i < rows->count ? value_of(page, kind, &rows->items[i]) : -1;
        if (kind == CHART_FAILED && page->plot->run_count == 1 && value <= 0) value = -1;
        if (value < 0) { /* the line ends here, and goes on later */
            if (count > 0) draw_stretch(page, kind, run, points, count, scale->area);
            count = 0;
            continue;
        }
        SimTime from = page->from + i * page->span, to = from + page->span;
        SimTime end = page->plot->runs[run].end;
        float y = axis_position(scale, value);
        /* A point that comes twice would be a thick one. */
        if (count == 0 || fabsf(points[count - 1].y - y) > 0.01f)
            points[count++] = (Point){page_x(page, from), y};
        else count--;
        points[count++] = (Point){page_x(page, to < end ? to : end), y};
    }
    mem_free(NULL, points, 2 * (rows->count + 1) * sizeof(*points));
}

/* --- the figures at the left --- */

static void whole_text(const Page *page, ChartKind kind, uint32_t run, char *out, size_t size)
{
    const MetricsRow *row = &page->whole[run];
    SimTime from, to;
    double seconds = 1;
    if (metrics_active(page->plot->runs[run].measure, &from, &to))
        seconds = fmax(1, (double)(to - from) / 1e9);
    if (kind == CHART_SLOW && row->operations == 0) snprintf(out, size, "-");
    else if (kind == CHART_SLOW) {
        double ms = (double)row->p99 / 1e6;
        snprintf(out, size, "%.*f", ms < 10 ? 2 : ms < 100 ? 1 : 0, ms);
    } else {
        number_text(kind == CHART_FAILED ? (double)row->failed
                                         : round((double)row->operations / seconds),
                    0, out, size);
    }
}

static void draw_figures(const Page *page, ChartKind kind, Rect rect)
{
    const Ui *ui = page->ui;
    const Plot *plot = page->plot;
    char words[24];
    const char *name = plot->projector ? charts[kind].short_name : charts[kind].name;
    float x = 24, y = rect.y + 10;
    if (plot->run_count == 1) {
        bool is_bad = kind == CHART_FAILED && page->whole[0].failed > 0;
        whole_text(page, kind, 0, words, sizeof(words));
        label_draw(ui, (Point){x, y}, ALIGN_LEFT, TYPE_LABEL, ui->theme->text3, name);
        float wide = label_draw(ui, (Point){x, y + LABEL_GAP_METRIC}, ALIGN_LEFT, TYPE_METRIC,
                                is_bad ? ui->theme->danger_text : ui->theme->text, words);
        label_draw(ui, (Point){x + wide + 6, y + LABEL_GAP_METRIC}, ALIGN_LEFT, TYPE_BODY,
                   ui->theme->text2, charts[kind].unit);
        return;
    }
    label_draw(ui, (Point){x, y}, ALIGN_LEFT, TYPE_LABEL, ui->theme->text3, name);
    bool is_tight = plot->projector && plot->run_count > 2;
    float step = is_tight ? 16 : plot->projector ? 18 : 24;
    for (uint32_t run = 0; run < plot->run_count; run++) {
        float line = y + (is_tight ? 18 : 26) + step * (float)run;
        whole_text(page, kind, run, words, sizeof(words));
        float after = page_sample(page, (Point){x, line - 5}, run);
        float wide = label_draw(ui, (Point){after, line}, ALIGN_LEFT, TYPE_VALUE_MONO,
                                ui->theme->text, words);
        if (*charts[kind].unit != '\0')
            label_draw(ui, (Point){after + wide + 5, line}, ALIGN_LEFT, TYPE_LABEL,
                       ui->theme->text3, charts[kind].unit);
    }
}

void charts_draw(const Page *page, ChartKind kind, Rect rect)
{
    Axis scale = scale_of(page, kind);
    draw_figures(page, kind, rect);
    scale.area = (Rect){page->left, rect.y, page->right - page->left, rect.h};
    scale.is_vertical = true;
    scale.label_at = page->left - 10;
    scale.format = kind == CHART_SLOW ? NULL : number_text; /* not "10 k ms" */
    scale.unit = charts[kind].axis_unit;
    axis_draw(page->ui, &scale);
    for (uint32_t run = page->plot->run_count; run-- > 0;) /* the first one on top */
        draw_run(page, kind, &scale, run);
}
