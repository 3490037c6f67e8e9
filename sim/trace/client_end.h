/* client_end.h -- This module reads the outcome of a client's operation from the trace. Several record types report
 * such outcomes, and their readers get all of them in one form. */
#ifndef TRACE_CLIENT_END_H
#define TRACE_CLIENT_END_H

#include "sim/trace/trace.h"

/* The outcome of a client's request. */
typedef enum ClientEnd {
    CLIENT_OK,       /* a value, a nil reply, or an acknowledged write */
    CLIENT_REDIRECT, /* a MOVED or ASK reply */
    CLIENT_ERROR,    /* an error reply other than MOVED and ASK */
    CLIENT_LOST      /* no reply: the connection was refused or closed, or the client gave up */
} ClientEnd;

/* A completed operation of a workload, or a single command of a client. A multi-key operation counts once, except in
 * old traces, which record each key separately and have no reads. */
typedef struct ClientOperation {
    HostId to; /* the host that replied; HOST_NONE if none did */
    ClientEnd end;
    bool is_ask;               /* for CLIENT_REDIRECT: it was ASK, not MOVED */
    bool is_workload, is_read; /* is_read: the operation is a workload's GET or MGET */
    SimSpan took;              /* the latency of a workload's operation; 0 for other commands */
} ClientOperation;

/* How many per-key WRITE_ENDED records of a multi-key write are still to come, so that it is counted only once. */
typedef struct ClientParts {
    HostId client;
    uint32_t left;
} ClientParts;

/* Returns true and fills *out if this record ends an operation. The caller must pass all records, in order. */
bool client_operation_ended(ClientParts *parts, const TraceRecord *record, ClientOperation *out);
ClientEnd client_end_of_reply(TraceText reply);

#endif
