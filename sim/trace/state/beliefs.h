/* beliefs.h -- the matrix of beliefs as bytes: each row as its differences from an earlier one,
 * since the processes of a cluster agree about nearly everything (docs/reference/trace.md §5). Private to
 * sim/trace. */
#ifndef TRACE_BELIEFS_H
#define TRACE_BELIEFS_H

#include "sim/base/bytes.h"
#include "sim/trace/state/state.h"

#define REFERENCES_MAX 8

/* What the earlier rows leave for the next one. */
typedef struct References {
    HostId hosts[REFERENCES_MAX];
    uint32_t count, last; /* last: index of the one used last, likely to fit again */
    bool may_have_columns;
} References;

/* For each host in order; the first call initialises *references. */
void beliefs_encode_row(const TraceState *state, HostId host, References *references,
                        ByteWriter *out);
/* Fills the rows of all hosts; tables and matrix have their sizes. False when malformed. */
bool beliefs_decode(ByteReader *reader, TraceState *state);

#endif
