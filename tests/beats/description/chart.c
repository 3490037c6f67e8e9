/* chart.c -- the sentences that describe the chart figure, with their predicates; see sentence.h. */
#include "sim/analysis/metrics/metrics.h"
#include "tests/beats/description/reading.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

/* --- reported results --- */

/* Reads the number of a text such as "1,200", "$30", "45%", "0.9 ms" or "2min". Times are in seconds. */
static double number_in(const char *text)
{
    char plain[SENTENCE_TEXT], *unit;
    size_t size = 0;
    for (; *text && size + 1 < sizeof(plain); text++) {
        if (!strchr("$, ", *text)) plain[size++] = *text;
    }
    plain[size] = '\0';
    double number = strtod(plain, &unit);
    return number * (strcmp(unit, "ns") == 0   ? 1e-9
                     : strcmp(unit, "us") == 0 ? 1e-6
                     : strcmp(unit, "ms") == 0 ? 1e-3
                     : unit[0] == 'm'          ? 60
                                               : 1);
}

static double reported(const Sentence *sentence, TraceText name)
{
    TraceRecord record;
    for (Records all = sentence_records(sentence, TRACE_REPORT);
         records_take_last(&all, &record);) {
        if (trace_text_equal(record.u.REPORT.name, name))
            return number_in(figure_text(record.u.REPORT.value).chars);
    }
    return (double)NAN;
}

/* The bars that the script has asked for, with the results that it has reported. */
typedef struct Result {
    FigureText label, series;
    double value;
} Result;

static bool read_result(const Sentence *sentence, uint32_t index, Result *result)
{
    FigureInput options = reading_options(sentence);
    TraceText text, name;
    uint32_t series = 0, parts = 0;
    while (figure_option(&options, "series", series, &text)) series++;
    while (figure_option(&options, "stack", parts, &text)) parts++;
    if (parts == 0) parts = 1;
    if (!figure_option(&options, "show", index * parts, &name)) return false;
    *result = (Result){
        figure_text(figure_option(&options, "labels", series > 0 ? index / series : index, &text)
                        ? text
                        : name),
        .value = reported(sentence, name)};
    if (series > 0 && figure_option(&options, "series", index % series, &text))
        result->series = figure_text(text);
    for (uint32_t i = 1; i < parts && figure_option(&options, "show", index * parts + i, &name);
         i++) {
        double part = reported(sentence, name);
        if (!isnan(part)) result->value = fmax(result->value, 0) + part;
    }
    return true;
}

/* `name` is a quoted label, which a quoted series may follow. Returns NAN if the bar has no result. */
static double value_of(const Sentence *sentence, const char *name)
{
    Sentence fields = {.state = sentence->state};
    Result result;
    if (!sentence_match(&fields, "\"*\", \"*\"", name) && !sentence_match(&fields, "\"*\"", name))
        return (double)NAN;
    for (uint32_t i = 0; read_result(sentence, i, &result); i++) {
        if (strcmp(result.label.chars, fields.texts[0]) == 0 &&
            strcmp(result.series.chars, fields.texts[1]) == 0)
            return result.value;
    }
    return (double)NAN;
}

static bool is_rounded(const char *text, double value)
{
    const char *sum = strchr(text, '=');
    double stated = number_in(sum ? sum + 1 : text);
    if (isnan(value)) return strcmp(text, "not reported") == 0;
    return reading_is_near(stated, value, strstr(text, "ms") ? 5e-5 : 0.05) ||
           (stated >= 3 && stated < 10 && fabs(stated - value) <= 0.5) ||
           (strstr(text, "ms") && fabs(stated - value) <= 5e-4 && stated >= 3e-3);
}

static bool bar_is(const Sentence *sentence)
{
    Text name = {0};
    text_append(&name, "\"%s\"", sentence->texts[0]);
    bool holds = is_rounded(sentence->texts[1], value_of(sentence, name.chars));
    text_deinit(&name);
    return holds;
}

static bool curve_passes(const Sentence *sentence)
{
    enum { STARTS, RISES, FALLS, STAYS };
    Result point, before = {.value = (double)NAN};
    for (uint32_t i = 0; read_result(sentence, i, &point); i++, before = point) {
        if (strcmp(point.label.chars, sentence->texts[1]) != 0) continue;
        uint32_t verb = isnan(before.value)          ? STARTS
                        : point.value < before.value ? FALLS
                        : point.value > before.value ? RISES
                                                     : STAYS;
        return is_rounded(sentence->texts[0], point.value) &&
               (verb == sentence->choices[0] || verb == STAYS);
    }
    return false;
}

static bool has_line(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    TraceText text;
    return figure_option(&options, sentence->choices[0] == 0 ? "goal" : "limit", 0, &text) &&
           is_rounded(sentence->texts[0], number_in(figure_text(text).chars));
}

