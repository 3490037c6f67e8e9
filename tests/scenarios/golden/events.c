/* events.c -- see events.h. */
#include "tests/scenarios/golden/events.h"

#include "sim/base/assert.h"
#include "sim/base/hash/hash.h"
#include "sim/trace/narration/told.h"
#include "sim/trace/record.h"

#include <inttypes.h>
#include <string.h>

#define FIELDS_MAX 16

typedef struct Field {
    const char *name;
    uint64_t value;
} Field;

typedef struct Fields {
    Field items[FIELDS_MAX];
    uint32_t count;
} Fields;

static void add_number(Fields *fields, const char *name, uint64_t value)
{
    /* An operation has the number of its first record, which counts the annotations before it. */
    if (strcmp(name, "operation") == 0) return;
    SIM_ASSERT(fields->count < FIELDS_MAX);
    fields->items[fields->count++] = (Field){name, value};
}

static void omit_text(Fields *fields, const char *name, TraceText text)
{
    (void)fields, (void)name, (void)text;
}

static void read_fields(const TraceRecord *record, Fields *fields)
{
#define PAYLOAD const
#define F(kind, name)                                                                              \
    _Generic(payload->name, TraceText: omit_text, default: add_number)(fields, #name,              \
                                                                       payload->name);
#include "sim/trace/each_field.def"
}

static bool is_listed(TraceType type)
{
    return type == TRACE_PROCESS_EXITED || type == TRACE_NET_RULE_ADDED || type == TRACE_FAILED ||
           type == TRACE_ELECTION_STARTED || type == TRACE_ELECTION_WON ||
           type == TRACE_ROLE_CHANGED;
}

static void write_record(const TraceRecord *record, const Fields *fields, Text *out)
{
    text_append_time(out, record->time);
    text_append(out, " %s", trace_type_name((TraceType)record->type));
    if (record->host != HOST_NONE) text_append(out, " host=%u", (unsigned)record->host);
    for (uint32_t i = 0; i < fields->count; i++)
        text_append(out, " %s=%" PRIu64, fields->items[i].name, fields->items[i].value);
    text_append(out, "\n");
}

void golden_events_write(const Trace *trace, Text *out)
{
    uint64_t counts[TRACE_TYPE_COUNT] = {0}, hashes[TRACE_TYPE_COUNT] = {0};
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        Fields fields = {.count = 0};
        trace_get(trace, seq, &record);
        if (trace_is_told(&record)) continue;
        read_fields(&record, &fields);
        uint64_t hash = hash_u64(hash_u64(hashes[record.type], record.time), record.host);
        for (uint32_t i = 0; i < fields.count; i++) hash = hash_u64(hash, fields.items[i].value);
        hashes[record.type] = hash;
        counts[record.type]++;
        if (is_listed((TraceType)record.type)) write_record(&record, &fields, out);
    }
    for (uint32_t type = 0; type < TRACE_TYPE_COUNT; type++) {
        if (counts[type] == 0) continue;
        text_append(out, "%08" PRIx32 " %7" PRIu64 " %s\n", (uint32_t)hashes[type], counts[type],
                    trace_type_name((TraceType)type));
    }
}
