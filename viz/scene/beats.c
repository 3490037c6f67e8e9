/* beats.c -- see beats.h. */
#include "viz/scene/beats.h"

#include "sim/trace/record.h"

/* The records at which a motion ends. */
static const TraceType boundaries[] = {TRACE_BEAT,   TRACE_SAY,       TRACE_PREDICT,
                                       TRACE_FIGURE, TRACE_BACKSTAGE, TRACE_OUTCOME};

static bool next_boundary(const RecordLists *lists, uint64_t after, uint64_t until,
                          TraceRecord *record)
{
    uint64_t first = 0;
    for (size_t i = 0; i < ARRAY_LENGTH(boundaries); i++) {
        Records records = records_between(lists, (int)boundaries[i], after, until);
        if (records.count > 0 && (first == 0 || records.seqs[0] < first)) first = records.seqs[0];
    }
    if (first > 0) trace_get(lists->trace, first, record);
    return first > 0;
}

/* It takes no time, and injects no fault. */
static bool is_comment(const RecordLists *lists, const Beat *beat)
{
    static const TraceType faults[] = {TRACE_PROCESS_EXITED, TRACE_PROCESS_FROZEN,
                                       TRACE_NET_RULE_ADDED, TRACE_NET_RULE_REMOVED};
    for (size_t i = 0; i < ARRAY_LENGTH(faults); i++) {
        if (records_between(lists, (int)faults[i], beat->begin.seq, beat->end.seq).count > 0)
            return false;
    }
    return beat->end.time == beat->begin.time;
}

/* A beat keeps the messages of the previous one if it answers a question, or comments on them. */
static void finish(Beats *beats, const RecordLists *lists, Beat beat, Moment end)
{
    const Beat *before = beats->count > 0 ? &beats->items[beats->count - 1] : NULL;
    beat.end = end;
    beat.messages = beat.begin.seq;
    if (before && before->figure == beat.figure) {
        if (is_comment(lists, &beat) && beat.kind != BEAT_QUESTION)
            beat.messages = before->messages;
        else if (before->kind == BEAT_QUESTION && beat.kind != BEAT_QUESTION)
            beat.messages = before->begin.seq;
    }
    array_push(NULL, beats, beat);
}

static bool is_question(const RecordLists *lists, uint64_t seq)
{
    return seq > 0 && records_between(lists, TRACE_PREDICT, seq - 1, seq).count > 0;
}

void beats_read(Beats *beats, const RecordLists *records, const Moment *last)
{
    TraceRecord record = {0};
    Beat open = {0}; /* begin.seq is 0 backstage */
    uint64_t figure = 0;
    array_clear(beats);
    while (next_boundary(records, record.seq, last ? last->seq : UINT64_MAX, &record)) {
        Beat next = {.begin = {record.seq, record.time}, .figure = figure};
        if (record.type == TRACE_OUTCOME) {
            next.question = record.u.OUTCOME.question;
            if (!record.u.OUTCOME.known || !is_question(records, next.question)) continue;
            if (open.begin.seq == next.question) {
                open.outcome = record.seq;
                continue;
            }
            next.kind = BEAT_VERDICT;
            next.outcome = record.seq;
        } else if (record.type == TRACE_PREDICT) {
            next.kind = BEAT_QUESTION;
            next.question = record.seq;
        } else if (record.type != TRACE_SAY) {
            next.begin.seq = 0;
            if (record.type == TRACE_FIGURE) figure = record.seq;
        }
        if (open.begin.seq > 0) finish(beats, records, open, (Moment){record.seq - 1, record.time});
        open = next;
    }
    if (last && open.begin.seq > 0) finish(beats, records, open, *last);
}

bool beats_change_after(const RecordLists *records, uint64_t seq)
{
    TraceRecord record;
    return next_boundary(records, seq, UINT64_MAX, &record);
}

uint32_t beats_find(const Beats *beats, uint64_t seq)
{
    uint32_t at;
    array_search(at, 0, beats->count, beats->items[at].begin.seq <= seq);
    return at > 0 ? at - 1 : 0;
}

bool beats_show(const Beats *beats, uint64_t seq)
{
    if (beats->count == 0) return false;
    const Beat *beat = &beats->items[beats_find(beats, seq)];
    return seq >= beat->begin.seq && seq <= beat->end.seq;
}
