/* metrics.c -- see metrics.h. */
#include "viz/text/metrics.h"

#include "sim/analysis/export/json.h"
#include "sim/base/array.h"
#include "sim/base/text/duration.h"
#include "sim/trace/narration/interruption.h"

#include <cjson/cJSON.h>

#include <inttypes.h>
#include <math.h>
#include <string.h>

/* --- lines for people --- */

static void say(Printer *printer, const char *first, const Text *text)
{
    printer_wrap(printer, first, STYLE_FAINT, text_chars(text), STYLE_PLAIN);
}

static void append_kinds(const MetricsRow *all, Text *out)
{
    const struct {
        uint64_t count;
        const char *word;
    } kinds[] = {{all->denied, "refused"},
                 {all->unanswered, "reads without a reply"},
                 {all->unknown, "writes without a reply"}};
    const char *between = "failed: ";
    for (size_t i = 0; i < ARRAY_LENGTH(kinds); i++) {
        if (kinds[i].count == 0) continue;
        text_append(out, "%s%" PRIu64 " %s", between, kinds[i].count, kinds[i].word);
        between = ", ";
    }
}

bool metrics_print_verdict(const Verdict *verdict, Printer *printer)
{
    Text text = {0};
    if (!verdict_has_summary(verdict)) return false;
    verdict_append(verdict, &text);
    say(printer, "  impact  ", &text);
    text_deinit(&text);
    return true;
}

void metrics_print(const Metrics *measure, Printer *printer)
{
    SimTime from, to;
    Text text = {0};
    if (!metrics_active(measure, &from, &to)) return;
    MetricsRow all = metrics_row(measure, METRIC_ALL, 0, 0, SIM_TIME_NEVER);
    SimSpan span = to - from < SIM_SEC ? SIM_SEC : to - from;
    text_append(&text, "%.0f operations/s", (double)all.operations / ((double)span / 1e9));
    if (all.operations > 0) {
        text_append(&text, ", latency p50 %s", duration_text(all.p50, DURATION_MEASURED).chars);
        text_append(&text, ", p99 %s", duration_text(all.p99, DURATION_MEASURED).chars);
    }
    say(printer, "  clients ", &text);
    text_clear(&text);
    append_kinds(&all, &text);
    if (all.pending > 0)
        text_append(&text, "; %" PRIu64 " of them still pending at the end", all.pending);
    if (all.failed > 0) say(printer, "          ", &text);
    text_deinit(&text);
}

/* --- JSON --- */

/* At most a nanosecond exactly, so that the digits are the same everywhere. */
static void add_number(cJSON *to, const char *name, double value, double digits)
{
    cJSON_AddNumberToObject(to, name, round(value * digits) / digits);
}

static void add_count(cJSON *to, const char *name, uint64_t count)
{
    cJSON_AddNumberToObject(to, name, (double)count);
}

/* What a row has depends on whose it is, and on what the trace tells. */
static void add_row(cJSON *to, const Metrics *measure, MetricKind kind, const MetricsRow *row)
{
    if (!metrics_has_operations(measure)) return;
    if (kind == METRIC_ALL || kind == METRIC_CLIENT)
        add_number(to, "outage_s", (double)row->outage / 1e9, 1e6);
    add_count(to, "failed", row->failed);
    if ((kind == METRIC_ALL || kind == METRIC_NODE) && metrics_has_discards(measure))
        add_count(to, "discarded", row->discarded);
    add_count(to, "operations", row->operations);
    add_count(to, "denied", row->denied);
    add_count(to, "unknown", row->unknown);
    add_count(to, "unanswered", row->unanswered);
    add_count(to, "pending", row->pending);
    add_number(to, "p50_ms", (double)row->p50 / 1e6, 1e3);
    add_number(to, "p99_ms", (double)row->p99 / 1e6, 1e3);
    add_number(to, "without_service_s", (double)row->without_service / 1e9, 1e6);
    add_count(to, "moved", row->moved);
    add_count(to, "asked", row->asked);
    if (kind != METRIC_SLOT) add_count(to, "refused", row->refused);
    if (kind != METRIC_SLOT) add_count(to, "closed", row->closed);
    if (kind != METRIC_ALL && kind != METRIC_NODE) return;
    if (metrics_has_lag(measure)) add_number(to, "lag_ms", (double)row->lag / 1e6, 1e3);
    if (metrics_has_traffic(measure)) add_count(to, "bus_bytes", row->bus_bytes);
}

/* In long tables a zero says nothing. */
static void drop_zeros(cJSON *row)
{
    cJSON *next;
    for (cJSON *item = row->child; item; item = next) {
        next = item->next;
        bool is_name = strcmp(item->string, "slot") == 0;
        if (!is_name && cJSON_IsNumber(item) && fabs(item->valuedouble) < 1e-9)
            cJSON_Delete(cJSON_DetachItemViaPointer(row, item));
    }
}

static void put(FILE *stream, cJSON *item)
{
    Text text = {0};
    json_print(item, JSON_ONE_LINE, &text);
    fputs(text_chars(&text), stream);
    text_deinit(&text);
    cJSON_Delete(item);
}

typedef struct Table {
    MetricKind kind;
    const char *name;
} Table;

static const Table tables[] = {
    {METRIC_CLIENT, "clients"}, {METRIC_NODE, "nodes"}, {METRIC_SLOT, "slots"}};

