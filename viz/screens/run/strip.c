/* strip.c -- draws the strip, a chart of client requests over time. Each column shows which shares of the requests sent
 * in its interval were served, were delayed, or failed. */
#include "viz/screens/run/parts.h"

#define BINS_MAX     256U
#define BIN_WIDTH    5.0F
#define BIN_REQUESTS 40U /* requests per column, on average; with fewer, the shares are too noisy */
#define SHARE_MIN    2.0F /* the least height in px of a column's failed or delayed part */

Color strip_served_color(const Diagram *diagram)
{
    return color_mix(diagram->colors.ghost, diagram->colors.shard[HUE_PLAIN], 0.18F);
}

static float sum_of(const RequestBin *bin)
{
    uint64_t sum = 0;
    for (int i = 0; i < REQUEST_CLASS_COUNT; i++) sum += bin->counts[i];
    return (float)sum;
}

static void draw_bin(Diagram *diagram, const RequestBin *bin, Rect rect)
{
    float height = rect.h;
    if (sum_of(bin) == 0) draw_rect(&diagram->list, rect, 0, diagram->colors.well, STROKE_NONE);
    for (int i = 0; i < REQUESTS_SERVED; i++) {
        if (bin->counts[i] == 0) continue;
        Rect part =
            rect_take_bottom(&rect, fmaxf(SHARE_MIN, height * (float)bin->counts[i] / sum_of(bin)));
        if (i == REQUESTS_FAILED)
            draw_rect(&diagram->list, part, 0, diagram->colors.danger, STROKE_NONE);
        else
            symbol_availability(diagram, part, i == REQUESTS_PAUSED ? RANGE_PAUSED : RANGE_WAITING,
                                COLOR_NONE);
    }
}

void strip_draw(Diagram *diagram, const MotionSource *source, Stretch span, Rect rect)
{
    RequestBin all = {{0}};
    RequestBin bins[BINS_MAX] = {{{0}}};
    requests_add_bins(source->index->measure, ALL_CLIENTS, span, source->model->time, &all, 1);
    float wanted = fminf(fminf(rect.w / BIN_WIDTH, BINS_MAX), sum_of(&all) / BIN_REQUESTS);
    /* Real clients' requests are recorded only once a second, so a column must span more than that. */
    if (metrics_program_count(source->index->measure) > 0)
        wanted = fminf(wanted, (float)(span.to - span.from) / 1.2e9F);
    uint32_t count = (uint32_t)fmaxf(wanted, 1);
    requests_add_bins(source->index->measure, ALL_CLIENTS, span, source->model->time, bins, count);
    strip_draw_bins(diagram, bins, count, rect);
}

void strip_draw_bins(Diagram *diagram, const RequestBin *bins, uint32_t count, Rect rect)
{
    draw_rect(&diagram->list, rect, 0, strip_served_color(diagram), STROKE_NONE);
    for (uint32_t left = count; left > 0; left--) /* even px widths stay sharp at scale 1.5 */
        draw_bin(diagram, &bins[count - left],
                 rect_take_left(&rect, left == 1 ? rect.w : 2 * roundf(rect.w / (float)left / 2)));
}
