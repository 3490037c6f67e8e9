/* report_notes.c -- see report_notes.h. */
#include "sim/cluster/log/report_notes.h"

#include "sim/trace/nodeset.h"
#include "sim/trace/record.h"

#include <string.h>

void report_notes_begin(const Node *self, bool added, Report report, NodeEnv *env)
{
    EffectList *out = env->out;
    report_notes_end(env);
    uint32_t before = out->records.count;
    if (added)
        effect_note(env, TRACE_REPORT_ADDED)->u.REPORT_ADDED =
            (TraceREPORT_ADDED){.peer = report.peer, .reporter = report.reporter};
    else
        effect_note(env, TRACE_REPORT_REMOVED)->u.REPORT_REMOVED =
            (TraceREPORT_REMOVED){.peer = report.peer, .reporter = report.reporter};
    if (out->records.count == before || self->known.count <= SINGLE_REPORTS_MAX) return;
    out->reports.end = out->records.count;
    out->reports.added = added;
    out->reports.first = report;
    out->reports.shared = SHARED_NOTHING;
}

/* Returns an empty, reusable buffer for the string that trace record number `record` of this turn will point to. */
static Text *next_buffer(EffectList *out, uint32_t record)
{
    while (out->record_texts.count <= record)
        array_push(out->mem, &out->record_texts, (Text){.mem = out->mem});
    text_clear(&out->record_texts.items[record]);
    return &out->record_texts.items[record];
}

void report_notes_end(NodeEnv *env)
{
    OpenReports *open = &env->out->reports;
    uint32_t end = open->end, words = BITSET_WORDS(env->directory->nodes.count);
    open->end = 0;
    if (end == 0 || open->shared == SHARED_NOTHING) return;

    bool by_one = open->shared == SHARED_REPORTER;
    Text *bytes = next_buffer(env->out, end - 1);
    nodeset_encode_one(by_one ? open->first.reporter : open->first.peer, bytes);
    uint32_t size = bytes->size;
    bitset_add(open->others, by_one ? open->first.peer : open->first.reporter);
    nodeset_encode(open->others, words, bytes);
    memset(open->others, 0, words * sizeof(open->others[0]));

    TraceText one = {text_chars(bytes), size}, many = {one.chars + size, bytes->size - size};
    TraceRecord *record = &env->out->records.items[end - 1];
    record->type = TRACE_REPORTS_CHANGED;
    record->u.REPORTS_CHANGED = (TraceREPORTS_CHANGED){
        .added = open->added, .peers = by_one ? many : one, .reporters = by_one ? one : many};
}
