/* outline.c -- see outline.h. */
#include "sim/analysis/facts/outline.h"

#include "sim/trace/record.h"
#include "sim/trace/state/peer_runs.h"

bool record_is_definition(const TraceRecord *record)
{
    return record->type <= TRACE_SLOTS_DEFINED || record->type == TRACE_CLIENT_ADDED ||
           record->type == TRACE_ADDR_EXTENDED || record->type == TRACE_NODE_ABSENT ||
           record->type == TRACE_NODE_ADOPTED;
}

static bool affects_requests(const TraceState *outline, const TraceRecord *record)
{
    switch ((unsigned)record->type) {
    case TRACE_PEER_ADDED:
    case TRACE_PEER_FLAGS:
    case TRACE_PEER_EPOCH:
    case TRACE_PEER_SLOTS:
    case TRACE_PEER_PRIMARY:
        return record->host < outline->hosts.count &&
               outline->hosts.items[record->host].node == peer_runs_subject(record);
    case TRACE_PROCESS_STARTED:
    case TRACE_PROCESS_EXITED:
    case TRACE_PROCESS_FROZEN:
    case TRACE_PROCESS_THAWED:
    case TRACE_IDENTIFIED:
    case TRACE_NODE_TIMEOUT:
    case TRACE_SELF_STATE:
    case TRACE_SERVER_CONDITION:
    case TRACE_SLOT_OPENED:
    case TRACE_SLOT_CLOSED:
    case TRACE_NET_RULE_ADDED:
    case TRACE_FIREWALL_ADDED:
    case TRACE_NET_RULE_REMOVED: return true;
    default: return false;
    }
}

bool state_apply_outline(TraceState *outline, const TraceRecord *record)
{
    bool affects = affects_requests(outline, record);
    if (!affects && record->type != TRACE_SELF_REPL && !record_is_definition(record) &&
        !trace_type_is_observation(record->type))
        return false;
    outline->seq = record->seq - 1;
    /* The records of a process whose start the caller has skipped are rejected here, and leave the state unchanged. */
    return state_apply(outline, record, NULL) && affects;
}
