/* numbers.c -- see numbers.h. Values have at most six decimals, so that they are the same everywhere. */
#include "sim/analysis/sweep/numbers.h"

#include "sim/analysis/export/json.h"
#include "sim/analysis/facts/run_facts.h"
#include "sim/analysis/metrics/impact.h"
#include "sim/analysis/metrics/metrics.h"
#include "sim/analysis/sweep/results.h"
#include "sim/base/mem.h"
#include "sim/trace/record.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

static void free_number(const RunNumber *number)
{
    mem_free(NULL, number->name, strlen(number->name) + 1);
    if (number->text) mem_free(NULL, number->text, number->text_size + 1);
}

static void add(RunNumbers *numbers, const char *name, double value, const Text *text,
                bool is_report)
{
    RunNumber number = {.name = sweep_copy_text(name, strlen(name)),
                        .value = fabs(value) < 1e9 ? round(value * 1e6) / 1e6 : value,
                        .is_report = is_report};
    if (text) {
        number.text = sweep_copy_text(text_chars(text), text->size);
        number.text_size = text->size;
    }
    /* What is told twice counts the last time, and stands where that was told. */
    const RunNumber *old = numbers_find_exact(numbers, name, is_report);
    if (old) {
        free_number(old);
        array_remove(&numbers->items, (uint32_t)(old - numbers->items.items));
    }
    array_push(NULL, &numbers->items, number);
}

/* "1.62 s" is 1.62, "7" is 7, anything else stays a text. So does an integer that a JSON number
 * cannot hold. */
void numbers_add_report(RunNumbers *numbers, const TraceRecord *record)
{
    const TraceREPORT *report = &record->u.REPORT;
    Text name = {0}, value = {0};
    Error err = {{0}};
    SimSpan span;
    char *rest;
    text_append_bytes(&name, report->name.chars, report->name.size);
    text_append_bytes(&value, report->value.chars, report->value.size);
    double number = strtod(text_chars(&value), &rest);
    int64_t integer;
    bool is_inexact = slice_integer((Slice){value.chars, value.size}, &integer) &&
                      (integer > JSON_INTEGER_MAX || integer < -JSON_INTEGER_MAX);
    bool is_text = is_inexact || strlen(text_chars(&value)) < value.size;
    bool is_number = !is_text && value.size > 0 && *rest == '\0' && isfinite(number);
    bool is_duration = !is_text && !is_number && text_parse_span(text_chars(&value), &span, &err);
    if (!is_text && !is_number) number = is_duration ? (double)span / 1e9 : 0;
    add(numbers, text_chars(&name), number, is_number || is_duration ? NULL : &value, true);
    numbers->items.items[numbers->items.count - 1].is_duration = is_duration;
    text_deinit(&name);
    text_deinit(&value);
}

static void add_measure(RunNumbers *numbers, const char *name, double value)
{
    add(numbers, name, value, NULL, false);
}

/* What clients got, if there were some that worked; names and meaning as in docs/reference/metrics.md. */
static void add_clients(RunNumbers *numbers, const Metrics *measure, const RunEnd *end)
{
    SimTime from, active;
    MetricsRow all = metrics_row(measure, METRIC_ALL, 0, 0, SIM_TIME_NEVER);
    if (!metrics_active(measure, &from, &active)) return;
    add_measure(numbers, "operations", (double)all.operations);
    add_measure(numbers, "operations_failed", (double)all.failed);
    add_measure(numbers, "operations_pending", (double)all.pending);
    add_measure(numbers, "p50_ms", (double)all.p50 / 1e6);
    add_measure(numbers, "p99_ms", (double)all.p99 / 1e6);
    add_measure(numbers, "without_service_s", (double)all.without_service / 1e9);
    if (metrics_has_lag(measure)) add_measure(numbers, "lag_ms", (double)all.lag / 1e6);
    add_measure(numbers, "moved", (double)all.moved);
    add_measure(numbers, "asked", (double)all.asked);
    if (end->has_lost) add_measure(numbers, "lost", (double)end->lost);
}

/* Both measures count elections, so a TAKEOVER is in neither. */
static void add_failovers(RunNumbers *numbers, const Failovers *failovers)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < failovers->promotions.count; i++) {
        const Promotion *promotion = &failovers->promotions.items[i];
        if (promotion->kind == FAILOVER_TAKEOVER || count++ > 0) continue;
        if (promotion->began != SIM_TIME_NEVER)
            add_measure(numbers, "failover", (double)(promotion->time - promotion->began) / 1e9);
    }
    add_measure(numbers, "failovers", count);
}

