/* draw.c -- the frame of an odds curve: the probability by time with its confidence band, the run below it on the same
 * scale, and the texts about its jumps. */
#include "viz/screens/odds/curve.h"

#include "viz/scene/markup.h"
#include "viz/scene/shard.h"
#include "viz/ui/axis.h"
#include "viz/ui/rect.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

constexpr float LABELS_WIDTH = 108;
constexpr float LANE_HEIGHT = 30;
constexpr float TICK_DISTANCE = 72;
constexpr float PADDING = 8;
constexpr double DRIFT = 0.03; /* how far a share may lie outside the band of its level */

typedef struct OddsChart {
    const Curve *curve;
    Diagram *figure;
    Rect area, plot, lanes;
} OddsChart;

static float x_of(const OddsChart *chart, SimTime time)
{
    double part = fmin((double)time / (double)chart->curve->end, 1);
    return chart->plot.x + (float)part * chart->plot.w;
}

static float y_of(const OddsChart *chart, double share)
{
    return rect_bottom(chart->plot) - (float)share * chart->plot.h;
}

static double seconds_of(SimTime time)
{
    return (double)time / SIM_SEC;
}

/* --- the figure --- */

static void draw_scales(const OddsChart *chart)
{
    Diagram *figure = chart->figure;
    Rect plot = chart->plot;
    Stroke grid = stroke_solid(figure->colors.line, 1);
    TextStyle style = {TEXT_SIZE_DENSE, .align = ALIGN_RIGHT, .color = figure->colors.text2};
    for (int percent = 0; percent <= 100; percent += 25) {
        float y = y_of(chart, percent / 100.0);
        diagram_label(figure, (Point){plot.x - PADDING, y}, style, "%d%%", percent);
        draw_line(&figure->list, (Point){plot.x, y}, (Point){rect_right(plot), y}, grid);
    }
    style.align = ALIGN_CENTER;
    SimTime end = chart->curve->end;
    SimSpan step = axis_time_step((SimSpan)((double)end * (double)(TICK_DISTANCE / plot.w)));
    for (SimTime time = 0; time <= end; time += step)
        diagram_label(figure, (Point){x_of(chart, time), rect_bottom(plot) + 20}, style, "%.10g%s",
                      seconds_of(time), time == 0 ? " s" : "");
}

static double share_at(const Odds *odds, uint32_t moment)
{
    return (double)odds->moments.items[moment].hits / odds->runs;
}

static bool begins_step(const Odds *odds, uint32_t moment)
{
    for (uint32_t i = 0; i < odds->steps.count; i++)
        if (odds->steps.items[i].at == moment) return true;
    return false;
}

/* Sets *share to the mean from moment `first` to the next jump, and returns the moment of that jump. Where the share
 * drifts without a jump, the level has only its first moment. */
static uint32_t find_level(const Odds *odds, uint32_t first, double *share)
{
    uint32_t end = first + 1;
    double sum = share_at(odds, first), low, high;
    for (; end < odds->moments.count && !begins_step(odds, end); end++) sum += share_at(odds, end);
    *share = sum / (end - first);
    odds_band((uint32_t)lround(*share * odds->runs), odds->runs, &low, &high);
    for (uint32_t i = first; i < end; i++) {
        if (share_at(odds, i) >= low - DRIFT && share_at(odds, i) <= high + DRIFT) continue;
        *share = share_at(odds, first);
        return first + 1;
    }
    return end;
}

