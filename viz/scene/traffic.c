/* traffic.c -- classifies records as messages, requests and replies between hosts; see traffic.h. */
#include "viz/scene/traffic.h"

#include "sim/trace/client_end.h"
#include "sim/trace/record.h"

/* Gets the MSG_SENT record of the message that `record` sends, receives or loses. Returns false if there is none. */
static bool find_sent(const Trace *trace, const TraceRecord *record, TraceRecord *sent)
{
    bool ends = record->type == TRACE_MSG_RECEIVED || record->type == TRACE_MSG_LOST;
    *sent = *record;
    if (ends && record->cause > 0 && record->cause < record->seq)
        trace_get(trace, record->cause, sent);
    return sent->type == TRACE_MSG_SENT;
}

bool traffic_hop(const Trace *trace, const TraceRecord *record, Hop *hop)
{
    TraceRecord sent;
    ClientOperation operation;
    HostId host = record->host;
    switch ((int)record->type) {
    case TRACE_MSG_SENT:
    case TRACE_MSG_RECEIVED:
    case TRACE_MSG_LOST:
        if (!find_sent(trace, record, &sent)) return false;
        *hop = (Hop){HOP_SENT, sent.host, sent.u.MSG_SENT.to, sent.seq};
        if (sent.seq != record->seq)
            hop->kind = record->type == TRACE_MSG_LOST ? HOP_LOST : HOP_ARRIVED;
        return true;
    case TRACE_REQUEST_SENT: *hop = (Hop){HOP_REQUEST, host, record->u.REQUEST_SENT.to, 0}; break;
    case TRACE_REDIRECTED: *hop = (Hop){HOP_REPLY, record->u.REDIRECTED.by, host, 0}; break;
    case TRACE_PROCESS_STARTED:
    case TRACE_PROCESS_EXITED:
    case TRACE_PROCESS_FROZEN:
    case TRACE_PROCESS_THAWED:
    case TRACE_ROLE_CHANGED: *hop = (Hop){HOP_CHANGE, host, host, 0}; break;
    default:
        if (!client_operation_ended(&(ClientParts){0}, record, &operation)) return false;
        *hop = (Hop){HOP_REPLY, operation.to, host, 0};
    }
    /* If the request reached no node, its reply is drawn from the client to itself. */
    if (hop->from == HOST_NONE) hop->from = host;
    if (hop->to == HOST_NONE) hop->to = host;
    return true;
}

bool traffic_is_routine(const Trace *trace, const TraceRecord *record)
{
    TraceRecord sent;
    if (find_sent(trace, record, &sent)) return !sent.u.MSG_SENT.rare;
    return trace_type_level((TraceType)record->type) == 2 || record->type == TRACE_WRITE_ENDED ||
           record->type == TRACE_WRITES_ENDED || record->type == TRACE_READ_ENDED ||
           record->type == TRACE_REPLICA_BEHIND || record->type == TRACE_HEARTBEAT ||
           record->type == TRACE_LOAD_SAMPLED || record->type == TRACE_REAL_REPLIES ||
           record->type == TRACE_CONN_OPENED || record->type == TRACE_CONN_ENDED ||
           record->type == TRACE_REQUESTS_WAITING || record->type == TRACE_WRITES_AT_RISK;
}
