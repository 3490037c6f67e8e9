/* pending.h -- the requests of workloads that have not ended at the end of a trace.
 *
 * An operation gets its record when it ends, so the records do not show one that hangs. A growing trace
 * asks its simulator for them; a file has them in the section PEND (docs/reference/trace.md). */
#ifndef TRACE_PENDING_H
#define TRACE_PENDING_H

#include "sim/base/array.h"
#include "sim/trace/trace.h"

typedef struct PendingRequest {
    SimTime begun; /* its operation */
    HostId client;
    uint16_t slot;
    bool is_read;
    bool is_part; /* another request of the same operation is in the list without this flag */
} PendingRequest;

typedef struct PendingRequests {
    PendingRequest *items;
    uint32_t count, capacity;
} PendingRequests;

/* Appends to *out on the plain heap; false: the run has no workload. */
typedef bool PendingLister(const void *context, PendingRequests *out);
void trace_set_pending_lister(Trace *trace, PendingLister *list, const void *context);

/* Appends them to *out on the plain heap. False: the trace has no such list, because it has no
 * workload, has level 0, or is old. */
bool trace_pending(const Trace *trace, PendingRequests *out);

/* For file.c. Reading sets reader->failed for anything but such a list. */
void pending_encode(const PendingRequests *requests, ByteWriter *out);
void pending_decode(Trace *trace, ByteReader *reader);

#endif