static void draw_probability(const OddsChart *chart)
{
    const Odds *odds = &chart->curve->file.odds;
    Diagram *figure = chart->figure;
    Stroke line = stroke_solid(figure->colors.text, 2);
    float last_y = 0;
    diagram_object(figure, OBJECT_SHAPE, HOST_NONE, "probability");
    for (uint32_t first = 0, end; first < odds->moments.count; first = end) {
        double share, low, high;
        end = find_level(odds, first, &share);
        odds_band((uint32_t)lround(share * odds->runs), odds->runs, &low, &high);
        float from = x_of(chart, odds->moments.items[first].time), y = y_of(chart, share);
        float to = x_of(chart, end < odds->moments.count ? odds->moments.items[end].time
                                                         : chart->curve->end);
        Rect band = {from, y_of(chart, high), to - from, y_of(chart, low) - y_of(chart, high)};
        draw_rect(&figure->list, band, 0, color_alpha(figure->colors.ghost, 0.55F), STROKE_NONE);
        if (first > 0) draw_line(&figure->list, (Point){from, last_y}, (Point){from, y}, line);
        draw_line(&figure->list, (Point){from, y}, (Point){to, y}, line);
        last_y = y;
    }
    for (uint32_t i = 0; i < odds->moments.count; i++) {
        Point dot = {x_of(chart, odds->moments.items[i].time), y_of(chart, share_at(odds, i))};
        draw_disc(&figure->list, dot, 2.5F, figure->colors.text2, STROKE_NONE);
    }
    description_add_text(&figure->description, TOPIC_OVERVIEW,
                         "A plot of the probability of the outcome, from %u%% to %u%%",
                         curve_percent(chart->curve, 0),
                         curve_percent(chart->curve, odds->moments.count - 1));
}

static void draw_span(const OddsChart *chart, const LaneSpan *span, Rect row)
{
    Diagram *figure = chart->figure;
    Color fill = span->danger ? figure->colors.danger : figure->colors.raised;
    Color ink = span->danger ? figure->colors.danger_ink : figure->colors.text;
    if (span->shard != SHARD_NONE) shard_hue(&figure->palette, span->shard, &fill, &ink);
    float x = x_of(chart, span->from);
    Rect bar = {x, row.y + 3, fmaxf(x_of(chart, span->to) - x, 2), row.h - 6};
    TextStyle style = {TEXT_SIZE_DENSE, WEIGHT_SEMIBOLD, .color = ink, .on = fill};
    diagram_object(figure, OBJECT_SHAPE, HOST_NONE, "span");
    draw_rect(&figure->list, bar, 3, fill, STROKE_NONE);
    if (diagram_text_width(figure, style, span->text) + 2 * PADDING <= bar.w)
        diagram_text(figure, (Point){x + PADDING, rect_center(row).y}, style, span->text);
}

static void draw_lanes(const OddsChart *chart)
{
    Rect rest = chart->lanes;
    TextStyle style = {TEXT_SIZE_DENSE, .color = chart->figure->colors.text2,
                       .width = LABELS_WIDTH};
    for (uint32_t i = 0; i < chart->curve->lane_count; i++) {
        const Lane *lane = &chart->curve->lanes[i];
        Rect row = rect_take_top(&rest, LANE_HEIGHT);
        diagram_label(chart->figure, (Point){chart->area.x, rect_center(row).y}, style, "%s",
                      lane->label);
        for (uint32_t k = 0; k < lane->spans.count; k++)
            draw_span(chart, &lane->spans.items[k], row);
    }
}

/* The selected jump is thick, and its label stands above the plot. */
static void draw_chosen(const OddsChart *chart, const CurveStep *step)
{
    Diagram *figure = chart->figure;
    TextStyle style = {TEXT_SIZE_LABEL, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER};
    FigureText label;
    snprintf(label.chars, sizeof(label.chars), "%u%% → %u%%", step->from, step->to);
    float x = x_of(chart, step->time), half = diagram_text_width(figure, style, label.chars) / 2;
    diagram_object(figure, OBJECT_SHAPE, HOST_NONE, "chosen");
    draw_line(&figure->list, (Point){x, chart->plot.y - 10}, (Point){x, rect_bottom(chart->plot)},
              stroke_dashed(figure->colors.text, 1.25F, 3, 3));
    draw_line(&figure->list, (Point){x, y_of(chart, step->from / 100.0)},
              (Point){x, y_of(chart, step->to / 100.0)}, stroke_solid(figure->colors.text, 6));
    diagram_text(figure, (Point){fminf(x, rect_right(chart->area) - half), chart->plot.y - 26},
                 style, label.chars);
}

