/* client_end.c -- see client_end.h. */
#include "sim/trace/client_end.h"

#include "sim/base/text/scan.h"
#include "sim/trace/record.h"

#include <string.h>

ClientEnd client_end_of_reply(TraceText reply)
{
    if (scan_starts(reply, "-MOVED ") || scan_starts(reply, "-ASK ")) return CLIENT_REDIRECT;
    if (scan_starts(reply, "-")) return CLIENT_ERROR;
    return reply.size > 0 && strchr("+:$_*", reply.chars[0]) ? CLIENT_OK : CLIENT_LOST;
}

static ClientEnd end_of_write(WriteEnd end)
{
    if (end == WRITE_ACKED || end == WRITE_REPEATED) return CLIENT_OK;
    return end == WRITE_REFUSED ? CLIENT_ERROR : CLIENT_LOST;
}

static ClientEnd end_of_read(ReadEnd end)
{
    if (end == READ_VALUE || end == READ_NOTHING) return CLIENT_OK;
    return end == READ_REFUSED ? CLIENT_ERROR : CLIENT_LOST;
}

bool client_operation_ended(ClientParts *parts, const TraceRecord *record, ClientOperation *out)
{
    *out = (ClientOperation){.is_workload = record->type != TRACE_REQUEST_ENDED};
    if (record->type == TRACE_REQUEST_ENDED) {
        out->to = record->u.REQUEST_ENDED.to;
        out->end = client_end_of_reply(record->u.REQUEST_ENDED.reply);
        out->is_ask = scan_starts(record->u.REQUEST_ENDED.reply, "-ASK ");
        return true;
    }
    if (record->type == TRACE_READ_ENDED) {
        out->to = record->u.READ_ENDED.to;
        out->end = end_of_read(record->u.READ_ENDED.end);
        out->took = record->u.READ_ENDED.took;
        out->is_read = true;
        return true;
    }
    if (record->type == TRACE_WRITES_ENDED) { /* its writes follow; the last part ends it */
        *parts = (ClientParts){record->host, record->u.WRITES_ENDED.keys};
        out->to = record->u.WRITES_ENDED.to;
        out->end = end_of_write(record->u.WRITES_ENDED.end);
        out->took = record->u.WRITES_ENDED.took;
        return record->u.WRITES_ENDED.open == 0;
    }
    if (record->type != TRACE_WRITE_ENDED) return false;
    bool is_part = parts->left > 0 && parts->client == record->host;
    parts->left -= is_part;
    out->to = record->u.WRITE_ENDED.to;
    out->end = end_of_write(record->u.WRITE_ENDED.end);
    out->took = record->u.WRITE_ENDED.took;
    return !is_part;
}
