/* table.c -- the results of a sweep as a table for the terminal. */
#include "sim/analysis/sweep/line.h"
#include "sim/analysis/sweep/numbers.h"
#include "sim/analysis/sweep/series.h"
#include "sim/base/text/quote.h"
#include "sim/base/text/utf8.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define LINE_WIDTH 80u
#define COLUMNS    7u  /* of numbers */
#define NAME_WIDTH 22u /* left of the bars of the histogram */
#define BINS       56u
#define HIGH       8u /* steps of a bar in one line of text */

typedef struct Table {
    const SweepGroup *groups;
    uint32_t count; /* of groups */
    uint32_t runs;
    uint32_t width;           /* of the first column */
    uint32_t widths[COLUMNS]; /* of the others, with the space before them */
} Table;

/* What follows the name of a series that could be taken for another. */
static const char *remark_of(const Series *series)
{
    if (series->is_report) return numbers_is_measure(series->name) ? " (report)" : "";
    if (strcmp(series->name, "broken") == 0) return " (invariants)";
    return strcmp(series->name, "held") == 0 || strcmp(series->name, "failed") == 0
               ? " (expectations)"
               : "";
}

/* The first cell of a row: the settings of the group, or without --vary the name of the series. */
static void row_name(const Table *table, const Series *series, uint32_t group, Text *out)
{
    Text name = {0};
    if (table->groups[0].count > 0) text_append(&name, "  ");
    else text_append(&name, "%s%s", series->name, remark_of(series));
    sweep_group_text(&table->groups[group], &name);
    quote_terminal(out, slice_of(text_chars(&name)), TERMINAL_LINE);
    text_deinit(&name);
}

/* The cell in this column of numbers; empty for a group without values. */
static void row_number(const Series *series, uint32_t group, uint32_t column, Text *out)
{
    static const double parts[COLUMNS] = {0, 0.5, 0.1, 0.9, 0.99};
    uint32_t n;
    const double *values = series_values(series, group, &n);
    text_clear(out);
    if (column == 0) text_append(out, "%u", n);
    if (column == 0 || n == 0) return;
    double value = column == COLUMNS - 1   ? values[n - 1]
                   : column == COLUMNS - 2 ? values[0]
                                           : series_quantile(values, n, parts[column]);
    if (fabs(value) < 1e10) number_append(value, out);
    else text_append(out, "%.4g", value);
}

/* A name that is too long for its column gets a line of its own. */
static void put_padded(Text *out, const Text *name, uint32_t width)
{
    uint32_t length = utf8_length(slice_of(text_chars(name)));
    if (length > width) text_append(out, "%s\n%*s", text_chars(name), (int)width, "");
    else text_append(out, "%s%*s", text_chars(name), (int)(width - length), "");
}

static void put_heading(Text *out, const Series *series)
{
    quote_terminal(out, slice_of(series->name), TERMINAL_LINE);
    text_append(out, "%s\n", remark_of(series));
}

static void put_rows(const Table *table, const Series *series, Text *out)
{
    Text cell = {0};
    if (table->groups[0].count > 0) put_heading(out, series);
    for (uint32_t i = 0; i < table->count; i++) {
        text_clear(&cell);
        row_name(table, series, i, &cell);
        put_padded(out, &cell, table->width);
        for (uint32_t column = 0; column < COLUMNS; column++) {
            row_number(series, i, column, &cell);
            if (cell.size > 0) text_append(out, "%*s", (int)table->widths[column], cell.chars);
        }
        text_append(out, "\n");
    }
    text_deinit(&cell);
}

/* One line of bars for each group, all on one scale. */
static void put_histogram(const Table *table, const Series *series, Text *out)
{
    uint32_t count = table->count;
    static const char *const bars[HIGH + 1] = {" ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
    double low = (double)INFINITY, high = -(double)INFINITY;
    for (uint32_t i = 0; i < series->values.count; i++) {
        low = fmin(low, series->values.items[i]);
        high = fmax(high, series->values.items[i]);
    }
    if (series->values.count < 2 || low == high) return;
    uint32_t *bins = mem_alloc(NULL, count * BINS * sizeof(*bins)), most = 1;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t n;
        const double *values = series_values(series, i, &n);
        for (uint32_t k = 0; k < n; k++) {
            uint32_t bin = (uint32_t)((values[k] - low) / (high - low) * BINS);
            uint32_t *here = &bins[i * BINS + (bin < BINS ? bin : BINS - 1)];
            if (++*here > most) most = *here;
        }
    }
    text_append(out, "\n");
    put_heading(out, series);
    for (uint32_t i = 0; i < count; i++) {
        Text name = {0};
        if (table->groups[0].count > 0) row_name(table, series, i, &name);
        put_padded(out, &name, NAME_WIDTH);
        text_deinit(&name);
        for (uint32_t k = 0; k < BINS; k++)
            text_append(out, "%s", bars[(bins[i * BINS + k] * HIGH + most - 1) / most]);
        text_append(out, "\n");
    }
    char left[32], right[32];
    snprintf(left, sizeof(left), "%.4g", low);
    snprintf(right, sizeof(right), "%.4g", high);
    text_append(out, "%*s%s%*s\n", (int)NAME_WIDTH, "", left, (int)(BINS - strlen(left)), right);
    mem_free(NULL, bins, count * BINS * sizeof(*bins));
}

