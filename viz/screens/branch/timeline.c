/* timeline.c -- the timeline: one past becomes two futures, on one scale. */
#include "viz/screens/branch/screen.h"

#include "sim/analysis/metrics/metrics.h"
#include "viz/screens/branch/spans.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <stdio.h>
#include <string.h>

#define LABEL_LEFT   24.0f
#define PLOT_LEFT    160.0f
#define PLOT_RIGHT   24.0f
#define AXIS         36.0f
#define ROW          24.0f
#define ROWS         5u
#define SMALL_LEFT   16.0f
#define SMALL_PLOT   82.0f
#define SMALL_AXIS   26.0f
#define SMALL_ROW    20.0f
#define SMALL_ROWS   3u
#define WORD_PADDING 8.0f
#define BEND         16.0f /* px before the futures begin, in which the past parts */

static Plot plot_of(const BranchScreen *futures, const UiState *state, const Ui *ui,
                    const BranchScreenLayout *layout)
{
    bool is_full = layout->is_full;
    Plot plot = {.ui = *ui,
                 .model = &futures->sides[0].model,
                 .state = state,
                 .panel = layout->timeline,
                 .label_left = is_full ? LABEL_LEFT : SMALL_LEFT,
                 .left = is_full ? PLOT_LEFT : SMALL_PLOT,
                 .right = layout->timeline.w - (is_full ? PLOT_RIGHT : SMALL_LEFT),
                 .from = futures->from,
                 .to = futures->end > futures->from ? futures->end : futures->from + SIM_SEC,
                 .top = layout->timeline.y + (is_full ? AXIS : SMALL_AXIS),
                 .pitch = is_full ? ROW : SMALL_ROW,
                 .rows = is_full ? ROWS : SMALL_ROWS};
    plot.ui.hits = NULL; /* a px is some milliseconds: branch_screen_moment_at */
    plot.now_x = plot_x(&plot, futures->time);
    plot.told = plot.to;
    plot.told_x = plot.right;
    return plot;
}

static void draw_label(const Plot *plot, uint32_t row, const char *words)
{
    Rect rect = plot_row(plot, row);
    Rect label = {plot->label_left, rect.y, plot->left - plot->label_left - 6, rect.h};
    label_in(&plot->ui, label, ALIGN_LEFT, 0, TYPE_LABEL, plot->ui.theme->text2, words);
}

/* Words of the past end at the fork, those of a future begin there. */
static Plot part_of(const Plot *plot, SimTime from, SimTime to)
{
    Plot part = *plot;
    part.left = plot_x(plot, from);
    part.right = part.told_x = plot_x(plot, to);
    part.from = from;
    part.to = part.told = to > from ? to : from + 1;
    return part;
}

static bool has_room(const Plot *plot, const BranchStretch *one)
{
    float width = plot_x(plot, one->to) - plot_x(plot, one->from);
    return label_width(&plot->ui, TYPE_BODY_STRONG, one->text) + 2 * WORD_PADDING <= width;
}

/* What is wrong from `first` on, in parts of which none has room for its words: their end, else 0. */
static uint32_t end_of_short(const Plot *plot, const BranchStretches *stretches, uint32_t first)
{
    uint32_t end = first;
    while (end < stretches->count && stretches->items[end].is_bad) {
        if (has_room(plot, &stretches->items[end++])) return 0;
    }
    return end > first + 1 ? end : 0;
}

static void draw_stretches(const Plot *plot, uint32_t row, const BranchStretches *stretches,
                           SimTime now)
{
    Lane lane = spans_lane();
    for (uint32_t i = 0; i < stretches->count; i++) {
        const BranchStretch *one = &stretches->items[i];
        LaneSpan span = span_of(one->from, one->to, one->text);
        uint32_t end = end_of_short(plot, stretches, i);
        if (end > 0) {
            span = span_of(one->from, stretches->items[end - 1].to, "some slots are not served");
            i = end - 1;
        }
        span.danger = one->is_bad;
        spans_add(plot, &lane, &span, now);
    }
    plot_lane(plot, &lane, row);
    spans_free(&lane);
}

/* What is under way there, as far as it is known: a bar that grows. */
static void draw_known(const Plot *plot, uint32_t row, const BranchScreen *futures, uint32_t side)
{
    BranchStretches one = {0};
    BranchStretch stretch = {.from = futures->fork, .to = futures->sides[side].known_to};
    if (stretch.to <= stretch.from) return;
    array_push(NULL, &one, stretch);
    draw_stretches(plot, row, &one, futures->time);
    array_deinit(NULL, &one);
}

