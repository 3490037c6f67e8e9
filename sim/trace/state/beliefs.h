/* beliefs.h -- These functions encode the matrix of beliefs in a keyframe. Each row is stored as its differences from
 * an earlier row, because the processes of a cluster agree about nearly everything (docs/reference/trace.md §5). They
 * are private to sim/trace. */
#ifndef TRACE_BELIEFS_H
#define TRACE_BELIEFS_H

#include "sim/base/bytes.h"
#include "sim/trace/state/state.h"

#define REFERENCES_MAX 8

/* A keyframe stores a host's beliefs as differences from those of an earlier host. These are the candidate hosts. */
typedef struct References {
    HostId hosts[REFERENCES_MAX];
    uint32_t count, last; /* last: the index of the host that the latest row was based on */
    bool may_have_columns;
} References;

/* Encodes the beliefs of one host. Call it for each host in order; the first call initialises *references. */
void beliefs_encode_row(const TraceState *state, HostId host, References *references,
                        ByteWriter *out);
/* Decodes the beliefs of all hosts into a state that already has its full size. Returns false for malformed bytes. */
bool beliefs_decode(ByteReader *reader, TraceState *state);

#endif
