/* pending.c -- This file lists and counts the unfinished operations of a workload (pending.h). */
#include "sim/client/pending.h"

#include "sim/client/workload_internal.h"
#include "sim/trace/observed.h"

#include <string.h>

void workload_list_pending(const Workload *workload, HostId client, PendingRequests *out)
{
    size_t size = (workload->ops.count + 1) * sizeof(bool);
    bool *is_listed = mem_alloc(NULL, size);
    for (uint32_t i = 0; i < workload->requests.count; i++) {
        const Request *request = &workload->requests.items[i];
        if (request->state == REQUEST_FREE) continue;
        const Op *op = &workload->ops.items[request->op];
        /* Skip one-off commands, and requests sent only to learn the outcome of others: both are counted elsewhere. */
        if (op->kind == OP_CALL || op->is_messenger) continue;
        PendingRequest pending = {op->begun, client, request->slot, request->is_read,
                                  is_listed[request->op]};
        array_push(NULL, out, pending);
        is_listed[request->op] = true;
    }
    mem_free(NULL, is_listed, size);
}

/* Stops tracking the operations that are no longer recent: those that have ended, or have waited for WAITING_MIN. */
static void drop_obsolete(RecentOps *recent, SimTime now)
{
    OpsBegun *items = recent->instants.items;
    for (; recent->first < recent->instants.count; recent->first++) {
        const OpsBegun *oldest = &items[recent->first];
        if (oldest->count > 0 && oldest->time + WAITING_MIN > now) break;
        recent->count -= oldest->count;
    }
    uint32_t left = recent->instants.count - recent->first;
    if (recent->first <= left) return;
    memmove(items, items + recent->first, left * sizeof(*items));
    recent->instants.count = left;
    recent->first = 0;
}

void workload_count_begin(Workload *workload)
{
    RecentOps *recent = &workload->recent;
    drop_obsolete(recent, workload->now);
    uint32_t count = recent->instants.count;
    if (count == recent->first || recent->instants.items[count - 1].time != workload->now)
        array_push(workload->mem, &recent->instants, ((OpsBegun){workload->now, 0}));
    recent->instants.items[recent->instants.count - 1].count++;
    recent->count++;
    workload->under_way++;
}

void workload_count_end(Workload *workload, SimTime begun)
{
    RecentOps *recent = &workload->recent;
    OpsBegun *items = recent->instants.items;
    uint32_t at;
    workload->under_way--;
    array_search(at, recent->first, recent->instants.count, items[at].time < begun);
    /* The operation's start time is not found if it has waited so long (WAITING_MIN) that it is no longer tracked. */
    if (at == recent->instants.count || items[at].time != begun) return;
    items[at].count--;
    recent->count--;
}

uint32_t workload_count_waiting(Workload *workload, SimTime now)
{
    drop_obsolete(&workload->recent, now);
    return workload->under_way - workload->recent.count;
}
