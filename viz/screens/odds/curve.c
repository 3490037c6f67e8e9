/* curve.c -- see curve.h. */
#include "viz/screens/odds/curve.h"

#include "sim/analysis/metrics/metrics.h"
#include "sim/base/text/quote.h"
#include "sim/trace/record.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

uint32_t curve_percent(const Curve *curve, uint32_t moment)
{
    const Odds *odds = &curve->file.odds;
    return (uint32_t)(((uint64_t)odds->moments.items[moment].hits * 100 + odds->runs / 2) /
                      odds->runs);
}

/* --- steps in words --- */

/* A line of the run without its time. */
static void write_record(const Curve *curve, const TraceRecord *record, char *out, size_t size)
{
    Text line = {0};
    trace_record_text(record, &curve->model.state, &line);
    const char *space = strchr(text_chars(&line), ' ');
    snprintf(out, size, "%s", space ? space + 1 : text_chars(&line));
    text_deinit(&line);
}

/* What the trace names as the cause; that something came earlier makes it none. */
static void write_cause(const Curve *curve, const TraceRecord *record, char *out, size_t size)
{
    TraceRecord cause;
    uint64_t seq = record->cause;
    if (seq == 0 && record->type == TRACE_SUSPECTED)
        seq = model_fault_behind(&curve->model, record);
    if (seq == 0 || seq >= record->seq) {
        out[0] = '\0';
        return;
    }
    trace_get(curve->trace, seq, &cause);
    write_record(curve, &cause, out, size);
}

static void add_steps(Curve *curve)
{
    const Odds *odds = &curve->file.odds;
    FaultInjections injections = injections_find(&curve->index.facts->faults, curve->trace);
    for (uint32_t i = 0; i < odds->steps.count; i++) {
        const OddsStep *found = &odds->steps.items[i];
        CurveStep step = {.time = odds->moments.items[found->at].time,
                          .record = curve->file.records.items[i],
                          .from = curve_percent(curve, found->before),
                          .to = curve_percent(curve, found->at)};
        TraceRecord record;
        if (step.record == 0 || step.record > trace_count(curve->trace)) continue;
        model_seek_record(&curve->model, step.record);
        trace_get(curve->trace, step.record, &record);
        write_record(curve, &record, step.what, sizeof(step.what));
        const FaultInjection *injection = injections_of_record(&injections, step.record);
        if (injection) step.injection = *injection;
        else write_cause(curve, &record, step.cause, sizeof(step.cause));
        array_push(NULL, &curve->steps, step);
    }
    array_deinit(NULL, &injections);
}

/* --- the run below the curve --- */

static Lane *add_lane(Curve *curve, const char *label)
{
    Lane *lane = &curve->lanes[curve->lane_count++];
    *lane = (Lane){0};
    snprintf(lane->label, sizeof(lane->label), "%s", label);
    return lane;
}

static LaneSpan *add_span(const Curve *curve, Lane *lane, SimTime from, SimTime to,
                          const char *words)
{
    LaneSpan span = {from, to < curve->end ? to : curve->end, .shard = SHARD_NONE};
    snprintf(span.text, sizeof(span.text), "%s", words);
    if (lane->spans.count > 0 && lane->spans.items[lane->spans.count - 1].to > from) {
        LaneSpan *last = &lane->spans.items[lane->spans.count - 1];
        last->to = from; /* the later one takes its place */
    }
    array_push(NULL, &lane->spans, span);
    return &lane->spans.items[lane->spans.count - 1];
}

static void add_faults(Curve *curve)
{
    uint32_t count = 0;
    const Annotation *marks =
        curve->index.measure ? metrics_annotations(curve->index.measure, &count) : NULL;
    Lane *lane = add_lane(curve, "Faults");
    for (uint32_t i = 0; i < count; i++)
        if (marks[i].kind == ANNOTATION_FAULT)
            add_span(curve, lane, marks[i].from, marks[i].to, marks[i].text);
}

/* The shard that was longest without an owner, else one whose owner has changed. */
static bool find_shard(const Curve *curve, uint16_t *slot_found)
{
    ServiceSpans spans = {0};
    SimSpan most = 0;
    bool found = false;
    for (uint32_t shard = 0; shard < curve->model.shards.count; shard++) {
        uint16_t slot = 0;
        while (slot < SLOT_COUNT && curve->model.owner_shard[slot] != shard) slot++;
        if (slot == SLOT_COUNT) continue;
        model_service(&curve->model, slot, curve->end, &spans);
        SimSpan weight = spans.count > 1;
        for (uint32_t i = 0; i < spans.count; i++)
            if (spans.items[i].host == HOST_NONE) weight += spans.items[i].to - spans.items[i].from;
        if (weight > most) most = weight, *slot_found = slot, found = true;
    }
    array_deinit(NULL, &spans);
    return found;
}