static void add_impact(RunNumbers *numbers, const Metrics *measure)
{
    ClientImpact impact = impact_of(measure, SIM_TIME_NEVER);
    add_measure(numbers, "unserved_s", (double)(impact.unserved / SIM_US) / 1e6);
    if (impact.has_requests) {
        add_measure(numbers, "outage_s", (double)impact.outage / 1e9);
        add_measure(numbers, "outage_open", impact.is_open);
    }
    if (!impact.knows_writes) return;
    add_measure(numbers, "discarded", (double)impact.discarded);
    add_measure(numbers, "at_risk", (double)impact.at_risk);
    if (!impact.knows_keys) return;
    add_measure(numbers, "lost_keys", (double)impact.lost_keys);
    add_measure(numbers, "keys_at_risk", (double)impact.keys_at_risk);
}

/* How much a record is worth a look; 0: not more than any other. */
static int interest_of(const TraceRecord *record)
{
    if (record->type == TRACE_EXPECT && !record->u.EXPECT.held) return 3;
    if (record->type == TRACE_VOTE_REFUSED || record->type == TRACE_ELECTION_EXPIRED) return 2;
    return record->type == TRACE_ELECTION_WON;
}

SimTime numbers_read(RunNumbers *numbers, const Trace *trace, const RunEnd *end)
{
    SimTime moment = trace_end(trace);
    int interest = 0;
    uint32_t expectations[2] = {0}; /* indexed by whether they held */
    Metrics *measure = end->metrics ? end->metrics : metrics_create_totals();
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (interest_of(&record) > interest) {
            interest = interest_of(&record);
            moment = record.time;
        }
        if (record.type == TRACE_EXPECT) expectations[record.u.EXPECT.held]++;
        metrics_take(measure, trace, &record);
        if (record.type == TRACE_REPORT) numbers_add_report(numbers, &record);
    }
    metrics_read(measure, trace);
    add_failovers(numbers, &metrics_facts(measure)->failovers);
    add_measure(numbers, "down", (double)metrics_down(measure, 0, SIM_TIME_NEVER) / 1e9);
    add_measure(numbers, "simulated", (double)trace_end(trace) / 1e9);
    add_measure(numbers, "events", (double)end->events);
    add_measure(numbers, "bus_bytes", (double)end->bus_bytes);
    add_measure(numbers, "held", expectations[true]);
    add_measure(numbers, "failed", expectations[false]);
    add_measure(numbers, "broken", end->broken);
    add_clients(numbers, measure, end);
    add_impact(numbers, measure);
    if (!end->metrics) metrics_destroy(measure);
    return moment;
}

void numbers_deinit(RunNumbers *numbers)
{
    for (uint32_t i = 0; i < numbers->items.count; i++) free_number(&numbers->items.items[i]);
    array_deinit(NULL, &numbers->items);
}

bool numbers_is_measure(const char *name)
{
    /* clang-format off */
    static const char *const names[] = {
        "failover", "failovers", "down", "simulated", "events", "bus_bytes", "held", "failed", "broken", "operations",
        "operations_failed", "operations_pending", "p50_ms", "p99_ms", "without_service_s", "lag_ms", "moved", "asked",
        "lost", "unserved_s", "outage_s", "outage_open", "discarded", "at_risk", "lost_keys", "keys_at_risk"};
    /* clang-format on */
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++)
        if (strcmp(names[i], name) == 0) return true;
    return false;
}

uint32_t numbers_rank(const char *name, bool is_report)
{
    static const char *const names[NUMBERS_RANK_OTHER] = {"outage_s", "operations_failed",
                                                          "discarded"};
    for (uint32_t i = 0; !is_report && i < NUMBERS_RANK_OTHER; i++)
        if (strcmp(names[i], name) == 0) return i;
    return NUMBERS_RANK_OTHER;
}

void number_append(double value, Text *out)
{
    double size = fabs(value);
    bool is_whole = value == floor(value) && size < 1e9;
    text_append(out, "%.*f",
                is_whole || size >= 1000 ? 0
                : size < 10              ? 3
                : size < 100             ? 2
                                         : 1,
                value);
}

const RunNumber *numbers_find_exact(const RunNumbers *numbers, const char *name, bool is_report)
{
    for (uint32_t i = 0; i < numbers->items.count; i++) {
        const RunNumber *number = &numbers->items.items[i];
        if (number->is_report == is_report && strcmp(number->name, name) == 0) return number;
    }
    return NULL;
}

const RunNumber *numbers_find(const RunNumbers *numbers, const char *name)
{
    const RunNumber *report = numbers_find_exact(numbers, name, true);
    return report ? report : numbers_find_exact(numbers, name, false);
}
