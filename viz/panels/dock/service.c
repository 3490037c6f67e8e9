/* service.c -- in the tab Metrics: what the clients get, and what a reshard does meanwhile, second by
 * second; on its second page each client, node and slot.
 *
 * All numbers are those of whole seconds, so that they can be read while time runs, and come from
 * sim/analysis/metrics, as those of `slotscope run --measures` do. Old traces do not tell the reads of a workload:
 * then the label says that only writes are counted. */
#include "sim/trace/record.h"
#include "viz/panels/dock/dock.h"
#include "viz/scene/many.h"
#include "viz/scene/measured.h"
#include "viz/scene/procedure.h"

#include "viz/ui/label.h"
#include "viz/ui/meter.h"
#include "viz/ui/table.h"

#include <stdio.h>

#define POINTS     60u /* of a line */
#define SPAN_MOST  10u /* seconds of a point, while a long operation is shown */
#define COLUMNS    4u
#define ROW        84.0f
#define SPARK      0.46f /* of a column */
#define SPARK_MIN  16    /* px */
#define ROWS_SHOWN 64u
#define WIDE_TABLE 420.0f
#define FIELDS     7u
#define FIELDS_FEW 4u

typedef struct Service { /* by point, the last one at the end */
    float requests[POINTS], slow[POINTS], errors[POINTS], idle[POINTS], moved[POINTS];
    float lag[POINTS], keys[POINTS], asked[POINTS], discarded[POINTS];
    MetricsRow last; /* second */
    bool has_keys;   /* some were moved */
    SimTime from, to;
    SimSpan span; /* of a point */
} Service;

/* While an operation in steps is shown, from its beginning on; else the last minute. */
static SimSpan span_of(const Scene *scene, SimTime to)
{
    const ProcedureModel *procedure = procedure_shown(scene->model, scene->ui);
    if (!procedure || procedure->begun > to) return SIM_SEC;
    uint64_t seconds = (to - procedure->begun) / (POINTS * SIM_SEC) + 1;
    return (seconds > SPAN_MOST ? SPAN_MOST : seconds) * SIM_SEC;
}

static uint32_t point_of(const Service *service, SimTime time)
{
    if (time < service->from || time >= service->to) return POINTS;
    return POINTS - 1 - (uint32_t)((service->to - 1 - time) / service->span);
}

static void read_series(const Scene *scene, Service *service)
{
    const MetricsRows *rows = measured_series(scene->ui, service->from, service->to, service->span);
    float seconds = (float)(service->span / SIM_SEC);
    for (uint32_t i = 0; rows && i < rows->count; i++) {
        const MetricsRow *row = &rows->items[i];
        uint32_t point = point_of(service, row->from);
        if (point == POINTS) continue;
        service->requests[point] = (float)row->operations / seconds;
        service->slow[point] = (float)row->p99 / 1e6f;
        service->errors[point] = (float)row->failed;
        service->idle[point] = (float)row->outage / 1e9f;
        service->moved[point] = (float)row->moved / seconds;
        service->asked[point] = (float)row->asked / seconds;
        service->lag[point] = (float)row->lag / 1e6f;
        service->discarded[point] = (float)row->discarded;
    }
}

static void add_keys(const Scene *scene, Service *service)
{
    const RunIndex *index = scene->ui->index;
    for (uint32_t i = index->moves.count; i-- > 0;) {
        const KeysMoved *move = &index->moves.items[i];
        if (move->seq > scene->model->state.seq) continue;
        if (move->time < service->from) break;
        uint32_t point = point_of(service, move->time);
        if (point < POINTS) service->keys[point] += (float)move->keys;
        service->has_keys = true;
    }
}

static Service read_service(const Scene *scene)
{
    const Model *model = scene->model;
    const RunIndex *index = scene->ui->index;
    Service service = {.to = model->time / SIM_SEC * SIM_SEC};
    service.span = span_of(scene, service.to);
    SimSpan shown = POINTS * service.span;
    service.from = service.to > shown ? service.to - shown : 0;
    if (!index || !index->measure || service.to == 0) return service;
    service.last = metrics_row(index->measure, METRIC_ALL, 0, service.to - SIM_SEC, service.to);
    read_series(scene, &service);
    add_keys(scene, &service);
    return service;
}

/* ---- numbers with their lines ---- */

typedef struct Metric {
    const char *label, *unit;
    char value[24];
    const float *line;
} Metric;

/* Thin lines where a replica has taken over: that is when clients notice something. */
static void draw_heirs(const Scene *scene, const Service *service, Rect spark)
{
    const Failovers *failovers = &scene->ui->index->facts->failovers;
    for (uint32_t i = array_until(&failovers->promotions, scene->model->state.seq); i-- > 0;) {
        SimTime time = failovers->promotions.items[i].time;
        if (time < service->from) break;
        if (time >= service->to) continue;
        double first = (double)service->to - (double)(POINTS * service->span);
        double part = ((double)time - first) / (double)(POINTS * service->span);
        float x = spark.x + spark.w * (float)part;
        draw_line(scene->draw.list, (Point){x, spark.y - 4}, (Point){x, rect_bottom(spark)},
                  stroke_solid(scene->draw.theme->line2, 1));
    }
}

