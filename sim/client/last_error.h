/* last_error.h -- A LastError is the latest error of a workload, as its application would log it. The counters say only
 * how many errors occurred; this keeps their text. */
#ifndef CLIENT_LAST_ERROR_H
#define CLIENT_LAST_ERROR_H

#include "sim/client/workload.h"

/* A workload keeps its last error of each of these kinds, so that frequent timeouts do not hide an error reply. */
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
