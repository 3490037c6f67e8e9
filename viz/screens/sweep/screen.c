/* screen.c -- see screen.h. */
#include "viz/screens/sweep/screen.h"

#include "sim/analysis/export/json.h"
#include "sim/analysis/sweep/line.h"
#include "viz/ui/rect.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define AXIS        56.0f /* for the labels of the scale, and the legend below them */
#define NEAR        14.0f
#define ROW_MOST    200.0f
#define MISSING     110.0f
#define MEDIAN      32.0f /* for the number over a hill */
#define NAME_LETTER 9.5f
#define NAME_SHARE  0.3f

/* --- the runs --- */

static const Series *measure_of(const SweepScreen *cloud)
{
    return &cloud->series.items.items[cloud->measures[cloud->measure]];
}

static double number_of(const cJSON *object, const char *name, bool *found)
{
    const cJSON *item = cJSON_GetObjectItemCaseSensitive(object, name);
    *found = cJSON_IsNumber(item);
    return *found ? item->valuedouble : 0;
}

static void read_runs(SweepScreen *cloud)
{
    const Series *measure = measure_of(cloud);
    array_clear(&cloud->runs);
    for (uint32_t i = 0; i < cloud->results.lines.count; i++) {
        const SweepLine *line = &cloud->results.lines.items[i];
        cJSON *root = json_parse(line->chars);
        SweepScreenRun run = {.group = line->group, .seed = line->seed};
        const char *end = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(root, "end"));
        bool has_moment;
        run.held = end && strcmp(end, "held") == 0;
        run.at = number_of(root, "at", &has_moment);
        const char *field = measure->is_report ? "reports" : "measures";
        run.value =
            number_of(cJSON_GetObjectItemCaseSensitive(root, field), measure->name, &run.has_value);
        array_push(NULL, &cloud->runs, run);
        cJSON_Delete(root);
    }
}

static void read_why(SweepScreen *cloud)
{
    cJSON *root = json_parse(cloud->results.lines.items[cloud->chosen].chars);
    const char *why = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(root, "why"));
    snprintf(cloud->why, sizeof(cloud->why), "%s", why ? why : "");
    cJSON_Delete(root);
}

/* --- the scale --- */

static void find_scale(SweepScreen *cloud)
{
    double low = (double)INFINITY, high = -(double)INFINITY;
    for (uint32_t i = 0; i < cloud->runs.count; i++) {
        const SweepScreenRun *run = &cloud->runs.items[i];
        if (!run->has_value) continue;
        low = fmin(low, run->value);
        high = fmax(high, run->value);
    }
    if (low >= 0 && low < high * 0.6) low = 0;
    if (high <= low) high = low + 1;
    double step = axis_step((high - low) / 8);
    cloud->axis = (Axis){.from = floor(low / step) * step,
                         .to = ceil(high / step) * step,
                         .step = step,
                         .area = cloud->plot};
}

float sweep_screen_x(const SweepScreen *cloud, double value)
{
    return axis_position(&cloud->axis, value);
}

/* --- the hills --- */

static uint32_t bins_of(const SweepScreen *cloud)
{
    return (uint32_t)(cloud->plot.w / SWEEP_SCREEN_PITCH) + 1;
}

static uint32_t bin_of(const SweepScreen *cloud, double value)
{
    return (uint32_t)((sweep_screen_x(cloud, value) - cloud->plot.x) / SWEEP_SCREEN_PITCH);
}

/* Does every hill stay below the next row's dots and the top, with so many runs a dot? */
static bool has_room(const SweepScreen *cloud, const uint32_t *heights, uint32_t runs_a_dot)
{
    uint32_t bins = bins_of(cloud), rows = cloud->rows.count;
    for (uint32_t row = 0; row < rows; row++) {
        for (uint32_t bin = 0; bin < bins; bin++) {
            uint32_t count = heights[row * bins + bin];
            if (count == 0) continue;
            uint32_t dots = (count + runs_a_dot - 1) / runs_a_dot;
            float top = cloud->rows.items[row].base - (float)dots * SWEEP_SCREEN_PITCH;
            if (top < cloud->plot.y) return false;
            for (uint32_t above = row + 1; above < rows; above++) {
                for (uint32_t near = bin > 2 ? bin - 2 : 0; near < bins && near <= bin + 2; near++)
                    if (heights[above * bins + near] > 0 && top < cloud->rows.items[above].base + 8)
                        return false;
            }
        }
    }
    return true;
}

