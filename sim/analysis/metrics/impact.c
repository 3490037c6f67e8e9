/* impact.c -- see impact.h. */
#include "sim/analysis/metrics/impact.h"

#include <inttypes.h>
#include <stdio.h>

#include "sim/analysis/export/json.h"
#include "sim/analysis/metrics/metrics_internal.h"

static bool is_open_at(const Metrics *metrics, SimTime time)
{
    SimTime since;
    const Stretches *over = metrics_outages(metrics, METRIC_ALL, 0, &since);
    if (time < metrics->end) return since <= time || stretches_within(over, time, time + 1) > 0;
    return since != SIM_TIME_NEVER || metrics->real_outage_at == metrics->end;
}

/* Counts the operations that had been waiting for a second or more at `time`, and ended only later. */
static uint64_t count_overdue(const Metrics *metrics, SimTime time)
{
    uint64_t count = 0;
    if (time >= metrics->end) return 0;
    time = time / metrics_tick(metrics) * metrics_tick(metrics);
    for (uint32_t i = metrics->slow.count; i-- > 0 && metrics->slow.items[i].ended >= time;)
        if (metrics->slow.items[i].overdue <= time) count += metrics->slow.items[i].weight;
    return count;
}

ClientImpact impact_of(const Metrics *metrics, SimTime until)
{
    SimTime first, last;
    MetricsRow all = metrics_row(metrics, METRIC_ALL, 0, 0, until);
    uint64_t overdue = count_overdue(metrics, until);
    all.failed += overdue;
    all.pending += overdue;
    Stretch so_far = {0, until == SIM_TIME_NEVER ? until : until + 1};
    SimTime end = until < metrics->end ? until : metrics->end;
    return (ClientImpact){.outage = all.outage,
                          .unserved = unserved_within(&metrics->facts.unserved, 0, end),
                          .is_unserved = unserved_is_at(&metrics->facts.unserved, end),
                          .failed = all.failed,
                          .pending = all.pending,
                          .requests = all.operations + all.failed,
                          .discarded = discards_within(&metrics->facts.discards, HOST_NONE, so_far),
                          .at_risk = discards_at_risk(&metrics->facts.discards, until),
                          .lost_keys =
                              discards_within(&metrics->facts.lost_keys, HOST_NONE, so_far),
                          .keys_at_risk = discards_at_risk(&metrics->facts.lost_keys, until),
                          .has_requests = metrics_active(metrics, &first, &last) && first <= until,
                          .is_open = is_open_at(metrics, until),
                          .knows_writes = metrics_has_discards(metrics),
                          .knows_keys = metrics->has_lost_keys};
}

ClientImpact impact_since(const Metrics *metrics, SimTime since, uint64_t failed_before)
{
    Stretches outages = {0};
    ClientImpact impact = impact_of(metrics, SIM_TIME_NEVER);
    metrics_gaps(metrics, METRIC_ALL, 0, &outages);
    Stretch window = {since, SIM_TIME_NEVER};
    impact.outage = stretches_within(&outages, since, SIM_TIME_NEVER);
    impact.unserved = unserved_within(&metrics->facts.unserved, since, metrics->end);
    impact.failed -= failed_before;
    impact.discarded = discards_within(&metrics->facts.discards, HOST_NONE, window);
    impact.lost_keys = discards_within(&metrics->facts.lost_keys, HOST_NONE, window);
    array_deinit(NULL, &outages);
    return impact;
}

ClientImpact impact_of_trace(const Trace *trace, SimTime until)
{
    bool is_whole = until >= trace_end(trace);
    Metrics *metrics = is_whole ? metrics_create_totals() : metrics_create();
    metrics_read(metrics, trace);
    ClientImpact impact = impact_of(metrics, is_whole ? SIM_TIME_NEVER : until);
    metrics_destroy(metrics);
    return impact;
}

/* A client notices an outage only with its next request to those slots. */
bool impact_is_unnoticed(const ClientImpact *impact)
{
    if (!impact->has_requests) return impact->unserved > 0;
    return impact->unserved >= impact->outage + impact->outage / 4 + OVERDUE;
}

SimSpan impact_downtime(const ClientImpact *impact)
{
    return impact_is_unnoticed(impact) ? impact->unserved : impact->outage;
}

