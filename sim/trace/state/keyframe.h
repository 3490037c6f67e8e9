/* keyframe.h -- These functions encode and decode a keyframe: a complete TraceState, from which a reader can start
 * instead of applying all earlier records (docs/reference/trace.md §5). They are private to sim/trace.
 *
 * Addresses, nodes and slot sets never change once they are defined. So a trace stores them once, in its Definitions,
 * and a keyframe stores only how many of each existed. */
#ifndef TRACE_KEYFRAME_H
#define TRACE_KEYFRAME_H

#include "sim/base/array.h"
#include "sim/base/bytes.h"
#include "sim/trace/state/beliefs.h"
#include "sim/trace/state/state.h"

/* The number of addresses, nodes and slot sets that were defined at a keyframe. */
typedef struct DefinitionCounts {
    uint32_t addrs, nodes, slots;
} DefinitionCounts;

typedef struct Definitions {
    Mem *mem;
    ARRAY_OF(AddrState) addrs; /* indexed by AddrId; element 0 stands for ADDR_NONE */
    ARRAY_OF(NodeState) nodes;
    BitPool *slots;
} Definitions;

/* These write and read a bit set in run-length encoding: the number of runs of set bits, then the gap before each and
 * its length. keyframe_get_set clears `words` first, and returns false if the bytes are malformed. */
void keyframe_put_set(ByteWriter *out, const uint64_t *words, uint32_t bits);
bool keyframe_get_set(ByteReader *reader, uint64_t *words, uint32_t bits);

void definitions_init(Definitions *definitions, Mem *mem);
void definitions_deinit(Definitions *definitions);
/* Adds the addresses, nodes and slot sets of `state` that `definitions` does not have yet. */
void definitions_add(Definitions *definitions, const TraceState *state);
/* Truncates the trace's tables of addresses, nodes and slot sets to the sizes in `counts`. */
void definitions_cut(Definitions *definitions, DefinitionCounts counts);
DefinitionCounts definitions_counts(const Definitions *definitions);
/* Returns whether `state` has all the addresses, nodes and slot sets of `definitions`. It may have more. */
bool definitions_match(const Definitions *definitions, const TraceState *state);
/* Reads the section DEFS of a format 1 trace file into empty definitions. Returns false and sets *err if malformed. */
[[nodiscard]] bool definitions_read(Definitions *definitions, ByteReader *reader, Error *err);

/* Appends the state, encoded as a keyframe. definitions_add must have been called for this state. */
void keyframe_encode(const TraceState *state, ByteWriter *out);
/* The progress of encoding a keyframe over several calls of keyframe_encode_parts; all zero at the start. */
typedef struct KeyframeCursor {
    uint32_t hosts, rows;
    References references;
} KeyframeCursor;
/* Encodes a keyframe in steps: each call continues from *cursor, for at most `parts` hosts or hosts' beliefs. Returns
 * true when the keyframe is complete. If `source` is not NULL, it supplies the failure reports. */
bool keyframe_encode_parts(const TraceState *state, const ReportSource *source,
                           KeyframeCursor *cursor, uint32_t parts, ByteWriter *out);
/* Encodes a state without its beliefs and failure reports. The result is only used to compare states. */
void keyframe_encode_outline(const TraceState *state, ByteWriter *out);
/* Decodes a keyframe into the initialised *state. For bytes that keyframe_encode has not written, it returns false and
 * sets *err; *state is then valid but unspecified. */
[[nodiscard]] bool keyframe_decode(const uint8_t *bytes, size_t size,
                                   const Definitions *definitions, TraceState *state, Error *err);

#endif