static bool is_curve(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    return figure_lists(&options, "over", sentence->texts[0]);
}

static bool adds_up(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    TraceText part;
    uint32_t count = 0;
    while (figure_option(&options, "stack", count, &part) &&
           strstr(sentence->texts[0], figure_text(part).chars))
        count++;
    return count > 1 && !figure_option(&options, "stack", count, &part);
}

/* --- measures over time --- */

/* The time axis begins at the option `since`, or else with the first request, on a tick of the metrics. */
static SimTime time_at(const Sentence *sentence, double seconds)
{
    const Metrics *metrics = sentence->checker->index->measure;
    FigureInput options = reading_options(sentence);
    SimSpan tick = metrics_tick(metrics);
    Moment since;
    SimTime last;
    if (!figure_since(&options, &since) &&
        (!metrics_active(metrics, &since.time, &last) || since.time > options.end.time))
        since = options.scene;
    return ((since.time + tick - 1) / tick + (SimSpan)llround(seconds * SIM_SEC / (double)tick)) *
           tick;
}

typedef enum Measure { THROUGHPUT, ERRORS, REDIRECTS, LATENCY } Measure;

static double measured(const Sentence *sentence, SimTime from, SimSpan span)
{
    const Metrics *metrics = sentence->checker->index->measure;
    FigureInput options = reading_options(sentence);
    MetricsRow all = metrics_row(metrics, METRIC_ALL, 0, from, from + span);
    uint64_t count = sentence->choices[0] == ERRORS ? all.failed : all.moved + all.asked;
    if (sentence->choices[0] == LATENCY) return (double)all.p50 / SIM_MS;
    if (sentence->choices[0] == THROUGHPUT) count = 0;
    for (uint32_t host = 0;
         sentence->choices[0] == THROUGHPUT && host < sentence->state->hosts.count; host++) {
        if (figure_has_node(&options, host))
            count += metrics_row(metrics, METRIC_NODE, host, from, from + span).operations;
    }
    return (double)count * SIM_SEC / (double)span;
}

/* A column covers a tick, or twice as long, or four times, and so on. One of these must have the stated value. */
static bool measure_passes(const Sentence *sentence)
{
    enum { STARTS, RISES, FALLS, ENDS };
    SimTime start = time_at(sentence, 0), from = time_at(sentence, sentence->numbers[1]),
            now = sentence->checker->model->time;
    for (SimSpan span = metrics_tick(sentence->checker->index->measure); from + span <= now;
         span *= 2) {
        double value = measured(sentence, from, span);
        uint32_t verb = sentence->choices[1];
        bool has_direction = verb == STARTS || (verb == ENDS && from + 2 * span > now);
        for (SimTime earlier = start; !has_direction && verb != ENDS && earlier < from;
             earlier += span)
            has_direction = verb == RISES ? measured(sentence, earlier, span) < value
                                          : measured(sentence, earlier, span) > value;
        if (has_direction && reading_is_near(sentence->numbers[0], value, value < 3 ? 0.051 : 0.51))
            return true;
    }
    return false;
}

static bool counts_total(const Sentence *sentence)
{
    SimTime from = time_at(sentence, 0), now = sentence->checker->model->time;
    MetricsRow all = now > from
                         ? metrics_row(sentence->checker->index->measure, METRIC_ALL, 0, from, now)
                         : (MetricsRow){0};
    return sentence->numbers[0] ==
           (double)(sentence->choices[0] == 0 ? all.failed : all.moved + all.asked);
}

/* `argument` is the number field with the highest value; the first has the lowest. */
static bool measure_spans(const Sentence *sentence)
{
    SimTime start = time_at(sentence, 0), now = sentence->checker->model->time;
    for (SimSpan span = metrics_tick(sentence->checker->index->measure); start + span <= now;
         span *= 2) {
        double lowest = HUGE_VAL, highest = 0;
        for (SimTime from = start; from + span <= now; from += span) {
            double value = measured(sentence, from, span);
            lowest = fmin(lowest, value);
            highest = fmax(highest, value);
        }
        if (reading_is_near(sentence->numbers[0], lowest, lowest < 3 ? 0.051 : 0.51) &&
            reading_is_near(sentence->numbers[sentence->argument], highest,
                            highest < 3 ? 0.051 : 0.51))
            return true;
    }
    return false;
}

/* Whether a node has served requests in a column. It stands for its whole shard. */
static bool has_served(const Sentence *sentence, HostId host, SimTime from, SimSpan span)
{
    const Checker *checker = sentence->checker;
    for (uint32_t other = 0; other < sentence->state->hosts.count; other++) {
        if (model_shard_of(checker->model, other) == model_shard_of(checker->model, host) &&
            metrics_row(checker->index->measure, METRIC_NODE, other, from, from + span).operations >
                0)
            return true;
    }
    return false;
}

