/* client_end.c -- see client_end.h. */
#include "sim/trace/client_end.h"

#include "sim/trace/record.h"

#include <string.h>

static bool begins(TraceText text, const char *with)
{
    size_t size = strlen(with);
    return text.size >= size && memcmp(text.chars, with, size) == 0;
}

ClientEnd client_end_of_reply(TraceText reply)
{
    if (begins(reply, "-MOVED ") || begins(reply, "-ASK ")) return CLIENT_REDIRECT;
    if (begins(reply, "-")) return CLIENT_ERROR;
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
        out->is_ask = begins(record->u.REQUEST_ENDED.reply, "-ASK ");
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
