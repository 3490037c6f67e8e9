/* draw.c -- the picture of a sweep: dots, medians, the chosen run, the table. */
#include "viz/screens/sweep/screen.h"

#include "viz/ui/control.h"
#include "viz/ui/icon.h"
#include "viz/ui/label.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#define SHOWN_TABLE 6u /* rows of it */
#define TABLE_WIDTH 460.0f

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

static void write_value(const SweepScreen *cloud, double value, bool has_unit, char *out,
                        size_t size)
{
    int decimals = fabs(value) < 10 ? 2 : fabs(value) < 100 ? 1 : 0;
    snprintf(out, size, "%.*f%s", decimals, value, has_unit && is_seconds(cloud) ? " s" : "");
}

/* --- header --- */

static void draw_header(const SweepScreen *cloud, const Ui *ui)
{
    char runs[64], seeds[64];
    bool is_mixed = results_are_mixed(&cloud->results);
    snprintf(runs, sizeof(runs), "%u", cloud->runs.count);
    snprintf(seeds, sizeof(seeds), "%" PRIu64 "\xE2\x80\x93%" PRIu64, cloud->plan.first,
             cloud->plan.last);
    const HeaderField fields[] = {
        {is_mixed ? "Mixed releases in the sweep of" : "Sweep of", cloud->plan.scenario, 0.36f},
        {"Runs", runs, 0.16f},
        {"Seeds", seeds, 0.2f},
        {"Metric", measure_of(cloud)->name, 0.28f}};
    label_header(ui, (Rect){24, 0, cloud->width - 48, 56}, fields, ARRAY_LENGTH(fields));
}

/* --- the dots --- */

static void draw_dots(const SweepScreen *cloud, const Ui *ui)
{
    for (uint32_t i = 0; i < cloud->runs.count; i++) {
        const SweepScreenRun *run = &cloud->runs.items[i];
        const SweepScreenRow *row = &cloud->rows.items[run->group];
        if (!run->has_value) continue;
        bool usual = run->value >= row->low && run->value <= row->high;
        Color color = !run->held ? ui->theme->danger_text
                      : usual    ? ui->theme->text
                                 : ui->theme->text3;
        draw_disc(ui->list, run->dot, cloud->pitch * 0.4f, color, STROKE_NONE);
    }
}

static void draw_row(const SweepScreen *cloud, const Ui *ui, uint32_t index)
{
    const SweepScreenRow *row = &cloud->rows.items[index];
    const Rect plot = cloud->plot;
    Text name = {0};
    char words[48];
    draw_line(ui->list, (Point){plot.x, row->base}, (Point){plot.x + plot.w, row->base},
              stroke_solid(ui->theme->line2, 1));
    sweep_group_text(&cloud->plan.groups.items[index], &name);
    if (name.size > 0)
        label_cut(ui, (Point){24, row->base - 8}, fmaxf(row->left, plot.x) - 32, TYPE_VALUE,
                  ui->theme->text, text_chars(&name));
    text_deinit(&name);
    if (row->missing > 0) { /* no dots: they have no place on the scale */
        snprintf(words, sizeof(words), "%u no value", row->missing);
        Point at = {plot.x + plot.w + 28, row->base + 4};
        icon_draw(ui->list, ICON_CROSS, (Point){at.x - 12, at.y - 5}, 10, ui->theme->danger_text);
        label_draw(ui, at, ALIGN_LEFT, TYPE_BODY_STRONG, ui->theme->danger_text, words);
    }
    if (row->count == 0) return;
    Stroke stroke = stroke_solid(ui->theme->text, 1.75f);
    write_value(cloud, row->median, true, words, sizeof(words));
    if (cloud->projector) { /* a low row has room only for a small number */
        Point top = {row->median_x, row->top - 6};
        draw_line(ui->list, (Point){row->median_x, row->base}, top, stroke);
        label_draw(ui, (Point){top.x, top.y - 5}, ALIGN_CENTER, TYPE_VALUE, ui->theme->text, words);
        return;
    }
    float top = row->top - 38; /* words stand above the dots */
    draw_line(ui->list, (Point){row->median_x, row->base}, (Point){row->median_x, top}, stroke);
    draw_line(ui->list, (Point){row->median_x, top}, (Point){row->median_x + 34, top}, stroke);
    label_draw(ui, (Point){row->median_x + 42, top + 10}, ALIGN_LEFT, TYPE_METRIC, ui->theme->text,
               words);
    label_draw(ui, (Point){row->median_x + 42, top + 30}, ALIGN_LEFT, TYPE_LABEL, ui->theme->text3,
               "median");
}

