/* beats.c -- divides the trace of a lesson into beats; see beats.h. */
#include "viz/scene/beats.h"

#include "sim/base/bitset.h"
#include "sim/trace/narration/beat_scan.h"
#include "sim/trace/record.h"
#include "viz/scene/branches.h"

/* The types of record that can end the animation of a beat. */
static const TraceType boundaries[] = {TRACE_BEAT,   TRACE_SAY,       TRACE_PREDICT,
                                       TRACE_FIGURE, TRACE_BACKSTAGE, TRACE_OUTCOME,
                                       TRACE_TURN,   TRACE_SCENE,     TRACE_VERDICT};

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

/* Returns true if the beat takes no virtual time and injects no fault. */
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

/* Returns true if a host that has sent a request in the beat `before` sends one in `beat`, too. */
static bool sends_again(const RecordLists *lists, const Beat *before, const Beat *beat)
{
    uint64_t senders[BITSET_WORDS_HOSTS] = {0};
    Records calls = records_between(lists, TRACE_REQUEST_SENT, before->begin.seq, beat->end.seq);
    for (TraceRecord call; records_take_first(&calls, &call);) {
        if (call.host == HOST_NONE) continue;
        if (call.seq <= before->end.seq) bitset_add(senders, call.host);
        else if (call.seq > beat->begin.seq && bitset_has(senders, call.host)) return true;
    }
    return false;
}

/* Appends `beat`, which ends at `end`, and decides from which record on its figure draws messages. The previous beat's
 * messages stay visible if this beat answers its question without a new request of the same client, or takes no
 * virtual time and injects no fault. They never outlive backstage(), which may have undone them. */
static void finish(Beats *beats, const RecordLists *lists, Beat beat, Moment end)
{
    const Beat *before = beats->count > 0 ? &beats->items[beats->count - 1] : NULL;
    beat.end = end;
    beat.messages = beat.begin.seq;
    if (beats->count > 0 && before->figure == beat.figure &&
        records_between(lists, TRACE_BACKSTAGE, before->begin.seq, beat.begin.seq).count == 0) {
        if (is_comment(lists, &beat) && beat.kind != BEAT_QUESTION)
            beat.messages = before->messages;
        else if (before->kind == BEAT_QUESTION && beat.kind != BEAT_QUESTION &&
                 !sends_again(lists, before, &beat))
            beat.messages = before->begin.seq;
    }
    array_push(NULL, beats, beat);
}

typedef struct Reader {
    Beats *beats;
    const RecordLists *lists;
    Beat open;       /* the beat being read; its begin.seq is 0 while the script runs unseen */
    uint64_t figure; /* the last FIGURE record */
    BeatScan scan;
} Reader;

static Moment just_before(const TraceRecord *record)
{
    return (Moment){record->seq - 1, record->time};
}

static void close_beat(Reader *reader, Moment end)
{
    Beat beat = reader->open;
    if (beat.begin.seq > 0)
        finish(reader->beats, reader->lists, beat, beat.kind == BEAT_TURN ? beat.begin : end);
    reader->open = (Beat){0};
}

static bool concludes(const Beat *beat, const TraceRecord *record)
{
    if (record->type == TRACE_VERDICT) return beat->kind == BEAT_TURN;
    return record->type == TRACE_OUTCOME && record->u.OUTCOME.known &&
           beat->kind == BEAT_QUESTION && beat->question == record->u.OUTCOME.question;
}

/* Handles a record that may begin or end a beat. Records that belong to a learner's try are skipped. */
static void read_boundary(Reader *reader, const TraceRecord *record)
{
    Beat next = {.begin = {record->seq, record->time}, .figure = reader->figure};
    if (record->type == TRACE_FIGURE && !branches_is_end(record)) reader->figure = record->seq;
    if (!beat_scan_take(&reader->scan, reader->lists->trace, record)) {
        if (!reader->scan.is_in_try && concludes(&reader->open, record))
            reader->open.outcome = record->seq;
        return;
    }
    next.begin.seq = reader->scan.open;
    if (record->type == TRACE_OUTCOME) {
        next.question = record->u.OUTCOME.question;
        next.kind = BEAT_VERDICT;
        next.outcome = record->seq;
    } else if (record->type == TRACE_PREDICT) {
        next.kind = BEAT_QUESTION;
        next.question = record->seq;
    } else if (record->type == TRACE_TURN) {
        next.kind = BEAT_TURN;
    }
    close_beat(reader, just_before(record));
    reader->open = next;
}

static Reader read_until(Beats *beats, const RecordLists *lists, uint64_t until)
{
    TraceRecord record = {0};
    Reader reader = {.beats = beats, .lists = lists};
    array_clear(beats);
    while (next_boundary(lists, record.seq, until, &record)) read_boundary(&reader, &record);
    return reader;
}

void beats_read(Beats *beats, const RecordLists *records, const Moment *last)
{
    Reader reader = read_until(beats, records, last ? last->seq : UINT64_MAX);
    if (last) close_beat(&reader, *last);
}

/* Lists the beats up to a learner's task, then those that animate the learner's try: one for each SCENE record. One
 * that takes no virtual time is omitted, unless it is the last, or its caption would otherwise never be shown. */
uint32_t beats_read_try(Beats *beats, const RecordLists *records, uint64_t turn)
{
    TraceRecord record = {.seq = turn};
    Reader reader = read_until(beats, records, turn);
    bool is_caption_due = false;
    SIM_ASSERT(reader.open.kind == BEAT_TURN);
    close_beat(&reader, reader.open.begin);
    uint32_t index = beats->count - 1;
    while (next_boundary(records, record.seq, UINT64_MAX, &record)) {
        bool is_last = record.type == TRACE_VERDICT;
        if (!reader.scan.is_in_try && record.type != TRACE_SCENE) break;
        if (record.type == TRACE_SAY) continue;
        reader.scan.is_in_try = true;
        bool ends_caption = record.type == TRACE_SCENE && !record.u.SCENE.continues;
        if (reader.open.begin.seq > 0 &&
            (is_last || record.time > reader.open.begin.time || (is_caption_due && ends_caption))) {
            close_beat(&reader, just_before(&record));
            is_caption_due = false;
        }
        if (is_last) break;
        if (record.type == TRACE_FIGURE && !branches_is_end(&record)) reader.figure = record.seq;
        reader.open = (Beat){.kind = BEAT_SCENE, .figure = reader.figure};
        if (record.type != TRACE_SCENE) continue;
        reader.open.begin = (Moment){record.seq, record.time};
        if (ends_caption) is_caption_due = record.u.SCENE.caption.size > 0;
    }
    return index;
}

TraceText beat_text(const Trace *trace, const Beat *beat)
{
    TraceRecord record;
    trace_get(trace, beat->question ? beat->question : beat->begin.seq, &record);
    return beat->question             ? record.u.PREDICT.question
           : beat->kind == BEAT_SCENE ? record.u.SCENE.caption
           : record.type == TRACE_SAY ? record.u.SAY.text
                                      : trace_text("");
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
