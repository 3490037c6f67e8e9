/* draw.c -- the frame of a sweep: the dots with their medians, and the texts about the chosen run and each group. */
#include "viz/screens/sweep/screen.h"

#include "viz/scene/markup.h"
#include "viz/ui/rect.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#define LABEL_HEIGHT 20.0f

static const Series *measure_of(const SweepScreen *cloud)
{
    return &cloud->series.items.items[cloud->measures[cloud->measure]];
}

/* A report is in seconds if every run has recorded that unit. A built-in measure has its unit by definition
 * (docs/howto/sweeps.md). */
static bool is_seconds(const SweepScreen *cloud)
{
    static const char *const durations[] = {"failover", "down",       "simulated",
                                            "outage_s", "unserved_s", "without_service_s"};
    const Series *measure = measure_of(cloud);
    if (measure->is_report) return measure->in_seconds == measure->values.count;
    for (size_t i = 0; i < ARRAY_LENGTH(durations); i++) {
        if (strcmp(measure->name, durations[i]) == 0) return true;
    }
    return false;
}

static FigureText value_text(const SweepScreen *cloud, double value)
{
    FigureText text;
    int decimals = fabs(value) < 10 ? 2 : fabs(value) < 100 ? 1 : 0;
    snprintf(text.chars, sizeof(text.chars), "%.*f%s", decimals, value,
             is_seconds(cloud) ? " s" : "");
    return text;
}

/* --- the figure --- */

static void draw_scale(const SweepScreen *cloud, Diagram *figure)
{
    const Axis *axis = &cloud->axis;
    TextStyle style = {TEXT_SIZE_DENSE, .align = ALIGN_CENTER, .color = figure->colors.text2};
    float bottom = rect_bottom(cloud->plot), taken = -INFINITY;
    for (int64_t i = 0; i <= llround((axis->to - axis->from) / axis->step); i++) {
        char text[48];
        double value = (round(axis->from / axis->step) + (double)i) * axis->step;
        snprintf(text, sizeof(text), "%.10g%s", value, i == 0 && is_seconds(cloud) ? " s" : "");
        float x = sweep_screen_x(cloud, value), half = diagram_text_width(figure, style, text) / 2;
        diagram_object(figure, OBJECT_SHAPE, HOST_NONE, "tick");
        draw_line(&figure->list, (Point){x, cloud->plot.y}, (Point){x, bottom},
                  stroke_solid(figure->colors.line, 1));
        if (x - half < taken || x + half > rect_right(cloud->area)) continue;
        diagram_text(figure, (Point){x, bottom + 18}, style, text);
        taken = x + half + 12;
    }
    style.width = cloud->area.w;
    diagram_label(figure, (Point){rect_center(cloud->area).x, bottom + 44}, style,
                  "%s; 1 dot = %u run%s; highlighted: p10 to p90", measure_of(cloud)->name,
                  cloud->runs_a_dot, cloud->runs_a_dot == 1 ? "" : "s");
    description_add_text(&figure->description, TOPIC_OVERVIEW, "A dot plot of %s",
                         measure_of(cloud)->name);
}

static void draw_dots(const SweepScreen *cloud, Diagram *figure)
{
    const Theme *colors = &figure->colors;
    diagram_object(figure, OBJECT_SHAPE, HOST_NONE, "dots");
    for (uint32_t i = 0; i < cloud->runs.count; i++) {
        const SweepScreenRun *run = &cloud->runs.items[i];
        const SweepScreenRow *row = &cloud->rows.items[run->group];
        if (!run->has_value) continue;
        bool usual = run->value >= row->low && run->value <= row->high;
        Color color = !run->held ? colors->danger_text : usual ? colors->text : colors->text3;
        draw_disc(&figure->list, run->dot, SWEEP_SCREEN_PITCH * 0.4f, color, STROKE_NONE);
    }
}

