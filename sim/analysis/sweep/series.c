/* series.c -- see series.h. */
#include "sim/analysis/sweep/series.h"

#include "sim/analysis/sweep/line.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

static Series *find(SeriesList *list, const char *name, bool is_report, uint32_t groups)
{
    for (uint32_t i = 0; i < list->items.count; i++) {
        Series *series = &list->items.items[i];
        if (series->is_report == is_report && strcmp(series->name, name) == 0) return series;
    }
    Series series = {.is_report = is_report, .groups = groups};
    series.name = sweep_copy_text(name, strlen(name));
    series.ends = mem_alloc(NULL, groups * sizeof(*series.ends));
    array_push(NULL, &list->items, series);
    return &list->items.items[list->items.count - 1];
}

static void take(SeriesList *list, const cJSON *line, bool is_report, uint32_t group,
                 uint32_t groups)
{
    const cJSON *value, *units = is_report ? cJSON_GetObjectItemCaseSensitive(line, "units") : NULL;
    cJSON_ArrayForEach(value,
                       cJSON_GetObjectItemCaseSensitive(line, is_report ? "reports" : "measures"))
    {
        if (!cJSON_IsNumber(value)) continue;
        Series *series = find(list, value->string, is_report, groups);
        array_push(NULL, &series->values, value->valuedouble);
        series->ends[group] = series->values.count;
        series->in_seconds += strcmp(json_text(units, value->string), "s") == 0;
    }
}

static int by_value(const void *left, const void *right)
{
    double a = *(const double *)left, b = *(const double *)right;
    return (a > b) - (a < b);
}

/* Groups without a value end where the one before them ends. */
static void sort_groups(Series *series)
{
    uint32_t from = 0;
    for (uint32_t group = 0; group < series->groups; group++) {
        if (series->ends[group] < from) series->ends[group] = from;
        uint32_t count = series->ends[group] - from;
        if (count > 1) qsort(series->values.items + from, count, sizeof(double), by_value);
        from = series->ends[group];
    }
}

void series_read(SeriesList *list, const SweepResults *sorted, uint32_t groups)
{
    for (int turn = 1; turn >= 0; turn--) { /* reports, then the measures of all runs */
        for (uint32_t i = 0; i < sorted->lines.count; i++) {
            const SweepLine *line = &sorted->lines.items[i];
            cJSON *root = json_parse(line->chars);
            take(list, root, turn, line->group, groups);
            cJSON_Delete(root);
        }
    }
    for (uint32_t i = 0; i < list->items.count; i++) sort_groups(&list->items.items[i]);
}

void series_deinit(SeriesList *list)
{
    for (uint32_t i = 0; i < list->items.count; i++) {
        Series *series = &list->items.items[i];
        mem_free(NULL, series->name, strlen(series->name) + 1);
        mem_free(NULL, series->ends, series->groups * sizeof(*series->ends));
        array_deinit(NULL, &series->values);
    }
    array_deinit(NULL, &list->items);
}

const double *series_values(const Series *series, uint32_t group, uint32_t *count)
{
    uint32_t from = group > 0 ? series->ends[group - 1] : 0;
    *count = series->ends[group] - from;
    return series->values.items + from;
}

double series_quantile(const double *values, uint32_t count, double part)
{
    double place = ceil(part * count);
    return values[place < 1 ? 0 : (uint32_t)place - 1];
}
