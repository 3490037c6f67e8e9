/* pending.h -- This module lists the requests of workloads that are still unanswered at the end of a trace.
 *
 * A read or write gets its record only when it ends, so the records do not show one that hangs. A growing trace asks
 * its simulator for the list; a trace file stores it in the section PEND (docs/reference/trace.md). */
#ifndef TRACE_PENDING_H
#define TRACE_PENDING_H

#include "sim/base/array.h"
#include "sim/trace/trace.h"

typedef struct PendingRequest {
    SimTime begun; /* when the workload began the read or write that this request belongs to */
    HostId client;
    uint16_t slot;
    bool is_read;
    bool is_part; /* another listed request already stands for the same client operation */
} PendingRequest;

typedef struct PendingRequests {
    PendingRequest *items;
    uint32_t count, capacity;
} PendingRequests;

/* A callback that appends the unanswered requests to *out, which grows on the heap. False if there is no workload. */
typedef bool PendingLister(const void *context, PendingRequests *out);
void trace_set_pending_lister(Trace *trace, PendingLister *list, const void *context);

/* Appends the unanswered requests to *out (with a NULL Mem). Returns false if the trace has no such list, because it
 * has no workload, has level 0, or is from an older version. */
bool trace_pending(const Trace *trace, PendingRequests *out);

/* These write and read the section PEND of a file. pending_decode sets reader->failed if the list is malformed. */
void pending_encode(const PendingRequests *requests, ByteWriter *out);
void pending_decode(Trace *trace, ByteReader *reader);

#endif