static void add_owners(Curve *curve)
{
    uint16_t slot;
    char words[24];
    ServiceSpans spans = {0};
    if (!find_shard(curve, &slot)) return;
    uint16_t shard = curve->model.owner_shard[slot];
    if (curve->model.shards.count > 26) snprintf(words, sizeof(words), "Owner of %d", shard + 1);
    else snprintf(words, sizeof(words), "Owner of %c", 'A' + shard);
    Lane *lane = add_lane(curve, words);
    model_service(&curve->model, slot, curve->end, &spans);
    for (uint32_t i = 0; i < spans.count; i++) {
        const ServiceSpan *span = &spans.items[i];
        bool is_served = span->host < curve->model.state.hosts.count;
        const char *name = is_served ? curve->model.state.hosts.items[span->host].name : "no owner";
        LaneSpan *added = add_span(curve, lane, span->from, span->to, name);
        if (is_served) added->shard = shard;
    }
    array_deinit(NULL, &spans);
}

static void add_errors(Curve *curve)
{
    const Metrics *measure = curve->index.measure;
    MetricsRows rows = {0};
    SimTime first, last;
    if (!measure || !metrics_active(measure, &first, &last)) return;
    Lane *lane = add_lane(curve, "Client errors");
    metrics_series(measure, METRIC_ALL, 0, 0, curve->end, SIM_SEC, &rows);
    for (uint32_t i = 0, end; i < rows.count; i = end) {
        uint64_t failed = 0;
        char words[64];
        for (end = i; end < rows.count && rows.items[end].failed > 0; end++)
            failed += rows.items[end].failed;
        if (end == i) {
            end++;
            continue;
        }
        snprintf(words, sizeof(words), "%" PRIu64, failed);
        add_span(curve, lane, rows.items[i].from,
                 end < rows.count ? rows.items[end].from : curve->end, words)
            ->danger = true;
    }
    array_deinit(NULL, &rows);
}

/* --- opening --- */

void curve_open(Curve *curve, OddsFile *file, Trace *trace, const char *trace_path)
{
    *curve = (Curve){.file = *file, .trace = trace};
    const Odds *odds = &curve->file.odds;
    model_init(&curve->model, trace);
    run_index_update(&curve->index, trace);
    curve->end = odds->moments.items[odds->moments.count - 1].time;
    if (trace_end(trace) > curve->end) curve->end = trace_end(trace);
    if (curve->end == 0) curve->end = SIM_SEC;
    add_steps(curve);
    model_seek(&curve->model, curve->end);
    add_faults(curve);
    add_owners(curve);
    add_errors(curve);
    text_append(&curve->shrink, "slotscope shrink ");
    quote_shell_path(&curve->shrink, trace_path);
    text_append(&curve->shrink, " --when ");
    quote_shell(&curve->shrink, slice_of(curve->file.when));
}

void curve_close(Curve *curve)
{
    odds_file_deinit(&curve->file);
    model_deinit(&curve->model);
    run_index_deinit(&curve->index);
    trace_destroy(curve->trace);
    array_deinit(NULL, &curve->steps);
    text_deinit(&curve->shrink);
    for (uint32_t i = 0; i < curve->lane_count; i++) array_deinit(NULL, &curve->lanes[i].spans);
    *curve = (Curve){0};
}

/* --- choosing --- */

const CurveStep *curve_chosen(const Curve *curve)
{
    return curve->steps.count > 0 ? &curve->steps.items[curve->chosen] : NULL;
}

/* In time, not by size; around the ends. */
void curve_step(Curve *curve, int direction)
{
    const CurveStep *now = curve_chosen(curve);
    uint32_t best = curve->chosen, first = curve->chosen;
    for (uint32_t i = 0; now && i < curve->steps.count; i++) {
        SimTime time = curve->steps.items[i].time;
        bool is_ahead = direction > 0 ? time > now->time : time < now->time;
        SimTime nearest = curve->steps.items[best].time, farthest = curve->steps.items[first].time;
        bool is_nearer = direction > 0 ? time < nearest : time > nearest;
        bool is_farther = direction > 0 ? time < farthest : time > farthest;
        if (is_ahead && (best == curve->chosen || is_nearer)) best = i;
        if (is_farther) first = i;
    }
    curve->chosen = best != curve->chosen ? best : first;
}

void curve_command(const Curve *curve, Text *out)
{
    text_append(out, "slotscope run ");
    quote_shell_path(out, curve->file.scenario);
    text_append(out, " --seed %" PRIu64, curve->file.seed);
}