bool impact_exists(const ClientImpact *impact)
{
    return impact->has_requests || impact_is_harmful(impact);
}

bool impact_is_harmful(const ClientImpact *impact)
{
    return impact_downtime(impact) > 0 || impact->is_open || impact->is_unserved ||
           impact->failed > 0 || impact->discarded > 0 || impact->at_risk > 0 ||
           impact->lost_keys > 0 || impact->keys_at_risk > 0 || impact->evicted > 0;
}

OutageText impact_seconds(SimSpan outage)
{
    OutageText text;
    bool is_short = outage > 0 && outage < 100 * SIM_MS;
    if (is_short && outage < SIM_MS) outage = SIM_MS;
    snprintf(text.chars, sizeof(text.chars), "%.*f", is_short ? 3 : 1, (double)outage / 1e9);
    return text;
}

static void append_requests(const ClientImpact *impact, Text *out)
{
    bool has_outage = impact->outage > 0 || impact->is_open;
    if (has_outage) text_append(out, "outage %s s", impact_seconds(impact->outage).chars);
    else text_append(out, "no outage");
    if (impact->is_open) text_append(out, ", still open");
    text_append(out, "; %" PRIu64 " of %" PRIu64 " requests failed", impact->failed,
                impact->requests);
    if (impact->pending > 0)
        text_append(out, " or are overdue (%" PRIu64 " still wait)", impact->pending);
    text_append(out, "; ");
}

static void append_count(uint64_t count, const char *noun, const char *state, Text *out)
{
    text_append(out, "%" PRIu64 " %s%s %s", count, noun, count == 1 ? "" : "s", state);
}

void impact_append(const ClientImpact *impact, Text *out)
{
    if (impact->has_requests) append_requests(impact, out);
    if (impact_is_unnoticed(impact))
        text_append(out, "slots unserved for %s s; ", impact_seconds(impact->unserved).chars);
    if (!impact->knows_writes) {
        text_append(out, "discarded writes unknown (not in this trace)");
        return;
    }
    /* Lost writes are in lost keys, or the reverse, so one loss gets one number: the larger. */
    bool are_keys = impact->lost_keys > impact->discarded;
    bool risks_keys = impact->keys_at_risk > impact->at_risk;
    if (are_keys) append_count(impact->lost_keys, "key", "lost", out);
    else append_count(impact->discarded, "write", "discarded", out);
    if (impact->evicted > 0) {
        text_append(out, " and ");
        append_count(impact->evicted, "key", "evicted", out);
    }
    if (!risks_keys && impact->at_risk == 0) return;
    if (!risks_keys && !are_keys && impact->evicted == 0) {
        text_append(out, ", %" PRIu64 " at risk", impact->at_risk);
        return;
    }
    text_append(out, "; ");
    if (risks_keys) append_count(impact->keys_at_risk, "key", "at risk", out);
    else append_count(impact->at_risk, "write", "at risk", out);
}

void impact_add_json(const ClientImpact *impact, cJSON *object)
{
    if (impact->has_requests) {
        SimSpan microseconds = (impact->outage + SIM_US / 2) / SIM_US;
        cJSON_AddNumberToObject(object, "outage_s", (double)microseconds / 1e6);
        cJSON_AddBoolToObject(object, "outage_open", impact->is_open);
        cJSON_AddNumberToObject(object, "operations_failed", (double)impact->failed);
    }
    uint64_t unserved_us = impact_is_unnoticed(impact) ? impact->unserved / SIM_US : 0;
    if (unserved_us > 0) cJSON_AddNumberToObject(object, "unserved_s", (double)unserved_us / 1e6);
    if (impact->evicted > 0) cJSON_AddNumberToObject(object, "evicted", (double)impact->evicted);
    if (!impact->knows_writes) return;
    cJSON_AddNumberToObject(object, "discarded", (double)impact->discarded);
    cJSON_AddNumberToObject(object, "at_risk", (double)impact->at_risk);
    if (!impact->knows_keys) return;
    cJSON_AddNumberToObject(object, "lost_keys", (double)impact->lost_keys);
    cJSON_AddNumberToObject(object, "keys_at_risk", (double)impact->keys_at_risk);
}