static void draw_figure(const Curve *curve, ResultsPage *page)
{
    OddsChart chart = {curve, &page->figure, page->area, .plot = page->area};
    page->figure.palette =
        shard_palette(&curve->model, &(UiState){.theme = page->theme, .selected = HOST_NONE});
    rect_take_left(&chart.plot, LABELS_WIDTH);
    rect_take_right(&chart.plot, 24);
    rect_take_top(&chart.plot, 44);
    chart.lanes = rect_take_bottom(&chart.plot, LANE_HEIGHT * (float)curve->lane_count);
    rect_take_bottom(&chart.plot, 36);
    draw_scales(&chart);
    draw_probability(&chart);
    draw_lanes(&chart);
    if (curve_chosen(curve)) draw_chosen(&chart, curve_chosen(curve));
    diagram_finish(&page->figure);
}

/* --- the texts --- */

static void add_chosen(const Curve *curve, ResultsPage *page)
{
    const CurveStep *step = curve_chosen(curve);
    if (!step) {
        results_page_add(page, CONTENT_TEXT,
                         "No single moment decided the outcome: its probability never jumps.");
        return;
    }
    results_page_add(page, CONTENT_TITLE, "At %.3f s: %s", seconds_of(step->time), step->what);
    results_page_add(page, CONTENT_TEXT, "The probability of the outcome goes from %u%% to %u%%.",
                     step->from, step->to);
    if (step->cause[0]) results_page_add(page, CONTENT_TEXT, "Cause: %s.", step->cause);
    content_add_button(&page->buttons, "Branch without it",
                       step->injection.fault ? CURVE_WITHOUT : 0, 0);
    content_add_button(&page->buttons, "Open the run", RESULTS_OPEN, 0)->mark = CONTENT_PRIMARY;
}

static void add_steps(const Curve *curve, ResultsPage *page)
{
    if (curve->steps.count < 2) return;
    results_page_add(page, CONTENT_HEADING, "Changes in probability, largest first");
    for (uint32_t i = 0; i < curve->steps.count; i++) {
        const CurveStep *step = &curve->steps.items[i];
        ContentItem *row =
            results_page_add(page, CONTENT_ROW, "%.3f s: %s", seconds_of(step->time), step->what);
        text_append(&row->value, "%u%% → %u%%", step->from, step->to);
        row->action = CURVE_CHOOSE;
        row->argument = i;
        if (i == curve->chosen) row->mark = CONTENT_CHOSEN;
    }
}

void curve_frame(const Curve *curve, ResultsPage *page)
{
    const OddsFile *file = &curve->file;
    FigureText *state = &page->content.state;
    draw_figure(curve, page);
    text_append(&page->title, "Odds of %s", text_file_name(file->scenario));
    snprintf(state->chars, sizeof(state->chars), "seed %" PRIu64, file->seed);
    results_page_add(page, CONTENT_NOTE, "Outcome: %s%s", file->when,
                     file->holds ? "" : " (not in this run)");
    add_chosen(curve, page);
    add_steps(curve, page);
    results_page_add(page, CONTENT_NOTE,
                     "From the moment of each dot, %u runs continued with different seeds. The dot "
                     "is the share that reached the outcome, and the grey band is its 95%% "
                     "confidence interval.",
                     file->odds.runs);
    if (!file->holds || surface_is_bare(&page->surface)) return; /* a page has no path */
    ContentItem *command = results_page_add(page, CONTENT_NOTE, "To reduce the run: ");
    text_append(&command->text, "`");
    markup_escape(text_chars(&curve->shrink), &command->text);
    text_append(&command->text, "`");
}