static void draw_chosen(const SweepScreen *cloud, const Ui *ui)
{
    const SweepScreenRun *chosen = &cloud->runs.items[cloud->chosen];
    for (uint32_t i = 0; i < cloud->runs.count; i++) { /* the same seed in the other rows */
        const SweepScreenRun *run = &cloud->runs.items[i];
        if (run->seed != chosen->seed || !run->has_value) continue;
        Stroke ring = run == chosen ? stroke_solid(ui->theme->text, 2)
                                    : stroke_dashed(ui->theme->text2, 1.5f, 3, 3);
        draw_disc(ui->list, run->dot, 8, COLOR_NONE, ring);
    }
}

/* --- the card --- */

static float draw_run(const SweepScreen *cloud, const Ui *ui, Rect card)
{
    const SweepScreenRun *run = &cloud->runs.items[cloud->chosen];
    Text name = {0};
    char words[80];
    float x = card.x + 24, y = card.y + 30;
    sweep_group_text(&cloud->plan.groups.items[run->group], &name);
    snprintf(words, sizeof(words), "Seed %" PRIu64 "%s%s", run->seed, name.size ? ", " : "",
             text_chars(&name));
    text_deinit(&name);
    label_cut(ui, (Point){x, y}, card.w - 48, TYPE_TITLE, ui->theme->text, words);
    if (run->has_value) write_value(cloud, run->value, true, words, sizeof(words));
    else snprintf(words, sizeof(words), "no value");
    float wide =
        label_draw(ui, (Point){x, y + 42}, ALIGN_LEFT, TYPE_METRIC, ui->theme->text, words);
    label_cut(ui, (Point){x + wide + 14, y + 42}, card.w - wide - 62, TYPE_BODY, ui->theme->text2,
              measure_of(cloud)->name);
    y += 70;
    if (!run->held) {
        icon_draw(ui->list, ICON_WARNING, (Point){x + 8, y - 5}, 15, ui->theme->danger_text);
        label_cut(ui, (Point){x + 24, y}, card.w - 72, TYPE_BODY_STRONG, ui->theme->danger_text,
                  cloud->why);
        y += 26;
    }
    if (cloud->projector) return y;
    label_cut(ui, (Point){x, y}, card.w - 48, TYPE_BODY, ui->theme->text3,
              "Enter or a click opens this run. F selects the next failed run.");
    return y + 20;
}

static void draw_cell(const Ui *ui, float x, float y, const char *words, bool is_bad)
{
    label_draw(ui, (Point){x, y}, ALIGN_RIGHT, TYPE_VALUE_MONO,
               is_bad ? ui->theme->danger_text : ui->theme->text, words);
}

static void draw_table(const SweepScreen *cloud, const Ui *ui, Rect card, float y)
{
    static const char *const heads[] = {"median", "p90", "max", "failed"};
    float step = (card.w - 200) / 4;
    ui_divider_h(ui, card.x + 24, y - 6, card.w - 48);
    for (size_t i = 0; i < ARRAY_LENGTH(heads); i++)
        label_draw(ui, (Point){card.x + 176 + step * (float)(i + 1), y + 16}, ALIGN_RIGHT,
                   TYPE_LABEL, ui->theme->text3, heads[i]);
    for (uint32_t i = 0; i < cloud->rows.count && i < SHOWN_TABLE; i++) {
        const SweepScreenRow *row = &cloud->rows.items[i];
        uint32_t count;
        const double *values = sweep_screen_values(cloud, i, &count);
        double figures[3] = {0};
        if (count > 0) {
            figures[0] = series_quantile(values, count, 0.5);
            figures[1] = series_quantile(values, count, 0.9);
            figures[2] = values[count - 1];
        }
        Text name = {0};
        char words[48];
        float line = y + 44 + 28 * (float)i;
        sweep_group_text(&cloud->plan.groups.items[i], &name);
        label_cut(ui, (Point){card.x + 24, line}, 150, TYPE_VALUE, ui->theme->text,
                  name.size ? text_chars(&name) : "all runs");
        text_deinit(&name);
        for (int k = 0; k < 3 && count > 0; k++) {
            write_value(cloud, figures[k], false, words, sizeof(words));
            draw_cell(ui, card.x + 176 + step * (float)(k + 1), line, words, false);
        }
        snprintf(words, sizeof(words), "%u", row->failed);
        draw_cell(ui, card.x + 176 + step * 4, line, words, row->failed > 0);
    }
}

