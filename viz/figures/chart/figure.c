/* figure.c -- chooses the form of the chart figure, and reads the results that it shows as bars; see figure.h. */
#include "viz/figures/chart/figure.h"

#include "sim/trace/record.h"
#include "viz/figures/chart/bars.h"
#include "viz/figures/chart/chart.h"
#include "viz/figures/diagram/numbers.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define EXACT_MAX 10000.0 /* larger results are shown rounded, as in a lesson's text */

typedef struct Result {
    Bar bar;
    uint64_t seq;     /* number of the result's REPORT record; 0 if not reported yet */
    const char *unit; /* unit of bar.value, for the axis */
} Result;

static Result parse_result(FigureText value, uint64_t seq)
{
    Result result = {.bar.text = value, .seq = seq};
    char *text = result.bar.text.chars, *end;
    double number = strtod(text, &end);
    SimSpan span;
    Error error;
    if (end != text && *end == 0 && isfinite(number)) {
        result.bar.value = fmax(number, 0);
        if (number >= EXACT_MAX) snprintf(text, OBJECT_TEXT_SIZE, "%s", rounded_text(number).chars);
        else if (number >= 1000)
            snprintf(text, OBJECT_TEXT_SIZE, "%s", count_text((uint64_t)llround(number)).chars);
        else snprintf(text, OBJECT_TEXT_SIZE, "%.3g", number);
    } else if (end != text && strcmp(end, "%") == 0 && isfinite(number)) {
        result.bar.value = fmax(number, 0);
        result.unit = "%";
    } else if (text[0] == '$') {
        number = strtod(text + 1, &end);
        result.bar.value = *end == 0 && isfinite(number) ? fmax(number, 0) : 0;
    } else if (text_parse_span(text, &span, &error)) {
        result.bar.value = (double)span / (double)SIM_SEC;
        result.unit = "s";
        snprintf(text, OBJECT_TEXT_SIZE, "%s", rounded_span_text(span).chars);
    }
    return result;
}

/* Returns the last result that the script has reported under `name`, up to record `until`. */
static Result result_of(const FigureInput *input, TraceText name, uint64_t until)
{
    TraceRecord record;
    Records records = records_between(&input->index->records, TRACE_REPORT, 0, until);
    while (records_take_last(&records, &record)) {
        TraceText other = record.u.REPORT.name;
        if (other.size == name.size && name.size > 0 &&
            memcmp(other.chars, name.chars, name.size) == 0)
            return parse_result(figure_text(record.u.REPORT.value), record.seq);
    }
    return (Result){0};
}

static void use_milliseconds(Bars *bars)
{
    bars->unit = "ms";
    bars->most *= 1000;
    bars->limit *= 1000;
    for (uint32_t row = 0; row < bars->row_count; row++) {
        for (uint32_t i = 0; i < BAR_SERIES_MAX; i++) bars->rows[row].bars[i].value *= 1000;
    }
}

/* Stacks the results of a row into one bar. Its text is their sum, or "a + b = c" for two parts in a wide area. */
static Bar stacked_bar(const FigureInput *input, const Bar parts[BAR_SERIES_MAX], const char *unit)
{
    Bar bar = {.value = parts[0].value + parts[1].value + parts[2].value,
               .text = parts[0].text,
               .part = parts[1].value,
               .tail = parts[2].value};
    if (bar.part + bar.tail <= 0) return bar;
    bar.is_harm = parts[1].is_harm;
    snprintf(bar.text.chars, OBJECT_TEXT_SIZE, "%.9g%s", bar.value, unit ? unit : "");
    FigureText sum = parse_result(bar.text, 0).bar.text;
    if (figure_is_narrow(input) || parts[2].text.chars[0]) bar.text = sum;
    else
        snprintf(bar.text.chars, OBJECT_TEXT_SIZE, "%.12s + %.12s = %.12s", parts[0].text.chars,
                 parts[1].text.chars, sum.chars);
    return bar;
}

static void stack_series(Bars *bars, const FigureInput *input)
{
    memcpy(bars->stack, bars->series, sizeof(bars->stack));
    bars->series_count = 0;
    for (uint32_t i = 0; i < bars->row_count; i++)
        bars->rows[i].bars[0] = stacked_bar(input, bars->rows[i].bars, bars->unit);
}

/* Fills in the bars from the figure's options. `show` lists the names of the script's results, row by row. */
static void read_bars(Bars *bars, const FigureInput *input)
{
    TraceText text, name;
    bool is_stacked = figure_option(input, "stack", 1, &text);
    while (bars->series_count < BAR_SERIES_MAX &&
           figure_option(input, is_stacked ? "stack" : "series", bars->series_count, &text))
        bars->series[bars->series_count++] = figure_text(text);
    uint32_t width = bars->series_count > 0 ? bars->series_count : 1;
    for (uint32_t i = 0; i < BAR_ROWS_MAX * width && figure_option(input, "show", i, &name); i++) {
        BarRow *row = &bars->rows[i / width];
        if (i % width == 0) {
            row->label =
                figure_text(figure_option(input, "labels", i / width, &text) ? text : name);
            HostId host = figure_host_named(input, trace_text(row->label.chars));
            row->shard = model_shard_of(input->model, host);
            row->is_node = row->shard != SHARD_NONE;
            if (row->is_node) row->node = figure_node_look(input->model, host);
            bars->row_count++;
        }
        Result now = result_of(input, name, input->model->state.seq);
        Result last = result_of(input, name, input->end.seq);
        if (!now.seq && !last.seq) now.bar.text = figure_text(trace_text("not reported"));
        now.bar.is_harm = figure_lists(input, "harm", figure_text(name).chars) ||
                          figure_lists(input, "harm", bars->series[i % width].chars);
        row->bars[i % width] = now.bar;
        bars->most = fmax(bars->most, last.bar.value);
        if (last.unit) bars->unit = last.unit;
    }
    uint32_t number;
    if (figure_number(input, "limit", UINT32_MAX, &number)) bars->limit = number;
    if (figure_option(input, "goal", 0, &text)) {
        Bar goal = parse_result(figure_text(text), 0).bar;
        bars->limit = goal.value;
        bars->goal = goal.text;
    }
    if (figure_number(input, "max", UINT32_MAX, &number)) bars->most = fmax(bars->most, number);
    bars->most = fmax(bars->most, bars->limit);
    if (bars->unit && strcmp(bars->unit, "s") == 0 && bars->most < 1) use_milliseconds(bars);
    if (is_stacked) stack_series(bars, input);
}

void chart_figure_draw(Diagram *diagram, const FigureInput *input)
{
    TraceText first;
    if (figure_lists(input, "show", "percentiles")) {
        chart_draw_percentiles(diagram, input);
        return;
    }
    if (!figure_option(input, "show", 0, &first) || chart_is_measure(first)) {
        chart_draw_measures(diagram, input);
        return;
    }
    Bars bars = {0};
    read_bars(&bars, input);
    Rect area = figure_title(diagram, input, NULL);
    TraceText x_name;
    if (figure_option(input, "over", 0, &x_name))
        chart_draw_curve(diagram, &bars, figure_text(x_name).chars, area);
    else bars_draw(diagram, &bars, area);
}

Cue chart_figure_cue(const FigureInput *input, const TraceRecord *record)
{
    bool is_shown = record->type == TRACE_REPORT &&
                    figure_lists(input, "show", figure_text(record->u.REPORT.name).chars);
    return is_shown ? CUE_MESSAGE : CUE_NONE;
}