static void sum_up_rows(SweepScreen *cloud)
{
    const Series *measure = measure_of(cloud);
    for (uint32_t i = 0; i < cloud->rows.count; i++) {
        SweepScreenRow *row = &cloud->rows.items[i];
        const double *values = series_values(measure, i, &row->count);
        if (row->count == 0) continue;
        row->median = series_quantile(values, row->count, 0.5);
        row->low = series_quantile(values, row->count, 0.1);
        row->high = series_quantile(values, row->count, 0.9);
    }
    for (uint32_t i = 0; i < cloud->runs.count; i++) {
        const SweepScreenRun *run = &cloud->runs.items[i];
        cloud->rows.items[run->group].missing += !run->has_value;
        cloud->rows.items[run->group].failed += !run->held;
    }
}

static void place(SweepScreen *cloud)
{
    uint32_t rows = cloud->plan.groups.count, bins = bins_of(cloud);
    float step = fminf(ROW_MOST, cloud->plot.h / (float)rows);
    uint32_t *heights = mem_alloc(NULL, rows * bins * sizeof(*heights));
    array_clear(&cloud->rows);
    for (uint32_t i = 0; i < rows; i++) {
        SweepScreenRow row = {.base = rect_bottom(cloud->plot) - step * (float)i};
        row.top = row.base;
        array_push(NULL, &cloud->rows, row);
    }
    for (uint32_t i = 0; i < cloud->runs.count; i++) {
        const SweepScreenRun *run = &cloud->runs.items[i];
        if (run->has_value) heights[run->group * bins + bin_of(cloud, run->value)]++;
    }
    cloud->runs_a_dot = 1;
    while (!has_room(cloud, heights, cloud->runs_a_dot) && cloud->runs_a_dot < cloud->runs.count)
        cloud->runs_a_dot += cloud->runs_a_dot < 10 ? 1 : 5;
    memset(heights, 0, rows * bins * sizeof(*heights));
    for (uint32_t i = 0; i < cloud->runs.count; i++) {
        SweepScreenRun *run = &cloud->runs.items[i];
        if (!run->has_value) continue;
        uint32_t bin = bin_of(cloud, run->value), *height = &heights[run->group * bins + bin];
        SweepScreenRow *row = &cloud->rows.items[run->group];
        float up = ((float)(*height / cloud->runs_a_dot) + 0.5f) * SWEEP_SCREEN_PITCH;
        run->dot =
            (Point){cloud->plot.x + ((float)bin + 0.5f) * SWEEP_SCREEN_PITCH, row->base - up};
        row->top = fminf(row->top, run->dot.y);
        ++*height;
    }
    mem_free(NULL, heights, rows * bins * sizeof(*heights));
    sum_up_rows(cloud);
}

/* --- life --- */

static bool varies(const Series *series)
{
    for (uint32_t i = 1; i < series->values.count; i++) {
        if (series->values.items[i] != series->values.items[0]) return true;
    }
    return false;
}

bool sweep_screen_open(SweepScreen *cloud, SweepPlan *plan, SweepResults *results)
{
    *cloud = (SweepScreen){.plan = *plan, .results = *results};
    *plan = (SweepPlan){0};
    *results = (SweepResults){0};
    results_sort(&cloud->results);
    series_read(&cloud->series, &cloud->results, cloud->plan.groups.count);
    for (uint32_t i = 0; i < cloud->series.items.count; i++) {
        if (varies(&cloud->series.items.items[i]) && cloud->measure_count < SWEEP_SCREEN_MEASURES)
            cloud->measures[cloud->measure_count++] = i;
    }
    if (cloud->measure_count == 0) return false;
    read_runs(cloud);
    /* What is unlike the others is looked at first: one that did not hold, else the slowest. */
    for (uint32_t i = 0; i < cloud->runs.count; i++) {
        const SweepScreenRun *run = &cloud->runs.items[i],
                             *best = &cloud->runs.items[cloud->chosen];
        bool better =
            run->held != best->held ? !run->held : run->has_value && run->value > best->value;
        if (better) cloud->chosen = i;
    }
    read_why(cloud);
    return true;
}

void sweep_screen_close(SweepScreen *cloud)
{
    plan_deinit(&cloud->plan);
    results_deinit(&cloud->results);
    series_deinit(&cloud->series);
    array_deinit(NULL, &cloud->runs);
    array_deinit(NULL, &cloud->rows);
}

/* The names of the rows stand left of the scale, and the counts of runs without a value right of it. */
void sweep_screen_resize(SweepScreen *cloud, Rect area)
{
    float left = 0, right = 24;
    for (uint32_t i = 0; i < cloud->plan.groups.count; i++) {
        Text name = {0};
        sweep_group_text(&cloud->plan.groups.items[i], &name);
        left = fmaxf(left, (float)name.size * NAME_LETTER);
        text_deinit(&name);
    }
    for (uint32_t i = 0; i < cloud->runs.count; i++) {
        if (!cloud->runs.items[i].has_value) right = MISSING;
    }
    cloud->area = area;
    rect_take_left(&area, fminf(left, area.w * NAME_SHARE) + 24);
    rect_take_right(&area, right);
    rect_take_top(&area, MEDIAN);
    rect_take_bottom(&area, AXIS);
    cloud->plot = area;
    find_scale(cloud);
    place(cloud);
}

