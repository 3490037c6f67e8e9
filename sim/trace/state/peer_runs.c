/* peer_runs.c -- see peer_runs.h. */
#include "sim/trace/state/peer_runs.h"

#include "sim/trace/record.h"
#include "sim/trace/trace_internal.h"

#define RUN_MIN 256 /* the fewest consecutive PEER_* records worth indexing for readers to skip */

/* Every PEER_* record type has the peer as its first field, so u.PEER_ADDED.peer is valid for all of them. */
NodeId peer_runs_subject(const TraceRecord *record)
{
    bool is_belief = record->type >= TRACE_PEER_ADDED && record->type <= TRACE_PEER_OFFSET;
    return is_belief && record->type != TRACE_PEER_REMOVED ? record->u.PEER_ADDED.peer : NODE_NONE;
}

static void take_other(Mem *mem, PeerRuns *runs, const TraceRecord *record)
{
    if (runs->open.first > 0) {
        if (record->seq - runs->open.first >= RUN_MIN) array_push(mem, &runs->list, runs->open);
        runs->open = (PeerRun){0};
    }
    if (record->type == TRACE_IDENTIFIED) runs->has_process = false;
    if (record->type != TRACE_PROCESS_STARTED) return;
    runs->has_process = true;
    runs->host = record->host;
    runs->node = record->u.PROCESS_STARTED.node;
}

void peer_runs_take(Mem *mem, PeerRuns *runs, const TraceRecord *record)
{
    NodeId peer = peer_runs_subject(record);
    PeerRun *run = &runs->open;
    if (peer == NODE_NONE || peer == runs->node || record->host != runs->host ||
        !runs->has_process || record->time > 0) {
        take_other(mem, runs, record);
        return;
    }
    if (run->first == 0) run->first = record->seq;
    run->last = record->seq;
    run->host = record->host;
    if (record->type != TRACE_PEER_ADDED) return;
    bitset_add(run->added, peer);
    run->added_count++;
}

void peer_runs_cut(PeerRuns *runs, uint64_t count)
{
    while (runs->list.count > 0 && runs->list.items[runs->list.count - 1].last > count)
        runs->list.count--;
    runs->open = (PeerRun){0};
    runs->has_process = false;
}

const PeerRun *trace_peer_run(const Trace *trace, uint64_t seq)
{
    const Log *log = &trace->log;
    const PeerRuns *runs = &log->peer_runs;
    while (trace->unread > 0 &&
           (seq > log->count || (runs->open.first > 0 && seq >= runs->open.first)))
        trace_file_need_record(trace, log->count + 1);
    if (runs->list.count == 0 || seq > runs->list.items[runs->list.count - 1].last) return NULL;
    uint32_t begun = array_until(&runs->list, seq);
    return begun > 0 && seq <= runs->list.items[begun - 1].last ? &runs->list.items[begun - 1]
                                                                : NULL;
}

const PeerRun *trace_peer_run_after(const Trace *trace, uint64_t seq)
{
    const PeerRun *run = trace_peer_run(trace, seq + 1);
    return run && run->first == seq + 1 ? run : NULL;
}
