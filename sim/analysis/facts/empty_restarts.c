/* empty_restarts.c -- see empty_restarts.h. */
#include "sim/analysis/facts/empty_restarts.h"

#include "sim/trace/record.h"

void empty_restarts_take(EmptyRestarts *all, const TraceState *outline, const TraceRecord *record)
{
    if (record->type == TRACE_RESTARTED_EMPTY && record->host < outline->hosts.count) {
        const TraceRESTARTED_EMPTY *empty = &record->u.RESTARTED_EMPTY;
        bool has_copy = empty->replica < outline->hosts.count;
        EmptyRestart restart = {.seq = record->seq,
                                .end_seq = has_copy ? UINT64_MAX : record->seq,
                                .keys = empty->keys,
                                .host = record->host,
                                .replica = has_copy ? empty->replica : HOST_NONE};
        array_push(NULL, all, restart);
    }
    if (record->type != TRACE_ROLE_CHANGED && record->type != TRACE_PROCESS_EXITED &&
        record->type != TRACE_REPL_SYNCED)
        return;
    for (uint32_t i = 0; i < all->count; i++) {
        EmptyRestart *restart = &all->items[i];
        if (restart->end_seq != UINT64_MAX) continue;
        restart->is_recovered =
            record->type == TRACE_ROLE_CHANGED &&
            record->host ==
                (record->u.ROLE_CHANGED.primary == NODE_NONE ? restart->replica : restart->host);
        bool is_erased = record->host == restart->replica && record->type != TRACE_ROLE_CHANGED;
        if (restart->is_recovered || is_erased) restart->end_seq = record->seq;
    }
}

const EmptyRestart *empty_restarts_last(const EmptyRestarts *all, HostId host, uint64_t seq)
{
    for (uint32_t i = array_until(all, seq); i-- > 0;) {
        const EmptyRestart *restart = &all->items[i];
        if ((host == HOST_NONE || restart->host == host) &&
            !(restart->is_recovered && restart->end_seq <= seq))
            return restart;
    }
    return NULL;
}