/* What does not count in the statistics is under a veil. */
static void draw_range(const SweepScreen *cloud, Diagram *figure)
{
    if (!cloud->has_range) return;
    Rect rest = cloud->plot;
    Color veil = color_alpha(figure->colors.stage, 0.6f);
    Rect below = rect_take_left(&rest, sweep_screen_x(cloud, cloud->range_from) - rest.x);
    rect_take_left(&rest, sweep_screen_x(cloud, cloud->range_to) - rest.x);
    draw_rect(&figure->list, below, 0, veil, STROKE_NONE);
    draw_rect(&figure->list, rest, 0, veil, STROKE_NONE);
}

/* Where rows are too close for their labels, only the row of the chosen run has them. */
static void draw_row(const SweepScreen *cloud, Diagram *figure, uint32_t index)
{
    const SweepScreenRow *row = &cloud->rows.items[index];
    const Theme *colors = &figure->colors;
    Rect plot = cloud->plot;
    Text name = {0};
    float x = sweep_screen_x(cloud, row->median), y = row->base - LABEL_HEIGHT / 2;
    diagram_object(figure, OBJECT_SHAPE, HOST_NONE, "row");
    draw_line(&figure->list, (Point){plot.x, row->base}, (Point){rect_right(plot), row->base},
              stroke_solid(colors->line2, 1));
    if (row->count > 0)
        draw_line(&figure->list, (Point){x, row->base}, (Point){x, row->top - 8},
                  stroke_solid(colors->text, 1.75f));
    if (plot.h < LABEL_HEIGHT * (float)cloud->rows.count &&
        index != cloud->runs.items[cloud->chosen].group)
        return;
    TextStyle style = {TEXT_SIZE_DENSE, WEIGHT_SEMIBOLD, .width = plot.x - cloud->area.x - 8};
    sweep_group_text(&cloud->plan.groups.items[index], &name);
    diagram_label(figure, (Point){cloud->area.x, y}, style, "%s", text_chars(&name));
    text_deinit(&name);
    if (row->missing > 0)
        diagram_label(figure, (Point){rect_right(cloud->area), y},
                      (TextStyle){style.size, .align = ALIGN_RIGHT, .color = colors->danger_text},
                      "%u no value", row->missing);
    style = (TextStyle){18, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER};
    FigureText median = value_text(cloud, row->median);
    float half = (diagram_text_width(figure, style, "median ") +
                  diagram_text_width(figure, style, median.chars)) /
                 2;
    x = fminf(fmaxf(x, plot.x + half), rect_right(plot) - half);
    if (row->count > 0)
        diagram_label(figure, (Point){x, row->top - 20}, style, "median %s", median.chars);
}

static void draw_chosen(const SweepScreen *cloud, Diagram *figure)
{
    const SweepScreenRun *chosen = &cloud->runs.items[cloud->chosen];
    diagram_object(figure, OBJECT_SHAPE, HOST_NONE, "chosen");
    for (uint32_t i = 0; i < cloud->runs.count; i++) { /* the same seed in the other rows */
        const SweepScreenRun *run = &cloud->runs.items[i];
        if (run->seed != chosen->seed || !run->has_value) continue;
        Stroke ring = run == chosen ? stroke_solid(figure->colors.text, 2)
                                    : stroke_dashed(figure->colors.text2, 1.5f, 3, 3);
        draw_disc(&figure->list, run->dot, 8, COLOR_NONE, ring);
    }
}

/* --- the texts --- */

static void add_header(const SweepScreen *cloud, ResultsPage *page)
{
    FigureText *state = &page->content.state;
    bool has_failure = false;
    text_append(&page->title, "Sweep of %s", text_file_name(cloud->plan.scenario));
    snprintf(state->chars, sizeof(state->chars), "%u runs, seeds %" PRIu64 "–%" PRIu64,
             cloud->runs.count, cloud->plan.first, cloud->plan.last);
    for (uint32_t i = 0; i < cloud->rows.count; i++) has_failure |= cloud->rows.items[i].failed > 0;
    if (has_failure)
        content_add_button(&page->buttons, "Next failed run", SWEEP_SCREEN_NEXT_FAILED, 0);
    content_add_button(&page->buttons, "Open the run", RESULTS_OPEN, 0)->mark = CONTENT_PRIMARY;
    if (results_are_mixed(&cloud->results))
        results_page_add(page, CONTENT_WARNING, "Mixed releases of Slotscope made these runs.");
}