static void draw_metric(const Scene *scene, const Service *service, Rect rect, const Metric *metric)
{
    const Ui *draw = &scene->draw;
    float high = 0;
    for (uint32_t i = 0; metric->line && i < POINTS; i++) {
        if (metric->line[i] > high) high = metric->line[i];
    }
    label_metric(draw, (Point){rect.x, rect.y + 16}, metric->label, metric->value, metric->unit);
    float words = label_width(draw, TYPE_METRIC, metric->value) +
                  label_width(draw, TYPE_BODY, metric->unit) + 12;
    float width = rect.w * SPARK, room = rect.w - 24 - words;
    if (width > room) width = room; /* a long number needs a part of the line's place */
    if (!metric->line || width < SPARK_MIN) return;
    Rect spark = {rect_right(rect) - width - 24, rect.y + 22, width, 26};
    if (scene->ui->index) draw_heirs(scene, service, spark);
    meter_spark(draw, spark, metric->line, POINTS, 0, high > 0 ? high * 1.15f : 1,
                draw->theme->text2);
}

bool dock_has_service(const Scene *scene)
{
    const RunIndex *index = scene->ui->index;
    const Model *model = scene->model;
    SimTime from = model->time > POINTS * SIM_SEC ? model->time - POINTS * SIM_SEC : 0;
    ClientImpact impact = measured_impact(scene->ui, model);
    if (many_slots(model, scene->ui) || (impact.has_requests && impact.is_open) ||
        impact.discarded > 0)
        return true;
    uint32_t end = 0, first = index ? run_index_clients(index, model->state.seq, from, &end) : 0;
    while (first < end && !index->clients.items[end - 1].operation.is_workload) end--;
    return first < end;
}

/* "–" where the trace has nothing; from ten thousand on in thousands. */
static void write_value(Metric *metric, bool is_known, uint64_t value)
{
    bool is_rate = metric->unit && metric->unit[0] == '/';
    if (!is_known) snprintf(metric->value, sizeof(metric->value), "–");
    else if (value >= 10000 && is_rate) {
        snprintf(metric->value, sizeof(metric->value), "%.1f", (double)value / 1000);
        metric->unit = "k/s";
    } else snprintf(metric->value, sizeof(metric->value), "%llu", (unsigned long long)value);
}

/* With three digits that count: "0.94", "12.3", "402". "–": no answer came in that second. */
static void write_ms(char *out, size_t size, SimSpan span)
{
    double ms = (double)span / 1e6;
    int decimals = ms < 10 ? 2 : ms < 100 ? 1 : 0;
    if (span > 0) snprintf(out, size, "%.*f", decimals, ms);
    else snprintf(out, size, "–");
}

void dock_service_caption(const Scene *scene, Text *out)
{
    uint32_t page = scene->ui->dock_first / DOCK_PAGE_ROWS;
    SimSpan span = span_of(scene, scene->model->time / SIM_SEC * SIM_SEC);
    unsigned seconds = (unsigned)(POINTS * span / SIM_SEC);
    if (page == 0) text_append(out, "%u s; lines: new owners", seconds);
    else if (page == 1) text_append(out, "details, last %u s", seconds);
    else text_append(out, "cluster bus");
}

