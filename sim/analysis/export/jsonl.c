/* jsonl.c -- a trace as JSON lines.
 *
 * Written by hand rather than by cJSON: one pass, no tree, and 64-bit numbers stay exact. The names
 * are those of the definitions passed on the way; a record names nothing that comes later. */
#include "sim/analysis/export/jsonl.h"

#include "sim/analysis/export/line_numbers.h"
#include "sim/analysis/facts/outline.h"
#include "sim/base/text/quote.h"
#include "sim/trace/record.h"
#include "sim/trace/report_change.h"
#include "sim/trace/state/state.h"

#include <string.h>

#define PIECE_SIZE 65536

typedef struct Writer {
    Text out;
    TraceState names;          /* has only the definitions */
    ARRAY_OF(uint32_t) births; /* by host: its nodes so far */
    ARRAY_OF(uint32_t)
    numbers; /* by node: 2 for the second one of its host, which is called "n1#2" */
    LineNumbers lines;
} Writer;

/* --- JSON --- */

static void put(Text *out, const char *chars)
{
    text_append_bytes(out, chars, (uint32_t)strlen(chars));
}

static void put_number(Text *out, uint64_t number)
{
    char digits[20];
    uint32_t at = sizeof(digits);
    do {
        digits[--at] = (char)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    text_append_bytes(out, digits + at, (uint32_t)sizeof(digits) - at);
}

static void put_quoted_number(Text *out, uint64_t number)
{
    put(out, "\"");
    put_number(out, number);
    put(out, "\"");
}

static void put_text(Text *out, TraceText text)
{
    quote_json(out, (Slice){text.chars, text.size});
}

static void put_word(Text *out, const char *word)
{
    put(out, "\"");
    put(out, word);
    put(out, "\"");
}

/* --- names --- */

static void put_host(Writer *writer, HostId host)
{
    if (host < writer->names.hosts.count)
        put_text(&writer->out, trace_text(writer->names.hosts.items[host].name));
    else put(&writer->out, "null");
}

static void put_node(Writer *writer, NodeId node)
{
    if (node >= writer->names.nodes.count) {
        put(&writer->out, "null");
        return;
    }
    const NodeState *row = &writer->names.nodes.items[node];
    if (row->origin == NODE_ABSENT) {
        text_append(&writer->out, "\"node %.8s\"", row->id);
        return;
    }
    put(&writer->out, "\"");
    quote_json_contents(&writer->out, slice_of(writer->names.hosts.items[row->host].name));
    if (writer->numbers.items[node] > 1)
        text_append(&writer->out, "#%u", writer->numbers.items[node]);
    put(&writer->out, "\"");
}

static void put_addr(Writer *writer, AddrId addr)
{
    if (addr == ADDR_NONE || addr >= writer->names.addrs.count) {
        put(&writer->out, "null");
        return;
    }
    const AddrState *row = &writer->names.addrs.items[addr];
    text_append(&writer->out, "\"%s@%u\"", addr_text(row).chars, row->bus_port);
}

static void put_slots(Writer *writer, SlotsId slots)
{
    if (slots >= bitpool_count(writer->names.slots)) {
        put(&writer->out, "null");
        return;
    }
    put(&writer->out, "\"");
    text_append_ranges(&writer->out, bitpool_words(writer->names.slots, slots), SLOT_COUNT, ' ');
    put(&writer->out, "\"");
}

static void put_flags(Text *out, uint16_t flags)
{
    put(out, "\"");
    trace_flags_text(flags, out);
    put(out, "\"");
}

/* Remembers what the record defines. */
static void learn(Writer *writer, const TraceRecord *record)
{
    if (!record_is_definition(record)) return;
    state_apply_outline(&writer->names, record);
    if (writer->births.count < writer->names.hosts.count) array_push(NULL, &writer->births, 0);
    if (record->host >= writer->births.count) return;
    uint32_t *births = &writer->births.items[record->host];
    if (record->type == TRACE_NODE_DEFINED) array_push(NULL, &writer->numbers, ++*births);
    if (record->type == TRACE_NODE_ADOPTED)
        writer->numbers.items[record->u.NODE_ADOPTED.node] = ++*births;
    if (record->type == TRACE_NODE_ABSENT &&
        writer->numbers.items[record->u.NODE_ABSENT.node] == *births)
        --*births;
}

/* --- records, generated from the table --- */

/* clang-format off */
#define JSON_ADDR(v) put_addr(writer, v)
#define JSON_HOST(v) put_host(writer, v)
#define JSON_NODE(v) put_node(writer, v)
#define JSON_SLOTS(v) put_slots(writer, v)
#define JSON_BOOL(v) put(out, (v) ? "true" : "false")
#define JSON_U8(v) put_number(out, v)
#define JSON_U16(v) put_number(out, v)
#define JSON_U32(v) put_number(out, v)
#define JSON_U64(v) put_quoted_number(out, v)
#define JSON_EPOCH(v) put_quoted_number(out, v)
#define JSON_FLAGS(v) put_flags(out, v)
#define JSON_TIME(v) put_quoted_number(out, v)
#define JSON_SPAN(v) put_quoted_number(out, v)
#define JSON_TEXT(v) put_text(out, v)
#define JSON_ENUM_EXIT(v) put_word(out, exit_word(v))
#define JSON_ENUM_MSG(v) put_word(out, msg_word(v))
#define JSON_ENUM_LOST(v) put_word(out, lost_word(v))
#define JSON_ENUM_STATE(v) put_word(out, state_word(v))
#define JSON_ENUM_REPL(v) put_word(out, repl_word(v))
#define JSON_ENUM_LINK(v) put_word(out, plink_word(v))
#define JSON_ENUM_CLEAR(v) put_word(out, clear_word(v))
#define JSON_ENUM_ELECT(v) put_word(out, elect_word(v))
#define JSON_ENUM_VOTE(v) put_word(out, vote_word(v))
#define JSON_ENUM_ROLE(v) put_word(out, role_word(v))
#define JSON_ENUM_HANGUP(v) put_word(out, hangup_word(v))
#define JSON_ENUM_WRITE(v) put_word(out, write_word(v))
#define JSON_ENUM_READ(v) put_word(out, read_end_word(v))
#define JSON_ENUM_PICTURE(v) put_word(out, picture_word(v))
#define JSON_ENUM_ATOMIC(v) put_word(out, atomic_word(v))
#define JSON_ENUM_FIGURE(v) put_word(out, figure_word(v))
#define JSON_ENUM_KEY(v) put_word(out, key_change_word(v))
#define JSON_ENUM_DECISION(v) put_word(out, decision_word(v))
#define JSON_ENUM_REASON(v) put_word(out, reason_word(v))
/* clang-format on */

/* The fields of PEER_ADDED and the like; none of the table's fields is called as one of the head.
 */
static void put_fields(Writer *writer, const TraceRecord *record)
{
    Text *out = &writer->out;
#define F(kind, name)                                                                              \
    put(out, ",\"" #name "\":");                                                                   \
    JSON_##kind(payload->name);
#define PAYLOAD const
#include "sim/trace/each_field.def"
}

static void put_record(Writer *writer, const TraceRecord *record)
{
    Text *out = &writer->out;
    learn(writer, record); /* first, so that a definition can show what it defines */
    put(out, "{\"seq\":");
    put_number(out, record->seq);
    put(out, ",\"time\":");
    put_number(out, record->time);
    put(out, ",\"cause\":");
    put_number(out, record->cause);
    put(out, ",\"host\":");
    put_host(writer, record->host);
    put(out, ",\"type\":");
    put_word(out, trace_type_name((TraceType)record->type));
    put_fields(writer, record);
    const char *reason_id = record_reason_id(record);
    if (reason_id) text_append(out, ",\"reason_id\":\"%s\"", reason_id);
    put(out, "}\n");
}

/* A REPORTS_CHANGED becomes a line for each of its reports. */
static void put_lines(Writer *writer, TraceRecord *record)
{
    ReportChange change;
    line_numbers_apply(&writer->lines, record);
    if (record->type != TRACE_REPORTS_CHANGED || !report_change_read(record, NODES_MAX, &change)) {
        put_record(writer, record);
        return;
    }
    for (Report report = REPORT_START; report_change_next(&change, &report); record->seq++) {
        TraceRecord single = report_change_single(record, change.added, report);
        put_record(writer, &single);
    }
}

static void put_named_text(Text *out, const char *name, const char *chars)
{
    put(out, ",\"");
    put(out, name);
    put(out, "\":");
    put_text(out, trace_text(chars));
}

static void put_header(Writer *writer, const Trace *trace)
{
    const TraceHeader *header = trace_header(trace);
    Text *out = &writer->out;
    put(out, "{\"format\":\"slotscope-trace\",\"version\":1,\"seed\":");
    put_quoted_number(out, header->seed);
    put(out, ",\"level\":");
    put_number(out, header->level);
    put_named_text(out, "profile", header->profile);
    put_named_text(out, "program", header->program);
    put_named_text(out, "scenario", header->scenario);
    put(out, ",\"unix_base_ms\":");
    put_quoted_number(out, header->unix_base_ms);
    put(out, ",\"end\":");
    put_number(out, trace_end(trace));
    put(out, ",\"records\":");
    put_number(out, line_numbers_first(&writer->lines, trace_count(trace) + 1) - 1);
    put(out, "}\n");
}

static bool flush(Writer *writer, ExportSink *sink, Error *err)
{
    bool taken = sink->write(sink, text_chars(&writer->out), writer->out.size);
    text_clear(&writer->out);
    return taken || error_set(err, "the JSON lines of the trace could not be written");
}

bool export_jsonl(const Trace *trace, ExportSink *sink, Error *err)
{
    Writer writer = {.out = {0}};
    bool ok = true;
    state_init(&writer.names, NULL);
    line_numbers_read(&writer.lines, trace);
    put_header(&writer, trace);
    for (uint64_t seq = 1; seq <= trace_count(trace) && ok; seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        put_lines(&writer, &record);
        if (writer.out.size >= PIECE_SIZE) ok = flush(&writer, sink, err);
    }
    if (ok && writer.out.size > 0) ok = flush(&writer, sink, err);
    state_deinit(&writer.names);
    array_deinit(NULL, &writer.births);
    array_deinit(NULL, &writer.numbers);
    array_deinit(NULL, &writer.lines);
    text_deinit(&writer.out);
    return ok;
}
