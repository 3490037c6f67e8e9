/* timeline.c -- the Timeline tab: axis, density of events, lanes, the handle, and the veil
 * over what lies ahead (view tokens §5).
 *
 * What has been seen stays right of the handle, pale; what has not is not shown, whether it is known
 * or not: while a question is open the veil says so. Timers that are already set may stand there,
 * for they are state and no peek. A click at a label goes to the very moment that it stands for. */
#include "viz/panels/timeline/timeline.h"

#include "viz/scene/measured.h"
#include "viz/scene/moving_slot.h"
#include "viz/scene/secret.h"
#include "viz/ui/axis.h"
#include "viz/ui/label.h"
#include "viz/ui/meter.h"

#include <math.h>
#include <stdio.h>

#define LABEL_LEFT       14
#define PLOT_LEFT        120
#define MARGIN_RIGHT     24
#define AXIS             36
#define ROW              28
#define BIN_PX           9.0f /* width of a column of the density of events */
#define TICK_PX          84
#define DENSITY_HIGH_MIN 6
#define VEIL             0.72f
#define SEEN             0.58f /* what lies ahead and was seen is so much paler */

/* ---- geometry ---- */

float plot_x(const Plot *plot, SimTime time)
{
    if (time <= plot->from) return plot->left;
    if (time >= plot->to) return plot->right;
    double part = (double)(time - plot->from) / (double)(plot->to - plot->from);
    return plot->left + (float)(part * (double)(plot->right - plot->left));
}

Rect plot_row(const Plot *plot, uint32_t row)
{
    return (Rect){plot->left, plot->top + (float)row * plot->pitch, plot->right - plot->left,
                  plot->pitch};
}

static Plot plot_of(const Scene *scene, Rect rect)
{
    const UiState *state = scene->ui;
    Plot plot = {.ui = scene->draw, .model = scene->model, .state = state, .panel = rect};
    plot.label_left = LABEL_LEFT;
    plot.left = PLOT_LEFT;
    plot.right = rect.w - MARGIN_RIGHT;
    plot.from = state->view_from;
    plot.to = state->view_to > state->view_from ? state->view_to : state->view_from + SIM_SEC;
    plot.top = rect.y + AXIS;
    plot.pitch = ROW;
    plot.rows = rect.h > AXIS + 2 * ROW ? (uint32_t)((rect.h - AXIS) / ROW) : 2;
    plot.now_x = plot_x(&plot, scene->model->time);
    plot.told = scene_told_to(scene->model, state);
    plot.told_x = plot_x(&plot, plot.told);
    return plot;
}

static void build_lanes(Plot *plot, Lanes *lanes)
{
    const Model *model = plot->model;
    LaneOptions options = {.from = plot->from,
                           .to = plot->to,
                           .until = plot->told,
                           .bins = (uint32_t)(fmaxf(plot->right - plot->left, 0) / BIN_PX) + 1,
                           .slot = model->contest.count > 0 ? model->contest.first_slot : -1,
                           .max_lanes = plot->rows - 1};
    MovingSlot moving;
    UiState truth = *plot->state; /* the run is the same, whoever looks at the cluster */
    truth.lens = LENS_TRUTH;
    if (moving_slot_find(model, &truth, &moving))
        options.moving = (LaneMoving){.is_shown = true,
                                      .hides_owner = secret_is_kept(model, plot->state),
                                      .slot = moving.slot,
                                      .source = moving.source,
                                      .target = moving.target,
                                      .since = model->migration.nodes.items[0].since};
    lanes_build(lanes, model, &options);
    measured_lanes(lanes, plot->state, &options, model->time);
    plot->bins = lanes->density.count;
    plot->has_density = lanes->lanes.count < plot->rows;
    if (!plot->has_density) return;
    /* Few lanes share the whole height. */
    plot->pitch = fminf(plot->pitch * (float)plot->rows / (float)(lanes->lanes.count + 1), 2 * ROW);
    plot->rows = lanes->lanes.count + 1;
}

SimTime scene_told_to(const Model *model, const UiState *ui)
{
    return ui->seen_to > model->time && !ui->question_open ? ui->seen_to : model->time;
}

void plot_label(const Plot *plot, Rect rect, SimTime moment)
{
    if (moment < plot->from || moment > plot->to || plot->ui.hits == NULL) return;
    hit_add(plot->ui.hits, rect, DOCK_ACTION_MOMENT, (int64_t)moment);
}

/* ---- axis ---- */

/* Seconds, with as many decimals as the step needs. */
static void format_time(double time, double step, char *out, size_t size)
{
    uint32_t decimals = step >= 1e9 ? 0 : step >= 1e8 ? 1 : step >= 1e7 ? 2 : step >= 1e6 ? 3 : 6;
    panel_time((SimTime)time, decimals, out, size);
}