void dock_service(const Scene *scene, Rect rect)
{
    const Model *model = scene->model;
    const RunIndex *index = scene->ui->index;
    Service service = read_service(scene);
    uint8_t level = trace_header(model->trace)->level;
    bool is_known = index && level >= trace_type_level(TRACE_WRITE_ENDED);
    bool has_reads = index && index->first_read && index->first_read <= model->state.seq;
    ClientImpact impact = measured_impact(scene->ui, model);
    Metric metrics[] = {
        {impact.is_open ? "Outage, open" : "Outage", "s", "", service.idle},
        {"Failed requests", "", "", service.errors},
        {"Discarded writes", "", "", service.discarded},
        {has_reads ? "Served requests" : "Served writes", "/s", "", service.requests},
        {"p99 latency", "ms", "", service.slow},
        {"MOVED redirects", "/s", "", service.moved},
        {"Replication lag", "ms", "", service.lag},
        {"Writes at risk", "", "", NULL}};
    snprintf(metrics[0].value, sizeof(metrics[0].value), "%s",
             is_known ? impact_seconds(impact.outage).chars : "–");
    write_value(&metrics[1], is_known, impact.failed);
    write_value(&metrics[2], impact.knows_writes, impact.discarded);
    write_value(&metrics[3], is_known, service.last.operations);
    write_ms(metrics[4].value, sizeof(metrics[4].value), service.last.p99);
    write_value(&metrics[5], is_known, service.last.moved);
    if (level < 2) snprintf(metrics[6].value, sizeof(metrics[6].value), "–");
    else
        snprintf(metrics[6].value, sizeof(metrics[6].value), "%.1f",
                 (double)service.last.lag / 1e6);
    write_value(&metrics[7], impact.knows_writes, impact.at_risk);
    if (service.has_keys ||
        many_slots(model, scene->ui)) { /* what a reshard does is of more interest then */
        uint64_t asked = 0;
        if (index && index->measure && service.to > 0)
            asked = metrics_row(index->measure, METRIC_ALL, 0, 0, service.to).asked;
        metrics[6] = (Metric){"ASK redirects", "total", "", service.asked};
        write_value(&metrics[6], is_known, asked);
        if (impact.at_risk == 0) {
            metrics[7] = (Metric){"Keys moved", "/s", "", service.keys};
            write_value(&metrics[7], true, (uint64_t)service.keys[POINTS - 1]);
        }
    }
    for (uint32_t i = 0; i < ARRAY_LENGTH(metrics); i++) {
        float width = (rect.w - 24) / COLUMNS;
        Rect cell = {rect.x + 24 + (float)(i % COLUMNS) * width,
                     rect.y + 12 + (float)(i / COLUMNS) * ROW, width, ROW};
        draw_metric(scene, &service, cell, &metrics[i]);
    }
    ui_divider_h(&scene->draw, rect.x + 24, rect.y + 6 + ROW, rect.w - 48);
}

/* ---- each client, node and slot ---- */

typedef struct Fields {
    char chars[ROWS_SHOWN][FIELDS][24];
    TableCell cells[ROWS_SHOWN * FIELDS];
} Fields;

static void fill_row(const Scene *scene, MetricKind kind, const MetricsRow *row, double seconds,
                     char chars[FIELDS][24])
{
    if (kind == METRIC_SLOT) snprintf(chars[0], 24, "%u", row->number);
    else snprintf(chars[0], 24, "%s", panel_host(scene->model, (HostId)row->number));
    snprintf(chars[1], 24, "%.*f", seconds > 1 ? 1 : 0,
             (double)(row->operations + row->failed) / seconds);
    write_ms(chars[2], 24, row->p99);
    snprintf(chars[3], 24, "%llu", (unsigned long long)row->failed);
    write_ms(chars[4], 24, row->p50);
    snprintf(chars[5], 24, "%.1f", (double)row->outage / 1e9);
    if (kind == METRIC_NODE) write_ms(chars[6], 24, row->lag);
    else snprintf(chars[6], 24, "%llu", (unsigned long long)(row->moved + row->asked));
}

static void draw_table(const Scene *scene, const Service *service, MetricKind kind, Rect rect)
{
    static const char *const names[] = {
        [METRIC_CLIENT] = "client", [METRIC_NODE] = "node", [METRIC_SLOT] = "slot"};
    const MetricsRows *rows = measured_table(scene->ui, kind, service->from, service->to);
    uint32_t fields = rect.w >= WIDE_TABLE ? FIELDS : FIELDS_FEW, count = rows ? rows->count : 0;
    float width = rect.w / ((float)fields + 0.4f);
    TableColumn columns[FIELDS] = {
        {.title = names[kind], .width = 1.4f * width, .is_strong = true},
        {.title = "req/s", .width = width},
        {.title = "p99 ms", .width = width},
        {.title = "errors", .width = width},
        {.title = "p50 ms", .width = width},
        {.title = "outage s", .width = width},
        {.title = kind == METRIC_NODE ? "lag ms" : "redirects", .width = width}};
    if (count > ROWS_SHOWN) count = ROWS_SHOWN;
    Fields *table = mem_alloc(NULL, sizeof(*table));
    double seconds = (double)(service->to - service->from) / 1e9;
    for (uint32_t i = 0; i < count; i++) {
        fill_row(scene, kind, &rows->items[i], seconds, table->chars[i]);
        for (uint32_t k = 0; k < fields; k++)
            table->cells[i * fields + k] =
                (TableCell){table->chars[i][k],
                            k == 3 && rows->items[i].failed > 0 ? TABLE_DANGER : TABLE_PLAIN};
    }
    table_draw(&scene->draw, rect,
               &(Table){.columns = columns,
                        .column_count = fields,
                        .cells = table->cells,
                        .row_count = count,
                        .chosen_row = -1});
    mem_free(NULL, table, sizeof(*table));
}

void dock_measures(const Scene *scene, Rect rect)
{
    static const MetricKind kinds[] = {METRIC_CLIENT, METRIC_NODE, METRIC_SLOT};
    Service service = read_service(scene);
    Rect inside = rect_inset(rect, 24, 8);
    for (uint32_t i = 0; i < ARRAY_LENGTH(kinds); i++)
        draw_table(scene, &service, kinds[i], rect_column(inside, i, ARRAY_LENGTH(kinds), 24));
}
