/* last_error.h -- the latest errors of a workload, as its application would log them. */
#ifndef CLIENT_LAST_ERROR_H
#define CLIENT_LAST_ERROR_H

#include "sim/client/workload.h"

/* One of each kind is kept, so that frequent timeouts do not hide an error reply. */
typedef enum LastErrorKind {
    LAST_ERROR_REPLY,
    LAST_ERROR_CONNECTION,
    LAST_ERROR_KINDS
} LastErrorKind;

typedef struct LastError {
    SimTime time;
    char text[120]; /* the start of an error reply, or "connection refused"; "" if there was none */
} LastError;

const LastError *workload_last_error(const Workload *workload, LastErrorKind kind);

#endif
