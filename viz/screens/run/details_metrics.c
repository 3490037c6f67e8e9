/* details_metrics.c -- lists the Metrics tab: what clients get, the load of each client, node and slot, how long each
 * failover took, and the traffic on the cluster bus.
 *
 * Rates are those of whole seconds, so that they can be read during playback. A number
 * that the trace's level does not record is a dash. */
#include "viz/screens/run/parts.h"

#include "sim/analysis/metrics/requests.h"
#include "sim/base/text/duration.h"
#include "sim/trace/record.h"
#include "viz/scene/measured.h"
#include "viz/scene/panel.h"
#include "viz/scene/real.h"

#define TABLE_SPAN   (60 * SIM_SEC)
#define ROWS_MAX     12U
#define SLOT_ROWS    5U
#define FAILURES_MAX 32U

static void add_value(Content *content, const char *label, bool is_known, const char *value)
{
    text_append(&content_format(content, CONTENT_ROW, "%s", label)->value, "%s",
                is_known ? value : "–");
}

static void add_count(Content *content, const char *label, bool is_known, uint64_t count)
{
    add_value(content, label, is_known, count_text(count).chars);
}

/* --- clients --- */

static bool has_moved_keys(const Model *model, const RunIndex *index)
{
    return index->moves.count > 0 && index->moves.items[0].seq <= model->state.seq;
}

/* The waiting requests of real clients have no records yet, so they are counted apart. */
static uint64_t count_waiting(const Model *model, const UiState *ui)
{
    uint64_t real = 0, recorded = 0;
    for (uint32_t i = 0; i < real_pairs(ui); i++) {
        RealNow now;
        if (real_now(model, ui, i, &now) && now.waits >= WAITING_MIN) real += now.waiting;
    }
    for (uint32_t i = 0; i < model->state.hosts.count; i++)
        recorded += model->state.hosts.items[i].observed.waiting;
    return real > recorded ? real : recorded;
}

static void add_totals(const Model *model, const UiState *ui, SimTime to, Content *content)
{
    const Metrics *measure = ui->index->measure;
    ClientImpact impact = measured_impact(ui, model);
    bool is_known = trace_header(model->trace)->level >= trace_type_level(TRACE_WRITE_ENDED);
    RequestTotals totals = requests_totals(measure, ALL_CLIENTS, model->time);
    char outage[48];
    snprintf(outage, sizeof(outage), "%s s%s", impact_seconds(impact.outage).chars,
             impact.is_open ? ", ongoing" : "");
    content_format(content, CONTENT_HEADING, "The run so far");
    add_value(content, "Outage", is_known, outage);
    add_count(content, "Served requests", is_known, totals.served);
    add_count(content, "Waiting requests", is_known, count_waiting(model, ui));
    add_count(content, "Failed requests", is_known, totals.failed);
    add_count(content, "Discarded writes", impact.knows_writes, impact.discarded);
    add_count(content, "Writes at risk", impact.knows_writes, impact.at_risk);
    if (has_moved_keys(model, ui->index))
        add_count(content, "ASK redirects", is_known,
                  metrics_row(measure, METRIC_ALL, 0, 0, to).asked);
}

static void add_last_second(const Model *model, const RunIndex *index, SimTime to, Content *content)
{
    MetricsRow last = metrics_row(index->measure, METRIC_ALL, 0, to - SIM_SEC, to);
    uint8_t level = trace_header(model->trace)->level;
    bool is_known = level >= trace_type_level(TRACE_WRITE_ENDED);
    bool has_reads = index->first_read && index->first_read <= model->state.seq;
    uint64_t keys = 0;
    for (uint32_t i = index->moves.count; i-- > 0 && index->moves.items[i].time >= to - SIM_SEC;)
        keys += index->moves.items[i].time < to ? index->moves.items[i].keys : 0;
    content_format(content, CONTENT_HEADING, "The last full second");
    add_count(content, has_reads ? "Requests per second" : "Writes per second", is_known,
              last.operations);
    add_value(content, "p99 latency", last.p99 > 0,
              duration_text(last.p99, DURATION_MEASURED).chars);
    add_count(content, "MOVED redirects", is_known, last.moved);
    add_value(content, "Replication lag", level >= 2,
              duration_text(last.lag, DURATION_MEASURED).chars);
    if (keys > 0) add_count(content, "Keys moved", true, keys);
}