/* Faults that both have behind them; where they overlap, the later one is the news. */
static void draw_past(const Plot *plot, uint32_t row, const BranchScreen *futures)
{
    const Metrics *measure = futures->sides[0].index.measure;
    Lane lane = spans_lane();
    uint32_t count = 0;
    const Annotation *marks = measure ? metrics_annotations(measure, &count) : NULL;
    LaneSpan now = span_of(futures->from, futures->fork, "");
    for (uint32_t i = 0; i < count; i++) {
        const Annotation *mark = &marks[i];
        SimTime to = mark->to < futures->fork ? mark->to : futures->fork;
        if (mark->kind != ANNOTATION_FAULT || mark->from >= futures->fork || to <= futures->from)
            continue;
        now.to = mark->from > now.from ? mark->from : now.from;
        if (now.to > now.from) spans_add(plot, &lane, &now, futures->time);
        now = span_of(now.to, to, mark->text);
    }
    if (now.to > now.from) spans_add(plot, &lane, &now, futures->time);
    if (now.to < futures->fork) {
        now = span_of(now.to, futures->fork, "");
        spans_add(plot, &lane, &now, futures->time);
    }
    plot_lane(plot, &lane, row);
    spans_free(&lane);
}

/* From the dot at the end of the past to the rows of each future. */
static void draw_fork(const Plot *plot, uint32_t past, const uint32_t rows[2], SimTime fork)
{
    const Theme *theme = plot->ui.theme;
    Rect row = plot_row(plot, past);
    Point dot = {plot_x(plot, fork), row.y + row.h / 2};
    Stroke stroke = stroke_solid(theme->text, 1.5f);
    for (uint32_t i = 0; i < 2; i++) {
        Rect to = plot_row(plot, rows[i]);
        Point end = {dot.x, to.y + to.h / 2};
        draw_curve(plot->ui.list, dot, (Point){dot.x - BEND, (dot.y + end.y) / 2}, end, stroke);
    }
    draw_disc(plot->ui.list, dot, 4.5f, theme->text, stroke_solid(theme->panel, 1.5f));
}

void branch_screen_draw_time(BranchScreen *futures, const Ui *ui, const BranchScreenLayout *layout)
{
    UiState state = futures->ui;
    state.paused = false; /* its handle tells milliseconds */
    Plot plot = plot_of(futures, &state, ui, layout);
    Plot before = part_of(&plot, futures->from, futures->fork);
    Plot after = part_of(&plot, futures->fork, plot.to);
    Rect handle = plot_handle(&plot);
    bool is_full = layout->is_full;
    uint32_t states[2] = {0, is_full ? 3 : 2}, past = is_full ? 2 : 1;
    bool has_errors = futures->sides[0].errors.count + futures->sides[1].errors.count > 0;
    draw_rect(ui->list, layout->timeline, 0, ui->theme->panel, STROKE_NONE);
    ui_divider_h(ui, 0, layout->timeline.y, layout->timeline.w);
    plot_draw_axis(&plot, handle);
    draw_label(&plot, past, "common");
    draw_past(&before, past, futures);
    for (uint32_t i = 0; i < 2; i++) {
        const Branch *side = &futures->sides[i];
        draw_label(&plot, states[i], i == 0 ? "1  state" : "2  state");
        if (is_full && has_errors)
            draw_label(&plot, states[i] + 1, i == 0 ? "1  errors" : "2  errors");
        if (!futures->is_whole) draw_known(&after, states[i], futures, i);
        else draw_stretches(&after, states[i], &side->states, futures->time);
        if (futures->is_whole && is_full)
            draw_stretches(&after, states[i] + 1, &side->errors, futures->time);
    }
    draw_fork(&plot, past, states, futures->fork);
    if (futures->time >= plot.from) plot_draw_handle(&plot, handle);
}

bool branch_screen_moment_at(const BranchScreen *futures, Point at, SimTime *time)
{
    BranchScreenLayout layout = branch_screen_layout(futures);
    Ui ui = {0};
    Plot plot = plot_of(futures, &futures->ui, &ui, &layout);
    double part = (double)(at.x - plot.left) / (double)(plot.right - plot.left);
    if (part < 0) part = 0;
    if (part > 1) part = 1;
    *time = plot.from + (SimTime)(part * (double)(plot.to - plot.from));
    return rect_contains(layout.timeline, at);
}
