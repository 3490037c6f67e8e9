/* plot.c -- the page of a plot: header, axis of time, and where everything is (plot.h). */
#include "viz/screens/plot/plot.h"

#include "viz/screens/plot/plot_inside.h"
#include "viz/ui/label.h"

#include <math.h>
#include <stdio.h>

#define POINTS_MAX 400u /* of a line: more cannot be told apart on a screen */

float page_x(const Page *page, SimTime time)
{
    return axis_position(&page->seconds, (double)time / 1e9);
}

Stroke page_stroke(const Page *page, uint32_t run)
{
    const Theme *theme = page->ui->theme;
    Color color = run % 2 == 0 ? theme->text : theme->text3;
    Stroke stroke = run < 2 ? stroke_solid(color, 2) : stroke_dashed(color, 2, 7, 4);
    return stroke;
}

float page_sample(const Page *page, Point at, uint32_t run)
{
    draw_line(page->ui->list, at, (Point){at.x + 26, at.y}, page_stroke(page, run));
    return at.x + 36;
}

/* --- what is shown --- */

/* From shortly before the first operation of any run to the end of the longest. */
static void find_times(Page *page)
{
    const Plot *plot = page->plot;
    page->from = SIM_TIME_NEVER;
    for (uint32_t run = 0; run < plot->run_count; run++) {
        SimTime from, to;
        if (metrics_active(plot->runs[run].measure, &from, &to) && from < page->from)
            page->from = from;
        if (plot->runs[run].end > page->to) page->to = plot->runs[run].end;
    }
    page->from = page->from == SIM_TIME_NEVER ? 0 : page->from / SIM_SEC * SIM_SEC;
    if (page->to < page->from + SIM_SEC) page->to = page->from + SIM_SEC;
    page->span = SIM_SEC * (1 + (page->to - page->from) / SIM_SEC / POINTS_MAX);
}

/* A last span that the run covers in part is scaled to a whole one. Less than half of a span is too few requests for a
 * rate, so the span before it is included. */
static void complete_last_row(const Page *page, const PlotRun *run, MetricsRows *rows)
{
    if (rows->count == 0) return;
    MetricsRow *last = &rows->items[rows->count - 1];
    SimTime from = last->from;
    if (run->end >= from + page->span) return;
    if (run->end < from + page->span / 2 && rows->count > 1) from -= page->span;
    *last = metrics_row(run->measure, run->kind, run->number, from, SIM_TIME_NEVER);
    double factor = (double)page->span / (double)(run->end - from);
    last->operations = (uint64_t)round((double)last->operations * factor);
    last->failed = (uint64_t)round((double)last->failed * factor);
}

static void read_rows(Page *page)
{
    find_times(page);
    for (uint32_t i = 0; i < page->plot->run_count; i++) {
        const PlotRun *run = &page->plot->runs[i];
        if (metrics_tick(run->measure) > page->span) page->span = metrics_tick(run->measure);
    }
    for (uint32_t i = 0; i < page->plot->run_count; i++) {
        const PlotRun *run = &page->plot->runs[i];
        page->whole[i] =
            metrics_row(run->measure, run->kind, run->number, page->from, SIM_TIME_NEVER);
        metrics_series(run->measure, run->kind, run->number, page->from, page->to, page->span,
                       &page->rows[i]);
        complete_last_row(page, run, &page->rows[i]);
    }
}

/* --- header --- */

/* A small picture of many runs has no room for their impact lines. Its charts have the outages and failures, and its
 * legend the discarded writes. */
static bool is_crowded(const Plot *plot)
{
    return plot->projector && plot->run_count > 2;
}