/* The bits of the second choice say whether the nodes serve in the first column, and in the last. */
static bool serve_requests(const Sentence *sentence)
{
    SimTime now = sentence->checker->model->time, start = time_at(sentence, 0);
    for (SimSpan span = metrics_tick(sentence->checker->index->measure); start + span <= now;
         span *= 2) {
        SimTime last = start + ((now - start) / span - 1) * span;
        uint32_t count = 0;
        for (uint32_t i = 0; i < sentence->hosts[0].count; i++) {
            HostId host = sentence->hosts[0].items[i];
            count += sentence->choices[1] == (has_served(sentence, host, start, span) ? 1U : 0U) +
                                                 (has_served(sentence, host, last, span) ? 2U : 0U);
        }
        if (count == sentence->hosts[0].count) return true;
    }
    return false;
}

static bool has_mark(const Sentence *sentence)
{
    SimTime start = time_at(sentence, 0);
    TraceRecord record;
    uint32_t count;
    const Annotation *events = metrics_annotations(sentence->checker->index->measure, &count);
    for (uint32_t i = 0; i < count; i++) {
        SimTime now = sentence->checker->model->time, end = events[i].to < now ? events[i].to : now;
        if (strncmp(events[i].text, sentence->texts[0], strcspn(sentence->texts[0], " ")) == 0 &&
            fabs((double)clock_since(events[i].from, start) / SIM_SEC - sentence->numbers[0]) <
                0.051 &&
            (!sentence->argument ||
             fabs((double)clock_since(end, start) / SIM_SEC - sentence->numbers[1]) < 0.051))
            return true;
    }
    for (Records all = sentence_records(sentence, TRACE_REPORT);
         records_take_last(&all, &record);) {
        if (trace_text_equal(record.u.REPORT.name, trace_text(sentence->texts[0])) &&
            fabs((double)clock_since(record.time, start) / SIM_SEC - sentence->numbers[0]) < 0.051)
            return true;
    }
    return false;
}

/* At most `rank` percent of the requests are faster than `ms`, and at least that share is as fast. */
static bool is_percentile(const Sentence *sentence, uint32_t rank, double ms)
{
    FigureInput options = reading_options(sentence);
    uint32_t total = 0, faster = 0, as_fast = 0;
    WorkloadRequest request;
    Moment since;
    if (!figure_since(&options, &since)) since = options.scene;
    for (uint64_t seq = sentence->state->seq;
         reading_take_request(sentence, &seq, &request) && seq >= since.seq;) {
        if (!request.is_ok || !figure_has_actor(&options, request.client)) continue;
        total++;
        faster += (double)request.took / SIM_MS < ms - 0.0051;
        as_fast += (double)request.took / SIM_MS < ms + 0.0051;
    }
    return faster * 100 < rank * total && as_fast * 100 >= rank * total;
}

static bool has_percentiles(const Sentence *sentence)
{
    const double *ms = sentence->numbers;
    return is_percentile(sentence, 1, ms[0]) && is_percentile(sentence, 50, ms[1]) &&
           is_percentile(sentence, 99, ms[2]) && is_percentile(sentence, 100, ms[3]);
}

static bool has_percentile(const Sentence *sentence)
{
    return is_percentile(sentence, (uint32_t)sentence->numbers[0], sentence->numbers[1]);
}

#define MEASURE "The (throughput|error rate|redirect rate|median latency) "
#define TREND   MEASURE "(starts with|rises to|falls to|ends with) # (a second|ms)"

const SentencePattern chart_sentences[] = {
    {"This is a (bar chart|chart over time).", sentence_is_of_kind, FIGURE_CHART},
    {"Each bar adds up *.", adds_up, 0},
    {"\"*\" is marked at # s.", has_mark, false},
    {"\"*\" is marked from # s to # s.", has_mark, true},
    {"\"*\" is *.", bar_is, 0},
    {"A line marks the (goal|limit): *.", has_line, 0},
    {"This is a curve over \"*\".", is_curve, 0},
    {"It (starts with|rises to|falls to|stays at) * at *.", curve_passes, 0},
    {MEASURE "stays at # (a second|ms).", measure_spans, 0},
    {MEASURE "varies between # and # (a second|ms).", measure_spans, 1},
    {TREND ".", measure_passes, 0},
    {TREND " at # s.", measure_passes, 0},
    {"The chart counts # (error|redirect)(s|).", counts_total, 0},
    {"The chart counts no (error|redirect)s.", counts_total, 0},
    {"@ (serves|serve) requests (only in between|at the start, but not at the end|at the end, but "
     "not at the start|at the start and at the end).",
     serve_requests, 0},
    {"Of 100 columns sorted by latency, the first is # ms, the median # ms, the 99th # ms and the "
     "last # ms.",
     has_percentiles, 0},
    {"The columns stay flat up to number #, which is # ms.", has_percentile, 0},
    {0}};
