/* curve_lanes.c -- see curve_lanes.h. */
#include "viz/screens/branch/curve_lanes.h"

#include "viz/scene/panel.h"
#include "viz/scene/shard.h"
#include "viz/ui/axis.h"
#include "viz/ui/label.h"

#include <math.h>

#define TICK_DISTANCE 84.0F
#define BAR_PADDING   8.0F

float plot_x(const Plot *plot, SimTime time)
{
    if (time >= plot->to) return plot->right;
    return plot->left +
           (float)((double)time / (double)plot->to * (double)(plot->right - plot->left));
}

/* Writes seconds with as many decimals as the step needs. */
static void format_time(double time, double step, char *out, size_t size)
{
    uint32_t decimals = step >= 1e9 ? 0 : step >= 1e8 ? 1 : step >= 1e7 ? 2 : step >= 1e6 ? 3 : 6;
    panel_time((SimTime)time, decimals, out, size);
}

static void draw_axis(const Ui *ui, const Plot *plot, Rect rows, Rect marker)
{
    double least = (double)plot->to * (double)(TICK_DISTANCE / rows.w);
    axis_draw(ui, &(Axis){.to = (double)plot->to,
                          .step = (double)axis_time_step((SimSpan)least),
                          .area = rows,
                          .label_at = label_middle(ui, marker, TYPE_AXIS),
                          .format = format_time,
                          .unit = " s",
                          .avoid = marker});
    for (uint32_t i = 0; i <= plot->rows; i++) {
        float y = plot->top + plot->pitch * (float)i;
        draw_line(ui->list, (Point){plot->left, y}, (Point){plot->right, y},
                  stroke_solid(color_alpha(ui->theme->line, 0.4F), 1));
    }
}

/* The label is drawn only if it fits into the bar, before or after the marker's line. */
static void draw_bar(const Ui *ui, const ShardPalette *palette, const LaneSpan *span, Rect bar,
                     float marker_x)
{
    Color fill = span->danger ? ui->theme->danger : ui->theme->raised;
    Color ink = span->danger ? ui->theme->danger_ink : ui->theme->text;
    float size = type_style(TYPE_LABEL, ui->projector).size;
    float width = text_width(ui->metrics, FONT_SANS_SEMIBOLD, size, span->text) + 2 * BAR_PADDING;
    float x = marker_x > bar.x && marker_x < bar.x + width ? marker_x : bar.x;
    if (span->shard != SHARD_NONE) shard_hue(palette, span->shard, &fill, &ink);
    draw_rect(ui->list, bar, bar.w > 10 ? 2.5F : 0, fill, STROKE_NONE);
    if (x + width <= rect_right(bar))
        draw_text(ui->list, (Point){x + BAR_PADDING, rect_center(bar).y + type_cap_middle(size)},
                  ALIGN_LEFT, FONT_SANS_SEMIBOLD, size, ink, span->text);
}

void curve_draw_lanes(const Ui *ui, const Curve *curve, const Plot *plot)
{
    const CurveStep *step = curve_chosen(curve);
    ShardPalette palette =
        shard_palette(&curve->model, &(UiState){.theme = curve->theme, .selected = HOST_NONE});
    Rect rows = {plot->left, plot->top, plot->right - plot->left, plot->pitch * (float)plot->rows};
    char time[48];
    panel_time(curve->model.time, 3, time, sizeof(time));
    float width = label_width(ui, TYPE_TABLE, time) + 14, height = plot->pitch - 2;
    float x = step ? plot_x(plot, step->time) : -width;
    Rect marker = {fminf(x - width / 2, plot->panel.w - 4 - width),
                   (plot->panel.y + plot->top - height) / 2, width, height};
    draw_axis(ui, plot, rows, marker);
    for (uint32_t i = 0; i < curve->lane_count && i < plot->rows; i++) {
        const Lane *lane = &curve->lanes[i];
        Rect row = {plot->label_left, plot->top + plot->pitch * (float)i,
                    plot->left - plot->label_left - 6, plot->pitch};
        label_in(ui, row, ALIGN_LEFT, 0, TYPE_LABEL, ui->theme->text2,
                 curve->projector ? lane->short_label : lane->label);
        for (uint32_t k = 0; k < lane->spans.count; k++) {
            const LaneSpan *span = &lane->spans.items[k];
            Rect bar = rect_inset(row, 0, row.h * 0.2F);
            bar.x = plot_x(plot, span->from);
            bar.w = fmaxf(plot_x(plot, span->to) - bar.x, 2);
            if (span->from <= plot->to) draw_bar(ui, &palette, span, bar, x);
        }
    }
    if (!step) return;
    draw_line(ui->list, (Point){x, rect_bottom(marker)}, (Point){x, rect_bottom(rows)},
              stroke_solid(ui->theme->invert, 1.75F));
    draw_rect(ui->list, marker, 4, ui->theme->invert, STROKE_NONE);
    label_in(ui, marker, ALIGN_CENTER, 0, TYPE_TABLE, ui->theme->ink, time);
}
