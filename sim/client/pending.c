/* pending.c -- see pending.h. */
#include "sim/client/pending.h"

#include "sim/client/workload_inside.h"

void workload_list_pending(const Workload *workload, HostId client, PendingRequests *out)
{
    size_t size = (workload->ops.count + 1) * sizeof(bool);
    bool *is_listed = mem_alloc(NULL, size);
    for (uint32_t i = 0; i < workload->requests.count; i++) {
        const Request *request = &workload->requests.items[i];
        if (request->state == REQUEST_FREE) continue;
        const Op *op = &workload->ops.items[request->op];
        if (op->kind == OP_CALL || op->is_messenger) continue; /* they count elsewhere */
        PendingRequest pending = {op->begun, client, request->slot, request->is_read,
                                  is_listed[request->op]};
        array_push(NULL, out, pending);
        is_listed[request->op] = true;
    }
    mem_free(NULL, is_listed, size);
}
