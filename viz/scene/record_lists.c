/* record_lists.c -- indexes the records of a trace by type; see record_lists.h. */
#include "viz/scene/record_lists.h"

#include "sim/trace/file/trace_spill.h"
#include "sim/trace/record.h"

static bool is_rare(MsgKind kind)
{
    return kind != MSG_PING && kind != MSG_PONG && kind != MSG_REPL && kind != MSG_CALL &&
           kind != MSG_REPLY;
}

static bool is_listed(const TraceRecord *record)
{
    switch ((int)record->type) {
    case TRACE_MSG_SENT: return is_rare(record->u.MSG_SENT.kind);
    case TRACE_MSG_RECEIVED: return is_rare(record->u.MSG_RECEIVED.kind);
    case TRACE_PEER_FLAGS:
    case TRACE_PEER_EPOCH:
    case TRACE_PEER_PRIMARY:
    case TRACE_WRITE_ENDED:
    case TRACE_WRITES_ENDED:
    case TRACE_READ_ENDED: return false;
    default: return trace_type_level((TraceType)record->type) < 2;
    }
}

static uint16_t list_of(const TraceRecord *record)
{
    if (record->type != TRACE_REPORTS_CHANGED) return record->type;
    return record->u.REPORTS_CHANGED.added ? TRACE_REPORT_ADDED : TRACE_REPORT_REMOVED;
}

void record_lists_add(RecordLists *lists, const Trace *trace, const TraceRecord *record)
{
    lists->trace = trace;
    if (!is_listed(record)) return;
    uint16_t type = list_of(record);
    while (lists->by_type.count <= type) array_push(NULL, &lists->by_type, (RecordNumbers){0});
    paged_push(trace_pager(trace), &lists->by_type.items[type], record->seq);
}

void record_lists_deinit(RecordLists *lists)
{
    for (uint32_t i = 0; i < lists->by_type.count; i++) paged_deinit(&lists->by_type.items[i]);
    array_deinit(NULL, &lists->by_type);
}

Records records_between(const RecordLists *lists, int type, uint64_t after, uint64_t until)
{
    if ((uint32_t)type >= lists->by_type.count || until <= after) return (Records){0};
    const RecordNumbers *numbers = &lists->by_type.items[type];
    if (numbers->count == 0) return (Records){0};
    uint32_t first = array_until(numbers, after);
    return (Records){lists->trace, numbers->items + first, array_until(numbers, until) - first};
}

bool records_take_first(Records *records, TraceRecord *record)
{
    if (records->count == 0) return false;
    records->count--;
    trace_get(records->trace, *records->seqs++, record);
    return true;
}

bool records_take_last(Records *records, TraceRecord *record)
{
    if (records->count == 0) return false;
    trace_get(records->trace, records->seqs[--records->count], record);
    return true;
}

TraceRecord records_last_of(Records records, HostId host)
{
    TraceRecord record;
    while (records_take_last(&records, &record)) {
        if (record.host == host) return record;
    }
    return (TraceRecord){0};
}
