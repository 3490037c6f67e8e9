/* series.c -- see series.h. */
#include "tests/real/fidelity/series.h"

#include "sim/base/text/text.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define TOLERANCE 0.05 /* of T */
#define ALPHA     0.01
#define ALPHA_Z   2.576 /* so many standard deviations are exceeded with that probability */

Series series_open(const char *file, const char *list)
{
    char text[200];
    const char *slash = strchr(file, '/'), *name = slash ? slash + 1 : file;
    Series series = {.file = oracle_read(file), .ours = cJSON_CreateArray()};
    const cJSON *meta = cJSON_GetObjectItem(series.file, "meta");
    series.again_file = oracle_read(slash ? "valkey9/again" : "again");
    series.again = cJSON_GetObjectItem(series.again_file, name);
    series.runs = cJSON_GetObjectItem(series.file, list);
    series.profile = oracle_profile(series.file);
    series.is_valkey = strncmp(series.profile, "valkey", 6) == 0;
    series.timeout_ms = (uint32_t)oracle_number(meta, "node_timeout_ms");
    series.primaries = (uint32_t)oracle_number(meta, "masters");
    series.replicas = (uint32_t)oracle_number(meta, "replicas_per_master");
    bool is_part = strcmp(list, "runs") != 0;
    snprintf(text, sizeof(text), "%s%s%s (%s)", file, is_part ? ": " : "", is_part ? list : "",
             series.profile);
    report_heading(text);
    return series;
}

void series_close(Series *series)
{
    cJSON_Delete(series->file);
    cJSON_Delete(series->again_file);
    cJSON_Delete(series->ours);
}

void series_add_run(Series *series)
{
    cJSON_InsertItemInArray(series->ours, 0, cJSON_CreateObject());
}

void series_note(Series *series, const char *key, double value)
{
    cJSON_AddNumberToObject(cJSON_GetArrayItem(series->ours, 0), key, value);
}

/* --- verdicts --- */

static void add_runs(Samples *samples, const cJSON *runs, const char *key)
{
    const cJSON *run;
    cJSON_ArrayForEach(run, runs)
    {
        const cJSON *value = cJSON_GetObjectItem(run, key);
        if (cJSON_IsNumber(value)) samples_add(samples, value->valuedouble);
    }
}

static double share_of(const Samples *samples)
{
    uint32_t above = 0;
    for (uint32_t i = 0; i < samples->values.count; i++) above += samples->values.items[i] > 0;
    return samples->values.count > 0 ? (double)above / samples->values.count : 0;
}

/* "2978 ms (n=16)" */
static void append_figure(Samples *samples, Verdict verdict, Text *out)
{
    if (verdict == VERDICT_SHARE) text_append(out, "%.0f %%", 100 * share_of(samples));
    else text_append(out, "%.0f%s", samples_median(samples), verdict == VERDICT_EQUAL ? "" : " ms");
    text_append(out, " (n=%u)", samples->values.count);
}

/* The test of two proportions. */
static bool shares_agree(const Samples *real, const Samples *ours)
{
    double a = real->values.count, b = ours->values.count;
    double all = (share_of(real) * a + share_of(ours) * b) / (a + b);
    return fabs(share_of(real) - share_of(ours)) <=
           ALPHA_Z * sqrt(all * (1 - all) * (1 / a + 1 / b));
}

static bool agree(const Series *series, Verdict verdict, Samples *real, Samples *ours)
{
    if (ours->values.count == 0) return false;
    double apart = fabs(samples_median(ours) - samples_median(real));
    bool is_close = apart <= TOLERANCE * series->timeout_ms;
    switch (verdict) {
    case VERDICT_TIMES: return is_close && samples_ks(real, ours) > ALPHA;
    case VERDICT_MEDIAN: return is_close;
    case VERDICT_RANGE: /* the median has sorted them */
        return samples_median(ours) >= real->values.items[0] &&
               samples_median(ours) <= real->values.items[real->values.count - 1];
    case VERDICT_EQUAL: return apart == 0;
    case VERDICT_SHARE: return shares_agree(real, ours);
    }
    return false;
}

static void compare(const Series *series, const Figure *figure, FidelityReport *report)
{
    static const char *const wanted[] = {[VERDICT_TIMES] = "median within 5% of T, KS p > 0.01",
                                         [VERDICT_MEDIAN] = "median within 5% of T",
                                         [VERDICT_RANGE] = "median within the measured range",
                                         [VERDICT_EQUAL] = "equal medians",
                                         [VERDICT_SHARE] = "equal shares, p > 0.01"};
    Samples real = {0}, ours = {0};
    Text left = {0}, right = {0};
    add_runs(&real, series->runs, figure->key);
    uint32_t count = real.values.count;
    if (count == 0) return;
    append_figure(&real, figure->verdict, &left);
    add_runs(&real, series->again, figure->key);
    if (real.values.count > count) {
        text_append(&left, ", ");
        append_figure(&real, figure->verdict, &left);
    }
    add_runs(&ours, series->ours, figure->key);
    append_figure(&ours, figure->verdict, &right);
    if (figure->verdict == VERDICT_TIMES) text_append(&right, " p=%.3f", samples_ks(&real, &ours));
    report_row(report, figure->name, text_chars(&left), text_chars(&right),
               agree(series, figure->verdict, &real, &ours), wanted[figure->verdict]);
    text_deinit(&left);
    text_deinit(&right);
    samples_deinit(&real);
    samples_deinit(&ours);
}

void series_compare(const Series *series, const Figure *figures, uint32_t count,
                    FidelityReport *report)
{
    for (uint32_t i = 0; i < count; i++) compare(series, &figures[i], report);
}