static void add_load(const Model *model, const UiState *ui, MetricKind kind, SimTime to,
                     Content *content)
{
    static const char *const names[] = {
        [METRIC_CLIENT] = "clients", [METRIC_NODE] = "nodes", [METRIC_SLOT] = "slots"};
    SimSpan span = to < TABLE_SPAN ? to : TABLE_SPAN;
    const MetricsRows *rows = measured_table(ui, kind, to - span, to);
    uint32_t most = kind == METRIC_SLOT ? SLOT_ROWS : ROWS_MAX;
    if (!rows || rows->count == 0) return;
    content_format(content, CONTENT_HEADING, "The %s%s in the last %u s",
                   rows->count > most ? "busiest " : "", names[kind], (unsigned)(span / SIM_SEC));
    for (uint32_t i = 0; i < rows->count && i < most; i++) {
        const MetricsRow *row = &rows->items[i];
        ContentItem *item = content_add(content, CONTENT_ROW, trace_text(""));
        if (kind == METRIC_SLOT) text_append(&item->text, "Slot %u", row->number);
        else text_append(&item->text, "*%s*", panel_host(model, (HostId)row->number));
        text_append(&item->value, "%.1f served/s", (double)row->operations * 1e9 / (double)span);
        if (row->p99 > 0)
            text_append(&item->value, ", p99 %s", duration_text(row->p99, DURATION_MEASURED).chars);
        if (row->outage > 0)
            text_append(&item->value, ", outage %s s", impact_seconds(row->outage).chars);
    }
}

/* --- the cluster --- */

static void add_phase(const Model *model, const NodeFailure *failure, const char *label, SimTime at,
                      Content *content)
{
    if (at == 0 || at > model->time || at < failure->down) return;
    text_append(&content_format(content, CONTENT_ROW, "%s", label)->value, "after %.3f s",
                (double)(at - failure->down) / 1e9);
}

/* Lists the failures that a majority has confirmed, or else mere suspicions; the latest first. */
static void add_failures(const Model *model, const RunIndex *index, bool is_confirmed,
                         Content *content)
{
    const Failovers *failovers = &index->facts->failovers;
    for (uint32_t i = failovers->failures.count, count = 0; i-- > 0 && count < FAILURES_MAX;) {
        const NodeFailure *failure = &failovers->failures.items[i];
        bool is_failed = failure->failed != 0 && failure->failed <= model->time;
        if (failure->suspect > model->time || is_failed != is_confirmed) continue;
        char replaced[64];
        snprintf(replaced, sizeof(replaced), "Replaced by *%s*",
                 panel_host(model, failure->successor));
        content_format(content, CONTENT_HEADING, "%s became unreachable at %.3f s",
                       panel_host(model, failure->host), (double)failure->down / 1e9);
        add_phase(model, failure, "First PFAIL", failure->suspect, content);
        add_phase(model, failure, "FAIL", failure->failed, content);
        add_phase(model, failure, "Election", failure->asked, content);
        add_phase(model, failure, replaced, failure->replaced, content);
        count++;
    }
}

static void add_bus(const Model *model, const RunIndex *index, Content *content)
{
    bool is_known = trace_header(model->trace)->level >= 2;
    uint64_t end = model->time / TRAFFIC_BIN, bins = SIM_SEC / TRAFFIC_BIN, messages = 0, bytes = 0;
    for (uint64_t i = end > bins ? end - bins : 0; i < end && i < index->traffic.count; i++) {
        messages += index->traffic.items[i].messages;
        bytes += index->traffic.items[i].bytes;
    }
    content_format(content, CONTENT_HEADING, "Cluster bus");
    add_count(content, "Messages per second", is_known, messages);
    add_count(content, "Bytes per second", is_known, bytes);
    add_count(content, "Messages in flight", is_known, model->state.flights.count);
}

void details_add_metrics(const RunScreen *screen, Content *content)
{
    static const MetricKind kinds[] = {METRIC_CLIENT, METRIC_NODE, METRIC_SLOT};
    const Model *model = screen->source->model;
    const UiState *ui = screen->ui;
    const TraceState *state = &model->state;
    SimTime to = model->time / SIM_SEC * SIM_SEC;
    ClientImpact impact = measured_impact(ui, model);
    if (impact.has_requests || impact.discarded > 0 || count_waiting(model, ui) > 0 ||
        has_moved_keys(model, ui->index)) {
        add_totals(model, ui, to, content);
        if (to > 0) add_last_second(model, ui->index, to, content);
        for (size_t i = 0; i < ARRAY_LENGTH(kinds); i++) add_load(model, ui, kinds[i], to, content);
    } else {
        content_format(content, CONTENT_NOTE, "No requests of a workload have been measured.");
    }
    add_failures(model, ui->index, true, content);
    add_failures(model, ui->index, false, content);
    add_bus(model, ui->index, content);
    if (state->expect_held + state->expect_failed > 0)
        content_format(content, state->expect_failed ? CONTENT_WARNING : CONTENT_NOTE,
                       "Expectations: %u passed, %u failed", state->expect_held,
                       state->expect_failed);
}
