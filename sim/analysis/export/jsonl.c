/* jsonl.c -- a trace as JSON lines.
 *
 * Written by hand rather than by cJSON: one pass, no tree, and 64-bit numbers stay exact. The names
 * are those of the definitions passed on the way; a record names nothing that comes later. */
#include "sim/analysis/export/jsonl.h"

#include "sim/analysis/export/line_numbers.h"
#include "sim/analysis/facts/outline.h"
#include "sim/base/text/quote.h"
#include "sim/trace/narration/interruption.h"
#include "sim/trace/record.h"
#include "sim/trace/report_change.h"
#include "sim/trace/state/state.h"

#include <inttypes.h>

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

static void put_text(Text *out, TraceText text)
{
    quote_json(out, (Slice){text.chars, text.size});
}

/* --- names --- */

static void put_host(Writer *writer, HostId host)
{
    if (host < writer->names.hosts.count)
        put_text(&writer->out, trace_text(writer->names.hosts.items[host].name));
    else text_append(&writer->out, "null");
}

static void put_node(Writer *writer, NodeId node)
{
    if (node >= writer->names.nodes.count) {
        text_append(&writer->out, "null");
        return;
    }
    const NodeState *row = &writer->names.nodes.items[node];
    if (row->origin == NODE_ABSENT) {
        text_append(&writer->out, "\"node %.8s\"", row->id);
        return;
    }
    text_append(&writer->out, "\"");
    quote_json_contents(&writer->out, slice_of(writer->names.hosts.items[row->host].name));
    if (writer->numbers.items[node] > 1)
        text_append(&writer->out, "#%u", writer->numbers.items[node]);
    text_append(&writer->out, "\"");
}

static void put_addr(Writer *writer, AddrId addr)
{
    if (addr == ADDR_NONE || addr >= writer->names.addrs.count) {
        text_append(&writer->out, "null");
        return;
    }
    const AddrState *row = &writer->names.addrs.items[addr];
    text_append(&writer->out, "\"%s@%u\"", addr_text(row).chars, row->bus_port);
}

static void put_slots(Writer *writer, SlotsId slots)
{
    if (slots >= bitpool_count(writer->names.slots)) {
        text_append(&writer->out, "null");
        return;
    }
    text_append(&writer->out, "\"");
    text_append_ranges(&writer->out, bitpool_words(writer->names.slots, slots), SLOT_COUNT, ' ');
    text_append(&writer->out, "\"");
}

static void put_flags(Text *out, uint16_t flags)
{
    text_append(out, "\"");
    trace_flags_text(flags, out);
    text_append(out, "\"");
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
#define JSON_BOOL(v) text_append(out, (v) ? "true" : "false")
#define JSON_U8(v) text_append(out, "%u", (unsigned)(v))
#define JSON_U16(v) text_append(out, "%u", (unsigned)(v))
#define JSON_U32(v) text_append(out, "%u", (unsigned)(v))
#define JSON_U64(v) text_append(out, "\"%" PRIu64 "\"", v)
#define JSON_EPOCH(v) text_append(out, "\"%" PRIu64 "\"", v)
#define JSON_FLAGS(v) put_flags(out, v)
#define JSON_TIME(v) text_append(out, "\"%" PRIu64 "\"", v)
#define JSON_SPAN(v) text_append(out, "\"%" PRIu64 "\"", v)
#define JSON_TEXT(v) put_text(out, v)
#define JSON_WORD(word) text_append(out, "\"%s\"", word)
#define JSON_ENUM_EXIT(v) JSON_WORD(exit_word(v))
#define JSON_ENUM_MSG(v) JSON_WORD(msg_word(v))
#define JSON_ENUM_LOST(v) JSON_WORD(lost_word(v))
#define JSON_ENUM_STATE(v) JSON_WORD(state_word(v))
#define JSON_ENUM_REPL(v) JSON_WORD(repl_word(v))
#define JSON_ENUM_LINK(v) JSON_WORD(plink_word(v))
#define JSON_ENUM_CLEAR(v) JSON_WORD(clear_word(v))
#define JSON_ENUM_ELECT(v) JSON_WORD(elect_word(v))
#define JSON_ENUM_VOTE(v) JSON_WORD(vote_word(v))
#define JSON_ENUM_ROLE(v) JSON_WORD(role_word(v))
#define JSON_ENUM_HANGUP(v) JSON_WORD(hangup_word(v))
#define JSON_ENUM_WRITE(v) JSON_WORD(write_word(v))
#define JSON_ENUM_READ(v) JSON_WORD(read_end_word(v))
#define JSON_ENUM_PICTURE(v) JSON_WORD(picture_word(v))
#define JSON_ENUM_ATOMIC(v) JSON_WORD(atomic_word(v))
#define JSON_ENUM_FIGURE(v) JSON_WORD(figure_word(v))
#define JSON_ENUM_KEY(v) JSON_WORD(key_change_word(v))
#define JSON_ENUM_DECISION(v) JSON_WORD(decision_word(v))
#define JSON_ENUM_REASON(v) JSON_WORD(reason_word(v))
/* clang-format on */

/* The fields of PEER_ADDED and the like; none of the table's fields is called as one of the head.
 */
static void put_fields(Writer *writer, const TraceRecord *record)
{
    Text *out = &writer->out;
#define F(kind, name)                                                                              \
    text_append(out, ",\"" #name "\":");                                                           \
    JSON_##kind(payload->name);
#define PAYLOAD const
#include "sim/trace/each_field.def"
}

static void put_record(Writer *writer, const TraceRecord *record)
{
    Text *out = &writer->out;
    learn(writer, record); /* first, so that a definition can show what it defines */
    text_append(out, "{\"seq\":%" PRIu64 ",\"time\":%" PRIu64 ",\"cause\":%" PRIu64 ",\"host\":",
                record->seq, record->time, record->cause);
    put_host(writer, record->host);
    text_append(out, ",\"type\":\"%s\"", trace_type_name((TraceType)record->type));
    put_fields(writer, record);
    const char *reason_id = record_reason_id(record);
    if (reason_id) text_append(out, ",\"reason_id\":\"%s\"", reason_id);
    text_append(out, "}\n");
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
    text_append(out, ",\"%s\":", name);
    put_text(out, trace_text(chars));
}

static void put_header(Writer *writer, const Trace *trace)
{
    const TraceHeader *header = trace_header(trace);
    Text *out = &writer->out;
    text_append(out, "{\"format\":\"slotscope-trace\",\"version\":1,\"seed\":\"%" PRIu64 "\"",
                header->seed);
    text_append(out, ",\"level\":%u", header->level);
    put_named_text(out, "profile", header->profile);
    put_named_text(out, "program", header->program);
    put_named_text(out, "scenario", header->scenario);
    text_append(out, ",\"unix_base_ms\":\"%" PRIu64 "\"", header->unix_base_ms);
    text_append(out, ",\"end\":%" PRIu64, trace_end(trace));
    if (interruption_ends(trace)) text_append(out, ",\"finished\":false");
    text_append(out, ",\"records\":%" PRIu64 "}\n",
                line_numbers_first(&writer->lines, trace_count(trace) + 1) - 1);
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
