/* difference.c -- where two runs part: the first record that one of them lacks. */
#include "sim/trace/file/codec.h"
#include "sim/trace/narration/told.h"

#include "sim/base/mem.h"
#include "sim/trace/record.h"
#include "sim/trace/report_change.h"

#include <stdlib.h>
#include <string.h>

bool trace_is_told(const TraceRecord *record)
{
    static const uint16_t types[] = {TRACE_TITLE,          TRACE_STEP,         TRACE_SAY,
                                     TRACE_PREDICT,        TRACE_OUTCOME,      TRACE_EXPECT,
                                     TRACE_REPORT,         TRACE_PREDICTED,    TRACE_PICTURE,
                                     TRACE_PACE,           TRACE_RESEEDED,     TRACE_RULES_SET,
                                     TRACE_REPLICA_BEHIND, TRACE_REAL_CLIENTS, TRACE_BEAT,
                                     TRACE_BACKSTAGE,      TRACE_FIGURE,       TRACE_REASONS,
                                     TRACE_TURN,           TRACE_TAKEAWAY,     TRACE_SCENE,
                                     TRACE_VERDICT,        TRACE_REAL_REPLIES, TRACE_REAL_ERRORS,
                                     TRACE_REAL_OUTAGE,    TRACE_REAL_RETRIES, TRACE_SETTINGS,
                                     TRACE_TERMINAL,       TRACE_LAB};
    for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++)
        if (record->type == types[i]) return true;
    return trace_type_is_watched(record->type) || trace_type_is_observation(record->type);
}

bool trace_type_is_watched(uint32_t type)
{
    return type == TRACE_KEY_CHANGED || type == TRACE_HEARTBEAT || type == TRACE_LOAD_SAMPLED;
}

/* The next record from `seq` on that counts; false behind the last one. */
static bool next(const Trace *trace, int level, uint64_t *seq, TraceRecord *record)
{
    for (; *seq <= trace_count(trace); ++*seq) {
        trace_get(trace, *seq, record);
        if (!trace_is_told(record) && trace_type_level((TraceType)record->type) <= level)
            return true;
    }
    return false;
}

/* An operation has the number of its first record, which depends on the records that do not count. */
static void clear_operation(TraceRecord *record)
{
    if (record->type == TRACE_OPERATION_PLAN) record->u.OPERATION_PLAN.operation = 0;
    if (record->type == TRACE_OPERATION_MOVED) record->u.OPERATION_MOVED.operation = 0;
    if (record->type == TRACE_OPERATION_ENDED) record->u.OPERATION_ENDED.operation = 0;
    if (record->type == TRACE_OPERATION_STEPS) record->u.OPERATION_STEPS.operation = 0;
    if (record->type == TRACE_OPERATION_STEP) record->u.OPERATION_STEP.operation = 0;
}

static size_t encode(TraceRecord record, uint8_t **bytes, size_t *room)
{
    size_t wanted = codec_bound(&record);
    record.seq = 1; /* these two are other numbers behind an announcement */
    record.cause = 0;
    clear_operation(&record);
    if (wanted > *room) {
        mem_free(NULL, *bytes, *room);
        *bytes = mem_alloc(NULL, wanted);
        *room = wanted;
    }
    return (size_t)(codec_encode(*bytes, &record, 0) - *bytes);
}

/* --- the same failure reports in different records --- */

typedef ARRAY_OF(uint64_t) ReportKeys;

static int by_key(const void *left, const void *right)
{
    uint64_t a = *(const uint64_t *)left, b = *(const uint64_t *)right;
    return (a > b) - (a < b);
}

/* Lists, in sorted order, the reports of the consecutive records from `seq` on that have the host and time of `first`.
 * Returns the number of the record after them. */
static uint64_t list_reports(const Trace *trace, uint64_t seq, const TraceRecord *first,
                             ReportKeys *keys)
{
    for (; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        ReportChange change;
        trace_get(trace, seq, &record);
        if (record.host != first->host || record.time != first->time) break;
        if (!report_change_read(&record, NODES_MAX, &change)) break;
        for (Report report = REPORT_START; report_change_next(&change, &report);) {
            uint32_t pair = (uint32_t)report.reporter << 16 | report.peer;
            array_push(NULL, keys, (uint64_t)change.added << 32 | pair);
        }
    }
    if (keys->count > 1) qsort(keys->items, keys->count, sizeof(*keys->items), by_key);
    return seq;
}

/* A trace of format 1 has a record for each report. If both runs continue with the same reports, moves past them. */
static bool skip_same_reports(const Trace *a, const Trace *b, const TraceRecord *first,
                              TraceDifference *at)
{
    ReportKeys keys = {0}, others = {0};
    TraceDifference after = {list_reports(a, at->first, first, &keys),
                             list_reports(b, at->second, first, &others)};
    bool same = keys.count > 0 && keys.count == others.count &&
                memcmp(keys.items, others.items, keys.count * sizeof(*keys.items)) == 0;
    array_deinit(NULL, &keys);
    array_deinit(NULL, &others);
    if (same) *at = after;
    return same;
}

static bool find_difference(const Trace *a, const Trace *b, int level, bool is_replay,
                            TraceDifference *found)
{
    TraceRecord first, second;
    uint8_t *bytes = NULL, *others = NULL;
    size_t room = 0, other_room = 0;
    bool same = true;
    *found = (TraceDifference){1, 1};
    while (same) {
        bool has_first = next(a, level, &found->first, &first);
        bool has_second = next(b, level, &found->second, &second);
        if (!has_first && !has_second) break;
        /* Slotscope 1.3 did not record the change of a zone's link, which the replay of its trace does. */
        if (is_replay && has_second && second.type == TRACE_ZONE_LINK_SET &&
            !(has_first && first.type == TRACE_ZONE_LINK_SET)) {
            found->second++;
            continue;
        }
        same = has_first && has_second;
        if (!same) break;
        size_t size = encode(first, &bytes, &room);
        same = size == encode(second, &others, &other_room) && memcmp(bytes, others, size) == 0;
        found->first += same;
        found->second += same;
        if (!same && report_change_is(&first)) same = skip_same_reports(a, b, &first, found);
    }
    mem_free(NULL, bytes, room);
    mem_free(NULL, others, other_room);
    return !same;
}

bool trace_difference(const Trace *a, const Trace *b, int level, TraceDifference *found)
{
    return find_difference(a, b, level, false, found);
}

bool trace_replay_difference(const Trace *recorded, const Trace *replay, int level,
                             TraceDifference *found)
{
    return find_difference(recorded, replay, level, true, found);
}