static void draw_header(const Page *page, float height)
{
    const Plot *plot = page->plot;
    const Ui *ui = page->ui;
    float middle = height / 2, x = plot->width - 24;
    label_cut(ui, (Point){24, middle - 1}, plot->width * 0.5f, TYPE_STAGE_TITLE, ui->theme->text,
              plot->title);
    label_cut(ui, (Point){24, middle + 18}, plot->width * 0.5f, TYPE_LABEL, ui->theme->text3,
              plot->subtitle);
    ui_divider_h(ui, 0, height - 1, plot->width);
    if (plot->run_count == 1) return;
    for (uint32_t run = plot->run_count; run-- > 0;) {
        const char *name = plot->runs[run].name;
        x -= label_width(ui, TYPE_VALUE, name);
        label_draw(ui, (Point){x, middle + 6}, ALIGN_LEFT, TYPE_VALUE, ui->theme->text, name);
        page_sample(page, (Point){x - 36, middle + 1}, run);
        uint64_t discarded = impact_of(plot->runs[run].measure, SIM_TIME_NEVER).discarded;
        if (is_crowded(plot) && discarded > 0) {
            char text[40];
            snprintf(text, sizeof(text), "%llu discarded", (unsigned long long)discarded);
            label_draw(ui, (Point){x - 36, middle + 20}, ALIGN_LEFT, TYPE_LABEL,
                       ui->theme->danger_text, text);
        }
        x -= 36 + 28;
    }
}

/* A line for each run, from `y` on. Returns their height. */
static float draw_impacts(const Page *page, float y)
{
    const Plot *plot = page->plot;
    float line = plot->projector ? 20 : 26, height = 0;
    for (uint32_t run = 0; run < plot->run_count; run++) {
        ClientImpact impact = impact_of(plot->runs[run].measure, SIM_TIME_NEVER);
        if (!impact_exists(&impact)) continue;
        Text text = {0};
        text_append(&text, "All clients: ");
        impact_append(&impact, &text);
        height += line;
        float x = plot->run_count > 1 ? page_sample(page, (Point){24, y + height - 5}, run) : 24;
        label_cut(page->ui, (Point){x, y + height}, page->right - x, TYPE_BODY_STRONG,
                  page->ui->theme->text, text_chars(&text));
        text_deinit(&text);
    }
    return height;
}

void plot_draw(const Plot *plot, const TextMetrics *metrics, DrawList *list)
{
    Ui ui = {.list = list,
             .metrics = metrics,
             .theme = theme_get(plot->theme),
             .projector = plot->projector};
    Page page = {.plot = plot, .ui = &ui};
    float header = plot->projector ? 48 : 64, foot = plot->projector ? 26 : 34;
    float gap = plot->projector ? 16 : 32;
    page.left = plot->projector ? 190 : 290;
    page.right = plot->width - 24;
    SIM_ASSERT(plot->run_count > 0 && plot->run_count <= PLOT_RUNS_MAX);
    read_rows(&page);
    ui_begin_frame(&ui, plot->width, plot->height);
    draw_header(&page, header);
    if (!is_crowded(plot)) header += draw_impacts(&page, header);
    if (plot->missing[0] != '\0') foot += 18;
    Rect rest = {0, header, plot->width, plot->height - header - foot};
    Rect lanes = rect_take_bottom(&rest, lanes_height(&page) + gap / 2);
    Rect area = {page.left, rest.y + gap, page.right - page.left,
                 rect_bottom(lanes) - rest.y - gap};
    double least = (double)(page.to - page.from) * (plot->projector ? 64 : 84) / (double)area.w;
    page.seconds = (Axis){.from = (double)page.from / 1e9,
                          .to = (double)page.to / 1e9,
                          .step = fmax(1, (double)axis_time_step((SimSpan)least) / 1e9),
                          .area = area,
                          .label_at = rect_bottom(area) + 17,
                          .unit = " s"};
    axis_draw(&ui, &page.seconds);
    /* Three and four runs need room for their figures beside each chart. */
    static const float usual[CHART_COUNT] = {0.38f, 0.38f, 0.24f},
                       even[CHART_COUNT] = {0.33f, 0.33f, 0.34f};
    const float *parts = is_crowded(plot) ? even : usual;
    float room = rest.h - gap * (float)CHART_COUNT;
    for (uint32_t i = 0; i < CHART_COUNT; i++) {
        rect_take_top(&rest, gap);
        charts_draw(&page, (ChartKind)i, rect_take_top(&rest, room * parts[i]));
    }
    lanes.y += gap / 2;
    lanes_draw(&page, lanes);
    if (plot->missing[0] != '\0')
        label_cut(&ui, (Point){24, plot->height - 10}, plot->width - 48, TYPE_LABEL,
                  ui.theme->text3, plot->missing);
    for (uint32_t i = 0; i < plot->run_count; i++) array_deinit(NULL, &page.rows[i]);
}