static void draw_card(const SweepScreen *cloud, const Ui *ui)
{
    Rect card = sweep_screen_card(cloud);
    bool covers_plot = cloud->projector && cloud->has_range; /* with the table of that range */
    if (covers_plot) {
        card.x -= TABLE_WIDTH - card.w;
        card.w = TABLE_WIDTH;
        card.h += 44 + 28 * fminf((float)cloud->rows.count, SHOWN_TABLE);
    }
    ui_card(ui, card);
    float y = draw_run(cloud, ui, card);
    if (!cloud->projector || covers_plot) draw_table(cloud, ui, card, y);
}

/* --- foot --- */

static void draw_foot(const SweepScreen *cloud, const Ui *ui)
{
    Text command = {0};
    char words[160];
    float top = cloud->height - (cloud->projector ? 40.0f : 112.0f);
    sweep_screen_command(cloud, &command);
    ui_divider_h(ui, 0, top, cloud->width);
    label_cut(ui, (Point){24, top + 26}, cloud->width - 48, TYPE_TABLE, ui->theme->text,
              text_chars(&command));
    text_deinit(&command);
    if (cloud->projector) return;
    float x = 24;
    for (uint32_t i = 0; i < cloud->measure_count; i++) {
        const char *name = cloud->series.items.items[cloud->measures[i]].name;
        ControlState state = i == cloud->measure ? CONTROL_CHOSEN : CONTROL_NORMAL;
        Action action = {SWEEP_SCREEN_MEASURE, i};
        x += control_filter(ui, (Point){x, top + 58}, name, "", state, action) + 8;
    }
    snprintf(words, sizeof(words),
             "1 dot = %u run%s; highlighted: p10 to p90   Left, Right: select a run   C: copy the "
             "command   Drag: limit the table to a range   F10: theme",
             cloud->runs_a_dot, cloud->runs_a_dot == 1 ? "" : "s");
    label_cut(ui, (Point){24, top + 96}, cloud->width - 48, TYPE_LABEL, ui->theme->text3, words);
}

/* What does not count in the table is under a veil. */
static void draw_range(const SweepScreen *cloud, const Ui *ui)
{
    if (!cloud->has_range) return;
    const Rect plot = cloud->plot;
    float left = fmaxf(plot.x, sweep_screen_x(cloud, cloud->range_from));
    float right = fminf(plot.x + plot.w, sweep_screen_x(cloud, cloud->range_to));
    Color veil = color_alpha(ui->theme->stage, 0.6f);
    draw_rect(ui->list, (Rect){plot.x, plot.y, left - plot.x, plot.h}, 0, veil, STROKE_NONE);
    draw_rect(ui->list, (Rect){right, plot.y, plot.x + plot.w - right, plot.h}, 0, veil,
              STROKE_NONE);
}

void sweep_screen_frame(SweepScreen *cloud, const TextMetrics *metrics)
{

    Ui ui = {.list = &cloud->list,
             .hits = &cloud->hits,
             .metrics = metrics,
             .theme = theme_get(cloud->theme),
             .projector = cloud->projector,
             .mouse = {-1000, -1000}};
    ui_begin_frame(&ui, cloud->width, cloud->height);
    cloud->axis.unit = is_seconds(cloud) ? " s" : NULL;
    axis_draw(&ui, &cloud->axis);
    draw_dots(cloud, &ui);
    draw_range(cloud, &ui);
    for (uint32_t i = 0; i < cloud->rows.count; i++) draw_row(cloud, &ui, i);
    draw_chosen(cloud, &ui);
    draw_card(cloud, &ui);
    draw_header(cloud, &ui);
    draw_foot(cloud, &ui);
    cloud->dirty = false;
}