void plot_draw_axis(const Plot *plot, Rect handle)
{
    Rect rows = {plot->left, plot->top, plot->right - plot->left, plot->pitch * (float)plot->rows};
    Rect head = {0, plot->panel.y, plot->panel.w, plot->top - plot->panel.y};
    double least = (double)(plot->to - plot->from) * (double)(TICK_PX / rows.w);
    axis_draw(&plot->ui, &(Axis){.from = (double)plot->from,
                                 .to = (double)plot->to,
                                 .step = (double)axis_time_step((SimSpan)least),
                                 .area = rows,
                                 .label_at = label_middle(&plot->ui, head, TYPE_AXIS),
                                 .format = format_time,
                                 .unit = " s",
                                 .avoid = handle,
                                 .action = DOCK_ACTION_MOMENT});
    for (uint32_t i = 0; i <= plot->rows; i++) {
        float y = plot->top + plot->pitch * (float)i;
        draw_line(plot->ui.list, (Point){plot->left, y}, (Point){plot->right, y},
                  stroke_solid(color_alpha(plot->ui.theme->line, 0.4f), 1));
    }
}

/* The line under the axis that says how far the run has been simulated. */
static void draw_known(const Plot *plot)
{
    if (plot->state->question_open || plot->state->known_to <= plot->from) return;
    Rect known = {plot->left, plot->top - 3, plot_x(plot, plot->state->known_to) - plot->left, 2};
    draw_rect(plot->ui.list, known, 1, plot->ui.theme->line2, STROKE_NONE);
}

static void draw_density(const Plot *plot, const Lanes *lanes)
{
    uint32_t high = DENSITY_HIGH_MIN;
    for (uint32_t i = 0; i < lanes->density.count; i++) {
        if (lanes->density.items[i] > high) high = lanes->density.items[i];
    }
    Rect row = plot_row(plot, 0);
    Rect words = {plot->label_left, row.y, plot->left - plot->label_left - 8, row.h};
    label_in(&plot->ui, words, ALIGN_LEFT, 0, TYPE_LABEL, plot->ui.theme->text2, "Events");
    Rect columns = {row.x, row.y + 3, row.w, row.h - 4};
    draw_clip(plot->ui.list, (Rect){row.x, row.y, plot->told_x - row.x, row.h});
    meter_columns(&plot->ui, columns, lanes->density.items, lanes->density.count, high,
                  plot->ui.theme->ghost);
    draw_unclip(plot->ui.list);
}

/* ---- what lies ahead ---- */

static bool row_is_clear(const Plot *plot, const Lanes *lanes, uint32_t row)
{
    uint32_t first = plot->has_density ? 1 : 0;
    if (row < first || row - first >= lanes->lanes.count) return true;
    return plot_lane_is_clear(plot, &lanes->lanes.items[row - first]);
}

/* The clear row nearest to the middle; plot->rows when there is none. */
static uint32_t clear_row(const Plot *plot, const Lanes *lanes)
{
    uint32_t middle = plot->rows / 2;
    for (uint32_t away = 0; away < plot->rows; away++) {
        if (middle + away < plot->rows && row_is_clear(plot, lanes, middle + away))
            return middle + away;
        if (middle >= away && row_is_clear(plot, lanes, middle - away)) return middle - away;
    }
    return plot->rows;
}

/* Why nothing is to be seen: on a row where no timer stands. */
static void veil_words(const Plot *plot, const Lanes *lanes, Rect veil)
{
    static const char *const sentences[] = {"hidden until you predict", "hidden"};
    const Theme *theme = plot->ui.theme;
    uint32_t row = clear_row(plot, lanes);
    if (row >= plot->rows) return;
    Rect line = plot_row(plot, row);
    for (uint32_t i = 0; i < ARRAY_LENGTH(sentences); i++) {
        float width = label_width(&plot->ui, TYPE_LABEL, sentences[i]);
        if (width + 24 > veil.w) continue;
        Rect plate = {veil.x + (veil.w - width) / 2 - 8, line.y + 1, width + 16, line.h - 2};
        draw_rect(plot->ui.list, plate, 3, theme->panel, STROKE_NONE);
        label_in(&plot->ui, plate, ALIGN_CENTER, 0, TYPE_LABEL, theme->text2, sentences[i]);
        return;
    }
}

/* What was seen before somebody went back. */
static void draw_seen(const Plot *plot)
{
    Rect rect = {plot->now_x, plot->top, plot->told_x - plot->now_x,
                 plot->pitch * (float)plot->rows};
    if (rect.w > 0)
        draw_rect(plot->ui.list, rect, 0, color_alpha(plot->ui.theme->panel, SEEN), STROKE_NONE);
}

static void draw_veil(const Plot *plot, const Lanes *lanes)
{
    const Theme *theme = plot->ui.theme;
    float start = plot->told_x;
    if (!plot->state->question_open) {
        float known = plot_x(plot, plot->state->known_to);
        if (known > start) start = known;
    }
    Rect veil = {start, plot->top, plot->right - start, plot->pitch * (float)plot->rows};
    if (veil.w <= 0 || veil.h <= 0) return;
    draw_rect(plot->ui.list, veil, 0, color_alpha(theme->panel, VEIL), STROKE_NONE);
    draw_pattern(plot->ui.list, veil, 0, PATTERN_HATCH, theme->line, 10, 1);
    if (plot->state->question_open) veil_words(plot, lanes, veil);
}