/* --- choosing --- */

static void choose(SweepScreen *cloud, uint32_t run)
{
    if (run == cloud->chosen) return;
    cloud->chosen = run;
    read_why(cloud);
}

bool sweep_screen_point(SweepScreen *cloud, Point at)
{
    float nearest = NEAR;
    uint32_t found = cloud->chosen;
    for (uint32_t i = 0; i < cloud->runs.count; i++) {
        const SweepScreenRun *run = &cloud->runs.items[i];
        float away = hypotf(run->dot.x - at.x, run->dot.y - at.y);
        if (!run->has_value || away >= nearest) continue;
        nearest = away;
        found = i;
    }
    choose(cloud, found);
    return nearest < NEAR;
}

void sweep_screen_choose_range(SweepScreen *cloud, Point a, Point b)
{
    float left = fminf(a.x, b.x), right = fmaxf(a.x, b.x);
    double span = cloud->axis.to - cloud->axis.from;
    cloud->range_from = cloud->axis.from + (double)((left - cloud->plot.x) / cloud->plot.w) * span;
    cloud->range_to = cloud->axis.from + (double)((right - cloud->plot.x) / cloud->plot.w) * span;
    cloud->has_range = right - left > NEAR;
}

const double *sweep_screen_values(const SweepScreen *cloud, uint32_t row, uint32_t *count)
{
    uint32_t all, first = 0;
    const double *values = series_values(measure_of(cloud), row, &all);
    while (cloud->has_range && first < all && values[first] < cloud->range_from) first++;
    while (cloud->has_range && all > first && values[all - 1] > cloud->range_to) all--;
    *count = all - first;
    return values + first;
}

void sweep_screen_follow(SweepScreen *cloud, const SweepScreen *before)
{
    const SweepScreenRun *chosen = &before->runs.items[before->chosen];
    const char *name = measure_of(before)->name;
    for (uint32_t i = 0; i < cloud->measure_count; i++) {
        if (strcmp(cloud->series.items.items[cloud->measures[i]].name, name) == 0)
            cloud->measure = i;
    }
    read_runs(cloud);
    for (uint32_t i = 0; i < cloud->runs.count; i++) {
        const SweepScreenRun *run = &cloud->runs.items[i];
        if (run->group == chosen->group && run->seed == chosen->seed) cloud->chosen = i;
    }
    read_why(cloud);
    cloud->has_range = before->has_range;
    cloud->range_from = before->range_from;
    cloud->range_to = before->range_to;
    sweep_screen_resize(cloud, before->area);
}

/* By value, then by number: an order of all runs. */
static bool comes_before(const SweepScreen *cloud, uint32_t a, uint32_t b)
{
    double left = cloud->runs.items[a].value, right = cloud->runs.items[b].value;
    return left != right ? left < right : a < b;
}

void sweep_screen_step(SweepScreen *cloud, int direction)
{
    uint32_t best = cloud->chosen, now = cloud->chosen;
    for (uint32_t i = 0; i < cloud->runs.count; i++) {
        if (i == now || !cloud->runs.items[i].has_value) continue;
        if (comes_before(cloud, now, i) != (direction > 0)) continue;
        bool nearer = best == now || comes_before(cloud, i, best) == (direction > 0);
        if (nearer) best = i;
    }
    choose(cloud, best);
}

void sweep_screen_next_failed(SweepScreen *cloud)
{
    for (uint32_t i = 1; i <= cloud->runs.count; i++) {
        uint32_t run = (cloud->chosen + i) % cloud->runs.count;
        if (cloud->runs.items[run].held) continue;
        choose(cloud, run);
        return;
    }
}

void sweep_screen_next_measure(SweepScreen *cloud)
{
    sweep_screen_choose_measure(cloud, (cloud->measure + 1) % cloud->measure_count);
}

void sweep_screen_choose_measure(SweepScreen *cloud, uint32_t measure)
{
    cloud->measure = measure;
    cloud->has_range = false;
    read_runs(cloud);
    sweep_screen_resize(cloud, cloud->area);
}

void sweep_screen_command(const SweepScreen *cloud, Text *out)
{
    const SweepScreenRun *run = &cloud->runs.items[cloud->chosen];
    plan_command(&cloud->plan, run->group, "run", cloud->plan.scenario, run->seed, out);
}
