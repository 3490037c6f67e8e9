/* pending.c -- see pending.h. */
#include "sim/trace/pending.h"

#include "sim/trace/trace_internal.h"

enum { IS_READ = 1, IS_PART = 2 };

void trace_set_pending_lister(Trace *trace, PendingLister *list, const void *context)
{
    trace->list_pending = list;
    trace->pending_context = context;
}

bool trace_pending(const Trace *trace, PendingRequests *out)
{
    if (trace->list_pending)
        return trace->header.level > 0 && trace->list_pending(trace->pending_context, out);
    for (uint32_t i = 0; i < trace->pending.count; i++)
        array_push(NULL, out, trace->pending.items[i]);
    return trace->has_pending;
}

void pending_encode(const PendingRequests *requests, ByteWriter *out)
{
    bytes_put_varint(out, requests->count);
    for (uint32_t i = 0; i < requests->count; i++) {
        const PendingRequest *request = &requests->items[i];
        bytes_put_varint(out, request->begun);
        bytes_put_varint(out, request->client);
        bytes_put_varint(out, request->slot);
        bytes_put_varint(out,
                         (request->is_read ? IS_READ : 0u) | (request->is_part ? IS_PART : 0u));
    }
}

void pending_decode(Trace *trace, ByteReader *reader)
{
    uint64_t count = bytes_get_varint(reader);
    trace->has_pending = true;
    for (uint64_t i = 0; i < count && !reader->failed; i++) {
        uint64_t begun = bytes_get_varint(reader);
        uint64_t client = bytes_get_varint(reader);
        uint64_t slot = bytes_get_varint(reader);
        uint64_t flags = bytes_get_varint(reader);
        if (begun > SIM_TIME_MAX || client >= HOSTS_MAX || slot >= SLOT_COUNT ||
            flags > (IS_READ | IS_PART))
            reader->failed = true;
        PendingRequest request = {begun, (HostId)client, (uint16_t)slot, (flags & IS_READ) != 0,
                                  (flags & IS_PART) != 0};
        array_push(trace->mem, &trace->pending, request);
    }
}