/* ---- handle ---- */

/* Slow motion needs microseconds; else they would only flicker. */
static void handle_words(const Plot *plot, char *out, size_t size)
{
    bool is_fine = plot->state->paused;
    panel_time(plot->model->time, is_fine ? 6 : 3, out, size);
}

Rect plot_handle(const Plot *plot)
{
    char words[48];
    TypeStyle style = type_style(TYPE_TABLE, plot->ui.projector);
    handle_words(plot, words, sizeof(words));
    float width = text_width(plot->ui.metrics, FONT_MONO_MEDIUM, style.size, words) + 14;
    float height = plot->pitch - 2 < 22 ? plot->pitch - 2 : 22;
    float middle = plot->panel.y + (plot->top - plot->panel.y) / 2;
    float x = plot->now_x - width / 2;
    if (x + width > plot->panel.w - 4) x = plot->panel.w - 4 - width;
    if (x < 4) x = 4;
    return (Rect){x, middle - height / 2, width, height};
}

void plot_draw_handle(const Plot *plot, Rect rect)
{
    const Theme *theme = plot->ui.theme;
    TypeStyle style = type_style(TYPE_TABLE, plot->ui.projector);
    char words[48];
    handle_words(plot, words, sizeof(words));
    float bottom = plot->top + plot->pitch * (float)plot->rows;
    draw_line(plot->ui.list, (Point){plot->now_x, rect.y + rect.h}, (Point){plot->now_x, bottom},
              stroke_solid(theme->invert, 1.75f));
    draw_rect(plot->ui.list, rect, 4, theme->invert, STROKE_NONE);
    Point at = {rect.x + rect.w / 2, rect.y + rect.h / 2 + type_cap_middle(style.size)};
    draw_text(plot->ui.list, at, ALIGN_CENTER, FONT_MONO_MEDIUM, style.size, theme->ink, words);
}

static bool is_hovered(const Plot *plot)
{
    Point mouse = plot->state->mouse;
    return !plot->state->mouse_gone && mouse.x >= plot->left && mouse.x <= plot->right &&
           mouse.y >= plot->panel.y && mouse.y < plot->panel.y + plot->panel.h;
}

/* The time under the mouse, that of a label there; unless the handle's own label is there. */
static void draw_hover(const Plot *plot, Rect handle)
{
    const Theme *theme = plot->ui.theme;
    Point mouse = plot->state->mouse;
    double part = (double)(mouse.x - plot->left) / (double)(plot->right - plot->left);
    SimTime time = plot->from + (SimTime)(part * (double)(plot->to - plot->from));
    const Hit *label = hit_at(plot->ui.hits, mouse);
    if (label) {
        time = (SimTime)label->argument;
        mouse.x = plot_x(plot, time);
    }
    char words[48];
    panel_time(time, 3, words, sizeof(words));
    float width = label_width(&plot->ui, TYPE_TABLE, words) + 12;
    Rect plate = {mouse.x - width / 2, handle.y + 1, width, handle.h - 2};
    if (plate.x + plate.w > plot->panel.w - 4) plate.x = plot->panel.w - 4 - plate.w;
    float bottom = plot->top + plot->pitch * (float)plot->rows;
    draw_line(plot->ui.list, (Point){mouse.x, plot->top}, (Point){mouse.x, bottom},
              stroke_solid(theme->text3, 1));
    if (plate.x < handle.x + handle.w + 4 && plate.x + plate.w > handle.x - 4) return;
    draw_rect(plot->ui.list, plate, 4, theme->raised, stroke_solid(theme->line2, 1));
    label_in(&plot->ui, plate, ALIGN_CENTER, 0, TYPE_TABLE, theme->text, words);
}

static void draw_plot(const Plot *plot, const Lanes *lanes, Rect handle)
{
    plot_draw_axis(plot, handle);
    draw_known(plot);
    uint32_t first = plot->has_density ? 1 : 0;
    if (plot->has_density) draw_density(plot, lanes);
    for (uint32_t i = 0; i < lanes->lanes.count && first + i < plot->rows; i++)
        plot_lane(plot, &lanes->lanes.items[i], first + i);
    draw_seen(plot);
    draw_veil(plot, lanes);
    for (uint32_t i = 0; i < lanes->lanes.count && first + i < plot->rows; i++)
        plot_lane_expected(plot, &lanes->lanes.items[i], first + i);
    bool is_visible = plot->model->time >= plot->from && plot->model->time <= plot->to;
    if (is_visible) plot_draw_handle(plot, handle);
}

void timeline_draw(const Scene *scene, Lanes *lanes, Rect rect)
{
    Plot plot = plot_of(scene, rect);
    build_lanes(&plot, lanes);
    Rect handle = plot_handle(&plot);
    draw_plot(&plot, lanes, handle);
    if (plot.ui.hits && is_hovered(&plot)) draw_hover(&plot, handle);
}