static void add_run(const SweepScreen *cloud, ResultsPage *page)
{
    const SweepScreenRun *run = &cloud->runs.items[cloud->chosen];
    Text text = {0};
    sweep_group_text(&cloud->plan.groups.items[run->group], &text);
    results_page_add(page, CONTENT_TITLE, "Seed %" PRIu64 "%s%s", run->seed, text.size ? ", " : "",
                     text_chars(&text));
    results_page_add(page, CONTENT_TEXT, "%s: %s", measure_of(cloud)->name,
                     run->has_value ? value_text(cloud, run->value).chars : "no value");
    if (!run->held) results_page_add(page, CONTENT_WARNING, "Failed: %s", cloud->why);
    text_clear(&text);
    sweep_screen_command(cloud, &text);
    ContentItem *command = content_add(&page->content, CONTENT_NOTE, trace_text("`"));
    markup_escape(text_chars(&text), &command->text);
    text_append(&command->text, "`");
    text_deinit(&text);
}

static void add_measures(const SweepScreen *cloud, ResultsPage *page)
{
    if (page->surface.is_export || cloud->measure_count < 2) return;
    results_page_add(page, CONTENT_HEADING, "Metric");
    for (uint32_t i = 0; i < cloud->measure_count; i++)
        content_add_switch(&page->content, cloud->series.items.items[cloud->measures[i]].name,
                           SWEEP_SCREEN_MEASURE, i, i == cloud->measure);
}

static void add_group(const SweepScreen *cloud, ResultsPage *page, uint32_t index)
{
    uint32_t count, failed = cloud->rows.items[index].failed;
    const double *values = sweep_screen_values(cloud, index, &count);
    Text name = {0};
    sweep_group_text(&cloud->plan.groups.items[index], &name);
    ContentItem *row =
        results_page_add(page, CONTENT_ROW, "%s", name.size ? name.chars : "All runs");
    text_deinit(&name);
    text_append(&row->value, "%u failed", failed);
    if (failed > 0) row->mark = CONTENT_WRONG;
    if (count == 0) return;
    results_page_add(page, CONTENT_NOTE, "median %s, p90 %s, max %s",
                     value_text(cloud, series_quantile(values, count, 0.5)).chars,
                     value_text(cloud, series_quantile(values, count, 0.9)).chars,
                     value_text(cloud, values[count - 1]).chars);
}

static void add_statistics(const SweepScreen *cloud, ResultsPage *page)
{
    if (cloud->has_range)
        results_page_add(page, CONTENT_HEADING, "Statistics from %s to %s",
                         value_text(cloud, cloud->range_from).chars,
                         value_text(cloud, cloud->range_to).chars);
    else results_page_add(page, CONTENT_HEADING, "Statistics");
    for (uint32_t i = 0; i < cloud->rows.count; i++) add_group(cloud, page, i);
    if (!page->surface.is_export)
        results_page_add(page, CONTENT_NOTE, "Drag across the plot to limit these to a range.");
}

void sweep_screen_frame(SweepScreen *cloud, ResultsPage *page)
{
    Diagram *figure = &page->figure;
    Rect area = page->area, old = cloud->area;
    if (area.x != old.x || area.y != old.y || area.w != old.w || area.h != old.h)
        sweep_screen_resize(cloud, area);
    draw_scale(cloud, figure);
    draw_dots(cloud, figure);
    draw_range(cloud, figure);
    for (uint32_t i = 0; i < cloud->rows.count; i++) draw_row(cloud, figure, i);
    draw_chosen(cloud, figure);
    diagram_finish(figure);
    add_header(cloud, page);
    add_run(cloud, page);
    add_measures(cloud, page);
    add_statistics(cloud, page);
}
