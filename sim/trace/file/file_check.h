/* file_check.h -- These functions validate the records and keyframes of a file before they enter a trace, because a
 * file may be damaged. They are private to sim/trace.
 *
 * On failure each returns false and sets *err. The caller adds the position in the file. */
#ifndef TRACE_FILE_CHECK_H
#define TRACE_FILE_CHECK_H

#include "sim/trace/file/codec.h"
#include "sim/trace/state/state.h"

typedef enum FileCheckDepth {
    FILE_CHECK_ALL,
    /* A faster, partial check of a file. It checks only the syntax of the records about failure reports, which are most
     * of a large trace, and skips the nodes' beliefs about each other at time 0. */
    FILE_CHECK_OUTLINE
} FileCheckDepth;

typedef struct FileCheck {
    Trace *trace;
    FileCheckDepth depth;
    TraceState folded;  /* the state after the records so far */
    TraceState decoded; /* scratch space for decoding a keyframe */
} FileCheck;

void file_check_init(FileCheck *check, Trace *trace, FileCheckDepth depth);
void file_check_deinit(FileCheck *check);

/* Decodes the next record, checks it by applying it to the state so far, and appends it to the trace. */
[[nodiscard]] bool file_check_record(FileCheck *check, CodecReader *reader, Error *err);
/* A shortcut of the partial check: takes some records before number `end` that continue a PeerRun, with the result of
 * file_check_record, and returns their count. It stops before any other record, and so before a damaged one. */
uint32_t file_check_peers(FileCheck *check, CodecReader *reader, uint64_t end);
/* Checks that a keyframe equals the state after the records so far, and appends it. Not for the partial check. */
[[nodiscard]] bool file_check_keyframe(FileCheck *check, const uint8_t *bytes, size_t size,
                                       Error *err);

/* Returns a hash of the outline of a state: everything except the failure reports and the beliefs about other nodes.
 * Readers rely on this part of a keyframe to agree with the records. */
uint64_t file_check_outline(const TraceState *state);
/* Decodes the keyframe after record `seq`, and checks that it is a possible state. Its hash, without failure reports
 * and beliefs, must equal `outline`, the same hash of the state that the records give at that point. */
[[nodiscard]] bool file_check_lone_keyframe(const Trace *trace, uint64_t seq, uint64_t outline,
                                            const ByteWriter *bytes, TraceState *state, Error *err);

#endif