static const Series *series_called(const SeriesList *list, const char *name)
{
    for (uint32_t i = 0; i < list->items.count; i++) {
        if (name && strcmp(list->items.items[i].name, name) == 0) return &list->items.items[i];
    }
    return list->items.count > 0 ? &list->items.items[0] : NULL;
}

/* Returns whether every run has measured this value, with the same result. */
static bool is_constant(const Table *table, const Series *series)
{
    for (uint32_t i = 1; i < series->values.count; i++) {
        if (series->values.items[i] != series->values.items[0]) return false;
    }
    return series->values.count == table->runs;
}

/* The three numbers have a row even if they are constant. */
static bool has_rows(const Table *table, const Series *series)
{
    return !is_constant(table, series) ||
           numbers_rank(series->name, series->is_report) < NUMBERS_RANK_OTHER;
}

static void put_constants(const Table *table, const SeriesList *list, Text *out)
{
    static const char start[] = "equal in all runs:";
    uint32_t column = 0;
    Text item = {0};
    for (uint32_t i = 0; i < list->items.count; i++) {
        const Series *series = &list->items.items[i];
        if (has_rows(table, series)) continue;
        double value = series->values.items[0];
        text_clear(&item);
        quote_terminal(&item, slice_of(series->name), TERMINAL_LINE);
        text_append(&item, json_is_exact_integer(value) ? " %.0f" : " %.6g", value);
        text_append(&item, "%s", remark_of(series));
        if (column == 0) text_append(out, "\n%s", start);
        else text_append(out, ",");
        if (column == 0) column = (uint32_t)strlen(start);
        uint32_t length =
            utf8_length(slice_of(text_chars(&item))) + 2; /* with a space and a comma */
        bool fits = column + length <= LINE_WIDTH;
        text_append(out, "%s %s", fits ? "" : "\n ", text_chars(&item));
        column = (fits ? column : 1) + length;
    }
    if (column > 0) text_append(out, "\n");
    text_deinit(&item);
}

static const char *const heads[COLUMNS] = {"n", "median", "p10", "p90", "p99", "min", "max"};

/* Makes each column as wide as its cells, and spreads them as far as LINE_WIDTH allows. */
static void choose_widths(Table *table, const SeriesList *list)
{
    Text cell = {0};
    uint32_t numbers = 0, gap = 3;
    for (uint32_t column = 0; column < COLUMNS; column++)
        table->widths[column] = (uint32_t)strlen(heads[column]);
    for (uint32_t i = 0; i < list->items.count; i++) {
        const Series *series = &list->items.items[i];
        for (uint32_t group = 0; group < table->count && has_rows(table, series); group++) {
            text_clear(&cell);
            row_name(table, series, group, &cell);
            uint32_t length = utf8_length(slice_of(text_chars(&cell)));
            if (length > table->width) table->width = length;
            for (uint32_t column = 0; column < COLUMNS; column++) {
                row_number(series, group, column, &cell);
                if (cell.size > table->widths[column]) table->widths[column] = cell.size;
            }
        }
    }
    for (uint32_t column = 0; column < COLUMNS; column++) numbers += table->widths[column];
    while (gap > 1 && table->width + numbers + COLUMNS * gap > LINE_WIDTH) gap--;
    for (uint32_t column = 0; column < COLUMNS; column++) table->widths[column] += gap;
    numbers += COLUMNS * gap;
    if (table->width + numbers > LINE_WIDTH)
        table->width = numbers < LINE_WIDTH ? LINE_WIDTH - numbers : 0;
    text_deinit(&cell);
}

bool results_table(const SweepResults *sorted, const SweepGroup *groups, uint32_t count,
                   const char *measure, Text *out)
{
    SeriesList list = {0};
    series_read(&list, sorted, count);
    Table table = {.groups = groups, .count = count, .runs = sorted->lines.count};
    choose_widths(&table, &list);
    text_append(out, "%*s", (int)table.width, "");
    for (uint32_t i = 0; i < COLUMNS; i++) text_append(out, "%*s", (int)table.widths[i], heads[i]);
    text_append(out, "\n");
    for (uint32_t rank = 0; rank <= NUMBERS_RANK_OTHER; rank++) {
        for (uint32_t i = 0; i < list.items.count; i++) {
            const Series *series = &list.items.items[i];
            if (numbers_rank(series->name, series->is_report) == rank && has_rows(&table, series))
                put_rows(&table, series, out);
        }
    }
    put_constants(&table, &list, out);
    const Series *drawn = series_called(&list, measure);
    if (drawn) put_histogram(&table, drawn, out);
    bool is_known = !measure || (drawn && strcmp(drawn->name, measure) == 0);
    series_deinit(&list);
    return is_known;
}