static void put_table(FILE *stream, const Metrics *measure, const Table *table, SimTime from,
                      SimTime to, bool is_long)
{
    MetricsRows rows = {0};
    metrics_table(measure, table->kind, from, to, &rows);
    if (table->kind == METRIC_SLOT) metrics_sort_busiest(&rows);
    uint32_t host_rows = rows.count, number;
    for (uint32_t i = 0; table->kind == METRIC_CLIENT && i < metrics_program_count(measure); i++) {
        metrics_program(measure, i, &number);
        array_push(NULL, &rows, metrics_row(measure, METRIC_CLIENT, number, from, to));
    }
    const char *between = "\n";
    fprintf(stream, ",\"%s\":[", table->name);
    for (uint32_t i = 0; i < rows.count; i++) {
        cJSON *row = cJSON_CreateObject();
        if (table->kind == METRIC_SLOT) add_count(row, "slot", rows.items[i].number);
        else if (i >= host_rows)
            cJSON_AddStringToObject(row, "name", metrics_program(measure, i - host_rows, &number));
        else
            cJSON_AddStringToObject(row, "name",
                                    metrics_name(measure, (HostId)rows.items[i].number));
        add_row(row, measure, table->kind, &rows.items[i]);
        if (is_long) drop_zeros(row);
        if (is_long && cJSON_GetArraySize(row) == 1) { /* nothing but whose it is */
            cJSON_Delete(row);
            continue;
        }
        fputs(between, stream);
        between = ",\n";
        put(stream, row);
    }
    fputs("]", stream);
    array_deinit(NULL, &rows);
}

static void put_tables(FILE *stream, const Metrics *measure, SimTime from, SimTime to, bool is_long)
{
    cJSON *all = cJSON_CreateObject();
    MetricsRow row = metrics_row(measure, METRIC_ALL, 0, from, to);
    add_row(all, measure, METRIC_ALL, &row);
    fputs("\"all\":", stream);
    put(stream, all);
    for (size_t i = 0; i < ARRAY_LENGTH(tables); i++)
        put_table(stream, measure, &tables[i], from, to, is_long);
}

static cJSON *header_of(const Metrics *measure, const Trace *trace, SimSpan span)
{
    const TraceHeader *header = trace_header(trace);
    char seed[24];
    Text lines = {0};
    cJSON *root = cJSON_CreateObject();
    snprintf(seed, sizeof(seed), "%" PRIu64, header->seed); /* JSON's numbers end at 2^53 */
    cJSON_AddStringToObject(root, "format", "slotscope-measures");
    add_count(root, "version", 1);
    cJSON_AddStringToObject(root, "scenario", header->scenario);
    cJSON_AddStringToObject(root, "seed", seed);
    add_count(root, "level", header->level);
    if (interruption_ends(trace)) cJSON_AddFalseToObject(root, "finished");
    add_number(root, "length_s", (double)trace_end(trace) / 1e9, 1e6);
    add_number(root, "step_s", (double)span / 1e9, 1e6);
    cJSON *missing = cJSON_AddArrayToObject(root, "missing");
    metrics_missing(measure, &lines);
    for (char *at = lines.chars; at && *at != '\0';) {
        char *end = strchr(at, '\n');
        *end = '\0';
        cJSON_AddItemToArray(missing, cJSON_CreateString(at));
        at = end + 1;
    }
    text_deinit(&lines);
    return root;
}

static void put_events(FILE *stream, const Metrics *measure)
{
    static const char *const kinds[] = {"fault", "takeover", "operation"};
    uint32_t count;
    const Annotation *marks = metrics_annotations(measure, &count);
    fputs(",\"events\":[", stream);
    for (uint32_t i = 0; i < count; i++) {
        cJSON *event = cJSON_CreateObject();
        add_number(event, "from_s", (double)marks[i].from / 1e9, 1e6);
        if (marks[i].to != SIM_TIME_NEVER)
            add_number(event, "to_s", (double)marks[i].to / 1e9, 1e6);
        cJSON_AddStringToObject(event, "kind", kinds[marks[i].kind]);
        cJSON_AddStringToObject(event, "text", marks[i].text);
        fputs(i > 0 ? ",\n" : "\n", stream);
        put(stream, event);
    }
    fputs("]", stream);
}

bool metrics_write(const Metrics *measure, const Trace *trace, const Verdict *verdict, FILE *stream,
                   Error *err)
{
    SimSpan span = metrics_tick(measure) > SIM_SEC ? metrics_tick(measure) : SIM_SEC;
    cJSON *root = header_of(measure, trace, span);
    Text header = {0};
    verdict_add_json(verdict, root);
    json_print(root, JSON_ONE_LINE, &header);
    fprintf(stream, "%.*s,\n", (int)header.size - 1,
            text_chars(&header)); /* without its last brace */
    text_deinit(&header);
    cJSON_Delete(root);
    put_tables(stream, measure, 0, SIM_TIME_NEVER, false);
    put_events(stream, measure);
    fputs(",\"by_second\":[", stream);
    for (SimTime at = 0; at < trace_end(trace); at += span) {
        fprintf(stream, "%s\n{\"from_s\":%" PRIu64 ",", at > 0 ? "," : "", at / SIM_SEC);
        put_tables(stream, measure, at, at + span, true);
        fputs("}", stream);
    }
    fputs("]}\n", stream);
    return !ferror(stream) || error_set(err, "the metrics cannot be written");
}
